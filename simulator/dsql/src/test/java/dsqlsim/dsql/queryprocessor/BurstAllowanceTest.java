package dsqlsim.dsql.queryprocessor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The prediction tells a lasting excess from chance, and from one reconnection of all pools. */
class BurstAllowanceTest {
    private static final long END_NANOS = 50_000_000_000L;

    @ParameterizedTest
    @CsvSource({"1, 900, 0, 0", "80, 0, 0, 0", "90, 0, 0, 1", "90, 900, 0, 0", "110, 0, 200, 200", "110, 400, 200, 200"
    })
    @Tag("long")
    void onlyALastingExcessIsPredicted(int perSecond, int storm, long least, long most) {
        assertThat(IntStream.range(0, 200)
                        .filter(seed -> runsOut(seed, perSecond, storm))
                        .count())
                .isBetween(least, most);
    }

    private static boolean runsOut(int seed, int perSecond, int storm) {
        BurstAllowance allowance = new BurstAllowance(1000, 100, 0);
        IntStream.range(0, storm).forEach(each -> allowance.take(0, false));
        SplittableRandom random = new SplittableRandom(seed);
        for (long now = 0; now < END_NANOS; now += (long) (1e9 * random.nextExponential() / perSecond)) {
            allowance.take(now, false);
        }
        return allowance.runsOutAtNanos(END_NANOS, Double.NaN).isPresent();
    }
}
