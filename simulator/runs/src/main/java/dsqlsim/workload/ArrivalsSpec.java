package dsqlsim.workload;

import dsqlsim.random.Distribution;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.Comparator;
import java.util.List;

/** The times at which transactions are offered. */
public sealed interface ArrivalsSpec {
    /** Returns the number of clients of a closed loop, and otherwise 0. */
    default int clients() {
        return switch (this) {
            case Closed closed -> closed.count;
            case OpenLoop _, Schedule _ -> 0;
        };
    }

    /** Returns the steady rate if each transaction takes the given time. A schedule has no steady rate, and gives 0. */
    default double perSecond(double latencyNanos) {
        return switch (this) {
            case OpenLoop open -> open.ratePerSecond;
            case Closed closed -> closed.count * 1e9 / (closed.think.mean() + latencyNanos);
            case Schedule _ -> 0;
        };
    }

    /** An open loop: a Poisson process that does not care how the database is doing. */
    record OpenLoop(double ratePerSecond) implements ArrivalsSpec {
        public OpenLoop {
            if (!(ratePerSecond > 0) || ratePerSecond > 1e9) {
                throw new IllegalArgumentException(
                        "expected an arrival rate above 0/s and at most 1e9/s, not " + ratePerSecond);
            }
        }
    }

    /**
     * A closed loop: each of {@code count} clients thinks, runs one transaction to its end, and thinks again. The first
     * thought comes before the first transaction.
     */
    record Closed(int count, Distribution think) implements ArrivalsSpec {
        /** More clients than this in one workload can't be numbered. */
        public static final int COUNT_MAX = 1_000_000;

        public Closed {
            if (count < 1 || count > COUNT_MAX) {
                throw new IllegalArgumentException("expected 1 to " + COUNT_MAX + " clients, not " + count);
            }
        }
    }

    /** Exactly these transactions, each at its time and on its rows; kept in the order of time. */
    record Schedule(List<Scheduled> transactions) implements ArrivalsSpec {
        /** More than so many in one workload can't be numbered. */
        public static final int COUNT_MAX = 1_000_000;

        public Schedule {
            if (transactions.isEmpty() || transactions.size() > COUNT_MAX) {
                throw new IllegalArgumentException(
                        "expected 1 to " + COUNT_MAX + " scheduled transactions, not " + transactions.size());
            }
            transactions = transactions.stream()
                    .sorted(Comparator.comparingLong(Scheduled::atNanos))
                    .toList();
            long numbered =
                    transactions.stream().filter(each -> each.number >= 0).count();
            long numbers =
                    transactions.stream().map(Scheduled::number).distinct().count();
            if (numbered > 0 && Math.min(numbered, numbers) < transactions.size()) {
                throw new IllegalArgumentException("give every transaction of a schedule a distinct 'number', or none");
            }
        }

        /** The number of a transaction by its place in time. */
        int number(int place) {
            int own = transactions.get(place).number;
            return own >= 0 ? own : place;
        }

        /** Their transactions in order: the mix of the workload. */
        public List<TransactionSpec> specs() {
            return transactions.stream().map(Scheduled::what).toList();
        }
    }

    /**
     * One transaction of a schedule.
     *
     * @param number on which its draws hang; {@link #BY_TIME} for its place in the order of time
     * @param rows of the workload's table, from 0: those that are only read, then those that are written; empty
     *     for a transaction with steps
     */
    record Scheduled(long atNanos, int number, TransactionSpec what, List<Integer> rows) {
        /** A number that the order of time gives. */
        public static final int BY_TIME = -1;

        public Scheduled {
            rows = List.copyOf(rows);
            boolean counted = what.script() != null || rows.size() == what.rows();
            if (!counted || rows.stream().distinct().count() < rows.size()) {
                throw new IllegalArgumentException(
                        "transaction '" + what.name() + "' names a row twice; a written row is read implicitly");
            }
        }
    }
}
