package dsqlsim.compare;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.architecture.Guarantees;
import dsqlsim.render.narrative.HarmText;
import dsqlsim.report.Comparison.PromiseResult;
import dsqlsim.report.Comparison.PromiseVerdict;
import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FailureHarm;
import dsqlsim.report.FailureHarm.OutageEnd;
import dsqlsim.report.FaultResult;
import dsqlsim.report.RpoExposure;
import dsqlsim.report.SafetyResult;
import dsqlsim.report.SilentOverwrites;
import dsqlsim.report.WorstCase;
import dsqlsim.run.play.Experiment;
import dsqlsim.txn.Verb;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The promises of a design beside the findings: its safety checks, and loss and outage after each type of disruption. */
final class PromiseFindings {
    /** From the worst to the best. */
    private static final List<PromiseVerdict> SEVERITY =
            List.of(PromiseVerdict.VIOLATED, PromiseVerdict.UNKNOWN, PromiseVerdict.NOT_PROMISED, PromiseVerdict.HOLDS);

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
        promises.bounds(design.shown(), "");
        promises.bounds(design.all(), " (in a run that the summary leaves out)");
        for (DesignRuns.Struck each : design.hardestFirst()) {
            each.result().safety().stream().filter(check -> !check.idle()).forEach(promises::check);
        }
        promises.updates();
        promises.found.forEach(one -> worst.merge(one.promise(), one, PromiseFindings::worse));
        return List.copyOf(worst.values());
    }

    private static PromiseResult worse(PromiseResult one, PromiseResult other) {
        return SEVERITY.indexOf(one.verdict()) <= SEVERITY.indexOf(other.verdict()) ? one : other;
    }

    // ---- bounds

    /** Judges each bound by the summary's own rules, applied to the faults of its type. */
    private void bounds(List<DesignRun> runs, String label) {
        Map<String, FailureHarm> byDisruption = new LinkedHashMap<>();
        for (DesignRun run : runs) {
            Map<String, List<FaultResult>> faults = new LinkedHashMap<>();
            run.detail().faults().stream()
                    .filter(each -> each.noEffect() == null)
                    .forEach(each -> faults.computeIfAbsent(each.disruption(), absent -> new ArrayList<>())
                            .add(each));
            faults.forEach((disruption, those) ->
                    byDisruption.merge(disruption, run.detail().harmOf(those), FailureHarm::max));
        }
        byDisruption.forEach((disruption, worst) -> {
            bound("rpo", disruption, HarmText.loss(worst) + label, limit -> rpoVerdict(worst, limit));
            if (worst.end() != OutageEnd.UNKNOWN) {
                bound("rto", disruption, HarmText.downtime(worst) + label, limit -> rtoVerdict(worst, limit));
            }
        });
    }

    /** A bound holds only if the data was safe. Loss within a bound, such as a backup interval, is loss that nothing guards against. */
    private static PromiseVerdict rpoVerdict(FailureHarm worst, double limit) {
        if (worst.commits().lost() > 0 && (limit == 0 || worst.lostSeconds() > limit)) {
            return PromiseVerdict.VIOLATED;
        }
        RpoExposure exposure = worst.exposure();
        double atRisk = exposure == null ? 0 : exposure.seconds();
        if (worst.commits().allUnavailable() || worst.commits().unavailable() > 0 || atRisk > limit) {
            return PromiseVerdict.UNKNOWN;
        }
        return worst.commits().destroyed() > 0 || worst.commits().damaged() || atRisk > 0
                ? PromiseVerdict.NOT_PROMISED
                : PromiseVerdict.HOLDS;
    }

    private static PromiseVerdict rtoVerdict(FailureHarm worst, double limit) {
        Extent downtime = worst.downtime();
        if (downtime.is(ExtentKind.UNTIL_REPAIR) || downtime.seconds() > limit) {
            return PromiseVerdict.VIOLATED;
        }
        return worst.end() == OutageEnd.MEASURED ? PromiseVerdict.HOLDS : PromiseVerdict.UNKNOWN;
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
                bound.map(Guarantees.Bound::source).orElse(""),
                false));
    }

    /** Records that last-writer-wins replication can overwrite the load's updates. A short run can have no such conflict by chance. */
    private void updates() {
        boolean updated = design.fit().scenario().workloads().stream()
                .flatMap(each -> each.transactions().stream())
                .anyMatch(PromiseFindings::readsAndWrites);
        if (updated && design.fit().architecture().family() == Family.ACTIVE_ACTIVE) {
            found.add(new PromiseResult(
                    design.name(),
                    SilentOverwrites.GUARANTEE,
                    null,
                    PromiseVerdict.NOT_PROMISED,
                    "the load reads rows and then writes them, and the last of two concurrent writers wins",
                    "",
                    false));
        }
    }

    /** Returns true if a transaction writes a row that it has read. Inserts and blind writes do not. */
    private static boolean readsAndWrites(TransactionSpec transaction) {
        if (transaction.script() == null) {
            return transaction.writes() > 0 && !transaction.blind();
        }
        return transaction.script().steps().stream()
                .flatMap(step -> step.rows().stream())
                .anyMatch(row -> row.verb().writes() && row.verb() != Verb.INSERT);
    }

    // ---- checks

    private void check(SafetyResult check) {
        PromiseVerdict verdict = switch (check.verdict()) {
            case OK -> PromiseVerdict.HOLDS;
            case VIOLATED -> PromiseVerdict.VIOLATED;
            case UNKNOWN -> PromiseVerdict.UNKNOWN;
            case NOT_PROMISED -> PromiseVerdict.NOT_PROMISED;
        };
        String observed = anomalies(check) + (check.expected() ? ", as expected" : "");
        boolean noViolation = check.anomalies().isEmpty();
        WorstCase worst = design.worst();
        boolean missing = worst.lost() + worst.unavailable() + worst.overwritten() > 0 || worst.allUnavailable();
        if (check.check().equals("durability") && missing && verdict != PromiseVerdict.VIOLATED) {
            // The check sees neither the runs that a verdict adds, nor a restore after the scenario's end.
            observed = HarmText.loss(design.harm());
            noViolation = false;
            boolean restored = worst.detail().restoredFromBackup()
                    || design.faults().stream().anyMatch(each -> each.mistake() != null);
            if (verdict == PromiseVerdict.HOLDS) {
                verdict = restored ? PromiseVerdict.NOT_PROMISED : PromiseVerdict.UNKNOWN;
            }
        }
        found.add(new PromiseResult(
                design.name(),
                check.check(),
                null,
                verdict,
                observed,
                verdict == PromiseVerdict.NOT_PROMISED ? "" : "the architecture's model",
                noViolation));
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
