package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.OpenQuestions.PendingChange;
import dsqlsim.report.Outages;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The old primary is rebuilt at about 215 s. Each scenario is one of 20 runs, so no doubt about chance applies. */
@Tag("slow")
class ReadOnlyReturnTest {
    private static final String SCENARIO = """
            dsqlsim: 1
            duration: 150s
            repeat: 20
            topology: {architecture: aurora-global, regions: [us-east-1, us-west-2]}
            settings:
              aurora-global.endpoint: regional
              aurora-global.failover-time: 15s
              aurora-global.rebuild-time: 200s
              route53.interval: 10s
              routing.dns-ttl: 10s
            workload: [{name: web, region: us-east-1, arrivals: 2/s, timeout: 3s, transactions: {writes: 1}}]
            faults: [{at: 10s, failover: {to: us-west-2, decision-time: 0s}}]
            objectives: {rto: 100s}
            """;
    private static final String HOSTED = "workload.web.application={standby: us-west-2}; application.keep-alive=0s";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HOSTED
            HOSTED; duration=225s
            HOSTED; workload.web.application.switch=accelerator; application.health-check=5s; application.accelerator-delay=15s
            HOSTED; faults=[{at: 10s, for: 200s, region-outage: us-east-1}]; operations=[{at: 15s, failover: {to: us-west-2}}]
            workload.web.routing={by: dns, failover: [us-west-2]}
            """)
    void noRunPassesBeforeTheReturnAndALongerOneNamesIt(String overrides) throws InvalidScenario {
        RunResult early = run(overrides);
        assertThat(VerdictRules.verdict(early)).isEqualTo(Verdict.UNKNOWN);
        PendingChange threat =
                early.faults().getFirst().findings().questions().threat().orElseThrow();
        assertThat(threat.kind()).isEqualTo("read-only-return");

        FaultResult fault = run(overrides + "; duration=" + threat.duration() + "s")
                .faults()
                .getFirst();
        RecoveryTime writes = fault.rto().stream()
                .filter(each -> each.operation().equals("write"))
                .findFirst()
                .orElseThrow();
        assertThat(fault.objective().rtoVerdict()).isEqualTo(Verdict.MISSED);
        assertThat(Outages.phase(writes)).isEqualTo(RecoveryPhase.READ_ONLY_RETURN);
        assertThat(Outages.evidence(writes).waitedFor().setting()).isEqualTo("aurora-global.endpoint");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            HOSTED; aurora-global.endpoint=global
            HOSTED; workload.web.transactions={reads: 1}
            HOSTED; operations=[{at: 12s, take-out: us-east-1}]
            HOSTED; workload.web.application.switch=operator; workload.web.application.decision-time=1s; faults=[{at: 10s, for: 200s, region-outage: us-east-1}]; operations=[{at: 15s, failover: {to: us-west-2}}]
            HOSTED; faults=[{at: 10s, region-outage: us-east-1}]; operations=[{at: 15s, failover: {to: us-west-2}}]
            workload.web.routing={by: dns, failover: [us-west-2]}; operations=[{at: 12s, take-out: us-east-1}]
            workload.web.routing={by: dns, failover: [us-west-2]}; faults=[{at: 10s, region-outage: us-east-1}]; operations=[{at: 15s, failover: {to: us-west-2}}]
            """)
    void aRunPassesIfUsersStayAwayOrCanWriteAtHome(String overrides) throws InvalidScenario {
        assertThat(VerdictRules.verdict(run(overrides))).isEqualTo(Verdict.MET);
    }

    private static RunResult run(String overrides) throws InvalidScenario {
        List<String> all =
                Stream.of(overrides.replace("HOSTED", HOSTED).split("; ")).toList();
        Scenario scenario = ScenarioReader.read("test.yaml", SCENARIO, all);
        return Runs.run(scenario, scenario.topology().design(), 1, Options.STANDARD);
    }
}
