package dsqlsim.render.summary;

import dsqlsim.render.narrative.DataLoss;
import dsqlsim.render.narrative.FaultClause;
import dsqlsim.render.narrative.FaultWords;
import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.render.narrative.MetricWords;
import dsqlsim.render.narrative.RunAsWritten;
import dsqlsim.render.narrative.VerdictDoubt;
import dsqlsim.render.narrative.WorstOutage;
import dsqlsim.report.Downtime;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultDetail.FailingLoad;
import dsqlsim.report.FaultResult;
import dsqlsim.report.OccurredFaults;
import dsqlsim.report.OutageWithoutFault;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.MetricPeriod;
import dsqlsim.vocabulary.MetricPeriod.PeriodType;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The title of a run: the limit that decided its verdict, and then its downtime, data loss and other harm. */
public final class Gist {

    private Gist() {}

    /** The kinds of event in a headline, from the worst. */
    private enum Harm {
        SAFETY_VIOLATION,
        LOST_COMMITS,
        TOTAL_OUTAGE,
        PARTIAL_OUTAGE,
        LIMITED_FIGURE,
        RISE,
        NONE;

        static Harm ofOutage(boolean total) {
            return total ? TOTAL_OUTAGE : PARTIAL_OUTAGE;
        }
    }

    /**
     * Some sentences on one event. The first can be a clause, which its fault then precedes.
     *
     * @param limit the limit whose figure and bound the clause states; null if it states none
     */
    private record HeadlinePart(
            Harm harm,
            @Nullable FaultResult fault,
            String clause,
            @Nullable LimitRow limit,
            String sentences) {
        HeadlinePart(Harm harm, String sentences) {
            this(harm, null, "", null, sentences);
        }

        boolean isUnmet() {
            return limit != null && limit.isUnmet();
        }
    }

    /** Returns a title such as {@code When us-east-2 failed, writes in us-east-1 were unavailable for 4 s (limit 30 s). No data was lost.} */
    public static String of(RunResult result) {
        return of(DecidingCase.of(result, List.of()));
    }

    static String of(DecidingCase chosen) {
        RunResult result = chosen.result();
        ConfirmationReport seeds = new ConfirmationReport(result);
        if (seeds.worstInWords().isPresent()) {
            return seeds.reversal();
        }
        RunResult run = chosen.run();
        boolean untested = WorstOutage.hadNoEffect(run, run.faults())
                && DataLoss.of(run, run.faults()).isNone();
        // The doubts of the stated runs count, unless further seeds have reversed their pass.
        RunResult doubted = seeds.reversed().isPresent() ? run : result;
        PassStatus status = PassStatus.of(result);
        return outcome(chosen, seeds.reversal())
                + seeds.tolerance()
                + (untested ? "" : RunCaveats.of(doubted, hasOtherRuns(result)) + VerdictDoubt.facts(result))
                + (status == PassStatus.NO_OBJECTIVES ? RunSentences.missingObjective(result) : "")
                + (status == PassStatus.UNKNOWN ? RunCaveats.remedy(doubted) : "");
    }

    /** Returns what happened in a run, without the doubts about its verdict. */
    public static String outcome(RunResult result) {
        return outcome(DecidingCase.of(result, List.of()), "");
    }

    /** {@code seeds} follows the limits that did not pass. */
    private static String outcome(DecidingCase chosen, String seeds) {
        List<HeadlinePart> all = harms(chosen);
        for (LimitRow row : figuresToState(chosen)) {
            if (all.stream()
                    .noneMatch(
                            each -> each.limit != null && (each.limit.equals(row) || isSameFigure(each.limit, row)))) {
                all.add(limited(chosen, row));
            }
        }
        all.addAll(rises(chosen));
        all.add(new HeadlinePart(Harm.NONE, testedElsewhere(chosen)));
        all.sort(Comparator.comparing((HeadlinePart each) -> !(each.isUnmet() && each.limit.equals(chosen.deciding())))
                .thenComparing(each -> !each.isUnmet())
                .thenComparing(HeadlinePart::harm));
        all.add(all.isEmpty() || !all.getFirst().isUnmet() ? all.size() : 1, new HeadlinePart(Harm.NONE, seeds));
        List<String> sentences = new ArrayList<>();
        String named = null;
        for (HeadlinePart part : all) {
            if (!part.clause.isEmpty()) {
                boolean opens = part.fault != null && !part.fault.id().equals(named);
                sentences.add((opens
                                ? FaultClause.opening(chosen.run(), part.fault) + ", " + part.clause
                                : Words.capitalized(part.clause))
                        + ".");
                named = opens ? part.fault.id() : named;
            }
            sentences.add(part.sentences.strip());
        }
        sentences.removeIf(String::isEmpty);
        return String.join(" ", sentences);
    }

    /** The sentences on outages and data say why such a limit is not verified. Its figure alone would read like a pass. */
    private static List<LimitRow> figuresToState(DecidingCase chosen) {
        return chosen.stated().stream()
                .filter(each ->
                        !each.isUnverified() || !(each.is(MetricKind.DOWNTIME) || each.is(MetricKind.DATA_LOSS)))
                .toList();
    }

    private static boolean isSameFigure(LimitRow one, LimitRow other) {
        return one.metric().kind() == other.metric().kind()
                && one.figure().value().equals(other.figure().value());
    }

    private static List<HeadlinePart> harms(DecidingCase chosen) {
        RunResult result = chosen.run();
        DataLoss loss = DataLoss.of(result, result.faults());
        boolean untested = WorstOutage.hadNoEffect(result, result.faults()) && loss.isNone();
        List<HeadlinePart> outages = result.faults().isEmpty() || untested ? List.of() : outages(chosen);
        List<HeadlinePart> all = new ArrayList<>(outages);
        LimitRow safety = chosen.limits().stream()
                .filter(each -> each.is(MetricKind.SAFETY) && each.limit() == null)
                .findFirst()
                .orElse(null);
        // A violation can also precede the faults, so several of them leave it without one.
        FaultResult only = result.faults().size() == 1 ? chosen.fault() : null;
        all.add(new HeadlinePart(Harm.SAFETY_VIOLATION, only, SafetyWords.violations(result), safety, ""));
        all.add(new HeadlinePart(
                harmWithoutFault(result),
                untested ? RunSentences.outageWithoutFault(result) : RunSentences.normalOperation(result)));
        all.add(new HeadlinePart(Harm.NONE, RunSentences.notCompleted(result)));
        if (untested) {
            all.add(new HeadlinePart(
                    Harm.NONE,
                    "No fault was tested" + (hasOtherRuns(chosen.result()) ? " in this run: " : ": ")
                            + result.faults().get(0).noEffect() + "."));
        } else {
            if (outages.isEmpty()) {
                all.add(
                        result.faults().isEmpty()
                                ? new HeadlinePart(Harm.NONE, RunSentences.withoutFaults(chosen))
                                : withoutOutage(chosen));
            }
            all.add(new HeadlinePart(Harm.NONE, ScalingReport.catchUp(result)));
        }
        String overwritten = RunSentences.overwrittenWithoutFault(result, !loss.destroysData());
        if (!loss.isNone() || !(untested || result.faults().isEmpty() || !overwritten.isEmpty())) {
            all.add(dataLoss(chosen, loss));
        }
        all.add(new HeadlinePart(Harm.LOST_COMMITS, overwritten));
        all.add(new HeadlinePart(Harm.LOST_COMMITS, SafetyWords.duplicates(chosen.result())));
        return all;
    }

    /** Says that a limit passes on the evidence of other seeds, if the shown run did not test its fault. */
    private static String testedElsewhere(DecidingCase chosen) {
        OccurredFaults occurred = new OccurredFaults(chosen.run().faults());
        return chosen.limits().stream()
                .filter(each -> each.limit() != null
                        && each.figure().status() == PassStatus.PASS
                        && hasOtherRuns(chosen.result()))
                .filter(each -> occurred.lacks(each.limit().limit())
                        || (each.fault() != null && each.fault().noEffect() != null))
                .map(_ -> "The pass rests on other seeds, in which a fault had an effect.")
                .filter(_ -> WorstOutage.hadNoEffect(chosen.run(), chosen.run().faults())
                        || chosen.run().faults().isEmpty())
                .findFirst()
                .orElse("");
    }

    private static boolean hasOtherRuns(RunResult result) {
        return FigureOverRuns.isRepeated(result)
                || (result.confirmation() != null && result.confirmation().runs() > 1);
    }

    /** The sentences on the data follow the figure of their limit, if the title states that limit. */
    private static HeadlinePart dataLoss(DecidingCase chosen, DataLoss loss) {
        Harm harm = loss.destroysData() ? Harm.LOST_COMMITS : Harm.NONE;
        return figuresToState(chosen).stream()
                .filter(each -> each.is(MetricKind.DATA_LOSS))
                .findFirst()
                .map(each -> limited(chosen, each))
                .map(each -> new HeadlinePart(harm, each.fault, each.clause, each.limit, besideLimit(each.limit, loss)))
                .orElseGet(() -> new HeadlinePart(harm, loss.sentences()));
    }

    /** A limit on the data at risk has already stated that figure. */
    private static String besideLimit(LimitRow row, DataLoss loss) {
        if (row.metric().name() != MetricName.DATA_AT_RISK || loss.exposure() == null || loss.grows()) {
            return loss.sentences();
        }
        return loss.isNone()
                ? "No data was lost in this run."
                : loss.withoutExposure().sentences();
    }

    /** States the figure and the bound of a limit. */
    private static HeadlinePart limited(DecidingCase chosen, LimitRow row) {
        RunResult run = chosen.run();
        MetricKey key = row.metric();
        boolean onlyLoss = key.name() == MetricName.DATA_AT_RISK
                && DataLoss.of(run, row.fault() == null ? run.faults() : List.of(row.fault()))
                                .exposure()
                        == null;
        MetricKey named = onlyLoss ? key.named(MetricName.RPO, null) : key;
        boolean ofFault = row.fault() != null && key.period().is(PeriodType.DURING);
        String name = MetricWords.name(run, named.in(ofFault ? MetricPeriod.WHOLE : key.period()))
                + (ExpectationFigure.coversAllWorkloads(run, key) ? " of all workloads" : "")
                + (ExpectationFigure.coversWholeRun(run, key) ? " over the whole run" : "");
        String figure = row.figure().value();
        String clause = row.isUnverified() && row.value() == null
                ? "the " + name + " is unknown" + row.against()
                : "the " + name + " was " + (figure.isEmpty() ? "unknown" : figure) + row.against()
                        + (row.isUnverified() ? ", which is not yet verified" : "");
        FaultResult fault = !row.isAboutFaults()
                ? null
                : row.fault() != null ? row.fault() : run.faults().size() == 1 ? chosen.fault() : null;
        return new HeadlinePart(Harm.LIMITED_FIGURE, fault, clause, row, withoutFault(chosen, row));
    }

    /** A fault must not take the blame for a limit that normal operation misses too. */
    private static String withoutFault(DecidingCase chosen, LimitRow row) {
        return chosen.missedBefore(row)
                .map(each -> "That limit is missed without the fault too: before it, the figure was "
                        + (chosen.run().workloads().size() > 1
                                        && row.metric().arguments().isEmpty()
                                ? "at least "
                                : "") + Figures.value(each, row.limit().unit()) + ".")
                .orElse("");
    }

    /** States the largest notable rise of an abort rate, and of a latency. */
    private static List<HeadlinePart> rises(DecidingCase chosen) {
        boolean several = chosen.run().workloads().size() > 1;
        List<HeadlinePart> parts = new ArrayList<>();
        chosen.workloads()
                .mostAborts()
                .ifPresent(each -> parts.add(new HeadlinePart(
                        Harm.RISE,
                        chosen.fault(),
                        "the abort rate" + (several ? " of " + each.workload().name() : "") + " rose from "
                                + WorkloadTable.abortRate(each.before()) + " to "
                                + WorkloadTable.abortRate(each.after()),
                        null,
                        "")));
        chosen.workloads()
                .mostSlowed()
                .ifPresent(each -> parts.add(new HeadlinePart(
                        Harm.RISE,
                        chosen.fault(),
                        "the mean "
                                + (chosen.workloads().followsPhase()
                                        ? "transaction"
                                        : WorkloadTable.operation(each.workload()))
                                + (several ? " of " + each.workload().name() : "") + " took "
                                + Figures.duration(each.after().whole().mean()) + " instead of "
                                + Figures.duration(each.before().whole().mean()),
                        null,
                        "")));
        return parts;
    }

    private static Harm harmWithoutFault(RunResult result) {
        return Harm.ofOutage(RunSentences.createdAt(result).isPresent()
                || FailingLoad.of(result)
                        .filter(each -> each.unserved() >= Downtime.NEARLY_ALL)
                        .isPresent()
                || OutageWithoutFault.worst(result)
                        .filter(each -> each.outageWithoutFault().unserved() >= Downtime.NEARLY_ALL)
                        .isPresent());
    }

    private static List<HeadlinePart> outages(DecidingCase chosen) {
        RunResult result = chosen.run();
        List<HeadlinePart> parts = new ArrayList<>();
        Optional<WorstOutage> worst = WorstOutage.ofRun(result).filter(each -> each.seconds() > 0);
        worst.ifPresent(longest -> {
            Optional<WorstOutage> missed = shorterMiss(result, longest);
            missed.ifPresent(each -> parts.add(outage(chosen, each, "")));
            // A longer degradation must not hide that the service stopped.
            Optional<WorstOutage> stop = longest.isTotal() ? Optional.empty() : longest.longestStop();
            stop = stop.filter(each -> !each.time().equals(longest.time())
                    && missed.filter(other ->
                                    other.fault().id().equals(each.fault().id()))
                            .isEmpty());
            stop.ifPresent(each -> parts.add(outage(chosen, each, "")));
            Optional<String> told = stop.filter(each -> each.fault().equals(longest.fault()))
                    .map(each -> each.time().operation());
            String others = Stream.of("write", "read")
                    .filter(each -> !told.equals(Optional.of(each)))
                    .map(longest::other)
                    .collect(Collectors.joining());
            parts.add(outage(chosen, longest, others));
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
                        unknownRto(chosen, fault)));
        return parts;
    }

    /** If the run ended during the outage, the clause names its requests and its length so far. */
    private static HeadlinePart unknownRto(DecidingCase chosen, FaultResult fault) {
        LimitRow limit = chosen.downtimeLimit(fault).orElse(null);
        String against = limit == null ? "" : limit.against();
        String reason = ": " + WorstOutage.reason(fault);
        Harm harm = Harm.ofOutage(fault.rto().stream().anyMatch(WorstOutage::stopsService));
        return WorstOutage.explained(chosen.run())
                .filter(each -> each.fault().equals(fault) && Double.isInfinite(each.seconds()))
                .filter(_ -> fault.downtime().is(ExtentKind.AT_LEAST))
                .map(each -> each.atLeast(fault.downtime()) + against)
                .map(clause -> new HeadlinePart(harm, fault, clause, limit, "The RTO is unknown" + reason + "."))
                .orElseGet(() -> new HeadlinePart(harm, fault, "the RTO is unknown" + against + reason, limit, ""));
    }

    /** An outage states its limit only if that limit judges the same length. */
    private static HeadlinePart outage(DecidingCase chosen, WorstOutage outage, String others) {
        FaultResult judged = RunAsWritten.sameFault(chosen.run(), outage.fault());
        LimitRow limit = chosen.downtimeLimit(judged)
                .filter(_ -> !WorstOutage.isUnknown(judged) && judged.findings().rtoFrom() == null)
                .filter(each -> Double.isInfinite(outage.seconds())
                        ? !judged.downtime().is(ExtentKind.MEASURED)
                        : each.value() != null
                                && Figures.duration(each.value()).equals(Figures.duration(outage.seconds())))
                .orElse(null);
        String repair = PassCondition.waitsForRepair(judged) && outage.isTotal() && (limit == null || limit.isUnmet())
                ? " The outage lasted at least as long as the fault."
                : "";
        return new HeadlinePart(
                Harm.ofOutage(outage.isTotal()),
                judged,
                outage.clause(limit == null ? "" : limit.limitText()),
                limit,
                outage.remarks() + others + repair);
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

    private static HeadlinePart withoutOutage(DecidingCase chosen) {
        RunResult result = chosen.run();
        if (FailingLoad.of(result).isPresent()) {
            return new HeadlinePart(Harm.NONE, "The RTO cannot be verified at this load.");
        }
        String rest = RunSentences.unserved(result) + RunSentences.pause(result) + RunSentences.schemaConflicts(result);
        Optional<String> degraded = RunSentences.degraded(result);
        if (degraded.isPresent()) {
            return new HeadlinePart(Harm.NONE, chosen.fault(), "there was no outage", null, degraded.get() + rest);
        }
        if (!RunSentences.normalOperation(result).isEmpty()) {
            return new HeadlinePart(Harm.NONE, "No fault caused a further outage." + rest);
        }
        LimitRow limit = Optional.ofNullable(chosen.fault())
                .flatMap(chosen::downtimeLimit)
                .filter(each -> !each.isUnmet())
                .orElse(null);
        boolean several = FaultWords.count(result) > 1;
        return several
                ? new HeadlinePart(Harm.NONE, "No fault caused an outage." + rest)
                : new HeadlinePart(
                        Harm.NONE,
                        chosen.fault(),
                        "there was no outage" + (limit == null ? "" : limit.against()),
                        limit,
                        rest);
    }

    /** The main unpublished assumption behind the longest outage or pause, with the range of the RTO if {@code --ranges} computed it. */
    public static Optional<String> certainty(RunResult result) {
        return WorstOutage.explained(result)
                .flatMap(worst -> FaultWords.range(result, RunAsWritten.sameFault(result, worst.fault())))
                .or(() -> AssumedParameters.first(result, AssumedParameters.ofHeadline(result)));
    }

    /** One line for each safety check, objective and expectation that failed or could not be judged; empty if the run passed. */
    public static List<String> failures(RunResult result) {
        return VerdictReasons.of(result);
    }
}
