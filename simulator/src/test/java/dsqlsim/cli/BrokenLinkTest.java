package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.RecoverableSystem.BrokenLink;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.OneSeed;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An imported system passes the loss of a region or of its application if every link of its recovery works, and does not pass if one is broken. */
class BrokenLinkTest {
    private record CommandOutcome(int status, String output) {}

    private static final int LINKS = BrokenLink.values().length;

    @TempDir
    Path folder;

    /** The sample is a shared health check. */
    @Test
    @Tag("slow")
    @Searched(SearchArea.VERDICTS)
    void onlyTheUnbrokenSystemPasses() throws IOException {
        for (int seed : Campaign.seeds(1)) {
            check(seed + BrokenLink.SHARED_CHECK.ordinal());
        }
    }

    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void everyLinkDecidesARecovery(BrokenLink link) throws IOException {
        check(link.ordinal());
    }

    /** The formats alternate between the links, and between the seeds of one link. */
    private void check(int seed) throws IOException {
        RecoverableSystem system = new RecoverableSystem(seed);
        boolean isPlan = (seed % LINKS + seed / LINKS) % 2 == 0;
        Path base = write("base.yaml", OneSeed.scenario(system.scenario()));
        for (boolean isBroken : List.of(false, true)) {
            List<String> input = input(system.resources(isBroken), isPlan);
            String subject = system + (isBroken ? ", broken, from " : ", unbroken, from ") + input;
            Path saved = folder.resolve(seed + "-" + isBroken + ".yaml");
            CommandOutcome imported = execute("import", input, "--into=" + base, "--save=" + saved);
            if (isBroken && imported.status() == 2) {
                assertThat(imported.output()).as(subject).contains("--value").doesNotContain("no such attribute");
                assertThat(saved).doesNotExist();
                continue;
            }
            assertThat(imported.status()).as(subject + "\n" + imported.output()).isZero();
            String scenario = Campaign.input("scenario.yaml", Files.readString(saved));
            CommandOutcome run = execute("run", List.of(saved.toString()));
            assertThat(run.status())
                    .as(subject + "\n" + scenario + run.output())
                    .isEqualTo(isBroken ? 1 : 0);
            if (!isBroken) {
                assertThat(scenario).as(subject).doesNotContain("open:");
            }
        }
    }

    /** Writes the files of one format, and returns the arguments that import them. */
    private List<String> input(DeclaredResources resources, boolean isPlan) throws IOException {
        List<String> arguments = new ArrayList<>();
        if (isPlan) {
            arguments.addAll(
                    List.of("terraform", write("plan.json", resources.plan()).toString()));
        } else {
            arguments.add("cloudformation");
            for (Map.Entry<String, String> each : resources.templates().entrySet()) {
                arguments.add(write(each.getKey() + ".json", each.getValue()) + "@" + each.getKey());
            }
        }
        arguments.addAll(resources.options(isPlan));
        return arguments;
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), Campaign.input(name, text));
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
