package dsqlsim.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Collects the inputs and rates of the case that a {@link SearchWorker} is running. Outside a search, it keeps nothing.
 *
 * <p>An input is written at once, so that it survives a crash of the JVM.
 */
final class CaseRecord {
    private static final List<Rate> RATES = new ArrayList<>();

    /** The folder of the running case, or null outside a search. */
    private static @Nullable Path folder;

    private static boolean hasFailed;

    private CaseRecord() {}

    static synchronized void open(Path caseFolder) {
        folder = caseFolder;
        hasFailed = false;
        RATES.clear();
    }

    /** Ends the case, and returns its rates. */
    static synchronized List<Rate> close() {
        folder = null;
        return List.copyOf(RATES);
    }

    static synchronized boolean isOpen() {
        return folder != null;
    }

    /** Keeps the saved inputs as they are. A parameterized test continues after a failure, and would replace the failing input. */
    static synchronized void fail() {
        hasFailed = true;
    }

    static synchronized void saveInput(String fileName, String text) {
        if (folder != null && !hasFailed) {
            try {
                Files.writeString(Files.createDirectories(folder).resolve(fileName), text);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    static synchronized void saveRate(Rate rate) {
        RATES.add(rate);
    }
}
