package dsqlsim.serve.session;

import dsqlsim.serve.engine.RowSlot;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.session.CommitFault.CommitEffect;
import dsqlsim.serve.summary.UnknownCommit.TrueOutcome;
import dsqlsim.txn.Outcome;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/** Commits a session's transactions: it checks the limits and the catalog, applies aimed faults and records the outcome. */
final class Committer {
    /** Faults for the next commits of this session. */
    final Deque<CommitFault> faults = new ArrayDeque<>();

    private final ServedCluster cluster;
    private final WireSession session;
    private final ClusterLink link;
    private final Definitions definitions;
    private final DeferredKeys keys;

    /** Fires all deferred triggers, and then continues. */
    private final Consumer<Runnable> triggers;

    private final SchemaChanges.CatalogCache cache;

    Committer(
            ServedCluster cluster,
            WireSession session,
            ClusterLink link,
            Definitions definitions,
            DeferredKeys keys,
            Consumer<Runnable> triggers,
            SchemaChanges.CatalogCache cache) {
        this.cluster = cluster;
        this.session = session;
        this.link = link;
        this.definitions = definitions;
        this.keys = keys;
        this.triggers = triggers;
        this.cache = cache;
    }

    /** Commits the open transaction, if there is one. {@code then} runs only after a success. */
    void commit(Runnable then) {
        SqlTransaction transaction = link.transaction();
        if (transaction == null) {
            then.run();
            return;
        }
        link.requireYoung();
        if (!transaction.events.isEmpty() && !cluster.schema.blocks(transaction)) {
            keys.checkDeferred(); // PostgreSQL checks the keys of a row before its triggers can repair them.
            triggers.accept(() -> commit(then));
            return;
        }
        cluster.limits.requireSizeAtMost(session.enforcer, cluster.byteLimit, transaction, session.backend());
        if (transaction.claimsRows() && cluster.schema.blocks(transaction)) {
            cache.refresh();
            throw refusal(transaction, Outcome.ABORTED_OCC_CATALOG);
        }
        if (transaction.claimsRows() && session.enforcer.rules().enforces("stale-catalog") && cache.missesChange()) {
            throw refusal(transaction, Outcome.ABORTED_OCC_CATALOG);
        }
        if (transaction.definitions.isEmpty()) {
            keys.checkDeferred();
            send(transaction, then);
        } else {
            definitions.prepareCommit(() -> send(transaction, then));
        }
    }

    private void send(SqlTransaction transaction, Runnable then) {
        CommitFault fault = transaction.changesAnything() ? nextFault(transaction) : null;
        CommitEffect effect = fault == null ? null : fault.effect();
        if (effect == CommitEffect.CONFLICT) {
            transaction.attempt.abortInjected = true;
            throw refusal(transaction, Outcome.ABORTED_OCC_DATA);
        }
        if (effect == CommitEffect.LOSE_REQUEST) {
            link.noteUnknown(transaction, "request lost", TrueOutcome.NOT_COMMITTED);
            session.disconnect();
            return;
        }
        if (effect == CommitEffect.INJECT) {
            cluster.inject(fault.fault());
        }
        if (effect == CommitEffect.DELAY) {
            link.sleep(fault.delayNanos(), () -> deliver(transaction, effect, then));
        } else {
            deliver(transaction, effect, then);
        }
    }

    private void deliver(SqlTransaction transaction, CommitEffect effect, Runnable then) {
        if (transaction.claimsRows()) {
            cluster.listener.sending(session.id(), transaction.attempt.id);
        }
        link.commit(outcome -> {
            if (outcome == Outcome.COMMITTED) {
                session.notifications.committed(transaction.channelCommands);
            }
            if (effect == CommitEffect.LOSE_REPLY) {
                link.noteUnknown(transaction, "reply lost", link.truthOf(transaction));
                session.disconnect();
            } else if (effect == CommitEffect.UNAVAILABLE || outcome == Outcome.UNKNOWN) {
                link.noteUnknown(transaction, "XX000", link.truthOf(transaction));
                throw ClusterErrors.of(Outcome.UNKNOWN);
            } else if (outcome != Outcome.COMMITTED) {
                throw refusal(transaction, outcome);
            } else {
                acknowledged(transaction);
                then.run();
            }
        });
    }

    private CommitFault nextFault(SqlTransaction transaction) {
        CommitFault queued = faults.isEmpty() ? cluster.commitFaults.poll() : faults.poll();
        if (queued != null) {
            return queued;
        }
        cluster.listener.writing(
                session.id(),
                () -> transaction.writes.keySet().stream()
                        .map(row -> row.table() + row.label())
                        .toList());
        return cluster.listener.committing(session.id(), () -> transaction.describeWrites(cluster.engine.catalog()));
    }

    private void acknowledged(SqlTransaction transaction) {
        if (transaction.changesUncapturedState && !transaction.durable) {
            cluster.noteChange();
        }
        boolean wrote = transaction.changesAnything();
        cluster.reportOnceSaved(() -> cluster.recording.acknowledged(wrote));
        if (!transaction.definitions.isEmpty()) {
            cache.refresh();
        }
    }

    private SqlError refusal(SqlTransaction transaction, Outcome outcome) {
        if (outcome.aborted()) {
            cluster.recording.contention().aborted(transaction.name(), outcome);
            cluster.recording.service().aborted(transaction.attempt.endpoint);
        }
        if (outcome == Outcome.ABORTED_OCC_DATA && transaction.attempt.abortInjected) {
            cluster.recording.contention().injected();
        } else if (outcome == Outcome.ABORTED_OCC_DATA && !transaction.definitions.isEmpty()) {
            return ClusterErrors.catalogConflict();
        } else if (outcome == Outcome.ABORTED_OCC_DATA) {
            RowSlot row = transaction.conflictRow();
            cluster.listener.conflicted(
                    session.id(),
                    row == null ? null : cluster.label(row) + " " + row.label(),
                    transaction.attempt.winner);
            cluster.recording
                    .contention()
                    .blamed(
                            transaction.name(),
                            cluster.log.nameOf(transaction.attempt.winner),
                            row == null ? null : cluster.label(row),
                            row == null ? null : row.label());
        }
        return ClusterErrors.of(outcome);
    }
}
