package dsqlsim.render.text;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.render.narrative.DataLoss;
import dsqlsim.render.page.ChartData;
import dsqlsim.render.page.HtmlReport;
import dsqlsim.render.page.RunReport;
import dsqlsim.render.page.TimelinePicture;
import dsqlsim.render.study.SmallMultiples;
import dsqlsim.render.summary.Gist;
import dsqlsim.report.Downtime;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.FaultResult.RecoveryPoint;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.Replications;
import dsqlsim.report.Replications.Interval;
import dsqlsim.report.Replications.Scalar;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.Sample;
import dsqlsim.report.Timeline;
import dsqlsim.report.Timeline.Series;
import dsqlsim.report.Verdict;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The first screen of a run: status, objectives, and the wording of each kind of outage and data loss. */
class FirstScreenTest {
    private static final RecoveryPoint NO_LOSS = new RecoveryPoint(0, 0, 0.0, false, List.of(), 0, 0, 0.0, 0);

    private static RecoveryTime outage(String operation, Double seconds, Downtime downtime) {
        return new RecoveryTime(
                "us-east-1",
                operation,
                60.0,
                seconds,
                seconds != null,
                Map.of(),
                null,
                null,
                1.0,
                "payments",
                downtime);
    }

    private static Downtime downtime(int count, double total, double unserved, int hung, List<String> shared) {
        return new Downtime(
                null,
                count,
                total,
                60,
                unserved,
                hung > 0 ? 0 : unserved,
                hung,
                40,
                shared,
                Map.of(),
                null,
                null,
                null,
                null,
                0);
    }

    private static ObjectiveResult objective(Verdict rto) {
        return new ObjectiveResult(30.0, 0.0, 1.0, rto, rto, Verdict.MET, null);
    }

    private static FaultResult fault(
            String disruption, ObjectiveResult objective, RecoveryPoint rpo, String unknown, RecoveryTime... times) {
        return FaultResult.builder()
                .id(disruption + "-fault")
                .kind("crash")
                .disruption(disruption)
                .at(60)
                .rto(List.of(times))
                .rpo(rpo)
                .objective(objective)
                .rtoUnknown(unknown)
                .build();
    }

    private static RunResult result(RunVerdict verdict, FaultResult... faults) {
        RunResult sample = Sample.regionIsolation().judged(List.of(), List.of(faults));
        return sample.with(sample.run(), verdict, Replications.ONE);
    }

    private static String gist(RecoveryTime... times) {
        return Gist.of(result(RunVerdict.MET, fault("zone", null, NO_LOSS, null, times)));
    }

    /** The terminal report with single spaces between columns. */
    private static String screen(RunResult result) {
        return TerminalReport.render(RunReport.of(result, List.of()), false, 200)
                .replaceAll(" +", " ");
    }

    @Test
    void eachObjectiveStandsBesideItsResultInEveryFormat() {
        RunResult result = result(
                RunVerdict.MISSED,
                fault("zone", objective(Verdict.MET), NO_LOSS, null, outage("write", 2.0, null)),
                fault("region", objective(Verdict.MISSED), NO_LOSS, null, outage("write", 45.0, null)));

        assertThat(screen(result))
                .startsWith("FAIL ")
                .contains("RTO (zone faults) 2 s 30 s PASS", "RTO (region faults) 45 s 30 s FAIL");
        assertThat(MarkdownReport.render(RunReport.of(result, List.of())))
                .startsWith("## FAIL: ")
                .contains("| RTO (region faults) | **45 s** | 30 s | **FAIL** |");
        assertThat(HtmlReport.render(result))
                .contains("<span class=\"badge\">FAIL</span>", "were unavailable for 45 s (limit 30 s)")
                .contains("<a href=\"#def-rto\">RTO (zone faults)");
    }

    @Test
    void aRunThatEndsTooEarlyIsUnknownWithItsReason() {
        String reason = "the run ended 3 s after the fault";
        RunResult result = result(
                RunVerdict.MISSED,
                fault("region", objective(Verdict.UNKNOWN), NO_LOSS, reason, outage("write", null, null)));

        assertThat(screen(result)).startsWith("UNKNOWN ").contains("RTO (downtime) unknown 30 s UNKNOWN " + reason);
        assertThat(Gist.of(result)).endsWith(", the RTO is unknown (limit 30 s): " + reason + ". No data was lost.");
    }

    @Test
    void aRunWithoutObjectivesDoesNotPass() {
        assertThat(screen(result(RunVerdict.MET, fault("zone", null, NO_LOSS, null, outage("write", null, null)))))
                .startsWith("NO OBJECTIVE ")
                .contains("not recovered", "No objective applies")
                .containsOnlyOnce("PASS")
                .contains("Safety checks 9 of 9 PASS");
    }

    @Test
    void theWorstOperationIsNamed() {
        assertThat(gist(outage("write", 3.0, null), outage("read", 60.0, null)))
                .contains("struck, reads in us-east-1 (workload payments) were unavailable for 60 s.")
                .contains("Writes in us-east-1 were unavailable for 3 s.");
    }

    @Test
    void partialRepeatedHungAndSharedOutagesAreDescribed() {
        assertThat(gist(outage("write", 180.0, downtime(1, 180, 0.0802, 0, List.of()))))
                .contains("struck, 8 % of writes in us-east-1 (workload payments) failed for 180 s.");
        assertThat(gist(outage("write", 20.3, downtime(8, 160, 1, 0, List.of()))))
                .contains("8 times", "160 s in total", "longest: 20.3 s");
        assertThat(gist(outage("write", 120.0, downtime(1, 120, 0.35, 14, List.of()))))
                .contains(
                        "struck, 35 % of writes in us-east-1 (workload payments) stalled for 120 s. No data was lost.");
        assertThat(gist(outage("write", 60.0, downtime(1, 60, 1, 0, List.of("crash")))))
                .contains("shared between the faults zone-fault and crash");
    }

    @Test
    void lostUnavailableAndOverwrittenCommitsAreKeptApart() {
        RecoveryPoint rpo = new RecoveryPoint(3, 42, 2.0, false, List.of(), 42, 837, 0.5, 0);

        RunResult result = result(RunVerdict.MET, fault("region", null, rpo, null, outage("write", 0.0, null)));
        assertThat(screen(result))
                .contains("RPO (data loss) 2 s 3 commits lost, 42 commits unavailable, 837 writes overwritten");
        assertThat(DataLoss.of(result, result.faults()).sentences())
                .isEqualTo(
                        "3 acknowledged commits were lost. 42 acknowledged commits are unavailable until the failed component recovers."
                                + " 837 acknowledged writes were silently overwritten.");
    }

    @Test
    void replicationsShowTheWorstRunAndSaySo() {
        RunResult one = result(
                RunVerdict.MISSED,
                fault("region", objective(Verdict.MISSED), NO_LOSS, null, outage("write", 4.0, null)));
        Scalar rto = new Scalar(
                "rto(us-east-1, write)",
                null,
                3,
                0,
                16.0,
                1.0,
                4.0,
                40.0,
                4.0,
                40.0,
                40.0,
                40.0,
                new Interval(null, null),
                List.of(4.0, 4.0, 40.0));
        RunResult three = one.with(one.run(), one.verdict(), new Replications(3, List.of(rto)));

        assertThat(screen(three)).contains("worst of 3 runs", "unavailable for 40 s", "RTO (downtime) 40 s 30 s FAIL");
    }

    @Test
    void chartsShowAvailabilityByTimeAndClipARecoverySpike() {
        List<Double> committed = new ArrayList<>(Collections.nCopies(100, 50.0));
        committed.set(60, 5000.0);
        Timeline timeline = new Timeline(
                1,
                0,
                List.of(
                        new Series(Series.OFFERED, "a", "1/s", Collections.nCopies(100, 50.0)),
                        new Series(Series.COMMITTED, "a", "1/s", committed),
                        new Series(Series.AVAILABILITY_TIME, "a", "share", Collections.nCopies(100, 0.5))));
        RunResult result = Sample.withTimeline(Sample.regionIsolation(), timeline);

        assertThat(TimelinePicture.draw(result))
                .contains("peaks up to 5,000/s are clipped", ">100/s<", "Availability by time");
        assertThat(SmallMultiples.draw(List.of(result))).contains("peak clipped", "Availability by time");
        assertThat(ChartData.json(result)).contains("\"availability\":\"availability-time\"");
    }

    @Test
    void aCommandWithBackticksStaysInItsCodeSpan() {
        assertThat(MarkdownReport.code("run a``b")).isEqualTo("``` run a``b ```");
        assertThat(MarkdownReport.code("run a")).isEqualTo("`run a`");
    }
}
