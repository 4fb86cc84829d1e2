package dsqlsim.report;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FailureHarm.CommitToll;
import dsqlsim.report.FailureHarm.OutageEnd;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The merged figures of several runs do not depend on the order of the runs. */
class FailureHarmTest {
    private static List<FailureHarm> harms() {
        List<FailureHarm> all = new ArrayList<>();
        for (ExtentKind kind : ExtentKind.values()) {
            for (int seconds : List.of(0, 5, 10)) {
                all.add(new FailureHarm(
                        new Extent(kind, seconds),
                        OutageEnd.values()[(kind.ordinal() + seconds) % 3],
                        new ServiceReturn(seconds == 5 ? null : (Double) (double) seconds, null),
                        new Extent(kind, 10 - seconds),
                        seconds % 10,
                        seconds == 0 ? null : new RpoExposure(seconds, RpoExposure.BACKUP_AGE, "backup.every"),
                        new CommitToll(seconds, 10 - seconds, kind.ordinal(), seconds == 5, seconds == 10)));
            }
        }
        return all;
    }

    @Test
    void maxIsAssociativeAndCommutative() {
        for (FailureHarm a : harms()) {
            assertThat(a.max(FailureHarm.NONE)).isEqualTo(a).isEqualTo(a.max(a));
            for (FailureHarm b : harms()) {
                assertThat(a.max(b)).isEqualTo(b.max(a));
                harms().forEach(c -> assertThat(a.max(b).max(c)).isEqualTo(a.max(b.max(c))));
            }
        }
    }

    @Test
    void aShorterLowerBoundMakesAMeasurementALowerBound() {
        assertThat(Extent.of(10, true).max(Extent.of(5, false))).isEqualTo(Extent.of(10, false));
        assertThat(Extent.of(10, true).max(Extent.of(0, false))).isEqualTo(Extent.of(10, false));
    }

    @Test
    void downtimeRanksBeforeDataAtRisk() {
        assertThat(List.of(
                        FailureHarm.NONE,
                        FailureHarm.of(1, 60),
                        FailureHarm.of(2, 0),
                        FailureHarm.of(2, 1),
                        FailureHarm.of(0, 0).ending(OutageEnd.UNKNOWN),
                        FailureHarm.of(0, 0).ending(OutageEnd.OPEN)))
                .isSortedAccordingTo(FailureHarm.ORDER);
    }
}
