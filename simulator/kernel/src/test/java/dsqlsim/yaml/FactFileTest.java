package dsqlsim.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class FactFileTest {
    private static final Path FILES = Path.of("src/main/resources/dsqlsim/ledger");
    private static final Shape<String> TEXT = Shape.of("a text", Optional::of, "");

    @Test
    void theFilesOfTheProgramAreYamlAndMeanTheSameToItsLibrary() throws Exception {
        try (Stream<Path> files = Files.list(FILES)) {
            for (Path file : files.toList()) {
                String text = Files.readString(file, StandardCharsets.UTF_8);
                assertThat(facts(text)).as(file.toString()).isNotEmpty().isEqualTo(yaml(text));
            }
        }
    }

    @Test
    void mistakesHaveTheirLines() {
        FactFile file = FactFile.of("a.yaml", "# a comment\nb:\n  c: 1\n  c: 2\n  d\n\ne\nb:\n  c: 1\n    g: 3\n");
        file.entries().forEach(entry -> entry.has("c"));
        assertThatThrownBy(file::requireSound)
                .hasMessage("a.yaml:4:3: 'c' is given twice\n"
                        + "a.yaml:5:3: expected '  name: text' on one line\n"
                        + "a.yaml:7:1: expected a name and a colon, not 'e'\n"
                        + "a.yaml:8:1: 'b' is given twice\n"
                        + "a.yaml:10:3: expected '  name: text' on one line");
    }

    private static Map<String, Map<String, String>> facts(String text) {
        Map<String, Map<String, String>> all = new LinkedHashMap<>();
        for (FactFile.NamedFact entry : FactFile.of("", text).entries()) {
            Map<String, String> fields = new LinkedHashMap<>();
            entry.fields().forEach(each -> fields.put(each, entry.text(each, "")));
            all.put(entry.name(), fields);
        }
        return all;
    }

    private static Map<String, Map<String, String>> yaml(String text) {
        List<Problem> problems = new ArrayList<>();
        Map<String, Map<String, String>> all = new LinkedHashMap<>();
        Document.of("", text, problems)
                .read(file -> file.entries((name, value) -> {
                    Map<String, String> fields = new LinkedHashMap<>();
                    value.entries((field, content) -> fields.put(field.value(TEXT), content.value(TEXT)));
                    return all.put(name.value(TEXT), fields);
                }));
        assertThat(problems).isEmpty();
        return all;
    }
}
