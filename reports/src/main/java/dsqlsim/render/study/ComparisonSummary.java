package dsqlsim.render.study;

import dsqlsim.render.narrative.DataLoss;
import dsqlsim.render.narrative.DatabaseName;
import dsqlsim.render.narrative.DegradationLabel;
import dsqlsim.render.narrative.FailureTitles;
import dsqlsim.render.narrative.FaultWords;
import dsqlsim.render.narrative.FigureOverRuns;
import dsqlsim.render.narrative.Story;
import dsqlsim.report.Comparison;
import dsqlsim.report.Degradation;
import dsqlsim.report.DuplicateCommits;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryRange;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.Replications.Scalar;
import dsqlsim.report.RpoExposure;
import dsqlsim.report.RunAccount;
import dsqlsim.report.RunAccount.RunEffect;
import dsqlsim.report.RunAccount.WorkloadEffect;
import dsqlsim.report.RunResult;
import dsqlsim.report.SilentOverwrites;
import dsqlsim.report.StateRank;
import dsqlsim.report.StatedObjective;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.report.WorstCase;
import dsqlsim.text.Figures;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** The first screen of a comparison: the status, the answer, and the worst figures of each architecture. */
public final class ComparisonSummary {
    private static final double NOTABLE_ABORT_RATE = 0.01;

    /** A smaller ratio between the failed requests of two runs can be chance. */
    private static final int NOTABLE_FAILURE_RATIO = 2;

    /** The headline names the failed requests of at most this many rows. */
    private static final int ROWS_NAMED = 3;

    private final Comparison comparison;
    private final boolean whole;
    private final List<WorstCase> worst;
    private final ComparisonColumns columns;

    /** {@code whole} adds the secondary figures to {@link #rows}. */
    public ComparisonSummary(Comparison comparison, boolean whole) {
        this.comparison = comparison;
        this.whole = whole;
        this.worst = comparison.worst();
        this.columns = new ComparisonColumns(comparison);
    }

    /** A figure of all architectures, in their order. */
    public record Row(String title, List<String> cells) {}

    // ---- the conditions

    /** The faults that were compared, and the statistic: {@code Fault: region outage in us-east-1 or us-east-2 (worst of 3 runs)}. */
    public String title() {
        List<String> kinds = comparison.results().get(0).faults().stream()
                .map(FaultWords::kind)
                .distinct()
                .toList();
        List<String> regions = comparison.failedRegions();
        String where = regions.isEmpty() ? "" : " in " + String.join(" or ", regions);
        String worse = regions.size() > 2 ? ", whichever is worst" : regions.size() > 1 ? ", whichever is worse" : "";
        String unnamed = columns.hasFaults() ? "Fault: random" : "No fault";
        return (kinds.isEmpty() ? unnamed : "Fault: " + String.join(", ", kinds) + where + worse) + " ("
                + columns.statistic() + ")";
    }

    /** The objectives and the load, in a sentence each. */
    public String objectives() {
        List<StatedObjective> stated = stated();
        String none = "No RTO or RPO objective is stated.";
        String expected = hasExpectations() && !primaryMisses()
                ? " " + DatabaseName.of(comparison, comparison.primary()) + " meets the scenario's expectations."
                : "";
        String load = comparison.load() == null ? "" : " Load: " + Figures.digits(comparison.load()) + " tx/s.";
        return (stated.isEmpty() ? none : FailureTitles.objectives(stated)) + load + expected + othersMissing();
    }

    private String othersMissing() {
        List<String> names = comparison.results().stream()
                .filter(each -> !each.run().architecture().equals(comparison.primary())
                        && Story.expectations(each, Verdict.MISSED) > 0)
                .map(DatabaseName::of)
                .distinct()
                .toList();
        return names.isEmpty()
                ? ""
                : " Expectations judge only the scenario's own architecture, but are missed on " + Words.listed(names)
                        + ".";
    }

    /** Older files have the objectives only in the results. */
    public List<StatedObjective> stated() {
        if (!comparison.objectives().isEmpty()) {
            return comparison.objectives();
        }
        return comparison.results().get(0).faults().stream()
                .filter(each -> each.objective() != null)
                .map(each -> new StatedObjective(
                        each.disruption(),
                        each.objective().rto(),
                        each.objective().rpo()))
                .distinct()
                .toList();
    }

    /** Objectives, load, faults and statistic. */
    public String conditions() {
        return objectives() + " " + title() + ".";
    }

    /** The rows: the main figures, and the secondary ones if they were asked for. */
    public List<Row> rows() {
        List<ComparisonColumns.SummaryColumn> shown = new ArrayList<>(columns.main());
        if (whole) {
            shown.addAll(columns.secondary());
        }
        return shown.stream()
                .map(column ->
                        new Row(column.title(), worst.stream().map(column::text).toList()))
                .toList();
    }

    /** A row with the RTO of each fault; empty unless there are several faults and one of them caused an outage. */
    public List<Row> rowsByFault() {
        return DowntimeByFault.rows(comparison);
    }

    /** Returns a line for each architecture that did not pass, with the cause. */
    public List<String> causes() {
        List<String> lines = new ArrayList<>();
        worst.forEach(
                each -> new MissCauses(comparison).of(each).ifPresent(text -> lines.add(name(each) + ": " + text)));
        return lines;
    }

    /** A sentence for each fault that had no effect on an architecture. Operator actions are left out. */
    public List<String> untested() {
        List<String> sentences = new ArrayList<>();
        for (RunResult result : comparison.hardest()) {
            result.faults().stream()
                    .filter(each -> each.noEffect() != null && !FaultWords.isOperation(each))
                    .forEach(each -> sentences.add(
                            DatabaseName.of(result) + ", fault " + each.id() + ": " + each.noEffect() + "."));
        }
        return sentences;
    }

    // ---- the answer

    private boolean hasExpectations() {
        return comparison.results().stream()
                .anyMatch(each -> each.run().architecture().equals(comparison.primary())
                        && !each.expectations().isEmpty());
    }

    /** True if the scenario's own architecture misses an expectation or objective, or cannot verify one. */
    public boolean primaryMisses() {
        return worst.stream()
                .filter(each -> each.architecture().equals(comparison.primary()))
                .map(each -> VerdictRules.architecture(each.verdict(), comparison.runsOf(each), true))
                .anyMatch(each -> each != null && each != Verdict.MET);
    }

    /** The sentence if there is one, else the title. Duplicate transactions follow. */
    public String headline() {
        String sentence = sentence();
        Map<String, Long> byDesign = new LinkedHashMap<>();
        comparison
                .designs()
                .forEach(each -> byDesign.put(DatabaseName.of(comparison, each.architecture()), each.duplicates()));
        String duplicates = DuplicateCommits.sentence("on", byDesign);
        return (sentence.isEmpty() ? title() + (duplicates.isEmpty() ? "" : ".") : sentence) + duplicates;
    }

    private String name(WorstCase design) {
        return DatabaseName.of(comparison, design.architecture());
    }

    /** The recommended architecture; without objectives, those that recover without data loss. Empty if there is nothing to say. */
    public String sentence() {
        if (worst.stream().allMatch(each -> each.verdict() == null)) {
            return ((columns.isAboutRecovery() ? withoutObjectives() : inNormalOperation()) + failedRequests()).strip();
        }
        return choice();
    }

    private String choice() {
        List<WorstCase> passing = comparison.passing();
        if (passing.isEmpty()) {
            boolean byExpectation = comparison.results().stream()
                    .anyMatch(each -> each.run().architecture().equals(comparison.primary())
                            && Story.expectations(each, Verdict.MET)
                                    < each.expectations().size());
            return (worst.stream().anyMatch(each -> each.verdict() == Verdict.UNKNOWN)
                            ? "No architecture was shown to meet the objectives"
                            : "No architecture meets the objectives")
                    + (byExpectation ? " and expectations." : ".")
                    + closest();
        }
        if (comparison.contenders().size() > 1) {
            return Words.listed(passing.stream().map(this::name).toList())
                    + " pass. None is recommended, because their costs overlap."
                    + passing.stream()
                            .filter(each -> SilentOverwrites.arePossible(comparison, each))
                            .map(each -> " " + name(each) + " can silently overwrite the load's updates.")
                            .findFirst()
                            .orElse("");
        }
        String count = passing.size() + " of " + Figures.counted(worst.size(), "architecture");
        WorstCase best = passing.get(0);
        Optional<WorstCase> unsafe = passing.stream()
                .filter(each -> SilentOverwrites.arePossible(comparison, each))
                .findFirst();
        boolean cheaper = unsafe.filter(each ->
                        best.costMonth() != null && comparison.costOf(each).least() < best.costMonth())
                .isPresent();
        String reason = passing.size() == 1
                ? count + " passes"
                : (cheaper ? "the cheapest with transaction isolation; " : "the cheapest; ") + count + " pass";
        return "Recommended: " + name(best) + " (" + reason + ")."
                + unsafe.map(each -> overwriting(each, best, cheaper)).orElse("")
                + fewerFailures(best, passing);
    }

    /** An RTO does not count requests, so the cheapest architecture can fail far more of them than another that passes. */
    private String fewerFailures(WorstCase best, List<WorstCase> passing) {
        long failed = requests(best, WorkloadEffect::failed);
        return byFailedRequests(passing).stream()
                .findFirst()
                .filter(each -> failed > NOTABLE_FAILURE_RATIO * requests(each, WorkloadEffect::failed))
                .map(each -> " Failed requests: " + failedRequests(best) + ", but " + failedRequests(each) + ".")
                .orElse("");
    }

    /** Returns the architectures whose failed requests were counted, the one with the fewest first. */
    private static List<WorstCase> byFailedRequests(List<WorstCase> designs) {
        return designs.stream()
                .filter(each -> each.ran() && requests(each, WorkloadEffect::failed) >= 0)
                .sorted(Comparator.comparingLong(each -> requests(each, WorkloadEffect::failed)))
                .toList();
    }

    private String overwriting(WorstCase design, WorstCase best, boolean cheaper) {
        String risk = " can silently overwrite the load's updates.";
        if (design.equals(best)) {
            return " It" + risk;
        }
        String prices = comparison.costOf(design).text() + " against "
                + comparison.costOf(best).text();
        String verb = comparison.costOf(design).most() < comparison.costOf(best).least() ? " is" : " can be";
        return " " + name(design) + (cheaper ? verb + " cheaper (" + prices + " a month)" : " passes too") + ", but"
                + risk;
    }

    /** Returns a sentence on an architecture that misses only because of a partial failure; empty without one. */
    private String closest() {
        return worst.stream()
                .filter(each -> each.ran()
                        && each.isDegraded()
                        && each.failedObjectives().equals(List.of("RTO")))
                .filter(each -> stated().stream()
                        .allMatch(limit -> limit.rto() == null || each.service().after() <= limit.rto()))
                .findFirst()
                .map(this::backButDegraded)
                .orElse("");
    }

    private String backButDegraded(WorstCase design) {
        Degradation degradation = design.service().degradation();
        return " " + name(design) + " is back after "
                + Figures.duration(design.service().after())
                + ", but then fails to serve " + DegradationLabel.of(degradation) + " ("
                + DegradationLabel.cause(degradation) + ").";
    }

    private String withoutObjectives() {
        List<WorstCase> tested = worst.stream()
                .filter(each -> each.ran() && !comparison.isSpared(each))
                .filter(each -> !each.recovered() || each.rto() != null)
                .toList();
        List<String> intact = new ArrayList<>();
        StringBuilder atRisk = new StringBuilder();
        for (WorstCase each : tested.stream().filter(WorstCase::isWhole).toList()) {
            RpoExposure exposure = DataLoss.of(each).exposure();
            if (exposure == null) {
                intact.add(name(each));
            } else {
                atRisk.append(" " + name(each) + " lost no commit in these runs, but has " + exposure.label() + ".");
            }
        }
        if (tested.isEmpty() || (intact.isEmpty() && !atRisk.isEmpty())) {
            return atRisk.toString();
        }
        if (intact.isEmpty()) {
            return tested.stream()
                    .filter(each -> each.isDegraded()
                            && each.lost() + each.unavailable() + each.overwritten() == 0
                            && !each.leavesDamage())
                    .findFirst()
                    .map(each -> "No architecture recovers fully without data loss." + backButDegraded(each))
                    .orElse("No architecture recovers without data loss.");
        }
        return (intact.size() == 1
                        ? (tested.size() > 1 ? "Only " : "") + intact.get(0) + " recovers without data loss."
                        : Words.listed(intact) + " recover without data loss.")
                + atRisk;
    }

    /** Returns a space and a sentence on the requests that failed in the run of each row; empty if none did. Many rows give their range. */
    private String failedRequests() {
        List<WorstCase> counted = byFailedRequests(worst);
        if (counted.stream().allMatch(each -> requests(each, WorkloadEffect::failed) == 0)) {
            return "";
        }
        List<String> counts = counted.stream().map(this::failedRequests).toList();
        List<String> uncounted = worst.stream()
                .filter(each -> each.ran() && !counted.contains(each))
                .map(this::name)
                .toList();
        return (counts.size() <= ROWS_NAMED
                        ? " Failed requests: " + Words.listed(counts)
                        : " Failed requests range from " + counts.get(0) + " to " + counts.get(counts.size() - 1))
                + (uncounted.isEmpty() ? "." : "; not counted on " + Words.listed(uncounted) + ".");
    }

    /** A row whose requests waited instead of failing must not look unharmed. */
    private String failedRequests(WorstCase design) {
        long failed = requests(design, WorkloadEffect::failed);
        long late = requests(design, WorkloadEffect::late);
        long unfinished = requests(design, WorkloadEffect::unfinished);
        List<String> others = new ArrayList<>();
        if (late > failed) {
            others.add(Figures.count(late) + " late");
        }
        if (unfinished > failed) {
            others.add(Figures.count(unfinished) + " unfinished");
        }
        return (failed == 0 ? "none" : Figures.count(failed)) + " on " + name(design)
                + (others.isEmpty() ? "" : " (" + String.join(", ", others) + ")");
    }

    /** Returns a count of a row's run over all workloads; -1 if the run has none. */
    private static long requests(WorstCase design, Function<WorkloadEffect, Long> count) {
        return Optional.ofNullable(design.findingsOrNone().run()).stream()
                .flatMap(each -> each.workloads().stream())
                .map(count)
                .filter(Objects::nonNull)
                .reduce(Long::sum)
                .orElse(-1L);
    }

    private String inNormalOperation() {
        List<String> sentences = new ArrayList<>();
        if (columns.hasFaults()) {
            sentences.add("No architecture has downtime or data loss.");
            List<String> spared = worst.stream()
                    .filter(each -> each.ran() && comparison.isSpared(each))
                    .map(this::name)
                    .toList();
            if (!spared.isEmpty()) {
                sentences.add("No fault was tested on " + Words.listed(spared) + ".");
            }
        }
        worst.stream()
                .filter(each ->
                        each.ran() && columns.abortRate(each) != null && columns.abortRate(each) >= NOTABLE_ABORT_RATE)
                .max(Comparator.comparingDouble(columns::abortRate))
                .ifPresent(each ->
                        sentences.add("Highest abort rate: " + name(each) + " (" + columns.abortRates(each) + ")."));
        List<String> latencies = worst.stream()
                .filter(each -> transactionP99(each) > 0)
                .sorted(Comparator.comparingDouble(this::transactionP99))
                .map(each -> Figures.duration(transactionP99(each)) + " on " + name(each))
                .toList();
        if (latencies.size() > 1) {
            sentences.add("The p99 of all transactions goes from " + latencies.get(0) + " to "
                    + latencies.get(latencies.size() - 1) + ".");
        } else {
            fastest()
                    .ifPresent(each ->
                            sentences.add("Lowest commit p50: " + name(each) + " (" + columns.latency(each) + ")."));
        }
        return String.join(" ", sentences);
    }

    /** Returns the p99 of the worst whole run; 0 if a fault makes it depend on the run's length. */
    private double transactionP99(WorstCase design) {
        if (!design.ran() || columns.hasFaults()) {
            return 0;
        }
        RunResult result = comparison.hardest(design);
        String metric = "latency.transaction.p99";
        return StateRank.orZero(
                FigureOverRuns.highest(result, metric, result.metrics().get(metric)));
    }

    private Optional<WorstCase> fastest() {
        return worst.stream()
                .filter(each -> each.ran() && columns.commit(each) != null)
                .min(Comparator.comparingDouble(columns::commit));
    }

    /** The latency that the recommended architecture costs, against the fastest one; empty if it is the fastest. */
    Optional<String> tradeOff() {
        return comparison.passing().stream()
                .findFirst()
                .filter(best -> comparison.contenders().size() == 1 && columns.commit(best) != null)
                .flatMap(best -> fastest()
                        .filter(other -> !columns.latency(other).equals(columns.latency(best)))
                        .map(other -> "Trade-off: commit p50 is " + columns.latency(best) + " on " + name(best)
                                + " and " + columns.latency(other) + " on " + name(other) + "."));
    }

    // ---- uncertainty

    /** Returns a sentence if the worst run of the recommended architecture, or else of the first one, waited for an assumed timer. */
    public Optional<String> assumption() {
        WorstCase design = comparison.passing().stream().findFirst().orElse(worst.get(0));
        return Optional.ofNullable(design.findingsOrNone().run())
                .map(RunAccount::effect)
                .filter(RunEffect::assumed)
                .map(each -> "The result of " + name(design) + " assumes " + each.setting() + " = " + each.value()
                        + ", which is not published.");
    }

    private static boolean hasOutage(WorstCase design) {
        return design.ran() && design.recovered() && design.rto() != null && design.rto() > 0;
    }

    /** For each architecture whose RTO varies, its range over the runs and over plausible values of unpublished parameters. */
    public List<String> guesses() {
        return worst.stream()
                .filter(each -> each.range() != null || hasOutage(each))
                .map(this::guess)
                .filter(each -> !each.isEmpty())
                .toList();
    }

    private String guess(WorstCase design) {
        RunResult result = comparison.hardest(design);
        String rto = name(design) + ": RTO " + Figures.duration(design.rto());
        RecoveryRange range = design.range();
        if (range == null) {
            String best = Figures.duration(Math.min(design.rto(), Collections.min(outages(result))));
            return rto.endsWith(" " + best) ? "" : rto + " (best of " + comparison.firstRuns() + ": " + best + ").";
        }
        return (rto + ", and " + range.coverage() + range.against(allowedRto()) + ". "
                        + FaultWords.assumed(result, range.restsOn()))
                .strip();
    }

    String briefRange(WorstCase design) {
        return name(design) + ": " + design.range().describe(allowedRto());
    }

    /** Returns the RTO objective in seconds; null unless there is exactly one. */
    private Double allowedRto() {
        return stated().size() == 1 ? stated().get(0).rto() : null;
    }

    // ---- outages of single results

    /** The longest outage of each replication whose values are listed, and of all; endless if it did not end. */
    public static List<Double> outages(RunResult result) {
        return outages(result, "rto", longestOutage(result));
    }

    /** The same for one recovery time of a fault. */
    public static List<Double> outages(RunResult result, FaultResult fault, RecoveryTime time) {
        return outages(result, FigureOverRuns.name(result, fault, time), WorstCase.outage(time));
    }

    private static List<Double> outages(RunResult result, String scalar, double first) {
        int count = result.replications().count();
        Optional<Scalar> longest = FigureOverRuns.find(result, scalar);
        if (count <= 1 || longest.isEmpty()) {
            return List.of(first);
        }
        List<Double> outages = new ArrayList<>();
        longest.get().values().forEach(each -> outages.add(each == null ? Double.POSITIVE_INFINITY : each));
        if (count > outages.size()) {
            outages.add(
                    longest.get().never() > 0
                            ? Double.POSITIVE_INFINITY
                            : longest.get().max());
        }
        return outages;
    }

    /** False if too little was asked before the faults of a run to tell for how long anybody was away. */
    public static boolean knowsOutages(RunResult result) {
        return result.faults().isEmpty()
                || result.faults().stream().anyMatch(each -> !each.rto().isEmpty());
    }

    /** The longest outage of a run, over all faults and users; endless if it did not end. */
    public static double longestOutage(RunResult result) {
        return result.faults().stream()
                .flatMap(each -> each.rto().stream())
                .mapToDouble(WorstCase::outage)
                .max()
                .orElse(0);
    }
}
