package dsqlsim.kernel;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.random.Distribution;
import dsqlsim.random.DistributionParser;
import dsqlsim.random.Randomness;
import java.util.Arrays;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

class OrderedLagTest {
    private static final int RECORDS = 100_000;

    @Provide
    Arbitrary<String> distributions() {
        return Arbitraries.of(
                "lognormal(p50 50ms, p99 500ms)",
                "lognormal(p50 20ms, p99 25ms)",
                "exponential(30ms)",
                "uniform(10ms, 90ms)",
                "20ms + exponential(10ms)",
                "mix(70% uniform(10ms, 20ms), 30% uniform(25ms, 60ms))");
    }

    @Provide
    Arbitrary<Double> ratesPerSecond() {
        return Arbitraries.of(0.1, 5.0, 200.0);
    }

    @Property
    @Tag("long")
    void recordsKeepTheirOrderAndTheirLagHasTheDistribution(
            @ForAll("distributions") String text, @ForAll("ratesPerSecond") double rate) {
        Distribution distribution = DistributionParser.parse(text);
        OrderedLag lag = new OrderedLag(distribution, Randomness.key(1, text));
        Distribution gap = Distribution.exponential(1e9 / rate);
        long[] lags = new long[rate < 1 ? RECORDS / 10 : RECORDS];
        long now = 0;
        long lastArrival = 0;
        long worstOvertaking = 0;
        for (int i = 0; i < lags.length; i++) {
            now += gap.sample(Randomness.key(2, i));
            lags[i] = lag.at(now);
            worstOvertaking = Math.max(worstOvertaking, lastArrival - (now + lags[i]));
            lastArrival = now + lags[i];
        }
        assertThat(worstOvertaking).as("nanoseconds, apart from rounding").isLessThanOrEqualTo(1);
        Arrays.sort(lags);
        for (double share : new double[] {0.1, 0.5, 0.9, 0.99}) {
            double tolerance = 0.08 * Math.sqrt(share * (1 - share));
            assertThat(distribution.cdf((double) lags[(int) (share * lags.length)]))
                    .isCloseTo(share, within(tolerance));
        }
    }
}
