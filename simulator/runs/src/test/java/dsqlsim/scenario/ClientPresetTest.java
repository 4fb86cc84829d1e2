package dsqlsim.scenario;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dsqlsim.random.Randomness;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.workload.Backoff;
import dsqlsim.workload.WorkloadSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The {@code client} key of a workload. */
class ClientPresetTest {
    private static WorkloadSpec read(String keys) throws InvalidScenario {
        String text = """
                dsqlsim: 1
                duration: 1s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                workload: [{arrivals: 1/s, transactions: {writes: 1}, %s}]
                """.formatted(keys);
        return ScenarioReader.read("client.yaml", text, List.of()).workloads().get(0);
    }

    private static String problems(String keys) {
        return catchThrowableOfType(InvalidScenario.class, () -> read(keys))
                .problems()
                .toString();
    }

    @Test
    void librariesCombineAndTheWorkloadOverridesThem() throws InvalidScenario {
        WorkloadSpec spec = read("client: [dsql-jdbc@1.5.0, hikaricp], retry: {attempts: 6}, connections: {pool: 20}");
        assertThat(spec.retry().attempts()).isEqualTo(6);
        assertThat(spec.retry().conflictsOnly()).isTrue();
        assertThat(spec.connections().pool()).isEqualTo(20);
        assertThat(spec.connections().policy().keptFull()).isTrue();
        assertThat(read("client: hikaricp").retry().attempts()).isEqualTo(1);
    }

    @Test
    void aLibraryHasOnlyItsOwnLimits() throws InvalidScenario {
        for (String name : ClientLibraries.names()) {
            assertThat(read("client: " + name).connections().policy().deadAfterNanos())
                    .as(name)
                    .isGreaterThanOrEqualTo(30_000_000_000L);
        }
        assertThat(read("client: dsql-node-postgres").connections().waitNanos()).isEqualTo(WorkloadSpec.NONE);
        assertThat(read("client: dsql-jdbc").connections().maxAgeNanos()).isEqualTo(WorkloadSpec.NONE);
        assertThat(read("client: dsql-python").connections().pool()).isEqualTo(4);
        assertThat(read("client: dsql-python, connections: {max-age: 0s}")
                        .connections()
                        .policy()
                        .keptFull())
                .isFalse();
        assertThat(read("client: [hikaricp, dsql-jdbc]").connections())
                .isEqualTo(read("client: [dsql-jdbc, hikaricp]").connections());
    }

    @Test
    void additiveJitterLengthensThePause() throws InvalidScenario {
        Backoff backoff = new Backoff(read("client: dsql-pgx").retry().backoff());
        LongSummaryStatistics second = LongStream.range(0, 1_000)
                .map(i -> backoff.nanos(2, 0, Randomness.mix(i)))
                .summaryStatistics();
        assertThat(second.getMin()).isBetween(200_000_000L, 201_000_000L);
        assertThat(second.getMax()).isBetween(249_000_000L, 250_000_000L);
    }

    @Test
    void badInputIsRejected() {
        assertThat(problems("client: hikaricp, connections: {max-age: 0s}")).contains("for each request");
        assertThat(problems("client: dsql-jdbc@9.9")).contains("dsql-jdbc@1.5.0");
        assertThat(problems("client: {name: hikaricp}")).contains("a client library");
        assertThat(problems("client: hikaricp, connections: {pool: unlimited}")).contains("cannot be kept full");
        assertThat(problems("connections: {on-broken: drop}")).contains("fail-once");
        assertThat(problems("retry: {jitter-share: 10%}")).contains("jitter: additive");
    }

    @Test
    void theManualListsEveryLibraryWithItsAttempts() throws IOException, InvalidScenario {
        String page = Files.readString(Path.of("../../docs/clients.md"));
        for (ClientPreset each : ClientPreset.LATEST) {
            int attempts = read("client: " + each.id()).retry().attempts();
            assertThat(page).contains("| `" + each.name() + "` | " + each.version() + " | " + attempts + " |");
            assertThat(each.source()).startsWith("github.com/");
        }
    }
}
