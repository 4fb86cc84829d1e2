package dsqlsim.txn;

import java.util.Locale;

/** The ways in which a statement uses a row. */
public enum Verb {
    READ(RowMode.NONE, false),
    REFERENCES(RowMode.KEY_SHARE, false),
    UPDATE(RowMode.UPDATE, true),
    LOCK(RowMode.EXCLUSIVE, false),
    INSERT(RowMode.EXCLUSIVE, true),
    DELETE(RowMode.EXCLUSIVE, true);

    private final RowMode mode;
    private final boolean writes;

    Verb(RowMode mode, boolean writes) {
        this.mode = mode;
        this.writes = writes;
    }

    public RowMode mode() {
        return mode;
    }

    public boolean writes() {
        return writes;
    }

    /** The name in scenarios. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
