package dsqlsim.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.ledger.Assumption;
import dsqlsim.ledger.Ledger;
import dsqlsim.report.RunResult;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.parse.ScenarioReader;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Every setting of the ledger, on every architecture: a warned setting changes nothing, and a run reads each of the others. */
@Tag("slow")
class SettingConditionTest {
    private static final String BASE = """
            dsqlsim: 1
            duration: 5m
            topology: {regions: [us-east-1]}
            workload:
              - {name: app, arrivals: 2/s, timeout: 2s, keys: {space: 20}, transactions: [{name: get, reads: 1}, {name: put, reads: 1, writes: 1}]}
            faults:
              - {at: 3s, for: 70s, zone-outage: us-east-1a}
              - {at: 100s, for: 100s, region-outage: us-east-1}
              - {at: 240s, bad-write: {}}
              - {at: 245s, restore: {decision-time: 1s}}
            """;

    /** Each line has an architecture and overrides. */
    private static final String SYSTEMS = """
            dsql-single-region; SHORT
            dsql-single-region; SHORT; health.detector=off; topology.shards=2; topology.partitions=2; backup.dsql-restore-time=1s; backup.point-in-time=on; backup.dsql-point-in-time-lag=1s; network.clients=1ms
            dsql-multi-region; TWO; SHORT; adjudicator.election-trigger=lease; backup.point-in-time=on; workload.app.routing.failover=[us-east-2]; lifecycle.idle-after=1h; lifecycle.inactive-after=2h
            aurora-multi-az; faults+={at: 80s, failover: {to: us-east-1, decision-time: 0s}}
            aurora-multi-az; aurora.driver=proxy; cost.aurora-instance-price=1; isolation=serializable; workload.app.application={standby: none}
            aurora-multi-az; aurora.driver=proxy; workload.app.routing.reads=reader; engine.capacity=unlimited
            aurora-multi-az; rds.deployment=cluster; engine.capacity=4; aurora.readers=2; aurora.driver=wrapper; backup.every=never; cache={primary: us-east-1}
            aurora-multi-az; TWO; rds.deployment=instance; backup.copy-to=us-east-2; rds.backup-replication=on; rds.promotion-time=9s; rds.dns-update=1s; rds.minor-upgrade-time=9s
            aurora-global; TWO; FAILOVER; workload.app.application={standby: us-east-2, switch: accelerator}
            aurora-global; TWO; FAILOVER; aurora.driver=wrapper; aurora-global.db-rpo=20s; aurora-global.write-forwarding=session; aurora-global.endpoint=regional; monitoring=[{region: us-east-2, watches: us-east-1}]
            aurora-global; TWO; FAILOVER; aurora.acu-range=0.5..64
            self-managed; backup.every=1h; engine.max-connections=500; self-managed.keepalive=1h
            self-managed; self-managed.standby=sync; operator.decision-time=1s
            self-managed; self-managed.standby=sync; self-managed.failover=automatic
            self-managed; self-managed.standby=async; self-managed.failover=automatic; self-managed.proxy=off; self-managed.agent-restart-time=1s; self-managed.agent-promote-time=1s
            active-active-lww; TWO; workload.app.routing={by: dns, failover: [us-east-2]}
            """.replace("TWO", "topology.regions=[us-east-1, us-east-2]")
            .replace("FAILOVER", "faults+={at: 105s, failover: {to: us-east-2, decision-time: 0s}}")
            .replace(
                    "SHORT",
                    "duration=25s; adjudicator.promise-interval=50ms; faults=[{at: 2s, for: 3s, zone-outage: us-east-1a},"
                            + " {at: 7s, for: 6s, region-outage: us-east-1}, {at: 20s, bad-write: {}}, {at: 21s, restore: {decision-time: 1s}}]");

    /** Settings that only a command, a fault, the parser or one item of the bill reads. */
    private static final String READ_ELSEWHERE =
            "(assess|risk|measure|catalog|faults|operator|compare|lifecycle|cost)[.].*|network.(detour.*|nearby-clients)"
                    + "|scaling.(initial-utilization|partition-size)|aurora.acu-(connections.*|per-processor|utilization)";

    /** Settings that a run reads only if the scenario sets them. */
    private static final String READ_IF_SET =
            "aurora.acu-range|backup.(assumed-size|copy-to|every|retention|start-window)|aurora.planned-dns-update|backup.restore-time"
                    + "|application.(lost-node-time|start-time)|aurora.restart-grace|router.connect-recovery"
                    + "|engine.keepalive|backup.point-in-time-lag|self-managed.(data-size|detect|decide|promote-time|restart-time)";

    static Stream<List<String>> systems() {
        return SYSTEMS.lines().map(line -> List.of(("topology.architecture=" + line).split("; ", -1)));
    }

    private static Scenario read(List<String> overrides) throws InvalidScenario {
        return ScenarioReader.read("system.yaml", BASE, overrides);
    }

    private static RunResult run(Scenario scenario) {
        return Runs.run(scenario, scenario.topology().design(), 1, Options.STANDARD);
    }

    /** Leaves out the latency after a recovery. It depends on the length of a control run, which any clock setting keeps from ending early. */
    private static String faults(RunResult result) {
        return result.faults().toString().replaceAll("Slower\\[.*?]", "");
    }

    /** Returns the values to try, starting with those that differ from the default. */
    private static List<String> values(Assumption setting) {
        List<String> values = new ArrayList<>(List.of(setting.high(), setting.low()));
        values.addAll(setting.words());
        values.addAll(List.of("7s", "7", "7%", "7KiB", "1..7"));
        values.remove(setting.awsSingle());
        values.add(setting.awsSingle());
        values.removeIf(each -> each.isEmpty() || setting.problem(each).isPresent());
        return values;
    }

    private static Optional<String> unusedValue(Scenario system, Assumption setting) {
        return values(setting).stream()
                .limit(2)
                .filter(value -> new UnusedSettings(system.assuming(setting.id(), value))
                        .ids()
                        .contains(setting.id()))
                .findFirst();
    }

    @ParameterizedTest
    @Tag("long")
    @MethodSource("systems")
    void warnedSettingsChangeNothingAndTheOthersAreRead(List<String> overrides) throws InvalidScenario {
        Scenario system = read(overrides);
        RunResult plain = run(system);
        List<String> all = new ArrayList<>(overrides);
        List<String> warned = new ArrayList<>();
        Set<String> silent = new TreeSet<>();
        for (Assumption setting : Ledger.all()) {
            if (!system.settings().overridden(setting.id()) && values(setting).size() > 1) {
                unusedValue(system, setting)
                        .ifPresentOrElse(
                                value -> {
                                    all.add(setting.id() + "=" + value);
                                    warned.add(setting.id());
                                },
                                () -> silent.add(setting.id()));
            }
        }
        RunResult changed = run(read(all));

        assertThat(new UnusedSettings(system).ids()).isEmpty();
        assertThat(warned)
                .allMatch(id ->
                        changed.warnings().stream().anyMatch(each -> each.startsWith(id + " has no effect (--set). ")));
        assertThat(changed.assumptions()).noneMatch(each -> warned.contains(each.id()));
        assertThat(changed.metrics()).containsAllEntriesOf(plain.metrics());
        assertThat(faults(changed)).isEqualTo(faults(plain));
        assertThat(changed.cost()).isEqualTo(plain.cost());
        assertThat(changed.run().fingerprint()).isEqualTo(plain.run().fingerprint());
        plain.assumptions().forEach(each -> silent.remove(each.id()));
        silent.removeIf(id -> id.matches(READ_ELSEWHERE) || id.matches(READ_IF_SET));
        assertThat(silent).as("neither read nor warned of").isEmpty();
    }

    @Test
    void theSystemsMeetAndMissEachConditionOfEachSetting() throws InvalidScenario {
        List<Scenario> systems = new ArrayList<>();
        for (List<String> each : systems().toList()) {
            systems.add(read(each));
        }
        for (SettingCondition condition : SettingCondition.ALL) {
            List<Assumption> settings = Ledger.all().stream()
                    .filter(each -> condition.settings().matcher(each.id()).matches())
                    .toList();
            assertThat(settings).as("%s", condition).isNotEmpty();
            for (Assumption setting : settings) {
                List<Scenario> stated = (setting.id().equals("backup.copy-to") ? List.of("us-east-2") : values(setting))
                        .stream()
                                .limit(2)
                                .flatMap(value -> systems.stream().map(each -> each.assuming(setting.id(), value)))
                                .toList();
                assertThat(stated.stream().anyMatch(each -> !condition.holds(each, each.settings())))
                        .as("%s is missed", condition)
                        .isTrue();
                assertThat(stated.stream()
                                .anyMatch(each -> new UnusedSettings(each).ids().isEmpty()))
                        .as("%s is used", setting.id())
                        .isTrue();
            }
        }
    }
}
