package dsqlsim.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.report.RunResult;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Limits without a disruption type cover each type that has no entry. */
@Tag("slow")
class GeneralObjectivesTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 90s
            topology: {architecture: aurora-multi-az}
            workload: [{name: app, arrivals: 5/s, transactions: {writes: 1}}]
            faults: [{at: 10s, crash: {role: writer}}]
            """;
    private static final String LIMITS = "rto: 2s, rpo: 0s, within: 1s, served: 95%";
    private static final String OWN = "zone: {rto: 5m}, failures: {restart: {rto: 1m}}";
    private static final String GENERAL = SYSTEM + "objectives: {" + LIMITS + ", " + OWN + "}";
    private static final String BY_TYPE = SYSTEM
            + "objectives: {%s, application: {%s}, infrastructure: {%<s}, region: {%<s}}"
                    .formatted(OWN.replace("5m", "5m, rpo: 0s, within: 1s, served: 95%"), LIMITS);

    @Test
    void anAssessmentEditsTheSameFileAsWithEachTypeListed() {
        assertThat(Assessments.system(GENERAL).text())
                .isEqualTo(Assessments.system(BY_TYPE).text());
        assertThat(Assessments.system(GENERAL, "objectives.rto=9s").text())
                .isEqualTo(Assessments.system(BY_TYPE.replace("2s", "9s")).text());
    }

    @Test
    void aRunIsJudgedAsWithEachTypeListed() {
        assertThat(run(GENERAL).faults()).isEqualTo(run(BY_TYPE).faults());
    }

    @Test
    void aGeneralObjectiveThatAppliesIsNotReportedAsUnchecked() {
        assertThat(run(SYSTEM + "objectives: {rto: 1m}").warnings())
                .isEqualTo(run(SYSTEM).warnings());
    }

    @Test
    void aTypeInheritsEachKeyThatItOmits() {
        assertThat(run(SYSTEM + "objectives: {" + LIMITS + ", infrastructure: {rto: 5m}}")
                        .faults()
                        .get(0)
                        .objective())
                .extracting("rto", "rpo", "within", "served")
                .containsExactly(300.0, 0.0, 1.0, 0.95);
    }

    private static RunResult run(String text) {
        Scenario scenario = Assessments.read(text);
        return Runs.run(scenario, scenario.topology().design(), 1, Options.STANDARD);
    }
}
