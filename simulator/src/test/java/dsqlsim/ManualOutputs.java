package dsqlsim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks or renews the {@code text} blocks of a page whose outputs come from a test instead of a command. */
public final class ManualOutputs {
    private static final Pattern BLOCK = Pattern.compile("(?s)(?<=```text\n).*?(?=\n```)");

    private ManualOutputs() {}

    /** Asserts that a page in {@code docs} shows these outputs, in this order. {@code -Ddsqlsim.update=true} writes them instead. */
    public static void check(String name, List<String> outputs) throws IOException {
        Path page = Path.of("../docs", name);
        String shown = Files.readString(page);
        assertThat(BLOCK.matcher(shown).results()).as("text blocks of %s", name).hasSameSizeAs(outputs);
        Iterator<String> next = outputs.iterator();
        String renewed = BLOCK.matcher(shown)
                .replaceAll(block -> Matcher.quoteReplacement(next.next().strip()));
        if (Boolean.getBoolean("dsqlsim.update")) {
            Files.writeString(page, renewed);
        } else {
            assertThat(shown).as("to renew %s, run .ci/renew outputs", name).isEqualTo(renewed);
        }
    }
}
