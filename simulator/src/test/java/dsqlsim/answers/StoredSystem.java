package dsqlsim.answers;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.json.JsonMapper;

/**
 * A generated system as a file, which no change of the generator affects. The file is a valid scenario.
 *
 * @param draws the limits and further faults that a property drew for this system, in order
 */
record StoredSystem(long seed, Map<String, String> features, List<String> draws, String withoutFaults, String fault) {
    static final Path FOLDER = Path.of("src/test/resources/dsqlsim/found-systems");

    private static final JsonMapper JSON = new JsonMapper();
    private static final Pattern LAYOUT =
            Pattern.compile("# seed: (.*)\n# features: (.*)\n# draws: (.*)\n(?s)(.*)# fault:\n(.*)");

    /** Reads a file in {@link #FOLDER}. The name has no extension. */
    static StoredSystem read(String name) {
        Path file = FOLDER.resolve(name + ".yaml");
        try {
            return parse(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    static StoredSystem parse(String text) throws IOException {
        Matcher parts = LAYOUT.matcher(text.replace("\r\n", "\n"));
        if (!parts.find()) {
            throw new IOException("expected the comments 'seed', 'features', 'draws' and 'fault'");
        }
        return new StoredSystem(
                Long.parseLong(parts.group(1)),
                JSON.readValue(parts.group(2), new TypeReference<Map<String, String>>() {}),
                JSON.readValue(parts.group(3), new TypeReference<List<String>>() {}),
                parts.group(4),
                parts.group(5));
    }

    String text() throws IOException {
        return "# seed: %d\n# features: %s\n# draws: %s\n%s# fault:\n%s"
                .formatted(
                        seed, JSON.writeValueAsString(features), JSON.writeValueAsString(draws), withoutFaults, fault);
    }

    UserSystem system() {
        return new UserSystem(this);
    }
}
