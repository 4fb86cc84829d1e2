package dsqlsim.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

class RateTest {
    /** Without a hit, the upper bound p solves (1 - p)^n = 0.005. The bounds of the misses mirror those of the hits. */
    @Test
    void theIntervalIsTheExactBinomialOne() {
        double bound = 1 - Math.pow(0.005, 1.0 / 20);
        assertThat(new Rate("", true, 0, 0, 20).upperBound()).isCloseTo(bound, within(1e-6));
        assertThat(new Rate("", true, 0, 20, 20).lowerBound()).isCloseTo(1 - bound, within(1e-6));
    }

    /** At a true share of 5 %, 19 or more of 200 have a probability of 0.58 %, and 20 or more have 0.27 %. */
    @Test
    void aRateFailsOnlyIfItsWholeIntervalMissesTheTarget() {
        assertThatCode(() -> {
                    Rate.atMost(0.05, "doubts", 19, 200);
                    Rate.atLeast(0.95, "verdicts", 181, 200);
                    Rate.atLeast(0.95, "no case", 0, 0);
                })
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> Rate.atMost(0.05, "doubts", 20, 200)).hasMessageStartingWith("doubts: 20 of 200");
        assertThatThrownBy(() -> Rate.atLeast(0.95, "verdicts", 180, 200))
                .hasMessageContaining("target: at least 95.0 %");
    }

    @Test
    void oneMissCountsAgainstEitherKindOfTarget() {
        assertThat(new Rate("misses", true, 0.5, 1, 9).hasAdverseTrial()).isTrue();
        assertThat(new Rate("misses", true, 0.5, 0, 9).hasAdverseTrial()).isFalse();
        assertThat(new Rate("passes", false, 0.5, 8, 9).hasAdverseTrial()).isTrue();
        assertThat(new Rate("passes", false, 0.5, 9, 9).hasAdverseTrial()).isFalse();
    }
}
