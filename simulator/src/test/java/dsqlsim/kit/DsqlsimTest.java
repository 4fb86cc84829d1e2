package dsqlsim.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.report.RunResult.RunVerdict;
import org.junit.jupiter.api.Test;

class DsqlsimTest {
    private static final Dsqlsim SMALL = Dsqlsim.yaml("""
            dsqlsim: 1
            duration: 5s
            topology: {architecture: dsql-single-region, regions: [us-east-1]}
            workload:
              - {name: orders, arrivals: 50/s, transactions: {reads: 1, writes: 1}, keys: {space: 20}}
            faults:
              - {id: first, at: 1s, for: 200ms, crash: {role: storage, zone: us-east-1a}}
            """);

    @Test
    void aScenarioIsRunAndAskedAbout() {
        SMALL.seed(3).run().hasNoViolation().hasCommitted("orders", 100);
    }

    @Test
    void faultsAndSettingsAreAdded() {
        RunOutcome outcome = SMALL.with("{id: second, at: 2s, for: 200ms, crash: {role: adjudicator-leader}}")
                .set("adjudicator.lease", "100ms")
                .run();
        assertThat(outcome.result().faults()).hasSize(2);
    }

    @Test
    void aFailureSaysHowToSeeItAgain() {
        RunOutcome wrong = SMALL.set("faults.planted-bug", "no-conflict-check").run();
        wrong.violates("snapshot-isolation");
        assertThatThrownBy(wrong::hasNoViolation)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("snapshot-isolation")
                .hasMessageContaining("--seed 1");
    }

    @Test
    void whatTheCommandLineCallsMissedPassesNoAssertion() {
        RunOutcome outcome = SMALL.set("objectives", "{zone: {rto: 1ms, rpo: 0s}, infrastructure: {rto: 1ms, rpo: 0s}}")
                .with("{id: dark, at: 2s, for: 1500ms, crash: {role: adjudicator}}")
                .run();
        assertThat(outcome.result().verdict()).isEqualTo(RunVerdict.MISSED);
        assertThatThrownBy(outcome::meetsObjectives)
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("objective not met for 'dark': the limits are an RTO of 1 ms");
        assertThatThrownBy(outcome::meetsExpectations).isInstanceOf(AssertionError.class);
    }

    @Test
    void allReplicationsAreRun() {
        RunOutcome outcome = SMALL.set("repeat", "3").run().hasNoViolation();
        assertThat(outcome.result().replications().count()).isEqualTo(3);
    }

    @Test
    void whatIsNotRightIsRefused() {
        assertThatThrownBy(() -> SMALL.set("duration", "soon").run())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("duration");
    }
}
