package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.testing.Campaign;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An imported system passes the loss of a region or of its application if every link of its recovery works, and does not pass if one is broken. */
@Tag("slow")
@Tag("campaign")
class BrokenLinkTest {
    private record CommandOutcome(int status, String output) {}

    @TempDir
    Path folder;

    /** The sample is a shared health check. */
    static LongStream seeds() {
        long first = (long) Campaign.firstSeed() + RecoverableSystem.BrokenLink.SHARED_CHECK.ordinal();
        return LongStream.range(first, first + Integer.getInteger("dsqlsim.links", Campaign.size(1, 90, 900)));
    }

    @ParameterizedTest(name = "seed {0}")
    @MethodSource("seeds")
    void onlyTheUnbrokenSystemPasses(long seed) throws IOException {
        RecoverableSystem system = new RecoverableSystem(seed);
        Path base = Files.writeString(folder.resolve("base.yaml"), system.scenario());
        for (boolean isBroken : List.of(false, true)) {
            for (List<String> input : inputs(system.resources(isBroken))) {
                String subject = system + (isBroken ? ", broken, from " : ", unbroken, from ") + input.get(0);
                Path saved = folder.resolve(input.get(0) + isBroken + ".yaml");
                CommandOutcome imported = execute("import", input, "--into=" + base, "--save=" + saved);
                if (isBroken && imported.status() == 2) {
                    assertThat(imported.output()).as(subject).contains("--value");
                    assertThat(saved).doesNotExist();
                    continue;
                }
                assertThat(imported.status())
                        .as(subject + "\n" + imported.output())
                        .isZero();
                String scenario = Files.readString(saved);
                CommandOutcome run = execute("run", List.of(saved.toString()));
                assertThat(run.status())
                        .as(subject + "\n" + scenario + run.output())
                        .isEqualTo(isBroken ? 1 : 0);
                if (!isBroken) {
                    assertThat(scenario).as(subject).doesNotContain("open:");
                }
            }
        }
    }

    /** Writes the files of both formats, and returns the arguments that import each. */
    private List<List<String>> inputs(DeclaredResources resources) throws IOException {
        List<String> templates = new ArrayList<>(List.of("cloudformation"));
        for (Map.Entry<String, String> each : resources.templates().entrySet()) {
            templates.add(
                    Files.writeString(folder.resolve(each.getKey() + ".json"), each.getValue()) + "@" + each.getKey());
        }
        Path plan = Files.writeString(folder.resolve("plan.json"), resources.plan());
        return List.of(List.of("terraform", plan.toString()), templates);
    }

    private static CommandOutcome execute(String command, List<String> arguments, String... options) {
        List<String> all = new ArrayList<>(List.of(command));
        all.addAll(arguments);
        all.addAll(List.of(options));
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int status = Main.commandLine(writer, writer).execute(all.toArray(String[]::new));
        return new CommandOutcome(status, output.toString());
    }
}
