package example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dsqlsim.apptest.AnyFaultPlan;
import dsqlsim.apptest.AppFailure;
import dsqlsim.apptest.DsqlTest;
import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.FaultType;
import dsqlsim.apptest.MustCover;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.apptest.Situation;
import dsqlsim.testing.FullCheck;
import dsqlsim.vocabulary.Warning;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Timer;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** The JUnit extension and the jqwik support find, shrink and replay failures. The nested classes fail on purpose. */
@Tag("slow")
@net.jqwik.api.Tag("slow")
class SearchTest {
    static class WithJupiter {
        @DsqlTest
        void paysTwice(SimulatedApp app) {
            Bank.payment(app, false);
        }

        @DsqlTest(runs = 20)
        @MustCover({Situation.UNKNOWN_COMMITTED, Situation.ABORTED})
        void paysOnce(SimulatedApp app) {
            Bank.payment(app, true);
        }

        @DsqlTest(runs = 3, faults = FaultType.CONFLICT)
        @MustCover(Situation.UNKNOWN_COMMITTED)
        void uncovered(SimulatedApp app) {
            Bank.payment(app, false);
        }

        @DsqlTest(faults = FaultType.LOSE_REPLY)
        void failsAtTheEnd(SimulatedApp app) {
            Bank.deposits(app, true);
            assertThat(app.queryLong("select balance from account where id = 1"))
                    .isEqualTo(59);
        }

        @DsqlTest
        void forgetsToRun(SimulatedApp app) {
            app.actor("idle", () -> {});
        }

        /** The thread of a timer ends if the timer is garbage collected. */
        private Timer flusher;

        @DsqlTest(runs = 5, maxFaults = 0)
        void startsAThreadOnce(SimulatedApp app) {
            if (flusher == null) {
                flusher = new Timer("flusher");
            }
            Bank.payment(app, true);
        }

        @DsqlTest(runs = 2, faults = FaultType.CRASH)
        void hasNothingToCrash(SimulatedApp app) {
            Bank.payment(app, true);
        }

        @DsqlTest(runs = 2)
        void sendsNothing(SimulatedApp app) {
            app.schema(Bank.SCHEMA).actor("idle", () -> {}).run();
        }
    }

    static class LongJobs {
        @DsqlTest(runs = 1)
        @SuppressWarnings("FutureReturnValueIgnored")
        void leavesAnHourlyTask(SimulatedApp app) {
            Executors.newScheduledThreadPool(1).scheduleAtFixedRate(() -> {}, 1, 1, TimeUnit.HOURS);
            job(app, 1, 0);
        }

        /** Inserts rows one by one, and wrongly ignores an error in the given insert. */
        static void job(SimulatedApp app, int rows, int careless) {
            app.schema(Bank.SCHEMA).tolerate("08", "XX000", "40001");
            AtomicBoolean done = new AtomicBoolean();
            app.actor("job", () -> {
                try (Connection connection = app.dataSource().getConnection()) {
                    for (int i = 1; i <= rows; i++) {
                        try {
                            Bank.sql(connection, "insert into payment (invoice) values ('" + i + "')");
                        } catch (SQLException e) {
                            if (i != careless) {
                                throw e;
                            }
                        }
                    }
                }
                done.set(true);
            });
            app.run();
            assertThat(!done.get() || app.queryLong("select count(*) from payment") == rows)
                    .isTrue();
        }

        @DsqlTest(faults = {FaultType.LOSE_REPLY, FaultType.CONFLICT})
        void ignoresAnErrorInTheMiddle(SimulatedApp app) {
            job(app, 10, 7);
        }

        @Property(tries = 200, seed = "1", shrinking = ShrinkingMode.OFF)
        void ignoresALateError(@ForAll("oneConflict") FaultPlan plan) {
            job(new SimulatedApp(plan), 18, 18);
        }

        @Provide
        Arbitrary<FaultPlan> oneConflict() {
            return AnyFaultPlan.of(1, FaultType.CONFLICT);
        }

        @DsqlTest(runs = 4, faults = FaultType.CONFLICT)
        void hasTooFewRuns(SimulatedApp app) {
            job(app, 10, 0);
        }

        @DsqlTest(faults = FaultType.CONFLICT)
        void failsOnlyInItsErrorHandler(SimulatedApp app) {
            app.schema(Bank.SCHEMA).actor("job", () -> {
                try {
                    Bank.sql(app.dataSource(), "delete from account");
                } catch (SQLException e) {
                    Bank.sql(app.dataSource(), "insert into payment (invoice) values ('failed')");
                }
            });
            app.run();
        }
    }

    static class WithInputs {
        static final List<Long> INPUTS = new ArrayList<>();

        @Property(tries = 50, shrinking = ShrinkingMode.OFF)
        void paysTwice(@ForAll FaultPlan plan, @ForAll long input) {
            INPUTS.add(input);
            SimulatedApp app = new SimulatedApp(plan).schema(Bank.SCHEMA);
            app.actor("idle", () -> {}).run();
            assertThat(INPUTS).hasSizeLessThan(4);
        }
    }

    static class WithJqwik {
        @Property(tries = 100, seed = "1", shrinking = ShrinkingMode.FULL)
        void paysTwice(@ForAll FaultPlan plan) {
            Bank.payment(new SimulatedApp(plan), false);
        }

        @Provide
        Arbitrary<FaultPlan> conflicts() {
            return AnyFaultPlan.of(FaultType.CONFLICT);
        }

        @Property(tries = 10, seed = "1")
        @MustCover(Situation.REAL_CONFLICT)
        void locks(@ForAll("conflicts") FaultPlan plan) {
            Bank.withdrawals(new SimulatedApp(plan), true);
        }

        @Property(tries = 3, seed = "1")
        @MustCover(Situation.OUTAGE)
        void uncovered(@ForAll("conflicts") FaultPlan plan) {
            Bank.payment(new SimulatedApp(plan), true);
        }
    }

    private static Map<String, Throwable> failures(Class<?> type, int tests) {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();
        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .selectors(selectClass(type))
                                .configurationParameter("jqwik.database", "")
                                .configurationParameter("jqwik.reporting.usejunitplatform", "true")
                                .build(),
                        listener);
        assertThat(listener.getSummary().getTestsStartedCount()).isEqualTo(tests);
        Map<String, Throwable> failures = new TreeMap<>();
        listener.getSummary()
                .getFailures()
                .forEach(each -> failures.put(
                        each.getTestIdentifier().getDisplayName().replaceAll("\\(.*", ""), each.getException()));
        return failures;
    }

    @Test
    void theExtensionFindsAndShrinks() {
        Map<String, Throwable> failures = failures(WithJupiter.class, 8);
        assertThat(failures)
                .containsOnlyKeys(
                        "paysTwice",
                        "uncovered",
                        "failsAtTheEnd",
                        "forgetsToRun",
                        "sendsNothing",
                        "startsAThreadOnce",
                        "hasNothingToCrash");
        assertThat(failures.get("startsAThreadOnce"))
                .hasMessageContaining("Only the first run started the threads [flusher]");
        assertThat(failures.get("hasNothingToCrash")).hasMessageContaining("strike only instances");
        assertThat(failures.get("paysTwice"))
                .hasMessageContainingAll(
                        "'paid twice' is violated", "FAULT", "was committed", "#paysTwice' -Ddsqlsim.replay=")
                .satisfies(each -> assertThat(each.getMessage().lines()).noneMatch(Warning::isSentence));
        assertThat(((AppFailure) failures.get("paysTwice")).plan().faults()).hasSize(1);
        assertThat(failures.get("failsAtTheEnd")).hasMessageContainingAll("after run()", "59", "lose-reply");
        assertThat(failures.get("uncovered")).hasMessageContaining("must cover [UNKNOWN_COMMITTED]");
        assertThat(failures.get("forgetsToRun")).hasMessageContaining("did not call app.run()");
        assertThat(failures.get("sendsNothing")).hasMessageContaining("No actor sent SQL");
    }

    @Test
    void faultsReachEveryStatementAndAPassNamesTheRest() {
        PrintStream console = System.out;
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Map<String, Throwable> failures;
        System.setOut(new PrintStream(printed, true, UTF_8));
        try {
            failures = failures(LongJobs.class, 5);
        } finally {
            System.setOut(console);
        }
        assertThat(failures)
                .containsOnlyKeys("ignoresAnErrorInTheMiddle", "ignoresALateError", "failsOnlyInItsErrorHandler");
        assertThat(failures.get("ignoresAnErrorInTheMiddle"))
                .hasMessageEndingWith(",conflict@7")
                .satisfies(each -> assertThat(each.getMessage().lines()).noneMatch(Warning::isSentence));
        assertThat(failures.get("ignoresALateError")).hasMessageContaining(",conflict@18");
        assertThat(failures.get("failsOnlyInItsErrorHandler")).hasMessageEndingWith(",conflict@1,conflict@2");
        assertThat(printed.toString(UTF_8))
                .contains(
                        "hasTooFewRuns passed 4 runs: 1 without faults, 3 of 10 single faults",
                        "allow more than 10 runs",
                        "could have waited longer for a task that was scheduled at example.SearchTest$LongJobs.leaves",
                        "job: the commit of insert into payment (invoice) values (?) (7 of 10 executions)");
    }

    @Test
    @Tag("sampled")
    void aJqwikReplayHasTheSameInputs() {
        if (!FullCheck.isRunning()) {
            System.setProperty("dsqlsim.seed", "1");
        }
        try {
            WithInputs.INPUTS.clear();
            Matcher command = Pattern.compile("-Ddsqlsim.seed=(\\S+) -Ddsqlsim.replay=(\\S+)")
                    .matcher(failures(WithInputs.class, 1).get("paysTwice").getMessage());
            assertThat(command.find()).isTrue();
            List<Long> first = List.copyOf(WithInputs.INPUTS);
            WithInputs.INPUTS.clear();
            System.setProperty("dsqlsim.seed", command.group(1));
            System.setProperty("dsqlsim.replay", command.group(2));
            assertThat(failures(WithInputs.class, 1)).containsOnlyKeys("paysTwice");
            assertThat(WithInputs.INPUTS).hasSize(4).isEqualTo(first);
        } finally {
            System.clearProperty("dsqlsim.seed");
            System.clearProperty("dsqlsim.replay");
        }
    }

    @Test
    @Tag("long")
    void jqwikFindsShrinksAndReplays() {
        Map<String, Throwable> failures = failures(WithJqwik.class, 3);
        assertThat(failures).containsOnlyKeys("paysTwice", "uncovered");
        assertThat(failures.get("uncovered")).hasMessageContaining("must cover [OUTAGE]");
        AppFailure found = (AppFailure) failures.get("paysTwice");
        assertThat(found.plan().faults()).hasSize(1);

        System.setProperty("dsqlsim.replay", found.plan().toString());
        try {
            assertThat(((AppFailure) failures(WithJqwik.class, 3).get("paysTwice")).history())
                    .isEqualTo(found.history());
        } finally {
            System.clearProperty("dsqlsim.replay");
        }
    }
}
