package dsqlsim.dsql;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * The protocol as transcripts: commands, a line of dashes, and all that follows from them. One begins with a line {@code world} and its
 * options. With {@code -Ddsqlsim.update=true} what follows is written anew.
 */
class TranscriptTest {
    private static final Path TRANSCRIPTS = Path.of("src/test/resources/dsqlsim/transcripts");
    private static final String DASHES = "----";

    @TestFactory
    @Tag("slow")
    Stream<DynamicTest> transcripts() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(TRANSCRIPTS)) {
            files = all.sorted().toList();
        }
        return files.stream()
                .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> check(file)));
    }

    private static void check(Path file) throws IOException {
        String expected = Files.readString(file);
        String found = play(expected);
        if (Boolean.getBoolean("dsqlsim.update")) {
            Files.writeString(file, found);
        } else {
            assertThat(found).isEqualTo(expected);
        }
    }

    /** The transcript with what its commands lead to now. */
    private static String play(String transcript) {
        SteppedWorld world = new SteppedWorld(Map.of());
        List<String> written = new ArrayList<>();
        for (String block : transcript.strip().split("\n\n")) {
            List<String> commands =
                    block.lines().takeWhile(line -> !line.equals(DASHES)).toList();
            written.addAll(commands);
            for (String command : commands) {
                if (command.startsWith("world")) {
                    world = new SteppedWorld(options(command));
                } else if (!command.startsWith("#")) {
                    world.run(command);
                }
            }
            List<String> followed = world.take();
            if (commands.stream().anyMatch(line -> !line.startsWith("#") && !line.startsWith("world"))) {
                written.add(DASHES);
                written.addAll(followed);
            }
            written.add("");
        }
        return String.join("\n", written);
    }

    private static Map<String, String> options(String command) {
        Map<String, String> options = new LinkedHashMap<>();
        for (String each : command.split(" ")) {
            if (each.contains("=")) {
                options.put(each.substring(0, each.indexOf('=')), each.substring(each.indexOf('=') + 1));
            }
        }
        return options;
    }
}
