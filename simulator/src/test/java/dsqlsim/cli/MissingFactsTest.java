package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code check} and the studies name every missing fact before a failure is simulated. */
@Tag("slow")
class MissingFactsTest {
    private static final String RDS = """
            dsqlsim: 1
            duration: 10s
            topology: {architecture: rds-multi-az}
            workload: [{name: app, arrivals: 2/s, transactions: {writes: 1}}]
            objectives: {rto: 5m}
            """;
    private static final String TWO_OBSTACLES = """
            dsqlsim: 1
            topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
            settings: {measure.pass-share: 75%, engine.isolation: repeatable-read}
            workload:
              - {name: app, arrivals: 5/s, transactions: {writes: 1, work: 50ms}, keys: {space: 4}, retry: none, timeout: 2s}
            objectives: {region: {rto: 30m}}
            """;

    @TempDir
    Path folder;

    private record Answer(int status, String out, String err) {
        List<String> missing() {
            return (out + err)
                    .lines()
                    .map(String::strip)
                    .filter(each -> each.startsWith("missing: "))
                    .toList();
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            objectives.rto=15s                                                               | aurora.failover-detect: TIME      | aurora.failover-detect=8s
            objectives={}                                                                    | aurora.failover-detect: TIME      | objectives.rto=30s
            objectives.rto=45s;workload.app.application={standby: none};application.health-check=9s | application.lost-node-time: TIME | application.lost-node-time=5s
            objectives={};expect=[rto < 9s];faults=[{at: 5s, zone-outage: us-east-1b}]       | aurora.failover-detect: TIME      | aurora.failover-detect=8s
            objectives={};expect=[availability > 99%];faults=[{at: 5s, zone-outage: us-east-1b}] | aurora.failover-detect: TIME  | aurora.failover-detect=8s
            expect=[cost < 1000]                                                             | engine.capacity: VCPUS            | engine.capacity=2
            topology.architecture=dsql-single-region;objectives.rto=40s;faults=[{at: 5s, for: 2s, region-outage: us-east-1}] | storage.snapshot-age: TIME | storage.snapshot-age=5s
            imported.modelled=60%                                                            | imported.modelled                 | imported.modelled=90%
            imported.open=[{finding: one-zone, affects: zone, message: m}]                   | one-zone                          | imported.open=[]
            topology.architecture=aurora-multi-az;aurora.acu-range=0..8;workload.app.arrivals=1/h | Start that range at 0.5      | aurora.acu-range=0.5..8
            topology.architecture=dsql-single-region;expect=[latency.commit.p50 < 7ms]       | network.clients                   | network.clients=0.8ms
            """)
    void checkNamesAFactUntilItIsStated(String system, String step, String stated) throws IOException {
        Answer before = execute(RDS, ("check;--set=" + system.replace(";", ";--set=")));
        Answer after = execute(RDS, ("check;--set=" + (system + ";" + stated).replace(";", ";--set=")));

        assertThat(before.status).isZero();
        assertThat(before.missing()).singleElement().asString().contains(step);
        assertThat(after.missing()).isEmpty();
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource({
        "assess;--only=zone;--until=matrix;--set=measure.pass-share=75%",
        "compare;--architectures=rds-multi-az",
        "sweep;--vary=workload.app.timeout=2s",
        "risk;--architectures=rds-multi-az;--runs=2;--set=measure.pass-share=75%"
    })
    void aStudyPrintsThemFirst(String command) throws IOException {
        assertThat(execute(RDS, command + ";--set=imported.modelled=60%").err)
                .startsWith("missing: The scenario models");
    }

    @Test
    void anUnknownRowHasEveryReasonWithItsStep() throws IOException {
        Answer answer = execute(TWO_OBSTACLES, "assess;--only=region;--until=matrix");

        assertThat(answer.missing()).hasSize(2);
        assertThat(answer.out.replaceAll("\\s+", " "))
                .startsWith("UNKNOWN")
                .contains("or lower 'served' in the objective. Also, the file does not say where the application runs");
    }

    @Test
    @Tag("long")
    void aFindingDoesNotRepeatTheReasonOfItsRow() throws IOException {
        Answer answer = execute(TWO_OBSTACLES, "assess;--only=zone;--until=matrix;--set=objectives.zone.rto=2m");

        assertThat(answer.out.replaceAll("\\s+", " "))
                .startsWith("UNKNOWN")
                .containsOnlyOnce("lower 'served' in the objective");
    }

    @Test
    @Tag("long")
    void theImportSampleHasAVerdictAfterOneCheckAndOneEdit() throws IOException {
        String sample = "../docs/import-sample/";
        String app = folder.resolve("app.yaml").toString();
        Path system = folder.resolve("imported.yaml");
        command("import", "log", sample + "postgresql.csv.gz", "--schema", sample + "schema.sql", "--save", app);
        command("import", "terraform", sample + "plan.json", "--into", app, "--save", system.toString());

        String facts =
                String.join("\n", execute(Files.readString(system), "check").missing());
        String edited = Files.readString(system)
                .replace("\nsettings:\n", "\nsettings:\n  " + line(facts, "measure") + "\n")
                .replace("  - name: app\n", "  - name: app\n    " + line(facts, "application") + "\n");
        Answer answer = execute(edited, "assess;--rto=60s;--rpo=0s;--until=matrix;--set=measure.pass-share=75%");

        assertThat(answer.missing()).isEmpty();
        assertThat(answer.out).contains("PASS").doesNotContain("UNKNOWN");
    }

    /** Returns the first line to add whose key begins with a word. */
    private static String line(String facts, String word) {
        Matcher found = Pattern.compile("add '(" + word + "[^']*)'").matcher(facts);
        assertThat(found.find()).as(facts).isTrue();
        return found.group(1);
    }

    @Test
    void checkListsADefaultThatCanExceedAnObjective() throws IOException {
        Answer answer = execute(
                RDS,
                "check;--set=topology.architecture=dsql-single-region;--set=objectives={zone: {rto: 60s}};"
                        + "--set=workload.app.application={standby: none}");

        assertThat(answer.status).isZero();
        assertThat(answer.out.replaceAll("\\s+", " "))
                .contains(
                        "default: application.health-check = uniform(35s, 65s) can exceed the RTO of 60 s for 'zone'");
    }

    /** Executes a command on a scenario. Semicolons separate its words. */
    private Answer execute(String scenario, String command) throws IOException {
        Path file = Files.writeString(folder.resolve("system.yaml"), scenario);
        return command((command + ";" + file).split(";", -1));
    }

    private static Answer command(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status =
                Main.commandLine(new PrintWriter(out), new PrintWriter(err)).execute(arguments);
        assertThat(status).as(err.toString()).isIn(0, 1);
        return new Answer(status, out.toString(), err.toString());
    }
}
