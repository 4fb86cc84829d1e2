package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.cli.CommandAnswer;
import dsqlsim.kit.Dsqlsim;
import dsqlsim.kit.RunOutcome;
import dsqlsim.run.play.Experiment;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A run that random faults spare is a valid sample, but only among runs that they do not spare. */
@Tag("slow")
class RandomSamplesTest {
    private static final int REPEAT = 3;

    private static String scenario(String architecture, String random) {
        return """
                dsqlsim: 1
                duration: 4s
                topology: {architecture: %s, regions: [us-east-1]}
                workload: [{name: app, arrivals: 10/s, transactions: {writes: 1}}]
                faults: [{id: r, at: 1s, random: {mttr: 100ms, %s}}]
                expect: [latency.commit.p50 < 1s]
                """.formatted(architecture, random);
    }

    @Test
    @Tag("long")
    void furtherSeedsTestAFaultThatSparesTheReplications() throws IOException {
        String text = scenario("aurora-multi-az", "kinds: [zone-outage], places: [us-east-1c], mtbf: 10s");
        List<Long> counts = new ArrayList<>();
        for (long seed = 1; seed <= 6; seed++) {
            long first = seed;
            long injected = IntStream.range(0, REPEAT)
                    .mapToObj(i -> Dsqlsim.yaml(text).seed(Experiment.seedOf(first, i)))
                    .map(each -> each.set("repeat", "1"))
                    .filter(each -> !each.run().result().faults().isEmpty())
                    .count();
            counts.add(injected);
            CommandAnswer run = CommandAnswer.of(text, "run", "--seed=" + seed, "--repeat=" + REPEAT);
            assertThat(run.status()).as(run.text()).isZero();
            String sweep = CommandAnswer.of(
                            text, "sweep", "--seed=" + seed, "--repeat=" + REPEAT, "--vary=workload.app.timeout=2s")
                    .text();
            assertThat(sweep).contains("PASS at every point", "0 of 20");
        }
        assertThat(counts).contains(0L, 1L);
    }

    @ParameterizedTest
    @CsvSource({"dsql-single-region", "aurora-multi-az"})
    @Tag("long")
    void noSeedFalsifiesAPropertyBySparingTheSystem(String architecture) {
        Dsqlsim system = Dsqlsim.yaml(scenario(architecture, "kinds: [slow], mtbf: 2s"));
        List<RunOutcome> runs = LongStream.range(0, 12)
                .mapToObj(each -> system.seed(each).run())
                .toList();
        assertThat(runs).anyMatch(each -> each.result().faults().isEmpty());
        runs.forEach(RunOutcome::meetsExpectations);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"mtbf: 10h", "kinds: [clock], mtbf: 100ms"})
    void faultsThatTestNoRunPassNoSeries(String random) throws IOException {
        String text = scenario("aurora-multi-az", random);
        assertThatThrownBy(() -> Dsqlsim.yaml(text).seed(7).run().meetsExpectations())
                .hasMessageContaining("no fault was tested");
        assertThat(CommandAnswer.of(text + "precision: {throughput: 50%, least: 4, most: 4}\n", "run")
                        .status())
                .isEqualTo(1);
    }
}
