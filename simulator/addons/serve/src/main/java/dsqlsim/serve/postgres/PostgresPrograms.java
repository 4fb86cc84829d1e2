package dsqlsim.serve.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the programs of the embedded PostgreSQL in a run directory. They refuse to run as root, so another user may run them. */
final class PostgresPrograms {
    static final String SUPERUSER = "dsqlsim";
    /** The file in a data directory that holds the superuser's password. */
    private static final String PASSWORD = "dsqlsim.password";

    private static final int NOBODY = 65_534;

    /** A prefix of the command, and the user that must own PostgreSQL's files. */
    private record Launcher(List<String> prefix, int owner) {}

    final Path run;

    private final Path bin;
    private final int user;
    private final Launcher launcher;

    PostgresPrograms(RunDirectory directory) throws IOException, InterruptedException {
        run = directory.path();
        user = (Integer) Files.getAttribute(run, "unix:uid");
        bin = PostgresBinaries.locate(user == 0, run).resolve("bin");
        launcher = findLauncher();
    }

    private Launcher findLauncher() throws IOException, InterruptedException {
        if (user != 0) {
            return new Launcher(List.of(), user);
        }
        List<String> failures = new ArrayList<>();
        for (Launcher each : List.of(
                new Launcher(List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"), NOBODY),
                new Launcher(List.of("chroot", "--userspec=" + NOBODY + ":" + NOBODY, "/"), NOBODY),
                new Launcher(List.of("unshare", "-U"), user))) {
            List<String> command = new ArrayList<>(each.prefix);
            command.addAll(List.of(
                    "/bin/sh",
                    "-c",
                    "cd \"$1\" && \"$2\" --version",
                    "sh",
                    run.toString(),
                    bin.resolve("postgres").toString()));
            String failure = failureOf(command);
            if (failure == null) {
                return each;
            }
            failures.add(each.prefix.get(0) + ": " + failure);
        }
        throw new IOException("it must run as a user other than root, and every attempt failed ("
                + String.join("; ", failures) + ")");
    }

    /** Gives a file to the user that runs PostgreSQL, and returns it. */
    Path own(Path file) throws IOException {
        return launcher.owner == user ? file : Files.setAttribute(file, "unix:uid", launcher.owner);
    }

    /** Creates a directory that only the user that runs PostgreSQL can read. */
    Path createDirectory(Path directory) throws IOException {
        return own(Files.createDirectory(
                directory, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))));
    }

    /** Creates a data directory. */
    void initialize(Path data) throws IOException, InterruptedException {
        createDirectory(data);
        Path password = Files.createFile(
                run.resolve("password"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        own(Files.writeString(password, PasswordExchange.randomHex(16)));
        String failure = failureOf(command(
                "initdb",
                List.of(
                        "-D",
                        data.toString(),
                        "-U",
                        SUPERUSER,
                        "--pwfile=" + password,
                        "--auth=md5",
                        "--encoding=UTF8",
                        "--locale=C",
                        "--no-sync",
                        "--wal-segsize=1", // Each copy of the directory includes a segment.
                        "-c",
                        "max_connections=20",
                        "-c",
                        "dynamic_shared_memory_type=mmap")));
        if (failure != null) {
            throw new IOException("initdb failed: " + failure);
        }
        Files.move(password, data.resolve(PASSWORD));
    }

    static String password(Path data) throws IOException {
        return Files.readString(data.resolve(PASSWORD));
    }

    List<String> command(String program, List<String> arguments) {
        List<String> command = new ArrayList<>(launcher.prefix);
        command.add(bin.resolve(program).toString());
        command.addAll(arguments);
        return command;
    }

    /**
     * Prepares a shell script whose first argument is the run directory. It leaves this process group if the system has
     * {@code setsid}, so that a signal to the group does not reach it.
     */
    ProcessBuilder script(String text, List<String> arguments) {
        List<String> command = new ArrayList<>();
        Stream.of("/usr/bin/setsid", "/bin/setsid")
                .filter(program -> Files.isExecutable(Path.of(program)))
                .findFirst()
                .ifPresent(command::add);
        // Job control gives the script's background jobs their own groups. The shell of macOS supports it without a
        // terminal.
        String grouping = command.isEmpty() ? "set -m 2> /dev/null\n" : "";
        command.addAll(List.of(
                "/bin/sh", "-c", "trap '' INT TERM HUP\n" + grouping + text, "dsqlsim-postgres", run.toString()));
        command.addAll(arguments);
        return process(command);
    }

    /** Runs a command, and returns its output if it fails, else null. */
    private @Nullable String failureOf(List<String> command) throws InterruptedException {
        try {
            Process process = process(command).start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            return process.waitFor() == 0 ? null : output.strip();
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    private ProcessBuilder process(List<String> command) {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(run.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("PG") || name.startsWith("LC_"));
        builder.environment().putAll(Map.of("LC_ALL", "C", "TZ", "UTC"));
        return builder;
    }
}
