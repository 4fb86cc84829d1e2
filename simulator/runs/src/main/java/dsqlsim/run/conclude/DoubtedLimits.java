package dsqlsim.run.conclude;

import dsqlsim.metric.Measures;
import dsqlsim.report.Caveat;
import dsqlsim.report.Caveat.CaveatEffect;
import dsqlsim.report.ExpectationDoubt;
import dsqlsim.report.FaultCaveats;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Limit;
import dsqlsim.report.LimitEvidence;
import dsqlsim.report.RunDoubt;
import dsqlsim.report.RunDoubt.DoubtRange;
import dsqlsim.report.RunRole;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.MetricPeriod;
import dsqlsim.vocabulary.WarningKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Attaches each doubt of a run to the limits that it could change. {@link VerdictRules} then withholds their passes. */
final class DoubtedLimits {
    private final List<Doubt> doubts;
    private final Measures measures;

    /** The texts of the doubts that withheld a pass. One text can have several doubts, each about other limits. */
    private final Set<String> withheld = new HashSet<>(); // Looked up, never iterated.

    /** By the text of a doubt about the model, its range for the first limit that lies inside. */
    private final Map<String, DoubtRange> ranges = new HashMap<>(); // Looked up, never iterated.

    DoubtedLimits(List<Doubt> doubts, Measures measures) {
        this.doubts = doubts;
        this.measures = measures;
    }

    /** Returns a fault with the first doubt about each half of its objective as a further fact. */
    FaultResult addTo(FaultResult fault, RunRole role) {
        FaultResult doubted = fault;
        for (Limit half : Limit.ofObjective(fault)) {
            Optional<RunDoubt> doubt = first(new FaultCaveats(fault, role, false).ofObjective(half));
            if (doubt.isPresent()) {
                doubted = doubted.withDoubt(half.id().kind(), doubt.get());
            }
        }
        return doubted;
    }

    LimitEvidence addTo(LimitEvidence evidence) {
        ExpectationDoubt kind = evidence.doubt() == null ? ExpectationDoubt.RUN_DOUBT : null;
        return evidence.with(first(evidence).map(each -> new Caveat(CaveatEffect.NO_PASS, each.clause(), kind)).stream()
                .toList());
    }

    /** Returns the first doubt that could change a figure which complies with its limit. It records all of them for {@link #stored}. */
    private Optional<RunDoubt> first(LimitEvidence evidence) {
        Limit limit = evidence.limit();
        if (VerdictRules.compare(limit, evidence.range()) != Verdict.MET) {
            return Optional.empty();
        }
        boolean passes = evidence.verdict() == Verdict.MET;
        Double figure = limit.limitsDowntime() ? (Double) evidence.range().most() : evidence.value();
        List<RunDoubt> found = new ArrayList<>();
        for (Doubt doubt : doubts) {
            if (couldChange(doubt, limit, figure)) {
                DoubtRange range = range(doubt, limit, figure);
                ranges.putIfAbsent(doubt.text(), range);
                if (passes) {
                    withheld.add(doubt.text());
                }
                found.add(RunDoubt.of(doubt, passes, range));
            }
        }
        return found.stream().findFirst();
    }

    private boolean couldChange(Doubt doubt, Limit limit, @Nullable Double figure) {
        if (doubt.expectation() != null) {
            return limit.isExpectation() && doubt.expectation().equals(limit.text());
        }
        MetricPeriod period = limit.period();
        boolean inPeriod =
                doubt.fault() == null || period.isWhole() || doubt.fault().equals(period.fault());
        // A worse figure cannot miss a limit from the other side, such as 'rto > 5s'.
        return inPeriod
                && doubt.concerns(limit.kind())
                && (figure == null || doubt.concernsWholeModel() || !limit.holds(worse(doubt, limit, figure)));
    }

    /** Returns the worst figure that a doubt leaves possible. All requests that it puts at risk can be among those of the limit. */
    private double worse(Doubt doubt, Limit limit, double figure) {
        return limit.name().isHigherBetter()
                ? Math.max(0, figure - doubt.error() / Math.max(1, measures.offered(limit.metric())))
                : figure + doubt.error();
    }

    /** Returns null unless it is a doubt about the model. */
    private @Nullable DoubtRange range(Doubt doubt, Limit limit, @Nullable Double figure) {
        if (figure == null || !doubt.kind().isAboutModel()) {
            return null;
        }
        Double worst = Double.isFinite(doubt.error()) ? (Double) worse(doubt, limit, figure) : null;
        return new DoubtRange(figure, worst, limit.bound(), limit.unit());
    }

    /** A doubt about a margin, a rare transaction type or a later event matters only if it withheld a pass. */
    private static boolean concernsFigures(Doubt doubt) {
        return doubt.expectation() == null
                && !List.of(
                                WarningKind.RANDOM_TIMERS,
                                WarningKind.SAMPLING_ERROR,
                                WarningKind.SILENT_TYPE,
                                WarningKind.UNFINISHED_OPERATION)
                        .contains(doubt.kind());
    }

    /** Returns the doubts that a result lists, once each limit has been examined. */
    List<RunDoubt> stored() {
        return doubts.stream()
                .filter(each -> withheld.contains(each.text()) || concernsFigures(each))
                .map(each -> RunDoubt.of(each, withheld.contains(each.text()), ranges.get(each.text())))
                .distinct()
                .toList();
    }
}
