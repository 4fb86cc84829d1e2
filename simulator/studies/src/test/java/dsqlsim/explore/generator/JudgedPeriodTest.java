package dsqlsim.explore.generator;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JudgedPeriodTest {
    private static final long MILLISECOND = 1_000_000L;

    /** Each fault begins at 5 s. Times are in milliseconds. */
    @ParameterizedTest
    @CsvSource({"200000, 0, 50000", "10000, 20000, 50000", "5000, 20000, 65000", "3000, 49000, 188000"})
    void itBegins35SecondsAfterTheFaultHasBeenActiveFor10(long lasts, long every, long from) {
        assertThat(JudgedPeriod.of(5_000 * MILLISECOND, lasts * MILLISECOND, every * MILLISECOND))
                .isEqualTo(new JudgedPeriod(from * MILLISECOND, (from + 120_000) * MILLISECOND));
    }
}
