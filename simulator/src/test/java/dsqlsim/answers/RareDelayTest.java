package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.CommandAnswer;
import dsqlsim.report.PassStatus;
import dsqlsim.run.play.SteadyConditions;
import dsqlsim.run.scale.RareDelay;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A copy can lack a rare, long delay. No command may therefore pass on copies if that delay can block others. */
@Tag("slow")
class RareDelayTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 5m
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: app, arrivals: %s/s, %s}]
            faults: [{at: 10s, for: 1s, pause: {role: writer}}]
            objectives: {rto: 10s}
            %s
            """;

    private static final String RARE_WORK = "transactions: {reads: 1, writes: 1, work: 'mix(99.98% 2ms, 0.02% 40s)'}";

    /** Half of the seeds miss, usually long after service has settled. */
    @Test
    void aComparisonSeesARareRequestThatHoldsThePool() throws Exception {
        String text = SYSTEM.formatted(10, RARE_WORK + ", connections: {pool: 1}", "seed: 3");
        CommandAnswer compared = CommandAnswer.of(text, "compare", "--architectures", "aurora-multi-az");
        assertThat(compared.badge()).as(compared.text()).isEqualTo(PassStatus.FAIL);
    }

    /** More than half of the seeds miss, but only a few shortened runs have the long transaction. */
    @Test
    void aComparisonSeesARareTransactionWithManyStatements() throws Exception {
        String load = "transactions: [{name: a, weight: 7500, reads: 1, writes: 1},"
                + " {name: report, writes: 1, statements: 3000}], connections: {pool: 1}";
        String text =
                SYSTEM.formatted(4, load, "settings: {network.clients: 5ms}").replace("5m\n", "20m\n");
        CommandAnswer compared = CommandAnswer.of(text, "compare", "--architectures", "aurora-multi-az");
        assertThat(compared.badge()).as(compared.text()).isEqualTo(PassStatus.FAIL);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            true | RARE, keys: {space: 100} |
            true | RARE, keys: {space: 10000000}, connections: {pool: 20} |
            false | RARE, keys: {space: 10000000}, connections: {pool: 200} |
            false | RARE, keys: {space: 10000000} |
            false | transactions: {writes: 1, work: 2s}, keys: {space: 10000000} |
            false | transactions: {writes: 1} | settings: {aurora.promotion-time: 'mix(99% 5s, 1% 5m)'}
            true | transactions: {writes: 1} | settings: {network.zone: 'mix(99.99999% 1ms, 0.00001% 40s)'}
            true | transactions: {steps: [{work: 'mix(99.99% 1ms, 0.01% 40s)'}]}, connections: {pool: 4} |
            true  | transactions: [{name: a, weight: 9999, writes: 1}, {name: b, writes: 1, statements: 500}], connections: {pool: 4} | settings: {network.clients: 5ms}
            true  | transactions: {steps: [{read: none}, {read: none, times: 5000, when: 'random(1, 9999) = 1'}]}, connections: {pool: 4} |
            false | transactions: {steps: [{read: none, times: 5000}]}, connections: {pool: 4} |
            false | transactions: [{name: a, weight: 9999, writes: 1}, {name: b, writes: 1, statements: 70}], keys: {space: 100} |
            true  | RARE, keys: {space: 10000000, distribution: hotspot, hot-keys: 1, hot-share: 0.2%} |
            true  | transactions: {writes: 1, work: 'mix(99.9% 5s, 0.1% 9s)'}, keys: {space: 100} |
            true  | transactions: [{name: a, weight: 9999, reads: 1}, {name: b, inserts: 60000}], connections: {pool: 4} | settings: {engine.row-time: 100us}
            true  | transactions: [{name: a, weight: 9999, reads: 1}, {name: b, burst: {size: 50}, steps: [{read: none}, {work: 500ms}]}], connections: {pool: 4} |
            false | transactions: {writes: 1, work: 'lognormal(p50 3ms, p99 80ms)'}, connections: {pool: 45} |
            false | transactions: {writes: 1} | settings: {aurora.promotion-time: 'lognormal(p50 800ms, p99 3s)'}
            false | transactions: {writes: 1} | settings: {aurora.reader-lag: 'lognormal(p50 200ms, p99 1s)'}
            false | transactions: {writes: 1} | settings: {engine.connect-time: 'lognormal(p50 20ms, p99 150ms)'}
            true  | transactions: {reads: 1}, connections: {pool: 4} | settings: {engine.connect-time: 'mix(99% 20ms, 1% 9s)'}
            true  | transactions: {writes: 1} | settings: {aurora.persist: 'mix(99.99% 1ms, 0.01% 9s)'}
            true  | transactions: {writes: 1} | settings: {network.zone: 'mix(99.99999% 25ms, 0.00001% 40s)', measure.served-within: 20ms}
            true  | RARE, keys: {space: 10000000} | settings: {engine.max-connections: 20}
            true  | transactions: [{name: a, weight: 9999, reads: 1}, {name: b, inserts: 60000}] | settings: {engine.row-time: 100us, engine.capacity: 2}
            false | transactions: [{name: a, weight: 9999, reads: 1}, {name: b, inserts: 60000}] | settings: {engine.row-time: 100us}
            false | RARE, keys: {space: 10000000} | settings: {engine.capacity: 2}
            true  | transactions: [{name: a, weight: 9999, steps: [{references: shop(1)}]}, {name: b, steps: [{lock: shop(1)}, {work: 40s}]}] | tables: {shop: {key: [1..9]}}
            false | transactions: [{name: a, weight: 9999, steps: [{references: shop(1)}]}, {name: b, steps: [{references: shop(1)}, {work: 40s}]}] | tables: {shop: {key: [1..9]}}
            true  | transactions: [{name: a, weight: 9999, writes: 1}, {name: b, reads: 1, work: 40s}], keys: {space: 9} | LOCKING_READS
            false | transactions: [{name: a, weight: 9999, writes: 1}, {name: b, reads: 1, work: 40s}], keys: {space: 9} |
            """)
    void onlyADelayThatCanBlockOthersRulesOutCopies(boolean blocks, String load, String rest) throws Exception {
        String text = SYSTEM.formatted(1000, load.replace("RARE", RARE_WORK), rest == null ? "" : rest)
                .replace("LOCKING_READS", "isolation: serializable\nsettings: {engine.serializable: shared-locks}");
        Scenario scenario = ScenarioReader.read("a.yaml", text, List.of());
        String reason = blocks ? RareDelay.CLAUSE : null;
        assertThat(new SteadyConditions(scenario).whyUnsampled(scenario.durationNanos()))
                .isEqualTo(reason);
        if (blocks) {
            assertThat(ScaleModel.of(scenario).obstacle()).isEqualTo(reason);
        }
    }

    @ParameterizedTest
    @CsvSource({"false, 500, 500", "true, 500, 400", "true, 3, 500"})
    void busyClientsBlockEachOtherOnlyIfTheyAreFewOrShareConnections(boolean blocks, int clients, int pool)
            throws Exception {
        String load = "transactions: {reads: 1, work: exponential(300ms)}, connections: {pool: %d}".formatted(pool);
        String text = SYSTEM.formatted(1, load, "").replace("arrivals: 1/s", "clients: " + clients);
        assertThat(RareDelay.isIn(ScenarioReader.read("a.yaml", text, List.of())))
                .isEqualTo(blocks);
    }

    /** The statements of the rare type take under a second in normal operation. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            true  | 9999 | slow: {role: writer, factor: x100}
            true  | 9999 | impair: {isolate: us-east-1a, delay: 20ms, clients: true}
            false | 9999 | pause: {role: writer}
            false | 49   | slow: {role: writer, factor: x100}
            """)
    void aFaultCanLengthenARareTransaction(boolean blocks, int weight, String fault) throws Exception {
        String load = "transactions: [{name: a, weight: %d, reads: 1}, {name: b, reads: 300, statements: 300}],"
                        .formatted(weight)
                + " connections: {pool: 4}";
        String text = SYSTEM.formatted(100, load, "").replace("for: 1s, pause: {role: writer}", fault);
        assertThat(RareDelay.isIn(ScenarioReader.read("a.yaml", text, List.of())))
                .isEqualTo(blocks);
    }

    /** At least a third of the runs have a request that blocks the pool, or a busy row, for several times the limit. */
    @Test
    @Tag("manual")
    @Searched(SearchArea.OTHER)
    void noCommandPassesARareBlockingRequest() throws Exception {
        for (int number : Campaign.seeds(1)) {
            FeatureChoices choices = new FeatureChoices(number, Map.of());
            int rate = choices.between(5, 80);
            double percent = 0.2 / rate;
            String shared = choices.any("connections: {pool: 1}", "keys: {space: 1}");
            String work = "transactions: {writes: 1, work: 'mix(%s%% 1ms, %s%% 40s)'}";
            String rare =
                    "transactions: [{name: a, weight: " + Math.round(100 / percent) + ", writes: 1}, {name: b, %s}], ";
            String load = choices.any(
                    work.formatted(100 - percent, percent) + ", " + shared,
                    work.formatted(100 - 75 * percent, 75 * percent)
                            + ", keys: {distribution: hotspot, hot-keys: 1, hot-share: 4%}",
                    rare.formatted("writes: 1, statements: 60000") + shared,
                    rare.formatted("inserts: 60000") + "connections: {pool: 1}");
            String rest = "settings: {engine.row-time: 600us}\nseed: " + number;
            String text = Campaign.input("scenario.yaml", SYSTEM.formatted(rate, load, rest));
            for (CommandAnswer answer : List.of(
                    CommandAnswer.of(text, "run"),
                    CommandAnswer.of(text, "run", "--estimate", "--set", "measure.estimate-budget=100000"),
                    CommandAnswer.of(text, "compare", "--architectures", "aurora-multi-az"))) {
                assertThat(answer.badge()).as(answer.text()).isNotEqualTo(PassStatus.PASS);
            }
        }
    }
}
