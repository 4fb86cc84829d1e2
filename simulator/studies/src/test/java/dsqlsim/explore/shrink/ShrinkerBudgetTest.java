package dsqlsim.explore.shrink;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.explore.check.CheckedRun;
import dsqlsim.explore.check.Violation;
import dsqlsim.explore.generator.Budget;
import dsqlsim.scenario.InvalidScenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shrinking a liveness violation stays within its budget of events. */
@Tag("slow")
class ShrinkerBudgetTest {
    private static final String LOST_QUORUM = """
            dsqlsim: 1
            duration: %s
            seed: 1
            topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1, partitions: 1}
            workload:
              - {name: shop, region: us-east-1, arrivals: 2/s, transactions: {reads: 1, writes: 1}, timeout: 1s}
            settings: {adjudicator.promise-interval: 500ms}
            faults:
              - {id: lost, at: %s, for: 10ms, disk: {role: journal, lose: true}}
            """;

    @Test
    void controlRunsCountAgainstTheBudget() throws InvalidScenario {
        String text =
                LOST_QUORUM.formatted("60s", "2s") + "  - {id: harmless, at: 1s, for: 10ms, pause: {role: crossbar}}\n";
        CheckedRun.Result original = CheckedRun.run(text, Budget.SURVIVABLE);
        long healthy = CheckedRun.run(text.substring(0, text.indexOf("faults:")), Budget.SURVIVABLE)
                .events();
        // This covers the original, the candidate without faults and three more runs, but not their longer control
        // runs.
        long eventsMax = healthy + 4 * original.events();

        Shrinker.Shrunk shrunk = Shrinker.shrink(text, original.violations().get(0), Budget.SURVIVABLE, eventsMax);

        assertThat(shrunk.runs()).isEqualTo(2);
        assertThat(shrunk.draft().text()).contains("lost").doesNotContain("harmless");
    }

    @Test
    @Tag("long")
    void aMuchMoreExpensiveCandidateIsRejected() throws InvalidScenario {
        String text = LOST_QUORUM.formatted("590s", "560s");
        Violation violation =
                CheckedRun.run(text, Budget.SURVIVABLE).violations().get(0);

        Shrinker.Shrunk shrunk = Shrinker.shrink(text, violation, Budget.SURVIVABLE, 3_000_000);

        assertThat(shrunk.runs())
                .as("without the fault, then with the default interval")
                .isEqualTo(2);
        assertThat(shrunk.draft().block("settings")).containsKey("adjudicator.promise-interval");
    }
}
