package example;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.apptest.DsqlTest;
import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.FaultType;
import dsqlsim.apptest.MustCover;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.apptest.SimulatedApp.AppCode;
import dsqlsim.apptest.Situation;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.sql.SQLException;
import java.util.List;
import java.util.function.Function;
import javax.sql.DataSource;
import org.hibernate.SessionFactory;
import org.hibernate.cfg.Configuration;
import org.jdbi.v3.core.Jdbi;
import org.jdbi.v3.core.transaction.SerializableTransactionRunner;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.retry.support.RetryTemplate;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Transactional;

/** Unchanged libraries run in the simulation, and their retries work. */
@Tag("slow")
class LibrariesTest {
    private static final String DEPOSIT = "update account set balance = balance + 1 where id = 1";

    @EnableTransactionManagement
    public static class Transactions {}

    public static class Deposits {
        private final JdbcTemplate jdbc;

        public Deposits(DataSource source) {
            jdbc = new JdbcTemplate(source);
        }

        @Transactional(timeout = 5)
        public void deposit() {
            int balance = jdbc.queryForObject("select balance from account where id = ?", Integer.class, 1);
            jdbc.update("update account set balance = ? where id = ?", balance + 1, 1);
        }
    }

    @Entity
    @Table(name = "account")
    public static class AccountRow {
        @Id
        public int id;

        public int balance;
    }

    private static void depositThrice(SimulatedApp app, AppCode deposit) {
        List.of("ann", "bob", "cy").forEach(name -> app.actor(name, deposit));
        app.run();
        assertThat(app.queryLong("select balance from account where id = 1")).isEqualTo(53);
    }

    private static void retrying(Runnable work) throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                work.run();
                return;
            } catch (RuntimeException e) {
                Throwable cause = e;
                while (cause != null && !(cause instanceof SQLException)) {
                    cause = cause.getCause();
                }
                if (attempt == 20 || !(cause instanceof SQLException error && "40001".equals(error.getSQLState()))) {
                    throw e;
                }
                Thread.sleep(10L * attempt);
            }
        }
    }

    private static void withSpring(SimulatedApp app, Function<DataSource, PlatformTransactionManager> manager) {
        DataSource source = app.schema(Bank.SCHEMA).dataSource();
        try (AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext()) {
            context.register(Transactions.class);
            context.registerBean(PlatformTransactionManager.class, () -> manager.apply(source));
            context.registerBean(Deposits.class, () -> new Deposits(source));
            context.refresh();
            Deposits deposits = context.getBean(Deposits.class);
            RetryTemplate retry = RetryTemplate.builder()
                    .maxAttempts(20)
                    .exponentialBackoff(500, 2, 2_000, true)
                    .retryOn(ConcurrencyFailureException.class)
                    .build();
            depositThrice(
                    app,
                    () -> retry.execute(attempt -> {
                        deposits.deposit();
                        return null;
                    }));
        }
    }

    @DsqlTest(runs = 5, faults = FaultType.CONFLICT)
    @MustCover(Situation.REAL_CONFLICT)
    void spring(SimulatedApp app) {
        withSpring(app, JdbcTransactionManager::new);
    }

    @Test
    @Tag("long")
    void springsBackoffRepeats() {
        Function<String, List<String>> history = plan -> {
            try (SimulatedApp app = new SimulatedApp(FaultPlan.parse(plan))) {
                withSpring(app, JdbcTransactionManager::new);
                return app.history();
            }
        };
        assertThat(history.apply("4,conflict@1,conflict@3")).isEqualTo(history.apply("4,conflict@1,conflict@3"));
    }

    @Test
    void springsOlderTransactionManagerHidesTheConflictFromTheRetry() {
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1,conflict@1"))) {
            assertThatThrownBy(() -> withSpring(app, DataSourceTransactionManager::new))
                    .hasMessageContainingAll("TransactionSystemException", "40001");
        }
    }

    @DsqlTest(runs = 5, faults = FaultType.CONFLICT, maxFaults = 1)
    @Tag("long")
    @MustCover(Situation.REAL_CONFLICT)
    void jdbi(SimulatedApp app) {
        Jdbi jdbi = Jdbi.create(app.schema(Bank.SCHEMA).dataSource());
        jdbi.setTransactionHandler(new SerializableTransactionRunner());
        depositThrice(app, () -> jdbi.useTransaction(handle -> handle.execute(DEPOSIT)));
    }

    @DsqlTest(runs = 5, faults = FaultType.CONFLICT)
    @Tag("long")
    @MustCover(Situation.REAL_CONFLICT)
    void jooq(SimulatedApp app) {
        DSLContext jooq = DSL.using(app.schema(Bank.SCHEMA).dataSource(), SQLDialect.POSTGRES);
        Field<Integer> balance = DSL.field("balance", Integer.class);
        depositThrice(
                app,
                () -> retrying(() -> jooq.transaction(transaction -> transaction
                        .dsl()
                        .update(DSL.table("account"))
                        .set(balance, balance.plus(1))
                        .where(DSL.field("id").eq(1))
                        .execute())));
    }

    @DsqlTest(runs = 5, faults = FaultType.CONFLICT)
    @Tag("long")
    @MustCover(Situation.REAL_CONFLICT)
    void hibernate(SimulatedApp app) {
        Configuration configuration = new Configuration().addAnnotatedClass(AccountRow.class);
        configuration
                .getProperties()
                .put("hibernate.connection.datasource", app.schema(Bank.SCHEMA).dataSource());
        try (SessionFactory sessions = configuration.buildSessionFactory()) {
            depositThrice(
                    app,
                    () -> retrying(
                            () -> sessions.inTransaction(session -> session.find(AccountRow.class, 1).balance++)));
        }
    }
}
