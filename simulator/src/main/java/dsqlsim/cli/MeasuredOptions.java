package dsqlsim.cli;

import dsqlsim.assess.internal.AssessmentDrills;
import dsqlsim.assess.internal.AssessmentFiles;
import dsqlsim.assess.internal.AssessmentRequest;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.FileOutput;
import dsqlsim.report.ResultJson;
import dsqlsim.report.ResultJson.UnreadableResultException;
import dsqlsim.report.RunResult;
import dsqlsim.run.ModelId;
import dsqlsim.run.Reproduction;
import dsqlsim.scenario.InvalidScenario;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The option of {@code assess} that names the results of drills, and the drills of its document. */
final class MeasuredOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--measured",
            paramLabel = "FAILURE=FILE",
            description = "Show the JSON result of a drill beside a row, such as zone=measured.json. A measured miss"
                    + " fails the row. Repeatable.")
    private List<String> arguments = List.of();

    private final Map<String, RunResult> results = new LinkedHashMap<>();

    /** Reads and checks the files before anything is run. */
    void read(AssessmentRequest request) throws InvalidScenario {
        for (String each : arguments) {
            int split = each.indexOf('=');
            if (split < 1 || split == each.length() - 1 || results.containsKey(each.substring(0, split))) {
                throw new ParameterException(
                        spec.commandLine(),
                        "--measured: expected FAILURE=FILE, once for each failure, not '" + each + "'");
            }
            String failure = each.substring(0, split);
            String file = each.substring(split + 1);
            try {
                results.put(failure, ResultJson.read(InputFiles.data(file)));
            } catch (UnreadableResultException e) {
                throw InputFiles.problem(file, e.getMessage());
            }
            OutputGuard.requireNotWritten(spec, file);
            Optional<String> refusal = AssessmentDrills.refusal(request, failure, results.get(failure));
            if (refusal.isPresent()) {
                throw InputFiles.problem("--measured " + each, refusal.get());
            }
        }
    }

    /** Adds the drills, and writes their templates to a folder unless it is null. A template that exists may have been edited. */
    AssessmentResult addDrills(AssessmentFiles files, Path folder) throws InvalidScenario, IOException {
        if (results.isEmpty() && !ModelId.current().equals(files.result().model())) {
            return files.result(); // A folder of another version is shown as it was stored.
        }
        AssessmentFiles drills = AssessmentDrills.of(files, results);
        for (Map.Entry<String, String> each : drills.scenarios().entrySet()) {
            Path target = folder == null ? null : folder.resolve(each.getKey());
            if (target != null && !Files.exists(target)) {
                FileOutput.makeFolder(target.getParent());
                FileOutput.write(target, each.getValue().getBytes(StandardCharsets.UTF_8));
            }
        }
        return files.result().withDrills(drills.result().drills(), Reproduction.repeated("--measured", arguments));
    }
}
