package dsqlsim.serve.engine;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Tracks the recently used rows: their newest committed version, and the version that PostgreSQL holds. */
public final class RowStore {
    /** The rows to delete and to insert so that the tables show a view. */
    record ViewMove(List<RowSlot> leaving, Map<RowSlot, RowImage> entering) {
        ViewMove() {
            this(new ArrayList<>(), new LinkedHashMap<>());
        }

        @SuppressWarnings("ReferenceEquality") // Equal but distinct versions only cost a needless move.
        void add(RowSlot slot, RowImage wanted) {
            if (wanted != slot.shown && slot.shown != null) {
                leaving.add(slot);
            }
            if (wanted != slot.shown && wanted != null) {
                entering.put(slot, wanted);
            }
        }

        boolean isEmpty() {
            return leaving.isEmpty() && entering.isEmpty();
        }
    }

    /** Beyond these limits, restoring an image of the database costs less time or memory than undoing the rows. */
    private static final int UNDO_ROWS_MAX = 20_000;

    private static final long UNDO_CHARACTERS_MAX = 16 << 20;

    private final LongSupplier clock;
    private final LongPredicate hasPrimaryKey;
    private final Map<String, RowSlot> slots = new LinkedHashMap<>();
    /** Rows of tables without a primary key, by table and ctid. Their position is their only identity. */
    private final Map<String, RowSlot> placed = new LinkedHashMap<>();
    /** The rows whose shown version may differ from the head, by table. */
    private final Map<Long, Set<RowSlot>> displaced = new LinkedHashMap<>();
    /** The tables that still show versions which no open transaction can need. */
    private Set<Long> abandoned = new LinkedHashSet<>();

    private final Deque<Integer> freeNumbers = new ArrayDeque<>();
    /** The version that each row had at {@link #trackChanges}, if a commit has replaced it. It is null if changes are not tracked. */
    private Map<RowSlot, RowImage> originals;

    private long undoCharacters;
    private int nextNumber = 1;
    private long keylessRows;

    RowStore(LongSupplier clock, LongPredicate hasPrimaryKey) {
        this.clock = clock;
        this.hasPrimaryKey = hasPrimaryKey;
    }

    /** The slot of a key. Its number is never 0. */
    public RowSlot slot(String key) {
        RowSlot slot = slots.get(key);
        if (slot == null) {
            slot = new RowSlot(key, freeNumbers.isEmpty() ? nextNumber++ : freeNumbers.pop());
            slots.put(key, slot);
        }
        slot.usedAtNanos = clock.getAsLong();
        return slot;
    }

    public int size() {
        return slots.size();
    }

    /** Records a durable write, and returns the version that it replaces. */
    public RowImage commit(RowSlot slot, RowImage image) {
        RowImage replaced = slot.head;
        slot.head = image;
        displacedIn(slot.table).add(slot);
        if (originals != null) {
            if (!originals.containsKey(slot)) {
                originals.put(slot, replaced);
                undoCharacters += length(replaced);
            } else {
                undoCharacters -= length(replaced);
            }
            undoCharacters += length(image);
            if (originals.size() > UNDO_ROWS_MAX || undoCharacters > UNDO_CHARACTERS_MAX) {
                stopTracking();
            }
        }
        return replaced;
    }

    private static int length(RowImage image) {
        return image == null ? 0 : image.text().length();
    }

    /** Starts to remember the versions that later commits replace. */
    void trackChanges() {
        originals = new LinkedHashMap<>();
        undoCharacters = 0;
    }

    /** Notes a change that no undo can reverse. */
    public void stopTracking() {
        originals = null;
    }

    /** The overlay that shows the state at {@link #trackChanges}, or null if it is no longer known. */
    Map<RowSlot, RowImage> originals() {
        return originals;
    }

    /** Forgets all rows. Whatever PostgreSQL holds becomes the newest committed state. */
    void clear() {
        slots.clear();
        placed.clear();
        displaced.clear();
        abandoned.clear();
        freeNumbers.clear();
        nextNumber = 1;
        stopTracking();
    }

    /** The newest committed version of a row that some statement has written, or null if it is deleted. */
    public RowImage head(RowSlot slot) {
        return slot.head;
    }

    private Set<RowSlot> displacedIn(long table) {
        return displaced.computeIfAbsent(table, key -> new LinkedHashSet<>());
    }

    /** Keeps a slot from being trimmed before a time. */
    public void touch(RowSlot slot, long nanos) {
        slot.usedAtNanos = Math.max(slot.usedAtNanos, nanos);
    }

    /** Plans the moves of some tables to a view, which is the head with an overlay. A table that needs none is left out. */
    @SuppressWarnings("ReferenceEquality") // As in ViewMove.
    Map<Long, ViewMove> plan(Map<RowSlot, RowImage> overlay, Set<Long> tables) {
        Map<Long, ViewMove> moves = new LinkedHashMap<>();
        for (Long table : tables) {
            Set<RowSlot> differing = displaced.get(table);
            if (differing == null) {
                continue;
            }
            differing.removeIf(slot -> slot.shown == slot.head);
            for (RowSlot slot : differing) {
                if (!overlay.containsKey(slot)) {
                    moves.computeIfAbsent(table, key -> new ViewMove()).add(slot, slot.head);
                }
            }
        }
        overlay.forEach((slot, wanted) -> {
            if (wanted != slot.shown && tables.contains(slot.table)) {
                moves.computeIfAbsent(slot.table, key -> new ViewMove()).add(slot, wanted);
            }
        });
        return moves;
    }

    /**
     * Plans the move of the rows that a scope names. The others may then show any transaction's versions. It returns null if one of
     * those may hold a unique value of an entering row.
     */
    ViewMove planRows(Map<RowSlot, RowImage> overlay, RowScope scope) {
        Set<RowSlot> named = new LinkedHashSet<>();
        for (List<String> key : scope.keys()) {
            named.add(slots.get(scope.table().keyPrefix() + "(" + String.join(",", key) + ")"));
        }
        named.remove(null);
        ViewMove move = new ViewMove();
        named.forEach(slot -> move.add(slot, overlay.getOrDefault(slot, slot.head)));
        for (Map.Entry<RowSlot, RowImage> each : move.entering.entrySet()) {
            RowImage shown = each.getKey().shown;
            if (scope.table().hasOtherKeys()
                    && (shown == null || !shown.keys().equals(each.getValue().keys()))) {
                return null;
            }
        }
        return move;
    }

    /** Returns the tables that {@link #trim} has found to show unneeded versions since the last call. */
    Set<Long> takeAbandonedTables() {
        if (abandoned.isEmpty()) {
            return Set.of();
        }
        Set<Long> taken = abandoned;
        abandoned = new LinkedHashSet<>();
        return taken;
    }

    /** Records that PostgreSQL has committed a move and put the entering rows at these places. */
    void moved(ViewMove move, List<String> places) {
        move.leaving.forEach(slot -> show(slot, null, null));
        int index = 0;
        for (Map.Entry<RowSlot, RowImage> each : move.entering.entrySet()) {
            show(each.getKey(), each.getValue(), places.get(index++));
        }
    }

    private void show(RowSlot slot, RowImage image, String place) {
        if (!hasPrimaryKey.test(slot.table)) {
            placed.remove(slot.table + slot.place);
            if (place != null) {
                placed.put(slot.table + place, slot);
            }
        }
        slot.shown = image;
        slot.place = place;
        displacedIn(slot.table).add(slot);
    }

    /**
     * Records the changes of one statement. Cascades report out of order, so versions that came and went within the statement are
     * skipped, and all removals are applied before the additions.
     *
     * @param occupied the tables and places that hold a row, or null if no change was undone
     */
    @SuppressWarnings("ReferenceEquality") // Of two equal notices, only the last counts.
    List<RowChange> record(List<CapturedChange> all, Set<String> occupied) {
        // After an undone change its places can appear again.
        Map<String, CapturedChange> added = new LinkedHashMap<>();
        Map<String, CapturedChange> removed = new LinkedHashMap<>();
        for (CapturedChange each : all) {
            added.put(each.to(), each);
            removed.put(each.from(), each);
        }
        Predicate<String> exists = occupied == null ? place -> !removed.containsKey(place) : occupied::contains;
        Map<RowSlot, RowChange> changes = new LinkedHashMap<>();
        RowSlot[] origins = new RowSlot[all.size()];
        for (int i = 0; i < origins.length; i++) {
            CapturedChange each = all.get(i);
            String from = each.from();
            if (each.before() != null && removed.get(from) == each && !added.containsKey(from) && !exists.test(from)) {
                origins[i] = existing(each);
                changes.put(origins[i], new RowChange(origins[i], origins[i].shown, null, List.of()));
                show(origins[i], null, null);
            }
        }
        for (int i = 0; i < origins.length; i++) {
            CapturedChange each = all.get(i);
            String to = each.to();
            if (each.after() != null && added.get(to) == each && exists.test(to)) {
                RowSlot slot = hasPrimaryKey.test(each.table())
                        ? slot(each.after().keys().get(0))
                        : origins[i] != null ? origins[i] : newKeyless(each.table());
                RowChange removal = changes.get(slot);
                changes.put(
                        slot,
                        new RowChange(
                                slot,
                                removal == null ? null : removal.before(),
                                each.after(),
                                references(each, added)));
                slot.known = true;
                show(slot, each.after(), each.afterPlace());
            }
        }
        return new ArrayList<>(changes.values());
    }

    /** The keys that a version, or a skipped version before it, has started to reference. */
    private static List<String> references(CapturedChange last, Map<String, CapturedChange> added) {
        List<String> references = new ArrayList<>();
        for (CapturedChange each = last; each != null; each = each.before() == null ? null : added.get(each.from())) {
            references.addAll(each.references());
        }
        return references;
    }

    /** Returns the slots of a locked row and of its plain unique keys. */
    List<RowSlot> locked(long table, String place, List<String> keys) {
        List<RowSlot> locked = new ArrayList<>(List.of(rowAt(table, place, keys)));
        keys.forEach(key -> locked.add(slot(key)));
        return locked;
    }

    private RowSlot rowAt(long table, String place, List<String> keys) {
        if (hasPrimaryKey.test(table)) {
            return slot(keys.get(0));
        }
        RowSlot slot = placed.computeIfAbsent(table + place, key -> newKeyless(table));
        slot.place = place;
        touch(slot, clock.getAsLong());
        return slot;
    }

    private RowSlot existing(CapturedChange change) {
        RowSlot slot =
                rowAt(change.table(), change.beforePlace(), change.before().keys());
        if (!slot.known) {
            slot.known = true;
            slot.head = change.before();
            show(slot, change.before(), change.beforePlace());
        }
        return slot;
    }

    private RowSlot newKeyless(long table) {
        return slot(table + ":(row " + ++keylessRows + ")");
    }

    /** Forgets the versions of tables that DDL has changed. PostgreSQL must hold their head. */
    void forget(Set<Long> tables) {
        if (tables.isEmpty()) {
            return;
        }
        displaced.keySet().removeAll(tables);
        placed.values().removeIf(slot -> tables.contains(slot.table));
        for (RowSlot slot : slots.values()) {
            if (tables.contains(slot.table)) {
                slot.known = false;
                slot.head = null;
                slot.shown = null;
                slot.place = null;
            }
        }
    }

    /** Drops the slots that were last used before a time, and frees their numbers. */
    @SuppressWarnings("ReferenceEquality") // As in ViewMove.
    public void trim(long beforeNanos) {
        slots.values().removeIf(slot -> {
            if (slot.usedAtNanos >= beforeNanos) {
                return false;
            }
            if (slot.shown != slot.head) {
                abandoned.add(slot.table);
                return false;
            }
            if (originals != null && originals.containsKey(slot)) {
                return false;
            }
            placed.remove(slot.table + slot.place, slot);
            displacedIn(slot.table).remove(slot);
            freeNumbers.push(slot.number);
            return true;
        });
    }
}
