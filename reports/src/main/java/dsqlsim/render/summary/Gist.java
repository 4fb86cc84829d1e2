package dsqlsim.render.summary;

import dsqlsim.diagnosis.AssumedWaits;
import dsqlsim.diagnosis.FaultCategory;
import dsqlsim.render.document.Headline;
import dsqlsim.render.narrative.DataLoss;
import dsqlsim.render.narrative.ErrorTable;
import dsqlsim.render.narrative.FaultWords;
import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.render.narrative.PeriodTitle;
import dsqlsim.render.narrative.RunAsWritten;
import dsqlsim.render.narrative.Story;
import dsqlsim.render.narrative.VerdictDoubt;
import dsqlsim.render.narrative.WorstOutage;
import dsqlsim.report.Confirmation.ConfirmedLimit;
import dsqlsim.report.Downtime;
import dsqlsim.report.FaultDetail.FailingLoad;
import dsqlsim.report.FaultResult;
import dsqlsim.report.ObservedOutages;
import dsqlsim.report.OutageWithoutFault;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.report.SafetyResult;
import dsqlsim.report.SafetyResult.SafetyVerdict;
import dsqlsim.report.Verdict;
import dsqlsim.report.WorkloadResult;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The outcome of a run in a few sentences: downtime, data loss and safety violations. */
public final class Gist {
    /** An outage that outlasts the creation of a cluster by this much has another cause. */
    private static final double RECONNECT_SECONDS = 10;

    private Gist() {}

    /** The kinds of event in a headline, from the worst. */
    private enum Harm {
        SAFETY_VIOLATION,
        LOST_COMMITS,
        TOTAL_OUTAGE,
        PARTIAL_OUTAGE,
        NONE;

        static Harm ofOutage(boolean total) {
            return total ? TOTAL_OUTAGE : PARTIAL_OUTAGE;
        }
    }

    /** Some sentences on one event; empty if it did not happen. */
    private record HeadlinePart(Harm harm, String text) {}

    /** Begins with the worst event, such as {@code Writes in us-east-1 were unavailable for 4.14 s. No data was lost.} */
    public static String of(RunResult result) {
        ConfirmationReport seeds = new ConfirmationReport(result);
        Optional<ConfirmedLimit> reversed = seeds.reversed();
        if (reversed.isPresent()) {
            return seeds.headline(reversed.get(), outcome(result));
        }
        boolean untested = WorstOutage.hadNoEffect(result, result.faults())
                && DataLoss.of(result, result.faults()).isNone();
        return outcome(result)
                + seeds.tolerance()
                + (untested ? "" : RunCaveats.of(result) + VerdictDoubt.sentence(result));
    }

    /** Returns what happened in a run, without the doubts about its verdict. */
    public static String outcome(RunResult result) {
        DataLoss loss = DataLoss.of(result, result.faults());
        boolean untested = WorstOutage.hadNoEffect(result, result.faults()) && loss.isNone();
        List<HeadlinePart> outages = result.faults().isEmpty() || untested ? List.of() : outages(result);
        List<HeadlinePart> all = new ArrayList<>(outages);
        all.add(new HeadlinePart(Harm.SAFETY_VIOLATION, SafetyWords.violations(result)));
        all.add(new HeadlinePart(
                harmWithoutFault(result), untested ? outageWithoutFault(result) : normalOperation(result)));
        all.add(new HeadlinePart(Harm.NONE, notCompleted(result)));
        if (untested) {
            all.add(new HeadlinePart(
                    Harm.NONE, "No fault was tested: " + result.faults().get(0).noEffect() + "."));
        } else {
            if (outages.isEmpty()) {
                all.add(new HeadlinePart(
                        Harm.NONE, result.faults().isEmpty() ? withoutFaults(result) : withoutOutage(result)));
            }
            all.add(new HeadlinePart(Harm.NONE, ScalingReport.catchUp(result)));
        }
        String overwritten = overwrittenWithoutFault(result, !loss.destroysData());
        if (!loss.isNone() || !(untested || result.faults().isEmpty() || !overwritten.isEmpty())) {
            all.add(new HeadlinePart(loss.destroysData() ? Harm.LOST_COMMITS : Harm.NONE, loss.sentences()));
        }
        all.add(new HeadlinePart(Harm.LOST_COMMITS, overwritten));
        all.add(new HeadlinePart(Harm.LOST_COMMITS, SafetyWords.duplicates(result)));
        return all.stream()
                .sorted(Comparator.comparing(HeadlinePart::harm))
                .map(each -> each.text().strip())
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining(" "));
    }

    private static Harm harmWithoutFault(RunResult result) {
        return Harm.ofOutage(createdAt(result).isPresent()
                || FailingLoad.of(result)
                        .filter(each -> each.unserved() >= Downtime.NEARLY_ALL)
                        .isPresent()
                || OutageWithoutFault.worst(result)
                        .filter(each -> each.outageWithoutFault().unserved() >= Downtime.NEARLY_ALL)
                        .isPresent());
    }

    /** Returns a sentence on the first operation that was rejected or rolled back, followed by a space; empty without one. */
    private static String notCompleted(RunResult result) {
        List<String> clauses = new ArrayList<>();
        result.faults().stream()
                .map(each -> each.findings().notCompleted())
                .filter(Objects::nonNull)
                .forEach(clauses::add);
        boolean stated = result.faults().stream()
                .anyMatch(FaultCategory::wasRejected); // Older files state it as the reason of an unknown RTO.
        for (SystemEvent event : result.events()) {
            if (clauses.isEmpty() && !stated && event.type().equals(EventTypes.OPERATION_REFUSED)) {
                clauses.add(event.subject() + " at " + Figures.moment(event.at()) + " was rejected: " + event.detail());
            }
        }
        if (clauses.isEmpty()) {
            return "";
        }
        String others = clauses.size() == 1
                ? ""
                : Figures.counted(clauses.size() - 1, "more operation") + " did not complete. ";
        return Words.capitalized(clauses.get(0)) + FigureOverRuns.firstRun(result) + ". " + others;
    }

    /** Writes can also be overwritten in normal operation. These do not count towards the RPO of a fault. */
    private static String overwrittenWithoutFault(RunResult result, boolean onlyLoss) {
        long others = result.overwritten()
                - DataLoss.of(FigureOverRuns.first(result), result.faults()).overwritten();
        String count = onlyLoss
                ? Figures.counted(others, "acknowledged write")
                : "Another " + Figures.counted(others, "write");
        return others <= 0
                ? ""
                : " " + count + (others == 1 ? " was" : " were") + " silently overwritten in normal operation"
                        + FigureOverRuns.firstRun(result) + ".";
    }

    /** Returns the sentences on a load that fails without faults, followed by a space; empty if it is served. */
    private static String normalOperation(RunResult result) {
        Optional<Double> created = createdAt(result);
        if (created.isPresent()) {
            return "The scenario creates the cluster, which served no request until it became active at "
                    + Figures.duration(created.get()) + ". ";
        }
        Optional<String> failingBefore = result.faults().stream()
                .map(FaultResult::failingBefore)
                .filter(Objects::nonNull)
                .findFirst()
                .map(share -> Figures.coarseShare(share)
                        + " of a workload's reads or writes were already failing before the fault"
                        + FigureOverRuns.firstRun(result) + ". ");
        return FailingLoad.of(result)
                .map(each -> each.sentences() + " " + outageWithoutFault(result))
                .orElseGet(() -> outageWithoutFault(result) + failingBefore.orElse(""));
    }

    /** Returns the time at which a new cluster became active, if the wait for it explains the failures without a fault. */
    private static Optional<Double> createdAt(RunResult result) {
        List<SystemEvent> states = result.events().stream()
                .filter(each -> each.type().equals(EventTypes.CLUSTER_STATE))
                .toList();
        if (states.stream().noneMatch(each -> "CREATING".equals(each.detail()))
                || FailingLoad.of(result)
                        .filter(each -> !"other".equals(each.cause()))
                        .isPresent()) {
            return Optional.empty();
        }
        return states.stream()
                .filter(each -> "ACTIVE".equals(each.detail()))
                .map(SystemEvent::at)
                .findFirst()
                .filter(at -> OutageWithoutFault.worst(result)
                        .map(WorkloadResult::outageWithoutFault)
                        .filter(each -> each.recovered()
                                && each.from() < at
                                && each.from() + each.seconds() < at + RECONNECT_SECONDS)
                        .isPresent());
    }

    /** The same, split into sentences. */
    public static List<String> sentences(RunResult result) {
        return Words.split(of(result));
    }

    private static String withoutFaults(RunResult result) {
        long offered = FigureOverRuns.sum(result, each -> each.transactions().offered());
        if (offered == 0) {
            return "No transaction was sent.";
        }
        long succeeded = FigureOverRuns.sum(result, each -> each.transactions().succeeded());
        long aborted =
                FigureOverRuns.sum(result, each -> each.attempts().aborted().total());
        long committed = FigureOverRuns.sum(result, each -> each.attempts().committed());
        long open = FigureOverRuns.sum(result, each -> each.transactions().open());
        String unfinished = open == 0
                ? ""
                : " " + Figures.count(open)
                        + (RunFigures.hasBacklog(result) ? " had not finished" : were(open) + " in flight")
                        + " at the end.";
        if (open == offered) {
            return "No transaction finished" + FigureOverRuns.firstRun(result) + ". No fault was injected.";
        }
        return Figures.count(succeeded) + " of " + Figures.count(offered) + " transactions succeeded"
                + (aborted == 0
                        ? ""
                        : ", and " + Figures.share((double) aborted / (aborted + committed), aborted + committed)
                                + " of attempts aborted")
                + FigureOverRuns.firstRun(result) + "."
                + (late(result) == 0 ? "" : " " + Figures.count(late(result)) + were(late(result)) + " late.")
                + unfinished + " No fault was injected.";
    }

    private static List<HeadlinePart> outages(RunResult result) {
        List<HeadlinePart> parts = new ArrayList<>();
        Optional<WorstOutage> worst = WorstOutage.ofRun(result).filter(each -> each.seconds() > 0);
        worst.ifPresent(longest -> {
            Optional<WorstOutage> missed = shorterMiss(result, longest);
            missed.ifPresent(each -> parts.add(
                    new HeadlinePart(Harm.ofOutage(each.isTotal()), ofFault(result, each, true) + each.sentence())));
            // A longer degradation must not hide that the service stopped.
            Optional<WorstOutage> stop = longest.isTotal() ? Optional.empty() : longest.longestStop();
            stop = stop.filter(each -> !each.time().equals(longest.time())
                    && missed.filter(other ->
                                    other.fault().id().equals(each.fault().id()))
                            .isEmpty());
            stop.ifPresent(each ->
                    parts.add(new HeadlinePart(Harm.TOTAL_OUTAGE, ofFault(result, each, true) + each.sentence())));
            Optional<String> told = stop.filter(each -> each.fault().equals(longest.fault()))
                    .map(each -> each.time().operation());
            String others = Stream.of("write", "read")
                    .filter(each -> !told.equals(Optional.of(each)))
                    .map(longest::other)
                    .collect(Collectors.joining());
            parts.add(new HeadlinePart(
                    Harm.ofOutage(longest.isTotal()),
                    ofFault(
                                    result,
                                    longest,
                                    missed.isPresent()
                                            || (longest.degraded().isPresent() && !longest.mayStopForAnotherFault()))
                            + longest.sentence()
                            + others));
        });
        result.faults().stream()
                .filter(each -> WorstOutage.isUnknown(each)
                        && each.findings().failingLoad() == null
                        && !WorstOutage.reason(each).equals(each.findings().notCompleted()))
                .findFirst()
                .ifPresent(fault -> parts.add(
                        worst.filter(each -> !WorstOutage.isUnknown(each.fault()))
                                        .isPresent()
                                ? parts.size()
                                : 0,
                        new HeadlinePart(
                                Harm.ofOutage(fault.rto().stream().anyMatch(WorstOutage::stopsService)),
                                "The RTO"
                                        + (result.faults().size() > 1 ? " of the " + PeriodTitle.described(fault) : "")
                                        + " is unknown: " + WorstOutage.reason(fault) + ".")));
        return parts;
    }

    /** Returns the longest outage that misses its objective, if no fault of the run's longest outage does. */
    private static Optional<WorstOutage> shorterMiss(RunResult result, WorstOutage longest) {
        List<FaultResult> missed =
                result.faults().stream().filter(WorstOutage::missesRto).toList();
        List<String> told = longest.causes().stream().map(FaultResult::id).toList();
        return missed.stream().anyMatch(each -> told.contains(each.id()))
                ? Optional.empty()
                : WorstOutage.of(result, missed).filter(each -> each.seconds() > 0);
    }

    private static String withoutOutage(RunResult result) {
        if (FailingLoad.of(result).isPresent()) {
            return "The RTO cannot be verified at this load.";
        }
        String none = normalOperation(result).isEmpty() ? "There was no outage" : "No fault caused a further outage";
        return degraded(result).orElse(none + ".")
                + unserved(result)
                + CommitChange.doubled(result)
                + pause(result)
                + schemaConflicts(result);
    }

    /** Returns the title of an outage's fault if the run has several, and the sentence alone would not tell them apart. */
    private static String ofFault(RunResult result, WorstOutage outage, boolean ambiguous) {
        boolean several = result.faults().stream()
                        .filter(each -> !FaultWords.isResponse(each))
                        .count()
                > 1;
        return several && ambiguous ? FaultWords.title(outage.fault()) + ": " : "";
    }

    /** Returns a space and a sentence on the failed and the late requests. Older files do not count the late ones. */
    private static String unserved(RunResult result) {
        long offered = FigureOverRuns.sum(result, each -> each.transactions().offered());
        long failed = FigureOverRuns.sum(result, each -> each.transactions().gaveUp());
        long late = late(result);
        boolean counted =
                result.workloads().stream().allMatch(each -> each.transactions().late() != null);
        return offered == 0
                ? ""
                : " Of " + Figures.counted(offered, "request") + FigureOverRuns.firstRun(result) + ", "
                        + (failed == 0 ? "none" : Figures.count(failed)) + " failed"
                        + (!counted
                                ? ""
                                : late == 0
                                        ? " and none was late"
                                        : " and " + Figures.count(late) + were(late) + " late")
                        + RunFigures.slowest(result)
                                .map(each -> "; " + each.replace("slowest", "slowest late one"))
                                .orElse("")
                        + ".";
    }

    private static long late(RunResult result) {
        return FigureOverRuns.sum(
                result, each -> Objects.requireNonNullElse(each.transactions().late(), 0L));
    }

    private static String were(long count) {
        return count == 1 ? " was" : " were";
    }

    /** Returns a space and a sentence on the longest failover; empty without one. Under a light load, a first commit can come late. */
    private static String pause(RunResult result) {
        return AssumedWaits.longestFailover(result.failoverGaps())
                .map(each -> (each.pause() != null || each.gap() < 1
                                ? " The longest pause of commits for a new leader was "
                                : " A new leader's first commit came after ")
                        + Figures.duration(AssumedWaits.length(each)) + FigureOverRuns.firstRun(result) + ".")
                .orElse("");
    }

    /** A schema change causes errors but seldom an outage, so the errors are the outcome. */
    private static String schemaConflicts(RunResult result) {
        if (result.faults().stream().noneMatch(each -> each.kind().equals("schema-change"))) {
            return "";
        }
        return ErrorTable.errors(result).stream()
                .filter(each -> each.cause().equals("occ-catalog"))
                .findFirst()
                .map(each -> " Schema changes aborted " + Figures.counted(each.attempts(), "attempt") + " (OC001), and "
                        + (each.transactions() == 0
                                ? "no transaction"
                                : Figures.counted(each.transactions(), "transaction"))
                        + " failed" + FigureOverRuns.firstRun(result) + ".")
                .orElse("");
    }

    /** The longest partial failure that stayed within the tolerated share. */
    private static Optional<String> degraded(RunResult result) {
        List<WorstOutage> all = new ArrayList<>();
        ObservedOutages.of(result.faults()).forEach(fault -> all.addAll(WorstOutage.degraded(result, fault)));
        return all.stream()
                .max(Comparator.comparingDouble(WorstOutage::seconds))
                .map(each -> each.sentence() + " This is within the tolerated share and does not count as an outage"
                        + FigureOverRuns.firstRun(result) + ".");
    }

    /** A sentence on the longest such outage of a run, followed by a space; empty without one. */
    private static String outageWithoutFault(RunResult result) {
        return OutageWithoutFault.worst(result)
                .map(each -> outageWithoutFault(result, each))
                .orElse("");
    }

    private static String outageWithoutFault(RunResult result, WorkloadResult workload) {
        OutageWithoutFault outage = workload.outageWithoutFault();
        String until = result.faults().isEmpty() ? ", until the run ended" : ", until the first fault";
        return Figures.coarseShare(outage.unserved()) + " of transactions in " + workload.region() + " (workload "
                + workload.name()
                + ") failed or stalled without a fault for " + Figures.duration(outage.seconds())
                + (outage.recovered() ? "" : until)
                + FigureOverRuns.firstRun(result) + ". ";
    }

    /** The main unpublished assumption behind the longest outage or pause, with the range of the RTO if {@code --ranges} computed it. */
    public static Optional<String> certainty(RunResult result) {
        return WorstOutage.explained(result)
                .flatMap(worst -> FaultWords.range(result, RunAsWritten.sameFault(result, worst.fault())))
                .or(() -> AssumedParameters.first(result, AssumedParameters.ofHeadline(result)));
    }

    /** The counts behind the status: {@code Objectives 2/2, expectations 6/6, safety checks 12/12 passed.} */
    public static String verdict(RunResult result) {
        List<String> parts = new ArrayList<>();
        List<PassStatus> objectives = new RunFigures(result)
                .recovery().stream()
                        .map(Headline::status)
                        .filter(Objects::nonNull)
                        .toList();
        add(
                parts,
                "objectives",
                objectives.stream().filter(each -> each == PassStatus.PASS).count(),
                objectives.size());
        add(
                parts,
                "expectations",
                Story.expectations(result, Verdict.MET),
                result.expectations().size());
        List<SafetyResult> checks = result.safety().stream()
                .filter(check -> check.verdict() != SafetyVerdict.NOT_PROMISED && !check.idle())
                .toList();
        add(
                parts,
                "safety checks",
                checks.stream()
                        .filter(check -> check.verdict() == SafetyVerdict.OK)
                        .count(),
                checks.size());
        long expected = checks.stream().filter(SafetyResult::expected).count();
        String passed = parts.isEmpty()
                ? ""
                : "Passed: " + String.join(", ", parts)
                        + (expected == 0 ? "" : " (" + Figures.counted(expected, "expected violation") + ")") + ".";
        return PassStatus.of(result) == PassStatus.NO_OBJECTIVES
                ? ("No objective or expectation applies to this run. " + passed).strip()
                : passed;
    }

    private static void add(List<String> parts, String what, long passed, long all) {
        if (all > 0) {
            parts.add(what + " " + passed + "/" + all);
        }
    }

    /** One line for each safety check, objective and expectation that failed or could not be judged; empty if the run passed. */
    public static List<String> failures(RunResult result) {
        return VerdictReasons.of(result);
    }
}
