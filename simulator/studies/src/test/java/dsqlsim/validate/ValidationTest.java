package dsqlsim.validate;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.testing.FullCheck;
import dsqlsim.validate.Case.CaseOutcome;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/**
 * Runs validation cases at their small size. The gate runs a sample, and {@code .ci/full} runs the others. With
 * {@code -Dvalidation.full=true}, every case runs at full size with the three published seeds.
 */
@Tag("sampled")
class ValidationTest {
    private static final boolean FULL = Boolean.getBoolean("validation.full");
    private static final long[] SEEDS = FULL ? new long[] {101, 202, 303} : new long[] {101};
    private static final Set<String> SAMPLE = Set.of("A1", "C1a", "F-07", "field-1");
    private static final List<Case> CASES = Case.all();

    @TestFactory
    Stream<DynamicTest> everyNumberIsWithinItsTolerance() {
        return Arrays.stream(SEEDS)
                .boxed()
                .flatMap(seed -> IntStream.range(0, CASES.size())
                        .filter(i -> FULL
                                || FullCheck.includes(
                                        SAMPLE.contains(CASES.get(i).id())))
                        .mapToObj(i -> DynamicTest.dynamicTest(
                                CASES.get(i).id() + " " + CASES.get(i).title() + ", seed " + seed,
                                () -> holds(i, seed))));
    }

    private static void holds(int number, long seed) throws InterruptedException {
        CaseOutcome outcome = new Campaign(FULL, seed, 2).run(CASES.get(number));
        assertThat(outcome.found()).as(outcome.of().title()).allMatch(CaseOutcome.MeasuredNumber::holds);
    }
}
