package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** One run of an infrastructure import. Every secret in the fixtures starts with SECRET, and no run may print one. */
record InfrastructureRun(int status, String text, String messages) {
    /** The settings that Terraform or CloudFormation can state. Add one only if no estimate enters its value. */
    private static final String READABLE =
            "aurora[.](acu-range|reader-tiers|readers|reader-restart|proxy-wait)|rds[.](multi-az-instance|deployment|backup-replication)"
                    + "|application[.](health-check|keep-alive)|backup[.]start-window"
                    + "|aurora-global[.](headless|db-rpo|db-rpo-in|write-forwarding|endpoint|repoint)|engine[.](capacity|max-connections)|routing[.]dns-ttl"
                    + "|backup[.](every|retention|copy-to|point-in-time|point-in-time-window)|cost[.](acu-least-global|aurora-io-price)"
                    + "|route53[.](interval|failure-threshold|probe|checkers|unchecked)";

    static InfrastructureRun of(Object... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status = Main.commandLine(new PrintWriter(out, true), new PrintWriter(err, true))
                .execute(Stream.concat(Stream.of("import"), Stream.of(arguments).map(Object::toString))
                        .toArray(String[]::new));
        assertThat(out + "\n" + err).doesNotContainIgnoringCase("SECRET");
        assertThat(status).as(err.toString()).isIn(0, 2);
        assertNoGuessIsAFact(out.toString());
        return new InfrastructureRun(status, out.toString(), err.toString());
    }

    /** Fails if an import wrote a setting without the mark {@code assumed} that no input file can state. */
    private static void assertNoGuessIsAFact(String scenario) {
        assertThat(scenario.lines().filter(each -> each.matches(" +[a-z0-9-]+[.][a-z-]+: .*# imported from.*")))
                .allMatch(each -> each.contains(": assumed ") || each.strip().matches("(" + READABLE + "): .*"));
    }

    static Path fixture(String name) {
        try {
            return Path.of(InfrastructureRun.class
                    .getResource("/dsqlsim/infrastructure/" + name)
                    .toURI());
        } catch (URISyntaxException e) {
            throw new AssertionError(e);
        }
    }

    Scenario scenario() {
        assertThat(status).as(messages).isZero();
        try {
            return ScenarioReader.read("imported.yaml", text, List.of());
        } catch (InvalidScenario e) {
            throw new AssertionError(text, e);
        }
    }

    /** Returns the architecture and all regions, with the witness last. */
    String topology() {
        Scenario scenario = scenario();
        return scenario.topology().design().name() + " "
                + String.join(" ", scenario.topology().places().regionNames());
    }

    /** Returns each imported setting as {@code id: value}. */
    List<String> settings() {
        assertThat(status).as(messages).isZero();
        List<String> settings = new ArrayList<>();
        text.lines()
                .filter(each -> each.contains("# imported from"))
                .forEach(each -> settings.add(each.replaceFirst("#.*", "").strip()));
        return settings;
    }

    /** Returns the messages of a run that must have written nothing. */
    String refusal() {
        assertThat(status).as(text).isEqualTo(2);
        assertThat(text).isEmpty();
        return messages;
    }
}
