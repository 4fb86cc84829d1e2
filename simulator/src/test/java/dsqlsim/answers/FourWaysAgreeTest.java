package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.assess.matrix.FailureTarget;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.SystemTarget;
import dsqlsim.assess.matrix.TargetTrial;
import dsqlsim.evidence.RunRequest;
import dsqlsim.explore.Exploration;
import dsqlsim.explore.GeneratedFailure;
import dsqlsim.kit.AnyScenario;
import dsqlsim.kit.Dsqlsim;
import dsqlsim.report.PassStatus;
import dsqlsim.report.Verdict;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.testing.OneSeed;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.List;
import java.util.Random;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** One failure with one seed has the same verdict in {@code assess}, a search, a Java property, and {@code run} on the saved cell. */
@Tag("slow")
class FourWaysAgreeTest implements AnswerProperty {
    private static final String SURGE = """
            dsqlsim: 1
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload:
              - name: orders
                arrivals: 30/s
                transactions: {reads: 1, writes: 1, work: 100ms}
                connections: {pool: 4}
                timeout: 60s
                application: external
            settings: {assess.surge-factor: x1.5, assess.surge-for: 60s}
            objectives: {application: {rto: 10s, within: 6s}}
            """;

    private static final String FAILBACK = """
            dsqlsim: 1
            topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
            workload:
              - {name: orders, arrivals: 5/s, transactions: {reads: 1, writes: 1}, timeout: 2s, application: external}
            settings: {operator.decision-time: 30s, aurora-global.endpoint: regional}
            objectives: {region: {rto: 30m}}
            """;

    @Test
    @Tag("long")
    void theRtoOfASurgeCountsFromItsEnd() {
        assertThat(agreedVerdict(SURGE, "surge")).isEqualTo(Verdict.MISSED);
        assertThat(agreedVerdict(SURGE.replace("rto: 10s", "rto: 55s"), "surge"))
                .isEqualTo(Verdict.MET);
    }

    @Test
    void aFailbackThatWaitsForTheRepairIsUnknown() {
        assertThat(agreedVerdict(FAILBACK, "failback")).isEqualTo(Verdict.UNKNOWN);
    }

    /** A single run of this system has a doubt about chance, because its few connections each cache a DNS answer. */
    @Test
    @Tag("long")
    void aSavedPassHasNoDoubtAboutChance() {
        String text = """
                dsqlsim: 1
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2]}
                workload:
                  - name: app
                    arrivals: 3/s
                    transactions: {reads: 2}
                    connections: {pool: 4}
                    timeout: 2s
                    routing: {by: dns, policy: weighted, weights: {us-east-1: 70, us-east-2: 30}}
                    application: external
                objectives: {rto: 20s}
                """;
        assertThat(agreedVerdict(text, "instance")).isEqualTo(Verdict.MET);
    }

    /** Only the repair can end the outage of this system's one region. */
    @ParameterizedTest
    @CsvSource({
        "500ms, before-repair, UNKNOWN",
        "1s, before-repair, UNKNOWN",
        "30s, before-repair, UNKNOWN",
        "30s, after-repair, PASS"
    })
    void oneRunRelatesItsRecoveryToTheRepair(String length, String recover, PassStatus status) {
        String text = """
                dsqlsim: 1
                duration: 200s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload: [{name: app, arrivals: 10/s, transactions: {reads: 1, writes: 1}, timeout: 2s}]
                faults: [{id: x, at: 15s, for: %s, region-outage: us-east-1}]
                objectives: {failures: {x: {rto: 60s, recover: %s}}}
                """.formatted(length, recover);

        assertThat(PassStatus.of(Dsqlsim.yaml(OneSeed.scenario(text)).run().result()))
                .isEqualTo(status);
    }

    @Test
    @Tag("manual")
    @Searched(SearchArea.ANSWERS)
    void onGeneratedSystems() throws Exception {
        checkAll(UserSystem.sequence(1));
    }

    @Override
    public void check(UserSystem system) {
        String text = system.withoutFaults()
                + UserSystem.objectives(system.choices.any("rto: 3s", "rto: 20s, rpo: 0s", "rto: 2m, rpo: 48h"));
        SoftAssertions rows = new SoftAssertions();
        for (FailureRow row : Assessments.system(text).judgedFailures()) {
            rows.check(() -> agreedVerdict(text, row.name()));
        }
        rows.assertAll();
    }

    /** Compares the four ways on the first target that a property generates for a row, with the seed of the assessment's first run. */
    private static Verdict agreedVerdict(String text, String rowName) {
        SystemFile system = Assessments.system(text);
        FailureRow row = Assessments.row(system, rowName);
        GeneratedFailure generated =
                Exploration.failures(system.scenario(), List.of(rowName)).generate(new Random(1).nextLong(), 0);
        FailureTarget target = row.targets().stream()
                .filter(each -> generated.label().equals(rowName + ": " + each.label()))
                .findFirst()
                .orElseThrow();
        SystemTarget place = new SystemTarget(system, row, target);
        TargetTrial.TargetRun run = Assessments.trials().run(place, RunRequest.verdict(ScaleModel.NONE));
        Verdict assessed = run.measured().verdict();
        String seed = String.valueOf(run.run().seed());

        assertThat(generated.simulate(List.of("seed=" + seed)).verdict())
                .as("the search of %s", generated.label())
                .isEqualTo(assessed);
        if (assessed == null) {
            return null; // The failure had no effect, so a property discards it and its cell has no objective.
        }
        Dsqlsim property = AnyScenario.failuresOf(Dsqlsim.yaml(text), rowName)
                .generator(1)
                .next(new Random(1))
                .value()
                .set("seed", seed);
        assertThat(catchThrowable(() -> property.run().meetsObjectives()) == null)
                .as("the property passes %s", generated.label())
                .isEqualTo(assessed == Verdict.MET && !place.losesUnplacedClients());
        String cell = new TargetTrial(system, row, target, List.of(run), run, run.measured(), null).scenarioText();
        assertThat(Assessments.verdictOfRun(cell))
                .as("run on the cell of %s", generated.label())
                .isEqualTo(assessed);
        return assessed;
    }
}
