package dsqlsim.report.internal;

import dsqlsim.report.Extent;
import dsqlsim.report.RunStatus;
import java.util.Comparator;
import java.util.List;

/**
 * Orders runs from best to worst: by downtime, then by verdict, then by failed requests.
 *
 * @param rto null if no fault was tested
 */
public record RunRank(Extent rto, RunStatus status, long failed) {

    private static final Comparator<RunRank> ORDER = Comparator.comparing(
                    (RunRank each) -> each.rto != null && each.rto.is(Extent.ExtentKind.UNTIL_REPAIR))
            .thenComparingDouble(each -> each.rto == null ? -1 : each.rto.seconds())
            .thenComparingInt(each -> List.of(RunStatus.UNKNOWN, RunStatus.FAIL).indexOf(each.status))
            .thenComparingLong(RunRank::failed);

    public boolean isWorseThan(RunRank other) {
        return ORDER.compare(this, other) > 0;
    }
}
