package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.report.RunResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A DNS record without a health check keeps the traffic of its own region only. */
@Tag("slow")
class UncheckedRecordTest {
    private static final String TEXT = """
            dsqlsim: 1
            duration: 60s
            topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2, us-west-2]}
            settings: {route53.interval: 3s, routing.dns-ttl: 5s}
            workload: [{name: app, region: us-east-1, arrivals: 5/s, transactions: {writes: 1}, timeout: 1s}]
            faults: [{at: 10s, region-outage: us-east-1}]
            """;

    @ParameterizedTest
    @Tag("long")
    @CsvSource(delimiter = '|', textBlock = """
            routing={by: dns, policy: latency, failover: [us-east-2, us-west-2]}   | us-west-2           | true
            routing={by: dns, policy: latency, failover: [us-east-2, us-west-2]}   | us-east-2 us-west-2 | true
            routing={by: dns, policy: latency, failover: [us-east-2, us-west-2]}   | us-west-2 us-east-1 | false
            application={standby: us-east-2}                                      | us-east-2           | true
            application={standby: us-east-2}                                      | us-east-1           | false
            application={standby: us-east-2, switch: operator, decision-time: 1s} | us-east-1           | true
            """)
    void onlyAnUncheckedRegionKeepsItsTraffic(String key, String unchecked, boolean recovers) {
        RunResult result = Told.run(TEXT, "workload.app." + key, "route53.unchecked=" + unchecked);
        assertThat(result.faults().get(0).downtime().seconds() < 40).isEqualTo(recovers);
    }

    @ParameterizedTest
    @ValueSource(strings = {"us-eats-2", "eu-west-1"})
    void aRegionOutsideTheTopologyIsRefused(String region) {
        assertThatThrownBy(() -> Told.scenario(TEXT, "route53.unchecked=us-east-1 " + region))
                .hasStackTraceContaining("not '" + region + "'");
    }
}
