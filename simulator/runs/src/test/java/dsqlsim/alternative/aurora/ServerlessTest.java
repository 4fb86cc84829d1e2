package dsqlsim.alternative.aurora;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import dsqlsim.alternative.aurora.ServerlessCapacity.ScalingRules;
import dsqlsim.ledger.AcuRange;
import dsqlsim.ledger.Preset;
import dsqlsim.ledger.Settings;
import dsqlsim.report.CostEstimate.Item;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Serverless instances grow with their load, and are billed at their size. */
@Tag("slow")
class ServerlessTest {
    private static final long SECOND = 1_000_000_000L;

    /** The load keeps 24 ACU busy. */
    private static final String TEXT = """
            duration: 150s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            settings: {aurora.acu-range: 0.5..64, aurora.acu-doubling-time: 60s, engine.statement-time: 100ms}
            workload:
              - {name: app, arrivals: 60/s, transactions: {writes: 1, statements: 1}, keys: {space: 1000000}, deadline: 3s, connections: {pool: 40, wait: 1s}}
            """;

    private static final String CRASH = TEXT + "faults: [{id: f, at: 10s, crash: {role: writer}}]\n";

    private static ServerlessCapacity idle(double max) {
        return new ServerlessCapacity(
                ScalingRules.of(new AcuRange(0.5, max), Settings.of(Preset.AWS, false, Map.of())));
    }

    /** Returns the capacity at the end of the queue, from the time that a short job adds. */
    private static double acu(ServerlessCapacity capacity, long now) {
        long before = capacity.admit(now, 0);
        return 4e5 / (capacity.admit(now, 1e5) - before);
    }

    private static double overloaded(ServerlessCapacity capacity, long from, long nanos) {
        long done = from;
        while (done < from + nanos) {
            done = capacity.admit(from, 1e7);
        }
        return acu(capacity, from);
    }

    @ParameterizedTest
    @ValueSource(longs = {10 * SECOND, 10 * SECOND + 1, 11 * SECOND - 1})
    void capacityJumpsThenDoublesAndStaysInItsRange(long start) {
        assertThat(overloaded(idle(64), start, SECOND)).isCloseTo(12, withinPercentage(1));
        assertThat(overloaded(idle(64), start, 121 * SECOND)).isCloseTo(24, withinPercentage(1));
        ServerlessCapacity small = idle(6);
        assertThat(overloaded(small, start, 60 * SECOND)).isCloseTo(6, withinPercentage(1));
        assertThat(acu(small, start + 180 * SECOND)).isCloseTo(3, withinPercentage(1));
        assertThat(acu(small, start + 3600 * SECOND)).isCloseTo(0.5, withinPercentage(1));
    }

    @Test
    void onlyAnIndependentReaderWithALowMinimumMustGrow() {
        double fixed = rto(Ran.of(CRASH, "aurora.acu-range=none"));
        Ran independent = Ran.of(CRASH, "aurora.reader-tiers=independent");

        assertThat(rto(Ran.of(CRASH))).isLessThan(fixed + 5);
        assertThat(rto(Ran.of(CRASH, "aurora.reader-tiers=independent", "aurora.acu-range=48..64")))
                .isLessThan(fixed + 5);
        assertThat(rto(independent)).isGreaterThan(fixed + 40);
        assertThat(independent.cause("f")).contains("needs time to grow");
        assertThat(independent.waitedFor("f")).isEqualTo("aurora.acu-range = 0.5..64");
    }

    @Test
    void aPromotedSecondaryMustGrow() {
        Ran ran = Ran.of(
                TEXT + "faults: [{id: f, at: 10s, switchover: {to: us-east-2, decision-time: 0s}}]\n",
                "topology={architecture: aurora-global, regions: [us-east-1, us-east-2]}",
                "aurora-global.switchover-time=2s");

        assertThat(ran.cause("f")).contains("needs time to grow");
        assertThat(ran.result().cost().items().get(0).from()).endsWith(" and 1 at 0.5 ACU");
    }

    @ParameterizedTest
    @ValueSource(strings = {"duration=45s", "duration=60s"})
    void growthIsPendingWhenTheRunEndsFirst(String duration) {
        Ran ran = Ran.of(CRASH, "aurora.reader-tiers=independent", duration);

        assertThat(ran.cause("f")).contains("needs time to grow");
        assertThat(ran.fault("f").findings().questions().pending())
                .anyMatch(each -> each.clause().contains("instance grows"));
    }

    @Test
    void rejectionsByThePoolAreNotBlamedOnDns() {
        Ran ran = Ran.of(
                CRASH,
                "aurora.reader-tiers=independent",
                "aurora.dns-update=3s",
                "engine.statement-time=20ms",
                "workload.app.arrivals=300/s",
                "workload.app.connections={pool: 20, wait: 100ms}");

        assertThat(ran.cause("f")).contains("needs time to grow");
    }

    @ParameterizedTest
    @Tag("long")
    @EnumSource(RunFidelity.class)
    void noScaleModelOmitsTheGrowth(RunFidelity form) {
        Scenario real = Ran.read(
                CRASH,
                "aurora.reader-tiers=independent",
                "engine.statement-time=12ms",
                "workload.app.arrivals=500/s",
                "workload.app.connections.pool=100");
        Scenario model = ScaleModel.of(real).apply(real, form);

        assertThat(rto(new Ran(Runs.run(model, model.topology().design(), 1, Options.STANDARD))))
                .isGreaterThan(70);
    }

    private static double rto(Ran ran) {
        return ran.rto("f", "us-east-1", "write");
    }

    private static Item instances(String override) {
        return Ran.of(TEXT, "duration=20s", override).result().cost().items().get(0);
    }

    @Test
    void theBillNamesTheSimulatedSize() {
        assertThat(instances("aurora.readers=1").quantity()).isCloseTo(2 * 48 * 720, withinPercentage(10));
        assertThat(instances("aurora.acu-range=0..32").from()).isEqualTo("2 instances at 32 ACU");
        assertThat(instances("aurora.acu-range=none").from())
                .startsWith("2 provisioned instances of 16 vCPUs (the default engine.capacity)");
        assertThat(instances("workload.app.routing={reads: reader}").from()).endsWith("the writer served all reads");
        Item rds = instances("rds.deployment=instance");
        assertThat(rds.from()).startsWith("2 provisioned instances of 16 vCPUs");
        assertThat(rds.amount()).isCloseTo(2592, withinPercentage(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"64..2", "0..0", "-1..4", "1..257", "8", "1..2..3", "a..b", "0...64"})
    void aBadRangeIsALocatedError(String range) {
        assertThatThrownBy(
                        () -> ScenarioReader.read("a.yaml", "dsqlsim: 1\n" + TEXT.replace("0.5..64", range), List.of()))
                .isInstanceOf(InvalidScenario.class)
                .hasMessageContainingAll("a.yaml:4:", "from a minimum up to a maximum");
    }

    @ParameterizedTest
    @CsvSource({
        "0..64, seed=1, 2000",
        "0.5..4, seed=1, 840",
        "1..16, seed=1, 3360",
        "1..64, seed=1, 5000",
        "0.5..64, engine.max-connections=3000, 3000",
        "0.5..64, preset=ideal, unlimited",
        "0.5..64, rds.deployment=instance, 5000",
        "0.5..64, topology.architecture=self-managed, 5000"
    })
    void theRangeLimitsConnections(String range, String override, String limit) throws InvalidScenario {
        String text = "dsqlsim: 1\n" + TEXT;
        Scenario read = ScenarioReader.read("s", text, List.of(override, "aurora.acu-range=" + range));
        Scenario changed = ScenarioReader.read("s", text, List.of(override)).assuming(AcuRange.SETTING, range);
        assertThat(List.of(read, changed))
                .extracting(each -> each.settings().text("engine.max-connections"))
                .containsOnly(limit);
    }
}
