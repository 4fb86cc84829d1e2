package dsqlsim.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.report.Degradation.DegradationCause;
import dsqlsim.report.Degradation.UnservedShares;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceReturnTest {
    @Test
    void theSentenceHasBothFiguresAndTheCause() {
        assertThat(new ServiceReturn(10.0, redeem(false)).sentence())
                .isEqualTo("Back after 10 s; then 61 % of redeem (workload shop; 1.2 % of all requests) failed on"
                        + " promotion(1) until the run ended, because the median commit took 80 ms instead of 29 ms.");
        assertThat(new ServiceReturn(0.0, redeem(true)).sentence())
                .startsWith("Service continued, but 61 %")
                .contains("for 100 s");
    }

    @Test
    void aDegradationIsWeightedByItsShareAndEndsWithTheRepair() {
        assertThat(new ServiceReturn(10.0, redeem(false)).weightedSeconds(1010)).isCloseTo(50, within(1e-9));
        assertThat(new ServiceReturn(10.0, redeem(true)).weightedSeconds(1010)).isCloseTo(14, within(1e-9));
        assertThat(new ServiceReturn(10.0, redeem(true)).weightedSeconds(4)).isEqualTo(4);
        assertThat(new ServiceReturn(null, null).weightedSeconds(1010)).isEqualTo(1010);
    }

    @Test
    void theWorstFiguresMayComeFromDifferentClients() {
        assertThat(ServiceReturn.worst(
                        List.of(new ServiceReturn(4.0, redeem(false)), new ServiceReturn(9.0, redeem(true)))))
                .isEqualTo(new ServiceReturn(9.0, redeem(false)));
    }

    @Test
    void aDegradationThatEndsBeforeServiceReturnsDoesNotRemain() {
        assertThat(ServiceReturn.worst(List.of(new ServiceReturn(4.0, redeem(true)), new ServiceReturn(200.0, null))))
                .isEqualTo(new ServiceReturn(200.0, null));
    }

    private static Degradation redeem(boolean ended) {
        return new Degradation(
                "us-east-1",
                "write",
                "shop",
                "redeem",
                30,
                100,
                ended,
                new UnservedShares(0.61, 0.61, 0.04, 0.012),
                new DegradationCause("contention", "promotion(1)", 0.029, 0.08),
                null);
    }
}
