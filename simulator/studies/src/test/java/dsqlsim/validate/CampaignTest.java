package dsqlsim.validate;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.Replications;
import dsqlsim.validate.Case.CaseOutcome;
import dsqlsim.validate.Case.Measure;
import java.util.List;
import java.util.Map;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class CampaignTest {
    /** A share of n samples times n is a whole number. A share of only the listed samples would not be. */
    @Test
    @Tag("long")
    void aShareCountsTheReplicationsThatAResultDoesNotList() throws Exception {
        int repeat = Replications.SAMPLES_MAX + 7;
        Measure share = new Measure(
                "share",
                null,
                null,
                "replications/scalars/throughput/values",
                null,
                null,
                0.0,
                0,
                0.5,
                0.5,
                null,
                null,
                null,
                null);
        List<String> set = List.of(
                "repeat=" + repeat,
                "duration=10ms",
                "faults=[]",
                "network.zone=100us",
                "topology.regions={us-east-1: {zones: 3}}",
                "settings={}",
                "workload.0.arrivals=100/s");
        Case of = new Case(
                "T", "shares", "test", null, "d2-split-votes", Map.of("", set), null, null, 0, null, List.of(share));

        CaseOutcome outcome = new Campaign(true, 1, 1).run(of);

        double counted = outcome.found().get(0).value() * repeat;
        assertThat(counted).isBetween(1000.0, 9000.0).isCloseTo(Math.rint(counted), Offset.offset(1e-6));
    }
}
