package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.RunResult;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.vocabulary.EventTypes;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A lost leader has one successor, however long that successor needs to start. */
@Tag("slow")
class SlowLeaderStartTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 6s
            topology: {architecture: %s, shards: 1, partitions: 1}
            workload: [{name: app, region: us-east-1, arrivals: 20/s, transactions: {reads: 1, writes: 1}}]
            faults: [{at: 1s, %s}]
            settings: {adjudicator.promise-interval: 20ms, membership.detect: 1s, membership.heartbeat: 100ms}
            """;
    private static final List<String> TOPOLOGIES = List.of(
            "dsql-single-region, regions: [us-east-1]",
            "dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2",
            "dsql-multi-region, regions: [us-east-1, us-east-2, us-west-2]");
    private static final List<String> START_TIMES = List.of("500ms", "25ms", "uniform(1ms, 500ms)", "60ms", "250ms");

    @Test
    @Searched(SearchArea.OTHER)
    void replicasRefuseAStandbyThatCannotHearTheWinner() {
        String faults =
                "crash: {role: adjudicator-leader}}, {at: 1s, for: 600ms, partition: {between: [[us-east-1b], [us-east-1c]]}";
        winnersDoNotDeposeEachOther(1, faults, "pre-vote=on");
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource(delimiter = '|', textBlock = """
            1 | crash: {role: adjudicator-leader}             | pre-vote=on
            1 | crash: {role: adjudicator-leader}             | pre-vote=off
            1 | crash: {role: adjudicator-leader}             | election-trigger=lease
            1 | for: 200ms, crash: {role: adjudicator-leader} | pre-vote=on
            1 | for: 200ms, pause: {role: adjudicator-leader} | pre-vote=on
            1 | for: 200ms, zone-outage: us-east-1a           | pre-vote=on
            2 | crash: {role: adjudicator-leader}             | pre-vote=on
            2 | region-outage: us-east-2                      | leader-placement=us-east-2
            3 | region-outage: us-east-2                      | leader-placement=us-east-2
            """)
    @Searched(SearchArea.OTHER)
    void winnersDoNotDeposeEachOther(int regions, String fault, String setting) {
        for (int seed : Campaign.seeds(START_TIMES.size())) {
            String[] overrides = {
                "seed=" + seed,
                "adjudicator." + setting,
                "adjudicator.election-time=" + START_TIMES.get(seed % START_TIMES.size())
            };
            Campaign.input("overrides.txt", String.join("\n", overrides));
            String text = Campaign.input("scenario.yaml", SYSTEM.formatted(TOPOLOGIES.get(regions - 1), fault));
            RunResult result = Told.safe(Told.run(text, overrides));
            assertThat(result.events())
                    .as("seed %d: %s", seed, result.events())
                    .filteredOn(each -> each.type().equals(EventTypes.ELECTED))
                    .hasSize(1);
        }
    }
}
