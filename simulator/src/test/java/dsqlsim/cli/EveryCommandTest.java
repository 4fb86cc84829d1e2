package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.architecture.Architecture;
import dsqlsim.scenario.Architectures;
import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The quick suite runs every command of the default build and every architecture. Give these tests no tag. */
class EveryCommandTest {
    /** {@link LabServerTest} starts the first. The others are modules of their own. */
    private static final List<String> SERVERS_AND_ADD_ONS = List.of("lab", "serve", "drill");

    /** Each command line, and a part of its output. {@code @} marks a file of the folder. */
    private static final List<String> EXAMPLES = """
            run @small.yaml -> RTO
            assess @small.yaml --only zone --until matrix -> zone
            decide --workload @small.yaml --rto 1s --architectures aurora-multi-az -> aurora-multi-az
            compare @small.yaml --architectures aurora-multi-az -> aurora-multi-az
            risk @small.yaml --runs 2 --architectures aurora-multi-az -> year
            sweep @small.yaml --vary workload.app.arrivals=2/s,3/s -> 3/s
            diff @result.json @result.json -> small
            list zone -> az-power-interruption
            show region-loss -> region-outage
            init region-loss @mine.yaml -> mine.yaml
            import terraform ../docs/import-sample/plan.json -> topology
            check @small.yaml -> small.yaml
            explore --runs 1 --seed 1 --architecture self-managed -> nothing found
            replay @small.yaml -> violation
            faults -> zone-outage
            metrics -> abort-rate
            assumptions -> membership.detect
            regions -> us-east-1
            schema -> topology
            history @history.json -> snapshot
            sample exponential(1ms) --n 100 -> p99
            validate A2 -> A2
            completion -> complete
            help run -> --html
            """.lines().toList();

    @TempDir
    private static Path folder;

    @BeforeAll
    static void writeInputs() throws IOException {
        Files.writeString(folder.resolve("small.yaml"), """
                dsqlsim: 1
                duration: 60s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload: [{name: app, arrivals: 2/s, transactions: {writes: 1}}]
                faults: [{at: 15s, for: 5s, zone-outage: us-east-1a}]
                risk: [{zone-outage: us-east-1a, per-year: 1, for: 5s}]
                settings: {measure.pass-share: 75%}
                """);
        output("run @small.yaml --json @result.json --history @history.json");
    }

    @Test
    void eachCommandHasAnExample() {
        assertThat(Stream.concat(
                        EXAMPLES.stream().map(each -> each.replaceFirst(" .*", "")), SERVERS_AND_ADD_ONS.stream()))
                .containsExactlyInAnyOrderElementsOf(CommandAnswer.commands());
    }

    @ParameterizedTest
    @FieldSource("EXAMPLES")
    void aCommandAnswers(String example) {
        String[] parts = example.split(" -> ", 2);

        assertThat(output(parts[0])).containsIgnoringCase(parts[1]);
    }

    static Stream<String> architectures() {
        return Architectures.all().stream().map(Architecture::name);
    }

    @ParameterizedTest
    @MethodSource("architectures")
    void anArchitectureCommitsWithoutAFault(String name) throws IOException {
        boolean single = Architectures.find(name).orElseThrow().span().most() == 1;
        String scenario = """
                dsqlsim: 1
                duration: 10s
                topology: {architecture: %s, regions: [%s]}
                workload: [{name: app, arrivals: 5/s, transactions: {writes: 1}}]
                expect: [throughput > 1/s]
                """.formatted(name, single ? "us-east-1" : "us-east-1, us-east-2");

        CommandAnswer answer = CommandAnswer.of(OneSeed.scenario(scenario), "run");

        assertThat(answer.status()).as(answer.text()).isZero();
    }

    private static String output(String line) {
        return CommandAnswer.ofArguments(Stream.of(line.split(" ", -1))
                        .map(each -> each.startsWith("@")
                                ? folder.resolve(each.substring(1)).toString()
                                : each)
                        .toList())
                .text();
    }
}
