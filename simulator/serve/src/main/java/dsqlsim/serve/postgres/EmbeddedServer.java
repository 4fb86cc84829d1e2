package dsqlsim.serve.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import dsqlsim.serve.protocol.SqlError;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A private PostgreSQL server on a loopback port. It stops, and its files are removed, when this process ends in any way. */
public final class EmbeddedServer implements AutoCloseable {
    private static final String SUPERUSER = "dsqlsim";
    private static final int NOBODY = 65_534;
    private static final long START_SECONDS = 60;

    /** Runs the server until standard input closes, which also happens when the JVM is killed. */
    private static final String SUPERVISOR = """
            trap '' INT TERM HUP
            directory=$1; shift
            exec 3<&0
            "$@" < /dev/null & server=$!
            (read -r _ <&3; kill -QUIT $server) 2> /dev/null &
            wait $server
            echo "dsqlsim: stopped"
            read -r _
            rm -rf "$directory"
            """;

    private static final List<String> SETTINGS = List.of(
            "listen_addresses=127.0.0.1",
            "fsync=off",
            "restart_after_crash=off", // Recovery would lose the newest commits.
            "full_page_writes=off",
            "wal_level=minimal",
            "max_wal_senders=0",
            "wal_writer_delay=10s",
            "wal_writer_flush_after=0", // Otherwise every commit wakes the WAL writer.
            "update_process_title=off",
            "max_wal_size=256MB",
            "max_connections=500",
            "shared_buffers=64MB",
            "dynamic_shared_memory_type=mmap",
            "temp_file_limit=1GB",
            "password_encryption=md5",
            "log_min_messages=fatal",
            "log_min_error_statement=panic");

    /** A way to run PostgreSQL, which refuses to run as root: a prefix of the command, and the user that must own its files. */
    private record Launcher(List<String> prefix, int owner) {}

    private final Process supervisor;
    private final PostgresAddress address;
    /** The directory of the Unix socket, or the empty string if its path is unsuitable. */
    private final String socketDirectory;

    /** Creates and starts a server in a directory. */
    public EmbeddedServer(RunDirectory directory) throws IOException, InterruptedException {
        Path run = directory.path();
        int user = (Integer) Files.getAttribute(run, "unix:uid");
        Path bin = PostgresBinaries.locate(user == 0, run).resolve("bin");
        Launcher launcher = launcher(user, bin, run);
        String password = PasswordExchange.randomHex(16);
        Path data = Files.createDirectory(run.resolve("data"));
        Path passwordFile = Files.createFile(
                run.resolve("password"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(passwordFile, password);
        if (launcher.owner != user) {
            Files.setAttribute(data, "unix:uid", launcher.owner);
            Files.setAttribute(passwordFile, "unix:uid", launcher.owner);
        }
        String failure = failureOf(
                launcher,
                run,
                List.of(
                        bin.resolve("initdb").toString(),
                        "-D",
                        data.toString(),
                        "-U",
                        SUPERUSER,
                        "--pwfile=" + passwordFile,
                        "--auth=md5",
                        "--encoding=UTF8",
                        "--locale=C",
                        "--no-sync",
                        "-c",
                        "max_connections=20",
                        "-c",
                        "dynamic_shared_memory_type=mmap"));
        if (failure != null) {
            throw new IOException("initdb failed: " + failure);
        }
        Files.delete(passwordFile);
        address = new PostgresAddress("127.0.0.1", freePort(), "postgres", SUPERUSER, password);
        List<String> command =
                new ArrayList<>(List.of("/bin/sh", "-c", SUPERVISOR, "dsqlsim-postgres", run.toString()));
        command.addAll(launcher.prefix);
        command.addAll(List.of(
                bin.resolve("postgres").toString(), "-D", data.toString(), "-p", String.valueOf(address.port())));
        SETTINGS.forEach(setting -> command.addAll(List.of("-c", setting)));
        socketDirectory = data.toString().matches("[\\w/.-]{1,80}") ? data.toString() : "";
        command.addAll(List.of("-c", "unix_socket_directories=" + socketDirectory));
        Path log = run.resolve("postgres.log");
        supervisor = process(command, run).redirectOutput(log.toFile()).start();
        awaitReady(log);
    }

    private static Launcher launcher(int user, Path bin, Path run) throws IOException, InterruptedException {
        if (user != 0) {
            return new Launcher(List.of(), user);
        }
        List<String> failures = new ArrayList<>();
        for (Launcher each : List.of(
                new Launcher(List.of("setpriv", "--reuid=" + NOBODY, "--regid=" + NOBODY, "--clear-groups"), NOBODY),
                new Launcher(List.of("chroot", "--userspec=" + NOBODY + ":" + NOBODY, "/"), NOBODY),
                new Launcher(List.of("unshare", "-U"), user))) {
            String failure = failureOf(
                    each,
                    run,
                    List.of(
                            "/bin/sh",
                            "-c",
                            "cd \"$1\" && \"$2\" --version",
                            "sh",
                            run.toString(),
                            bin.resolve("postgres").toString()));
            if (failure == null) {
                return each;
            }
            failures.add(each.prefix.get(0) + ": " + failure);
        }
        throw new IOException("it must run as a user other than root, and every attempt failed ("
                + String.join("; ", failures) + ")");
    }

    /** Runs a command, and returns its output if it fails, else null. */
    private static String failureOf(Launcher launcher, Path run, List<String> arguments) throws InterruptedException {
        List<String> command = new ArrayList<>(launcher.prefix);
        command.addAll(arguments);
        try {
            Process process = process(command, run).start();
            String output = new String(process.getInputStream().readAllBytes(), UTF_8);
            return process.waitFor() == 0 ? null : output.strip();
        } catch (IOException e) {
            return e.getMessage();
        }
    }

    private static ProcessBuilder process(List<String> command, Path run) {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(run.toFile()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("PG") || name.startsWith("LC_"));
        builder.environment().putAll(Map.of("LC_ALL", "C", "TZ", "UTC"));
        return builder;
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private void awaitReady(Path log) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (true) {
            try {
                new PostgresConnection(address, Map.of(), pid -> {}).close();
                return;
            } catch (SqlError e) {
                String output = new String(Files.readAllBytes(log), UTF_8);
                if (output.contains("dsqlsim: stopped") || System.nanoTime() - deadline > 0) {
                    close();
                    throw new IOException("PostgreSQL did not start: " + output.strip(), e);
                }
                Thread.sleep(20);
            }
        }
    }

    /** The address of the superuser. */
    public PostgresAddress address() {
        return address;
    }

    /** The address of the superuser by Unix socket if there is one, because that takes less CPU time than TCP. */
    public PostgresAddress fastestAddress() {
        return socketDirectory.isEmpty()
                ? address
                : new PostgresAddress(
                        socketDirectory, address.port(), address.database(), SUPERUSER, address.password());
    }

    @Override
    public void close() throws IOException {
        supervisor.getOutputStream().close();
        try {
            if (!supervisor.waitFor(10, TimeUnit.SECONDS)) {
                supervisor.descendants().forEach(ProcessHandle::destroyForcibly);
                supervisor.destroyForcibly();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
