package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.CommandAnswer;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An answer that compares systems names what its ranking hides. */
@Tag("slow")
class ComparedHeadlineTest {
    private static final String ASSUMED_SIZE = "vCPUs per instance";

    private static final String LIGHT = """
            dsqlsim: 1
            duration: 3s
            warmup: 1s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: app, arrivals: 10/s, transactions: {writes: 1}}]
            """;

    private static String answer(String text, String command, String... options) throws IOException {
        return CommandAnswer.of(text, command, options).text().replaceAll("\\s+", " ");
    }

    @Test
    void aComparisonNamesTheCostsOfADefaultSize() throws IOException {
        String all = "--architectures=aurora-multi-az,self-managed,dsql-single-region";

        assertThat(answer(LIGHT, "compare", all))
                .contains(
                        "The cost of aurora-multi-az and self-managed assumes up to 16 " + ASSUMED_SIZE,
                        "1 machine of 16 vCPUs");
        assertThat(answer(LIGHT, "compare", all, "--set=engine.capacity=4")).doesNotContain(ASSUMED_SIZE);
        assertThat(answer(LIGHT, "compare", all, "--set=cost.aurora-instance-price=0.26"))
                .contains("The cost of self-managed assumes", "2 provisioned instances of 16 vCPUs (the default");
    }

    @Test
    void aReviewNamesTheCostsOfADefaultSize() throws IOException {
        assertThat(answer(LIGHT, "assess", "--architectures=dsql-single-region", "--only=zone", "--until=matrix"))
                .containsPattern("The cost of \\S*aurora-multi-az\\S* assumes up to 16 vCPUs");
    }

    @Test
    void aSweepGivesEachSystemItsOwnPrices() throws IOException {
        String text = answer(LIGHT, "sweep", "--vary=engine.capacity=2,4", "--vary=workload.app.arrivals=10/s,50/s");

        assertThat(text)
                .containsPattern("about \\$[34]\\d\\d to \\$[34]\\d\\d a month for 2 provisioned instances of 2 vCPUs")
                .containsPattern("about \\$7\\d\\d to \\$7\\d\\d a month for 2 provisioned instances of 4 vCPUs");
    }

    @Test
    @Tag("long")
    void aRecommendationNamesTheRequestsThatAnotherArchitectureServes() throws IOException {
        String surge = """
                dsqlsim: 1
                duration: 45s
                topology: {architecture: dsql-single-region, regions: [us-west-2]}
                settings: {measure.pass-share: 75%}
                workload:
                  - {name: buy, arrivals: 2/s, keys: {space: 1}, transactions: {writes: 1, work: 15ms},
                     retry: {attempts: 3, delay: 50ms}}
                faults: [{at: 15s, for: 10s, load: {workload: buy, factor: x20}}]
                objectives: {rto: 2m}
                """;

        assertThat(answer(surge, "compare", "--architectures=dsql-single-region,aurora-multi-az"))
                .containsPattern("Recommended: dsql-single-region [^.]*\\. Failed requests: \\d+ on dsql-single-region"
                        + "[^.]*, but none on aurora-multi-az");
    }

    @Test
    void dataAtRiskIsNoRecoveryWithoutLoss() throws IOException {
        String idle = """
                dsqlsim: 1
                duration: 200s
                topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
                workload: [{name: app, arrivals: 0.5/s, timeout: 2s, transactions: {writes: 1}}]
                faults: [{at: 30s, region-outage: us-east-1}]
                """;

        assertThat(answer(idle, "compare", "--architectures=aurora-global", "--as-written"))
                .containsPattern(
                        "\\(simulated\\) aurora-global lost no commit in these runs, but has up to \\d+ ms at risk\\. Failed requests");
    }
}
