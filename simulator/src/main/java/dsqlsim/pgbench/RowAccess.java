package dsqlsim.pgbench;

import dsqlsim.expression.Expression;
import dsqlsim.pgbench.SqlTable.UniqueKey;
import java.util.List;
import java.util.Map;

/**
 * The rows of one table that a statement touches.
 *
 * @param verb the verb of the scenario language
 * @param key the key that finds the rows; null for an insert, which adds an entry to every key
 * @param values the values of each known column. A key column that is absent stands for its whole range, or in an insert for a new value.
 */
record RowAccess(String verb, SqlTable table, UniqueKey key, Map<String, List<KeySpan>> values) {
    static final String READ = "read";
    static final String REFERENCES = "references";
    static final String UPDATE = "update";
    static final String LOCK = "lock";
    static final String INSERT = "insert";
    static final String DELETE = "delete";

    /**
     * One value of a key column, or a range of values.
     *
     * @param to null for a single value
     * @param min the smallest value that can occur; {@code max} is the largest
     * @param count the largest number of values in the range
     */
    record KeySpan(Expression from, Expression to, long min, long max, long count) {
        @Override
        public String toString() {
            return to == null ? from.toString() : from + ".." + to;
        }
    }
}
