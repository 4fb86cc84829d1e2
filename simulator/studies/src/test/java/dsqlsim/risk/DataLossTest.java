package dsqlsim.risk;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.evidence.CaseRunner;
import dsqlsim.evidence.FailureOutcome;
import dsqlsim.evidence.RunRequest;
import dsqlsim.refit.Port;
import dsqlsim.report.FailureHarm;
import dsqlsim.report.RiskResult.RiskOfDesign;
import dsqlsim.report.Verdict;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every study has the data loss that a plain run of the same failure has. */
@Tag("slow")
class DataLossTest {
    @Test
    void riskCountsTheOverwrittenWritesOfEachPartition() throws InterruptedException {
        String system = """
                dsqlsim: 1
                duration: 100s
                topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2]}
                workload:
                  - {name: east, region: us-east-1, arrivals: 3/s, keys: {space: 500}, transactions: {writes: 1}}
                  - {name: ohio, region: us-east-2, arrivals: 3/s, keys: {space: 500}, transactions: {writes: 1}}
                """;
        String partition = "partition: {between: [us-east-1, us-east-2]}, for: 1m";
        Scenario once = Assessments.read(system + "faults: [{at: 20s, " + partition + "}]");
        long overwritten = FailureHarm.of(Runs.run(once, once.topology().design(), 1, Options.STANDARD)
                        .faults())
                .commits()
                .destroyed();
        Scenario year = Assessments.read(system + "risk: [{per-year: 4, " + partition + "}]");

        RiskOfDesign risk = new RiskStudy(year, 1, 4, List.of())
                .run(List.of(Port.to(year, year.topology().design())), "", 1, null)
                .designs()
                .get(0);

        assertThat(overwritten).isGreaterThan(30);
        assertThat(risk.commitsLost().mean()).isBetween(3.0 * overwritten, 5.0 * overwritten);
        assertThat(risk.anyLost().mean()).isGreaterThan(0.9);
    }

    @Test
    void aStudyFollowsAPlannedRestoreToItsEnd() {
        Scenario scenario = Assessments.read("""
                dsqlsim: 1
                duration: 60s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                settings: {backup.data-size: 1GB}
                workload: [{name: web, arrivals: 2/s, timeout: 3s, transactions: {writes: 1}}]
                operations: [{at: 30s, restore: {point: 10s}}]
                objectives: {rto: 60s, rpo: 0s}
                """);

        FailureOutcome outcome =
                CaseRunner.simulate(scenario, 1, Options.STANDARD.withoutChecks(), RunRequest.report(ScaleModel.NONE));

        assertThat(outcome.verdict()).isEqualTo(Verdict.MISSED);
        assertThat(outcome.harm().commits().lost()).isPositive();
    }
}
