package example;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dsqlsim.apptest.AppInstance;
import dsqlsim.apptest.InstanceCrashedException;
import dsqlsim.apptest.SimulatedApp;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;

/** Small cases, most with a bug and its fix. This class is outside the package dsqlsim, whose clocks stay real. */
final class Bank {
    static final String SCHEMA = """
            create table account (id int primary key, balance int not null);
            create table payment (id uuid primary key default gen_random_uuid(), invoice text not null);
            insert into account values (1, 50), (2, 50);
            """;

    interface Work {
        void run(Connection connection) throws SQLException;
    }

    private Bank() {}

    /** Runs a statement and returns its first value, or null. */
    static String sql(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            if (!statement.execute()) {
                return null;
            }
            try (ResultSet rows = statement.getResultSet()) {
                return rows.next() ? rows.getString(1) : null;
            }
        }
    }

    static String sql(DataSource source, String sql, Object... values) throws SQLException {
        try (Connection connection = source.getConnection()) {
            return sql(connection, sql, values);
        }
    }

    /** Runs a transaction, and retries it in the next region after any error. */
    static void transact(int attempts, Work work, DataSource... regions) throws Exception {
        for (int attempt = 1; ; attempt++) {
            try (Connection connection = regions[(attempt - 1) % regions.length].getConnection()) {
                connection.setAutoCommit(false);
                work.run(connection);
                connection.commit();
                return;
            } catch (SQLException e) {
                if (attempt == attempts) {
                    throw e;
                }
                Thread.sleep(ThreadLocalRandom.current().nextInt(50 * attempt));
            }
        }
    }

    static void deposits(SimulatedApp app, boolean fixed) {
        app.schema(SCHEMA);
        for (String name : new String[] {"ann", "bob", "cy"}) {
            app.actor(name, () -> {
                for (int i = 0; i < 3; i++) {
                    transact(
                            fixed ? 30 : 1,
                            each -> sql(each, "update account set balance = balance + 1 where id = 1"),
                            app.dataSource());
                }
            });
        }
        app.run();
    }

    static void payment(SimulatedApp app, boolean fixed) {
        app.schema(SCHEMA);
        DataSource east1 = app.dataSource("us-east-1", Duration.ofSeconds(2));
        DataSource east2 = app.dataSource("us-east-2", Duration.ofSeconds(2));
        app.actor("payer", () -> {
            UUID key = UUID.randomUUID();
            String insert = "insert into payment values (?, 'invoice-1') on conflict (id) do nothing";
            transact(30, each -> sql(each, insert, fixed ? key : UUID.randomUUID()), east1, east2);
        });
        app.never("paid twice", "select invoice from payment group by invoice having count(*) > 1");
        app.run();
    }

    static HikariDataSource pool(SimulatedApp app, int size) {
        HikariConfig config = new HikariConfig();
        config.setJdbcUrl(app.jdbcUrl("us-east-1"));
        config.setMaximumPoolSize(size);
        return new HikariDataSource(config);
    }

    /** A service with four threads and two connections. It pays invoices in parallel, and may crash. */
    private record PaymentService(HikariDataSource pool, ExecutorService executor) implements AutoCloseable {
        void payAll() throws Exception {
            List<Callable<Void>> payments = new ArrayList<>();
            for (String invoice : List.of("a", "b", "c", "d")) {
                UUID key = UUID.nameUUIDFromBytes(invoice.getBytes(UTF_8));
                payments.add(() -> {
                    transact(
                            100,
                            each -> sql(each, "insert into payment values (?, ?) on conflict do nothing", key, invoice),
                            pool);
                    return null;
                });
            }
            for (Future<Void> each : executor.invokeAll(payments)) {
                each.get();
            }
        }

        @Override
        public void close() {
            executor.shutdown();
            pool.close();
        }
    }

    static void pooledPayments(SimulatedApp app) {
        app.schema(SCHEMA);
        AppInstance<PaymentService> service =
                app.instance("bank", () -> new PaymentService(pool(app, 2), Executors.newFixedThreadPool(4)));
        app.actor("client", () -> {
            while (true) {
                try {
                    service.run(PaymentService::payAll);
                    return;
                } catch (InstanceCrashedException e) {
                    Thread.sleep(100);
                }
            }
        });
        app.eventually("all are paid", "select count(*) = 4 from payment");
        app.run();
    }

    static void withdrawals(SimulatedApp app, boolean fixed) {
        app.schema(SCHEMA);
        String total = "select sum(balance) from (select balance from account" + (fixed ? " for update" : "") + ") a";
        for (int id : new int[] {1, 2}) {
            Work withdraw = each -> {
                if (Integer.parseInt(sql(each, total)) >= 80) {
                    sql(each, "update account set balance = balance - 80 where id = ?", id);
                }
            };
            app.actor("owner-" + id, () -> transact(30, withdraw, app.dataSource()));
        }
        app.always("covered", "select sum(balance) >= 0 from account");
        app.run();
    }
}
