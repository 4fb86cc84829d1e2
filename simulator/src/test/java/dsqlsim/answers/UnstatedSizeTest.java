package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.CommandAnswer;
import dsqlsim.kit.Dsqlsim;
import dsqlsim.report.CostEstimate;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.testing.OneSeed;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Without {@code engine.capacity}, a cost is a range, and it decides only what its whole range decides. */
@Tag("slow")
class UnstatedSizeTest {
    private static final String RECOMMENDED = "Recommended:";

    private static String system(String architecture, int rate, String settings) {
        String regions = architecture.equals("active-active-lww") ? "us-east-1, us-east-2" : "us-east-1";
        return """
                dsqlsim: 1
                duration: 3s
                warmup: 1s
                topology: {architecture: %s, regions: [%s]}
                settings: {%s}
                workload: [{name: app, region: us-east-1, arrivals: %d/s, transactions: {reads: 2, writes: 2, statements: 4}}]
                """.formatted(architecture, regions, settings, rate);
    }

    /** With statements of 4 ms, 200 transactions a second keep more than three processors busy. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            aurora-multi-az   | 100 | cost.row-size: 1KiB                  | aurora.acu-range: 0.5..16
            aurora-multi-az   | 100 | aurora.driver: proxy                 | aurora.acu-range: 0.5..16
            aurora-multi-az   | 200 | engine.statement-time: 4ms           | engine.capacity: 4
            rds-multi-az      | 100 | cost.row-size: 1KiB                  | engine.capacity: 2
            self-managed      | 200 | engine.statement-time: 4ms           | engine.capacity: 4
            active-active-lww | 200 | active-active-lww.request-time: 8ms | engine.capacity: 4
            """)
    void theRangeBeginsAtTheCostOfASizeThatCarriesTheLoad(String architecture, int rate, String settings, String size) {
        CostEstimate range = run(system(architecture, rate, settings)).cost();
        RunResult stated = run(system(architecture, rate, settings + ", " + size));

        assertThat(range.leastTotal()).isLessThan(range.total());
        assertThat(stated.cost().total()).isBetween(0.99 * range.leastTotal(), 1.01 * range.leastTotal());
        assertThat(stated.cost().leastTotal()).isNull();
        assertThat(stated.metrics().get("latency.transaction.p99")).isLessThan(0.5);
    }

    @ParameterizedTest
    @CsvSource({"cost < 100, MISSED", "cost < 500, UNKNOWN", "cost > 500, UNKNOWN", "cost < 4000, MET"})
    void aLimitInsideTheRangeIsUnknown(String limit, Verdict verdict) {
        RunResult result = run(system("aurora-multi-az", 100, "") + "expect: [" + limit + "]\n");

        assertThat(result.expectations().getFirst().verdict()).isEqualTo(verdict);
        assertThat(result.metrics().get("cost")).isEqualTo(result.cost().total());
    }

    @Test
    @Tag("long")
    void aComparisonRecommendsByCostOnlyIfTheSizeCannotReverseIt() throws IOException {
        assertThat(compared("cost.row-size: 1KiB"))
                .contains("dsql-single-region and aurora-multi-az pass", "costs overlap", "set engine.capacity")
                .containsPattern("\\$1\\d\\d to \\$3,0\\d\\d")
                .doesNotContain(RECOMMENDED);
        assertThat(compared("engine.capacity: 2")).contains(RECOMMENDED + " dsql-single-region (the cheapest");
        assertThat(compared("aurora.acu-range: 0.5..16")).contains(RECOMMENDED + " aurora-multi-az (the cheapest");
    }

    private static String compared(String setting) throws IOException {
        String text = system("aurora-multi-az", 100, "measure.pass-share: 75%, " + setting)
                        .replace("duration: 3s", "duration: 20s")
                + "faults: [{at: 3s, for: 1s, load: {workload: app, factor: x1.1}}]\nobjectives: {rto: 10m}\n";
        return CommandAnswer.of(text, "compare", "--architectures=aurora-multi-az,dsql-single-region")
                .text()
                .replaceAll("\\s+", " ");
    }

    private static RunResult run(String text) {
        return Dsqlsim.yaml(OneSeed.scenario(text)).run().result();
    }
}
