package dsqlsim.serve.session;

import dsqlsim.serve.engine.RowChange;
import dsqlsim.serve.engine.RowImage;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.engine.SqlEngine.ClientBackend;
import dsqlsim.serve.engine.TextArrays;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.sql.SqlStatement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Keeps the modes of deferrable constraints, and checks foreign keys. PostgreSQL cannot, because it commits after every statement. */
final class DeferredKeys {
    /** A foreign key from the table {@code child} to the table {@code parent}, or a trigger on {@code child} if it has a {@code function}. */
    record DeferrableKey(
            String name,
            long oid,
            long child,
            long parent,
            boolean initiallyDeferred,
            @Nullable String function) {
        static List<DeferrableKey> readAll(SqlBackend backend) {
            return backend
                    .query("select conname, oid, conrelid, confrelid, condeferred, null from dsqlsim.deferrable_keys()"
                            + " union all select conname, k.oid, tgrelid, 0, condeferred, dsqlsim.quoted(proname)"
                            + " from dsqlsim.deferrable_triggers() join pg_constraint k on k.oid = tgconstraint"
                            + " join pg_proc p on p.oid = tgfoid order by 2")
                    .stream()
                    .map(row -> new DeferrableKey(
                            row.get(0),
                            Long.parseLong(row.get(1)),
                            Long.parseLong(row.get(2)),
                            Long.parseLong(row.get(3)),
                            row.get(4).equals("t"),
                            row.get(5)))
                    .toList();
        }
    }

    private final ServedCluster cluster;
    private final ClusterLink link;
    private final ClientBackend backend;

    DeferredKeys(ServedCluster cluster, ClusterLink link, ClientBackend backend) {
        this.cluster = cluster;
        this.link = link;
        this.backend = backend;
    }

    /** Checks a statement's changes against the keys that are not deferred, and that PostgreSQL has not checked. */
    void checkImmediate(List<RowChange> changes) {
        List<DeferrableKey> keys = keys(false);
        keys.removeIf(key -> !key.initiallyDeferred() && !link.transaction().defersKeys());
        if (!keys.isEmpty()) {
            check(keys, changes);
        }
    }

    /** Checks all writes of the transaction against the deferred keys. */
    void checkDeferred() {
        if (!link.transaction().writes.isEmpty()) {
            checkWrites(keys(true));
        }
    }

    /** The constraint triggers on some tables that are now deferred. */
    List<Long> deferredTriggersOn(Set<Long> tables) {
        return keys(true).stream()
                .filter(key -> key.function() != null && tables.contains(key.child()))
                .map(DeferrableKey::oid)
                .toList();
    }

    /** Returns true if SET CONSTRAINTS has made the trigger of an event immediate. */
    boolean isImmediate(TriggerEvent event) {
        return !link.transaction().deferred.getOrDefault(event.constraint(), true);
    }

    /** Returns a statement that names the functions of some events, and so has their reach. */
    SqlStatement callOf(List<TriggerEvent> events) {
        return SqlStatement.split(cluster.schema.deferrableKeys(backend.sql).stream()
                        .filter(key -> events.stream().anyMatch(event -> event.constraint() == key.oid()))
                        .map(key -> key.function() + "()")
                        .collect(Collectors.joining(", ", "select ", "")))
                .get(0);
    }

    /** Returns true if PostgreSQL alone gives SET CONSTRAINTS in a routine its whole effect. */
    boolean canBeSetByRoutine(boolean inBlock) {
        return cluster.schema.deferrableKeys(backend.sql).stream().noneMatch(key -> inBlock || key.initiallyDeferred());
    }

    /** Executes SET CONSTRAINTS. It has no effect after DDL, where all keys are immediate. */
    void setMode(SqlStatement sql) {
        SqlTransaction transaction = link.transaction();
        if (!transaction.definitions.isEmpty()) {
            return;
        }
        if (cluster.schema.isOutdated(transaction)) {
            throw ClusterErrors.catalogConflict();
        }
        boolean defer = sql.word(sql.length() - 1).equals("deferred");
        List<DeferrableKey> keys = named(sql, defer);
        if (!defer) {
            checkWrites(keys);
        }
        keys.forEach(key -> transaction.deferred.put(key.oid(), defer));
    }

    private List<DeferrableKey> named(SqlStatement sql, boolean defer) {
        List<DeferrableKey> all = cluster.schema.deferrableKeys(backend.sql);
        if (sql.has("constraints all")) {
            return all;
        }
        List<DeferrableKey> named = new ArrayList<>();
        for (int i = 2; i < sql.length() - 1; i += 2) {
            String name = sql.word(i);
            if (sql.word(i + 1).equals(".")) {
                continue;
            }
            String deferrable = backend.sql
                    .query("select bool_or(condeferrable) from pg_constraint where conname = $1", name)
                    .get(0)
                    .get(0);
            if (deferrable == null) {
                throw new SqlError("42704", "constraint \"" + name + "\" does not exist");
            }
            if (defer && deferrable.equals("f")) {
                throw new SqlError("42809", "constraint \"" + name + "\" is not deferrable");
            }
            all.stream().filter(key -> key.name().equals(name)).forEach(named::add);
        }
        return named;
    }

    private List<DeferrableKey> keys(boolean deferred) {
        List<DeferrableKey> keys = new ArrayList<>();
        for (DeferrableKey key : cluster.schema.deferrableKeys(backend.sql)) {
            if (link.transaction().deferred.getOrDefault(key.oid(), key.initiallyDeferred()) == deferred) {
                keys.add(key);
            }
        }
        return keys;
    }

    private void checkWrites(List<DeferrableKey> keys) {
        if (!keys.isEmpty()) {
            check(keys, link.transaction().changes());
        }
    }

    private void check(List<DeferrableKey> keys, List<RowChange> changes) {
        List<DeferrableKey> affected = keys.stream()
                .filter(key -> key.function() == null && changes.stream().anyMatch(change -> affects(change, key)))
                .toList();
        if (affected.isEmpty()) {
            return;
        }
        List<RowChange> rows = changes.stream()
                .filter(change -> affected.stream().anyMatch(key -> affects(change, key)))
                .toList();
        List<PgMessage> messages = SqlBackend.statement(
                "select dsqlsim.check_keys($1, $2, $3, $4)",
                TextArrays.write(affected.stream().map(DeferrableKey::oid).toList()),
                TextArrays.write(rows.stream().map(row -> row.slot().table()).toList()),
                TextArrays.write(rows.stream().map(row -> text(row.before())).toList()),
                TextArrays.write(rows.stream().map(row -> text(row.after())).toList()));
        Set<Long> tables = new LinkedHashSet<>();
        affected.forEach(key -> tables.addAll(List.of(key.child(), key.parent())));
        cluster.engine.checkKeys(link.transaction(), tables, messages);
    }

    private static boolean affects(RowChange change, DeferrableKey key) {
        RowImage before = change.before();
        RowImage after = change.after();
        long table = change.slot().table();
        return table == key.child() && after != null
                || table == key.parent()
                        && before != null
                        && (after == null || !before.plainKeys().equals(after.plainKeys()));
    }

    private static String text(RowImage image) {
        return image == null ? "" : image.text();
    }
}
