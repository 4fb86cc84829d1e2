package dsqlsim.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The first test of java-api.md passes. */
class DocumentedRunTest {
    @Test
    @Tag("long")
    void ordersSurviveTheLossOfARegion() {
        Dsqlsim.scenario("region-loss") // a file, a bundled name, or a class path resource
                .set("membership.detect", "2s") // like --set
                .with("{at: 50s, for: 1s, crash: {role: storage, pick: 0}}")
                .seed(7)
                .run()
                .hasNoViolation()
                .meetsExpectations();
    }

    @Test
    void theGuideShowsThatTest() throws IOException {
        String guide = Files.readString(Path.of("../docs/java-api.md"));
        int start = guide.indexOf("void ordersSurvive");
        assertThat(Path.of("src/test/java/dsqlsim/kit/DocumentedRunTest.java"))
                .content()
                .containsIgnoringWhitespaces(guide.substring(start, guide.indexOf("\n}", start)));
    }
}
