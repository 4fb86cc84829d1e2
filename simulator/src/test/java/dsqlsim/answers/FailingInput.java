package dsqlsim.answers;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dsqlsim.testing.Campaign;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Keeps the input of a case that fails or differs, for a property that continues with other cases. */
final class FailingInput {
    private FailingInput() {}

    /** Gives a scenario to the search, writes it to {@code target/answers}, and returns that file. The name has no extension. */
    @CanIgnoreReturnValue
    static Path save(String name, String text) throws IOException {
        String fileName = name + ".yaml";
        Path folder = Files.createDirectories(Path.of("target/answers"));
        return Files.writeString(folder.resolve(fileName), Campaign.input(fileName, text));
    }
}
