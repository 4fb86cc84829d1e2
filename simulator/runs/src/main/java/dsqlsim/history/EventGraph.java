package dsqlsim.history;

import dsqlsim.history.History.Txn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The graph of events that must have happened before others: the begin (snapshot) and the end (commit) of every transaction as
 * nodes, or one node for both where transactions are serial. A history keeps the model exactly if no chain comes back to its first
 * node, given the order of the versions.
 */
final class EventGraph {
    static final int WW = 1;
    static final int WR = 2;
    static final int RW = 4;
    static final int SESSION = 8;
    static final int TIME = 16;
    static final int INNER = 32;
    static final int EVERYTHING = 63;

    private static final int DIRECT_EDGES_MAX = 10_000;

    private final List<Txn> txns;
    private final Model model;
    private final boolean likely;
    private final Digraph graph;
    private int nodes;

    private EventGraph(List<Txn> txns, Model model, boolean likely) {
        this.txns = txns;
        this.likely = likely;
        this.model = model;
        this.nodes = model.serial ? txns.size() : 2 * txns.size();
        this.graph = new Digraph();
    }

    /**
     * The events.
     *
     * @param part who takes part: all that committed, or may have
     * @param likely whether versions whose order nobody saw come in a likely one; else only what holds in every order is in the graph
     */
    static Digraph of(List<Txn> txns, boolean[] part, List<Versions> versions, Model model, boolean likely) {
        EventGraph events = new EventGraph(txns, model, likely);
        for (int t = 0; t < txns.size() && !model.serial; t++) {
            events.graph.add(events.begin(t), events.end(t), INNER, null);
        }
        for (Versions each : versions) {
            if (likely || each.certain()) {
                events.add(each, part);
            } else if (each.told()) {
                events.addSure(each, part);
            }
        }
        if (model == Model.SESSION_SI) {
            events.sessions(part);
        } else if (model == Model.STRICT_SERIALIZABLE || model == Model.STRONG_SI) {
            events.endsBeforeBegins(members(part), TIME);
        } else if (model == Model.ANSI_SI) {
            events.onlyThePast(members(part));
        }
        events.graph.close(events.nodes);
        return events.graph;
    }

    /** The transaction of a node, or -1 for a point in time. */
    static int txnOf(int node, int txns, Model model) {
        int t = model.serial ? node : node / 2;
        return t < txns ? t : -1;
    }

    private int begin(int t) {
        return model.serial ? t : 2 * t;
    }

    private int end(int t) {
        return model.serial ? t : 2 * t + 1;
    }

    private void add(Versions versions, boolean[] part) {
        List<Integer> writers = versions.writers();
        String key = versions.key();
        for (int i = 1; i < writers.size(); i++) {
            precedes(writers.get(i - 1), writers.get(i), WW, key);
        }
        int last = writers.isEmpty() ? -1 : writers.get(writers.size() - 1);
        List<Integer> after =
                versions.late().stream().filter(each -> part[each]).toList();
        for (int each : after) {
            if (last >= 0) {
                precedes(last, each, WW, key);
            }
            last = likely ? each : last;
        }
        List<Integer> lastReaders = new ArrayList<>();
        for (Versions.VersionRead each : versions.readings()) {
            if (!part[each.txn()]) {
                continue;
            }
            if (each.position() > 0) {
                precedes(writers.get(each.position() - 1), each.txn(), WR, key);
            }
            if (each.position() < writers.size()) {
                misses(each.txn(), writers.get(each.position()), key);
            } else {
                lastReaders.add(each.txn());
            }
        }
        missAll(lastReaders, after, key);
    }

    /**
     * Each reader missed each writer. Where that would take too many edges, the writers hang on two chains of points, so that a
     * reader reaches all of them but itself by two edges.
     */
    private void missAll(List<Integer> readers, List<Integer> writers, String key) {
        if ((long) readers.size() * writers.size() <= DIRECT_EDGES_MAX) {
            readers.forEach(reader -> writers.forEach(writer -> misses(reader, writer, key)));
            return;
        }
        int forwards = nodes;
        int backwards = nodes + writers.size();
        nodes += 2 * writers.size();
        Map<Integer, Integer> turns = new LinkedHashMap<>();
        for (int i = 0; i < writers.size(); i++) {
            turns.put(writers.get(i), i);
            graph.add(forwards + i, end(writers.get(i)), RW, key);
            graph.add(backwards + i, end(writers.get(i)), RW, key);
            if (i > 0) {
                graph.add(forwards + i - 1, forwards + i, INNER, null);
                graph.add(backwards + i, backwards + i - 1, INNER, null);
            }
        }
        for (int reader : readers) {
            int own = turns.getOrDefault(reader, -1);
            if (own + 1 < writers.size()) {
                graph.add(begin(reader), forwards + own + 1, INNER, null);
            }
            if (own > 0) {
                graph.add(begin(reader), backwards + own - 1, INNER, null);
            }
        }
    }

    /**
     * Adds the edges that every order of the versions has: between those that were replaced by a reader, before all others, and by
     * time.
     */
    private void addSure(Versions versions, boolean[] part) {
        List<Integer> writers = versions.writers();
        String key = versions.key();
        boolean[] replacing = versions.replacing();
        for (int i = 1; i < writers.size(); i++) {
            if (replacing[i]) {
                precedes(writers.get(i - 1), writers.get(i), WW, key);
            }
        }
        // A chain of points, one for each writer in the order of the begins: who misses a point misses those after it.
        List<Integer> begun = new ArrayList<>(writers);
        begun.removeIf(t -> !part[t]);
        begun.sort(Comparator.comparingDouble(this::begunAt));
        Map<Integer, Integer> turns = new LinkedHashMap<>();
        int chain = nodes;
        nodes += begun.size();
        for (int i = 0; i < begun.size(); i++) {
            turns.put(begun.get(i), i);
            graph.add(chain + i, end(begun.get(i)), RW, key);
            if (i > 0) {
                graph.add(chain + i - 1, chain + i, INNER, null);
            }
        }
        boolean timed = model == Model.STRICT_SERIALIZABLE || model == Model.STRONG_SI;
        for (Versions.VersionRead each : versions.readings()) {
            int writer = each.position() == 0 ? -1 : writers.get(each.position() - 1);
            if (writer >= 0) {
                precedes(writer, each.txn(), WR, key);
            }
            if (each.position() < writers.size() && replacing[each.position()]) {
                misses(each.txn(), writers.get(each.position()), key);
            }
            int after = writer < 0 ? 0 : timed ? firstAfter(begun, time(writer, true)) : begun.size();
            after = Math.max(after, turns.getOrDefault(each.txn(), -1) + 1);
            if (after < begun.size()) {
                graph.add(begin(each.txn()), chain + after, INNER, null);
            }
        }
    }

    private double begunAt(int t) {
        return Double.isNaN(txns.get(t).start())
                ? Double.NEGATIVE_INFINITY
                : txns.get(t).start();
    }

    private int firstAfter(List<Integer> begun, double ended) {
        int low = 0;
        int high = begun.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            boolean after = begunAt(begun.get(middle)) > ended;
            high = after ? middle : high;
            low = after ? low : middle + 1;
        }
        return low;
    }

    private void precedes(int a, int b, int kind, String key) {
        if (a != b) {
            graph.add(end(a), begin(b), kind, key);
        }
    }

    private void misses(int reader, int writer, String key) {
        if (reader != writer) {
            graph.add(begin(reader), end(writer), RW, key);
        }
    }

    private void sessions(boolean[] part) {
        Map<String, List<Integer>> all = new LinkedHashMap<>();
        for (int t = 0; t < txns.size(); t++) {
            if (part[t] && txns.get(t).session() != null) {
                all.computeIfAbsent(txns.get(t).session(), missing -> new ArrayList<>())
                        .add(t);
            }
        }
        for (List<Integer> session : all.values()) {
            if (session.stream().noneMatch(t -> Double.isNaN(txns.get(t).start()))) {
                endsBeforeBegins(session, SESSION);
            } else {
                inTurn(session);
            }
        }
    }

    /** Without times those of a session come in the order in which they are listed. */
    private void inTurn(List<Integer> session) {
        int last = -1;
        for (int t : session) {
            if (last >= 0) {
                precedes(last, t, SESSION, null);
            }
            last = txns.get(t).status() == Txn.TransactionStatus.COMMITTED ? t : last;
        }
    }

    /** Whoever ended before another began comes first: along a chain of the ends. */
    private void endsBeforeBegins(List<Integer> members, int kind) {
        Integer[] ends = inTime(members, true);
        Integer[] begins = inTime(members, false);
        int chain = nodes;
        nodes += ends.length;
        int e = 0;
        for (int t : begins) {
            while (e < ends.length && txns.get(ends[e]).commit() < txns.get(t).start()) {
                graph.add(end(ends[e]), chain + e, kind, null);
                if (e > 0) {
                    graph.add(chain + e - 1, chain + e, kind, null);
                }
                e++;
            }
            if (e > 0) {
                graph.add(chain + e - 1, begin(t), kind, null);
            }
        }
    }

    /** Whoever began before, or when, another ended can't have seen it: along a chain of the begins, backwards. */
    private void onlyThePast(List<Integer> members) {
        Integer[] ends = inTime(members, true);
        Integer[] begins = inTime(members, false);
        int chain = nodes;
        nodes += begins.length;
        int b = 0;
        for (int t : ends) {
            while (b < begins.length && time(begins[b], false) <= time(t, true)) {
                graph.add(begin(begins[b]), chain + b, TIME, null);
                if (b > 0) {
                    graph.add(chain + b - 1, chain + b, TIME, null);
                }
                b++;
            }
            if (b > 0 && !txns.get(t).written().isEmpty()) {
                graph.add(chain + b - 1, end(t), TIME, null);
            }
        }
    }

    private static List<Integer> members(boolean[] part) {
        List<Integer> members = new ArrayList<>();
        for (int t = 0; t < part.length; t++) {
            if (part[t]) {
                members.add(t);
            }
        }
        return members;
    }

    private Integer[] inTime(List<Integer> members, boolean ends) {
        return members.stream()
                .filter(t -> !Double.isNaN(time(t, ends)))
                .sorted(Comparator.comparingDouble(t -> time(t, ends)))
                .toArray(Integer[]::new);
    }

    /** Nobody knows when those of unknown outcome ended: not before they began. */
    private double time(int t, boolean end) {
        Txn txn = txns.get(t);
        boolean known = txn.status() == Txn.TransactionStatus.COMMITTED;
        return end && known ? txn.commit() : end && model != Model.ANSI_SI ? Double.NaN : txn.start();
    }

    /**
     * The versions of one key in their order, and who read which. Transactions are numbers.
     *
     * @param writers who made each version after the first, in order, each once
     * @param late who wrote it too, if they committed, after all of these, in an order that nobody saw
     * @param certain whether the order follows from what was read; else it is a likely one, by the commit times
     * @param told whether a value tells its writer: no two wrote the same, and none the initial one
     */
    record Versions(
            String key,
            List<Integer> writers,
            List<Integer> late,
            List<VersionRead> readings,
            boolean certain,
            boolean told) {
        /** A transaction read the version after so many writers. */
        record VersionRead(int txn, int position) {}

        static Versions of(String key) {
            return new Versions(key, new ArrayList<>(), new ArrayList<>(), new ArrayList<>(), true, true);
        }

        /** Of each writer whether it had read the version before its own, so that nothing can stand between them. */
        boolean[] replacing() {
            boolean[] replacing = new boolean[writers.size()];
            for (VersionRead each : readings) {
                if (each.position() < replacing.length && writers.get(each.position()) == each.txn()) {
                    replacing[each.position()] = true;
                }
            }
            return replacing;
        }

        Versions inDoubt(boolean valuesTell) {
            return new Versions(key, writers, late, readings, false, valuesTell);
        }
    }
}
