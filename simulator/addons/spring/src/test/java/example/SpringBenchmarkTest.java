package example;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.SimulatedApp;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** Prints runs per CPU second with a new Spring Boot context in each, PostgreSQL included. {@code -Ddsqlsim.benchmark=50} sets the runs. */
@EnabledIfSystemProperty(named = "dsqlsim.benchmark", matches = "\\d+")
@Tag("manual")
class SpringBenchmarkTest {
    @Test
    void aContextPerRun() {
        run(0); // Starts PostgreSQL and migrates.
        int runs = Integer.getInteger("dsqlsim.benchmark");
        double before = cpuSeconds();
        for (int seed = 1; seed <= runs; seed++) {
            run(seed);
        }
        System.out.printf("Spring Boot: %d runs, %.1f runs per CPU second%n", runs, runs / (cpuSeconds() - before));
    }

    private static void run(int seed) {
        try (SimulatedApp app = new SimulatedApp(new FaultPlan(seed, List.of()))) {
            assertThat(SpringServiceTest.mailOneNote(app)).contains("hello");
        }
    }

    /** PostgreSQL's sessions are kept between runs, so their time is all in living processes. */
    private static double cpuSeconds() {
        ProcessHandle self = ProcessHandle.current();
        return Stream.concat(Stream.of(self), self.descendants())
                        .mapToLong(each -> each.info()
                                .totalCpuDuration()
                                .orElse(Duration.ZERO)
                                .toMillis())
                        .sum()
                / 1000.0;
    }
}
