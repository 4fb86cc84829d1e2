package example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.apptest.AimedFault;
import dsqlsim.apptest.FaultPlan;
import dsqlsim.apptest.FaultType;
import dsqlsim.apptest.SimulatedApp;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plans give the same histories in another JVM, in any order. {@code -Ddsqlsim.other-java=HOME} selects that JVM's JDK. */
@Tag("long")
class RepeatabilityTest {
    /** Prints the histories of the first plans. */
    static final class OtherProcess {
        private OtherProcess() {}

        public static void main(String[] arguments) {
            IntStream.range(0, Integer.parseInt(arguments[0])).forEach(seed -> System.out.print(history(seed)));
        }
    }

    private static FaultPlan plan(int number) {
        int seed = Campaign.firstSeed() + number;
        Random random = new Random(seed * 7919L);
        List<AimedFault> faults = new ArrayList<>();
        for (int i = 0; i < seed % 4; i++) {
            FaultType type = FaultType.values()[random.nextInt(FaultType.values().length)];
            faults.add(new AimedFault(type, 1 + random.nextInt(8), random.nextInt(3) * random.nextInt(2_000)));
        }
        return new FaultPlan(seed, faults);
    }

    private static String history(int seed) {
        try (SimulatedApp app = new SimulatedApp(plan(seed))) {
            app.actor(
                    "scanner",
                    () -> Bank.transact(
                            30,
                            each -> {
                                Bank.sql(each, "update account set balance = 100 * random() + ?", Math.random());
                                Bank.sql(each, "select now(), gen_random_uuid(), * from payment");
                            },
                            app.dataSource("us-east-2"),
                            app.dataSource("us-east-1")));
            Bank.pooledPayments(app);
            return plan(seed) + "\n" + String.join("\n", app.history()) + "\n";
        }
    }

    @Test
    @Searched(SearchArea.OTHER)
    void anotherProcessGivesTheSameHistories(@TempDir Path folder) throws Exception {
        int plans = 3;
        Path output = folder.resolve("histories.txt");
        String home = System.getProperty("dsqlsim.other-java", System.getProperty("java.home"));
        Process process = new ProcessBuilder(
                        Path.of(home, "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-XX:ActiveProcessorCount=8",
                        "-Ddsqlsim.turn-seconds=600",
                        "-D" + Campaign.SEED_OPTION + "=" + Campaign.firstSeed(),
                        "-cp",
                        System.getProperty("java.class.path"),
                        OtherProcess.class.getName(),
                        String.valueOf(plans))
                .redirectOutput(output.toFile())
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        List<String> here = new ArrayList<>();
        try {
            for (int seed = plans - 1; seed >= 0; seed--) {
                Campaign.running(Campaign.input("plan.txt", plan(seed).toString()));
                here.addAll(0, history(seed).lines().toList());
            }
            Campaign.running("the plans in the other process");
            assertThat(process.waitFor()).isZero();
        } finally {
            process.destroy();
        }
        List<String> there = Files.readAllLines(output, UTF_8);
        if (!Campaign.isSearch()) {
            assertThat(here).anyMatch(line -> line.contains("FAULT"));
        }
        for (int i = 0; i < Math.min(here.size(), there.size()); i++) {
            assertThat(there.get(i))
                    .as("after %s", String.join("\n", here.subList(Math.max(0, i - 12), i)))
                    .isEqualTo(here.get(i));
        }
        assertThat(there).hasSameSizeAs(here);
    }
}
