package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.render.document.TimelineLine;
import dsqlsim.render.summary.Summarizer;
import dsqlsim.report.RunResult;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.vocabulary.EventTypes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A fixed election timeout splits votes. The candidates then retry at random times, and the report names the failures. */
@Tag("slow")
class FailedElectionsTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 8s
            topology: {architecture: dsql-single-region, regions: [us-east-1]}
            settings: {adjudicator.election-timeout: 1s, adjudicator.promise-interval: 20ms}
            workload: [{name: web, arrivals: 10/s, transactions: {writes: 1}}]
            faults: [{at: 1s, crash: {role: adjudicator-leader}}, {at: 1s, crash: {role: journal, zone: us-east-1a}}]
            """;

    @ParameterizedTest
    @ValueSource(strings = {"pre-vote=on", "pre-vote=off", "election-timeout=1s..1001ms"})
    @Searched(SearchArea.OTHER)
    void everySeedElectsALeader(String setting) throws InvalidScenario {
        for (int seed : Campaign.seeds(6)) {
            RunResult result = new LoggedRun(SYSTEM, "seed=" + seed, "adjudicator." + setting).result;

            assertThat(result.events())
                    .as("seed %d", seed)
                    .anyMatch(each -> each.type().equals(EventTypes.LEADER_ELECTED) && each.at() > 1);
        }
    }

    @Test
    void theReportNamesRepeatedFailures() throws InvalidScenario {
        // The votes travel for much of the range in which candidates retry.
        LoggedRun run = new LoggedRun(SYSTEM, "seed=2", "duration=30s", "network.zone=80ms", "adjudicator.lease=900ms");
        long epoch = run.result.events().stream()
                .filter(each -> each.type().equals(EventTypes.LEADER_ELECTED) && each.at() > 1)
                .findFirst()
                .orElseThrow()
                .epoch();

        assertThat(Summarizer.summaryOf(run.result).timeline())
                .extracting(TimelineLine::text)
                .anyMatch(each -> each.startsWith((epoch - 2) + " elections of shard 0 fail in a row"));
        assertThat(Summarizer.summaryOf(run.replayed()).cause().getFirst())
                .containsIgnoringCase("elections fail repeatedly");
    }

    @Test
    void anElectionThatSucceedsIsNoFailure() throws InvalidScenario {
        RunResult result = new LoggedRun(SYSTEM, "adjudicator.election-timeout=1500ms..3s").result;

        assertThat(Summarizer.summaryOf(result).timeline())
                .noneMatch(each -> each.text().contains("election of"));
        assertThat(Summarizer.summaryOf(result).cause().getFirst()).doesNotContain("fails", "fail repeatedly");
    }
}
