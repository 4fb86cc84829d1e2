package dsqlsim.measure.downtime;

import static dsqlsim.measure.counts.FaultWindows.NEVER;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.measure.RequestLog;
import dsqlsim.measure.Run;
import dsqlsim.measure.counts.FaultWindows.Injection;
import dsqlsim.measure.downtime.Attribution.Charge;
import dsqlsim.measure.downtime.DowntimeDoubt.DoubtKind;
import dsqlsim.measure.downtime.DowntimeJudge.Exposure;
import dsqlsim.measure.downtime.DowntimeJudge.Observation;
import dsqlsim.measure.downtime.DowntimeJudge.SeriesDowntime;
import dsqlsim.measure.outage.Sample;
import dsqlsim.measure.outage.SeriesId;
import dsqlsim.measure.outage.SeriesId.SeriesSource;
import dsqlsim.measure.outage.ServiceOutage;
import dsqlsim.measure.outage.ServiceOutage.Detector;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.measure.plan.MeasurePlan.FaultEntry;
import dsqlsim.report.MeasuredRange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A table of the judge's cases. Times are in seconds. Unless a row differs, a fault lasts from 100 on, the RTO is 20, and the run ends at 200. */
class DowntimeJudgeTest {
    private static final double OPEN = Double.POSITIVE_INFINITY;

    static Stream<Row> rows() {
        return Stream.of(
                new Row("no outage").isExactly(0),
                new Row("one outage").outage(100, 115).isExactly(15),
                new Row("the outages of one occurrence add up")
                        .outage(100, 115)
                        .outage(130, 140)
                        .isExactly(25),
                new Row("the worst occurrence counts")
                        .outage(100, 115)
                        .again(150)
                        .outage(150, 160)
                        .isExactly(15),
                new Row("an open outage beyond the objective").outage(100, OPEN).isExactly(OPEN),
                new Row("an open outage without an objective")
                        .rto(OPEN)
                        .end(115)
                        .outage(100, OPEN)
                        .isExactly(OPEN),
                new Row("an open outage like an earlier one")
                        .outage(100, 115)
                        .again(188)
                        .outage(188, OPEN)
                        .isAtLeast(15, "the run ended 12 s after the fault, before service recovered"),
                new Row("an open outage like an earlier one that misses")
                        .rto(14)
                        .outage(100, 115)
                        .again(188)
                        .outage(188, OPEN)
                        .isExactly(15),
                new Row("a short run after a recovery").end(105).recovered().isExactly(0),
                new Row("a short run after a repair").end(105).healed(101).isExactly(0),
                new Row("a silence that cannot change the verdict")
                        .outage(100, 160, 130)
                        .isExactly(60),
                new Row("a shared part that cannot change the verdict")
                        .outage(100, 160)
                        .sharedFrom(130)
                        .isExactly(60),
                new Row("a transaction type that missed the fault")
                        .type()
                        .healed(130)
                        .silent(40, 0)
                        .isExactly(0),
                new Row("all clients are silent")
                        .silent(25, 25)
                        .isAtLeast(0, "no request was sent for 25 s after the fault began"),
                new Row("all clients miss a short fault")
                        .healed(105)
                        .silent(12, 12)
                        .isAtLeast(0, "no request was sent for 12 s after the fault began"),
                new Row("the series misses the fault")
                        .healed(130)
                        .silent(40, 0)
                        .isAtLeast(0, "no writes of orders were sent for 40 s after the fault began"),
                new Row("a silence before the outage")
                        .silent(18, 0)
                        .outage(118, 123)
                        .isAtLeast(
                                5,
                                "no writes of orders were sent for 18 s after the fault began, and the first ones met an outage"),
                new Row("a silence before a partial outage")
                        .silent(17.5, 0)
                        .outage(118, 123)
                        .isAtLeast(
                                5,
                                "no writes of orders were sent for 18 s after the fault began, and the first ones met an outage"),
                new Row("a late outage without a silence").outage(100.5, 120.25).isExactly(19.75),
                new Row("a silence after the outage")
                        .outage(100, 160, 108)
                        .isAtLeast(8, "no writes of orders were sent for 52 s after the last failure"),
                new Row("a miss by less than the wait for the next request")
                        .outage(100, 120.5, 119.5)
                        .isAtLeast(
                                19.5,
                                "1 s of the downtime decide the verdict, and only more writes of orders would resolve them"),
                new Row("a miss by more than that wait")
                        .outage(100, 121.5, 120.5)
                        .isExactly(21.5),
                new Row("a silence at the end")
                        .end(160)
                        .outage(100, OPEN, 112)
                        .isAtLeast(12, "no writes of orders were sent for 48 s before the run ended"),
                new Row("too short a run").end(105).early().isAtLeast(0, "the run ended 5 s after the fault"),
                new Row("down at the end")
                        .end(115)
                        .outage(100, OPEN)
                        .isAtLeast(15, "the run ended 15 s after the fault, before service recovered"),
                new Row("degraded at the end")
                        .end(115)
                        .degraded()
                        .outage(100, OPEN)
                        .isAtLeast(15, "the run ended 15 s after the fault, while some requests still failed"),
                new Row("a late outage is not counted")
                        .outage(196, OPEN)
                        .early()
                        .isAtLeast(0, "the run ended 4 s into the outage"),
                new Row("an outage that may only have paused")
                        .end(119)
                        .outage(100, 118)
                        .isAtLeast(18, "the run ended 1 s after the outage, too soon to show that the recovery lasts"),
                new Row("an outage that ended with its fault")
                        .end(119)
                        .healed(118)
                        .outage(100, 118)
                        .isExactly(18),
                new Row("recurring outages")
                        .outage(100, 103)
                        .outage(140, 143)
                        .outage(180, 183)
                        .isAtLeast(9, "outages were still recurring when the run ended"),
                new Row("a shared outage")
                        .outage(100, 160)
                        .sharedFrom(110)
                        .isAtLeast(10, "the outage is shared with 'other', and this fault may not have prolonged it"),
                new Row("failing before")
                        .normal(new Sample(100, 80))
                        .isAtLeast(0, "the system was failing before the fault"));
    }

    @ParameterizedTest
    @MethodSource("rows")
    void judges(Row row) {
        SeriesDowntime judged = row.judged();
        MeasurePlan plan = Run.plan(200_000, 0, "first", "other");

        assertThat(judged.doubts().stream().map(each -> DoubtText.of(each, plan)))
                .isEqualTo(row.reasons);
        assertThat(judged.range()).isEqualTo(row.range);
        assertThat(judged.endedEarly()).isEqualTo(row.endedEarly);
    }

    @Test
    void theTableHasEveryDoubtAboutASeries() {
        List<DoubtKind> kinds =
                new ArrayList<>(List.of(DoubtKind.NO_REQUEST, DoubtKind.UNDECIDED_SHARE, DoubtKind.UNSEEN_PAUSE));
        rows().forEach(row -> row.judged().doubts().forEach(each -> kinds.add(each.kind())));

        assertThat(kinds).contains(DoubtKind.values());
    }

    @Test
    void aFaultWithoutAnySeriesIsInDoubt() {
        RequestLog log = new RequestLog(List.of("east"));
        log.fault(Run.fault("first"), nanos(100), RequestLog.OPEN);

        assertThat(log.measure(nanos(200), List.of()).faults().get(0).rtoUnknown())
                .isEqualTo("no request was sent");
    }

    private static long nanos(double seconds) {
        return seconds == OPEN ? NEVER : Math.round(seconds * 1e9);
    }

    /** The input of the judge, and the expected result. */
    static final class Row {
        private final String name;
        private final List<Charge> charges = new ArrayList<>();
        private final List<Injection> injections = new ArrayList<>();
        private double rto = 20;
        private double end = 200;
        private double ownSilence;
        private double allSilence;
        private String transaction;
        private Sample normal = new Sample(100, 0);
        private boolean anyRecovered;
        private boolean down = true;

        private MeasuredRange range;
        private List<String> reasons = List.of();
        private boolean endedEarly;

        Row(String name) {
            this.name = name;
            injections.add(new Injection(0, nanos(100), NEVER, 0));
        }

        Row outage(double from, double to) {
            return outage(from, to, Math.min(to, end));
        }

        Row outage(double from, double to, double lastEvidence) {
            ServiceOutage outage = new ServiceOutage(
                    nanos(from), nanos(to), nanos(lastEvidence), new Sample(10, 10), Detector.BAD_WINDOWS);
            charges.add(new Charge(outage, List.of(injections.get(injections.size() - 1)), NEVER));
            return this;
        }

        Row sharedFrom(double time) {
            List<Injection> causes = List.of(injections.get(0), new Injection(1, nanos(time), NEVER, 0));
            charges.set(0, new Charge(charges.get(0).outage(), causes, nanos(time)));
            return this;
        }

        Row again(double at) {
            injections.add(new Injection(0, nanos(at), NEVER, injections.size()));
            return this;
        }

        Row healed(double at) {
            injections.set(0, new Injection(0, nanos(100), nanos(at), 0));
            return this;
        }

        Row silent(double own, double all) {
            ownSilence = own;
            allSilence = all;
            return this;
        }

        Row rto(double seconds) {
            rto = seconds;
            return this;
        }

        Row end(double seconds) {
            end = seconds;
            return this;
        }

        Row type() {
            transaction = "refund";
            return this;
        }

        Row normal(Sample requests) {
            normal = requests;
            return this;
        }

        Row recovered() {
            anyRecovered = true;
            return this;
        }

        Row degraded() {
            down = false;
            return this;
        }

        Row early() {
            endedEarly = true;
            return this;
        }

        Row isExactly(double seconds) {
            range = MeasuredRange.exactly(seconds);
            return this;
        }

        Row isAtLeast(double seconds, String reason) {
            range = MeasuredRange.atLeast(seconds);
            reasons = List.of(reason);
            return this;
        }

        SeriesDowntime judged() {
            List<Exposure> exposures = injections.stream()
                    .map(each -> new Exposure(each, nanos(ownSilence), nanos(allSilence)))
                    .toList();
            return DowntimeJudge.judge(
                    new SeriesCharges(new SeriesId(0, SeriesSource.SUBSET, 0, "write", 0, transaction, 0), charges),
                    new Observation(
                            exposures,
                            time -> 0,
                            nanos(end),
                            normal.mostlyUnserved(),
                            anyRecovered,
                            down,
                            false,
                            false),
                    new FaultEntry("first", "crash", "a crash", "zone", nanos(1), true, 0.99, nanos(rto), null));
        }

        @Override
        public String toString() {
            return name;
        }
    }
}
