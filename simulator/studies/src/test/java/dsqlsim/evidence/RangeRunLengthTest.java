package dsqlsim.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.RunResult;
import dsqlsim.run.estimate.LongestOutage;
import dsqlsim.run.play.Options;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The runs of a range end early, and still give the downtime of a long run. */
class RangeRunLengthTest {
    private static RunResult run(RunRequest request, String... overrides) throws InvalidScenario {
        Scenario scenario = ScenarioReader.read("system.yaml", """
                dsqlsim: 1
                duration: 400s
                topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
                workload: [{region: us-east-1, arrivals: 5/s, timeout: 10s, transactions: {reads: 2, writes: 2}}]
                faults: [{at: 30s, crash: {role: writer}}]
                objectives: {infrastructure: {rto: 3m}}
                """, List.of(overrides));
        return new FailureRun(scenario, 1, Options.STANDARD.withoutChecks(), request)
                .simulate()
                .result();
    }

    private static double downtime(RunResult result) {
        return LongestOutage.downtimeSeconds(result.faults().get(0));
    }

    @Test
    @Tag("slow")
    void aSlowClientEndsOnceItHasRecovered() throws InvalidScenario {
        RunRequest request = RunRequest.recovery(ScaleModel.NONE);
        for (String slow : List.of("network.client-delay=200ms", "workload.0.transactions.work=2s")) {
            RunResult early = run(request, slow);
            assertThat(early.run().simulated()).as(slow).isLessThan(250);
            assertThat(downtime(early)).as(slow).isPositive().isEqualTo(downtime(run(request.whole(), slow)));
        }
    }

    @Test
    @Tag("long")
    void onlyAVerdictWaitsForAnAlarmThatWasNotRaised() throws InvalidScenario {
        String alarm = "monitoring=[{region: us-east-2, watches: us-east-1, probe: control-plane, every: 2m,"
                + " alarm: {period: 5m, breaching: 2 of 2}, action: {failover: {to: us-east-2}}}]";
        RunRequest verdict = RunRequest.verdict(ScaleModel.NONE).unwatched();
        RunResult waited = run(verdict, alarm);
        RunResult early = run(verdict.awaitingAlarms(false), alarm);

        assertThat(waited.run().simulated()).isGreaterThan(1_000);
        assertThat(early.run().simulated()).isLessThanOrEqualTo(400);
        assertThat(downtime(early)).isPositive().isEqualTo(downtime(waited));
    }
}
