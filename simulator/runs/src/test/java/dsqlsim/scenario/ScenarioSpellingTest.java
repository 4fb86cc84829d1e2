package dsqlsim.scenario;

import static dsqlsim.scenario.Scenarios.problems;
import static dsqlsim.scenario.Scenarios.read;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.fault.FaultKind;
import dsqlsim.fault.Faults;
import dsqlsim.scenario.parse.Library;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.WorkloadSpec;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Another spelling gives the scenario of the plain spelling, and one bad value gives one problem that names its cause. */
class ScenarioSpellingTest {
    private static final String CLEAN = """
            dsqlsim: 1
            question: Is anything lost?
            duration: 90m
            topology:
              architecture: dsql-multi-region
              regions: [us-east-1, us-east-2]
              shards: 2
            workload:
              - name: orders
                region: us-east-2
                arrivals: 1000/s
                transactions: {reads: 1, writes: 2, blind: true, shards: 2}
                keys: {space: 1000000, distribution: zipf, skew: 1}
                connections: {pool: 10, max-age: never}
            faults:
              - {id: dark, at: 1s, for: 500ms, zone-outage: us-east-1a}
              - {at: 2s, for: 1s, every: 10m, load: {workload: orders, factor: x3}}
            objectives:
              zone: {rto: 5m, rpo: 0s}
            network: {us-east-1 - us-east-2: uniform(5ms, 6ms)}
            settings:
              adjudicator.election-timeout: 200ms..400ms
              adjudicator.leader-placement: us-east-1
              membership.eviction: off
              aurora-global.bandwidth: 100MB
            expect:
              - availability(orders) >= 99.9% during dark
              - rto(us-east-2, write) < 15s
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            90m                     | 1h 30m
            90m                     | PT1H30M
            90m                     | 1.5 Hours
            dsql-multi-region       | DSQL_Multi_Region
            us-east-                | US-East-
            1000/s                  | 1,000 TPS
            1000/s                  | 60k per minute
            blind: true             | blind: Yes
            1000000                 | 1,000,000
            1000000                 | 1e6
            1000000                 | 1M
            zipf                    | Zipf
            never                   | Unlimited
            x3                      | 3x
            rpo: 0s                 | rpo: 0
            uniform(5ms, 6ms)       | 5-6 ms
            200ms..400ms            | 0.2 s to 400 msec
            off                     | False
            100MB                   | 100 MB/s
            >= 99.9% during dark    | ≥ 99.9 % During DARK
            rto(us-east-2, write) < | RTO(US-EAST-2, Write)<
            15s                     | 15 seconds
            """)
    @Tag("slow")
    void anotherSpellingGivesTheSameScenario(String clean, String other) throws InvalidScenario {
        assertSame(text -> text.replace(clean, other));
    }

    @Test
    void copyingAndPastingChangesNothing() throws InvalidScenario {
        assertSame(text -> "```yaml\n" + text + "```\n");
        assertSame(text -> "\uFEFF---\n" + text + "---\n");
        assertSame(text -> text.replace(' ', '\u00a0').replace("\n", "\u200b\r\n"));
        assertSame(text -> text + "clocks:\n#  - {offset: 1ms}\ncache: ~\n");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            500ms            | 0,5s           | use a decimal point instead of the comma: '0.5s'
            99.9%            | 99,9 %         | use a decimal point instead of the comma: '99.9 %'
            99.9%            | 99.9           | write '99.9%' for a percentage
            rto: 5m          | rto: “5m”      | typographic quotes
            rto: 5m          | rto: 1 month   | months and years have no fixed length
            90m              | 1:30           | hours and minutes or minutes and seconds
            1000000          | 1.000.000      | a point is the decimal separator
            1000000          | 1.000          | a point is the decimal separator
            1000000          | 1m             | write 'M' for million
            1000000          | 10,00,000      | groups of three digits
            100MB            | 100Mb          | not bits
            rto: 5m          | RTO: 5m        | did you mean 'rto'?
            duration:        | Duration:      | did you mean 'duration'?
            topology:        | topolgy:       | did you mean 'topology'?
            writes: 2        | write: 2       | did you mean 'writes'?
            writes: 2        | writes: two    | expected a whole number
            pool: 10         | pool:10        | with a space after the colon
            `  shards: 2`    | `  shards: 99` | expected a whole number from 1 to 64
            zipf             | zipfian        | expected one of uniform, zipf, hotspot
            `us-east-2]`     | `Ohio]`        | did you mean 'us-east-2'?
            region: us-east-2 | region: Ohio  | did you mean 'us-east-2'?
            us-east-1a       | N. Virginia    | did you mean 'us-east-1'?
            `us-east-2]`     | `12]`          | expected the name of a region
            Is anything      | Ohio: is it    | put the text in quotes
            dsqlsim: 1       | "\\e[31m": 1\\ndsqlsim: 1 | unknown field '<U+001B>[31m'
            expect:          | ---\\nexpect:  | expected one scenario in a file
            """)
    @Tag("slow")
    void oneBadValueIsOneProblem(String right, String wrong, String cause) {
        assertThat(problems(CLEAN.replace(right, wrong.replace("\\n", "\n"))))
                .singleElement()
                .asString()
                .contains(cause);
    }

    @Test
    @Tag("slow")
    void aFaultKindWithoutAValueIsRefusedUnlessAllItsFieldsHaveDefaults() {
        for (FaultKind kind : Faults.all()) {
            List<String> problems = problems(Scenarios.SHORT + "faults:\n  - at: 1s\n    " + kind.name() + ":\n");
            assertThat(problems.isEmpty())
                    .as(kind.name())
                    .isEqualTo(List.of(
                                    "random",
                                    "schema-change",
                                    "bad-write",
                                    "drop-table",
                                    "restore",
                                    "upgrade",
                                    "blue-green")
                            .contains(kind.name()));
        }
    }

    @Test
    void aRefusedTableIsOneProblemHoweverManyStepsUseIt() {
        assertThat(problems(Library.bundled("tpc-b"), "tables.accounts.key=[many]"))
                .hasSize(1);
    }

    @Test
    void aCommaInAKeyRangeIsNamed() {
        for (String key : List.of(
                "[1..100,000]",
                "[1..2,500]",
                "[1..4, 1..2,500]",
                "'1..1,000,000'",
                "[1,500..2,500]",
                "[1..1,5e6]",
                "1..1,5e6",
                "[1..1,50]")) {
            assertThat(problems(Library.bundled("tpc-b"), "tables.accounts.key=" + key))
                    .as(key)
                    .anyMatch(each -> each.toString().contains("write a large number as 100000 or 100_000"));
        }
    }

    @Test
    void aRefusedNameStillResolves() {
        assertThat(problems(CLEAN.replace("orders", "zürich")))
                .singleElement()
                .asString()
                .contains("ASCII letters");
    }

    @Test
    void mergeKeysFollowYamlAndAnOverrideChangesOnePlace() throws InvalidScenario {
        Scenario scenario = read("""
                dsqlsim: 1
                duration: 1s
                x-patient: &patient {timeout: 5s, arrivals: 1/s}
                workload:
                  - &usual {name: a, arrivals: 20/s, transactions: {writes: 1}, keys: {space: 10}}
                  - {name: b, <<: [*usual, *patient]}
                """, "workload.a.keys.space=99");
        WorkloadSpec merged = scenario.workloads().get(1);
        assertThat(merged.name()).isEqualTo("b");
        assertThat(merged.arrivals()).isEqualTo(new ArrivalsSpec.OpenLoop(20));
        assertThat(merged.timeoutNanos()).isEqualTo(5_000_000_000L);
        assertThat(scenario.workloads()).extracting(each -> each.keys().space()).containsExactly(99, 10);
    }

    @Test
    void theValuesOfASweepKeepTheirThousands() throws InvalidScenario {
        String vary = "sweep: {vary: {seed: [100,200], repeat: [500, 1,500], workload.w.arrivals: [1,000/s,2,000/s]}}";
        assertThat(read(Scenarios.SHORT + vary).sweep().vary().values())
                .containsExactly(List.of("100", "200"), List.of("500", "1,500"), List.of("1,000/s", "2,000/s"));
    }

    @Test
    void anOverrideInsertsAtTheStartOfAList() throws InvalidScenario {
        String fault = "faults+={id: first, at: 1s, crash: us-east-1a}";
        assertThat(read(CLEAN, fault).faults()).extracting("id").containsExactly("first", "dark", "load-1");
        assertThat(read(Scenarios.SHORT + "faults:\n", fault).faults()).hasSize(1);
    }

    @Test
    void theDefaultNameKeepsLettersAndIsNeverAPath() throws InvalidScenario {
        for (List<String> pair :
                List.of(List.of("a/東京.yaml", "東京"), List.of("...yaml", "scenario"), List.of("-", "scenario"))) {
            assertThat(ScenarioReader.read(pair.get(0), Scenarios.SHORT, List.of())
                            .name())
                    .isEqualTo(pair.get(1));
        }
    }

    private static void assertSame(UnaryOperator<String> respelled) throws InvalidScenario {
        String text = respelled.apply(CLEAN);
        assertThat(text).isNotEqualTo(CLEAN);
        assertThat(meaning(read(text))).isEqualTo(meaning(read(CLEAN)));
    }

    private static String meaning(Scenario scenario) {
        return List.of(
                        scenario.durationNanos(),
                        scenario.topology().design().name(),
                        scenario.topology().places().placeNames(),
                        scenario.workloads(),
                        scenario.faults().stream()
                                .map(each -> List.of(each.forNanos(), each.action()))
                                .toList(),
                        scenario.objectives(),
                        scenario.network(),
                        scenario.around(),
                        scenario.settings().range("adjudicator.election-timeout")[0],
                        scenario.settings().range("adjudicator.election-timeout")[1],
                        scenario.settings().text("adjudicator.leader-placement"),
                        scenario.settings().text("membership.eviction"),
                        scenario.settings().number("aurora-global.bandwidth"),
                        scenario.expectations().stream()
                                .map(each -> List.of(each.metric(), each.comparator(), each.bound()))
                                .toList())
                .toString();
    }
}
