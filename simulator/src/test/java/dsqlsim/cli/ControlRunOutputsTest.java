package dsqlsim.cli;

import static dsqlsim.cli.CommandSession.FOLDER;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.CommandSession.Outcome;
import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With {@code --without}, every output of {@code run} describes the control run, or the option is refused. */
@Tag("slow")
class ControlRunOutputsTest {
    private static final String HEALTHY = """
            dsqlsim: 1
            name: small
            duration: 4s
            topology: {architecture: dsql-single-region, regions: [us-east-1]}
            workload: [{name: orders, arrivals: 20/s, transactions: {reads: 1, writes: 1}}]
            """;
    private static final String FAULT = "faults: [{id: zone, at: 2s, zone-outage: us-east-1a}]\n";

    private static CommandSession session;

    @BeforeAll
    static void start() throws IOException {
        session = new CommandSession();
        Files.writeString(FOLDER.resolve("healthy.yaml"), HEALTHY);
        Files.writeString(FOLDER.resolve("faulty.yaml"), HEALTHY + FAULT);
    }

    @AfterAll
    static void stop() {
        session.close();
    }

    private static Outcome run(String line) throws IOException {
        return session.run(List.of(line.split(" ")));
    }

    @Test
    @Tag("long")
    void recordingsEqualThoseOfTheScenarioWithoutTheFault() throws IOException {
        String outputs =
                " --history X.edn --transactions X.csv --trace X.json --shiviz X.txt --sequence X.mmd --from 2s --to 2.2s";
        assertThat(run("run healthy.yaml" + outputs.replace("X", "plain")).status())
                .isZero();
        assertThat(run("run faulty.yaml --without zone" + outputs.replace("X", "control"))
                        .status())
                .isZero();
        for (String type : List.of(".edn", ".csv", ".json", ".txt", ".mmd")) {
            assertThat(FOLDER.resolve("control" + type))
                    .isNotEmptyFile()
                    .hasSameBinaryContentAs(FOLDER.resolve("plain" + type));
        }
    }

    @Test
    @Tag("long")
    void theBaselineIsComparedWithTheControlRun() throws IOException {
        run("run healthy.yaml --json baseline.json");
        String control = "run faulty.yaml --without zone --baseline baseline.json --set " + OneSeed.OVERRIDE;
        assertThat(run(control + " --verbose").printed().replaceAll("\\s+", " "))
                .contains("the runs are identical", "Events:");
        Outcome slower = run(control + " --set journal.persist=40ms");
        assertThat(slower.status()).isOne();
        assertThat(slower.printed()).containsPattern("latency.commit.p50: .* before");
    }

    @Test
    void aLinkIsRefused() throws IOException {
        Outcome outcome = run("run faulty.yaml --without zone --link");
        assertThat(outcome.status()).isEqualTo(2);
        assertThat(outcome.beside()).contains("--link and --without");
    }
}
