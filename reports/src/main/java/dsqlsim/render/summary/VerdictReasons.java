package dsqlsim.render.summary;

import dsqlsim.render.narrative.DatabaseName;
import dsqlsim.render.narrative.Story;
import dsqlsim.report.Comparison;
import dsqlsim.report.FaultResult;
import dsqlsim.report.LimitResult;
import dsqlsim.report.OccurredFaults;
import dsqlsim.report.OlderReasons;
import dsqlsim.report.OutageWithoutFault;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.RunStatus;
import dsqlsim.report.StudySummary;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.report.WorstCase;
import dsqlsim.text.Figures;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The sentences that explain why {@code VerdictRules} did not pass a run or a comparison. */
public final class VerdictReasons {
    private VerdictReasons() {}

    /** Returns a line for each safety check, objective and expectation that failed or could not be judged. */
    public static List<String> of(RunResult result) {
        List<String> seeds = new ConfirmationReport(result).reasons();
        if (seeds.isEmpty() || result.decidingRun() == null) {
            return of(result, true);
        }
        // The stated runs passed, so the figures are those of the seed that did not.
        return Stream.concat(seeds.stream(), of(result.decidingRun(), true).stream())
                .toList();
    }

    /** Returns those of these lines that neither the title nor the table of limits can state. */
    static List<String> besideLimits(RunResult result) {
        RunResult run = result.shownRun();
        List<String> lines = new ArrayList<>(violations(result));
        lines.addAll(uncovered(result));
        lines.addAll(uncovered(run));
        boolean explained = Stream.concat(
                                result.limits().stream().map(LimitResult::verdict),
                                Stream.of(VerdictRules.objectives(result)))
                        .anyMatch(each -> each == Verdict.MISSED || each == Verdict.UNKNOWN)
                || result.expectations().stream().anyMatch(each -> each.verdict() != Verdict.MET);
        return lines.isEmpty() && !explained
                ? of(result)
                : lines.stream().distinct().toList();
    }

    private static List<String> violations(RunResult result) {
        return Story.violations(result).stream()
                .map(check -> "Safety check violated: " + check.check() + SafetyWords.first(check) + ".")
                .toList();
    }

    /** Returns the same for a row of a comparison, which counts its runs elsewhere. */
    public static List<String> ofRow(RunResult result) {
        return of(result, false);
    }

    private static List<String> of(RunResult result, boolean counted) {
        List<String> reasons = new ArrayList<>(violations(result));
        // A full screen keeps only the first reasons, and they must explain a FAIL.
        RunFigures figures = new RunFigures(result);
        reasons.addAll(figures.failedObjectives(true));
        reasons.addAll(uncovered(result));
        reasons.addAll(expectations(result, Verdict.MISSED::equals));
        reasons.addAll(figures.failedObjectives(false));
        new OccurredFaults(result.faults())
                .absentOf(result.limits()).stream()
                        .filter(each -> each.verdict() == Verdict.UNKNOWN)
                        .filter(_ -> result.replications().count() <= 1) // Another run can have had the fault.
                        .map(each -> "Objective not verified: the fault "
                                + each.limit().subject() + " did not occur.")
                        .distinct()
                        .forEach(reasons::add);
        reasons.addAll(expectations(result, Verdict.UNKNOWN::equals));
        StudySummary runs = result.replications().summary();
        if (runs != null
                && runs.reason() != null
                && (counted || runs.seed() != result.run().seed())) {
            reasons.addFirst(ofRuns(result, runs));
        }

        if (reasons.isEmpty() && result.verdict() != RunVerdict.MET) {
            // In an older file, only a warning reports that another replication failed.
            List<String> ofRuns = result.warnings().stream()
                    .filter(each -> runs == null && OlderReasons.reportsFailedRun(each))
                    .toList();
            (ofRuns.isEmpty() ? result.warnings() : ofRuns).forEach(each -> reasons.add(Words.capitalized(each) + "."));
        }
        return reasons;
    }

    /** A first screen has the seed and the reason of its own run. */
    private static String ofRuns(RunResult result, StudySummary runs) {
        return "Runs: " + counts(result).orElseGet(runs::verdict) + "."
                + (result.decidingRun() != null
                        ? ""
                        : " With --seed " + runs.seed() + " --set repeat=1, " + runs.reason() + ".");
    }

    /** Counts the replications by status: {@code 11 FAIL and 9 PASS}. Empty for one run, and if an older file lacks a count. */
    public static Optional<String> counts(RunResult result) {
        StudySummary runs = result.replications().summary();
        if (runs == null || runs.runs() != result.replications().count() || runs.unknownRuns() == null) {
            return Optional.empty();
        }
        boolean judged = runs.status() == RunStatus.PASS
                || !result.expectations().isEmpty()
                || !result.limits().isEmpty()
                || result.faults().stream().anyMatch(each -> each.objective() != null);
        int failed = runs.status() == RunStatus.FAIL ? runs.alike() : 0;
        List<String> parts = new ArrayList<>();
        addCount(parts, failed, PassStatus.FAIL);
        addCount(parts, runs.unknownRuns(), PassStatus.UNKNOWN);
        addCount(parts, runs.runs() - failed - runs.unknownRuns(), judged ? PassStatus.PASS : PassStatus.NO_OBJECTIVES);
        return Optional.of(Words.listed(parts));
    }

    private static void addCount(List<String> parts, int runs, PassStatus status) {
        if (runs > 0) {
            parts.add(Figures.count(runs) + " " + status.text());
        }
    }

    /** Returns true for the warning of an older file on other replications, if the reasons count all of them. */
    static boolean replaces(RunResult result, String warning) {
        return counts(result).isPresent() && OlderReasons.countsOtherRuns(warning);
    }

    /** Returns a line for each outage or data loss that no objective covers. */
    public static List<String> uncovered(RunResult result) {
        List<String> reasons = new ArrayList<>();
        result.faults().stream()
                .map(FaultResult::unjudged)
                .filter(Objects::nonNull)
                .forEach(reasons::add);
        OutageWithoutFault.failure(result).ifPresent(reasons::add);
        new ConfirmationReport(result).uncovered().ifPresent(reasons::add);
        return reasons;
    }

    private static List<String> expectations(RunResult result, Predicate<Verdict> wanted) {
        return result.expectations().stream()
                .filter(each -> wanted.test(each.verdict()))
                .map(each -> "Expectation " + word(each.verdict()) + ": " + each.text() + ". Result: "
                        + Story.found(result, each) + ".")
                .toList();
    }

    /** Returns the word for a verdict other than met. */
    static String word(Verdict verdict) {
        return verdict == Verdict.MISSED ? "missed" : "not verified";
    }

    /** Returns the safety violations of any architecture, and the checks that the scenario's own architecture did not pass. */
    public static List<String> of(Comparison comparison) {
        Set<String> reasons = new LinkedHashSet<>();
        for (RunResult result : comparison.results()) {
            Story.violations(result)
                    .forEach(check ->
                            reasons.add(DatabaseName.of(result) + " violated the safety check " + check.check() + "."));
        }
        comparison.worst().stream()
                .filter(each -> each.architecture().equals(comparison.primary()))
                .forEach(each -> reasons.addAll(own(comparison, each)));
        return List.copyOf(reasons);
    }

    /** The summary has the figures of a missed objective. Other reasons come from the replications, and say so. */
    private static List<String> own(Comparison comparison, WorstCase design) {
        boolean bySummary = !design.failedObjectives().isEmpty()
                || (design.detail() != null && design.detail().extended());
        String runs = design.findingsOrNone().share() == null ? "" : ", " + comparison.firstRuns();
        List<String> reasons = new ArrayList<>();
        for (RunResult run : comparison.runsOf(design)) {
            String where = comparison.failedRegions().size() > 1
                    ? ", fault in " + run.run().struck()
                    : "";
            if (run.verdict() == RunVerdict.MISSED) {
                // A pass tolerates a few runs that miss their objectives.
                List<String> expected = expectations(run, each -> each != Verdict.MET);
                boolean beyondReplications = run.expectations().stream()
                        .anyMatch(each -> each.runs() != null && each.runs().judged() > comparison.repeat());
                for (String each : bySummary || design.verdict() == Verdict.MET ? expected : ofRow(run)) {
                    String source = beyondReplications && expected.contains(each) ? "" : runs;
                    reasons.add(DatabaseName.of(comparison, design.architecture()) + where + source + ": " + each);
                }
            }
        }
        if (bySummary || reasons.isEmpty()) {
            reasons.addAll(0, row(comparison, design, reasons.isEmpty()));
        }
        return reasons;
    }

    private static List<String> row(Comparison comparison, WorstCase design, boolean onlyReason) {
        String prefix = DatabaseName.of(comparison, design.architecture()) + ": ";
        if (!design.failedObjectives().isEmpty()) {
            return List.of(prefix + "Objective missed: " + Words.listed(design.failedObjectives()) + ".");
        }
        if (design.verdict() == null || design.verdict() == Verdict.MET || !onlyReason) {
            return List.of();
        }
        if (design.verdict() == Verdict.UNKNOWN) {
            boolean occurred = design.findingsOrNone().downtime() != null
                    || comparison.runsOf(design).stream()
                            .anyMatch(each -> !each.faults().isEmpty());
            String why = occurred ? "." : ": no fault occurred. Raise 'duration'.";
            return List.of(prefix + "Objective not verified"
                    + (comparison.isSpared(design) ? ": no fault had an effect." : why));
        }
        boolean violated = comparison.runsOf(design).stream().anyMatch(each -> each.verdict() == RunVerdict.VIOLATED);
        return violated ? List.of() : List.of(prefix + "No objective covers an outage or data loss of the run.");
    }
}
