package dsqlsim.report.internal;

import dsqlsim.report.Figures;
import dsqlsim.report.PoolSize;

/** The sentences on the size of connection pools. */
public final class PoolNotes {
    private PoolNotes() {}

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
