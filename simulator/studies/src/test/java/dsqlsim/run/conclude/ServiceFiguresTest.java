package dsqlsim.run.conclude;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult;
import dsqlsim.testing.OneSeed;
import org.junit.jupiter.api.Test;

/** The recovery time of a service agrees with the downtime of its fault. */
class ServiceFiguresTest {
    private static final Dsqlsim SYSTEM = Dsqlsim.yaml(OneSeed.scenario("""
            dsqlsim: 1
            duration: 200s
            topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2]}
            settings: {routing.dns-ttl: 5s, application.keep-alive: 5s}
            workload: [{name: api, region: us-east-1, arrivals: 10/s, timeout: 1s, transactions: {writes: 1},
              application: {standby: us-east-2, switch: dns}}]
            faults: [{at: 15s, region-outage: us-east-1}]
            objectives: {region: {rto: 10s}}
            """));

    @Test
    void aLowerBoundIsNoRecoveryTime() {
        FaultResult whole = SYSTEM.run().result().faults().get(0);
        assertThat(whole.findings().application().service())
                .isEqualTo(whole.downtime().seconds());

        long end = (long) (whole.at() + whole.downtime().seconds()) + 4;
        FaultResult cut =
                SYSTEM.set("duration", end + "s").run().result().faults().get(0);
        assertThat(cut.rto()).allMatch(each -> each.seconds() != null);
        assertThat(cut.rtoUnknown()).isNull();
        assertThat(cut.downtime().kind()).isEqualTo(ExtentKind.AT_LEAST);
        assertThat(cut.findings().application().sentences())
                .startsWith("The recovery time of the service (hot standby) is unknown");
    }
}
