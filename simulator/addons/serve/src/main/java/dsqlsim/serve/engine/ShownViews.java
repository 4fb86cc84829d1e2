package dsqlsim.serve.engine;

import dsqlsim.serve.engine.RowStore.ViewMove;
import dsqlsim.serve.engine.SqlEngine.TransactionView;
import dsqlsim.serve.protocol.SqlError;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/**
 * Makes tables show a view, and remembers which view each shows. Every method returns the tables whose move failed. They are
 * unchanged, and a statement must not use them.
 */
@SuppressWarnings("ReferenceEquality") // Views are compared by identity.
final class ShownViews {
    private final RowStore rows;
    private final RowMover mover;
    private final BiConsumer<Long, SqlError> failures;
    /** The view of each table whose rows all belong to one. */
    private final Map<Long, TransactionView> viewers = new LinkedHashMap<>();

    ShownViews(RowStore rows, RowMover mover, BiConsumer<Long, SqlError> failures) {
        this.rows = rows;
        this.mover = mover;
        this.failures = failures;
    }

    /** Moves the rows that a statement can reach: those of its scope if it names them, else all rows of some tables. */
    Set<Long> show(TransactionView view, Collection<Long> tables, RowScope scope) {
        Set<Long> abandoned = rows.takeAbandonedTables();
        if (!abandoned.isEmpty()) { // Otherwise aborted writes would pile up.
            show(Map.of(), abandoned);
        }
        Set<Long> needed = new LinkedHashSet<>();
        for (Long table : scope.keys() == null ? tables : List.of(scope.table().oid())) {
            if (viewers.get(table) != view) {
                needed.add(table);
            }
        }
        if (needed.isEmpty()) {
            return Set.of();
        }
        Map<RowSlot, RowImage> overlay = view.overlay();
        ViewMove few = scope.keys() == null ? null : rows.planRows(overlay, scope);
        if (few != null) {
            return few.isEmpty() || apply(scope.table().oid(), few) ? Set.of() : needed;
        }
        Set<Long> failed = show(overlay, needed);
        needed.removeAll(failed);
        needed.forEach(table -> viewers.put(table, view));
        return failed;
    }

    /** Moves some tables to the newest committed state with an overlay. */
    Set<Long> show(Map<RowSlot, RowImage> overlay, Set<Long> tables) {
        Set<Long> failed = new LinkedHashSet<>();
        rows.plan(overlay, tables).forEach((table, move) -> {
            if (!apply(table, move)) {
                failed.add(table);
            }
        });
        return failed;
    }

    private boolean apply(long table, ViewMove move) {
        viewers.remove(table);
        try {
            rows.moved(move, mover.move(table, move));
            return true;
        } catch (SqlError e) {
            if (e.isFatal()) { // PostgreSQL is gone.
                throw e;
            }
            failures.accept(table, e);
            return false;
        }
    }

    /** Notes that a view has changed a table's rows. */
    void wrote(TransactionView view, long table) {
        if (viewers.get(table) != view) {
            viewers.remove(table);
        }
    }

    void forget() {
        viewers.clear();
    }
}
