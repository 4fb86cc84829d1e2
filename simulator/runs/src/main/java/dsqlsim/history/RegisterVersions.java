package dsqlsim.history;

import dsqlsim.history.EventGraph.Versions;
import dsqlsim.history.History.Op;
import dsqlsim.history.History.Txn;
import dsqlsim.history.HistoryChecker.Judgement;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The versions of keys that hold one value. Who had read a version and replaced it comes right after its writer; the rest is in the order
 * of the commit times, and in doubt.
 */
final class RegisterVersions {
    private static final int LARGE = 16;

    private record KeyValue(String key, String value) {}

    /** The indexes, in a key's order of versions, of the writers of each value. */
    private final Map<KeyValue, List<Integer>> positions = new LinkedHashMap<>();

    private final Map<Integer, Map<String, String>> largeWrites = new LinkedHashMap<>();
    private final Map<Integer, Map<String, Op>> largeReads = new LinkedHashMap<>();
    private final History history;
    private final List<Txn> txns;
    private final Map<String, List<Integer>> writers = new LinkedHashMap<>();
    private final List<Judgement> anomalies;

    private RegisterVersions(History history, List<Txn> txns, List<Judgement> anomalies) {
        this.history = history;
        this.txns = txns;
        this.anomalies = anomalies;
    }

    static List<Versions> of(History history, List<Txn> txns, List<Judgement> anomalies) {
        return new RegisterVersions(history, txns, anomalies).versions();
    }

    private List<Versions> versions() {
        List<Integer> order = new ArrayList<>();
        for (int t = 0; t < txns.size(); t++) {
            order.add(t);
        }
        order.sort(Comparator.comparingDouble((Integer t) -> endOf(txns.get(t))));
        Map<String, Versions> all = new LinkedHashMap<>();
        for (int t : order) {
            if (txns.get(t).status() != Txn.TransactionStatus.ABORTED) {
                for (String key : written(t).keySet()) {
                    writers.computeIfAbsent(key, missing -> new ArrayList<>()).add(t);
                }
            }
        }
        writers.forEach((key, list) -> {
            Versions versions = Versions.of(key);
            versions.writers().addAll(told(key, list) ? chained(key, list) : list);
            all.put(key, versions);
            index(versions);
        });
        for (int t = 0; t < txns.size(); t++) {
            if (txns.get(t).status() == Txn.TransactionStatus.COMMITTED) {
                internal(txns.get(t));
                for (Op read : externalReads(t).values()) {
                    place(all.computeIfAbsent(read.key(), Versions::of), t, read);
                }
            }
        }
        return all.values().stream().map(this::doubted).toList();
    }

    private static double endOf(Txn txn) {
        return Double.isNaN(txn.committedAt()) ? Double.POSITIVE_INFINITY : txn.committedAt();
    }

    /** Reads after a transaction's own writes, or again, must be what it knows already. */
    private void internal(Txn txn) {
        Map<String, Op> known = new LinkedHashMap<>();
        for (Op op : txn.ops()) {
            Op before = known.put(op.key(), op);
            if (!op.writes() && before != null && !Objects.equals(before.value(), op.value())) {
                anomalies.add(Judgement.violated(
                        "internal",
                        txn.id() + " read " + op.key() + " = " + op.value() + ", but its own previous operation had "
                                + before.value()));
            }
        }
    }

    /** Finds the version that a read saw. Only the first anomaly is reported, so later ones are not explained. */
    private void place(Versions versions, int t, Op read) {
        int found = positionOf(versions, t, read.value());
        if (found < 0 && Objects.equals(history.init().get(read.key()), read.value())) {
            found = 0;
        }
        if (found >= 0) {
            versions.readings().add(new Versions.VersionRead(t, found));
        } else if (anomalies.isEmpty()) {
            anomalies.add(unwritten(txns.get(t), read));
        }
    }

    /**
     * The number of writers up to the one that wrote a value: the last that ended before the reader began, or else the first. Returns
     * -1 if no other transaction wrote it. Writers of equal values are in the order of their commit times.
     */
    private int positionOf(Versions versions, int reader, String value) {
        List<Integer> order = versions.writers();
        List<Integer> candidates = positions.getOrDefault(new KeyValue(versions.key(), value), List.of());
        int low = 0;
        int high = candidates.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            boolean before = endOf(txns.get(order.get(candidates.get(middle))))
                    <= txns.get(reader).start();
            low = before ? middle + 1 : low;
            high = before ? high : middle;
        }
        for (int i = low - 1; i >= 0; i--) {
            if (order.get(candidates.get(i)) != reader) {
                return candidates.get(i) + 1;
            }
        }
        for (int candidate : candidates) {
            if (order.get(candidate) != reader) {
                return candidate + 1;
            }
        }
        return -1;
    }

    private void index(Versions versions) {
        for (int i = 0; i < versions.writers().size(); i++) {
            String value = written(versions.writers().get(i)).get(versions.key());
            positions
                    .computeIfAbsent(new KeyValue(versions.key(), value), missing -> new ArrayList<>(1))
                    .add(i);
        }
    }

    /** The writes of a transaction. Those of a large one are kept, because each of its keys asks for them again. */
    private Map<String, String> written(int t) {
        Txn txn = txns.get(t);
        return txn.ops().size() < LARGE ? txn.written() : largeWrites.computeIfAbsent(t, missing -> txn.written());
    }

    private Map<String, Op> externalReads(int t) {
        Txn txn = txns.get(t);
        return txn.ops().size() < LARGE
                ? txn.externalReads()
                : largeReads.computeIfAbsent(t, missing -> txn.externalReads());
    }

    private Judgement unwritten(Txn reader, Op read) {
        for (Txn txn : txns) {
            for (Op op : txn.ops()) {
                if (!txn.id().equals(reader.id())
                        && op.writes()
                        && op.key().equals(read.key())
                        && Objects.equals(op.value(), read.value())) {
                    String what = reader.id() + " read " + read.key() + " = " + read.value();
                    return txn.status() == Txn.TransactionStatus.ABORTED
                            ? Judgement.violated("G1a", what + ", a write of the aborted transaction " + txn.id())
                            : Judgement.violated("G1b", what + ", an intermediate write of " + txn.id());
                }
            }
        }
        for (Op op : reader.ops()) {
            if (op.writes() && op.key().equals(read.key()) && Objects.equals(op.value(), read.value())) {
                return Judgement.violated(
                        "G1c",
                        reader.id() + " read " + read.key() + " = " + read.value()
                                + " before it wrote that value (future read)");
            }
        }
        return Judgement.violated(
                "unwritten",
                reader.id() + " read " + read.key() + " = " + read.value() + ", which no transaction wrote");
    }

    private Collection<Integer> chained(String key, List<Integer> byTime) {
        Map<String, Integer> next = new LinkedHashMap<>(); // By the value that was replaced.
        for (int t : byTime) {
            Op read = txns.get(t).status() == Txn.TransactionStatus.COMMITTED
                    ? externalReads(t).get(key)
                    : null;
            if (read != null) {
                next.putIfAbsent(read.value(), t);
            }
        }
        Set<Integer> replacing = new HashSet<>(next.values()); // Looked up, never iterated.
        Set<Integer> order = new LinkedHashSet<>();
        follow(key, next.get(history.init().get(key)), next, order);
        for (int t : byTime) {
            if (!replacing.contains(t)) {
                follow(key, t, next, order);
            }
        }
        order.addAll(byTime);
        return order;
    }

    private void follow(String key, Integer first, Map<String, Integer> next, Set<Integer> order) {
        Integer t = first;
        while (t != null && order.add(t)) {
            t = next.get(written(t).get(key));
        }
    }

    /** An order is certain when every writer had read the version before its own, but for one: there is only one place for it. */
    private Versions doubted(Versions versions) {
        if (!told(versions.key(), versions.writers())) {
            return versions.inDoubt(false);
        }
        int free = 0;
        for (boolean each : versions.replacing()) {
            free += each ? 0 : 1;
        }
        return free <= 1 ? versions : versions.inDoubt(true);
    }

    private boolean told(String key, List<Integer> all) {
        Set<String> values = new HashSet<>(); // Looked up, never iterated.
        values.add(history.init().get(key));
        for (int writer : all) {
            if (!values.add(written(writer).get(key))) {
                return false;
            }
        }
        return true;
    }
}
