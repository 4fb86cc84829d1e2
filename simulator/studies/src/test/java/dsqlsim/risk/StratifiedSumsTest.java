package dsqlsim.risk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.risk.StratifiedSums.Stratum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class StratifiedSumsTest {
    private static Stratum constant(int samples, double value) {
        return new Stratum(1, Collections.nCopies(samples, new double[] {value}), new double[] {1}, null);
    }

    @Test
    void harmlessStrataLeaveTheExactBinomialLowerBound() {
        Estimate estimate = new StratifiedSums(List.of(constant(4, 1), constant(36, 0))).estimates(1)[0];

        assertThat(estimate.low()).isCloseTo(StrictMath.pow(0.025, 1.0 / 4), within(0.04));
    }

    @Test
    @Tag("long")
    void theLowerBoundExceedsTheTruthInAtMostOneStudyOfForty() {
        SplittableRandom random = new SplittableRandom(1);
        int studies = 200;
        int above = 0;
        for (int study = 0; study < studies; study++) {
            List<Stratum> strata = new ArrayList<>();
            double truth = 0;
            for (int left = random.nextInt(1, 6); left > 0; left--) {
                double weight = StrictMath.exp(random.nextDouble(4));
                double harmful = random.nextDouble();
                List<double[]> samples = Stream.generate(() -> new double[] {random.nextDouble() < harmful ? 1 : 0})
                        .limit(random.nextInt(1, 7))
                        .toList();
                strata.add(new Stratum(weight, samples, new double[] {1}, null));
                truth += weight * harmful;
            }
            if (new StratifiedSums(strata).estimates(study)[0].low() > truth) {
                above++;
            }
        }
        assertThat(above).isLessThanOrEqualTo(studies / 40);
    }
}
