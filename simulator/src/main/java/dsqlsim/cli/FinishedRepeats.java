package dsqlsim.cli;

import dsqlsim.files.FileOutput;
import dsqlsim.files.FileOutput.UnwritableOutputException;
import dsqlsim.files.OutputFormat;
import dsqlsim.report.Confirmation;
import dsqlsim.report.Confirmation.ConfirmedLimit;
import dsqlsim.report.ConfirmationText;
import dsqlsim.report.Replications.Scalar;
import dsqlsim.report.ResultJson;
import dsqlsim.report.RunResult;
import dsqlsim.report.SampledRuns;
import dsqlsim.report.SweepResult;
import dsqlsim.run.ModelOrigin;
import dsqlsim.scenario.Scenario;
import dsqlsim.study.Study;
import dsqlsim.study.StudyAnswer;
import dsqlsim.study.StudyFolder;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.yaml.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * The replications that another version or model finished in a folder. The report of a run repeats the first replication, which this build
 * cannot do. Only the stored verdicts and metrics are therefore reported.
 */
record FinishedRepeats(Study study, Path folder) {
    /** The options that the stored runs can serve. */
    private static final List<String> READING = List.of(
            "--out --json --repeat --seed --set --estimate --no-checks --threads --quiet --verbose".split(" ", -1));

    private static final String MAIN_METRICS =
            "rto|rpo|data-at-risk|availability|abort-rate|throughput|latency.commit.p(50|99)|cost";

    /** {@code folder} is null without {@code --out}. */
    static Optional<FinishedRepeats> find(Study asked, Path folder) {
        return Optional.ofNullable(folder)
                .flatMap(each -> StudyFolder.finishedByAnotherModel(each, asked.plan()))
                .map(each -> new FinishedRepeats(each, folder));
    }

    /** Returns true if an earlier {@code run} on the same folder can have written a {@code --json} file in the format of {@code sweep}. */
    static boolean wroteSweep(CommandSpec spec, String option, Path target) {
        if (!spec.name().equals("run") || !option.equals("--json")) {
            return false;
        }
        Path folder = spec.findOption("--out").getValue();
        return folder != null && StudyFolder.isBegun(folder) && OutputFormat.SWEEP.matches(target);
    }

    /** Returns a problem for each given option that needs a new run. */
    List<Problem> problems(CommandSpec spec) {
        return spec.commandLine().getParseResult().matchedOptions().stream()
                .map(OptionSpec::longestName)
                .filter(each -> !READING.contains(each))
                .map(each -> new Problem(
                        "--out " + folder, 0, 0, StudyFolder.warning(study.plan()) + ", or open them without " + each))
                .toList();
    }

    /** Prints the stored runs, and returns their exit status. */
    int report(CommandSpec spec, Scenario scenario, Path json, boolean quiet, boolean verbose)
            throws UnwritableOutputException {
        try {
            SweepResult result = StudyAnswer.of(study, StudyFolder.open(folder, study.plan()), scenario, List.of())
                    .result();
            SweepResult.Point runs = result.points().get(0);
            Output.warnOfOrigin(spec, new ModelOrigin(result.version(), result.model()));
            Optional<String> original = Optional.ofNullable(json)
                    .flatMap(each -> original(each, result))
                    .or(() -> original(folder.resolve("result.json"), result));
            // The batches hold only the stated runs, so only the original result knows their confirmation.
            Confirmation confirmation =
                    original.isPresent() ? ResultJson.read(original.get()).confirmation() : runs.confirmation();
            Optional<ConfirmedLimit> unmet = Optional.ofNullable(confirmation).flatMap(Confirmation::deciding);
            boolean missed = runs.missed() > 0 || unmet.isPresent();
            int status = runs.failed() > 0
                    ? Main.INTERNAL_ERROR
                    : runs.violated() > 0 ? RunCommand.VIOLATED : missed ? RunCommand.MISSED : 0;
            Output out = new Output(spec);
            out.line((runs.violated() > 0 ? "violated" : status == 0 ? "met" : "missed") + "  " + scenario.name() + "  "
                    + runs.met() + " of " + (runs.met() + runs.missed() + runs.violated() + runs.failed())
                    + " stored runs passed"
                    + unmet.map(each -> ", but " + ConfirmationText.reason(each))
                            .orElse(""));
            if (!quiet) {
                SampledRuns all = new SampledRuns(runs.scalars(), runs.summary());
                List<List<String>> rows = new ArrayList<>(List.of(List.of("metric", "mean", "min", "max")));
                runs.scalars().stream()
                        .map(Scalar::name)
                        .filter(name -> verbose || name.matches(MAIN_METRICS))
                        .forEach(name -> rows.add(List.of(
                                name, all.text(name), all.text(name, Scalar::min), all.text(name, Scalar::max))));
                out.table(rows);
            }
            if (json != null) {
                write(spec, json, original, result);
            }
            return status;
        } catch (IOException e) {
            throw UnwritableOutputException.of(folder, e);
        } catch (ResultJson.UnreadableResultException e) {
            throw new IllegalStateException("the original result was readable before", e);
        }
    }

    /** Keeps or copies the original result, which this build cannot reproduce. Without one, writes the runs as a study. */
    private void write(CommandSpec spec, Path json, Optional<String> original, SweepResult runs)
            throws UnwritableOutputException {
        if (original.isEmpty()) {
            Output.warn(
                    spec,
                    WarningKind.STORED_FILE,
                    folder + " has no result.json of these runs, so --json has the format of 'sweep'");
        }
        FileOutput.write(json, original.orElseGet(() -> ResultJson.text(runs)).getBytes(StandardCharsets.UTF_8));
    }

    /** Returns the text of a file if it is the result of the stored runs. */
    private Optional<String> original(Path file, SweepResult runs) {
        try {
            String text = Files.isRegularFile(file) ? Files.readString(file) : "";
            RunResult result = ResultJson.read(text);
            SweepResult.Point point = runs.points().get(0);
            SampledRuns stored = new SampledRuns(point.scalars(), null);
            boolean same = Objects.equals(result.run().model(), study.plan().model())
                    && result.replications().scalars().stream()
                            .allMatch(each -> stored.scalar(each.name()) == null
                                    || Objects.equals(
                                            each.max(),
                                            stored.scalar(each.name()).max()));
            return same && result.replications().count() == point.met() + point.missed() + point.violated()
                    ? Optional.of(text)
                    : Optional.empty();
        } catch (IOException | ResultJson.UnreadableResultException e) {
            return Optional.empty();
        }
    }
}
