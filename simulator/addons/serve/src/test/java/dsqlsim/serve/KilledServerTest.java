package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kills {@code serve --data} under load. Each later start must have exactly the commits that clients were or may have been told of. */
@Tag("slow")
class KilledServerTest {
    private static final int CLIENTS = 8;
    private static final int ACCOUNTS = 40;
    private static final String SCHEMA = """
            create table transfer (id bigint primary key, source int, target int);
            create table account (id int primary key, balance int, padding text);
            insert into account select id, 0 from generate_series(0, %d) id;
            """.formatted(ACCOUNTS - 1);
    private static final String WRONG_BALANCES = "select id from account a where balance <>"
            + " (select count(*) from transfer where target = a.id) - (select count(*) from transfer where source = a.id)";

    private enum KillMoment {
        LOAD,
        RECOVERY,
        ARCHIVING,
        START,
        ARCHIVING_AFTER_RECOVERY,
        CLEAN_STOP
    }

    @TempDir
    Path folder;

    private final Random random = new Random(1L + Campaign.firstSeed());
    private final AtomicLong ids = new AtomicLong();
    private final Set<Long> committed = ConcurrentHashMap.newKeySet();
    /** The transfers whose COMMIT got no answer. The next start decides them. */
    private final Set<Long> inDoubt = ConcurrentHashMap.newKeySet();

    private Process server;
    private int interruptedArchives;

    @Test
    void acknowledgedCommitsOutliveAKillUnderLoad() throws Exception {
        killRepeatedly(0, 1);
    }

    @Test
    @Tag("long")
    @Searched(SearchArea.SAFETY)
    void acknowledgedCommitsOutliveKills() throws Exception {
        killRepeatedly(Campaign.firstSeed(), 3);
    }

    /** Kills the server at consecutive moments of a cycle, in which one of any three moments has load. */
    private void killRepeatedly(int first, int kills) throws Exception {
        Files.writeString(folder.resolve("schema.sql"), SCHEMA);
        List<KillMoment> cycle = new ArrayList<>(List.of(KillMoment.values()));
        cycle.addAll(List.of(KillMoment.LOAD, KillMoment.RECOVERY, KillMoment.RECOVERY, KillMoment.LOAD));
        for (int number = first; number < first + kills; number++) {
            KillMoment moment = cycle.get(number % cycle.size());
            Campaign.running("kill " + number + ": " + moment);
            startAndKill(moment, number);
        }
        checkLastStart();
    }

    private String[] flags(boolean fast) {
        List<String> flags = new ArrayList<>(List.of(
                "--data",
                folder.resolve("data").toString(),
                "--init",
                folder.resolve("schema.sql").toString()));
        if (fast) {
            flags.add("--fast");
        }
        return flags.toArray(String[]::new);
    }

    private void startAndKill(KillMoment moment, int number) throws Exception {
        List<String> command = ServeProcess.launcher();
        command.addAll(List.of("--port", "0", "--statement-limit", "600"));
        // Without --fast, several commits are undecided at once.
        command.addAll(List.of(flags(moment != KillMoment.LOAD || number % 2 == 0)));
        Set<String> oldPartials = partialArchives();
        server = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        List<Future<?>> clients = new ArrayList<>();
        try {
            switch (moment) {
                case START -> Thread.sleep(random.nextInt(1500));
                case RECOVERY -> {
                    await(() -> server.descendants().anyMatch(KilledServerTest::isPostgres));
                    Thread.sleep(random.nextInt(60));
                }
                case ARCHIVING_AFTER_RECOVERY -> await(() -> isReady() || !oldPartials.containsAll(partialArchives()));
                default -> {
                    startClients(threads, clients, moment == KillMoment.ARCHIVING ? 60_000 : 10);
                    awaitUnderLoad(moment);
                }
            }
        } finally {
            server.destroyForcibly().waitFor();
            threads.shutdown();
        }
        for (Future<?> client : clients) {
            client.get();
        }
        if (!oldPartials.containsAll(partialArchives())) {
            interruptedArchives++;
        }
    }

    private static boolean isPostgres(ProcessHandle process) {
        return process.info().commandLine().orElse("").contains("postgres -D");
    }

    private void startClients(ExecutorService threads, List<Future<?>> clients, int paddingBytes) throws Exception {
        await(this::isReady);
        int port = Integer.parseInt(output().replaceFirst("(?s).*?postgresql://\\S*:(\\d+)/.*", "$1"));
        compare(port);
        for (int i = 0; i < CLIENTS; i++) {
            Connection connection = connect(port);
            Random own = new Random(random.nextLong());
            clients.add(threads.submit(() -> transferUntilDisconnected(connection, own, paddingBytes)));
        }
    }

    private void awaitUnderLoad(KillMoment moment) throws Exception {
        int enough = committed.size() + 20 + random.nextInt(200);
        await(() -> moment == KillMoment.ARCHIVING ? !partialArchives().isEmpty() : committed.size() >= enough);
        if (moment == KillMoment.CLEAN_STOP) {
            server.destroy();
            await(() -> !server.isAlive() || !partialArchives().isEmpty());
        }
        Thread.sleep(random.nextInt(moment == KillMoment.LOAD ? 20 : 400));
    }

    private Void transferUntilDisconnected(Connection connection, Random own, int paddingBytes) throws SQLException {
        try (connection;
                Statement statement = connection.createStatement()) {
            while (!connection.isClosed()) {
                long id = ids.incrementAndGet();
                try {
                    transfer(statement, id, own, paddingBytes);
                } catch (SQLException e) {
                    if (e.getSQLState().equals("40001")) {
                        inDoubt.remove(id);
                    } else if (e.getSQLState().matches("08...|57...")) {
                        return null;
                    } else {
                        throw e;
                    }
                }
            }
        }
        return null;
    }

    private void transfer(Statement statement, long id, Random own, int paddingBytes) throws SQLException {
        int source = own.nextInt(ACCOUNTS);
        int target = own.nextInt(ACCOUNTS);
        byte[] padding = new byte[paddingBytes];
        own.nextBytes(padding);
        statement.execute("begin; insert into transfer values (%d, %d, %d)".formatted(id, source, target));
        statement.execute("update account set balance = balance - 1 where id = " + source);
        statement.execute("update account set balance = balance + 1, padding = '%s' where id = %d"
                .formatted(HexFormat.of().formatHex(padding), target));
        if (own.nextInt(5) == 0) {
            statement.execute("rollback");
            return;
        }
        inDoubt.add(id);
        statement.execute("commit");
        committed.add(id);
        inDoubt.remove(id);
    }

    private void compare(int port) throws SQLException {
        try (Connection connection = connect(port)) {
            Set<Long> found = numbers(connection, "select id from transfer");
            assertThat(committed).as("lost commits").allMatch(found::contains);
            assertThat(found).as("uncommitted rows").allMatch(id -> committed.contains(id) || inDoubt.contains(id));
            assertThat(numbers(connection, WRONG_BALANCES)).as("wrong balances").isEmpty();
            assertThat(numbers(connection, "select id from account where length(padding) >= 0 or padding is null"))
                    .hasSize(ACCOUNTS);
            committed.addAll(found);
            inDoubt.clear();
        }
    }

    private void checkLastStart() throws Exception {
        try (ServeProcess last = ServeProcess.light(folder, flags(true))) {
            compare(last.port(0));
        }
        System.out.printf("%d commits checked, %d archives interrupted%n", committed.size(), interruptedArchives);
        assertThat(committed).isNotEmpty();
        assertThat(folder.resolve("data").toFile().list())
                .as("the manifest, the lock, two archives and a log")
                .hasSize(5);
    }

    private static Connection connect(int port) throws SQLException {
        return DriverManager.getConnection(
                "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=admin&sslmode=disable");
    }

    private static Set<Long> numbers(Connection connection, String query) throws SQLException {
        Set<Long> numbers = new TreeSet<>();
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            while (rows.next()) {
                numbers.add(rows.getLong(1));
            }
        }
        return numbers;
    }

    private Set<String> partialArchives() {
        String[] names = folder.resolve("data").toFile().list((parent, name) -> name.matches("\\d+\\.dsqlsim-partial"));
        return names == null ? Set.of() : Set.of(names);
    }

    private String output() throws IOException {
        return Files.readString(folder.resolve("output"));
    }

    private boolean isReady() throws IOException {
        return output().contains("Ready.");
    }

    private void await(Callable<Boolean> condition) throws Exception {
        long deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(10);
        for (boolean alive = server.isAlive(); !condition.call(); alive = server.isAlive()) {
            assertThat(alive && System.nanoTime() < deadline).as(output()).isTrue();
            Thread.sleep(10);
        }
    }
}
