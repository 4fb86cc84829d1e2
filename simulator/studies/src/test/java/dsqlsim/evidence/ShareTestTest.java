package dsqlsim.evidence;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.evidence.ShareTest.CauseKind;
import dsqlsim.evidence.ShareTest.RunSample;
import dsqlsim.evidence.ShareTest.ShareVerdict;
import dsqlsim.parallel.Tasks;
import dsqlsim.random.Randomness;
import dsqlsim.report.RunShare;
import dsqlsim.report.Verdict;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The error rates of the test, on failures whose miss rate is known. */
class ShareTestTest {
    private static final int SEEDS = 2_000;

    private static RunSample run(Verdict verdict, boolean close) {
        return new RunSample(verdict, close ? 0.9 : 0.1, CauseKind.OTHER, false, false, null);
    }

    private static ShareVerdict<RunSample> tested(int minRuns, IntFunction<RunSample> runs) {
        return ShareTest.of(0.95, minRuns, Tasks.IN_TURN, runs, each -> each);
    }

    /** Returns the share of seeds with which a failure passes. No passing run hints at the misses unless {@code close}. */
    private static double passing(double missRate, boolean close) {
        int passed = 0;
        for (long seed = 0; seed < SEEDS; seed++) {
            long key = Randomness.key(seed, "misses");
            ShareVerdict<RunSample> tested = tested(
                    1,
                    number -> run(
                            Randomness.uniform(Randomness.key(key, number)) < missRate ? Verdict.MISSED : Verdict.MET,
                            close));
            if (tested.verdict() == Verdict.MET) {
                assertThat(tested.share().met()).isGreaterThanOrEqualTo((int)
                        Math.ceil(0.95 * tested.share().runs()));
                passed++;
            }
        }
        return (double) passed / SEEDS;
    }

    @Test
    @Tag("slow")
    void aFailureThatMissesInAFifthOfItsRunsAlmostNeverPasses() {
        assertThat(passing(0.2, false)).isLessThan(0.02);
        assertThat(passing(0.2, true)).isLessThan(0.002);
        assertThat(passing(0.07, false)).isBetween(0.31, 0.37);
        assertThat(passing(0.1, false)).isBetween(0.12, 0.16);
        assertThat(passing(0.1, true)).isLessThan(0.06);
    }

    @ParameterizedTest
    @ValueSource(doubles = {0.9, 0.95, 0.99})
    @Tag("long")
    void aPassProvesTheShareThatReportsClaim(double required) {
        String rule = new RunShare(20, 20, required, null).rule();
        double claimed = Integer.parseInt(rule.replaceFirst(".*?at least (\\d+) %.*", "$1")) / 100.0;
        Random random = new Random(1);
        IntFunction<RunSample> source =
                number -> run(random.nextDouble() < claimed ? Verdict.MET : Verdict.MISSED, false);

        long passed = IntStream.range(0, 10_000)
                .filter(seed -> ShareTest.of(required, 1, Tasks.IN_TURN, source, each -> each)
                                .verdict()
                        == Verdict.MET)
                .count();

        assertThat(passed).isLessThan(500);
    }

    @Test
    void oneRunHasNoShare() {
        RunShare share = new RunShare(ShareTest.runsOfClearPass(0.75), 1, 0.75, null);

        assertThat(share.text() + share.rule()).doesNotContain("%");
    }

    @Test
    void aFailureThatSeldomMissesAlmostAlwaysPasses() {
        assertThat(passing(0.01, true)).isGreaterThan(0.99);
        assertThat(passing(0.02, true)).isGreaterThan(0.95);
    }

    @Test
    void aPassTakesMoreRunsThanAMiss() {
        assertThat(tested(1, number -> run(Verdict.MET, false)).share().runs()).isEqualTo(20);
        assertThat(tested(1, number -> run(Verdict.MET, true)).share().runs()).isEqualTo(36);
        assertThat(tested(1, number -> run(Verdict.MISSED, true)).share().runs())
                .isEqualTo(2);
        assertThat(tested(1, number -> run(null, false)).share().runs()).isEqualTo(1);
    }

    @Test
    void aShareAtTheLimitIsMarginal() {
        ShareVerdict<RunSample> tested =
                tested(1, number -> run(number % 18 == 9 ? Verdict.MISSED : Verdict.MET, true));
        assertThat(tested.verdict()).isEqualTo(Verdict.UNKNOWN);
        assertThat(tested.share().text()).isEqualTo("marginal: met in 189 of 200 runs, 94 %");
    }

    @Test
    void runsThatTheCallerReportsAllCount() {
        assertThat(tested(50, number -> run(number < 30 ? Verdict.MET : Verdict.MISSED, false))
                        .verdict())
                .isEqualTo(Verdict.MISSED);
    }

    @Test
    void oneViolationIsNotOutvoted() {
        RunSample violation = new RunSample(Verdict.MISSED, 0, CauseKind.OTHER, true, false, null);
        assertThat(tested(1, number -> number == 19 ? violation : run(Verdict.MET, false))
                        .verdict())
                .isEqualTo(Verdict.MISSED);
    }

    @ParameterizedTest
    @CsvSource({"0.63, 0.65, 20", "0.91, 0.92, 36", "0.3, 0.65, 36"})
    void runsThatLieCloseTogetherAndFarFromTheLimitPassAtTwenty(double least, double most, int runs) {
        List<RunSample> samples = IntStream.range(0, 50)
                .mapToObj(
                        i -> new RunSample(Verdict.MET, i % 2 == 0 ? least : most, CauseKind.OTHER, false, true, null))
                .toList();
        ShareTest test = new ShareTest(0.95, 1, samples);
        assertThat(test.verdict()).isEqualTo(Verdict.MET);
        assertThat(test.runs()).isEqualTo(runs);
    }
}
