package dsqlsim.apptest;

import dsqlsim.apptest.SimulatedApp.Migration;
import dsqlsim.serve.sql.SqlStatement;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import javax.sql.DataSource;

/** The SQL and the migrations that build the state with which every run of a test starts. */
final class InitialState {
    /** The migrations in their order, by a description for messages. SQL that follows a migration is one too. */
    final Map<String, Migration> migrations = new LinkedHashMap<>();

    private final StringBuilder script = new StringBuilder();
    private final List<Object> identity = new ArrayList<>();

    void addSql(String sql) {
        identity.add(sql);
        if (migrations.isEmpty()) {
            script.append(sql).append("\n;");
        } else {
            migrations.put("the schema(...) of step " + identity.size(), source -> execute(source, sql));
        }
    }

    /** Returns false if the name is taken. The class of the code keeps equal names in different tests apart. */
    boolean addMigration(String name, Migration code) {
        identity.add(List.of(name, code.getClass()));
        return migrations.putIfAbsent("the migration '" + name + "'", code) == null;
    }

    private static void execute(DataSource source, String sql) throws SQLException {
        try (Connection connection = source.getConnection();
                Statement statement = connection.createStatement()) {
            for (SqlStatement each : SqlStatement.split(sql)) {
                statement.execute(each.text());
            }
        }
    }

    /** The SQL that precedes all migrations. */
    String script() {
        return script.toString();
    }

    /** A value that is equal for tests that can share a database. */
    List<Object> identity() {
        return List.copyOf(identity);
    }
}
