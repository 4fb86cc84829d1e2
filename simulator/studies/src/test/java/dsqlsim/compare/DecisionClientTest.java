package dsqlsim.compare;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.workload.WorkloadSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code decide} runs the user's client and names the client that its results assume. */
class DecisionClientTest {
    private static final List<String> REGIONS = List.of("us-east-1", "us-east-2");

    private static Scenario source(String keys) throws InvalidScenario {
        String text = "dsqlsim: 1\nduration: 1s\nsettings: {aurora.driver: wrapper}\n"
                + "workload: [{name: w, arrivals: 10/s, transactions: {writes: 1}, " + keys + "}]";
        return ScenarioReader.read("own.yaml", text, List.of());
    }

    private static Scenario decision(Scenario source, String... client) throws InvalidScenario {
        DecisionFile file = new DecisionFile(REGIONS, 10, null, null, List.of(client));
        String text = source == null ? file.text() : file.text(new OwnWorkload(source, null));
        return ScenarioReader.read(DecisionFile.PATH, text, List.of());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "client: [dsql-jdbc, hikaricp], connections: {pool: 7}",
                "client: dsql-pgx, retry: {attempts: unlimited, base: 9s, jitter-share: 50%, errors: all, unknown: retry},"
                        + " timeout: 3s, deadline: 1m, connections: {pool: 7, idle-timeout: never, on-read-only: reconnect}",
                "client: hikaricp, retry: {attempts: 3, delay: 'uniform(1ms, 2ms)', token-bucket: {capacity: 5, refill: 2/s}},"
                        + " connections: {pool: 7, dead-after: network, reuse: fifo, fill: on-demand, max-age-jitter: 0%}",
                "client: dsql-sqlx, retry: none, connections: {pool: 7, dead-after: tcp, validation-timeout: 1s, wait: never}",
            })
    void keepsTheClientThatAWorkloadNames(String keys) throws InvalidScenario {
        WorkloadSpec own = source(keys).workloads().get(0);
        Scenario decision = decision(source(keys));
        assertThat(decision.workloads()).hasSize(2).allSatisfy(each -> {
            assertThat(each.client().libraries()).isEqualTo(own.client().libraries());
            assertThat(each.retry()).hasToString(own.retry().toString());
            assertThat(each.connections()).isEqualTo(own.connections());
            assertThat(each.timeoutNanos()).isEqualTo(own.timeoutNanos());
            assertThat(each.deadlineNanos()).isEqualTo(own.deadlineNanos());
            assertThat(each.routing().failover()).hasSize(1);
        });
        assertThat(decision.settings().text("aurora.driver")).isEqualTo("wrapper");
    }

    @Test
    void theOptionReplacesEveryClient() throws InvalidScenario {
        for (Scenario each : List.of(decision(null, "dsql-sqlx"), decision(source("client: hikaricp"), "dsql-sqlx"))) {
            assertThat(each.workloads().get(1).retry().attempts()).isEqualTo(3);
            assertThat(each.workloads().get(1).connections().policy().keptFull())
                    .isFalse();
            assertThat(DecisionClient.notes(each))
                    .containsOnly(
                            "the results assume the client dsql-sqlx@0.2.3, with a timeout of 2s and a pool that fits the load");
        }
    }

    @Test
    void onlyADecisionWarnsOfTheDefaultClient() throws InvalidScenario {
        Scenario stated = decision(source("retry: none"));
        assertThat(stated.workloads().get(0).retry().attempts()).isEqualTo(1);
        assertThat(DecisionClient.notes(stated)).isNotEmpty().allMatch(each -> each.contains("the workload file"));
        Scenario unnamed = source("timeout: 1s");
        assertThat(decision(unnamed).workloads().get(0).retry().attempts()).isEqualTo(8);
        assertThat(DecisionClient.notes(decision(unnamed))).isNotEmpty().allMatch(each -> each.contains("--client"));
        assertThat(DecisionClient.notes(unnamed)).isEmpty();
    }
}
