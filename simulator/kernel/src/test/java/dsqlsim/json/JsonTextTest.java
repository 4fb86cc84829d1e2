package dsqlsim.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.math.BigDecimal;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/** Our own writer writes what Jackson does: pages and files do not tell which of them was there. */
class JsonTextTest {
    private static final ObjectMapper JACKSON = new ObjectMapper();

    @Test
    void writesWhatJacksonWrites() throws JacksonException {
        JsonObject all = new JsonObject()
                .with("numbers", JsonArray.of(1, -2L, 0.5, 1e300, new BigDecimal("12.50"), true))
                .with("none", null)
                .with("empty", new JsonArray());
        all.object("inner").with("a \"name\"", "ü \u2028 </script> \\ \n\r\t\b\f \u0001 \u001f \ud83d\ude00");
        all.object("inner").array("of").addObject().with("x", 1);
        assertThat(all.toString()).isEqualTo(JACKSON.writeValueAsString(all));
        assertThat(new JsonArray(List.of("a", "b")).toString()).isEqualTo("[\"a\",\"b\"]");
    }

    @Test
    void refusesWhatIsNoJson() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> JsonArray.of(new Object()).toString());
    }
}
