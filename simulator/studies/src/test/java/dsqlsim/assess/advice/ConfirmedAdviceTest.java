package dsqlsim.assess.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.AssessmentListener;
import dsqlsim.assess.Assessor;
import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.assess.matrix.CellMeasurement.NormalOperation;
import dsqlsim.assess.matrix.CellRun;
import dsqlsim.assess.matrix.RowTrial;
import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.Trials;
import dsqlsim.assess.remedy.FindingCause;
import dsqlsim.assess.remedy.SystemChange;
import dsqlsim.assess.remedy.SystemChange.ChangeEffort;
import dsqlsim.parallel.Tasks;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.TestedRemedy;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.Verdict;
import dsqlsim.scenario.Scenario;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Causes and remedies must agree with the runs that test them. */
@Tag("slow")
class ConfirmedAdviceTest {
    private static final String MANUAL_SWITCH = """
            dsqlsim: 1
            duration: 30s
            topology: {architecture: active-active-lww, regions: [eu-west-1, eu-central-1]}
            workload:
              - {name: api, arrivals: 2/s, timeout: 2s, transactions: {writes: 1},
                 application: {standby: eu-central-1, switch: operator}}
            monitoring:
              - {region: eu-west-1, watches: eu-west-1, probe: read, every: 1m, reaction: 30s,
                 alarm: {period: 1m, breaching: 1 of 1}, action: {take-out: eu-west-1}}
            objectives: {region: {rto: 4m}}
            """;

    private static final String STRICT_STANDBY = """
            dsqlsim: 1
            duration: 30s
            topology: {architecture: self-managed, regions: [eu-west-1]}
            workload: [{name: api, arrivals: 2/s, timeout: 2s, transactions: {writes: 1}, application: external}]
            settings: {self-managed.standby: sync, self-managed.failover: automatic}
            objectives: {zone: {rto: 3m, rpo: 0s}}
            """;

    private final Trials trials = Assessments.trials();

    private List<Symptom> symptoms(SystemFile system, String row) {
        return Symptom.ofColumn(List.of(RowTrial.plain(trials, system, Assessments.row(system, row))));
    }

    private static AssessmentResult assess(String text, String row, String... overrides) {
        Scenario scenario = Assessments.read(text, overrides);
        AssessmentRequest request =
                new AssessmentRequest(scenario, 1, List.of(), -1, -1, AssessmentStage.END, List.of(row));
        return new Assessor(request, CellRun::simulate, Tasks.IN_TURN, new AssessmentListener() {})
                .run()
                .result();
    }

    @Test
    @Tag("long")
    void aSuspectIsNamedOnlyWhereItsRemedyHasAnEffect() {
        SystemFile system = Assessments.system(MANUAL_SWITCH, Assessments.FEW_RUNS);
        List<Symptom> lostRegion = symptoms(system, "region");
        List<Symptom> lostApplication = symptoms(system, "app-outage");

        assertThat(CauseSearch.findings(trials, lostRegion))
                .extracting(SymptomGroup::title)
                .containsExactly("The alarm fails with the region that it watches");
        // The alarm probes the database, so it cannot see a failure of the application from any region.
        assertThat(FindingCause.measured(lostApplication.get(0)).kind()).isEqualTo("unconfirmed");
        assertThat(CauseSearch.findings(trials, lostApplication).get(0).cause().kind())
                .isEqualTo("no-traffic-switch");
    }

    @Test
    @Tag("long")
    void aChangeThatBreaksAnObjectiveFixesNothing() {
        SystemFile system = Assessments.system(STRICT_STANDBY, Assessments.FEW_RUNS);
        List<Symptom> symptoms = symptoms(system, "zone");
        SystemChange async =
                SystemChange.ofSetting("Relax", ChangeEffort.CONFIGURATION, "self-managed.standby", "async");

        RemedyTrial trial = new RemedySearch(trials, system, symptoms)
                .test(SymptomGroup.by(FindingCause::ofRun, symptoms).get(0), List.of(async), false)
                .orElseThrow();

        assertThat(trial.fixes()).isFalse();
        assertThat(trial.breaks()).isEqualTo("the data loss objective for 'Zone lost'");
    }

    @Test
    @Tag("long")
    void anOptionThatStillFailsIsNotRecommendedAndTheWholeCatalogueIsScreened() {
        AssessmentResult result = assess(
                STRICT_STANDBY.replace("application: external", "application: {standby: none}"),
                "zone",
                Assessments.FEW_RUNS,
                "self-managed.standby=async",
                "objectives.zone.rto=1s");

        assertThat(result.advice().options())
                .isNotEmpty()
                .allMatch(each -> each.changed().verdict() == Verdict.MISSED);
        assertThat(result.recommendation()).isNull();
        assertThat(result.findings().stream().flatMap(each -> each.remedies().stream()))
                .noneMatch(TestedRemedy::recommended)
                .anyMatch(each -> each.change().contains("connections.wait"));
    }

    @Test
    @Tag("long")
    void aMoveThatIsNoCheaperIsNotSearched() {
        AssessmentResult result = assess(STRICT_STANDBY, "zone", Assessments.FEW_RUNS, "cost.aurora-instance-price=5");

        assertThat(result.recommendation().verdict()).isEqualTo(Verdict.MET);
        assertThat(result.recommendation().changes()).singleElement().asString().contains("sync-strict: off");
        assertThat(result.advice().considered())
                .anyMatch(each -> each.contains("not searched") && each.contains("Aurora Multi-AZ"));
        assertThat(result.advice().options().stream().skip(1))
                .isNotEmpty()
                .allMatch(each -> each.screened()
                        && each.changed().cells().stream().noneMatch(cell -> cell.verdict() == Verdict.MET));
    }

    @Test
    @Tag("long")
    void aChangeThatStopsAnotherTargetFixesNothing() {
        // The first target misses its RTO anyway. That must not hide the new outage of the second one.
        SystemFile system = Assessments.system("""
                dsqlsim: 1
                topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
                workload: [{arrivals: 2/s, timeout: 2s, transactions: {writes: 1}, application: {standby: none}}]
                objectives: {failures: {partition: {rto: 2m}}}
                """, Assessments.FEW_RUNS);
        SystemFile limited = system.edited(file -> file.map("settings").put("aurora-global.db-rpo", "20s"))
                .orElseThrow();
        List<Symptom> symptoms = symptoms(system, "partition");

        SideEffects effects = SideEffects.of(trials, symptoms, system, limited);

        assertThat(symptoms).isNotEmpty();
        assertThat(effects.broken().trial().target().label()).isEqualTo("us-east-2 isolated");
        assertThat(effects.sentences()).anyMatch(each -> each.contains("us-east-2 isolated"));
        assertThat(SideEffects.of(trials, symptoms, system, system).sentences()).isEmpty();
    }

    @Test
    @Tag("long")
    void onlyARiseOfAbortsBeyondChanceIsASideEffect() {
        String text = """
                dsqlsim: 1
                seed: %d
                topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
                workload: [{arrivals: 10/s, keys: {space: 1}, transactions: {writes: 1, work: %dms}, retry: none}]
                """;
        List<NormalOperation> seeds = IntStream.range(1, 7)
                .mapToObj(seed -> trials.normal(Assessments.system(text.formatted(seed, 1))))
                .toList();
        NormalOperation slower = trials.normal(Assessments.system(text.formatted(1, 150)));

        for (NormalOperation before : seeds) {
            for (NormalOperation after : seeds) {
                assertThat(SideEffects.inNormalOperation(before, after)).noneMatch(each -> each.contains("abort rate"));
            }
            assertThat(SideEffects.inNormalOperation(before, slower)).anyMatch(each -> each.contains("abort rate"));
        }
    }

    @Test
    void onlyAHigherMeanIsASlowerCommit() {
        assertThat(SideEffects.inNormalOperation(commits(0.02, 0.024), commits(0.028, 0.024)))
                .isEmpty();
        assertThat(SideEffects.inNormalOperation(commits(0.02, 0.024), commits(0.02, 0.04)))
                .containsExactly("A commit takes 40 ms instead of 24 ms");
    }

    private static NormalOperation commits(double median, double mean) {
        return new NormalOperation(null, median, List.of(), 0, List.of(), List.of(), null, mean, null, null);
    }

    @Test
    @Tag("long")
    void moreRetriesOfAHotRowLengthenItsTail() {
        String text = """
                dsqlsim: 1
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                workload: [{arrivals: 30/s, keys: {space: 1}, transactions: {writes: 1}, retry: {attempts: %d, base: 100ms}}]
                """;

        assertThat(SideEffects.inNormalOperation(
                        trials.normal(Assessments.system(text.formatted(1))),
                        trials.normal(Assessments.system(text.formatted(12)))))
                .anyMatch(each -> each.startsWith("The p99 latency"));
    }
}
