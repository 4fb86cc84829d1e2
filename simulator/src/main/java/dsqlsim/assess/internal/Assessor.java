package dsqlsim.assess.internal;

import dsqlsim.assess.internal.MarginSearch.FoundMargin;
import dsqlsim.assess.internal.OptionSearch.OptionCandidate;
import dsqlsim.assess.internal.OptionSearch.OptionChoice;
import dsqlsim.assess.internal.RemedyCombination.ChangeSet;
import dsqlsim.compare.Fit;
import dsqlsim.failure.internal.RunFidelity;
import dsqlsim.failure.internal.WorkEstimate;
import dsqlsim.report.AssessmentAdvice;
import dsqlsim.report.AssessmentAdvice.OptionMerit;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.run.Tasks;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * Assesses one system: the matrix of each architecture, then remedies, then margins. To cancel it, interrupt its thread, or throw from the
 * listener. An instance runs once.
 */
public final class Assessor {
    /** An estimate for the progress: a pass takes 20 runs or more, and a miss as few as two. */
    private static final int RUNS_PER_TARGET = 12;

    private final AssessmentRequest request;
    private final AssessmentProgress progress;
    private final Trials trials;
    private final AssessmentDraft draft;

    /**
     * Creates an assessment.
     *
     * @param runner makes one measurement, such as {@code CellRun::simulate}
     * @param tasks does independent work, such as {@link Tasks#IN_TURN}. Its calls nest, so it must not share a bounded pool.
     */
    public Assessor(
            AssessmentRequest request,
            Function<CellRun, CellMeasurement> runner,
            Tasks tasks,
            AssessmentListener listener) {
        this.request = request;
        this.progress = new AssessmentProgress(listener);
        this.trials = new Trials(runner, tasks, progress::runEnded);
        this.draft = new AssessmentDraft(request, trials);
    }

    /** Runs the assessment. The request must have no {@link AssessmentRequest#refusal}. */
    public AssessmentFiles run() {
        List<SystemFile> systems = systems(request);
        SystemFile own = systems.get(0);

        List<List<RowTrial>> columns = new ArrayList<>();
        for (SystemFile system : systems) {

            progress.begin(
                    "failures of " + system.architecture().name(),
                    share(0, 0.4, columns, systems),
                    RUNS_PER_TARGET * targets(system));
            columns.add(column(system));
            draft.addArchitecture(
                    system,
                    columns.get(columns.size() - 1),
                    system == own
                            ? List.of()
                            : Fit.of(own.scenario(), system.architecture()).changes());
        }

        progress.begin("remedies for " + own.architecture().name(), 0.85, 2 * RUNS_PER_TARGET * targets(own));
        AssessmentAdvice advice = advise(own, columns.get(0));
        for (int i = 1; i < systems.size(); i++) {
            List<SymptomGroup> findings = findings(columns.get(i));
            RemedySearch search = new RemedySearch(trials, systems.get(i), symptoms(findings));
            draft.addFindings(findings, trials.each(findings, search::brief), "");
        }
        progress.begin("margins", 1, 6 * RUNS_PER_TARGET * systems.size());
        for (List<RowTrial> column : columns) {
            draft.addMargins(margins(column, ofPassingRows(column)));
        }
        progress.begin("done", 1, 0);
        return draft.finish(systems, advice);
    }

    /** Returns an estimate of the CPU time of the matrix and the margins, in seconds. It leaves out remedies. */
    public static double estimatedSeconds(AssessmentRequest request) {
        double seconds = 0;
        for (SystemFile system : systems(request)) {
            WorkEstimate work = new WorkEstimate(system.scenario(), system.model());
            for (FailureRow row : system.failures()) {
                seconds += work.range()
                        + row.targets().size() * (row.isJudged() ? work.verdict() : work.run(RunFidelity.SCALED));
            }
            seconds += 2 * system.scenario().objectives().size() * work.verdict();
        }
        return seconds;
    }

    private static List<SystemFile> systems(AssessmentRequest request) {
        SystemFile own = SystemFile.of(request);
        List<SystemFile> systems = new ArrayList<>(List.of(own));
        request.alternatives().forEach(each -> systems.add(Refit.to(own, each).orElseThrow()));
        return systems;
    }

    private static int targets(SystemFile system) {
        return system.failures().stream()
                .mapToInt(each -> each.targets().size())
                .sum();
    }

    private static List<SymptomGroup> findings(List<RowTrial> column) {
        return SymptomGroup.of(
                column.stream().flatMap(row -> row.targets().stream()).toList());
    }

    private static List<Symptom> symptoms(List<SymptomGroup> findings) {
        return findings.stream().flatMap(each -> each.symptoms().stream()).toList();
    }

    /** Tests remedies for the file's own architecture, and adds its findings and options. */
    private AssessmentAdvice advise(SystemFile own, List<RowTrial> column) {
        List<SymptomGroup> findings = findings(column);
        List<Symptom> symptoms = symptoms(findings);
        RemedySearch search = new RemedySearch(trials, own, symptoms);
        List<List<RemedyTrial>> remedies = search.singles(findings);
        OptionChoice choice = findings.isEmpty()
                ? new OptionChoice(Map.of(), "", List.of())
                : new OptionSearch(trials, own, symptoms)
                        .search(remedies.stream()
                                .flatMap(List::stream)
                                .filter(RemedyTrial::isPromising)
                                .map(RemedyTrial::changes)
                                .toList());
        List<OptionCandidate> options = List.copyOf(choice.options().keySet());
        for (int i = 0; i < findings.size(); i++) {
            int position = 0;
            for (OptionCandidate option : options) {
                Optional<RemedyTrial> trial = search.test(
                                findings.get(i), option.set().changes(), true)
                        .filter(RemedyTrial::fixes);
                if (trial.isPresent()) {
                    remedies.get(i)
                            .removeIf(each -> each.text().equals(trial.get().text()));
                    remedies.get(i).add(position++, trial.get());
                }
            }
        }
        draft.addFindings(
                findings,
                remedies,
                options.isEmpty() ? "" : RemedyTrial.text(options.get(0).set().changes()));
        choice.options().forEach((option, merits) -> addOption(own, option.set(), merits, column));
        return new AssessmentAdvice(
                AssessmentScope.rule(own),
                draft.options(),
                choice.reason(),
                choice.considered(),
                AttainableObjectives.of(trials, symptoms),
                UnjudgedRisks.of(trials, column));
    }

    private static double share(double from, double to, List<?> done, List<?> all) {
        return from + (to - from) * (done.size() + 1) / all.size();
    }

    /** Runs every row of a system. Rows finish in any order, and are reported in the order of the matrix. */
    private List<RowTrial> column(SystemFile system) {
        List<FailureRow> rows = system.failures();
        Map<Integer, RowTrial> waiting = new TreeMap<>();
        List<RowTrial> column = new ArrayList<>();
        trials.each(IntStream.range(0, rows.size()).boxed().toList(), index -> {
            RowTrial targets = RowTrial.of(trials, system, rows.get(index)).ranged(trials);
            synchronized (waiting) {
                waiting.put(index, targets);
                while (waiting.containsKey(column.size())) {
                    RowTrial next = waiting.remove(column.size());
                    column.add(next);
                    MatrixCell cell = draft.addCell(next);
                    progress.cell(cell, draft.scenario(cell.scenario()));
                }
            }
            return index;
        });
        return column;
    }

    private List<FoundMargin> margins(List<RowTrial> column, List<TargetTrial> passing) {
        List<FoundMargin> all = new ArrayList<>(TimerMargins.of(trials, passing));
        column.forEach(row -> all.addAll(row.margins()));
        return all;
    }

    private static List<TargetTrial> ofPassingRows(List<RowTrial> column) {
        return column.stream()
                .filter(RowTrial::passes)
                .flatMap(row -> row.targets().stream())
                .toList();
    }

    /** Measures every row of an option. The recommended one also gets ranges, and margins for the rows that it fixes. */
    private void addOption(SystemFile own, ChangeSet set, List<OptionMerit> merits, List<RowTrial> before) {
        boolean recommended = draft.options().isEmpty();
        List<RowTrial> column = trials.each(
                set.system().failures(),
                row -> recommended && row.isJudged()
                        ? RowTrial.of(trials, set.system(), row)
                        : RowTrial.plain(trials, set.system(), row));
        Set<String> passedBefore = new LinkedHashSet<>();
        ofPassingRows(before).forEach(each -> passedBefore.add(each.row().name()));
        List<TargetTrial> newlyPassing = ofPassingRows(column).stream()
                .filter(each -> recommended && !passedBefore.contains(each.row().name()))
                .toList();
        draft.addOption(own, set, merits, column, margins(column, newlyPassing));
    }
}
