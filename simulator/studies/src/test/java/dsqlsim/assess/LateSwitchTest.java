package dsqlsim.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.report.RunShare;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
class LateSwitchTest {
    /** These health checks move the users at about the end of the first try. */
    @Test
    void aSwitchNearTheEndOfATryIsFollowed() {
        SystemFile system = Assessments.system("""
                dsqlsim: 1
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2]}
                workload:
                  - {name: web, arrivals: 5/s, timeout: 3s, routing: {home: us-east-1, failover: [us-east-2]},
                     transactions: [{name: view, weight: 3, reads: 2}, {name: save, weight: 2, reads: 1, writes: 1}],
                     application: {standby: us-east-2, switch: accelerator}}
                settings: {application.accelerator-delay: 90s}
                objectives: {region: {rto: 10m}}
                """);

        RunShare share = Assessments.firstTarget(system, "region").share();

        assertThat(share.met()).isEqualTo(share.runs());
    }
}
