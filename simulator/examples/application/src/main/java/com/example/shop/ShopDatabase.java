package com.example.shop;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;
import javax.sql.DataSource;

/** Runs transactions on the endpoints of one cluster. */
public final class ShopDatabase {
    private static final int ATTEMPTS = 20;

    interface TransactionBody {
        void run(Connection connection) throws SQLException;
    }

    private final List<DataSource> regions;

    public ShopDatabase(DataSource... regions) {
        this.regions = List.of(regions);
    }

    static boolean isConflict(SQLException error) {
        return "40001".equals(error.getSQLState());
    }

    /** After these errors, a COMMIT may or may not have succeeded. */
    static boolean isOutage(SQLException error) {
        return String.valueOf(error.getSQLState()).matches("08...|57P0.|XX000");
    }

    static void update(Connection connection, String sql, Object... values) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            statement.executeUpdate();
        }
    }

    /** Runs a transaction. It retries the given errors with backoff, and moves to the next region after an outage. */
    void transact(Predicate<SQLException> retried, TransactionBody body) throws SQLException, InterruptedException {
        int region = 0;
        for (int attempt = 1; ; attempt++) {
            try (Connection connection = regions.get(region % regions.size()).getConnection()) {
                connection.setAutoCommit(false);
                body.run(connection);
                connection.commit();
                return;
            } catch (SQLException e) {
                if (attempt == ATTEMPTS || !retried.test(e)) {
                    throw e;
                }
                region += isOutage(e) ? 1 : 0;
                Thread.sleep(ThreadLocalRandom.current().nextInt(100 * attempt));
            }
        }
    }
}
