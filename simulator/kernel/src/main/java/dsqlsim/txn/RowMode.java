package dsqlsim.txn;

/** The strength of a transaction's claim on a row, from weakest to strongest. A row keeps the strongest mode it was used in. */
public enum RowMode {
    /** A plain read. */
    NONE,
    /** FOR KEY SHARE, as taken by a foreign key check. */
    KEY_SHARE,
    /** An update that changes no key column. */
    UPDATE,
    /** FOR UPDATE, an insert or a delete. */
    EXCLUSIVE;

    /** True if two concurrent transactions cannot both hold a row in these modes. The relation is symmetric. */
    public boolean conflictsWith(RowMode other) {
        return switch (this) {
            case NONE -> false;
            case KEY_SHARE -> other == EXCLUSIVE;
            case UPDATE -> other == UPDATE || other == EXCLUSIVE;
            case EXCLUSIVE -> other != NONE;
        };
    }
}
