package dsqlsim.serve.engine;

import java.util.ArrayList;
import java.util.List;

/**
 * The facts about a table that tell which rows a statement can touch.
 *
 * @param linked true if a foreign key starts or ends at it
 * @param hasOtherKeys true if it has a unique index or exclusion constraint beside {@link #key}
 * @param keyPrefix the start of the names of its rows in the {@link RowStore}
 * @param hasColumnGrants true if a role may read some of its columns but not the system columns
 * @param constrained the columns whose change can involve other rows, through a unique index or a foreign key
 * @param key the columns of its primary key, or none if it has no key whose values can be read from a statement
 */
record TableShape(
        long oid,
        boolean linked,
        boolean hasOtherKeys,
        String keyPrefix,
        boolean hasColumnGrants,
        List<String> constrained,
        List<KeyColumn> key) {
    /**
     * A column of a primary key.
     *
     * @param position its index among the table's columns
     * @param type {@code bigint}, {@code text} or {@code uuid}
     * @param random true if its default is {@code gen_random_uuid()}
     */
    record KeyColumn(String name, int position, String type, boolean random) {}

    /** Reads the result of {@code dsqlsim.shape}. */
    static TableShape of(long oid, List<String> facts) {
        List<KeyColumn> key = new ArrayList<>();
        for (int i = 5; i < facts.size(); i += 4) {
            key.add(new KeyColumn(
                    facts.get(i),
                    Integer.parseInt(facts.get(i + 1)),
                    facts.get(i + 2),
                    Boolean.parseBoolean(facts.get(i + 3))));
        }
        return new TableShape(
                oid,
                Boolean.parseBoolean(facts.get(0)),
                Boolean.parseBoolean(facts.get(1)),
                facts.get(2),
                Boolean.parseBoolean(facts.get(3)),
                TextArrays.read(facts.get(4)),
                key);
    }
}
