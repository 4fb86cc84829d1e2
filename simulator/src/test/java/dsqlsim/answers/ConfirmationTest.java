package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.cli.CommandAnswer;
import dsqlsim.kit.Dsqlsim;
import dsqlsim.kit.RunOutcome;
import dsqlsim.lab.LabEngine;
import dsqlsim.parallel.Tasks;
import dsqlsim.report.Confirmation;
import dsqlsim.report.Confirmation.ConfirmedLimit;
import dsqlsim.report.Confirmation.LimitBasis;
import dsqlsim.report.Judge;
import dsqlsim.report.PassStatus;
import dsqlsim.report.ResultJson;
import dsqlsim.report.RunResult;
import dsqlsim.report.StatedLimit;
import dsqlsim.report.Verdict;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Further seeds confirm a pass in every place that judges a limit. {@link LuckySeedTest} measures how well. */
@Tag("slow")
class ConfirmationTest {
    /** About a third of the seeds lose a commit in this failover. This seed loses none. */
    private static final String FAILOVER = """
            dsqlsim: 1
            seed: 1000
            duration: 50s
            topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
            settings: {aurora-global.failover-time: 5s}
            workload: [{name: app, region: us-east-1, arrivals: 12/s, transactions: {reads: 1, writes: 1}, keys: {space: 100}, timeout: 5s}]
            faults: [{id: f, at: 12s, region-outage: us-east-1}]
            operations: [{at: 14s, failover: {to: us-east-2}}]
            """;

    static final String LUCKY = FAILOVER + "expect: [lost == 0]\n";

    /** Conflicts fail about 0.4 % of the requests. This seed fails none of its 100. */
    private static final String STEADY = """
            dsqlsim: 1
            duration: 10s
            topology: {architecture: dsql-single-region, regions: [us-east-1]}
            workload: [{name: web, arrivals: 10/s, transactions: {reads: 2, writes: 1}, keys: {space: 20}, retry: none}]
            """;

    @TempDir
    Path folder;

    private static RunResult result(String text) {
        return Dsqlsim.yaml(text).run().result();
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s+", " ");
    }

    @Test
    void aLuckyPassFailsAndKeepsItsFigures() {
        RunResult once = result(LUCKY + "repeat: 1\n");
        RunResult confirmed = result(LUCKY);

        assertThat(Judge.of(once).status()).isEqualTo(PassStatus.PASS);
        assertThat(once.confirmation()).isNull();
        assertThat(Judge.of(confirmed).status()).isEqualTo(PassStatus.FAIL);
        assertThat(confirmed.metrics()).isEqualTo(once.metrics());
        assertThat(confirmed.run().fingerprint()).isEqualTo(once.run().fingerprint());
        ConfirmedLimit limit = confirmed.confirmation().limits().getFirst();
        assertThat(limit.least()).isZero();
        assertThat(Dsqlsim.yaml(LUCKY)
                        .seed(confirmed.confirmation().worst().seed())
                        .run()
                        .metric("lost"))
                .isPositive()
                .isEqualTo(limit.most());
    }

    @Test
    void everyOutputOfRunHasTheConfirmedVerdict() throws Exception {
        Path json = folder.resolve("result.json");
        CommandAnswer answer = CommandAnswer.of(LUCKY, "run", "--json=" + json);
        RunResult stored = ResultJson.read(Files.readString(json));
        Confirmation confirmation = stored.confirmation();
        String worst = "--seed " + confirmation.worst().seed();

        assertThat(answer.status()).isEqualTo(1);
        assertThat(answer.badge()).isEqualTo(Judge.of(stored).status()).isEqualTo(PassStatus.FAIL);
        assertThat(oneLine(answer.text()))
                .contains(confirmation.missed() + " of " + confirmation.runs() + " seeds miss", worst);
        assertThat(answer.junit()).contains("<failure", worst);
        JsonNode web = new ObjectMapper().readTree(LabEngine.run("a.yaml", LUCKY, Tasks.IN_TURN, _ -> {}));
        assertThat(web.at("/status/label").asString()).isEqualTo("FAIL");
        assertThat(web.path("again").asString()).contains(worst);
    }

    @Test
    @Tag("long")
    void threadsAndStorageDoNotChangeTheConfirmation() throws Exception {
        Path file = Files.writeString(folder.resolve("a.yaml"), FAILOVER + "expect: [gave-up < 2000]\nrepeat: 2\n");
        List<Confirmation> found = new ArrayList<>();
        for (String option : List.of("--threads=1", "--threads=4", "--out=" + folder.resolve("study"))) {
            Path json = folder.resolve(found.size() + ".json");
            CommandAnswer.ofArguments(List.of("run", file.toString(), option, "--json=" + json));
            found.add(ResultJson.read(Files.readString(json)).confirmation());
        }
        assertThat(found).containsOnly(found.getFirst());
        assertThat(found.getFirst().verdict()).isEqualTo(Verdict.MET);
        assertThat(found.getFirst().runs()).isEqualTo(Confirmation.ENOUGH_RUNS);
    }

    @Test
    void anAssertionConfirmsOnlyItsOwnLimits() {
        RunOutcome outcome = Dsqlsim.yaml(LUCKY + "objectives: {rpo: 1m}\n").run();

        outcome.hasNoViolation().meetsObjectives();
        assertThat(outcome.metric("lost")).isZero();
        assertThatThrownBy(outcome::meetsExpectations).hasMessageContaining("seeds miss");
        assertThatThrownBy(() -> Dsqlsim.yaml(FAILOVER).run().meets("lost == 0"))
                .hasMessageContaining("seeds miss");
    }

    @Test
    void eachPointOfASweepIsConfirmed() throws Exception {
        Path json = folder.resolve("sweep.json");
        String vary = "--vary=workload.app.timeout=4s,5s";

        assertThat(CommandAnswer.of(LUCKY, "sweep", vary, "--json=" + json).status())
                .isEqualTo(1);
        assertThat(new ObjectMapper().readTree(Files.readString(json)).path("points"))
                .hasSize(2)
                .allMatch(point -> point.at("/summary/status").asString().equals("FAIL")
                        && point.at("/confirmation/worst").has("seed"));
        assertThat(CommandAnswer.of(LUCKY, "sweep", vary, "--repeat=1").status())
                .isZero();
    }

    @Test
    void theExpectationsOfAComparisonAreConfirmed() throws Exception {
        CommandAnswer answer = CommandAnswer.of(LUCKY, "compare", "--architectures=aurora-global", "--as-written");

        assertThat(answer.badge()).isEqualTo(PassStatus.FAIL);
        assertThat(oneLine(answer.text())).contains("seeds miss");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "lost < 1000000, lost >= 0",
                "gave-up > 0",
                "events(rerouted) >= 0",
                "duplicates == 0",
                "cost < 99999"
            })
    void onlyALimitOnHarmThatASeedCanMissIsConfirmed(String lines) {
        Confirmation confirmation =
                result(FAILOVER + "expect: [" + lines + "]\n").confirmation();

        assertThat(confirmation == null ? List.of() : confirmation.limits())
                .extracting(ConfirmedLimit::limit)
                .isEqualTo(lines.startsWith("lost") ? List.of(StatedLimit.expectation("lost < 1000000")) : List.of());
    }

    /** About one seed in 40 has a commit that outlasts its timeout. Any other limit would tolerate that share. */
    @Test
    void oneDuplicateFailsTheConfirmation() {
        RunOutcome outcome = Dsqlsim.yaml("""
                dsqlsim: 1
                duration: 30s
                topology: {architecture: self-managed, regions: [us-west-2]}
                settings: {self-managed.standby: sync, self-managed.sync-strict: off, self-managed.failover: automatic}
                workload:
                  - {name: pay, client: hikaricp, arrivals: 2/s, transactions: {inserts: 1}, timeout: 1s, retry: {attempts: 3, errors: all, unknown: retry}}
                faults: [{at: 15s, for: 1015ms, pause: {role: standby}}]
                objectives: {rto: 120s}
                expect: [duplicates == 0]
                """).run();

        assertThat(Judge.of(outcome.result()).status()).isEqualTo(PassStatus.FAIL);
        assertThat(outcome.result().confirmation().missed()).isOne();
        assertThatThrownBy(outcome::meetsObjectives).hasMessageContaining("duplicates == 0");
    }

    /** The first run meets both limits, and all requests together meet only the second. */
    @ParameterizedTest
    @CsvSource({"99.9%, MISSED", "98%, MET"})
    @Tag("long")
    void aSteadyShareIsPooled(String limit, Verdict verdict) {
        ConfirmedLimit found = result(STEADY + "expect: [availability >= " + limit + "]\n")
                .confirmation()
                .limits()
                .getFirst();

        assertThat(found.basis()).isEqualTo(LimitBasis.POOLED);
        assertThat(found.verdict()).isEqualTo(verdict);
        assertThat(found.pooled().samples()).isGreaterThan(80L * found.runs());
    }

    @Test
    void anUndecidedSteadyShareNamesADuration() {
        RunResult result =
                result(STEADY + "expect: [availability >= 99.6%]\nsettings: {measure.confirm-budget: 3000000}\n");

        assertThat(Judge.of(result).status()).isEqualTo(PassStatus.UNKNOWN);
        assertThat(result.confirmation().limits().getFirst().pooled().decidingDuration())
                .isGreaterThan(10);
    }

    @Test
    @Tag("long")
    void aRepeatedRunSaysIfTheShareTestWouldPass() throws Exception {
        RunResult all = result(FAILOVER + "repeat: 60\n");
        List<Double> failed = all.metricsByReplication().stream()
                .map(each -> each.get("gave-up"))
                .toList();
        long most = failed.stream().mapToLong(Double::longValue).max().orElseThrow();
        CommandAnswer answer = CommandAnswer.of(FAILOVER + "repeat: 60\nexpect: [gave-up < " + most + "]\n", "run");

        assertThat(failed).containsOnlyOnce((double) most);
        assertThat(answer.badge()).isEqualTo(PassStatus.FAIL);
        assertThat(oneLine(answer.text())).contains("The share test of 'assess' would pass, because only 1 of 60");
    }

    @ParameterizedTest
    @Tag("long")
    @CsvSource(delimiter = '|', textBlock = """
            no-lag-by-chance           | expect     | [lost == 0] | 511
            brief-outages-of-conflicts | objectives | {rto: 3s}   | 1 2 3 4 5 6 7 8 9 10
            """)
    void aLimitThatManySeedsMissPassesWithNone(String name, String key, String limit, String seeds) throws Exception {
        Dsqlsim system = Dsqlsim.yaml(Files.readString(StoredSystem.FOLDER.resolve("chance/" + name + ".yaml")))
                .set(key, limit);
        for (String seed : seeds.split(" ", -1)) {
            assertThat(Judge.of(system.set("seed", seed).run().result()).status())
                    .as("seed %s", seed)
                    .isNotEqualTo(PassStatus.PASS);
        }
    }

    @Test
    void requestsThatHangAtTheEndCanStillFail() {
        RunResult result = result("""
                dsqlsim: 1
                duration: 30s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload: [{name: app, arrivals: 10/s, transactions: {reads: 1, writes: 1}, timeout: 60s}]
                faults: [{at: 26s, region-outage: us-east-1}]
                expect: [gave-up == 0, unknown == 0, gave-up < 1000]
                """);

        assertThat(result.expectations())
                .extracting(each -> each.verdict())
                .containsExactly(Verdict.UNKNOWN, Verdict.UNKNOWN, Verdict.MET);
    }
}
