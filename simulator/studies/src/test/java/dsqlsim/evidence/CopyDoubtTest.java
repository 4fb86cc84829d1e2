package dsqlsim.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.report.Verdict;
import dsqlsim.run.estimate.CopyDoubt;
import dsqlsim.run.play.Options;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A study trusts no copy that an estimate refuses for its fault. */
@Tag("slow")
class CopyDoubtTest {
    @ParameterizedTest
    @CsvSource({"x30, true", "x5, false"})
    void aPassOfAnUntrustedFaultNeedsTheRealLoad(String factor, boolean doubted) {
        Scenario real = Assessments.read("""
                dsqlsim: 1
                duration: 35s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                workload: [{arrivals: 800/s, transactions: {reads: 1, writes: 1}, connections: {pool: 200}}]
                faults: [{at: 10s, for: 5s, slow: {role: storage, pick: 0, factor: %s}}]
                objectives: {rto: 60s}
                """.formatted(factor));
        ScaleModel model = ScaleModel.of(real).forFaultsOf(real);

        FailureOutcome copy = CaseRunner.simulate(
                real,
                1,
                Options.STANDARD.withoutChecks(),
                RunRequest.verdict(model).loaded().unwatched());

        assertThat(model.scalesLoad()).isTrue();
        assertThat(copy.verdict()).isEqualTo(Verdict.MET);
        assertThat(CopyDoubt.before(real).contains(CopyDoubt.UNTRUSTED_FAULT)).isEqualTo(doubted);
        assertThat(copy.sample().needsFullSize()).isEqualTo(doubted);
    }
}
