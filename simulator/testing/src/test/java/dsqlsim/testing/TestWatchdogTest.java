package dsqlsim.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

@Tag("slow")
class TestWatchdogTest {
    private static final String THREAD_MODE = "junit.jupiter.execution.timeout.thread.mode.default";

    @Test
    void theBuildSetsATimeLimit() {
        assertThat(Long.getLong(TestWatchdog.LIMIT_SECONDS)).isPositive();
    }

    @Test
    void aMethodThatHangsFailsWithItsNameAndSeedAndTheJvmContinues() throws Exception {
        assertThat(output("method", 600, 0)).contains("Hanging > method() failed. Last started: seed 3");
    }

    @Test
    void aDynamicTestThatHangsEndsTheJvmWithItsNameAndSeed() throws Exception {
        assertThat(output("factory", 0, 1))
                .containsPattern(
                        "Hanging > factory\\(\\) > stuck reached the time limit of \\d+ s. Last started: seed 3");
    }

    @Test
    void aSampleWithoutItsTagFails() {
        assertThatThrownBy(() -> FullCheck.size(1, 2)).hasMessageContaining("aSampleWithoutItsTagFails");
    }

    @TestFactory
    DynamicTest aFactoryWithoutItsTagFails() {
        Throwable thrown = catchThrowable(FullCheck::isRunning);
        return DynamicTest.dynamicTest("by name", () -> assertThat(thrown).hasMessageContaining("aFactoryWithout"));
    }

    /** Runs one hanging test in a new JVM. A busy machine can reach the limit before the test hangs, so the limit then doubles. */
    private static String output(String method, int graceSeconds, int status) throws Exception {
        for (int seconds = 1; ; seconds *= 2) {
            Process process = new ProcessBuilder(
                            Path.of(System.getProperty("java.home"), "bin", "java")
                                    .toString(),
                            "-XX:TieredStopAtLevel=1",
                            "-D" + TestWatchdog.LIMIT_SECONDS + "=" + seconds,
                            "-D" + TestWatchdog.GRACE_SECONDS + "=" + graceSeconds,
                            "-D" + THREAD_MODE + "=" + System.getProperty(THREAD_MODE),
                            "-Ddsqlsim.hang=true",
                            "-cp",
                            System.getProperty("java.class.path"),
                            Hanging.class.getName(),
                            method)
                    .redirectErrorStream(true)
                    .start();
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertThat(process.waitFor()).as(output).isEqualTo(status);
            if (output.contains("seed 3") || seconds > 30) {
                return output;
            }
        }
    }

    @EnabledIfSystemProperty(named = "dsqlsim.hang", matches = "true")
    static class Hanging {
        public static void main(String[] arguments) {
            LauncherFactory.create()
                    .execute(LauncherDiscoveryRequestBuilder.request()
                            .selectors(DiscoverySelectors.selectMethod(Hanging.class, arguments[0]))
                            .build());
            System.exit(0);
        }

        @Test
        void method() {
            for (int seed : Campaign.seeds(5)) {
                new Semaphore(3 - seed).acquireUninterruptibly();
            }
        }

        @TestFactory
        @Timeout(600)
        DynamicTest factory() {
            return DynamicTest.dynamicTest("stuck", this::method);
        }
    }
}
