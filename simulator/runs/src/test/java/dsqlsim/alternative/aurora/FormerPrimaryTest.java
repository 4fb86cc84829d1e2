package dsqlsim.alternative.aurora;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.diagnosis.OutageCause;
import dsqlsim.random.Distribution;
import dsqlsim.report.Verdict;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rebuild of a global database's former primary. */
class FormerPrimaryTest {
    private static final String DRILL = """
            duration: 240s
            topology: {architecture: aurora-global, regions: [us-east-1, us-west-2]}
            settings: {aurora-global.failover-time: 30s, aurora-global.rebuild-time: 150s}
            workload:
              - {name: app, region: us-east-1, arrivals: 10/s, timeout: 2s, routing: {reads: reader},
                 transactions: [{name: get, reads: 1}, {name: put, writes: 1}]}
            faults: [{id: drill, at: 20s, failover: {to: us-west-2}}]
            """;

    @Tag("long")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "aurora.driver=dns",
                "aurora.driver=wrapper",
                "aurora-global.old-primary=refuses",
                "aurora-global.write-forwarding=session",
                "aurora.readers=0",
                "workload.app.client=hikaricp",
                "workload.app.client=dsql-sqlx",
                "workload.app.connections={max-age: 0s}",
                "workload.app.connections={pool: 4}"
            })
    void writesDoNotWaitForItsReaders(String variant) {
        Ran split = Ran.of(DRILL, variant);
        Double withoutReaders =
                Ran.of(DRILL, variant, "workload.app.routing.reads=writer").rto("drill", "us-east-1", "write");
        assertThat(split.rto("drill", "us-east-1", "write")).isBetween(20.0, withoutReaders + 10);
        assertThat(split.rto("drill", "us-east-1", "read")).isGreaterThan(145);
        assertThat(split.fault("drill").rto())
                .filteredOn(each -> each.operation().equals("read"))
                .allMatch(each -> OutageCause.waitOf(each).setting().equals("aurora-global.rebuild-time"));
    }

    @Test
    @Tag("slow")
    void aClientWithASecondEndpointMovesItsReadsToo() {
        Ran ran = Ran.of(DRILL, "workload.app.routing.failover=[us-west-2]", "objectives={rto: 45s}");
        assertThat(ran.fault("drill").objective().rtoVerdict()).isEqualTo(Verdict.MET);
    }

    @Test
    void itUsuallyTakesAsLongAsInPublicDrills() {
        Distribution time = Ran.read(DRILL, "settings={}").settings().distribution("aurora-global.rebuild-time");
        assertThat(time.median() / 60e9).isBetween(13.3, 14.5);
        assertThat(time.quantile(0.99) / 60e9).isGreaterThan(30);
    }
}
