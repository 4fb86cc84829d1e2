package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.CommandAnswer;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A comparison gives a degradation the RTO of {@code run}, and its headline names the failed requests. */
@Tag("long")
class ComparedRtoTest {
    private static final String SURGE = """
            dsqlsim: 1
            duration: 45s
            topology: {architecture: dsql-single-region, regions: [us-west-2]}
            workload:
              - {name: buy, arrivals: 3/s, keys: {space: 1}, transactions: {writes: 1, work: 15ms},
                 retry: {attempts: 3, delay: 50ms}}
            faults: [{at: 15s, for: 15s, load: {workload: buy, factor: x20}}]
            """;

    @Test
    void aDegradationHasOneRto() throws IOException {
        String run = CommandAnswer.of(SURGE, "run").text();
        String compared = CommandAnswer.of(SURGE, "compare", "--architectures", "dsql-single-region")
                .text();

        assertThat(run).contains("service continued");
        assertThat(compared)
                .containsPattern("dsql-single-region +" + first("RTO \\(downtime\\) +([\\d.]+ s)", run) + " +none");
        assertThat(compared.replaceAll("\\s+", " "))
                .contains("Failed requests: " + first(" ([\\d,]+) of [\\d,]+(?:\\n| +\\d)", run)
                        + " on dsql-single-region");
    }

    private static String first(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(text);
        assertThat(found.find()).as(text).isTrue();
        return found.group(1);
    }
}
