package dsqlsim.significance;

import dsqlsim.report.DiffOutcome.ChangeKind;
import dsqlsim.report.DiffOutcome.JudgedChange;
import dsqlsim.report.FaultResult;
import dsqlsim.report.ObservedOutages;
import dsqlsim.report.OutageSpan;
import dsqlsim.report.RunResult;
import dsqlsim.text.Figures;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The time for which a run had any outage. The RTO covers only the worst fault, so it does not show a second outage.
 *
 * @param seconds overlapping outages count once
 * @param open true if an outage had not ended
 * @param exceedsRto true if the run has separate outages that no single RTO covers
 * @param repeats true if a fault occurs again and again, so that the sum grows with the run
 */
public record SummedDowntime(double seconds, boolean open, boolean exceedsRto, boolean repeats) {
    private static final double ROUNDING_SECONDS = 0.001;

    /** Compares the first runs of two series. */
    public static Optional<JudgedChange> change(Significance test, double tolerance) {
        return change(
                test, tolerance, ofFirst(test.a().first()), ofFirst(test.b().first()));
    }

    private static List<SummedDowntime> ofFirst(RunResult run) {
        return of(run.faults(), run.run().simulated()).stream().toList();
    }

    /** Compares paired runs. Empty if the RTO says the same, or if the lengths of the runs can explain the change. */
    public static Optional<JudgedChange> change(
            Significance test, double tolerance, List<SummedDowntime> runsA, List<SummedDowntime> runsB) {
        SummedDowntime a = mean(runsA);
        SummedDowntime b = mean(runsB);
        if (runsA.isEmpty() || runsB.isEmpty() || !(a.exceedsRto || b.exceedsRto)) {
            return Optional.empty();
        }
        SummedDowntime low = a.seconds <= b.seconds ? a : b;
        SummedDowntime high = a.seconds <= b.seconds ? b : a;
        boolean grows = low.open || a.repeats || b.repeats;
        boolean equallyLong =
                test.a().first().run().simulated() == test.b().first().run().simulated();
        if ((low.open && !high.open) || (grows && !equallyLong)) {
            return Optional.empty();
        }
        boolean measurable = runsA.size() == 1
                ? test.timeRises(low.seconds, high.seconds)
                : test.downtimeRises(seconds(runsA), seconds(runsB))
                        || test.downtimeRises(seconds(runsB), seconds(runsA));
        int trend = measurable ? Double.compare(b.seconds, a.seconds) : 0;
        boolean decisive = trend * (b.seconds - a.seconds) > tolerance * a.seconds;
        return Optional.of(
                new JudgedChange("total downtime", a.text(), b.text(), ChangeKind.ofHarm(trend), decisive, high.open));
    }

    private static SummedDowntime mean(List<SummedDowntime> runs) {
        return new SummedDowntime(
                Significance.statistics(seconds(runs)).getMean(),
                runs.stream().anyMatch(SummedDowntime::open),
                runs.stream().anyMatch(SummedDowntime::exceedsRto),
                runs.stream().anyMatch(SummedDowntime::repeats));
    }

    private static List<Double> seconds(List<SummedDowntime> runs) {
        return runs.stream().map(each -> each.seconds).toList();
    }

    /** Returns the downtime of one run; empty if a fault does not list its outages, as in an older file. */
    public static Optional<SummedDowntime> of(List<FaultResult> faults, double runSeconds) {
        List<OutageSpan> spans = new ArrayList<>();
        double rto = 0;
        for (FaultResult fault : ObservedOutages.of(faults)) {
            List<OutageSpan> own = fault.rto().stream()
                    .filter(each -> each.downtime() != null || (each.from() != null && !each.recovered()))
                    .flatMap(each -> each.downtime() != null
                            ? each.downtime().outages().stream()
                            : Stream.of(new OutageSpan(each.from(), runSeconds - each.from(), true)))
                    .toList();
            if (own.isEmpty() && fault.downtime().seconds() > 0) {
                return Optional.empty();
            }
            spans.addAll(own);
            rto = Math.max(rto, fault.downtime().seconds());
        }
        spans.sort(Comparator.comparingDouble(OutageSpan::from));
        double seconds = 0;
        double end = 0;
        boolean separate = false;
        for (OutageSpan each : spans) {
            separate |= seconds > 0 && each.from() > end;
            seconds += Math.max(0, each.to() - Math.max(end, each.from()));
            end = Math.max(end, each.to());
        }
        boolean repeats = faults.stream()
                .anyMatch(each -> each.windows().size() > 1 || each.kind().equals("random"));
        boolean several = faults.size() > 1 || repeats;
        return Optional.of(new SummedDowntime(
                seconds,
                spans.stream().anyMatch(OutageSpan::open),
                several && separate && seconds > rto + ROUNDING_SECONDS,
                repeats));
    }

    private String text() {
        return (open ? "at least " : "") + Figures.duration(seconds);
    }
}
