package dsqlsim.compare;

import dsqlsim.architecture.Guarantees;
import dsqlsim.report.Comparison.PromiseResult;
import dsqlsim.report.Comparison.PromiseVerdict;
import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.Figures;
import dsqlsim.report.SafetyResult;
import dsqlsim.run.Experiment;
import dsqlsim.run.Trial;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The promises of a design beside the findings: its safety checks, and loss and outage after each type of disruption. */
final class PromiseFindings {
    /** From the worst to the best. */
    private static final List<PromiseVerdict> SEVERITY =
            List.of(PromiseVerdict.VIOLATED, PromiseVerdict.UNKNOWN, PromiseVerdict.HOLDS, PromiseVerdict.NOT_PROMISED);

    private final DesignRuns design;
    private final Guarantees guarantees;
    private final List<PromiseResult> found = new ArrayList<>();

    private PromiseFindings(DesignRuns design) {
        this.design = design;
        guarantees = Experiment.guarantees(design.fit().scenario(), design.fit().architecture());
    }

    /** Of all its runs; of several verdicts the worst. */
    static List<PromiseResult> of(DesignRuns design) {
        Map<String, PromiseResult> worst = new LinkedHashMap<>();
        PromiseFindings promises = new PromiseFindings(design);
        promises.bounds();
        for (DesignRuns.Struck each : design.hardestFirst()) {
            each.result().safety().stream().filter(check -> !check.idle()).forEach(promises::check);
        }
        promises.found.forEach(one -> worst.merge(one.promise(), one, PromiseFindings::worse));
        return List.copyOf(worst.values());
    }

    private static PromiseResult worse(PromiseResult one, PromiseResult other) {
        return SEVERITY.indexOf(one.verdict()) <= SEVERITY.indexOf(other.verdict()) ? one : other;
    }

    // ---- bounds

    private void bounds() {
        List<FaultResult> faults = new ArrayList<>();
        for (DesignRuns.Struck runs : design.struck()) {
            Set<String> idle = runs.idle().stream().map(Trial.Idle::fault).collect(Collectors.toSet());
            runs.faults().stream().filter(each -> !idle.contains(each.id())).forEach(faults::add);
        }
        faults.stream().map(FaultResult::disruption).distinct().forEach(disruption -> {
            List<FaultResult> those = faults.stream()
                    .filter(each -> each.disruption().equals(disruption))
                    .toList();
            loss(disruption, those);
            outage(disruption, those);
        });
    }

    /** Only lost commits violate a bound. While commits are unavailable, the run cannot tell whether they are lost. */
    private void loss(String disruption, List<FaultResult> faults) {
        long lost = faults.stream().mapToLong(each -> each.rpo().lost()).max().orElse(0);
        long unavailable = faults.stream()
                .mapToLong(each -> each.rpo().stillUnavailable())
                .max()
                .orElse(0);
        boolean allUnavailable = faults.stream().anyMatch(each -> each.rpo().allUnavailable());
        double seconds = faults.stream()
                .mapToDouble(each -> each.rpo().lostSeconds())
                .max()
                .orElse(0);
        String text = lost > 0
                ? Phrases.counted(lost, "commit", "commits") + " lost, " + Figures.duration(seconds)
                : allUnavailable
                        ? "all data unavailable"
                        : unavailable > 0
                                ? Phrases.counted(unavailable, "commit", "commits") + " unavailable"
                                : "no acknowledged commit lost";
        bound("rpo", disruption, text, bound -> {
            boolean kept = lost == 0 || bound > 0 && seconds <= bound;
            return kept && (allUnavailable || unavailable > 0) ? PromiseVerdict.UNKNOWN : holds(kept);
        });
    }

    private void outage(String disruption, List<FaultResult> faults) {
        List<RecoveryTime> times = faults.stream()
                .flatMap(each -> each.rto().stream())
                .filter(each -> !each.operation().equals("connect"))
                .toList();
        if (times.stream().anyMatch(Reasons::away)) {
            Extent open = faults.stream()
                    .map(FaultResult::downtime)
                    .reduce(Extent::worse)
                    .orElseThrow();
            bound(
                    "rto",
                    disruption,
                    Reasons.unrecovered(times),
                    bound -> open.is(ExtentKind.UNTIL_REPAIR) || open.seconds() > bound
                            ? PromiseVerdict.VIOLATED
                            : PromiseVerdict.UNKNOWN);
            return;
        }
        Optional<Double> worst = times.stream()
                .map(RecoveryTime::seconds)
                .filter(Objects::nonNull)
                .max(Comparator.naturalOrder());
        worst.ifPresent(seconds ->
                bound("rto", disruption, "RTO " + Figures.duration(seconds), bound -> holds(seconds <= bound)));
    }

    private static PromiseVerdict holds(boolean holds) {
        return holds ? PromiseVerdict.HOLDS : PromiseVerdict.VIOLATED;
    }

    private void bound(String metric, String disruption, String text, Function<Double, PromiseVerdict> test) {
        Optional<Guarantees.Bound> bound = guarantees.bounds().stream()
                .filter(each ->
                        each.metric().equals(metric) && each.disruption().equals(disruption))
                .findFirst();
        PromiseVerdict verdict = bound.map(each -> test.apply(each.seconds())).orElse(PromiseVerdict.NOT_PROMISED);
        found.add(new PromiseResult(
                design.name(),
                metric + " after " + disruption,
                bound.map(Guarantees.Bound::seconds).orElse(null),
                verdict,
                text,
                bound.map(Guarantees.Bound::source).orElse("")));
    }

    // ---- checks

    private void check(SafetyResult check) {
        PromiseVerdict verdict = switch (check.verdict()) {
            case OK -> PromiseVerdict.HOLDS;
            case VIOLATED -> PromiseVerdict.VIOLATED;
            case UNKNOWN -> PromiseVerdict.UNKNOWN;
            case NOT_PROMISED -> PromiseVerdict.NOT_PROMISED;
        };
        found.add(new PromiseResult(
                design.name(),
                check.check(),
                null,
                verdict,
                anomalies(check) + (check.expected() ? ", as expected" : ""),
                verdict == PromiseVerdict.NOT_PROMISED ? "" : "the architecture's model"));
    }

    private static String anomalies(SafetyResult check) {
        if (check.anomalies().isEmpty()) {
            return "no violation, " + Phrases.count(check.examined()) + " examined";
        }
        return check.anomalies().entrySet().stream()
                .map((Map.Entry<String, Long> each) -> Phrases.count(each.getValue()) + " " + each.getKey())
                .collect(Collectors.joining(", "));
    }
}
