package dsqlsim.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.compare.DesignComparison.Depth;
import dsqlsim.render.study.ComparisonSummary;
import dsqlsim.render.summary.VerdictReasons;
import dsqlsim.report.Comparison;
import dsqlsim.report.DecidingRuns;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A comparison judges an expectation on every run that can decide it. */
@Tag("slow")
class ComparedExpectationsTest {
    private static final String CRASH = """
        dsqlsim: 1
        duration: 70s
        topology: {architecture: aurora-multi-az, regions: [us-east-1]}
        workload: [{name: app, arrivals: 10/s, transactions: {reads: 1, writes: 1}, timeout: 2s}]
        faults: [{at: 10s, crash: {role: writer}}]
        objectives: {rto: 60s, rpo: 0s}
        """;

    private static Comparison compared(Depth depth, String expect, String... overrides) throws InterruptedException {
        return Tiny.designs(Tiny.read(CRASH + "expect: [" + expect + "]", overrides), 1, "aurora-multi-az")
                .at(depth)
                .judgedByShare()
                .run(1, null);
    }

    @Test
    void anAddedRunFailsAnExpectationThatTheFirstRunMeets() throws InterruptedException {
        RunResult first = Tiny.designs(Tiny.read(CRASH), 1, "aurora-multi-az")
                .run(1, null)
                .results()
                .get(0);
        String limit = "rto < " + (int) (first.metrics().get("rto") * 1000 + 1) + "ms";

        Comparison comparison = compared(Depth.WORST_IN_FULL, limit + ", availability > 10%, violations == 0");

        RunResult result = comparison.results().get(0);
        ExpectationResult rto = result.expectations().get(0);
        assertThat(rto.verdict()).isEqualTo(Verdict.MISSED);
        assertThat(rto.worst()).isEqualTo(comparison.worst().get(0).rto());
        assertThat(rto.runs().judged())
                .isEqualTo(comparison.worst().get(0).findings().share().runs());
        assertThat(result.expectations().subList(1, 3))
                .as("a shortened run without safety checks decides neither")
                .allMatch(each -> each.verdict() == Verdict.MET && each.runs().equals(new DecidingRuns(1, 0)));
        assertThat(new ComparisonSummary(comparison, false).primaryMisses()).isTrue();
        assertThat(new ComparisonSummary(comparison, false).headline())
                .startsWith("No architecture meets the objectives and expectations.");
        assertThat(VerdictReasons.of(comparison))
                .singleElement()
                .asString()
                .startsWith("aurora-multi-az: Expectation missed: " + limit)
                .contains("of " + rto.runs().judged() + " runs, of which "
                        + rto.runs().missed() + " missed");
    }

    @Test
    @Tag("long")
    void wholeRunsDecideEveryMetric() throws InterruptedException {
        Comparison comparison =
                compared(Depth.FULL, "availability > 10%", "measure.pass-share=75%", "objectives.rto=40s");

        int runs = comparison.worst().get(0).findings().share().runs();
        assertThat(runs).isGreaterThan(1);
        assertThat(comparison.results().get(0).expectations().get(0).runs()).isEqualTo(new DecidingRuns(runs, 0));
    }
}
