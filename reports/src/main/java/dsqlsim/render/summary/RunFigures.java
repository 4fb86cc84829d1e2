package dsqlsim.render.summary;

import dsqlsim.diagnosis.BilledInstances;
import dsqlsim.render.document.Headline;
import dsqlsim.render.narrative.DataLoss;
import dsqlsim.render.narrative.DegradationLabel;
import dsqlsim.render.narrative.FaultWords;
import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.render.narrative.MistakeStory;
import dsqlsim.render.narrative.RowSize;
import dsqlsim.render.narrative.RunAsWritten;
import dsqlsim.render.narrative.WorstOutage;
import dsqlsim.report.CostRange;
import dsqlsim.report.Degradation;
import dsqlsim.report.Extent;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.ObservedOutages;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.report.ServiceReturn;
import dsqlsim.report.StateRank;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.report.WorkloadResult;
import dsqlsim.text.Figures;
import dsqlsim.words.Tone;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** The key figures of a run. Each is that of the worst workload and, with replications, of the worst run. */
public final class RunFigures {
    private static final List<Tone> TONES = List.of(Tone.BAD, Tone.UNSURE, Tone.GOOD);

    /** A smaller share of unfinished transactions is merely in flight. */
    private static final double BACKLOG_SHARE = 0.01;

    private final RunResult result;

    public RunFigures(RunResult result) {
        this.result = result;
    }

    public List<Headline> all() {
        return all(commit(), requests());
    }

    /** Returns the cards, with {@code latency} as that of the commit time, and {@code requests} as those of the unserved requests. */
    public List<Headline> all(Optional<Headline> latency, List<Headline> requests) {
        List<Headline> figures = recovery();
        StateCards.of(result).map(StateCards::aborts).ifPresent(figures::add);
        WorstOutage.ofRun(result)
                .filter(each -> each.result().faults().stream().noneMatch(each::isOutlastedBy))
                .flatMap(WorstOutage::degraded)
                .ifPresent(each -> figures.addAll(twoFigures(each)));
        availability().ifPresent(figures::add);
        figures.addAll(requests);
        latency.ifPresent(figures::add);
        ClockFigure.of(result).ifPresent(figures::add);
        if (result.cost() != null) {
            Double total = FigureOverRuns.highest(result, "cost", result.cost().total());
            String value = CostRange.of(result.cost().leastTotal(), total).text();
            String basis = RowSize.of(result)
                    .map(size -> result.cost().priceBasis() + ", " + size + " per row")
                    .orElse("at this load, " + result.cost().priceBasis());
            basis += BilledInstances.ofRange(result.cost())
                    .map(each -> "; " + each)
                    .orElse("");
            figures.add(new Headline("Monthly cost", "cost", value, basis, Tone.PLAIN));
        }
        return figures;
    }

    /** RTO and RPO for each type of disruption that has an objective, and for other types if they did harm. */
    public List<Headline> recovery() {
        Map<String, List<FaultResult>> groups = groups();
        List<Headline> figures = new ArrayList<>();
        groups.forEach((group, faults) -> figures.addAll(recovery(groups.size() == 1 ? null : group, faults)));
        return figures;
    }

    /** Returns the assumed timers that the rows of {@link #recovery} name. */
    List<DecidingTimers.PauseTimer> pauseTimers() {
        List<DecidingTimers.PauseTimer> timers = new ArrayList<>();
        groups().values()
                .forEach(faults -> DecidingTimers.ofPause(result, faults).ifPresent(timers::add));
        return timers;
    }

    /** The faults by type of disruption, or all in one group if none has an objective. */
    private Map<String, List<FaultResult>> groups() {
        Map<String, List<FaultResult>> groups = new LinkedHashMap<>();
        boolean judged = result.faults().stream().anyMatch(each -> each.objective() != null);
        for (FaultResult fault : result.faults()) {
            groups.computeIfAbsent(judged ? fault.disruption() : "", none -> new ArrayList<>())
                    .add(fault);
        }
        groups.values().removeIf(faults -> judged && objective(faults) == null && isHarmless(faults));
        return groups;
    }

    /** Returns the RTO and the RPO of one group. {@code group} is null if it is the only one. */
    private List<Headline> recovery(String group, List<FaultResult> faults) {
        Headline plain = group == null ? rtoOfRun(faults) : judgedRto("RTO (" + group + " faults)", faults);
        Headline marked = DecidingTimers.ofPause(result, faults)
                .map(each -> noting(plain, each.remark()))
                .orElse(plain);
        ConfirmationReport seeds = new ConfirmationReport(result);
        Headline rto = noting(
                noting(marked, seeds.range(LimitForm.RTO, faults)),
                range(faults).orElse(""));
        Headline rpo = noting(
                rpo(group == null ? "RPO (data loss)" : "RPO (" + group + " faults)", faults),
                seeds.range(LimitForm.RPO, faults));
        ObjectiveResult objective = objective(faults);
        return objective == null
                ? List.of(rto, rpo)
                : List.of(
                        rto.against(objective.rto(), VerdictRules.worst(faults, VerdictRules::rtoVerdict)),
                        rpo.against(objective.rpo(), VerdictRules.worst(faults, VerdictRules::rpoVerdict)));
    }

    /** Returns the ends of the range of the worst fault's RTO; empty without {@code --ranges}. */
    Optional<String> range(List<FaultResult> faults) {
        return WorstOutage.of(result, faults)
                .filter(worst -> !Double.isInfinite(worst.seconds()))
                .flatMap(worst -> FaultWords.ranged(worst.fault())
                        .map(time -> "range: " + time.range().text()
                                + RunAsWritten.whyDifferent(worst.fault())
                                        .map(why -> " for " + worst.fault().id() + " (" + why + ")")
                                        .orElse("")));
    }

    /** Returns the downtime of the run. If that alone would get another verdict, the note gives the figure that was judged. */
    private Headline rtoOfRun(List<FaultResult> faults) {
        Headline observed = new RunFigures(RunAsWritten.of(result)).rto("RTO (downtime)", ObservedOutages.of(faults));
        Headline judged = rto("", faults);
        Double limit = objective(faults) == null ? null : objective(faults).rto();
        boolean exceeds = WorstOutage.ofRun(result)
                .filter(each -> limit != null && each.seconds() > limit)
                .isPresent();
        return exceeds == faults.stream().anyMatch(WorstOutage::missesRto)
                        || judged.value().equals(observed.value())
                ? observed
                : noting(observed, "the verdict is on the worst fault's own RTO, " + judged.value());
    }

    /** Returns the figure that decides the verdict of some faults, with the reason if the run had another downtime. */
    private Headline judgedRto(String label, List<FaultResult> faults) {
        Headline figure = rto(label, faults);
        return WorstOutage.of(result, faults)
                .flatMap(each -> RunAsWritten.whyDifferent(each.fault()))
                .map(why -> noting(figure, why))
                .orElse(figure);
    }

    private static Headline noting(Headline figure, String remark) {
        String note = figure.note() + (figure.note().isEmpty() || remark.isEmpty() ? "" : "; ") + remark;
        return new Headline(figure.label(), figure.definition(), figure.value(), note, figure.tone());
    }

    /** Returns a line for each objective that is missed, or else for each that is not verified. */
    List<String> failedObjectives(boolean missed) {
        Map<String, List<FaultResult>> groups = groups();
        List<String> lines = new ArrayList<>();
        groups.forEach((group, faults) -> {
            List<Headline> figures = recovery(groups.size() == 1 ? null : group, faults);
            DataLoss loss = DataLoss.of(result, faults);
            String atRisk = loss.exposure() == null ? "" : " in this run, but " + loss.atRisk();
            Headline shown = figures.get(0);
            ConfirmationReport seeds = new ConfirmationReport(result);
            Optional<String> rtoSeeds = seeds.reason(LimitForm.RTO, faults);
            Optional<String> rpoSeeds = seeds.reason(LimitForm.RPO, faults);
            String judged = rto("", faults).value();
            addFailure(
                    lines,
                    shown,
                    rtoSeeds.map(each -> ", but " + each)
                            .orElse(judged.equals(shown.value()) ? "" : "; the worst fault's own RTO is " + judged),
                    faults.stream().map(each -> each.findings().whyUnverifiedBriefly()),
                    missed);
            Stream<String> lossReasons = faults.stream()
                    .map(FaultResult::findings)
                    .flatMap(each -> Stream.of(each.questions().whyLossCanGrow(), each.whyUnverifiedBriefly()));
            addFailure(
                    lines, figures.get(1), rpoSeeds.map(each -> ", but " + each).orElse(atRisk), lossReasons, missed);
        });
        return lines;
    }

    private static void addFailure(
            List<String> lines, Headline figure, String atRisk, Stream<String> reasons, boolean missed) {
        if (figure.status() == null
                || figure.status() == PassStatus.PASS
                || missed != (figure.status() == PassStatus.FAIL)) {
            return;
        }
        String unverified = reasons.filter(
                        each -> each != null && !figure.value().equals("unknown"))
                .findFirst()
                .map(each -> ", but " + each)
                .orElse("");
        lines.add("Objective " + (missed ? "missed" : "not verified") + ": " + figure.label() + " at most "
                + figure.objective() + ". Result: " + figure.value()
                + (missed || unverified.isEmpty() ? atRisk : unverified) + ".");
    }

    /** Faults of one type share their objective; null if they have none. */
    private static ObjectiveResult objective(List<FaultResult> faults) {
        return faults.stream()
                .map(FaultResult::objective)
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    private boolean isHarmless(List<FaultResult> faults) {
        return DataLoss.of(result, faults).isNone()
                && WorstOutage.of(result, faults).map(WorstOutage::seconds).orElse(0.0) == 0;
    }

    Headline rto(String label, List<FaultResult> faults) {
        if (WorstOutage.hadNoEffect(result, faults)) {
            return untested(label, "rto", faults);
        }
        Optional<WorstOutage> worst = WorstOutage.of(result, faults);
        Optional<FaultResult> unknown =
                faults.stream().filter(WorstOutage::isUnknown).findFirst();
        boolean missed = faults.stream()
                .anyMatch(each -> each.objective() != null && each.objective().rtoVerdict() == Verdict.MISSED);
        boolean open = unknown.isPresent() && !missed;
        if (worst.isEmpty()
                || (open
                        && (worst.get().seconds() == 0
                                || WorstOutage.isUnknown(worst.get().fault())))) {
            FaultResult fault = unknown.orElse(faults.get(0));
            return new Headline(
                    label,
                    "rto",
                    Extent.of(fault.downtime().seconds(), false).text(),
                    WorstOutage.reason(fault),
                    Tone.UNSURE);
        }
        if (Double.isFinite(worst.get().seconds())
                && faults.stream().anyMatch(each -> each.findings().rtoFrom() != null)) {
            Extent counted = faults.stream()
                    .map(FaultResult::downtime)
                    .reduce(Extent::max)
                    .orElseThrow();
            String note = "counted from the repair; " + worst.get().value() + " in all";
            return new Headline(label, "rto", counted.text(), note, tone(counted.seconds()));
        }
        boolean unknownElsewhere = !open
                && VerdictRules.worst(faults, VerdictRules::rtoVerdict) == Verdict.UNKNOWN
                && FigureOverRuns.isRepeated(result);
        boolean undecided =
                (open || (unknownElsewhere && result.run().estimate() == null)) && objective(faults) != null;
        String bound = (undecided || faults.stream().anyMatch(WorstOutage::isOpen))
                        && !Double.isInfinite(worst.get().seconds())
                        && Character.isDigit(worst.get().value().charAt(0))
                ? "at least "
                : "";
        return new Headline(
                label,
                "rto",
                bound + worst.get().value(),
                worst.get().note() + (unknownElsewhere ? "; unknown in some runs" : ""),
                worst.get().degraded().isPresent()
                        ? Tone.UNSURE
                        : tone(worst.get().seconds()));
    }

    /** Returns the two parts of an RTO that includes a degradation. */
    private static List<Headline> twoFigures(ServiceReturn service) {
        Degradation degradation = service.degradation();
        String length = degradation.ended() ? "for " + Figures.duration(degradation.seconds()) : "until the run ended";
        return List.of(
                new Headline(
                        "Service back after",
                        "rto",
                        Figures.duration(service.after()),
                        service.after() == 0 ? "it never stopped" : "",
                        Tone.PLAIN),
                new Headline(
                        "Degradation",
                        "rto",
                        Figures.coarseShare(degradation.shares().unserved()),
                        "of " + DegradationLabel.requests(degradation) + ", " + length + "; "
                                + DegradationLabel.cause(degradation),
                        Tone.UNSURE));
    }

    private static Headline untested(String label, String term, List<FaultResult> faults) {
        return new Headline(
                label,
                term,
                "not tested",
                (faults.size() == 1 ? "the fault" : "the faults") + " had no effect",
                Tone.UNSURE);
    }

    private static Tone tone(double outage) {
        return Double.isInfinite(outage) ? Tone.BAD : outage > 0 ? Tone.UNSURE : Tone.PLAIN;
    }

    private Headline rpo(String label, List<FaultResult> faults) {
        DataLoss loss = DataLoss.of(result, faults);
        if (loss.isNone() && WorstOutage.hadNoEffect(result, faults)) {
            return untested(label, "rpo", faults);
        }
        return new Headline(label, "rpo", loss.rpo(), loss.countsAndExposure(), loss.tone());
    }

    // ---- figures of workloads

    private Optional<Headline> availability() {
        String observed = result.faults().stream().anyMatch(WorstOutage::isUnknown) ? "; observed requests only" : "";
        return result.workloads().stream()
                .filter(each -> availability(result, each) != null)
                .min(Comparator.comparingDouble(each -> availability(result, each)))
                .map(each -> new Headline(
                        "Availability by time",
                        "availability",
                        Figures.share(availability(result, each)),
                        "over "
                                + Figures.duration(
                                        result.run().simulated() - result.run().warmup()) + where(each) + observed,
                        Tone.PLAIN));
    }

    /** The availability by time of a workload in its worst run; null without samples. */
    private static Double availability(RunResult result, WorkloadResult workload) {
        return FigureOverRuns.lowest(
                result, scalar(result, "availability-time", workload), workload.availabilityTime());
    }

    /** Returns the commit latency before and with the faults, or the one figure that the run has. */
    Optional<Headline> commit() {
        return CommitChange.card(result).or(() -> StateCards.of(result).flatMap(StateCards::commit));
    }

    /** Returns the failed requests, and the late ones if the result counts them. */
    public List<Headline> requests() {
        List<Headline> figures = new ArrayList<>();
        failed("Failed requests").ifPresent(figures::add);
        if (!figures.isEmpty()
                && result.workloads().stream()
                        .allMatch(each -> each.transactions().late() != null)
                && result.faults().stream().noneMatch(MistakeStory::servesWrongData)) {
            long late = FigureOverRuns.sum(result, each -> each.transactions().late());
            String note = (late == 0 ? "" : slowest(result).orElseGet(this::margin)) + FigureOverRuns.firstRun(result);
            figures.add(new Headline("Late requests", "transaction", Figures.count(late), note.strip(), Tone.PLAIN));
        }
        return figures;
    }

    /** Returns a clause on the slowest request; empty if none was late. */
    public static Optional<String> slowest(RunResult result) {
        return WorkloadFigures.slowest(result.workloads())
                .map(each -> (each.is(Extent.ExtentKind.MEASURED)
                                ? "the slowest took "
                                : "the slowest was still open after ")
                        + Figures.duration(each.seconds()));
    }

    /** Returns the least delay of a late request, for results before 0.10.0. Only an objective records it. */
    private String margin() {
        double least = result.faults().stream()
                .filter(each -> !FaultWords.isResponse(each))
                .mapToDouble(each -> each.objective() == null
                        ? 0
                        : StateRank.orZero(each.objective().within()))
                .min()
                .orElse(0);
        return least == 0 ? "" : "by over " + Figures.duration(least);
    }

    public Optional<Headline> failed(String label) {
        long offered = FigureOverRuns.sum(result, each -> each.transactions().offered());
        if (offered == 0) {
            return Optional.empty();
        }
        long failed = Math.round(FigureOverRuns.highest(result, "gave-up", (double)
                FigureOverRuns.sum(result, each -> each.transactions().gaveUp())));
        String note = (FigureOverRuns.isRepeated(result) ? "of about " : "of ")
                + Figures.count(offered)
                + ", after retries"
                + FigureOverRuns.find(result, "gave-up")
                        .map(each -> "; median " + Figures.value(each.p50(), "count"))
                        .orElse("")
                + unfinished(result);
        return Optional.of(new Headline(label, "transaction", Figures.count(failed), note, Tone.PLAIN));
    }

    /** A backlog at the end of the run would otherwise hide in a low count of failures. Empty without one. */
    private static String unfinished(RunResult result) {
        long open = FigureOverRuns.sum(result, each -> each.transactions().open());
        return hasBacklog(result) ? "; " + Figures.count(open) + " unfinished" + FigureOverRuns.firstRun(result) : "";
    }

    public static boolean hasBacklog(RunResult result) {
        long open = FigureOverRuns.sum(result, each -> each.transactions().open());
        return open
                > BACKLOG_SHARE
                        * FigureOverRuns.sum(result, each -> each.transactions().offered());
    }

    /** Returns the name of a workload's metric. A result with one workload lists it only without an argument. */
    static String scalar(RunResult result, String metric, WorkloadResult workload) {
        return result.workloads().size() == 1 ? metric : metric + "(" + workload.name() + ")";
    }

    private String where(WorkloadResult workload) {
        return result.workloads().size() > 1 ? " (workload " + workload.name() + ")" : "";
    }

    /** The key figures of a result: RTO, RPO, availability, failed transactions, abort rate, commit latency and cost. */
    public static List<Headline> headlines(RunResult result) {
        RunFigures figures = new RunFigures(result);
        return figures.all(
                StateCards.of(result).flatMap(StateCards::median),
                figures.failed("Failed transactions").stream().toList());
    }

    /** The colour of a result: that of its status, or of its worst figure if nothing was expected. */
    public static Tone tone(RunResult result) {
        PassStatus status = PassStatus.of(result);
        if (status != PassStatus.NO_OBJECTIVES) {
            return status.tone();
        }
        List<Tone> found = headlines(result).stream().map(Headline::tone).toList();
        return TONES.stream().filter(found::contains).findFirst().orElse(Tone.PLAIN);
    }
}
