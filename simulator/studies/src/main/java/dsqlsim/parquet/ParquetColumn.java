package dsqlsim.parquet;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A column of a table: its distinct values in the order of their first appearance, and for each row the number of its own. */
public final class ParquetColumn {
    /** The number of a row that has no value. */
    public static final int NULL = -1;

    /** The kinds of values. */
    public enum ValueKind {
        WHOLE(2, Long.class),
        NUMBER(5, Double.class),
        TEXT(6, String.class);

        /** As files have it. */
        final int code;

        private final Class<?> type;

        ValueKind(int code, Class<?> type) {
            this.code = code;
            this.type = type;
        }
    }

    private final String name;
    private final ValueKind kind;
    private final List<Object> distinct = new ArrayList<>();
    private final Map<Object, Integer> numbers = new LinkedHashMap<>();
    private int[] rows = new int[64];
    private int size;

    /** An empty one. */
    public ParquetColumn(String name, ValueKind kind) {
        this.name = name;
        this.kind = kind;
    }

    /** One of a file. */
    ParquetColumn(String name, ValueKind kind, List<Object> values, int[] rows) {
        this(name, kind);
        distinct.addAll(values);
        this.rows = rows;
        size = rows.length;
    }

    /** Adds the next row; null where it has no value. */
    public void add(Object value) {
        if (value != null && !kind.type.isInstance(value)) {
            throw new IllegalArgumentException(name + " has values whose type is not " + value);
        }
        if (size == rows.length) {
            rows = Arrays.copyOf(rows, 2 * size);
        }
        rows[size++] = value == null ? NULL : numbers.computeIfAbsent(value, this::next);
    }

    private int next(Object value) {
        distinct.add(value);
        return distinct.size() - 1;
    }

    public String name() {
        return name;
    }

    ValueKind kind() {
        return kind;
    }

    /** How many rows it has. */
    public int size() {
        return size;
    }

    /** The number of a row's value among {@link #distinct}, or {@link #NULL}. */
    public int number(int row) {
        return rows[row];
    }

    /** The value of a row, or null. */
    public Object get(int row) {
        return rows[row] == NULL ? null : distinct.get(rows[row]);
    }

    /** Every value once. */
    public List<Object> distinct() {
        return Collections.unmodifiableList(distinct);
    }
}
