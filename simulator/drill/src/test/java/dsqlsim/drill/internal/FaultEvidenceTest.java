package dsqlsim.drill.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.FaultResult;
import dsqlsim.run.Experiment;
import dsqlsim.run.Options;
import dsqlsim.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Simulations stand for the real system, because they give the same events without waiting. */
class FaultEvidenceTest {
    private static final String PAUSED = """
            dsqlsim: 1
            duration: 60s
            topology: {architecture: self-managed, regions: [us-east-1]}
            workload:
              - {name: app, clients: {count: 20, think: 2s}, transactions: {writes: 1}, retry: none, timeout: 30s, connections: {pool: 100}}
            faults: [{id: f, at: 20s, for: 6s, pause: {role: database}}]
            """;

    private record Observed(FaultEvidence evidence, FaultResult fault) {}

    private static Observed observe(String... overrides) throws Exception {
        Scenario scenario = Drills.scenario(PAUSED, overrides);
        FaultEvidence evidence = new FaultEvidence(scenario.faults(), 1, 0, now -> true);
        Options options = Options.STANDARD.withoutChecks().observing(evidence);
        return new Observed(
                evidence,
                Experiment.run(scenario, scenario.topology().design(), 1, options)
                        .faults()
                        .get(0));
    }

    @Test
    void aMeasuredOutageRaisesNoDoubt() throws Exception {
        Observed run = observe();
        assertThat(run.evidence.hiddenStall(run.fault)).isEmpty();
        assertThat(run.evidence.missingBaseline()).isEmpty();
        assertThat(run.evidence.wasNoticed(run.fault)).isTrue();
    }

    @Test
    void aStallBehindSlowServiceIsFound() throws Exception {
        Observed run = observe("workload.app.transactions={writes: 1, work: 4s}");
        assertThat(run.evidence.hiddenStall(run.fault.with(List.of()))).isPresent();
    }

    @Test
    void aFaultWithoutAnEffectOrABaselineIsNoEvidence() throws Exception {
        Observed harmless = observe("faults=[{id: f, at: 20s, pause: {role: backup}}]");
        assertThat(harmless.evidence.wasNoticed(harmless.fault)).isFalse();
        assertThat(observe("faults=[{id: f, at: 0s, for: 6s, pause: {role: database}}]")
                        .evidence
                        .missingBaseline())
                .hasValue("no write committed before the fault");
    }
}
