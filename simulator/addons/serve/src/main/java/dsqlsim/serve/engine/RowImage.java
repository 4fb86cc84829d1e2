package dsqlsim.serve.engine;

import java.util.ArrayList;
import java.util.List;

/**
 * One version of a row.
 *
 * @param text the row as PostgreSQL prints a record
 * @param keys its entries in unique indexes, each as {@code table:index(values)}, with the primary key first
 */
public record RowImage(String text, List<String> keys) {
    /** The entries whose columns a foreign key can reference. Partial and expression indexes are left out. */
    public List<String> plainKeys() {
        List<String> plain = new ArrayList<>(keys.size());
        for (String key : keys) {
            if (key.charAt(key.indexOf(':') + 1) != '~') {
                plain.add(key);
            }
        }
        return plain;
    }

    /** An estimate of the row's size in bytes: the length of its text, in which a bytea takes two digits for each byte. */
    public int bytes() {
        int bytes = text.length();
        for (int at = text.indexOf("\"\\\\x"); at >= 0; at = text.indexOf("\"\\\\x", at + 1)) {
            bytes -= Math.max(0, text.indexOf('"', at + 1) - at) / 2;
        }
        return bytes;
    }
}
