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
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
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

        @DsqlTest(runs = 2)
        void sendsNothing(SimulatedApp app) {
            app.schema(Bank.SCHEMA).actor("idle", () -> {}).run();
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

    /** Prints the histories of the given plans, for a comparison between processes. */
    static final class Histories {
        private Histories() {}

        public static void main(String[] plans) {
            System.out.print(of(plans));
        }

        static String of(String... plans) {
            StringBuilder all = new StringBuilder();
            for (String plan : plans) {
                try (SimulatedApp app = new SimulatedApp(FaultPlan.parse(plan))) {
                    app.actor(
                            "scanner",
                            () -> Bank.transact(
                                    30,
                                    each -> {
                                        Bank.sql(
                                                each,
                                                "insert into payment (invoice) values (now() || ' ' || ?)",
                                                Math.random());
                                        Bank.sql(each, "select * from account");
                                    },
                                    app.dataSource("us-east-2")));
                    Bank.deposits(app, true);
                    app.history().forEach(line -> all.append(line).append('\n'));
                }
            }
            return all.toString();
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
        Map<String, Throwable> failures = failures(WithJupiter.class, 6);
        assertThat(failures)
                .containsOnlyKeys("paysTwice", "uncovered", "failsAtTheEnd", "forgetsToRun", "sendsNothing");
        assertThat(failures.get("paysTwice"))
                .hasMessageContainingAll(
                        "'paid twice' is violated", "FAULT", "was committed", "#paysTwice' -Ddsqlsim.replay=")
                .hasMessageNotContaining("Warning");
        assertThat(((AppFailure) failures.get("paysTwice")).plan().faults()).hasSize(1);
        assertThat(failures.get("failsAtTheEnd")).hasMessageContainingAll("after run()", "59", "lose-reply");
        assertThat(failures.get("uncovered")).hasMessageContaining("must cover [UNKNOWN_COMMITTED]");
        assertThat(failures.get("forgetsToRun")).hasMessageContaining("did not call app.run()");
        assertThat(failures.get("sendsNothing")).hasMessageContaining("No actor sent SQL");
    }

    @Test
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

    @Test
    void anotherProcessGivesTheSameHistories() throws Exception {
        List<String> plans = List.of("1", "2,lose-reply@2,zone-loss@4+9ms", "3,delay-commit@1+900ms,drop-connection@9");
        ProcessBuilder other = new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Histories.class.getName());
        other.command().addAll(plans);
        Process process = other.redirectError(ProcessBuilder.Redirect.DISCARD).start();
        String there = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).isZero();
        Histories.of("9"); // Earlier runs must not matter.
        assertThat(Histories.of(plans.toArray(String[]::new))).contains("40001").isEqualTo(there);
    }
}
