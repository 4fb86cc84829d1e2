package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.run.estimate.ShortRun;
import dsqlsim.run.play.Options;
import dsqlsim.run.play.Shortening;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.txn.Observer;
import dsqlsim.txn.Plan;
import dsqlsim.vocabulary.EventTypes;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** During a self-managed restore, a shortened run has its full load only before the step that clients can notice. */
@Tag("long")
class RestoreDeadlineTest {
    private static final long WINDOW_NANOS = 10_000_000_000L;

    private static final String SCENARIO = """
        dsqlsim: 1
        duration: 50m
        topology: {architecture: self-managed, regions: [us-east-1]}
        workload: [{arrivals: 5/s, timeout: 2s, transactions: {writes: 1}, connections: {pool: 5, wait: 20s}}]
        settings: {self-managed.backup-phase: 5s, self-managed.backup-duration: 1s, self-managed.detect: 30s,
          self-managed.decide: 30s, self-managed.provision: 1m, self-managed.data-size: 30GB,
          self-managed.validate: "uniform(4m, 8m)", self-managed.repoint: "uniform(4m, 8m)"}
        faults: [{at: 30s, %s}]
        """;

    /** The times of the requests and of the repair's steps. */
    private static final class RestoreLog implements Observer {
        final List<Long> offers = new ArrayList<>();
        final List<Long> copies = new ArrayList<>();
        int unusable;

        @Override
        public void offered(int workload, int region, long transaction, Plan plan, long now) {
            offers.add(now);
        }

        @Override
        public void happened(String type, int node, int shard, long epoch, long now) {
            if (type.equals(EventTypes.RESTORED)) {
                copies.add(now);
            } else if (type.equals(EventTypes.BACKUP_UNUSABLE)) {
                unusable++;
            }
        }

        long offeredBefore(long nanos) {
            return offers.stream()
                    .filter(each -> each <= nanos && each > nanos - WINDOW_NANOS)
                    .count();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            zone-outage: us-east-1a;            0%;   0; 1
            zone-outage: us-east-1a;            100%; 1; 2
            disk: {role: database, lose: true}; 0%;   0; 3
            disk: {role: database, lose: true}; 100%; 1; 4
            """)
    void theRtoIsThatOfTheFullLoad(String fault, String failureRate, int unusable, long seed) throws InvalidScenario {
        Scenario scenario = ScenarioReader.read(
                "restore.yaml", SCENARIO.formatted(fault), List.of("self-managed.backup-failure=" + failureRate));
        RestoreLog full = new RestoreLog();
        double exact = rto(scenario, seed, Shortening.NONE, full);
        assertThat(full.unusable).isEqualTo(unusable);
        assertThat(full.copies).hasSize(unusable + 1);

        for (Shortening each : List.of(Shortening.WAITS, Shortening.UNTIL_RECOVERED)) {
            RestoreLog shortened = new RestoreLog();
            assertThat(rto(scenario, seed, each, shortened)).as("%s", each).isCloseTo(exact, within(1.0));
            assertThat(shortened.copies).isEqualTo(full.copies);
            for (long copied : shortened.copies) {
                assertThat(shortened.offeredBefore(copied)).isLessThan(full.offeredBefore(copied) / 2);
            }
            long recovered = Math.round((30 + exact) * 1e9);
            assertThat(shortened.offeredBefore(recovered)).isGreaterThan(full.offeredBefore(recovered) / 2);
        }
    }

    private static double rto(Scenario scenario, long seed, Shortening shortening, RestoreLog log) {
        Options options = Options.STANDARD.withoutChecks().observing(log);
        return ShortRun.of(scenario, scenario.topology().design(), seed, options, shortening)
                .trial()
                .result()
                .metrics()
                .get("rto");
    }
}
