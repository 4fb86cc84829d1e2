package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.ObjectArrays;
import dsqlsim.cli.CommandAnswer;
import dsqlsim.kit.Dsqlsim;
import dsqlsim.kit.RunOutcome;
import dsqlsim.lab.LabEngine;
import dsqlsim.parallel.Tasks;
import dsqlsim.render.summary.Gist;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunDoubt;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.testing.FullCheck;
import dsqlsim.testing.OneSeed;
import dsqlsim.vocabulary.WarningKind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.ObjectMapper;

/** A doubt withholds the passes that it could change, on every way to a verdict. The inputs are in the folder {@code doubts}. */
@Tag("slow")
class DoubtsTest {
    private static final String UNCHECKED = "was not checked";

    private static final String SERIALIZABLE_DSQL = """
            dsqlsim: 1
            duration: 40s
            isolation: serializable
            topology: {architecture: dsql-single-region}
            workload: [{name: app, arrivals: 5/s, timeout: 2s, application: external, transactions: {reads: 2, writes: 1}}]
            faults: [{at: 10s, zone-outage: us-east-1a}]
            objectives: {rto: 5m, rpo: 0s}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            lucky               | RANDOM_TIMERS       | repeat=20                              | MISSED
            tight-latency       | LATENCY_ERROR       | expect=[latency.transaction.p99 < 1s]  | MET
            close-abort-rate    | SAMPLING_ERROR      | duration=300s                          | MISSED
            rare-type           | SILENT_TYPE         | workload.app.arrivals=200/s            | MISSED
            fault-at-zero       | FAULT_AT_START      | faults.0.at=10s                        | MISSED
            harmless-crash      | UNCERTAIN_OBJECTIVE | faults=[{at: 15s, failover: {to: us-east-2}}] | MISSED
            young-snapshot      | OMITTED_BEHAVIOUR   | storage.snapshot-age=10s               | MET
            half-restart        | PARTLY_TESTED_FAULT | duration=150s                          | MET
            paused-instance     | PAUSED_INSTANCE     | aurora.acu-range=0.5..8                | MET
            serializable-reader | IMPOSSIBLE_SYSTEM   | workload.app.routing.reads=writer      | MET
            proxy-forwarding    | IMPOSSIBLE_SYSTEM   | aurora.driver=wrapper                  | MET
            """)
    @Tag("sampled")
    void aDoubtWithholdsThePassUntilItsStepDecides(String name, WarningKind kind, String step, Verdict decided)
            throws IOException {
        // Further seeds would send the requests that this seed lacks.
        RunOutcome outcome = Dsqlsim.yaml(kind == WarningKind.SILENT_TYPE ? OneSeed.scenario(text(name)) : text(name))
                .run();
        RunResult result = outcome.result();

        assertThat(VerdictRules.verdict(result)).isEqualTo(Verdict.UNKNOWN);
        RunDoubt first =
                result.doubts().stream().filter(RunDoubt::withheld).findFirst().orElseThrow();
        assertThat(first.kind()).isEqualTo(kind.id());
        assertThat(Gist.of(result)).containsOnlyOnce("This is no PASS").contains(first.text());
        assertThatThrownBy(outcome::meetsExpectations).hasMessageContainingAll("UNKNOWN", first.text());
        if (FullCheck.isRunning()) { // Some steps need long runs, or many.
            assertThat(verdict(text(name), step)).isEqualTo(decided);
        }
    }

    /** The title names the doubt about the slowest commit. Only the table can give the reason of the other limit. */
    @Test
    void aDoubtHidesNoReasonOfAnotherLimit() throws IOException {
        String text = CommandAnswer.of("""
                dsqlsim: 1
                duration: 4s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                workload: [{arrivals: 150/s, transactions: {writes: 1}, connections: {max-age: 0s}}]
                expect: [latency.commit.max <= 100ms, availability >= 99%]
                """, "run").text();

        assertThat(text.substring(0, text.indexOf("\nWorkload")).replaceAll("\\s+", " "))
                .containsOnlyOnce("rare stalls")
                .contains("allowance");
    }

    /** The outage lasts 11 s with the default snapshot, and 70 s with the oldest plausible one. */
    @Test
    @Tag("long")
    void theVerdictOnARebuildIsNoBetterInAYoungCluster() throws IOException {
        String text = text("young-snapshot");

        assertThat(verdict(text, "storage.snapshot-age=5m")).isEqualTo(Verdict.MISSED);
        assertThat(verdict(text, "faults.0.at=300s", "duration=400s")).isEqualTo(Verdict.UNKNOWN);
        assertThat(verdict(text, "faults.0.at=300s", "duration=400s", "storage.snapshot-age=5m"))
                .isEqualTo(Verdict.MISSED);
        assertThat(verdict(text, "storage.split-snapshot-age=5s")).isEqualTo(Verdict.MET);
        assertThat(verdict(text, "objectives.rto=75s")).isEqualTo(Verdict.MET);
        assertThat(verdict(text, "topology.cluster=new")).isEqualTo(Verdict.MET);
    }

    @ParameterizedTest
    @ValueSource(strings = {"lucky", "serializable-reader"})
    void aDoubtReachesTheCommandJUnitAndTheWebUi(String name) throws Exception {
        String step = Dsqlsim.yaml(text(name)).run().result().doubts().get(0).step();

        CommandAnswer answer = CommandAnswer.of(text(name), "run");
        String web = LabEngine.run("system.yaml", text(name), Tasks.IN_TURN, share -> {});

        assertThat(answer.badge()).isEqualTo(PassStatus.UNKNOWN);
        assertThat(answer.status()).isEqualTo(1);
        assertThat(answer.junit()).contains("<failure", step);
        assertThat(new ObjectMapper().readTree(web).at("/status/text").asString())
                .isEqualTo("UNKNOWN");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            fault-at-zero | latency.transaction.p99.9 < 2s | UNKNOWN
            fault-at-zero | availability > 99.95%          | UNKNOWN
            fault-at-zero | cost < 1000                    | MET
            half-restart  | latency.transaction.p99 < 2s   | UNKNOWN
            lucky         | availability > 70%             | UNKNOWN
            lucky         | availability > 60%             | MET
            """)
    void aDoubtAboutAFaultReachesEachLimitThatItsOutageCanChange(String name, String limit, Verdict expected)
            throws IOException {
        assertThat(verdict(text(name), "objectives={}", "expect=[" + limit + "]"))
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "router.connect-rate, 100/s, 101/s",
        "router.connect-burst, 1000, 1001",
        "router.connection-max-age, 1h, 61m",
        "limits.rows, 3000, 3001",
        "limits.rows, 3000, unlimited",
        "router.connect-burst, 1000, unlimited",
        "router.connection-max-age, 60m, never",
        "limits.bytes, 10MiB, 11MiB",
        "limits.transaction-age, 5m, 301s"
    })
    @Tag("long")
    void dsqlAboveAFixedQuotaGetsNoPass(String setting, String quota, String above) {
        String dsql = SERIALIZABLE_DSQL.replace("isolation: serializable\n", "");

        assertThat(verdict(dsql, setting + "=" + quota)).isEqualTo(Verdict.MET);
        assertThat(verdict(dsql, setting + "=" + above)).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void serializableWritesNeverReachAReader() throws IOException {
        assertThat(verdict(text("serializable-reader"), "workload.app.transactions={reads: 1, writes: 1}"))
                .isEqualTo(Verdict.MET);
    }

    @Test
    @Tag("long")
    void furtherSeedsDecideADoubtAboutChance(@TempDir Path folder) throws IOException {
        String text = text("lucky").replace("repeat: 1\n", "");
        CommandAnswer sweep = CommandAnswer.of(text, "sweep", "--vary=workload.app.timeout=2s");
        CommandAnswer stored = CommandAnswer.of(text, "run", "--repeat=2", "--out=" + folder.resolve("runs"));

        assertThat(sweep.status()).as(sweep.text()).isOne();
        assertThat(sweep.text())
                .doesNotContain("UNKNOWN")
                .containsOnlyOnce("because")
                .containsPattern(
                        "\nFAIL, because \\d+ of \\d+ seeds miss the RTO objective of crash-1 \\(with --seed -?\\d+\\)\\.\n\n");
        assertThat(stored.badge()).isEqualTo(PassStatus.FAIL);
    }

    @Test
    void theGeneralObjectiveIsUncheckedOnlyIfNoFaultHasAnObjective() throws IOException {
        Dsqlsim inherited = Dsqlsim.yaml(text("lucky")).set("objectives", "{rpo: 0s, infrastructure: {rto: 5m}}");

        assertThat(inherited.run().result().warnings()).noneMatch(each -> each.contains(UNCHECKED));
        assertThat(inherited.set("faults", "[]").run().result().warnings())
                .anyMatch(each -> each.startsWith("The general objective " + UNCHECKED));
    }

    @Test
    void aMissStaysAMiss() throws IOException {
        assertThat(verdict(text("rare-type"), "expect=[throughput > 1000/s]")).isEqualTo(Verdict.MISSED);
        assertThat(verdict(text("proxy-forwarding"), "objectives.rto=2s")).isEqualTo(Verdict.MISSED);
    }

    @Test
    void aDoubtLeavesTheLimitsThatItCannotChange() throws IOException {
        assertThat(verdict(text("lucky"), "objectives={rto: 5m, rpo: 0s}")).isEqualTo(Verdict.MET);
        assertThat(verdict(text("rare-type"), "objectives.rto=40s")).isEqualTo(Verdict.MET);
        assertThat(Dsqlsim.yaml(text("lucky"))
                        .set("objectives", "{}")
                        .set("expect", "[rto < 27s, lost == 0, rto > 1s]")
                        .run()
                        .result()
                        .expectations())
                .extracting(ExpectationResult::verdict)
                .containsExactly(Verdict.UNKNOWN, Verdict.MET, Verdict.MET);
    }

    @Test
    void aTypeThatSendsNothingInTheWholeRunIsSilent() throws IOException {
        assertThat(verdict(text("rare-type").replace("weight: 500,", "weight: 500000,")))
                .isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    void aStatedNetworkEndsTheDoubtAboutALatency() throws IOException {
        String limit = "expect=[latency.transaction.p99 < 16ms]";

        assertThat(verdict(text("tight-latency"), limit)).isEqualTo(Verdict.UNKNOWN);
        assertThat(verdict(text("tight-latency"), limit, "network.clients=0.2ms"))
                .isEqualTo(Verdict.MET);
    }

    @Test
    void aDoubtOfALaterRunNamesItsStep() throws IOException {
        CommandAnswer answer = CommandAnswer.of(text("lucky"), "run", "--repeat=2", "--set=measure.confirm-budget=1");

        assertThat(answer.badge()).isEqualTo(PassStatus.UNKNOWN);
        assertThat(answer.text().replaceAll("\\s+", " ")).contains("measure.confirm-budget");
    }

    @Test
    void onlyTheIdealPresetHasSerializableDsql() {
        assertThat(verdict(SERIALIZABLE_DSQL)).isEqualTo(Verdict.UNKNOWN);
        assertThat(verdict(SERIALIZABLE_DSQL, "preset=ideal")).isEqualTo(Verdict.MET);
    }

    @Test
    void anRdsClusterWithFiveReadersGetsNoPass() throws IOException {
        String cluster = text("serializable-reader").replace("isolation: serializable\n", "")
                + "settings: {rds.deployment: cluster, aurora.readers: 2}\n";

        assertThat(verdict(cluster)).isEqualTo(Verdict.MET);
        assertThat(verdict(cluster, "aurora.readers=5")).isEqualTo(Verdict.UNKNOWN);
    }

    @Test
    @Tag("long")
    void aComparisonLeavesOutAnArchitectureThatCannotExist() throws IOException {
        CommandAnswer answer = CommandAnswer.of(text("serializable"), "compare", "--repeat=1");

        assertThat(answer.badge()).isEqualTo(PassStatus.FAIL);
        assertThat(answer.text().replaceAll("\\s+", " ")).contains("Aurora DSQL has no serializable isolation level");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run --estimate",
                "compare --architectures=dsql-single-region",
                "assess --until=matrix --only=zone",
                "explore --objectives --kinds=zone --runs=1 --out=FOLDER",
                "sweep --vary=workload.app.timeout=3s",
                "risk --architectures=dsql-single-region --runs=2"
            })
    @Tag("long")
    void noStudyPassesASystemThatCannotExist(String command, @TempDir Path out) throws IOException {
        List<String> words = List.of(command.replace("FOLDER", out.toString()).split(" ", -1));
        CommandAnswer answer = CommandAnswer.of(
                SERIALIZABLE_DSQL, words.get(0), words.subList(1, words.size()).toArray(String[]::new));

        assertThat(answer.text().replaceAll("\\s+", " ")).contains("UNKNOWN", "no serializable isolation level");
        assertThat(answer.text()).doesNotStartWith("PASS");
    }

    private static Verdict verdict(String text, String... overrides) {
        Dsqlsim scenario = Dsqlsim.yaml(text);
        for (String each : ObjectArrays.concat(OneSeed.OVERRIDE, overrides)) {
            String[] parts = each.split("=", 2);
            scenario = scenario.set(parts[0], parts[1]);
        }
        return VerdictRules.verdict(scenario.run().result());
    }

    private static String text(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/dsqlsim/doubts", name + ".yaml"));
    }
}
