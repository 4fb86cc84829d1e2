package dsqlsim.serve.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.util.concurrent.Uninterruptibles;
import dsqlsim.serve.protocol.SqlError;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A running PostgreSQL server. If this process ends in any way, the server stops and the whole run directory is removed. */
final class ServerProcess {
    private static final long START_SECONDS = 60;
    private static final long STOP_SECONDS = 10;

    /**
     * Runs the server until standard input names a signal or closes, which also happens when the JVM is killed. A second line of
     * input keeps the run directory.
     */
    private static final String SUPERVISOR = """
            directory=$1; shift
            exec 3<&0
            "$@" < /dev/null & server=$!
            (read -r signal <&3; kill -"${signal:-QUIT}" $server) 2> /dev/null &
            wait $server
            echo "dsqlsim: stopped with status $?."
            read -r _ || rm -rf "$directory"
            """;

    private static final List<String> SETTINGS = List.of(
            "fsync=off",
            "restart_after_crash=off", // Recovery would lose the newest commits.
            "full_page_writes=off",
            "wal_level=minimal",
            "max_wal_senders=0",
            "wal_writer_delay=10s",
            "wal_writer_flush_after=0", // Otherwise every commit wakes the WAL writer.
            "wal_recycle=off", // Otherwise a stopped server's directory holds spare segments.
            "wal_init_zero=off",
            "max_logical_replication_workers=0",
            "update_process_title=off",
            "max_wal_size=256MB",
            "max_connections=500",
            // No session is serializable, and each server would reserve memory for these locks.
            "max_pred_locks_per_transaction=10",
            "shared_buffers=64MB",
            "dynamic_shared_memory_type=mmap",
            "temp_file_limit=1GB",
            "default_text_search_config=pg_catalog.simple",
            "dsql_audit.log=none",
            "dsql_audit.log_parameter=off",
            "dsql_audit.log_parameter_max_size=0",
            "dsql_audit.log_rows=off",
            "dsql_audit.log_statement=on",
            "password_encryption=md5",
            "log_min_messages=fatal",
            "log_min_error_statement=panic");

    /** The superuser's address on the loopback port. */
    final PostgresAddress address;
    /** The superuser's address by Unix socket if the path of the data directory allows one, else {@link #address}. */
    final PostgresAddress fastestAddress;

    private final Process supervisor;
    private final Path log;

    /** Starts a server. Unless {@code needsPort} is set, it has a loopback port only if it has no Unix socket. */
    ServerProcess(PostgresPrograms programs, Path data, boolean needsPort, List<String> extraSettings)
            throws IOException {
        String socket = data.toString().matches("[\\w/.-]{1,80}") ? data.toString() : "";
        String password = PostgresPrograms.password(data);
        int port = freePort();
        address = new PostgresAddress("127.0.0.1", port, "postgres", PostgresPrograms.SUPERUSER, password);
        fastestAddress = socket.isEmpty()
                ? address
                : new PostgresAddress(socket, port, address.database(), address.user(), password);
        List<String> arguments = new ArrayList<>(List.of("-D", data.toString(), "-p", String.valueOf(port)));
        SETTINGS.forEach(setting -> arguments.addAll(List.of("-c", setting)));
        arguments.addAll(List.of("-c", "unix_socket_directories=" + socket));
        arguments.addAll(List.of("-c", "listen_addresses=" + (needsPort || socket.isEmpty() ? address.host() : "")));
        extraSettings.forEach(setting -> arguments.addAll(List.of("-c", setting)));
        log = data.resolveSibling(data.getFileName() + ".log");
        supervisor = programs.script(SUPERVISOR, programs.command("postgres", arguments))
                .redirectOutput(log.toFile())
                .start();
        awaitReady();
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private void awaitReady() throws IOException {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(START_SECONDS);
        while (true) {
            try {
                new PostgresConnection(fastestAddress, Map.of(), pid -> {}).close();
                return;
            } catch (SqlError e) {
                String output = output();
                if (output.contains("dsqlsim: stopped") || System.nanoTime() - deadline > 0) {
                    abort();
                    throw new IOException("PostgreSQL did not start: " + output, e);
                }
                Uninterruptibles.sleepUninterruptibly(5, TimeUnit.MILLISECONDS);
            }
        }
    }

    private String output() throws IOException {
        return new String(Files.readAllBytes(log), UTF_8).strip();
    }

    /** Stops the server after a checkpoint, so that its data directory can be copied. */
    void stop() throws IOException {
        boolean crashed = output().contains("dsqlsim: stopped");
        end("INT\nkeep\n");
        if (crashed || !output().contains("dsqlsim: stopped with status 0.")) {
            throw new IOException("PostgreSQL did not stop cleanly: " + output());
        }
    }

    /** Stops the server at once. Its data directory is then unusable. */
    void abort() {
        end("QUIT\nkeep\n");
    }

    /** Stops the server and removes the run directory, unless the server was stopped before. */
    void remove() {
        end("");
    }

    private void end(String input) {
        try (OutputStream pipe = supervisor.getOutputStream()) {
            pipe.write(input.getBytes(UTF_8));
        } catch (IOException e) {
            // The supervisor has already ended.
        }
        if (supervisor
                        .onExit()
                        .completeOnTimeout(null, STOP_SECONDS, TimeUnit.SECONDS)
                        .join()
                == null) {
            supervisor.descendants().forEach(ProcessHandle::destroyForcibly);
            supervisor.destroyForcibly();
        }
    }
}
