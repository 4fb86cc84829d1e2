package dsqlsim.run.conclude;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.explore.Exploration;
import dsqlsim.explore.generator.Budget;
import dsqlsim.report.RunResult;
import dsqlsim.run.Runs;
import dsqlsim.run.estimate.ShortRun;
import dsqlsim.run.play.Options;
import dsqlsim.run.play.Shortening;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.Library;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.Campaign;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The model identifier changes whenever simulated behaviour or a measured figure changes. */
@Tag("slow")
class ModelIdTest {
    private static final Path SOURCE = Path.of("../simulator/runs/src/main/java/dsqlsim/run/conclude/ModelId.java");
    private static final Path FINGERPRINTS = Path.of("src/test/resources/fingerprints.txt");
    private static final int GENERATED = 40;

    /** Scenarios whose figures are part of the digest. Together they cover every architecture. */
    private static final List<String> MEASURED = List.of(
            "region-loss",
            "adjudicator-leader-crash",
            "aurora-zone-outage",
            "global-database-failover",
            "lww-lost-updates",
            "nightly-backup-loss");

    /**
     * The digest covers the fingerprints of all bundled scenarios, which {@code ScenarioSuiteTest} keeps current, and the figures of some
     * bundled and generated scenarios. These include an estimate, and a shortened run of a scale model.
     */
    @Test
    @Tag("long")
    void theDigestMatchesTheReferenceRuns() throws IOException, InvalidScenario {
        StringBuilder evidence = new StringBuilder(String.join("\n", Files.readAllLines(FINGERPRINTS)));
        List<Scenario> scenarios = new ArrayList<>();
        for (String name : MEASURED) {
            scenarios.add(Library.load(name, List.of()));
        }
        assertThat(scenarios.stream().map(each -> each.topology().design().name()))
                .containsAll(Architectures.names());
        for (int number = 0; number < GENERATED; number++) {
            scenarios.add(ScenarioReader.read("generated.yaml", Exploration.drawn(1, number, Budget.ANY), List.of()));
        }
        scenarios.add(Library.load("production-outage", List.of("measure.estimate-budget=1000000")));
        List<RunResult> results = new ArrayList<>();
        for (Scenario scenario : scenarios) {
            Campaign.running("reference run " + scenarios.indexOf(scenario) + ", seed " + scenario.seed());
            results.add(Runs.run(scenario, scenario.topology().design(), scenario.seed(), Options.STANDARD));
        }
        Scenario heavy = Library.load("production-outage", List.of("faults.0.at=20s", "faults.0.for=5m"))
                .exact();
        ShortRun scaled = ShortRun.of(
                ScaleModel.of(heavy).apply(heavy, RunFidelity.SCALED),
                heavy.topology().design(),
                1,
                Options.STANDARD,
                Shortening.WAITS);
        assertThat(scaled.shortened()).isTrue();
        results.add(scaled.trial().result());
        for (RunResult result : results) {
            assertThat(result.run().model()).isEqualTo(ModelId.current());
            evidence.append(result.run().fingerprint()).append(result.verdict());
            result.metrics()
                    .forEach((name, value) ->
                            evidence.append(name).append(value == null ? 0 : Double.doubleToLongBits(value)));
        }
        String digest = ModelId.digest(evidence.toString());
        if (Boolean.getBoolean("dsqlsim.update")) {
            Files.writeString(SOURCE, Files.readString(SOURCE).replaceFirst("(?<=REFERENCE_RUNS = \")\\w+", digest));
        } else {
            assertThat(digest)
                    .as("The model has changed. If that is intended, run this test with -Ddsqlsim.update=true.")
                    .isEqualTo(ModelId.REFERENCE_RUNS);
        }
    }

    @Test
    void aChangedParameterOrDigestChangesTheIdentifier() {
        List<String> parameters = ModelId.parameters();
        assertThat(ModelId.of(ModelId.REFERENCE_RUNS, parameters)).isEqualTo(ModelId.current());
        assertThat(ModelId.of("another digest", parameters)).isNotEqualTo(ModelId.current());
        for (int i = 0; i < parameters.size(); i++) {
            List<String> changed = new ArrayList<>(parameters);
            changed.set(i, parameters.get(i) + "0");
            assertThat(ModelId.of(ModelId.REFERENCE_RUNS, changed)).isNotEqualTo(ModelId.current());
        }
    }
}
