package dsqlsim.report.internal;

import dsqlsim.report.Figures;
import dsqlsim.report.PoolSize;
import dsqlsim.report.WorkloadResult;
import java.util.ArrayList;
import java.util.List;

/** The sentences on the size of connection pools. */
public final class PoolNotes {
    private static final int WORKLOADS_NAMED = 4;

    private PoolNotes() {}

    /** Returns a line for the fitted pools, and one for the pools of libraries. */
    public static List<String> unstated(List<WorkloadResult> workloads) {
        List<String> lines = new ArrayList<>();
        for (String source : List.of("fitted", "library")) {
            List<WorkloadResult> some = workloads.stream()
                    .filter(each -> each.pool() != null && each.pool().source().equals(source))
                    .toList();
            if (!some.isEmpty()) {
                lines.add(
                        source.equals("fitted")
                                ? "No pool size is stated, so dsqlsim chose " + sizes(some) + " (connections.pool)."
                                : "The pool size is the library's default for one process: " + sizes(some)
                                        + " (connections.pool).");
            }
        }
        return lines;
    }

    private static String sizes(List<WorkloadResult> workloads) {
        List<String> sizes = workloads.stream()
                .limit(WORKLOADS_NAMED)
                .map(each -> Figures.count(each.pool().size()) + " for " + each.name())
                .toList();
        int others = workloads.size() - sizes.size();
        return String.join(", ", sizes) + (others > 0 ? ", and " + others + " more" : "");
    }

    /** Returns sentences on a pool that is too small. Each begins with the full stop of the sentence before it. */
    public static String shortage(PoolSize pool) {
        return (pool.needed() == null
                        ? ""
                        : ". The load needs " + Figures.counted(pool.needed(), "connection")
                                + ", and more to clear a backlog")
                + source(pool);
    }

    /** Returns a sentence on a size that the scenario does not state, in the form of {@link #shortage}. */
    public static String source(PoolSize pool) {
        if (pool.limit() != null) {
            return ". The database would refuse a larger pool with SQLSTATE " + ConnectionLimit.NUMBER.sqlState + " ("
                    + pool.limit() + ")";
        }
        return switch (pool.source()) {
            case "library" -> ". The pool size is the library's default for one process";
            case "fitted" -> ". The pool size was chosen by dsqlsim";
            default -> "";
        };
    }
}
