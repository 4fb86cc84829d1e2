package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import dsqlsim.assess.advice.Assessments;
import dsqlsim.cli.CommandAnswer;
import dsqlsim.report.PassStatus;
import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The row locks of a dead client withhold a PASS for as long as they can cause an outage. */
@Tag("slow")
class OrphanedLocksTest {
    private static final String LOST_REGION = "--set=faults=[{at: 15.2s, region-outage: us-east-2}]";

    @Test
    void assessFollowsTheLocksOfAForwardedSession() throws IOException {
        String text = text("forwarded-locks") + "objectives: {rto: 100s}\n";

        assertThat(Assessments.statusOfRow(text, "region", "measure.pass-share=95%"))
                .isEqualTo(PassStatus.FAIL);
    }

    @Test
    void aShortRunIsUnknownAndALongOneNamesTheTimeout() throws IOException {
        assertThat(forwarded("--set=duration=125s"))
                .startsWith("UNKNOWN")
                .contains("the row locks of a dead client can block workload app", "aurora-global.forwarding-idle");
        assertThat(forwarded("--set=duration=500s", "--set=workload.app.keys.space=300"))
                .startsWith("FAIL")
                .contains("aurora-global.forwarding-idle = 300s");
        assertThat(forwarded(OneSeed.arguments("--set=duration=125s", "--set=aurora-global.forwarding-idle=10s")))
                .startsWith("PASS");
    }

    /** With 2,000 keys, the locks cause a few brief outages. No timer ends the session of a paused client. */
    @Test
    @Tag("long")
    void theDurationOfTheHeadlineGivesAVerdict() throws IOException {
        assertThat(forwarded("--set=duration=125s")).contains("set 'duration: 500s'");
        assertThat(forwarded("--set=duration=500s", "--repeat=1")).startsWith("PASS");
        assertThat(forwarded("--set=duration=350s", "--repeat=1")).startsWith("PASS");
        // That seed is lucky.
        assertThat(forwarded("--set=duration=500s")).startsWith("FAIL");

        String paused = "--set=faults=[{at: 10s, pause: {role: application, zone: eu-west-1b}}]";
        assertThat(scripted(paused)).contains("set 'duration: 8050s'").doesNotContain("engine.keepalive");
        assertThat(scripted(paused, "--set=duration=8050s")).startsWith("FAIL");
    }

    /** The client gives up its connection after 15 s, but the server's keep-alive takes 50 s. */
    @ParameterizedTest
    @CsvSource({"aurora-multi-az, 80s, 45, 55", "self-managed, 80s, 45, 55", "aurora-multi-az, 30s, 25, 32"})
    void locksBehindAPartitionLastUntilTheKeepAliveOrTheRepair(
            String architecture, String length, double least, double most) throws Exception {
        LoggedRun run = new LoggedRun(
                text("locks-behind-a-partition"), "topology.architecture=" + architecture, "faults.0.for=" + length);

        assertThat(run.result.faults().get(0).workloadRto())
                .filteredOn(each -> "other".equals(each.workload()) && each.seconds() > 0)
                .singleElement()
                .satisfies(each -> assertThat(each.seconds()).isBetween(least, most));
    }

    /** The clients give up their connections at 25 s. The schema change waits for their transactions until the repair at 60 s. */
    @ParameterizedTest
    @CsvSource({"reads, 15", "reads, 35", "writes, 35"})
    void aSchemaChangeWaitsForTransactionsBehindAPartition(String access, int atSeconds) throws Exception {
        String text = """
                dsqlsim: 1
                duration: 80s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload:
                  - {name: cut, zone: us-east-1b, arrivals: 20/s, transactions: {%s: 1, work: 300ms}, timeout: 2s,
                     application: {standby: none}}
                  - {name: other, zone: us-east-1a, arrivals: 10/s, transactions: {writes: 1}, timeout: 2s}
                faults:
                  - {at: 10s, for: 50s, partition: {isolate: [us-east-1b], clients: true}}
                  - {at: %ds, schema-change: {}}
                """;
        LoggedRun run = new LoggedRun(text.formatted(access, atSeconds));

        assertThat(run.result.faults().get(1).downtime().seconds()).isBetween(59.0 - atSeconds, 66.0 - atSeconds);
    }

    /** RDS waits 300 s and sends two probes of 30 s. Linux waits 7,200 s and sends nine of 75 s. */
    @ParameterizedTest
    @CsvSource({
        "aurora-multi-az, seed=2, 360",
        "rds-multi-az, seed=2, 360",
        "self-managed, seed=2, 7875",
        "self-managed, engine.keepalive=100s, 100",
        "self-managed, self-managed.keepalive=200s, 200"
    })
    @Tag("long")
    void locksLastForTheIdleTimeAndTheProbes(String architecture, String setting, int seconds) throws Exception {
        String text = """
                dsqlsim: 1
                duration: %ds
                topology: {architecture: %s, regions: [us-east-1]}
                tables: {counter: {key: [1..1]}}
                settings: {engine.lock-timeout: 3s}
                workload:
                  - {name: dead, zone: us-east-1c, clients: 1, timeout: 5s, application: {standby: none},
                     transactions: [{name: hold, steps: [update: counter(1), work: 1s]}]}
                  - {name: other, zone: us-east-1a, arrivals: 1/s, timeout: 5s, retry: none,
                     transactions: [{name: bump, steps: [update: counter(1)]}]}
                faults: [{at: 10.5s, zone-outage: us-east-1c}]
                """;
        LoggedRun run = new LoggedRun(text.formatted(seconds + 60, architecture), setting);

        assertThat(run.result.faults().getFirst().workloadRto())
                .filteredOn(each -> "other".equals(each.workload()) && each.seconds() > 0)
                .singleElement()
                .satisfies(each -> assertThat(each.seconds()).isBetween(seconds - 10.0, seconds + 10.0));
    }

    @Test
    void briefOutagesNameTheLocks() throws IOException {
        assertThat(scripted("--set=duration=540s"))
                .startsWith("FAIL")
                .contains("the session of a dead client", "engine.keepalive = 360s")
                .containsPattern("for [\\d.]+ s in total \\(limit 100 s; longest: [\\d.]+ s\\)")
                .containsPattern("RTO \\(downtime\\) [\\d.]+ s 100 s FAIL")
                .containsPattern("lock, [\\d.]+ s of [\\d.]+ s\\. With engine.keepalive = 3m, the RTO is [\\d.]+ s\\.");
    }

    /** At 10 s, the client in the lost zone thinks with every seed. */
    @Test
    void aComparisonMeetsTheLocksOfPunctualClients() throws IOException {
        CommandAnswer answer =
                CommandAnswer.of(text("locks-of-punctual-clients"), "compare", "--architectures=aurora-multi-az");

        assertThat(answer.badge()).as(answer.text()).isEqualTo(PassStatus.FAIL);
        assertThat(answer.text()).contains("--set faults.0.at=");
    }

    @Test
    @Tag("long")
    void assessMeetsTheLocksOfClientsWithALongThinkTime() throws IOException {
        String text = text("locks-of-punctual-clients").replace("900ms", "2s").replace("300ms", "700ms");

        assertThat(Assessments.statusOfRow(text, "zone", "measure.pass-share=95%"))
                .isEqualTo(PassStatus.FAIL);
    }

    /** Without a timeout, each request for a locked row keeps its connection. */
    @ParameterizedTest
    @CsvSource({
        "10000000, 30s, 300s, PASS",
        "100000, 1s, 300s, PASS",
        "100000, 1h, 300s, UNKNOWN",
        "1000000, 1h, never, UNKNOWN"
    })
    @Tag("long")
    void onlyLocksThatCanFillThePoolWithholdAPass(int keys, String timeout, String keepAlive, PassStatus status)
            throws IOException {
        CommandAnswer answer = CommandAnswer.of(
                OneSeed.scenario(text("locks-of-a-lost-zone")),
                "run",
                "--no-checks",
                "--set=workload.web.keys.space=" + keys,
                "--set=workload.web.timeout=" + timeout,
                "--set=engine.keepalive=" + keepAlive);

        assertThat(answer.badge()).as(answer.text()).isEqualTo(status);
        assertThat(answer.text().replaceAll("\\s+", " ").contains("row locks of a dead client"))
                .as(answer.text())
                .isEqualTo(status == PassStatus.UNKNOWN);
    }

    private static String forwarded(String... options) throws IOException {
        String[] all = ObjectArrays.concat(
                new String[] {LOST_REGION, "--set=objectives.rto=120s", "--no-checks"}, options, String.class);
        return CommandAnswer.of(text("forwarded-locks"), "run", all).text().replaceAll("\\s+", " ");
    }

    private static String scripted(String... options) throws IOException {
        return CommandAnswer.of(text("scripted-locks"), "run", ObjectArrays.concat("--no-checks", options))
                .text()
                .replaceAll("\\s+", " ");
    }

    private static String text(String name) throws IOException {
        return Files.readString(StoredSystem.FOLDER.resolve("corrected/" + name + ".yaml"));
    }
}
