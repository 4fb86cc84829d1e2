package dsqlsim.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AssessmentOutcomeTest {
    private static final Dsqlsim MACHINE = Dsqlsim.yaml("""
        dsqlsim: 1
        duration: 1m
        topology: {architecture: self-managed, regions: [us-east-1]}
        workload:
          - {name: api, arrivals: 2/s, transactions: {writes: 1}, timeout: 2s, application: external}
        settings: {self-managed.provision: 1m, self-managed.validate: 0s, self-managed.data-size: 1GB,
                   compare.decision-time: 1m, self-managed.repoint: 10s, self-managed.restore-bandwidth: 100MB,
                   self-managed.restart-time: 10s, measure.pass-share: 75%}
        objectives:
          zone: {rpo: 1m}
        """);

    @Test
    @Tag("long")
    void aFailedAssertionNamesTheCauseAndTheRemedy() {
        AssessmentOutcome outcome = MACHINE.assess();
        assertThatThrownBy(outcome::meetsObjectives).hasMessageContainingAll("no recent log is archived", "Remedy: ");
        assertThatThrownBy(() -> outcome.survives("zone")).hasMessageContaining("no recent log is archived");
        assertThatThrownBy(() -> outcome.survives("region")).hasMessageContaining("no objective applies");
        assertThatThrownBy(() -> outcome.survives("flood")).isInstanceOf(IllegalArgumentException.class);

        AssessmentOutcome remedied = outcome.remedied().orElseThrow().assess();
        assertThat(remedied.meetsObjectives().survives("zone").hasSafeMargins().remedied())
                .isEmpty();
    }

    @Test
    @Tag("long")
    void aSystemThatMeetsItsObjectivesHasNoRemedy() {
        AssessmentOutcome outcome = Dsqlsim.yaml("""
            dsqlsim: 1
            duration: 1m
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: api, arrivals: 2/s, transactions: {writes: 1}, timeout: 2s, application: external}]
            settings: {measure.pass-share: 75%}
            objectives: {zone: {rto: 10m}}
            """).assess();

        assertThat(outcome.meetsObjectives().survives("zone").remedied()).isEmpty();
        assertThatThrownBy(() -> outcome.survives("region")).hasMessageContaining("no objective applies");
    }
}
