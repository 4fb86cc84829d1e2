package released;

import dsqlsim.apptest.AppInstance;
import dsqlsim.apptest.DsqlTest;
import dsqlsim.apptest.FaultType;
import dsqlsim.apptest.InstanceCrashedException;
import dsqlsim.apptest.MustCover;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.apptest.Situation;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;

/** A program that was written against release 0.2.0. It must keep compiling and passing without a change. */
class FrozenInstanceTest {
    @DsqlTest(
            runs = 20,
            faults = {FaultType.CRASH, FaultType.CRASH_AT_COMMIT, FaultType.PAUSE, FaultType.SCHEMA_CONFLICT})
    @MustCover({Situation.CRASHED, Situation.PAUSED})
    void paysAfterACrash(SimulatedApp app) {
        app.allow("truncate");
        app.migrate("first", source -> execute(source, "create table payment (id int primary key)"));
        AppInstance<DataSource> shop = app.instance("shop", () -> app.dataSource("us-east-1"));
        app.actor("customer", () -> {
            shop.pause(Duration.ofMillis(10));
            while (true) {
                try {
                    shop.run(source -> pay(source, 1));
                    return;
                } catch (InstanceCrashedException e) {
                    Thread.sleep(100);
                }
            }
        });
        DataSource batch = app.dataSource("us-east-1");
        app.restartable("batch", () -> pay(batch, 2));
        app.eventually("both are paid", "select count(*) = 2 from payment");
        app.run();
    }

    private static void pay(DataSource source, int id) throws Exception {
        for (int attempt = 0; ; attempt++) {
            try {
                execute(source, "insert into payment values (" + id + ") on conflict do nothing");
                return;
            } catch (SQLException e) {
                if (attempt == 10) {
                    throw e;
                }
                Thread.sleep(100);
            }
        }
    }

    private static void execute(DataSource source, String sql) throws SQLException {
        try (Connection connection = source.getConnection()) {
            connection.createStatement().execute(sql);
        }
    }
}
