package dsqlsim.scenario;

import dsqlsim.ledger.Settings;
import dsqlsim.txn.Plan;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.WorkloadSpec;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/**
 * An estimate of the work that one workload asks of a DSQL cluster without queues. It rests on a sample of the workload's
 * transactions, which is generated on first use. A schedule has no steady load, and counts as none.
 */
final class WorkloadDemand {
    /** The initial map keeps so many neighbouring rows in one partition. */
    private static final int BLOCK_ROWS = 64;

    private final WorkloadSpec workload;
    private final Supplier<List<Plan>> sample;
    private final Settings settings;
    private final long quorumRoundTripNanos;
    /** The rate of transactions at the sample's mean latency. It is NaN until it is first needed. */
    private double transactionsPerSecond = Double.NaN;

    WorkloadDemand(WorkloadSpec workload, Supplier<List<Plan>> sample, Settings settings, long quorumRoundTripNanos) {
        this.workload = workload;
        this.sample = sample;
        this.settings = settings;
        this.quorumRoundTripNanos = quorumRoundTripNanos;
    }

    /** An upper bound on the rate of transactions, which needs no sample. */
    double transactionsPerSecondMax() {
        return perSecond(statementNanos());
    }

    double readsPerSecond() {
        double reads = 0;
        for (Plan plan : plans()) {
            for (int access = 0; access < plan.accesses(); access++) {
                if (plan.fetches(access)) {
                    reads++;
                }
            }
        }
        return rateOf(reads);
    }

    /** The conflict checks of all leaders together. Each shard of a transaction checks it. */
    double checksPerSecond(int shards) {
        double checks = 0;
        for (Plan plan : plans()) {
            long touched = 0;
            for (int i = 0; i < plan.rows.length; i++) {
                if (isClaimed(plan, i)) {
                    touched |= 1L << (plan.rows[i] % shards);
                }
            }
            checks += Long.bitCount(touched);
        }
        return rateOf(checks);
    }

    /** The rows of bulk commits that arrive at a stated rate. A closed loop of bulk commits is a one-time load, like a surge. */
    double steadyBulkRowsPerSecond() {
        double threshold = settings.number("bulk.threshold");
        if (!(workload.arrivals() instanceof ArrivalsSpec.OpenLoop) || workload.rowsMax() <= threshold) {
            return 0;
        }
        return rateOf(plans().stream()
                .mapToInt(Plan::writes)
                .filter(rows -> rows > threshold)
                .sum());
    }

    /** More shards than claimed rows cannot help. */
    int distinctClaims() {
        Set<Integer> rows = new TreeSet<>();
        for (Plan plan : plans()) {
            for (int i = 0; i < plan.rows.length; i++) {
                if (isClaimed(plan, i)) {
                    rows.add(plan.rows[i]);
                }
            }
        }
        return rows.size();
    }

    /** More partitions than blocks of rows cannot help. */
    int distinctBlocksRead() {
        Set<Integer> blocks = new TreeSet<>();
        for (Plan plan : plans()) {
            for (int i = 0; i < plan.rows.length; i++) {
                if (plan.isRead(i)) {
                    blocks.add(plan.rows[i] / BLOCK_ROWS);
                }
            }
        }
        return blocks.size();
    }

    private static boolean isClaimed(Plan plan, int index) {
        return index < plan.keySharesEnd || index >= plan.reads;
    }

    private List<Plan> plans() {
        return sample.get();
    }

    /** Converts a count over the sample to a rate. */
    private double rateOf(double countInSample) {
        if (countInSample == 0) {
            return 0;
        }
        if (Double.isNaN(transactionsPerSecond)) {
            transactionsPerSecond =
                    perSecond(plans().stream().mapToDouble(this::latencyNanos).sum() / plans().size());
        }
        return countInSample / plans().size() * transactionsPerSecond;
    }

    /** The rate of transactions at a latency. Clients and connections each run one transaction at a time. */
    private double perSecond(double latencyNanos) {
        double latency = Math.max(1, latencyNanos);
        double byPool = workload.connections().pool() * 1e9 / latency;
        return Math.min(byPool, workload.arrivals().perSecond(latency));
    }

    private double latencyNanos(Plan plan) {
        double nanos = (double) plan.workNanos;
        for (int statement = 0; statement < plan.statements; statement++) {
            nanos += (double) plan.pauseBefore(statement) + statementNanos();
            if (fetches(plan, statement)) {
                nanos += mean("storage.read-time") + 2 * mean("network.local");
            }
            if (plan.writesIn(statement)) {
                nanos += mean("query-processor.write-time");
            }
        }
        if (!workload.autocommit() || plan.statements > 1) {
            nanos += 2 * statementNanos();
        }
        if (plan.claimsRows()) {
            nanos += mean("journal.persist") + 2 * mean("network.zone") + (double) quorumRoundTripNanos;
        }
        double bulkRows = Math.max(0, plan.writes() - settings.number("bulk.threshold"));
        return nanos + bulkRows * (mean("query-processor.row-time") + mean("query-processor.commit-row-time"));
    }

    private static boolean fetches(Plan plan, int statement) {
        for (int access = plan.from(statement); access < plan.to(statement); access++) {
            if (plan.fetches(access)) {
                return true;
            }
        }
        return false;
    }

    /** The round trip of a statement that touches no row. */
    private double statementNanos() {
        double near = 2 * mean("network.local") + mean("query-processor.statement-time");
        double measured = mean("network.clients") == 0
                ? near + 2 * mean("router.path-delay")
                : 2 * mean("network.clients") - 2 * mean("query-processor.statement-time");
        return Math.max(near, measured) + 2 * mean("network.client-delay");
    }

    private double mean(String duration) {
        return settings.distribution(duration).mean();
    }
}
