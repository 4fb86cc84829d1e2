package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.render.summary.Gist;
import dsqlsim.report.FaultDetail.FailingLoad;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The crash of an idle standby never misses an objective, whatever the load suffers without it. */
@Tag("slow")
class IdleStandbyTest implements AnswerProperty {

    private static final String CRASH = "crash: {role: adjudicator-standby}";

    @Test
    @Tag("long")
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(3));
    }

    @Override
    public void check(UserSystem system) throws InvalidScenario {
        SplittableRandom random = new SplittableRandom(system.seed);
        String load = (random.nextBoolean()
                        ? "clients: {count: " + random.nextInt(3, 30) + ", think: exponential(1s)}"
                        : "arrivals: " + random.nextInt(2, 30) + "/s")
                + (random.nextBoolean() ? "" : ", retry: none")
                + (random.nextBoolean() ? "" : ", timeout: 2s")
                + (random.nextBoolean() ? "" : ", connections: {pool: " + random.nextInt(1, 5) + "}");
        String text = HotterKeysTest.SYSTEM.formatted(system.seed, load, random.nextInt(20), CRASH);
        String keys = "workload.app.keys.space=" + (2 << random.nextInt(10));
        RunResult result = new LoggedRun(text, keys, "duration=150s").result;
        assertThat(result.faults().get(0).objective().verdict())
                .as("%s%s: %s", text, keys, Gist.of(result))
                .isNotEqualTo(Verdict.MISSED);
    }

    @Test
    void aLoadThatMissesItsShareCannotPassUntilTheShareIsLowered() throws InvalidScenario {
        String load = "arrivals: 20/s, retry: none";
        String keys = "workload.app.keys.space=50";
        RunResult result = run(load, 10, keys);
        FailingLoad found = FailingLoad.of(result).orElseThrow();
        assertThat(PassStatus.of(result)).isEqualTo(PassStatus.UNKNOWN);
        assertThat(Gist.of(result)).startsWith(found.sentences()).contains("Spread the writes", "lower 'served'");
        assertThat(run(load, 10, keys, "objectives.application.served=99%").faults())
                .isEqualTo(result.faults());
        assertThat(PassStatus.of(run(load, 10, keys, "objectives.application.served=85%")))
                .isEqualTo(PassStatus.PASS);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 12})
    void aGrowingQueueCannotPassButAClearOutageStillFails(int at) throws InvalidScenario {
        String load = "arrivals: 45/s, connections: {pool: 1}";
        RunResult result = run(load, at);
        assertThat(PassStatus.of(result)).isEqualTo(PassStatus.UNKNOWN);
        assertThat(FailingLoad.of(result).orElseThrow().queueGrows()).isTrue();
        assertThat(Gist.of(result)).contains("Increase connections.pool");
        String pause = "faults=[{at: " + at
                + "s, for: 15s, pause: {role: adjudicator, share: 100%}, disruption: application}]";
        assertThat(PassStatus.of(run(load, at, pause))).isEqualTo(PassStatus.FAIL);
    }

    /** The latency rises from 1.3 s before the fault to 4 s, as it does without the fault. */
    @Test
    void aQueueThatStillFillsAtAnEarlyFaultIsNoOutage() throws InvalidScenario {
        String load = "clients: {count: 25, think: exponential(1s)}, retry: none, timeout: 2s, connections: {pool: 1}";
        RunResult result = new LoggedRun(HotterKeysTest.SYSTEM.formatted(727000714, load, 3, CRASH)).result;
        assertThat(PassStatus.of(result)).as(Gist.of(result)).isEqualTo(PassStatus.PASS);
        assertThat(result.faults().get(0).downtime().seconds()).isZero();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2, 20})
    @Tag("long")
    void theWorkOfAClientMakesNoRequestLate(int at) throws InvalidScenario {
        RunResult result = run("arrivals: 20/s", at, "workload.app.transactions={writes: 1, work: exponential(1s)}");
        assertThat(PassStatus.of(result))
                .as("a crash before the first connection is doubted: %s", Gist.of(result))
                .isEqualTo(at == 0 ? PassStatus.UNKNOWN : PassStatus.PASS);
        assertThat(result.faults().get(0).downtime().seconds()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"130/s, UNKNOWN", "50/s, PASS"})
    void aRunWithoutFaultsDoesNotPassOnItsBurstAllowance(String rate, PassStatus status) throws InvalidScenario {
        String load = "arrivals: " + rate + ", connections: {max-age: 0s}";
        assertThat(PassStatus.of(run(load, 0, "faults=[]", "duration=10s", "expect=[availability > 99%]")))
                .isEqualTo(status);
    }

    /** Conflicts fail about 3 % of the requests with 7 keys, and 0.3 % with 60. One run has about 120 requests. */
    @ParameterizedTest
    @CsvSource({"7, 2, UNKNOWN", "7, 3, UNKNOWN", "7, 7, UNKNOWN", "60, 1, PASS", "60, 153594574681787883, PASS"})
    @Tag("long")
    void singleFailuresOfASparseLoadAreJudgedWithoutFaults(int keys, long seed, PassStatus status)
            throws InvalidScenario {
        RunResult result = new LoggedRun("""
                dsqlsim: 1
                seed: %d
                duration: 60s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                workload: [{name: api, arrivals: 2/s, transactions: {reads: 1, writes: 1, work: 100ms}, retry: none, keys: {space: %d}}]
                faults: [{at: 20s, %s}]
                objectives: {infrastructure: {rto: 30s}}
                """.formatted(seed, keys, CRASH)).result;
        assertThat(PassStatus.of(result)).as(Gist.of(result)).isEqualTo(status);
    }

    private static RunResult run(String load, int at, String... overrides) throws InvalidScenario {
        return new LoggedRun(HotterKeysTest.SYSTEM.formatted(1, load, at, CRASH), overrides).result;
    }
}
