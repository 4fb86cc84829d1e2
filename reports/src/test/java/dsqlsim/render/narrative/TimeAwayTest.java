package dsqlsim.render.narrative;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.render.page.ChartData;
import dsqlsim.render.summary.Gist;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryRange;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.FaultResult.Slower;
import dsqlsim.report.RunResult;
import dsqlsim.report.Sample;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** An outage may begin long after the fault that it is charged with, and every picture and sentence says so. */
class TimeAwayTest {
    private static final Slower SLOWER = new Slower(0.01, 0.01);

    private static RecoveryTime time(Double from, Double seconds) {
        return new RecoveryTime(
                "us-east-1", "write", from, seconds, seconds != null, Map.of(), SLOWER, null, null, null, null);
    }

    private static RunResult with(RecoveryTime... times) {
        RunResult result = Sample.regionIsolation();
        return result.with(List.of(result.faults().get(0).with(List.of(times))));
    }

    @Test
    void isWhenUsersWereAwayAndNotWhenTheFaultWasInjected() {
        FaultResult fault = with(time(61.0, 2.0), time(95.0, 12.0)).faults().get(0);
        assertThat(TimeAway.of(fault, Sample.END)).contains(new TimeAway(95, 107, "RTO 12 s"));
        assertThat(TimeAway.of(with(time(61.0, 2.0), time(95.0, null)).faults().get(0), Sample.END))
                .contains(new TimeAway(95, Sample.END, "not recovered"));
        assertThat(TimeAway.of(with(time(null, 0.0)).faults().get(0), Sample.END))
                .isEmpty();
    }

    @Test
    void anRtoWithoutEvidenceIsUnknown() {
        assertThat(Gist.of(with()))
                .contains("the RTO is unknown (limit 30 s): too few requests were sent before the fault.");
    }

    @Test
    void pageAndSentencesSayWhen() {
        RunResult late = with(time(95.0, 12.0));
        assertThat(ChartData.json(late)).contains("\"outage\":[95.0,107.0]");
        assertThat(Gist.of(late))
                .contains("writes in us-east-1 were unavailable for 12 s (limit 30 s), starting at 95 s.");
        assertThat(Story.recovery(late, late.faults().get(0)))
                .containsExactly("Clients in us-east-1: writes were unavailable for 12 s, starting at 95 s.");
        assertThat(Gist.of(with(time(95.0, null))))
                .contains("were unavailable from 95 s until the run ended 205 s later (limit 30 s).");
        assertThat(Gist.of(with(time(95.127, 12.0)))).contains(", starting at 95.1 s.");
        assertThat(Gist.of(with(time(60.2, 12.0)))).contains("were unavailable for 12 s (limit 30 s).");
    }

    @Test
    void whoMayBeAwayForLongerThanTheWorstOffIsNamed() {
        RecoveryTime here = time(60.0, 4.0)
                .ranging(new RecoveryRange(1.0, 5.0, List.of("membership.detect"), null, null, null, false, Map.of()));
        RecoveryTime there =
                new RecoveryTime("us-east-2", "write", 60.0, 3.0, true, Map.of(), SLOWER, null, null, null, null);
        assertThat(range(
                        here,
                        there.ranging(new RecoveryRange(
                                1.0, 4.5, List.of("membership.detect"), null, null, null, false, Map.of()))))
                .startsWith("The 4 s write outage in us-east-1 ranges from 1 s to 5 s over plausible parameter values.")
                .endsWith("Assumed, not published: membership.detect = 3s.");
        assertThat(range(
                        here,
                        there.ranging(new RecoveryRange(
                                1.0, 6.0, List.of("membership.detect"), null, null, null, false, Map.of()))))
                .contains("values (us-east-2: up to 6 s).");
        assertThat(range(
                        here,
                        there.ranging(new RecoveryRange(
                                1.0, null, List.of("membership.detect"), null, null, null, false, Map.of()))))
                .contains("values (us-east-2: may not recover).");
    }

    @Test
    void theRangeOfAFaultCoversEveryOperation() {
        RecoveryTime writes = time(60.0, 3.9)
                .ranging(new RecoveryRange(1.0, 16.0, List.of("membership.detect"), null, null, null, false, Map.of()));
        RecoveryRange narrow =
                new RecoveryRange(1.0, 11.0, List.of("membership.detect"), null, null, null, false, Map.of());
        assertThat(range(
                        writes,
                        new RecoveryTime(
                                        "us-east-1",
                                        "connect",
                                        60.0,
                                        4.0,
                                        true,
                                        Map.of(),
                                        SLOWER,
                                        null,
                                        null,
                                        null,
                                        null)
                                .ranging(narrow)))
                .contains("write outage", "1 s to 16 s");
        assertThat(range(
                        writes,
                        new RecoveryTime(
                                        "us-east-1",
                                        "connect",
                                        60.0,
                                        8.0,
                                        true,
                                        Map.of(),
                                        SLOWER,
                                        null,
                                        null,
                                        null,
                                        null)
                                .ranging(narrow)))
                .contains("1 s to 11 s", "(writes: up to 16 s)");
    }

    private static String range(RecoveryTime... times) {
        return FaultWords.range(with(times), with(times).faults().get(0)).orElseThrow();
    }
}
