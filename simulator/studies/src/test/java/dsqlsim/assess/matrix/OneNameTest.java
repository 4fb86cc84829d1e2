package dsqlsim.assess.matrix;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.architecture.Architecture;
import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.remedy.ArchitectureMoves;
import dsqlsim.ledger.DataSize;
import dsqlsim.refit.Port;
import dsqlsim.report.RunResult;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Scenario;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The data size and the operator's time have one value, whichever name states them. */
@Tag("slow")
class OneNameTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 2s
            topology: {architecture: self-managed, regions: [us-east-1]}
            workload: [{name: app, arrivals: 2/s, transactions: {reads: 1, writes: 1}}]
            """;
    private static final String PLAN = "backup.every=24h";
    private static final String TWO_REGIONS = "topology.regions=[us-east-1, us-east-2]";

    /** The list price of a GB, times the billed copies, plus the same for the retained full backups. */
    private static final Map<String, Double> PRICES = Map.of(
            "dsql-single-region",
            0.33 + 35 * 0.10,
            "dsql-multi-region",
            2 * 0.33 + 35 * 0.10,
            "aurora-multi-az",
            0.10 + 34 * 0.021,
            "aurora-global",
            2 * 0.10 + 34 * 0.021,
            "self-managed",
            0.08 + 7 * 0.023,
            "active-active-lww",
            6 * 0.08 + 35 * 0.023);

    @ParameterizedTest
    @ValueSource(strings = {"dsql-multi-region", "aurora-global", "self-managed"})
    @Tag("long")
    void theCostGrowsByTheStoragePriceTimesTheCopies(String written) {
        SplittableRandom random = new SplittableRandom(written.length());
        String topology = "topology.architecture=" + written;
        Scenario small = Assessments.read(SYSTEM, TWO_REGIONS, topology, PLAN, "backup.data-size=1GB");
        for (Port fit : Port.all(small)) {
            Architecture architecture = fit.architecture();
            int added = random.nextInt(1, 9_000);
            for (String name : List.of(DataSize.SETTING, DataSize.SELF_MANAGED)) {
                Scenario large = Assessments.read(SYSTEM, TWO_REGIONS, topology, PLAN, name + "=" + (1 + added) + "GB");
                double expected = added * PRICES.get(architecture.name());
                assertThat(run(Port.to(large, architecture).scenario()).cost().total()
                                - run(fit.scenario()).cost().total())
                        .as("%s compared on %s", name, architecture.name())
                        .isCloseTo(expected, within(0.01));
                assertThat(assessedCost(large, architecture) - assessedCost(small, architecture))
                        .as("%s assessed on %s", name, architecture.name())
                        .isCloseTo(expected, within(0.01));
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"self-managed", "aurora-multi-az"})
    void eachNameGivesTheSameRestore(String architecture) {
        String topology = "topology.architecture=" + architecture;
        SystemFile one = Assessments.system(SYSTEM, topology, "backup.data-size=9GB", "operator.decision-time=7s");
        SystemFile other =
                Assessments.system(SYSTEM, topology, "self-managed.data-size=9GB", "compare.decision-time=7s");

        assertThat(Assessments.firstTarget(one, "mistake").measured().effect())
                .isEqualTo(Assessments.firstTarget(other, "mistake").measured().effect());
    }

    @Test
    void theOperatorsTimeAlsoHoldsForATrafficSwitch() {
        Scenario scenario = Assessments.read(
                SYSTEM.replace("name: app,", "name: app, application: {standby: us-east-2, switch: operator},"),
                TWO_REGIONS,
                "operator.decision-time=7s");

        assertThat(scenario.workloads().get(0).application().decision().median())
                .isEqualTo(7_000_000_000L);
    }

    @Test
    @Tag("long")
    void aMonitorStatesTheTimeToSwitchTraffic() {
        SystemFile system = Assessments.system(
                SYSTEM.replace("name: app,", "name: app, application: {standby: us-east-2, switch: operator},"),
                TWO_REGIONS,
                "topology.architecture=dsql-multi-region",
                "objectives={region: {rto: 30m}}",
                Assessments.FEW_RUNS,
                "monitoring=[{region: us-east-2, watches: us-east-1, reaction: 2m, action: {take-out: us-east-1}}]");

        assertThat(UserFact.behind(Assessments.firstTarget(system, "region")))
                .filteredOn(fact -> fact.name().equals("time to switch traffic"))
                .singleElement()
                .matches(fact -> fact.stated() && fact.value().equals("120 s"));
    }

    @Test
    void aNewServerCopiesLargeTablesUnlessASizeIsStated() {
        String large = "tables={events: {key: [1..1000000]}}";

        assertThat(serverBytes()).isEqualTo(500e9);
        assertThat(serverBytes(large, "cost.row-size=2MB")).isGreaterThanOrEqualTo(2e12);
        assertThat(serverBytes(large, "cost.row-size=2MB", "backup.data-size=3GB"))
                .isEqualTo(3e9);
        assertThat(serverBytes("backup.assumed-size=0B")).isLessThan(2e9);
    }

    @Test
    void anOptionNeitherStatesNorBillsWhatTheOriginalAssumed() {
        SystemFile own = Assessments.system(SYSTEM, "self-managed.detect=10s");
        SystemFile option = ArchitectureMoves.of(own)
                .get("aurora-multi-az")
                .edit()
                .apply(own)
                .orElseThrow();

        for (SystemFile each : List.of(own, option)) {
            assertThat(UserFact.behind(Assessments.firstTarget(each, "mistake")))
                    .filteredOn(fact -> List.of("data size", "operator's time").contains(fact.name()))
                    .hasSize(2)
                    .noneMatch(UserFact::stated);
        }
        assertThat(new DataSize(option.settings(), false, 0).restoredBytes()).isEqualTo(500e9);
        assertThat(Assessments.trials().normal(option).cost())
                .isEqualTo(assessedCost(own.scenario(), option.architecture()));
    }

    private static double serverBytes(String... overrides) {
        return Assessments.read(SYSTEM, overrides).forOneRun().settings().number(DataSize.SELF_MANAGED);
    }

    private static double assessedCost(Scenario scenario, Architecture architecture) {
        SystemFile own = SystemFile.of(AssessmentRequest.of(scenario));
        return Assessments.trials().normal(own.on(architecture).orElseThrow()).cost();
    }

    private static RunResult run(Scenario scenario) {
        return Runs.run(scenario, scenario.topology().design(), 1, Options.STANDARD);
    }
}
