package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.SimulatedApp;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** Migrations run once, and every run starts from their result. */
class InitialStateTest {
    @Test
    void allRunsReuseTheMigratedState() throws SQLException {
        AtomicInteger migrations = new AtomicInteger();
        for (int run = 0; run < 3; run++) {
            try (SimulatedApp app = new SimulatedApp(FaultPlan.parse(run + ",conflict@1"))) {
                app.migrate("items", source -> {
                    migrations.incrementAndGet();
                    Bank.sql(source, "create table item (id int primary key, owner text)");
                    Bank.sql(source, "create unique index async on item (owner)");
                    Bank.sql(source, "insert into item values (1, current_user || '@' || current_database())");
                    Bank.sql(source, "create role clerk");
                });
                app.schema("insert into item values (2, 'seed'); update item set id = 3 where id = 2");
                app.actor("idle", () -> {}).run();
                assertThat(app.query("select * from item order by id"))
                        .containsExactly(List.of("1", "admin@postgres"), List.of("3", "seed"));
                assertThatThrownBy(() -> Bank.sql(app.dataSource(), "insert into item values (4, 'seed')"))
                        .hasMessageContaining("duplicate key");
                Bank.sql(app.dataSource(), "delete from item");
                if (run == 2) { // The next test gets this server, which must then be empty.
                    Bank.sql(app.dataSource(), "drop table item");
                }
            }
        }
        assertThat(migrations).hasValue(1);
    }

    @Test
    void aFailedMigrationIsNamed() {
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1"))) {
            app.migrate("typo", source -> {
                Bank.sql(source, "create role clerk");
                Bank.sql(source, "create tabel item");
            });
            assertThatThrownBy(app.actor("idle", () -> {})::run)
                    .hasMessageContainingAll("the migration 'typo' failed", "tabel");
        }
    }

    @Test
    void aDeferredTriggerOfTheSchemaFiresAtTheCommitInEveryRun() {
        for (int run = 0; run < 2; run++) {
            try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("" + run))) {
                app.schema("""
                        create table entry (id int primary key);
                        create table seen (entries bigint);
                        create function note() returns trigger language plpgsql as
                          'begin insert into seen select count(*) from entry; return null; end';
                        create constraint trigger note after insert on entry initially deferred for each row execute function note()
                        """);
                app.actor(
                                "clerk",
                                () -> Bank.sql(
                                        app.dataSource(), "insert into entry values (1); insert into entry values (2)"))
                        .run();
                assertThat(app.query("select entries from seen")).containsExactly(List.of("2"), List.of("2"));
            }
        }
    }
}
