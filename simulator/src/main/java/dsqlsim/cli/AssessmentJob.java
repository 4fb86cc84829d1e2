package dsqlsim.cli;

import dsqlsim.assess.AssessmentFiles;
import dsqlsim.assess.AssessmentFolder;
import dsqlsim.assess.AssessmentListener;
import dsqlsim.assess.Assessor;
import dsqlsim.assess.MissingFacts;
import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.cli.AssessmentOutputs.DocumentFile;
import dsqlsim.cli.Terminal.Progress;
import dsqlsim.files.FileOutput.UnwritableOutputException;
import dsqlsim.parallel.StageStatus;
import dsqlsim.parallel.Workers;
import dsqlsim.refit.Port;
import dsqlsim.render.assessment.AssessmentWords;
import dsqlsim.report.AssessmentReport;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.RiskResult;
import dsqlsim.report.StatedObjective;
import dsqlsim.report.Verdict;
import dsqlsim.risk.RiskFolder;
import dsqlsim.risk.RiskStudy;
import dsqlsim.run.ModelOrigin;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.WarningKind;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;

/** The assessment of one file on the command line: its checks, its folder, its progress and its annual risk. */
final class AssessmentJob {
    /** The runs per architecture of {@code --risk}, as in the command {@code risk}. */
    private static final int RISK_RUNS = 40;

    /**
     * The options that all files of a command share.
     *
     * @param workers null for the threads of this process
     */
    record JobOptions(
            CommandSpec spec,
            ScenarioOptions options,
            ReviewOptions review,
            boolean risk,
            @Nullable Workers workers) {}

    private final CommandSpec spec;
    private final ScenarioOptions options;
    private final ReviewOptions review;
    private final boolean risk;
    private final @Nullable Workers workers;
    private final AssessmentRequest request;
    private final @Nullable Path folder;
    private final AssessmentOutputs outputs;
    private final MeasuredOptions measured;

    /** The request must have no refusal. */
    AssessmentJob(
            JobOptions given,
            AssessmentRequest request,
            @Nullable Path folder,
            AssessmentOutputs outputs,
            MeasuredOptions measured) {
        this.spec = given.spec;
        this.options = given.options;
        this.review = given.review;
        this.risk = given.risk;
        this.workers = given.workers;
        this.request = request;
        this.folder = folder;
        this.outputs = outputs;
        this.measured = measured;
    }

    List<DocumentFile<AssessmentResult>> files() {
        return outputs.files(folder);
    }

    /** Reads the other inputs, and refuses whatever can be refused before the assessment. Writes nothing. */
    void check() throws InvalidScenario, UnwritableOutputException {
        Scenario scenario = request.scenario();
        if (folder == null || !Files.exists(folder.resolve("assessment.json"))) {
            Optional<String> error = request.errorWithoutFault();
            if (error.isPresent()) {
                throw InputFiles.problem(scenario.source().path(), error.get());
            }
        }
        options.require(
                !risk || hasFailureRates(), "--risk needs a failure rate above 0, and a scenario without 'stop'");
        measured.read(request);
        review.read(scenario);
        options.require(
                !review.hasAnyRow(request.omitted())
                        || files().stream().noneMatch(each -> review.isBaseline(each.path())),
                "--only leaves out rows of the baseline, so its result cannot replace that file");
        AssessmentOutputs.requireWritable(files(), folder);
        if (folder != null) {
            Optional<String> refusal = folderRefusal();
            if (refusal.isPresent()) {
                throw InputFiles.problem("--out " + folder, refusal.get());
            }
        }
    }

    private boolean hasFailureRates() {
        return request.scenario().stopAttempts() == 0
                && !request.scenario().failures().isEmpty();
    }

    /** Returns the reason why the folder cannot hold this assessment, if there is one. Writes nothing. */
    Optional<String> folderRefusal() {
        return AssessmentFolder.refusal(folder, request)
                .or(() -> risk && hasFailureRates() ? riskRefusal() : Optional.empty());
    }

    /** Returns true if the folder already has the result. */
    boolean isFinished() {
        return folder != null && AssessmentFolder.isFinished(folder, request);
    }

    /**
     * Has another process check and do long requests, and returns its exit status. The checks take seconds, and would otherwise run twice.
     * A folder can hold finished work, and an alternative may not fit, so {@link #prepare} decides those cases after the checks.
     */
    static OptionalInt handOnUnchecked(JobOptions given, List<AssessmentRequest> requests, @Nullable Path folder)
            throws InterruptedException {
        if (!LongRun.canHandOn()
                || given.workers != null
                || (folder != null && Files.exists(folder))
                || !requests.get(0).alternatives().isEmpty()) {
            return OptionalInt.empty();
        }
        double seconds = requests.stream()
                .map(AssessmentRequest::withOnlyOwnRows)
                .mapToDouble(Assessor::estimatedSeconds)
                .sum();
        return LongRun.handOn(given.spec, seconds, requests.get(0).until() != AssessmentStage.MATRIX);
    }

    /** Has another process do the unfinished jobs if they are long, and returns its exit status. Otherwise it prints their missing facts. */
    static OptionalInt prepare(JobOptions given, List<AssessmentJob> jobs) throws InterruptedException {
        List<AssessmentRequest> open = jobs.stream()
                .filter(each -> !each.isFinished())
                .map(each -> each.request)
                .toList();
        OptionalInt status = OptionalInt.empty();
        if (given.workers == null && !open.isEmpty()) {
            double seconds =
                    open.stream().mapToDouble(Assessor::estimatedSeconds).sum();
            status = LongRun.prepare(
                    given.spec, given.options, seconds, open.getFirst().until() != AssessmentStage.MATRIX);
        }
        if (status.isEmpty() && !given.options.quiet()) {
            for (AssessmentRequest each : open) {
                String prefix = jobs.size() > 1 ? each.scenario().source().path() + ": " : "";
                Output.announceMissing(
                        given.spec, prefix, List.of(SystemFile.of(each).scenario()), MissingFacts::all);
            }
        }
        return status;
    }

    /** Assesses the file after its {@link #check}. The caller writes the final documents. */
    AssessmentResult run() throws InvalidScenario, UnwritableOutputException, InterruptedException {
        try {
            AssessmentFolder store = null;
            if (folder != null) {
                measured.readKept(folder);
                store = AssessmentFolder.open(folder, request);
            }
            AssessmentResult result = assess(store);
            return review.addTo(risk ? result.withRisk(risk()) : result);
        } catch (UnwritableOutputException e) {
            throw e;
        } catch (IOException e) {
            throw UnwritableOutputException.of(folder, e);
        }
    }

    private AssessmentResult assess(AssessmentFolder store) throws IOException, InterruptedException, InvalidScenario {
        StageProgress progress = options.stages();

        AssessmentFiles files = store == null ? null : store.finished(request).orElse(null);
        StageWriter writer = new StageWriter(
                progress, store, request.scenario().topology().design().name());
        if (files != null) {
            Output.warnOfOrigin(
                    spec,
                    new ModelOrigin(files.result().version(), files.result().model()));
            if (store.hasOtherText(request)) {
                Output.warn(spec, WarningKind.UNEQUAL_RUNS, "The bundled scenario has changed too.");
            }
        } else {
            if (store != null && store.storedRuns() > 0 && !options.quiet()) {
                Output.error(spec.commandLine().getErr(), "resuming: " + store.storedRuns() + " runs are in " + folder);
            }
            try {
                files = Assessor.assess(request, options.threads(), workers, store, writer);
                if (risk) { // The final document waits for that study.
                    writer.stageEnded(files);
                }
            } catch (UncheckedIOException e) {
                throw e.getCause();
            } finally {
                progress.close();
            }
        }
        return stored(files, store);
    }

    /** Writes a stage to the folder, if there is one, and returns its result with the drills. */
    private AssessmentResult stored(AssessmentFiles files, AssessmentFolder store) throws IOException, InvalidScenario {
        AssessmentResult result = measured.addDrills(files, folder); // It can refuse, so it comes first.
        if (store != null) {
            store.finish(files).forEach(each -> Output.warn(spec, WarningKind.STORED_FILE, each));
        }
        return result;
    }

    /** Shows the progress and the finished rows, and writes the document of each stage. */
    private final class StageWriter implements AssessmentListener {
        private final StageProgress progress;
        private final AssessmentFolder store;
        private final String ownArchitecture;
        private String shownArchitecture = "";

        StageWriter(StageProgress progress, AssessmentFolder store, String ownArchitecture) {
            this.progress = progress;
            this.store = store;
            this.ownArchitecture = ownArchitecture;
        }

        @Override
        public void status(StageStatus status) {
            progress.show(status);
        }

        @Override
        public void verdict(MatrixCell cell, List<StatedObjective> objectives) {
            if (!cell.architecture().equals(shownArchitecture)) {
                shownArchitecture = cell.architecture();
                progress.print(shownArchitecture + "\n" + AssessmentReport.header());
            }
            boolean drilled = shownArchitecture.equals(ownArchitecture) && measured.has(cell.failure());
            progress.print(
                    drilled && cell.verdict() != Verdict.MISSED
                            ? "  " + cell.failure() + ": simulated; the verdict also depends on its drill"
                            : AssessmentReport.line(cell, objectives, false));
        }

        @Override
        public void stageEnded(AssessmentFiles files) {
            // The later stages can take minutes, so a person at a terminal gets the verdict now. Drills can still
            // change it.
            if (files.result().stage() == AssessmentStage.MATRIX
                    && Terminal.hasWidth()
                    && !options.quiet()
                    && measured.isEmpty()) {
                progress.close();
                Output.error(spec.commandLine().getErr(), AssessmentWords.gist(files.result()));
            }
            List<DocumentFile<AssessmentResult>> replaceable = files().stream()
                    .filter(each -> !outputs.isStream(each.path()) && !review.isBaseline(each.path()))
                    .toList();
            if (replaceable.isEmpty()) {
                return;
            }
            progress.close(); // Storing can print warnings.
            try {
                AssessmentResult result = review.addTo(stored(store == null ? files : store.latest(files), store));
                for (DocumentFile<AssessmentResult> each : replaceable) {
                    each.write(result);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            } catch (InvalidScenario e) {
                throw new IllegalStateException("the assessment wrote an invalid scenario", e);
            }
            if (!options.quiet()) {
                AssessmentStage stage = files.result().stage();
                String saved = stage == AssessmentStage.END ? "assessment without the annual risk" : stage.label();
                Output.error(spec.commandLine().getErr(), "saved the " + saved + "; Ctrl-C keeps this document");
            }
        }
    }

    private List<Port> fits() {
        Scenario scenario = request.scenario();
        List<Port> fits =
                new ArrayList<>(List.of(Port.to(scenario, scenario.topology().design())));
        request.alternatives().forEach(each -> fits.add(Port.to(scenario, each)));
        return fits;
    }

    private RiskStudy riskStudy() {
        return new RiskStudy(request.scenario(), request.seed(), RISK_RUNS, List.of()).by(workers);
    }

    /** Returns the reason why {@code --risk} cannot add to the folder, if there is one. Writes nothing. */
    private Optional<String> riskRefusal() {
        RiskFolder.RiskPlan plan = riskStudy().plan(fits());
        if (RiskFolder.finishedByAnotherModel(folder.resolve("risk"), plan).isPresent()) {
            return Optional.empty();
        }
        return AssessmentFolder.isOfAnotherModel(folder)
                ? Optional.of("holds an assessment of a different model, to which --risk cannot add. Use a new folder.")
                : RiskFolder.refusal(folder.resolve("risk"), plan);
    }

    private RiskResult risk() throws IOException, InterruptedException {
        List<Port> fits = fits();
        RiskStudy study = riskStudy();
        if (folder != null) {
            Optional<RiskResult> finished = RiskFolder.finishedByAnotherModel(folder.resolve("risk"), study.plan(fits));
            if (finished.isPresent()) {
                return finished.get();
            }
            study.storedIn(RiskFolder.open(folder.resolve("risk"), study.plan(fits)));
        }
        Progress progress = options.progress("annual risk").untimed();
        try {
            return study.run(fits, "", options.threads(), options.watched(progress));
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } finally {
            progress.close();
        }
    }
}
