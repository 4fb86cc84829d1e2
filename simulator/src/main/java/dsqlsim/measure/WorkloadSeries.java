package dsqlsim.measure;

import dsqlsim.kernel.LongMap;
import dsqlsim.measure.MeasurePlan.MeasuredWorkload;
import dsqlsim.measure.RecoverySeries.SeriesSource;
import dsqlsim.txn.Plan;
import java.util.ArrayList;
import java.util.List;

/**
 * The series of single workloads, and of single transactions of a mix. They show outages that the traffic of a whole region hides.
 * A workload that is alone in its region needs no series of its own.
 */
final class WorkloadSeries {
    /** By workload and operation; null for a workload without series. */
    private final RecoverySeries[][] workloads;
    /** By workload, transaction and operation. */
    private final RecoverySeries[][][] transactions;

    private final List<RecoverySeries> all = new ArrayList<>();
    /** By transaction id, the numbers of open transactions in their two series. */
    private final LongMap inWorkload = new LongMap();

    private final LongMap inTransaction = new LongMap();

    WorkloadSeries(MeasurePlan plan) {
        int count = plan.faults().isEmpty() ? 0 : plan.workloads().size();
        workloads = new RecoverySeries[count][];
        transactions = new RecoverySeries[count][][];
        for (int w = 0; w < count; w++) {
            MeasuredWorkload load = plan.workloads().get(w);
            workloads[w] = onlyWorkload(plan, load.region()) == w ? null : series(load, w, null);
            transactions[w] = new RecoverySeries[load.transactions().size()][];
            for (int kind = 0; kind < transactions[w].length; kind++) {
                transactions[w][kind] = series(load, w, load.transactions().get(kind));
            }
        }
    }

    /** The index of the only workload of a region; -1 if it has none or several. */
    static int onlyWorkload(MeasurePlan plan, int region) {
        int only = -1;
        for (int w = 0; w < plan.workloads().size(); w++) {
            if (plan.workloads().get(w).region() == region) {
                if (only >= 0) {
                    return -1;
                }
                only = w;
            }
        }
        return only;
    }

    private RecoverySeries[] series(MeasuredWorkload load, int workload, String transaction) {
        RecoverySeries[] pair = new RecoverySeries[2];
        for (int i = 0; i < pair.length; i++) {
            pair[i] = new RecoverySeries(
                    SeriesSource.SUBSET,
                    load.region(),
                    MetricCatalog.OPERATIONS.get(i),
                    workload,
                    transaction,
                    load.clients());
            all.add(pair[i]);
        }
        return pair;
    }

    void begin(long id, Plan plan, int kind, long now, boolean measured) {
        if (workloads[plan.workload] != null) {
            inWorkload.put(id, of(workloads[plan.workload], plan).begin(kind, now, measured));
        }
        if (transactions[plan.workload].length > 0) {
            inTransaction.put(
                    id, of(transactions[plan.workload][plan.kind], plan).begin(kind, now, measured));
        }
    }

    void end(long id, Plan plan, int kind, long start, long now, boolean succeeded, boolean measured) {
        if (workloads[plan.workload] != null) {
            of(workloads[plan.workload], plan).end(inWorkload.remove(id), kind, start, now, succeeded, measured);
        }
        if (transactions[plan.workload].length > 0) {
            of(transactions[plan.workload][plan.kind], plan)
                    .end(inTransaction.remove(id), kind, start, now, succeeded, measured);
        }
    }

    private static RecoverySeries of(RecoverySeries[] pair, Plan plan) {
        return pair[plan.readOnly() ? RecoveryTimes.READ : RecoveryTimes.WRITE];
    }

    List<RecoverySeries> all() {
        return all;
    }

    /** The pairs of series, for reads and for writes, that a transaction belongs to. */
    List<RecoverySeries[]> pairsOf(Plan plan) {
        List<RecoverySeries[]> pairs = new ArrayList<>();
        if (workloads[plan.workload] != null) {
            pairs.add(workloads[plan.workload]);
        }
        if (transactions[plan.workload].length > 0) {
            pairs.add(transactions[plan.workload][plan.kind]);
        }
        return pairs;
    }

    /** The series of whole workloads that have requests in the series of a region. */
    List<RecoverySeries> workloadsOf(RecoverySeries region) {
        return all.stream()
                .filter(each -> each.transaction == null && each.place == region.place && sharesRequests(each, region))
                .toList();
    }

    /** The series of single transactions that have requests in the series of a workload. */
    List<RecoverySeries> transactionsOf(RecoverySeries workload) {
        List<RecoverySeries> found = all.stream()
                .filter(each -> each.transaction != null
                        && each.workload == workload.workload
                        && sharesRequests(each, workload))
                .toList();
        return found.size() > 1 ? found : List.of();
    }

    private static boolean sharesRequests(RecoverySeries subset, RecoverySeries whole) {
        return subset.known() && subset.operation.equals(whole.operation);
    }
}
