package released;

import dsqlsim.apptest.AnyFaultPlan;
import dsqlsim.apptest.DsqlTest;
import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.FaultType;
import dsqlsim.apptest.MustCover;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.apptest.Situation;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import javax.sql.DataSource;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** A program that was written against release 0.1.0. It must keep compiling and passing without a change. */
class FrozenAppTest {
    @DsqlTest(
            runs = 20,
            maxFaults = 2,
            faults = {FaultType.CONFLICT, FaultType.LOSE_REPLY})
    @MustCover({Situation.ABORTED, Situation.UNKNOWN_COMMITTED})
    void paysOnce(SimulatedApp app) {
        payOnce(app);
    }

    @Property(tries = 5, seed = "1")
    void paysOnceUnderAnyPlan(@ForAll("conflicts") FaultPlan plan) {
        payOnce(new SimulatedApp(plan));
    }

    @Provide
    Arbitrary<FaultPlan> conflicts() {
        return AnyFaultPlan.of(FaultType.CONFLICT);
    }

    private static void payOnce(SimulatedApp app) {
        app.set("membership.detect", "2s");
        app.schema("create table payment (id int primary key, invoice text)");
        app.timeLimit(Duration.ofMinutes(2));
        app.tolerate("XX000");
        DataSource source = app.dataSource("us-east-1", Duration.ofSeconds(5));
        app.actor("payer", () -> pay(source));
        app.never("paid twice", "select invoice from payment group by invoice having count(*) > 1");
        app.always("at most one row", "select count(*) <= 1 from payment");
        app.run();
        if (app.queryLong("select count(*) from payment") != 1
                || app.query("select invoice from payment").size() != 1
                || !app.jdbcUrl("us-east-2").startsWith("jdbc:")) {
            throw new AssertionError("expected one payment");
        }
    }

    private static void pay(DataSource source) throws Exception {
        for (int attempt = 0; ; attempt++) {
            try (Connection connection = source.getConnection()) {
                connection.createStatement().execute("insert into payment values (1, 'a') on conflict do nothing");
                return;
            } catch (SQLException e) {
                if (attempt == 10) {
                    throw e;
                }
                Thread.sleep(100);
            }
        }
    }
}
