package dsqlsim.importer.replay;

import dsqlsim.importer.replay.ReplayedRow.CommittedClaim;
import dsqlsim.importer.replay.ReplayedTransaction.AttemptStart;
import dsqlsim.importer.replay.ReplayedTransaction.RowClaim;
import dsqlsim.ledger.Settings;
import dsqlsim.random.Randomness;
import dsqlsim.workload.Backoff;
import dsqlsim.workload.RetrySpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Applies DSQL's commit rule to the transactions of a log: an attempt aborts if another one has committed a conflicting claim since
 * it began. A transaction keeps its client time, loses its lock waits, and gets the latencies of single-region DSQL. The log is
 * replayed in windows of bounded size, once without and once with retries.
 */
public final class CommitReplay {
    private static final int TRANSACTIONS_MAX = 100_000;
    private static final int CLAIMS_MAX = 500_000;

    /** The bound on a policy with unlimited attempts, under which a saturated row would take quadratic time. */
    private static final int ATTEMPTS_MAX = 50;

    /** A closed loop keeps its logged times unless DSQL changes the length of its cycle by more than this share. */
    private static final double CYCLE_CHANGE_MAX = 0.1;

    private static final long SECOND_MICROS = 1_000_000;

    /**
     * The clients as the log has shown them so far.
     *
     * @param connections the number of transactions that can run at once
     * @param retry their retry policy; null if the log shows none
     */
    public record LoggedClients(
            boolean isClosedLoop,
            int connections,
            long thinkMicros,
            @Nullable RetrySpec retry,
            boolean hasWholeSeconds) {}

    /** An attempt that awaits its conflict check. {@code index} is the place of its transaction in the window. */
    private record RunningAttempt(int index, int number, long offeredMicros, long startMicros, long commitMicros) {}

    public final RequestOutcomes logged = new RequestOutcomes();
    public final RequestOutcomes withoutRetries = new RequestOutcomes();

    /** With the log's retry policy, or else with {@link RetrySpec#DEFAULT}. */
    public final RequestOutcomes withRetries = new RequestOutcomes();

    private final Supplier<LoggedClients> clients;
    private final double readMicros;
    private final double writeMicros;
    private final double commitMicros;
    private final List<ReplayedTransaction> buffer = new ArrayList<>();
    private int claims;

    /** The time at which the next window begins. An attempt that began earlier was reported too late for its own. */
    private long borderMicros = Long.MIN_VALUE;

    /** The latencies follow the path of a statement and of a commit through the simulated components. */
    public CommitReplay(Settings dsql, Supplier<LoggedClients> clients) {
        this.clients = clients;
        double statement = micros(dsql, "query-processor.statement-time") + 2 * micros(dsql, "network.local");
        readMicros = statement + 2 * micros(dsql, "network.local") + micros(dsql, "storage.read-time");
        writeMicros = readMicros + micros(dsql, "query-processor.write-time");
        commitMicros = statement
                + 4 * micros(dsql, "network.zone")
                + micros(dsql, "journal.persist")
                + dsql.nanos("adjudicator.lead-margin") / 1e3;
    }

    private static double micros(Settings settings, String parameter) {
        return settings.distribution(parameter).mean() / 1e3;
    }

    /** Takes an attempt that has ended. {@code peers} gives the client time if the log does not show all of it. */
    public void add(ReplayedTransaction attempt, ReplayTally tally, DoubleSummaryStatistics peers) {
        attempt.tally = tally;
        attempt.peers = peers;
        buffer.add(attempt);
        claims += attempt.claims.size();
        if (buffer.size() > TRANSACTIONS_MAX || claims > CLAIMS_MAX) {
            // Sessions report their attempts late, so the later half of the buffer may still lack some.
            replayEarliest(buffer.size() / 2);
        }
    }

    /** Replays the attempts that are still buffered. */
    public void finish() {
        replayEarliest(buffer.size());
    }

    private void replayEarliest(int count) {
        buffer.sort(Comparator.comparingLong(each -> each.own.micros));
        List<ReplayedTransaction> attempts = buffer.subList(0, count);
        LoggedClients now = clients.get();
        List<ReplayedTransaction> transactions = new ArrayList<>(attempts);
        transactions.removeIf(each -> each.wasRetried && now.retry() != null);
        if (now.retry() == null) {
            transactions.forEach(each -> each.earlierPaths = List.of());
        }
        long nextBorder = count < buffer.size() ? Math.max(borderMicros, buffer.get(count).own.micros) : Long.MAX_VALUE;
        for (ReplayedTransaction each : transactions) {
            if (each.own.micros < borderMicros || each.endMicros > nextBorder) {
                each.tally.crossingWindows++;
            }
        }
        borderMicros = nextBorder;
        if (!transactions.isEmpty()) {
            new ReplayWindow(transactions, now).replay();
        }
        for (ReplayedTransaction each : attempts) {
            each.claims.clear(); // A session still refers to its latest attempt.
        }
        attempts.clear();
        claims = buffer.stream().mapToInt(each -> each.claims.size()).sum();
    }

    /** Consecutive transactions. Conflicts across the border of a window are missed. */
    private final class ReplayWindow {
        private final List<ReplayedTransaction> transactions;
        private final LoggedClients clients;
        private final List<ReplayedRow> sharedRows = new ArrayList<>();
        private final PriorityQueue<RunningAttempt> running = new PriorityQueue<>(
                Comparator.comparingLong(RunningAttempt::commitMicros).thenComparingInt(RunningAttempt::index));

        /** True if each client starts a transaction after its previous one, instead of at the logged time. */
        private boolean isRescheduled;

        ReplayWindow(List<ReplayedTransaction> transactions, LoggedClients clients) {
            this.transactions = transactions;
            this.clients = clients;
        }

        void replay() {
            setStarts();
            double cycles = 0;
            double change = 0;
            for (ReplayedTransaction each : transactions) {
                each.paths().forEach(path -> {
                    path.startMicros = each.startMicros;
                    path.durationMicros = duration(path);
                    path.tally.omitsRows |= path.omitsRows;
                });
                long loggedMicros = each.endMicros - start(each).micros;
                cycles += (double) (loggedMicros + clients.thinkMicros());
                change += (double)
                        (each.paths().mapToLong(path -> path.durationMicros).sum() - loggedMicros);
                each.path(1).tally.transactions++;
                if (each.wasAborted) {
                    logged.fail();
                } else {
                    logged.succeed(loggedMicros);
                }
            }
            isRescheduled = clients.isClosedLoop() && Math.abs(change) > CYCLE_CHANGE_MAX * cycles;
            findRows();
            run(null, withoutRetries);
            run(clients.retry() == null ? RetrySpec.DEFAULT : clients.retry(), withRetries);
        }

        private AttemptStart start(ReplayedTransaction transaction) {
            return clients.retry() == null ? transaction.own : transaction.first;
        }

        /** With whole seconds, the transactions of a second get random times in the order of their lines. */
        private void setStarts() {
            if (!clients.hasWholeSeconds()) {
                transactions.forEach(each -> each.startMicros = start(each).micros);
                transactions.sort(Comparator.comparingLong(each -> each.startMicros));
                return;
            }
            transactions.sort(Comparator.comparingLong(this::second).thenComparingInt(each -> start(each).line));
            long[] starts = IntStream.range(0, transactions.size())
                    .mapToLong(i -> second(transactions.get(i)) * SECOND_MICROS
                            + Randomness.below(Randomness.key(1, i), SECOND_MICROS))
                    .sorted()
                    .toArray();
            for (int i = 0; i < starts.length; i++) {
                transactions.get(i).startMicros = starts[i];
            }
        }

        private long second(ReplayedTransaction transaction) {
            return Math.floorDiv(start(transaction).micros + SECOND_MICROS / 2, SECOND_MICROS);
        }

        /** PostgreSQL aborts an attempt at the conflicting statement, but on DSQL it would go on to COMMIT. */
        private long duration(ReplayedTransaction transaction) {
            if (clients.hasWholeSeconds()) {
                transaction.clientMicros = transaction.peers.getAverage();
            } else if (!transaction.isComplete) {
                transaction.clientMicros = Math.max(transaction.clientMicros, transaction.peers.getAverage());
            }
            return Math.round(Math.max(0, transaction.clientMicros)
                    + transaction.reads * readMicros
                    + transaction.writes * writeMicros
                    + (transaction.writes > 0 || !transaction.claims.isEmpty() ? commitMicros : 0));
        }

        /** Links each claim with its row. A row that only one session uses cannot conflict, so its claims are dropped. */
        private void findRows() {
            Map<Long, ReplayedRow> rows = new LinkedHashMap<>();
            List<ReplayedTransaction> paths =
                    transactions.stream().flatMap(ReplayedTransaction::paths).toList();
            for (ReplayedTransaction transaction : paths) {
                for (RowClaim claim : transaction.claims) {
                    claim.row = rows.computeIfAbsent(claim.code, any -> new ReplayedRow());
                    claim.row.count(transaction);
                }
            }
            rows.values().stream().filter(ReplayedRow::isShared).forEach(sharedRows::add);
            long span = transactions.get(transactions.size() - 1).startMicros - transactions.get(0).startMicros;
            for (ReplayedTransaction transaction : paths) {
                transaction.claims.removeIf(claim -> !claim.row.isShared());
                transaction.claims.forEach(claim -> claim.row.classify(transaction, claim, (double) Math.max(1, span)));
            }
        }

        /** {@code retry} is null for the run without retries. */
        private void run(@Nullable RetrySpec retry, RequestOutcomes outcomes) {
            sharedRows.forEach(ReplayedRow::forgetCommits);
            long now = transactions.get(0).startMicros;
            int idle = clients.connections();
            int next = 0;
            while (next < transactions.size() || !running.isEmpty()) {
                ReplayedTransaction arriving = next < transactions.size() && idle > 0 ? transactions.get(next) : null;
                if (arriving != null
                        && (isRescheduled
                                || running.isEmpty()
                                || arriving.startMicros <= running.peek().commitMicros)) {
                    long offered = isRescheduled ? now + think(arriving) : arriving.startMicros;
                    begin(next++, 1, offered, Math.max(now, offered));
                    idle--;
                    continue;
                }
                RunningAttempt attempt = running.remove();
                now = attempt.commitMicros;
                boolean ended = decide(attempt, retry, outcomes);
                // A pool lends the connection to others during a backoff.
                if (isRescheduled ? ended : attempt.number == 1) {
                    idle++;
                }
            }
        }

        private long think(ReplayedTransaction transaction) {
            return clients.hasWholeSeconds() ? clients.thinkMicros() : Math.max(0, start(transaction).pauseMicros);
        }

        private void begin(int index, int number, long offeredMicros, long startMicros) {
            long commit = startMicros + transactions.get(index).path(number).durationMicros;
            running.add(new RunningAttempt(index, number, offeredMicros, startMicros, commit));
        }

        /** Commits or aborts an attempt. Returns false if its transaction goes on with a retry. */
        private boolean decide(RunningAttempt attempt, @Nullable RetrySpec retry, RequestOutcomes outcomes) {
            ReplayedTransaction transaction = transactions.get(attempt.index).path(attempt.number);
            boolean aborts = hasRival(attempt, retry == null);
            if (retry != null) {
                transaction.tally.attemptsWithRetries++;
            }
            if (!aborts) {
                transaction.claims.forEach(claim -> claim.row.commit(claim, attempt.startMicros, attempt.commitMicros));
                outcomes.succeed(attempt.commitMicros - attempt.offeredMicros);
                return true;
            }
            if (retry != null) {
                transaction.tally.abortsWithRetries++;
            }
            if (retry == null || attempt.number >= Math.min(ATTEMPTS_MAX, retry.attempts())) {
                outcomes.fail();
                return true;
            }
            long key = Randomness.key(Randomness.key(2, attempt.index), attempt.number);
            long backoffMicros = new Backoff(retry.backoff()).nanos(attempt.number, 0, key) / 1000;
            begin(attempt.index, attempt.number + 1, attempt.offeredMicros, attempt.commitMicros + backoffMicros);
            return false;
        }

        /** Returns true if a conflicting claim was committed since the attempt began, and optionally counts that conflict. */
        private boolean hasRival(RunningAttempt attempt, boolean counts) {
            ReplayedTransaction transaction = transactions.get(attempt.index).path(attempt.number);
            CommittedClaim earliest = null;
            boolean isCertain = false;
            boolean isBurst = true;
            for (RowClaim claim : transaction.claims) {
                CommittedClaim rival = claim.row.rival(claim, attempt.startMicros);
                if (rival != null) {
                    isCertain |= !claim.isConditional && !rival.claim().isConditional;
                    isBurst &= claim.startsBurst;
                    if (earliest == null || rival.commitMicros() < earliest.commitMicros()) {
                        earliest = rival;
                    }
                }
            }
            if (earliest != null && counts) {
                ReplayTally tally = transaction.tally;
                tally.aborts++;
                tally.abortsByTable.merge(earliest.claim().table, 1.0, Double::sum);
                if (!isCertain) {
                    tally.conditionalAborts++;
                }
                if (isBurst) {
                    tally.burstAborts++;
                    tally.burstGapMicros += (double) Math.abs(attempt.startMicros - earliest.startMicros());
                }
            }
            return earliest != null;
        }
    }
}
