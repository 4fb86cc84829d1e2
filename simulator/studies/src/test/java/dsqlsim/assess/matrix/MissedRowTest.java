package dsqlsim.assess.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.report.Verdict;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A miss names the unstated values whose plausible minimum reverses it, and no others. */
@Tag("slow")
class MissedRowTest {
    private static final String HOSTED = """
            dsqlsim: 1
            topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
            settings: {measure.pass-share: 75%}
            workload:
              - {name: app, region: us-east-1, arrivals: 3/s, timeout: 2s, transactions: {inserts: 1},
                 application: {standby: us-east-2}}
            """;

    private static final String SERVER = """
            dsqlsim: 1
            topology: {architecture: self-managed, regions: [us-east-1]}
            settings: {measure.pass-share: 75%, operator.decision-time: 1m, self-managed.log-every: never,
                       self-managed.provision: 1m, self-managed.validate: 0s, self-managed.restore-bandwidth: 100MB}
            workload: [{name: app, arrivals: 1/s, timeout: 2s, transactions: {inserts: 1}, application: external}]
            """;

    private static List<String> needs(String text, String failure, String... overrides) {
        SystemFile system = Assessments.system(text, overrides);
        RowTrial row = RowTrial.of(Assessments.trials(), system, Assessments.row(system, failure));
        assertThat(row.worst().measured().verdict()).isEqualTo(Verdict.MISSED);
        return row.needs();
    }

    @Test
    @Tag("long")
    void theHealthCheckOfTheLoadBalancer() {
        String text = HOSTED + "objectives: {zone: {rto: 30s}}";
        assertThat(needs(text, "zone"))
                .containsExactly("load balancer's detection (35 s to 65 s): passes a screening at 7 s");
        assertThat(needs(text, "zone", "application.health-check=50s")).isEmpty();
        assertThat(needs(text.replace("30s", "2s"), "zone")).isEmpty();
    }

    @Test
    @Tag("long")
    void severalTimersOfATrafficSwitchTogether() {
        assertThat(needs(HOSTED + "objectives: {region: {rto: 55s}}", "app-outage", "application.keep-alive=0s"))
                .hasSizeGreaterThan(1)
                .anyMatch(each -> each.startsWith("DNS TTL (60 s)"))
                .allMatch(each -> each.contains("together with other timers"));
    }

    @Test
    void theBackupIntervalBehindADataLoss() {
        assertThat(needs(SERVER + "objectives: {zone: {rpo: 3h}}", "zone", "self-managed.data-size=1GB"))
                .containsExactly("backup plan (a backup every 24 h): passes a screening at 1 h between backups");
    }

    @Test
    void theDataSizeBehindARestore() {
        assertThat(needs(SERVER + "objectives: {zone: {rto: 10m}}", "zone"))
                .singleElement()
                .asString()
                .matches("data size \\(500GB.*passes a screening at 1GB");
    }
}
