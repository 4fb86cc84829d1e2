package dsqlsim.serve.engine;

import java.util.List;

/**
 * The effect of one statement on one row.
 *
 * @param before null for an insert
 * @param after null for a delete
 * @param references the keys that its foreign keys now refer to
 */
public record RowChange(RowSlot slot, RowImage before, RowImage after, List<String> references) {}
