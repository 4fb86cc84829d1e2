package dsqlsim.serve.session;

import dsqlsim.serve.engine.Evaluation;
import dsqlsim.serve.engine.RowSlot;
import dsqlsim.serve.engine.SqlEngine.BoundStatement;
import dsqlsim.serve.engine.SqlEngine.ClientBackend;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.sql.SqlStatement;
import dsqlsim.txn.Verb;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** Runs a statement on its transaction's view, and adds its writes and locks to the transaction. */
final class RowStatements {
    private final ServedCluster cluster;
    private final ClusterLink link;
    private final ClientBackend backend;
    private final TransactionBlock block;
    private final DeferredKeys keys;

    RowStatements(
            ServedCluster cluster, ClusterLink link, ClientBackend backend, TransactionBlock block, DeferredKeys keys) {
        this.cluster = cluster;
        this.link = link;
        this.backend = backend;
        this.block = block;
        this.keys = keys;
    }

    Evaluation run(SqlStatement sql, QueryPortal portal, List<PgMessage> messages) {
        SqlTransaction transaction = link.transaction();
        Verb lock = sql.lock();
        Map<Long, Verb> indirect = cluster.schema.facts(backend.sql).indirectLocks(sql);
        BoundStatement bound =
                new BoundStatement(sql, portal.query.types, portal.binding, lock != null || !indirect.isEmpty());
        Supplier<Evaluation> work = () -> cluster.engine.run(backend, transaction, bound, messages);
        Evaluation result = sql.mayEndTransactions() ? atomically(work) : work.get();
        result.changes.forEach(change -> transaction.write(change, cluster.engine.catalog()));
        boolean locked = false;
        for (RowSlot slot : result.locked) {
            // PostgreSQL also reports the parent rows that foreign keys have locked.
            Verb verb = SqlTransaction.stronger(lock, indirect.get(slot.table()));
            if (verb != null) {
                locked = true;
                transaction.lock(slot, verb);
                transaction.step("lock " + cluster.label(slot));
            }
        }
        if (result.changes.isEmpty() && !locked) {
            return result;
        }
        return ClusterErrors.checked(result, () -> {
            block.requireWritable(result.changes.isEmpty() ? "SELECT FOR UPDATE" : "a write");
            transaction.requireRowsAtMost(cluster.rowLimit);
            cluster.limits.check(result.changes, backend.sql);
            keys.checkImmediate(result.changes);
        });
    }

    /** Runs a routine in a transaction block. Its COMMIT would otherwise keep half of an exchange that then fails. */
    private Evaluation atomically(Supplier<Evaluation> work) {
        Evaluation result;
        backend.sql.run("begin");
        try {
            backend.sql.run("set constraints all immediate");
            result = work.get();
        } catch (SqlError e) {
            if (!e.isFatal()) { // On a closed backend, COMMIT would fail and hide the cause.
                backend.sql.run("commit");
            }
            throw e;
        }
        backend.sql.run("commit");
        if (result.error != null && result.error.field('C').equals("2D000") && block.status() == 'I') {
            result.error = null;
            return ClusterErrors.checked(result, () -> cluster.enforcer.enforce("no-transaction-control-in-routines"));
        }
        return result;
    }
}
