package dsqlsim.cli;

import com.google.common.hash.Hashing;
import dsqlsim.report.FileOutput;
import dsqlsim.report.FileOutput.UnwritableOutputException;
import dsqlsim.study.Study;
import dsqlsim.study.StudyFolder;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The deprecated option {@code sweep --state F}, implemented with a study folder.
 *
 * <p>Runs are stored below {@code F.d}, in a folder named after the study's plan. A different scenario, seed or model therefore gets its
 * own folder and is never mixed with earlier runs.
 */
final class SweepState {
    private SweepState() {}

    /** The folder that stores the runs of a study. Creates nothing. */
    static Path folder(Path state, Study study) {
        String hash = Hashing.sha256()
                .hashString(StudyFolder.text(study.plan()), StandardCharsets.UTF_8)
                .toString();
        return state.resolveSibling(state.getFileName() + ".d").resolve(hash.substring(0, 12));
    }

    /** Prints the deprecation notice, and creates the state file if it is missing. An existing file is never changed. */
    static void begin(Path state, Path folder, PrintWriter err) throws UnwritableOutputException {
        Output.error(err, "warning: --state is deprecated; use --out DIR. Runs are stored in " + folder);
        if (!Files.exists(state)) {
            String note = "dsqlsim stores the runs of this sweep in a study folder: " + folder + "\n";
            FileOutput.write(state, note.getBytes(StandardCharsets.UTF_8));
        } else if (!StudyFolder.isBegun(folder)) {
            Output.error(
                    err,
                    "warning: " + state + " was written by another model or for another study, so it is not continued;"
                            + " all runs are simulated again");
        }
    }
}
