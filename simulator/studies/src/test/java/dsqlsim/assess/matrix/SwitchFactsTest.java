package dsqlsim.assess.matrix;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pass that needs a traffic switch names the assumed facts of that switch. */
@Tag("long")
class SwitchFactsTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 30s
            topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2]}
            workload: [{name: app, arrivals: 2/s, timeout: 2s, transactions: {reads: 1}, application: {standby: us-east-2}}]
            settings: {measure.pass-share: 75%, application.keep-alive: 0s}
            objectives: {region: {rto: 4m}}
            """;

    private static List<String> needs(String... overrides) {
        SystemFile system = Assessments.system(SYSTEM, overrides);
        RowTrial row = RowTrial.of(Assessments.trials(), system, Assessments.row(system, "endpoint"));
        assertThat(row.passes()).isTrue();
        return row.needs();
    }

    @Test
    void assumedFactsAreTested() {
        assertThat(needs())
                .contains(
                        "health probe (deep): missed in a run with 'probe: shallow'",
                        "standby capacity (100%): missed in a run with 'capacity: 50%'",
                        "health check threshold (3 failed checks): missed in a run with 10 failed checks")
                .anyMatch(each -> each.startsWith("DNS TTL (60 s)"));
    }

    @Test
    void statedFactsAreNot() {
        String application = "workload.app.application={standby: us-east-2, probe: deep, capacity: 100%}";

        assertThat(needs(application, "routing.dns-ttl=60s", "route53.failure-threshold=3"))
                .isEmpty();
    }
}
