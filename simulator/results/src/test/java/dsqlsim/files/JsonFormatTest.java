package dsqlsim.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.exc.UnrecognizedPropertyException;
import tools.jackson.databind.json.JsonMapper;

class JsonFormatTest {
    private static final JsonMapper JSON = JsonFormat.mapper().build();

    record Stored(String name, ChronoUnit unit, int count) {}

    @Test
    void writesTheBytesOfStoredFiles() {
        byte[] written = JSON.writeValueAsBytes(new Stored("a/\ud83d\ude00", ChronoUnit.DAYS, 1));
        assertThat(new String(written, StandardCharsets.UTF_8))
                .isEqualTo("{\"name\":\"a/\\uD83D\\uDE00\",\"unit\":\"DAYS\",\"count\":1}");
    }

    @Test
    void acceptsNullPrimitivesAndTrailingText() {
        assertThat(JSON.readValue("{\"unit\": \"DAYS\", \"count\": null} x", Stored.class))
                .isEqualTo(new Stored(null, ChronoUnit.DAYS, 0));
    }

    @Test
    void refusesAnUnknownKey() {
        assertThatThrownBy(() -> JSON.readValue("{\"other\": 1}", Stored.class))
                .isInstanceOf(UnrecognizedPropertyException.class);
    }

    @ParameterizedTest
    @CsvSource({"count, 1.5", "count, '\"1\"'", "count, true", "name, 1", "name, false", "unit, 0"})
    void refusesAValueOfAnotherType(String key, String value) {
        assertThatThrownBy(() -> JSON.readValue("{\"" + key + "\": " + value + "}", Stored.class))
                .isInstanceOf(MismatchedInputException.class);
    }

    @Test
    void limitsNestingAndStrings() {
        String deepest = "[".repeat(1000) + "]".repeat(1000);
        assertThat(JSON.writeValueAsString(JSON.readTree(deepest))).isEqualTo(deepest);
        assertThatThrownBy(() -> JSON.readTree("[" + deepest + "]")).isInstanceOf(StreamConstraintsException.class);
        assertThatThrownBy(() -> JSON.readTree('"' + "a".repeat(20_000_001) + '"'))
                .isInstanceOf(StreamConstraintsException.class);
    }

    @ParameterizedTest
    @CsvSource({"'', '', default", "null, null, default", "[1], '', ''", "{}, '', ''", "1.5, 1.5, 1.5"})
    void everyNodeHasAText(String json, String text, String optionalText) {
        JsonNode node = JSON.readTree(json);
        assertThat(JsonFormat.text(node)).isEqualTo(text);
        assertThat(JsonFormat.text(node, "default")).isEqualTo(optionalText);
    }
}
