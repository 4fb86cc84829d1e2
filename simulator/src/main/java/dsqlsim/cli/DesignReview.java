package dsqlsim.cli;

import dsqlsim.assess.ComparableDesigns;
import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.cli.AssessmentJob.JobOptions;
import dsqlsim.cli.AssessmentOutputs.DocumentFile;
import dsqlsim.files.FileOutput.UnwritableOutputException;
import dsqlsim.report.AssessmentReport;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.ReviewResult;
import dsqlsim.report.ReviewResult.ReviewedDesign;
import dsqlsim.report.Verdict;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.yaml.Problem;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code assess} with several files. It assesses each file alone, and writes one review of the results. */
final class DesignReview {
    private final JobOptions given;
    private final AssessmentOutputs outputs;
    private final @Nullable Path folder;
    private final List<String> names = new ArrayList<>();
    private final List<AssessmentRequest> requests = new ArrayList<>();

    /** The rows of {@code --only}; empty for all. */
    private final List<String> only;

    /** Checks that the designs can be compared. Each of {@code asked} has the options of the command. */
    DesignReview(JobOptions given, AssessmentOutputs outputs, @Nullable Path folder, List<AssessmentRequest> asked)
            throws InvalidScenario {
        this.given = given;
        this.outputs = outputs;
        this.folder = folder;
        this.only = asked.get(0).only();
        for (AssessmentRequest each : asked) {
            String name = name(each.scenario());
            // Some file systems ignore the case of a folder's name.
            if (names.stream().anyMatch(name::equalsIgnoreCase)) {
                throw problem(each, "another file of the review is also named '" + name + "'; rename one of them");
            }
            names.add(name);
        }
        List<String> known =
                asked.stream().flatMap(each -> each.rows().stream()).distinct().toList();
        only.stream()
                .filter(each -> !known.contains(each))
                .findFirst()
                .flatMap(each -> AssessmentRequest.unknown("row", each, known))
                .ifPresent(reason -> given.options().require(false, "--only: " + reason));
        for (AssessmentRequest each : asked) {
            if (!only.isEmpty() && Collections.disjoint(only, each.rows())) {
                throw problem(each, "--only: this design has none of these rows; add one that all designs have");
            }
            AssessmentRequest request = each.withOnlyOwnRows();
            Optional<String> refusal = request.refusal();
            if (refusal.isPresent()) {
                throw problem(each, refusal.get());
            }
            requests.add(request);
        }
        List<Problem> differences = ComparableDesigns.differences(requests, given.risk());
        if (!differences.isEmpty()) {
            throw new InvalidScenario(differences);
        }
    }

    /** Returns the file's name without its extension. A stream has no name of its own, so it gets that of its scenario. */
    private static String name(Scenario scenario) {
        String path = scenario.source().path();
        String file =
                LongRun.namesAStream(path) ? scenario.name().replaceAll("[^\\w-]", "_") : new File(path).getName();
        String stem = file.replaceFirst("\\.[^.]*$", "");
        return stem.matches("\\.*") ? file : stem;
    }

    private static InvalidScenario problem(AssessmentRequest request, String message) {
        return InputFiles.problem(request.scenario().source().path(), message);
    }

    /** Runs the designs in turn, writes the review, and returns the exit status. */
    int run() throws InvalidScenario, UnwritableOutputException, InterruptedException {
        List<String> folders = folder == null
                ? null
                : new ReviewFolder(
                                folder,
                                names,
                                (index, path) ->
                                        job(index, path).folderRefusal().isEmpty())
                        .choose();
        List<AssessmentJob> jobs = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            Path own = folders == null ? null : folder.resolve(folders.get(i));
            if (own != null) {
                OutputGuard.checkDesignFolder(given.spec(), own);
            }
            jobs.add(job(i, own));
            jobs.get(i).check();
        }
        List<DocumentFile<ReviewResult>> files = outputs.reviewFiles(folder);
        AssessmentOutputs.requireWritable(files, folder);
        OptionalInt handedOn = AssessmentJob.prepare(given, jobs);
        if (handedOn.isPresent()) {
            return handedOn.getAsInt();
        }
        List<ReviewedDesign> designs = new ArrayList<>();
        for (AssessmentJob job : jobs) {
            int index = designs.size();
            if (!given.options().quiet()) {
                Output.error(
                        given.spec().commandLine().getErr(),
                        "design " + (index + 1) + " of " + jobs.size() + ": " + names.get(index)
                                + (job.isFinished()
                                        ? " (reused from " + folder.resolve(folders.get(index)) + ")"
                                        : ""));
            }
            AssessmentResult result = job.run();
            for (DocumentFile<AssessmentResult> each : job.files()) {
                each.write(result);
            }
            designs.add(new ReviewedDesign(names.get(index), folders == null ? null : folders.get(index), result));
        }
        Output out = new Output(given.spec());
        if (!given.options().quiet()) {
            out.review(AssessmentReport.summary(ReviewResult.of(designs, command(true))));
        }
        ReviewResult review = ReviewResult.of(designs, command(false));
        for (DocumentFile<ReviewResult> each : files) {
            each.write(review);
            out.wrote(each.path());
        }
        return review.verdict() == Verdict.MET ? 0 : 1;
    }

    private AssessmentJob job(int index, @Nullable Path own) {
        return new AssessmentJob(
                given,
                requests.get(index),
                own,
                new AssessmentOutputs(given.spec()),
                new MeasuredOptions(given.spec()));
    }

    /** Returns the command that repeats the review. With {@code here}, it has the paths as they were typed. */
    private String command(boolean here) {
        AssessmentRequest first = requests.get(0);
        boolean oneSeed = requests.stream().allMatch(each -> each.seed() == first.seed());
        Stream<String> files = requests.stream().map(each -> Reproduction.argument(each.scenario(), here));
        return "dsqlsim assess " + files.collect(Collectors.joining(" "))
                + (oneSeed ? " --seed " + first.seed() : "")
                + Reproduction.repeated("--set", first.scenario().source().overrides())
                + first.objectiveOptions()
                + Reproduction.repeated("--only", only.isEmpty() ? only : List.of(String.join(",", only)))
                + " --until " + first.until().label()
                + (given.risk() ? " --risk" : "")
                + given.review().coverOptions();
    }
}
