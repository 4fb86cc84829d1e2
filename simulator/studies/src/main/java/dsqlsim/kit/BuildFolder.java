package dsqlsim.kit;

import dsqlsim.assess.FailureCell;
import dsqlsim.explore.GeneratedFailure.FailureTry;
import dsqlsim.explore.KeptFolder;
import dsqlsim.explore.MissFiles;
import dsqlsim.explore.MissStore;
import dsqlsim.run.conclude.Reproduction;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Saves the misses of one test in {@code target/dsqlsim} or {@code build/dsqlsim}. Paths are relative, so commands work on any machine. */
final class BuildFolder implements MissStore {
    private final MissFiles files;

    /** The names of the files depend on {@code identity}, so that different tests use different ones. */
    BuildFolder(String identity) {
        files = files(identity);
    }

    private static MissFiles files(String identity) {
        boolean gradle = !Files.exists(Path.of("target")) && Files.isDirectory(Path.of("build"));
        return new MissFiles(
                Path.of(gradle ? "build" : "target", "dsqlsim"),
                "miss-" + Integer.toHexString(identity.hashCode()),
                "dsqlsim",
                (error, text) -> System.out.println("dsqlsim: " + error.getMessage() + ". Its content is:\n" + text));
    }

    /** Writes a scenario to a file that is never replaced, and returns a command for it. */
    static String commandFor(String subcommand, String text) {
        return files(text).command(0, subcommand, text);
    }

    /** Does the same, and returns the line with the command that keeps that file. */
    static String keepLine(String text, KeptFolder kept) {
        MissFiles files = files(text);
        files.keep(0, text);
        String command = files.keepCommand(0, kept);
        return command == null ? "" : "\nkeep: " + command;
    }

    @Override
    public @Nullable String keepCommand(int finding, KeptFolder kept) {
        return files.keepCommand(finding, kept);
    }

    @Override
    public void keep(int finding, String text) {
        files.keep(finding, text);
    }

    @Override
    public void discard(int finding) {
        files.discard(finding);
    }

    /** Replaces the file of a finding, and returns the command that repeats the try. */
    String again(int finding, FailureTry tried) {
        return files.command(finding, tried);
    }

    /** Does the same, and adds a line with the command that tests remedies. That one needs the duration that shows the miss. */
    @Override
    public String command(int finding, FailureTry tried) {
        String again = again(finding, tried);
        String assess = tried.file().equals(tried.text())
                ? files.command(finding, "assess", tried.text())
                : commandFor("assess", tried.text());
        List<String> rows =
                FailureCell.rowsOfOwnFaults(Dsqlsim.yaml(tried.text()).read());
        return again + "\nremedies: " + assess + " --only " + Reproduction.quoted(String.join(",", rows))
                + (rows.size() > 1 ? "\nThat command tests each fault alone. Check its remedies with this test." : "");
    }
}
