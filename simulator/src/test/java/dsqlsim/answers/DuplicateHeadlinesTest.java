package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.cli.CommandAnswer;
import dsqlsim.kit.AssessmentOutcome;
import dsqlsim.kit.Dsqlsim;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.EffectDetail.TransactionToll;
import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every command that simulates a client names its duplicate commits in the headline. */
@Tag("slow")
class DuplicateHeadlinesTest {
    private static final String SENTENCE = "Retries of commits with an unknown outcome caused";

    /** A commit waits for the lost standby, so the client times out and sends it again. Both take effect. */
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 40s
            topology: {architecture: self-managed, regions: [eu-west-1]}
            settings:
              self-managed.standby: sync
              self-managed.failover: automatic
              measure.pass-share: 75%%
              risk.region-outages: 0
            workload:
              - name: app
                client: hikaricp
                arrivals: 3/s
                transactions: {inserts: 1}
                timeout: 2s
                retry: {attempts: 4, errors: all, unknown: %s}
                application: external
            faults: [{id: standby, at: 10s, for: 10s, zone-outage: eu-west-1b}]
            objectives: {zone: {rto: 10m}}
            """;

    /** Commits stall until the lost region is evicted, which takes longer than the timeout. */
    private static final String TWO_REGIONS = """
            dsqlsim: 1
            duration: 30s
            topology: {architecture: dsql-multi-region, regions: [eu-west-1, eu-west-2], witness: eu-west-3}
            settings: {measure.pass-share: 75%}
            workload:
              - name: app
                region: eu-west-1
                client: hikaricp
                arrivals: 10/s
                transactions: {inserts: 1}
                timeout: 500ms
                retry: {attempts: 8, errors: all, unknown: retry}
                routing: {failover: [eu-west-2]}
                application: external
            objectives: {region: {rto: 10m}}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run     | --seed 1
            """)
    void theHeadlineNamesDuplicates(String command, String options) throws IOException {
        assertThat(headline(SYSTEM.formatted("retry"), command, options)).contains(SENTENCE, "duplicate");
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource(delimiter = '|', textBlock = """
            run     | --repeat 2
            sweep   | --vary workload.app.arrivals=2/s,3/s
            diff    | --without standby
            compare | --architectures self-managed
            risk    | --architectures self-managed --runs 4
            assess  | --only zone --until matrix
            """)
    void theHeadlineOfAStudyNamesDuplicates(String command, String options) throws IOException {
        theHeadlineNamesDuplicates(command, options);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            decide  | --architectures dsql-multi-region --regions eu-west-1,eu-west-2 --rto 10m --set measure.pass-share=75%
            explore | --objectives --runs 3 --kinds region --out FOLDER
            """)
    @Tag("long")
    void theHeadlineNamesDuplicatesOfALostRegion(String command, String options, @TempDir Path folder)
            throws IOException {
        assertThat(headline(TWO_REGIONS, command, options.replace("FOLDER", folder.toString())))
                .contains(SENTENCE);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            run     | --repeat 2
            sweep   | --vary workload.app.arrivals=2/s,3/s
            compare | --architectures self-managed
            assess  | --only zone --until matrix
            """)
    @Tag("long")
    void aClientThatStopsHasNone(String command, String options) throws IOException {
        assertThat(headline(SYSTEM.formatted("stop"), command, options)).doesNotContain("duplicate");
    }

    /** Returns the subject and the paragraph below it, on one line. */
    private static String headline(String system, String command, String options) throws IOException {
        String file = List.of("run", "sweep").contains(command) ? OneSeed.scenario(system) : system;
        String text = CommandAnswer.of(file, command, options.split(" ", -1)).text();
        return String.join(" ", List.of(text.split("\n\n", -1)).subList(0, 2)).replaceAll("\\s+", " ");
    }

    @Test
    @Tag("long")
    void aFailedAssertionNamesDuplicates() {
        Dsqlsim system = Dsqlsim.yaml(SYSTEM.formatted("retry")).set("objectives.zone.rto", "1s");
        AssessmentOutcome assessed = system.assess(AssessmentStage.MATRIX, List.of("zone"));

        assertThatThrownBy(() -> system.run().meetsObjectives())
                .satisfies(each ->
                        assertThat(each.getMessage().replaceAll("\\s+", " ")).contains(SENTENCE));
        assertThatThrownBy(assessed::meetsObjectives).hasMessageContaining(SENTENCE);
        TransactionToll toll =
                assessed.result().cells().get(0).effect().detail().transactions();
        assertThat(toll.duplicates()).isPositive();
    }
}
