package dsqlsim.history;

import dsqlsim.history.History.Txn;
import dsqlsim.history.HistoryChecker.Judgement;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A directed graph over arrays, with kinds of edges; finds what comes back to itself without recursion. */
final class Digraph {
    private int[] from = new int[64];
    private int[] to = new int[64];
    private byte[] kind = new byte[64];
    private int[] label = new int[64];
    private int edges;
    private int nodes;
    private int[] first = {};
    private int[] byNode = {};
    private final List<String> labels = new ArrayList<>();
    private final Map<String, Integer> labelNumbers = new LinkedHashMap<>();

    void add(int a, int b, int edgeKind, String edgeLabel) {
        if (edges == from.length) {
            int more = edges * 2;
            from = Arrays.copyOf(from, more);
            to = Arrays.copyOf(to, more);
            kind = Arrays.copyOf(kind, more);
            label = Arrays.copyOf(label, more);
        }
        from[edges] = a;
        to[edges] = b;
        kind[edges] = (byte) edgeKind;
        label[edges++] = edgeLabel == null ? -1 : labelNumbers.computeIfAbsent(edgeLabel, this::number);
    }

    private int number(String text) {
        labels.add(text);
        return labels.size() - 1;
    }

    /** No edge comes any more. */
    void close(int nodeCount) {
        nodes = nodeCount;
        first = new int[nodes + 1];
        for (int e = 0; e < edges; e++) {
            first[from[e] + 1]++;
        }
        for (int n = 0; n < nodes; n++) {
            first[n + 1] += first[n];
        }
        byNode = new int[edges];
        int[] next = Arrays.copyOf(first, nodes);
        for (int e = 0; e < edges; e++) {
            byNode[next[from[e]]++] = e;
        }
    }

    int from(int edge) {
        return from[edge];
    }

    int to(int edge) {
        return to[edge];
    }

    int kind(int edge) {
        return kind[edge];
    }

    String label(int edge) {
        return label[edge] < 0 ? null : labels.get(label[edge]);
    }

    int edges() {
        return edges;
    }

    /** The strongly connected component of each node, along edges of some kinds; -1 for a node that is alone in its own. */
    int[] components(int kinds) {
        return new Tarjan(kinds).run();
    }

    /** The edges of a shortest way between nodes within one component, or null. */
    int[] path(int start, int goal, int kinds, int[] component) {
        int[] via = new int[nodes];
        Arrays.fill(via, -2);
        ArrayDeque<Integer> queue = new ArrayDeque<>();
        queue.add(start);
        via[start] = -1;
        while (!queue.isEmpty() && via[goal] == -2) {
            int node = queue.poll();
            for (int i = first[node]; i < first[node + 1]; i++) {
                int edge = byNode[i];
                int next = to[edge];
                if ((kind[edge] & kinds) != 0 && component[next] == component[start] && via[next] == -2) {
                    via[next] = edge;
                    queue.add(next);
                }
            }
        }
        return via[goal] == -2 ? null : back(via, goal);
    }

    private int[] back(int[] via, int goal) {
        ArrayDeque<Integer> way = new ArrayDeque<>();
        for (int node = goal; via[node] >= 0; node = from[via[node]]) {
            way.addFirst(via[node]);
        }
        return way.stream().mapToInt(Integer::intValue).toArray();
    }

    /** Tarjan's algorithm with a stack of its own. */
    private final class Tarjan {
        private final int kinds;
        private final int[] index = new int[nodes];
        private final int[] low = new int[nodes];
        private final int[] cursor = Arrays.copyOf(first, nodes);
        private final int[] component = new int[nodes];
        private final boolean[] open = new boolean[nodes];
        private final int[] stack = new int[nodes];
        private final int[] calls = new int[nodes];
        private int stacked;
        private int called;
        private int counter;
        private int components;

        Tarjan(int kinds) {
            this.kinds = kinds;
            Arrays.fill(component, -1);
        }

        int[] run() {
            for (int n = 0; n < nodes; n++) {
                if (index[n] == 0) {
                    enter(n);
                    while (called > 0) {
                        step(calls[called - 1]);
                    }
                }
            }
            return component;
        }

        private void enter(int node) {
            index[node] = low[node] = ++counter;
            open[node] = true;
            stack[stacked++] = node;
            calls[called++] = node;
        }

        private void step(int node) {
            while (cursor[node] < first[node + 1]) {
                int edge = byNode[cursor[node]++];
                if ((kind[edge] & kinds) == 0) {
                    continue;
                }
                int next = to[edge];
                if (index[next] == 0) {
                    enter(next);
                    return;
                }
                if (open[next]) {
                    low[node] = Math.min(low[node], index[next]);
                }
            }
            called--;
            if (called > 0) {
                int caller = calls[called - 1];
                low[caller] = Math.min(low[caller], low[node]);
            }
            if (low[node] == index[node]) {
                leave(node);
            }
        }

        private void leave(int root) {
            boolean alone = stack[stacked - 1] == root;
            int node;
            do {
                node = stack[--stacked];
                open[node] = false;
                component[node] = alone ? -1 : components;
            } while (node != root);
            components++;
        }
    }

    /** Looks for the plainest chain of transactions that comes back to its first, and names it. */
    static final class Cycles {
        private static final int TRIED_MAX = 200;

        private final List<Txn> txns;
        private final Model model;
        private final Digraph graph;

        Cycles(List<Txn> txns, Model model, Digraph graph) {
            this.txns = txns;
            this.model = model;
            this.graph = graph;
        }

        /** The violation, or null when nothing comes back to itself. */
        Judgement find() {
            if (none(graph.components(EventGraph.EVERYTHING))) {
                return null;
            }
            int data = EventGraph.INNER | EventGraph.WW;
            int[] steps = {data, data | EventGraph.WR, data | EventGraph.WR | EventGraph.RW, EventGraph.EVERYTHING};
            for (int kinds : steps) {
                int[] components = graph.components(kinds);
                if (!none(components)) {
                    return named(cycle(kinds, components));
                }
            }
            throw new IllegalStateException("a dependency cycle could not be found again");
        }

        private static boolean none(int[] components) {
            for (int each : components) {
                if (each >= 0) {
                    return false;
                }
            }
            return true;
        }

        /** One with a single missed write if there is one, else a short one. */
        private int[] cycle(int kinds, int[] components) {
            int tried = 0;
            int[] best = null;
            for (int edge = 0; edge < graph.edges() && tried < TRIED_MAX; edge++) {
                int component = components[graph.from(edge)];
                boolean inside = component >= 0 && component == components[graph.to(edge)];
                boolean missed = graph.kind(edge) == EventGraph.RW && (kinds & EventGraph.RW) != 0;
                boolean any = (graph.kind(edge) & kinds & ~EventGraph.INNER) != 0;
                if (inside && (missed || (kinds & EventGraph.RW) == 0 && any)) {
                    tried++;
                    int[] way = graph.path(graph.to(edge), graph.from(edge), kinds & ~EventGraph.RW, components);
                    if (way != null) {
                        return closed(edge, way);
                    }
                    way = graph.path(graph.to(edge), graph.from(edge), kinds, components);
                    if (way != null && (best == null || way.length + 1 < best.length)) {
                        best = closed(edge, way);
                    }
                }
            }
            return best == null ? anyCycle(kinds, components) : best;
        }

        private int[] anyCycle(int kinds, int[] components) {
            for (int edge = 0; edge < graph.edges(); edge++) {
                int component = components[graph.from(edge)];
                if (component >= 0 && component == components[graph.to(edge)] && (graph.kind(edge) & kinds) != 0) {
                    return closed(edge, graph.path(graph.to(edge), graph.from(edge), kinds, components));
                }
            }
            throw new IllegalStateException("a component without a cycle");
        }

        private static int[] closed(int edge, int[] way) {
            int[] all = new int[way.length + 1];
            all[0] = edge;
            System.arraycopy(way, 0, all, 1, way.length);
            return all;
        }

        private Judgement named(int[] found) {
            int[] cycle = fromATransaction(found);
            int missed = 0;
            int read = 0;
            boolean adjacent = false;
            String suffix = "";
            int earlier = -1;
            List<String> words = new ArrayList<>();
            boolean lastMissed = kindBefore(cycle, cycle.length) == EventGraph.RW;
            for (int edge : cycle) {
                int kind = graph.kind(edge);
                earlier = isTransaction(graph.from(edge)) ? graph.from(edge) : earlier;
                if (kind == EventGraph.INNER) {
                    continue;
                }
                if (kind == EventGraph.RW) {
                    missed++;
                }
                if (kind == EventGraph.WR) {
                    read++;
                }
                adjacent |= kind == EventGraph.RW && lastMissed && cycle.length > 1;
                lastMissed = kind == EventGraph.RW;
                suffix = kind == EventGraph.SESSION ? "-process" : kind == EventGraph.TIME ? "-realtime" : suffix;
                if (isTransaction(graph.to(edge))) {
                    words.add(words(name(earlier), name(graph.to(edge)), kind, graph.label(edge)));
                }
            }
            String name = missed == 0
                    ? (read == 0 ? "G0" : "G1c")
                    : missed == 1 ? "G-single-item" : adjacent ? "G2-item" : "G-nonadjacent-item";
            return new Judgement(Judgement.HistoryVerdict.VIOLATED, name + suffix, merged(words));
        }

        /** The same cycle, not begun at a point in time. */
        private int[] fromATransaction(int[] cycle) {
            int start = 0;
            while (start < cycle.length - 1 && !isTransaction(graph.from(cycle[start]))) {
                start++;
            }
            int[] turned = new int[cycle.length];
            for (int i = 0; i < cycle.length; i++) {
                turned[i] = cycle[(start + i) % cycle.length];
            }
            return turned;
        }

        private int kindBefore(int[] cycle, int at) {
            for (int i = at - 1; i >= 0; i--) {
                if (graph.kind(cycle[i]) != EventGraph.INNER) {
                    return graph.kind(cycle[i]);
                }
            }
            return 0;
        }

        private static List<String> merged(List<String> words) {
            List<String> distinct = new ArrayList<>();
            for (String each : words) {
                if (distinct.isEmpty() || !distinct.get(distinct.size() - 1).equals(each)) {
                    distinct.add(each);
                }
            }
            return distinct;
        }

        private String words(String a, String b, int kind, String key) {
            return switch (kind) {
                case EventGraph.WW -> a + " wrote " + key + " before " + b + " did";
                case EventGraph.WR -> b + " read the version of " + key + " that " + a + " wrote";
                case EventGraph.RW -> a + " read " + key + " without seeing the write of " + b;
                case EventGraph.SESSION -> a + " ended before " + b + " began, in the same session";
                default ->
                    model == Model.ANSI_SI
                            ? a + " began before " + b + " ended, so it cannot have seen its writes"
                            : a + " ended before " + b + " began";
            };
        }

        private boolean isTransaction(int node) {
            return EventGraph.txnOf(node, txns.size(), model) >= 0;
        }

        private String name(int node) {
            return txns.get(EventGraph.txnOf(node, txns.size(), model)).id();
        }
    }
}
