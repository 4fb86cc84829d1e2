package com.example.shop;

import static com.example.shop.ShopDatabase.isConflict;
import static com.example.shop.ShopDatabase.isOutage;
import static com.example.shop.ShopDatabase.update;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;

/** Ordinary JDBC code with three bugs, each beside its fix. It knows nothing of dsqlsim. */
public final class ShopService {
    private static final String ADD = "update account set balance = balance + ? where id = ?";
    private static final String PAY = "insert into payment values (?, ?) on conflict (id) do nothing";

    private final ShopDatabase database;

    public ShopService(ShopDatabase database) {
        this.database = database;
    }

    /** Bug: DSQL does not wait for a row lock. The second committer gets 40001, and nothing retries it. */
    public void depositWithoutRetry(int account, int amount) throws SQLException, InterruptedException {
        database.transact(error -> false, connection -> update(connection, ADD, amount, account));
    }

    /** Fix: retry a conflict. */
    public void deposit(int account, int amount) throws SQLException, InterruptedException {
        database.transact(ShopDatabase::isConflict, connection -> update(connection, ADD, amount, account));
    }

    /** Bug: a COMMIT without a reply may have succeeded, and each attempt has a new key. */
    public void payWithNewKeys(String invoice) throws SQLException, InterruptedException {
        database.transact(
                error -> isConflict(error) || isOutage(error),
                connection -> update(connection, PAY, UUID.randomUUID(), invoice));
    }

    /** Fix: all attempts use one key. */
    public void pay(String invoice) throws SQLException, InterruptedException {
        UUID key = UUID.randomUUID();
        database.transact(
                error -> isConflict(error) || isOutage(error), connection -> update(connection, PAY, key, invoice));
    }

    /** Bug: write skew. Two withdrawals read the same total and write different rows, so they do not conflict. */
    public void withdrawUnlocked(int account, int amount) throws SQLException, InterruptedException {
        withdrawIfCovered("select balance from account", account, amount);
    }

    /** Fix: FOR UPDATE makes the rows that were read conflict too. */
    public void withdraw(int account, int amount) throws SQLException, InterruptedException {
        withdrawIfCovered("select balance from account for update", account, amount);
    }

    private void withdrawIfCovered(String balances, int account, int amount) throws SQLException, InterruptedException {
        database.transact(ShopDatabase::isConflict, connection -> {
            if (sum(connection, balances) >= amount) {
                update(connection, ADD, -amount, account);
            }
        });
    }

    private static int sum(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet rows = statement.executeQuery(query)) {
            int sum = 0;
            while (rows.next()) {
                sum += rows.getInt(1);
            }
            return sum;
        }
    }
}
