package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.ResultJson;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Each schema that {@code dsqlsim schema} prints describes all its keys. */
class SchemaDescriptionsTest {
    private static final ObjectMapper JSON = new ObjectMapper();

    static Stream<String> kinds() {
        return Stream.concat(Stream.of("scenario"), ResultJson.FORMATS.stream());
    }

    static String printed(String kind) {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text);
        assertThat(Main.commandLine(out, out).execute("schema", kind)).isZero();
        return text.toString();
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void everyKeyHasADescription(String kind) throws IOException {
        JsonNode schema = JSON.readTree(printed(kind));
        assertThat(schema.path("properties")).isNotEmpty();
        assertThat(undescribed(schema, kind))
                .as("add a @param tag to the record's comment, or a meaning to the parser; then run .ci/renew formats")
                .isEmpty();
    }

    @Test
    void aNestedKeyWithoutADescriptionIsFound() throws IOException {
        JsonNode schema = JSON.readTree("""
                {"properties": {"a": {"description": "A.", "anyOf": [{"properties": {"description": {}}}]}},
                 "$defs": {"B": {"properties": {"c": {"description": " "}}}}}
                """);
        assertThat(undescribed(schema, ""))
                .containsExactly("/properties/a/anyOf/properties/description", "/$defs/B/properties/c");
    }

    private static List<String> undescribed(JsonNode node, String path) {
        List<String> found = new ArrayList<>();
        if (node.isArray()) {
            node.forEach(each -> found.addAll(undescribed(each, path)));
        }
        node.properties().forEach(each -> {
            String place = path + "/" + each.getKey();
            if (path.endsWith("/properties")
                    && each.getValue().path("description").asString().isBlank()) {
                found.add(place);
            }
            found.addAll(undescribed(each.getValue(), place));
        });
        return found;
    }
}
