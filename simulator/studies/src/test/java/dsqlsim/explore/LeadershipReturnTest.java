package dsqlsim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.explore.check.CheckedRun;
import dsqlsim.explore.generator.Budget;
import dsqlsim.explore.generator.Draft;
import dsqlsim.vocabulary.EventTypes;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A readmitted region gets its shard back under steady load, unless its replica lags by more than its distance explains. */
@Tag("long")
class LeadershipReturnTest {
    @ParameterizedTest
    @CsvSource({
        "distant-peer-returns, leader, 1",
        "distant-peer-returns, remote, 1",
        "farthest-peer-returns, leader, 1",
        "lagging-peer-returns, leader, 0",
    })
    void leadershipReturnsToAReplicaThatKeepsUp(String name, String head, long transfers) throws Exception {
        Draft draft = Draft.of(Files.readString(Path.of("src/test/resources/dsqlsim/mechanisms", name + ".yaml")));
        draft.block("settings").put("journal.head", head);

        CheckedRun.Result result = CheckedRun.run(draft.text(), Budget.ANY);

        Map<String, Long> events = result.watch().events();
        assertThat(result.violations()).isEmpty();
        assertThat(events).containsEntry(EventTypes.READMITTED, 1L);
        assertThat(events.getOrDefault(EventTypes.HAND_OVER, 0L)).isEqualTo(transfers);
        assertThat(events).as("the failover and the transfers").containsEntry(EventTypes.ELECTED, 1 + transfers);
    }
}
