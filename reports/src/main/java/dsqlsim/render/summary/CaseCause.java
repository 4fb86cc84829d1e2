package dsqlsim.render.summary;

import dsqlsim.diagnosis.AssumedWaits;
import dsqlsim.diagnosis.OutageCause;
import dsqlsim.diagnosis.PoolNotes;
import dsqlsim.render.narrative.FaultWords;
import dsqlsim.render.narrative.OutageParts;
import dsqlsim.render.narrative.PeriodTitle;
import dsqlsim.render.narrative.PhaseFigures;
import dsqlsim.render.narrative.Story;
import dsqlsim.render.narrative.WorstOutage;
import dsqlsim.render.summary.CaseWorkloads.WorkloadChange;
import dsqlsim.render.summary.CaseWorkloads.WorkloadState;
import dsqlsim.report.ClientRoute;
import dsqlsim.report.CostEstimate;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.Outages;
import dsqlsim.report.RunResult;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.report.WorstCase;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/** Explains each harm of a title. The limits that did not pass come first. */
final class CaseCause {
    /** A phase with a smaller share of its outage is left to the details. */
    private static final double LARGE_PHASE = 0.15;

    /** The outage of another region needs its own explanation if it is shorter than this share of the longest. */
    private static final double SHORTER_OUTAGE = 0.9;

    private static final double COMPARABLE_PHASE = 0.1;

    /** From this abort rate on, retries reach the 99th percentile. */
    private static final double NOTABLE_ABORTS = 0.01;

    private final DecidingCase chosen;
    private final RunResult run;

    CaseCause(DecidingCase chosen) {
        this.chosen = chosen;
        this.run = chosen.run();
    }

    String text() {
        Optional<String> older = new ConfirmationReport(chosen.result())
                .worstInWords()
                .map(each -> each.cause() == null ? "" : "With seed " + each.seed() + ": " + each.cause());
        if (older.isPresent()) {
            return older.get();
        }
        Set<String> sentences = new LinkedHashSet<>();
        Story.violations(run).stream()
                .limit(2)
                .forEach(each -> sentences.add("The check '" + each.check() + "' failed."
                        + (each.meaning() == null || each.meaning().isEmpty()
                                ? ""
                                : " It requires that " + each.meaning() + ".")));
        chosen.stated().stream().filter(LimitRow::isUnmet).forEach(each -> sentences.addAll(of(each)));
        sentences.addAll(outage());
        chosen.stated().stream()
                .filter(each -> !each.isUnmet() && each.used() > 0 && !each.is(MetricKind.LATENCY))
                .forEach(each -> sentences.addAll(of(each)));
        chosen.workloads().mostAborts().ifPresent(_ -> sentences.addAll(aborts()));
        chosen.workloads().mostSlowed().ifPresent(each -> sentences.addAll(slowdown(each)));
        return String.join(" ", sentences);
    }

    /** Explains each missed limit except an objective's RTO and RPO. It is empty if the outage explains them all. */
    List<String> ofMisses() {
        List<LimitRow> missed = chosen.stated().stream()
                .filter(each -> each.isMissed() && each.metric() != null)
                .filter(each -> each.id().kind() != LimitForm.RTO && each.id().kind() != LimitForm.RPO)
                .filter(each -> !of(each).isEmpty())
                .toList();
        return missed.stream().allMatch(each -> of(each).equals(outage()))
                ? List.of()
                : missed.stream()
                        .map(each -> each.figure().label() + ": " + String.join(" ", of(each)))
                        .toList();
    }

    private List<String> of(LimitRow row) {
        return switch (row.metric().kind()) {
            case DOWNTIME, UNCERTAIN_COMMITS, EVENTS -> outage();
            case AVAILABILITY, THROUGHPUT -> outage().isEmpty() ? unserved() : outage();
            case RECOVERY_STEP -> leaderChange();
            case DATA_LOSS -> dataLoss();
            case ABORTS -> aborts();
            case LATENCY -> latency(row);
            case COST -> cost();
            case INTERNAL_WAIT, ANOMALIES, CLUSTER_SIZE, SAFETY -> List.of();
        };
    }

    private List<String> outage() {
        Optional<WorstOutage> found = chosen.outage();
        if (found.isEmpty()) {
            return List.of();
        }
        WorstOutage outage = found.get();
        if (outage.fault().kind().equals("delete")) {
            return List.of("The scenario deletes the cluster.");
        }
        List<String> sentences = new ArrayList<>();
        RecoveryTime time = outage.time();
        if (outage.cause().isPresent()) {
            boolean assumed = AssumedParameters.namesWait(run, time);
            OutageCause cause = assumed ? OutageCause.withoutSetting(run, time) : OutageCause.of(run, time);
            List<String> faults = outage.causes().stream()
                    .map(PeriodTitle::described)
                    .distinct()
                    .toList();
            sentences.add((FaultWords.count(run) > 1
                            ? Words.capitalized(Words.listed(faults)) + ": " + cause.clause()
                            : cause.title())
                    + (assumed ? PoolNotes.refusals(run, time) : "") + ".");
        }
        PhaseFigures.longest(outage.fault(), time)
                .map(each -> "Longest phase" + outage.run() + ": " + each + "." + otherPhases(time))
                .or(() -> Optional.of("Phases" + (Outages.isOpen(outage.fault(), time) ? " so far: " : ": ")
                                + OutageParts.sum(time) + ".")
                        .filter(_ -> Outages.parts(time).size() > 1))
                .ifPresent(sentences::add);
        otherRegion(outage).ifPresent(sentences::add);
        sentences.addAll(new OutageReplays(chosen, outage).remedies());
        return sentences;
    }

    private static String otherPhases(RecoveryTime time) {
        List<String> large = Outages.parts(time).entrySet().stream()
                .filter(each -> !Outages.phase(time).is(each.getKey())
                        && each.getValue() >= LARGE_PHASE * PhaseFigures.total(time))
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .map(each -> PhaseFigures.label(each.getKey(), time) + " (" + Figures.duration(each.getValue()) + ")")
                .toList();
        return large.isEmpty() ? "" : " It also includes " + Words.listed(large) + ".";
    }

    /** Names the phases in which the outages of two regions differ most, if both ended and one is clearly shorter. */
    private static Optional<String> otherRegion(WorstOutage outage) {
        RecoveryTime longest = outage.time();
        return outage.fault().rto().stream()
                .filter(_ -> !Outages.isOpen(longest))
                .filter(each -> !each.region().equals(longest.region())
                        && each.operation().equals(longest.operation()))
                .filter(each ->
                        !each.parts().isEmpty() && WorstCase.outage(each) < SHORTER_OUTAGE * WorstCase.outage(longest))
                .max(Outages.BY_LENGTH)
                .flatMap(other -> excess(longest, other)
                        .map(phase -> Words.capitalized(Words.plural(longest.operation())) + " are down longer in "
                                + longest.region() + " than in " + other.region() + ", because "
                                + PhaseFigures.label(phase, longest) + " takes "
                                + Figures.duration(Outages.parts(longest).get(phase)) + " there."
                                + instead(phase, longest, other)));
    }

    /** Returns a space and a sentence on the phase that takes its place in the shorter outage; empty if that is negligible. */
    private static String instead(String phase, RecoveryTime longest, RecoveryTime other) {
        return (other.parts().containsKey(phase) ? Optional.of(phase) : excess(other, longest))
                .filter(each -> other.parts().get(each)
                        >= COMPARABLE_PHASE * Outages.parts(longest).get(phase))
                .map(each -> " In " + other.region() + ", " + PhaseFigures.label(each, other) + " takes only "
                        + Figures.duration(other.parts().get(each)) + ".")
                .orElse("");
    }

    /** Returns the phase by which one outage exceeds another the most. */
    private static Optional<String> excess(RecoveryTime one, RecoveryTime other) {
        ToDoubleFunction<String> excess =
                phase -> Outages.parts(one).get(phase) - Outages.parts(other).getOrDefault(phase, 0.0);
        return Outages.parts(one).keySet().stream()
                .filter(each -> excess.applyAsDouble(each) > 0)
                .max(Comparator.comparingDouble(excess));
    }

    private List<String> unserved() {
        boolean aborted = run.workloads().stream()
                .flatMap(each -> each.errors().stream())
                .filter(each -> each.transactions() > 0)
                .max(Comparator.comparingLong(each -> each.transactions()))
                .filter(each -> each.cause().equals("occ-data"))
                .isPresent();
        return aborted ? aborts() : List.of();
    }

    private List<String> leaderChange() {
        AssumedWaits pause = AssumedWaits.ofPause(run, run.failoverGaps());
        return AssumedWaits.longestFailover(run.failoverGaps()).stream()
                .flatMap(each -> each.waits() == null ? Stream.empty() : each.waits().stream())
                .max(Comparator.comparingDouble(each -> each.seconds()))
                .map(each -> List.of("The longest step of the change of leader is " + each.step() + ", with "
                        + Figures.duration(each.seconds()) + " of " + Figures.duration(pause.seconds()) + "."))
                .orElse(List.of());
    }

    private List<String> dataLoss() {
        return run.faults().stream()
                .filter(each -> chosen.fault() != null
                        && each.id().equals(chosen.fault().id()))
                .map(each -> each.findings().exposure())
                .filter(Objects::nonNull)
                .map(each -> "Data is at risk because " + each.because() + ".")
                .toList();
    }

    private List<String> cost() {
        return run.cost() == null
                ? List.of()
                : run.cost().items().stream()
                        .max(Comparator.comparingDouble(CostEstimate.Item::amount))
                        .map(each -> "The largest item of the cost is " + each.name() + ", with "
                                + Figures.value(each.amount(), "USD") + " a month.")
                        .stream()
                        .toList();
    }

    private List<String> aborts() {
        Optional<String> source = ContentionReport.cause(run);
        boolean ofOutage = chosen.outage()
                .filter(each -> Outages.phase(each.time()) == RecoveryPhase.CONTENTION)
                .isPresent();
        List<String> sentences =
                new ArrayList<>(ofOutage ? outage() : source.stream().toList());
        source.flatMap(_ -> ContentionReport.rowName(run)).ifPresent(sentences::add);
        chosen.workloads()
                .mostAborts()
                .filter(CaseCause::commitsAreSlower)
                .filter(_ -> source.isPresent())
                .ifPresent(each -> {
                    sentences.add(slowerCommits());
                    sentences.add("Slower commits overlap more often.");
                });
        return sentences;
    }

    /** Returns true if slower commits explain at least half of the rise of the mean latency. */
    private static boolean commitsAreSlower(WorkloadChange of) {
        WorkloadState before = of.before();
        WorkloadState after = of.after();
        return of.slowdown() > 0
                && before.commit().mean() != null
                && after.commit().mean() != null
                && 2 * (after.commit().mean() - before.commit().mean())
                        >= Math.min(
                                after.whole().p50() - before.whole().p50(),
                                after.whole().mean() - before.whole().mean());
    }

    /** A limit on latency is explained by the outage if the steady states meet it, and otherwise by the slowest of them. */
    private List<String> latency(LimitRow row) {
        List<String> scope = row.metric().arguments();
        Optional<WorkloadChange> slowest = chosen.workloads().changes().stream()
                .filter(each -> scope.isEmpty()
                        || scope.contains(each.workload().name())
                        || scope.contains(each.workload().region()))
                .filter(each -> each.last() != null && each.last().whole().mean() != null)
                .max(Comparator.comparingDouble(
                                (WorkloadChange each) -> chosen.workloads().isSlowed(each) ? each.slowdown() : 0)
                        .thenComparingDouble(each -> each.last().whole().p99()));
        boolean waited = row.isAboutFaults()
                && !outage().isEmpty()
                && row.value() != null
                && slowest.filter(each -> each.last().whole().max() >= row.value())
                        .isEmpty();
        if (waited) {
            List<String> sentences = new ArrayList<>(List.of("The slowest requests waited for the end of the outage."));
            sentences.addAll(outage());
            return sentences;
        }
        List<String> sentences = new ArrayList<>();
        slowest.ifPresent(each -> {
            boolean ofFault = row.isAboutFaults() && chosen.missedBefore(row).isEmpty() && each.after() != null;
            WorkloadState state = ofFault || each.before() == null ? each.last() : each.before();
            if (ofFault && each.slowdown() > 0) {
                sentences.addAll(slowdown(each));
            }
            if (sentences.isEmpty()
                    && state.commit().mean() != null
                    && state.whole().mean() != null) {
                sentences.add("The commit takes "
                        + Figures.duration(state.commit().mean()) + " of the mean transaction" + of(each)
                        + ", which takes " + Figures.duration(state.whole().mean()) + "."
                        + (isMultiRegionDsql() ? " Each commit waits for a second region." : ""));
            }
            if (state.abortRate() != null
                    && state.abortRate() >= NOTABLE_ABORTS
                    && row.metric().name() == MetricName.LATENCY_TRANSACTION) {
                sentences.add("Retries make the slowest ones longer, because " + WorkloadTable.abortRate(state)
                        + " of attempts abort.");
                sentences.addAll(aborts());
            }
        });
        return sentences;
    }

    private boolean isMultiRegionDsql() {
        return run.run().architecture().equals("dsql-multi-region");
    }

    private String of(WorkloadChange change) {
        return run.workloads().size() > 1 ? " of " + change.workload().name() : "";
    }

    private List<String> slowdown(WorkloadChange change) {
        Optional<String> before = region(change, change.before());
        Optional<String> after = region(change, change.after());
        if (before.isPresent() && after.isPresent() && !before.equals(after)) {
            return List.of("Transactions" + of(change) + " became slower, because they went to " + after.get()
                    + " instead of " + before.get() + ".");
        }
        if (commitsAreSlower(change)) {
            return List.of(slowerCommits());
        }
        if (change.hasMoreAborts()) {
            return List.of("Transactions" + of(change) + " became slower, because more of them were retried.");
        }
        boolean delays = chosen.fault() != null
                && List.of("impair", "slow", "disk", "clock")
                        .contains(chosen.fault().kind());
        return obstacle().filter(_ -> delays).map(each -> "Transactions wait for " + each + ".").stream()
                .toList();
    }

    /** Gives the figures of the limited workload, or else of the one whose commits slowed the most, so that the sentence stands once. */
    private String slowerCommits() {
        List<String> scope = chosen.deciding() == null
                ? List.of()
                : chosen.deciding().metric().arguments();
        WorkloadChange most = chosen.workloads().changes().stream()
                .filter(CaseCause::commitsAreSlower)
                .max(Comparator.comparing((WorkloadChange each) ->
                                scope.contains(each.workload().name()))
                        .thenComparingDouble(each -> each.after().commit().mean()
                                / each.before().commit().mean()))
                .orElseThrow();
        return obstacle().map(each -> "Commits wait for " + each + ", so the").orElse("The") + " mean commit" + of(most)
                + " took " + Figures.duration(most.after().commit().mean()) + " instead of "
                + Figures.duration(most.before().commit().mean()) + ".";
    }

    /** Returns what the case's fault puts in the way of a request; empty if its kind does not tell. */
    private Optional<String> obstacle() {
        boolean alone = FaultWords.count(run) == 1;
        return Optional.ofNullable(
                switch (alone && chosen.fault() != null ? chosen.fault().kind() : "") {
                    case "impair" -> "messages on the impaired links";
                    case "slow" -> "the slow nodes";
                    case "disk" -> "the faulty disks";
                    case "clock" -> "the wider error bound of the clocks";
                    case "region-outage", "partition" ->
                        isMultiRegionDsql() ? "a more distant region to complete their quorum" : null;
                    default -> null;
                });
    }

    /** Returns the region that served a workload for most of a period. */
    private Optional<String> region(WorkloadChange change, WorkloadState state) {
        return run.timeline().topology() == null
                ? Optional.empty()
                : run.timeline().topology().routes().stream()
                        .filter(each -> each.workload().equals(change.workload().name()) && !each.cut())
                        .filter(each -> each.from() < state.to() && each.to() > state.from())
                        .max(Comparator.comparingDouble(
                                each -> Math.min(each.to(), state.to()) - Math.max(each.from(), state.from())))
                        .map(ClientRoute::region);
    }
}
