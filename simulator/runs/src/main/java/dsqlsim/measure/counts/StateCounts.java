package dsqlsim.measure.counts;

import dsqlsim.report.SettledState.StateFigures;
import org.jspecify.annotations.Nullable;

/** The counts of one workload in a slice of time. In a scale model, each transaction counts with its weight. */
public final class StateCounts {
    public long offered;
    /** The transactions that finished before the next change of the faults. */
    long finished;

    long served;
    long unserved;
    public long committed;

    /** The sum of the latencies of the finished transactions. */
    double latencyNanos;

    /** The time for which answered attempts held a connection. It counts where they end, so that a later outage adds nothing. */
    double heldNanos;

    /** The time at which the earliest of those attempts got its connection. */
    public long heldSinceNanos = Long.MAX_VALUE;
    /** The transactions that ended in this slice after their last attempt was answered. */
    public long released;

    /** The offered transactions, without weights. */
    public long arrivals;
    /** The sum over the arrivals of the transactions that were open at that time, without weights. */
    long backlog;
    /** The time for which answered attempts waited for a connection, without weights. */
    public double waitedNanos;

    public final Latency commits = new Latency();
    final Latency transactions = new Latency();
    public final AbortBatches aborts = new AbortBatches();

    public void add(StateCounts other) {
        offered += other.offered;
        finished += other.finished;
        served += other.served;
        unserved += other.unserved;
        committed += other.committed;
        aborts.add(other.aborts);
        latencyNanos += other.latencyNanos;
        heldNanos += other.heldNanos;
        heldSinceNanos = Math.min(heldSinceNanos, other.heldSinceNanos);
        released += other.released;
        arrivals += other.arrivals;
        backlog += other.backlog;
        waitedNanos += other.waitedNanos;
        commits.add(other.commits);
        transactions.add(other.transactions);
    }

    /** Returns these counts as the state after a fault, or as normal operation for null. */
    public StateSample sample(String workload, @Nullable String fault) {
        return new StateSample(workload, fault, aborts.sample().orElse(null), transactions.upperHalf(), arrivals);
    }

    /** The mean latency in nanoseconds; NaN without a sample. */
    public double meanLatency() {
        return latencyNanos / finished;
    }

    /** The mean number of open transactions; NaN without a sample. */
    public double meanBacklog() {
        return (double) backlog / arrivals;
    }

    /** Returns the figures of a period of this length. An open loop has 0 {@code clients}. */
    public StateFigures figures(long nanos, double clients) {
        StateFigures figures = new StateFigures(
                aborts.attempts,
                null,
                commits.quantile(50),
                commits.quantile(99),
                Tally.share(served, served + unserved),
                released == 0 || committed == 0 || nanos <= 0
                        ? null
                        : (Double) Math.min(
                                clients > 0 ? clients : Double.MAX_VALUE, heldNanos / released * offered / nanos));
        return aborts.sample().map(each -> each.in(figures)).orElse(figures);
    }
}
