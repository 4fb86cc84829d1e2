package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.answers.PlantedMiss.MissKind;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/**
 * One way to a verdict.
 *
 * @param covers the commands and methods that it checks
 */
record Gate(String name, List<String> covers, GateCheck check) {
    /** Sends a miss through a gate, and fails if the gate passes it in silence. The folder is empty. */
    interface GateCheck {
        void check(PlantedMiss miss, Path folder) throws Exception;
    }

    static Gate of(String name, GateCheck check, String... covers) {
        return new Gate(name, List.of(covers), check);
    }

    /** For a gate that judges everything: it must not pass, and must blame a planted expectation. */
    static void assertFails(PlantedMiss miss, boolean passed, String output) {
        assertThat(passed).as("it passes:%n%s", output).isFalse();
        if (miss.kind() == MissKind.EXPECTATION) {
            assertThat(plain(output)).contains(miss.line());
        }
    }

    /** For a gate that judges only objectives: each of its outputs must name a planted expectation, whatever the verdict is. */
    static void assertFailsOrNames(PlantedMiss miss, boolean passed, List<String> outputs) {
        if (miss.kind() != MissKind.EXPECTATION) {
            assertFails(miss, passed, outputs.get(0));
            return;
        }
        for (String each : outputs) {
            assertThat(plain(each).matches(".*not judged[^.]*" + Pattern.quote(miss.line()) + ".*"))
                    .as("output %d names '%s' as not judged", outputs.indexOf(each), miss.line())
                    .isTrue();
        }
    }

    /** Removes the line breaks and the escapes of all formats. */
    private static String plain(String output) {
        return output.replace("&lt;", "<")
                .replace("&gt;", ">")
                .replace("\\u003c", "<")
                .replace("\\", "")
                .replaceAll("[\\s\u00a0]+", " ");
    }
}
