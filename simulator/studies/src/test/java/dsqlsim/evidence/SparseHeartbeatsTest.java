package dsqlsim.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.fault.Disruption;
import dsqlsim.fault.FaultKind;
import dsqlsim.fault.Faults;
import dsqlsim.report.RunResult;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The scale model may use sparse heartbeats and slow leaders only for faults on which they give the downtime of the real ones. */
class SparseHeartbeatsTest {
    private static final String ONE_REGION = "{architecture: dsql-single-region, regions: [us-east-1]}";
    private static final String PEERS =
            "{architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}";
    private static final String RESTORE = "}, {at: 13s, restore: {from: backup, decision-time: 1s}";

    private static final List<String> COMPARED = List.of(
            "crash: {role: adjudicator-leader, shard: 0}",
            "crash: {role: journal, region: us-east-1, pick: 0}, for: 10s",
            "crash: {role: storage, zone: us-east-1a}",
            "slow: {role: adjudicator-leader, shard: 0, factor: x20}",
            "slow: {zone: us-east-1a, factor: x20}",
            "zone-outage: us-east-1a",
            "region-outage: us-east-2",
            "region-outage: us-east-1, for: 10s",
            "partition: {isolate: [us-east-2]}",
            "partition: {isolate: [us-east-1a], clients: only}, for: 10s",
            "connection-failure: {target: us-east-1, share: 100%, mode: drop}, for: 10s",
            "load: {factor: x3}, for: 10s",
            "conflict: {share: 100%}, for: 10s",
            "schema-change: {table: main}",
            "bad-write: {table: main}" + RESTORE,
            "drop-table: {table: main}" + RESTORE,
            "restore: {from: backup, decision-time: 1s}",
            "rolling-restart: {role: adjudicator, down: 2s, gap: 2s}",
            "reboot: {role: writer}",
            "upgrade: {version: major}",
            "blue-green: {timeout: 5m}",
            "failover: {to: us-east-2}",
            "switchover: {to: us-east-2}",
            "dns: {what: empty, target: us-east-1}, for: 10s");

    private static final List<String> EXCLUDED = List.of(
            "impair: {isolate: [us-east-1], loss: 15%}",
            "impair: {isolate: [us-east-1a], delay: 20ms}",
            "partition: {between: [us-east-1a, us-east-1b]}",
            "partition: {isolate: [us-east-1a]}",
            "partition: {isolate: [us-east-2], direction: inbound}",
            "region-outage: us-east-2, for: 2s, every: 4s",
            "slow: {role: crossbar, zone: us-east-1a, factor: x21}",
            "pause: {role: adjudicator-leader, shard: 0}",
            "disk: {role: journal, shard: 0, region: us-east-1, slow: x20}",
            "clock: {role: adjudicator-leader, shard: 0, lose-sync: true}",
            "hot-keys: {share: 50%, keys: 1}",
            "random: {kinds: [crash], mtbf: 10s, mttr: 2s}");

    /** Slow leaders lengthen a failover by up to this time. In several regions, they are used only beside an RTO of minutes. */
    private static final double SLOW_PEERS_SECONDS = 20;

    private static Scenario read(String topology, String fault, String detector) throws InvalidScenario {
        String text = """
                dsqlsim: 1
                seed: %d
                duration: 45s
                warmup: 2s
                topology: %s
                settings: {health.detector: %s, backup.dsql-restore-time: 5s, backup.repoint: 1s}
                workload: [{region: us-east-1, arrivals: 20/s, timeout: 2s, transactions: {reads: 2, writes: 2}}]
                faults: [{at: 10s, %s}]
                """.formatted(1L + Campaign.firstSeed(), topology, detector, fault);
        return ScenarioReader.read("system.yaml", Campaign.input("scenario.yaml", text), List.of());
    }

    @Test
    void everyKindOfFaultIsComparedOrExcluded() throws InvalidScenario {
        assertThat(Stream.concat(COMPARED.stream(), EXCLUDED.stream()).map(each -> each.replaceFirst(":.*", "")))
                .containsAll(Faults.all().stream().map(FaultKind::name).toList());
        for (String fault : EXCLUDED) {
            Scenario scenario = read(PEERS, fault, "on");
            ScaleModel model = ScaleModel.of(scenario).forFaultsOf(scenario);
            assertThat(model.effective(RunFidelity.LIGHT)).as(fault).isEqualTo(RunFidelity.FULL);
        }
    }

    /** Four rounds through the faults give each fault every combination of topology and detector. */
    @Test
    @Tag("slow")
    @Searched(SearchArea.OTHER)
    void bothFormsGiveTheSameDowntime() throws InvalidScenario {
        for (int number : Campaign.seeds(2)) {
            String fault = COMPARED.get(number % COMPARED.size());
            int round = number / COMPARED.size();
            boolean peers = fault.contains("us-east-2") || round % 4 >= 2;
            Scenario scenario = read(peers ? PEERS : ONE_REGION, fault, number % 2 == round % 2 ? "on" : "off");

            assertThat(differences(scenario, scenario.seed()))
                    .as(scenario.source().text())
                    .isEmpty();
        }
    }

    private static List<String> differences(Scenario scenario, long seed) {
        ScaleModel model = ScaleModel.of(scenario).forFaultsOf(scenario);
        assertThat(model.heartbeatNanos()).isPositive();
        ScaleModel slow =
                new ScaleModel(model.scaled(), model.light(), model.watch(), model.heartbeatNanos(), true, null);
        double real = downtime(scenario, seed);
        List<String> found = new ArrayList<>();
        double sparse = downtime(model.apply(scenario, RunFidelity.SCALED), seed);
        if (Math.abs(sparse - real) > ScaleModel.SPARSE_ERROR_SECONDS) {
            found.add(sparse + " s with sparse heartbeats, not " + real + " s");
        }
        if (model.slowLeaders() || scenario.faults().get(0).disruption() == Disruption.REGION) {
            double longer = downtime(slow.apply(scenario, RunFidelity.LIGHT), seed) - real;
            if (longer < -ScaleModel.SPARSE_ERROR_SECONDS
                    || longer > (model.slowLeaders() ? ScaleModel.SPARSE_ERROR_SECONDS : SLOW_PEERS_SECONDS)) {
                found.add(real + longer + " s with slow leaders, not " + real + " s");
            }
        }
        return found;
    }

    /** Returns the longest recovery time of transactions. One without an end counts as twice the run. */
    private static double downtime(Scenario scenario, long seed) {
        RunResult result = Runs.run(scenario, scenario.topology().design(), seed, Options.STANDARD.withoutChecks());
        return result.faults().stream()
                .flatMap(each -> each.rto().stream())
                .filter(each -> !each.operation().equals("connect"))
                .mapToDouble(each -> each.seconds() == null ? 2 * result.run().simulated() : each.seconds())
                .max()
                .orElse(0);
    }
}
