package example;

import dsqlsim.apptest.SimulatedApp;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;

/** Three small cases, each with a bug and its fix. It is outside the package dsqlsim, whose clocks stay real. */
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
