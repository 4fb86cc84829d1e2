package dsqlsim.measure;

import dsqlsim.measure.Attribution.Charge;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** The outages of one series that are charged to a fault, in the order of time. The outages of one occurrence of the fault add up. */
record SeriesCharges(RecoveryTimes run, RecoverySeries series, List<Charge> charges) {
    /** Returns the outages of each occurrence.  */
    List<List<Charge>> occurrences() {
        List<List<Charge>> all = new ArrayList<>();
        for (int i = 0; i < charges.size(); i++) {
            if (i == 0 || occurrence(i) != occurrence(i - 1)) {
                all.add(new ArrayList<>());
            }
            all.get(all.size() - 1).add(charges.get(i));
        }
        return all;
    }

    private long occurrence(int charge) {
        return run.occurrence(charges.get(charge).causes().get(0));
    }

    /** Returns the outages of the occurrence with the most downtime. */
    List<Charge> worst() {
        return occurrences().stream()
                .max(Comparator.comparingLong(SeriesCharges::nanos))
                .orElse(List.of());
    }

    /** Returns the longest outage of the worst occurrence; null without an outage. */
    Charge longest() {
        return worst().stream()
                .max(Comparator.comparingLong(each -> each.outage().nanos()))
                .orElse(null);
    }

    /** Returns the downtime of the worst occurrence; {@link FaultWindows#NEVER} if it did not end. */
    long nanos() {
        return nanos(worst());
    }

    private static long nanos(List<Charge> occurrence) {
        return occurrence.stream().mapToLong(each -> each.outage().nanos()).reduce(0, SeriesCharges::sum);
    }

    /** Adds two lengths, either of which can be {@link FaultWindows#NEVER}. */
    static long sum(long one, long other) {
        return Math.max(one, other) == FaultWindows.NEVER ? FaultWindows.NEVER : one + other;
    }
}
