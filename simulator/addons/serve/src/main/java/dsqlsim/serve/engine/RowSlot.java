package dsqlsim.serve.engine;

/** A recently used row or entry of a unique index. There is one instance for each. */
public final class RowSlot {
    final String key;
    final long table;
    final int number;

    /** False until a statement has reported the row. Until then PostgreSQL holds its newest committed version. */
    boolean known;
    /** The newest committed version, or null if the row does not exist. */
    RowImage head;
    /** The version that PostgreSQL holds now, or null. */
    RowImage shown;
    /** The ctid of {@link #shown}. */
    String place;

    long usedAtNanos;

    RowSlot(String key, int number) {
        this.key = key;
        this.table = Long.parseLong(key, 0, key.indexOf(':'), 10);
        this.number = number;
    }

    /** The OID of its table. */
    public long table() {
        return table;
    }

    /** The number by which the simulated cluster knows it. */
    public int number() {
        return number;
    }

    /** The values of its key, such as {@code (7,a)}. */
    public String label() {
        return key.substring(key.indexOf('('));
    }
}
