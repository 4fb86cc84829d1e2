package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.PassStatus;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Hotter keys never turn a FAIL by hung clients or rejected commits into a PASS. */
@Tag("long")
class HotterKeysTest implements AnswerProperty {

    static final String SYSTEM = """
            dsqlsim: 1
            duration: 60s
            seed: %d
            topology: {architecture: dsql-single-region, regions: [us-east-1], shards: 1}
            settings: {adjudicator.promise-interval: 200ms}
            workload: [{name: app, %s, transactions: {writes: 1, work: 20ms}, keys: {space: 1000000}}]
            faults: [{at: %ds, %s, disruption: application}]
            objectives: {application: {rto: 5s}}
            """;

    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(3));
    }

    @Override
    public void check(UserSystem system) throws InvalidScenario {
        SplittableRandom random = new SplittableRandom(system.seed);
        boolean hangs = random.nextBoolean();
        String load = hangs || random.nextBoolean() ? "clients: {count: 30, think: exponential(1s)}" : "arrivals: 30/s";
        String retry = hangs && random.nextBoolean() ? "" : ", retry: none";
        String fault = hangs
                ? "for: " + random.nextInt(8, 60) + "s, pause: {role: query-processor, share: " + random.nextInt(3, 40)
                        + "%}"
                : "conflict: {share: " + random.nextInt(2, 12) + "%}";
        String text = SYSTEM.formatted(system.seed, load + retry, random.nextInt(2, 20), fault);
        if (PassStatus.of(new LoggedRun(text).result) == PassStatus.FAIL) {
            String keys = "workload.app.keys.space=" + (4 << random.nextInt(10));
            // One run of a series has no doubt about chance, which would hide a false pass.
            assertThat(PassStatus.of(new LoggedRun(text, keys, "repeat=20").result))
                    .as("%s%s", text, keys)
                    .isNotEqualTo(PassStatus.PASS);
        }
    }
}
