package dsqlsim.history;

import dsqlsim.history.History.Op;
import dsqlsim.history.History.Txn;
import dsqlsim.history.HistoryChecker.Judgement;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Checks the strictest reading of snapshot isolation: each sees exactly what was committed before its start, the first committer wins.
 * Of whom nobody knows when, or whether, it committed every time is tried that makes a difference.
 */
final class ExactTimestamps {
    private static final int TRIED_MAX = 5_000;

    /** A version. For a list, {@code length} is the number of elements appended up to it. */
    private record Written(Txn txn, String value, int length) {}

    private final History history;
    private final boolean lists;
    private final List<Txn> committed = new ArrayList<>();
    private final List<Txn> open = new ArrayList<>();
    private final Map<String, TreeMap<Double, Written>> versions = new LinkedHashMap<>();
    private final Map<String, List<String>> appended = new LinkedHashMap<>();
    private int tried;

    private ExactTimestamps(History history) {
        this.history = history;
        this.lists = history.lists();
        for (Txn txn : history.txns()) {
            if (txn.status() != Txn.TransactionStatus.ABORTED) {
                (Double.isNaN(txn.committedAt()) ? open : committed).add(txn);
            }
        }
    }

    /** Judges a history in which somebody read what each of unknown outcome wrote. */
    static Judgement check(History history) {
        ExactTimestamps exact = new ExactTimestamps(history);
        Judgement judgement = exact.settled(0);
        return judgement.verdict() == Judgement.HistoryVerdict.VIOLATED && exact.tried > TRIED_MAX
                ? Judgement.unknown("transactions with unknown outcome have too many possible commit times to search")
                : judgement;
    }

    /** The judgement when those of unknown outcome before this one are settled: the best there is. */
    private Judgement settled(int next) {
        if (next == open.size()) {
            tried++;
            return judged();
        }
        Txn txn = open.get(next);
        Judgement first = null;
        for (double at : times(txn)) {
            if (first == null || tried <= TRIED_MAX) {
                committed.add(committedAt(txn, at));
                Judgement judgement = settled(next + 1);
                committed.remove(committed.size() - 1);
                if (judgement.verdict() == Judgement.HistoryVerdict.OK) {
                    return judgement;
                }
                first = first == null ? judgement : first;
            }
        }
        Judgement without = settled(next + 1);
        return without.verdict() == Judgement.HistoryVerdict.OK || first == null ? without : first;
    }

    private static Txn committedAt(Txn txn, double at) {
        return new Txn(
                txn.id(),
                txn.session(),
                txn.start(),
                txn.commit(),
                txn.status(),
                txn.ops(),
                txn.snapshotAt(),
                at,
                txn.origin(),
                txn.lost());
    }

    /** Just before each start from which on somebody might see it, or would have to; the next to write one of its keys must. */
    private List<Double> times(Txn txn) {
        List<Txn> later = history.txns().stream()
                .filter(each -> each.snapshotAt() > txn.snapshotAt()
                        && each.ops().stream().anyMatch(op -> txn.written().containsKey(op.key())))
                .sorted(Comparator.comparingDouble(Txn::snapshotAt))
                .toList();
        List<Double> times = new ArrayList<>();
        for (Txn each : later) {
            times.add(Math.nextDown(each.snapshotAt()));
            if (each.status() == Txn.TransactionStatus.COMMITTED && OrderSearch.shareWrites(txn, each)) {
                return times;
            }
        }
        times.add(Double.MAX_VALUE);
        return times;
    }

    private Judgement judged() {
        versions.clear();
        appended.clear();
        List<Txn> inTurn = new ArrayList<>(committed);
        inTurn.sort(Comparator.comparingDouble(Txn::committedAt));
        for (Txn txn : inTurn) {
            Judgement conflict = commit(txn);
            if (conflict != null) {
                return conflict;
            }
        }
        for (Txn txn : inTurn) {
            Judgement stale = txn.status() == Txn.TransactionStatus.COMMITTED ? read(txn) : null;
            if (stale != null) {
                return stale;
            }
        }
        return Judgement.FINE;
    }

    private Judgement commit(Txn txn) {
        for (Op op : txn.ops()) {
            if (lists && op.writes()) {
                appended.computeIfAbsent(op.key(), missing -> new ArrayList<>()).add(op.value());
            }
        }
        Map<String, String> written = txn.written();
        for (String key : written.keySet()) {
            TreeMap<Double, Written> row = versions.computeIfAbsent(key, missing -> new TreeMap<>());
            Map.Entry<Double, Written> newest = row.lastEntry();
            if (newest != null && newest.getKey() >= txn.snapshotAt()) {
                String other = newest.getValue().txn().id();
                return Judgement.violated(
                        "first-committer-wins",
                        other + " committed " + key + " after " + txn.id() + " had begun",
                        txn.id() + " also committed " + key);
            }
            row.put(
                    txn.committedAt(),
                    new Written(txn, written.get(key), lists ? appended.get(key).size() : 0));
        }
        return null;
    }

    private Judgement read(Txn txn) {
        for (Op read : txn.externalReads().values()) {
            Map.Entry<Double, Written> seen =
                    versions.getOrDefault(read.key(), new TreeMap<>()).lowerEntry(txn.snapshotAt());
            Object expected = lists
                    ? (seen == null
                            ? List.of()
                            : appended.get(read.key())
                                    .subList(0, seen.getValue().length()))
                    : seen == null
                            ? history.init().get(read.key())
                            : seen.getValue().value();
            Object actual = lists ? (read.list() == null ? List.of() : read.list()) : read.value();
            if (!Objects.equals(expected, actual)) {
                return Judgement.violated(
                        "wrong-snapshot",
                        txn.id() + " read " + read.key() + " = " + actual + ", but "
                                + (seen == null
                                        ? "no transaction had committed it, and its initial value was " + expected
                                        : seen.getValue().txn().id() + " had committed " + expected + " before"));
            }
        }
        return null;
    }
}
