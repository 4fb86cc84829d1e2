import static org.junit.jupiter.api.Assertions.assertEquals;

import dsqlsim.apptest.DsqlTest;
import dsqlsim.apptest.SimulatedApp;
import java.sql.Connection;

/** Runs an application test in a project that has its own version of Jackson. */
class HostApplicationTest {
    @DsqlTest(replay = "1")
    void inserts(SimulatedApp app) {
        app.schema("create table t (id int primary key)");
        app.actor("writer", () -> {
            try (Connection connection = app.dataSource("us-east-1").getConnection()) {
                connection.createStatement().execute("insert into t values (1)");
            }
        });
        app.run();
        assertEquals(1, app.queryLong("select count(*) from t"));
    }
}
