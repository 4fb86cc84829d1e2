package example;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.apptest.AnyFaultPlan;
import dsqlsim.apptest.AppFailure;
import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.FaultType;
import dsqlsim.apptest.SimulatedApp;
import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import net.jqwik.api.Arbitrary;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Prints runs per CPU second, with PostgreSQL's processes included. {@code -Ddsqlsim.benchmark=500} sets the runs per case. */
@EnabledIfSystemProperty(named = "dsqlsim.benchmark", matches = "\\d+")
@Tag("manual")
class RunsBenchmarkTest {
    private static final int BUGGY_RUNS = 100;

    @Test
    void smallCases() {
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1"))) {
            Bank.deposits(app, true); // Starts PostgreSQL.
        }
        measure("missing retry", Bank::deposits, AnyFaultPlan.of(FaultType.CONFLICT));
        measure("double payment", Bank::payment, AnyFaultPlan.all());
        measure("write skew", Bank::withdrawals, AnyFaultPlan.of(FaultType.CONFLICT));
    }

    @Test
    void aPoolAndAnExecutor() {
        List<FaultPlan> plans = AnyFaultPlan.of(FaultType.values())
                .sampleStream()
                .limit(Integer.getInteger("dsqlsim.benchmark"))
                .toList();
        try (SimulatedApp app = new SimulatedApp(FaultPlan.parse("1"))) {
            Bank.pooledPayments(app); // Starts PostgreSQL.
        }
        double before = cpuSeconds();
        for (FaultPlan plan : plans) {
            try (SimulatedApp app = new SimulatedApp(plan)) {
                Bank.pooledPayments(app);
                assertThat(app.queryLong("select count(*) from payment")).isEqualTo(4);
            }
        }
        System.out.printf(
                "HikariCP and an executor: %d runs, %.1f runs per CPU second%n",
                plans.size(), plans.size() / (cpuSeconds() - before));
    }

    private static void measure(String name, BiConsumer<SimulatedApp, Boolean> body, Arbitrary<FaultPlan> plans) {
        for (boolean fixed : List.of(false, true)) {
            List<FaultPlan> drawn = plans.sampleStream()
                    .limit(fixed ? Integer.getInteger("dsqlsim.benchmark") : BUGGY_RUNS)
                    .toList();
            double before = cpuSeconds();
            int failed = 0;
            for (FaultPlan plan : drawn) {
                try (SimulatedApp app = new SimulatedApp(plan)) {
                    body.accept(app, fixed);
                } catch (AppFailure e) {
                    if (fixed) {
                        throw e;
                    }
                    failed++;
                }
            }
            System.out.printf(
                    "%-15s %-6s %4d of %4d runs fail, %6.1f runs per CPU second%n",
                    name, fixed ? "fixed" : "buggy", failed, drawn.size(), drawn.size() / (cpuSeconds() - before));
            assertThat(failed == 0).isEqualTo(fixed);
        }
    }

    /** PostgreSQL's sessions are kept between runs, so their time is all in living processes. */
    private static double cpuSeconds() {
        return Stream.concat(
                                Stream.of(ProcessHandle.current()),
                                ProcessHandle.current().descendants())
                        .mapToLong(each -> each.info()
                                .totalCpuDuration()
                                .orElse(Duration.ZERO)
                                .toMillis())
                        .sum()
                / 1000.0;
    }
}
