package dsqlsim.serve.engine;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The client's tables, views and functions at one moment. */
public final class RelationCatalog {
    /** The query whose rows the constructor reads. */
    public static final String QUERY = "select *, dsqlsim.shape(id) from dsqlsim.relations() order by id";

    /**
     * The query whose rows {@link #updated} reads. Its cost hardly depends on the number of tables. It finds all changes of a
     * transaction that has run no other DDL than CREATE TABLE, CREATE INDEX and ALTER TABLE.
     */
    public static final String TOUCHED_QUERY = "select touched, name, label, keyed, signature, dsqlsim.shape(touched)"
            + " from dsqlsim.touched() ids, unnest(ids) touched left join dsqlsim.relations(ids) on id = touched";

    /**
     * A table, view or function.
     *
     * @param name its name without the schema
     * @param label its name in reports
     * @param signature changes whenever DDL affects it
     */
    public record Relation(long oid, String name, String label, boolean hasPrimaryKey, String signature) {}

    private final Map<Long, Relation> relations = new TreeMap<>();
    /** The ordinary tables. */
    private final Map<Long, TableShape> tables = new LinkedHashMap<>();
    /** The ordinary tables by name. Any other relation, or a name that occurs twice, maps to null. */
    private final Map<String, TableShape> shapes = new LinkedHashMap<>();

    public RelationCatalog(List<List<String>> rows) {
        this(Map.of(), Map.of(), rows);
    }

    private RelationCatalog(Map<Long, Relation> older, Map<Long, TableShape> olderTables, List<List<String>> rows) {
        relations.putAll(older);
        tables.putAll(olderTables);
        for (List<String> row : rows) {
            long oid = Long.parseLong(row.get(0));
            relations.remove(oid);
            tables.remove(oid);
            if (row.get(1) != null) {
                relations.put(
                        oid,
                        new Relation(oid, row.get(1), row.get(2), row.get(3).equals("t"), row.get(4)));
                String shape = row.get(row.size() - 1);
                List<String> facts = shape == null ? List.of() : TextArrays.read(shape);
                if (!facts.isEmpty()) {
                    tables.put(oid, TableShape.of(oid, facts));
                }
            }
        }
        for (Relation each : relations.values()) {
            shapes.put(each.name, shapes.containsKey(each.name) ? null : tables.get(each.oid));
        }
    }

    /** Returns the catalog in which some relations are replaced or dropped. */
    public RelationCatalog updated(List<List<String>> rows) {
        return new RelationCatalog(relations, tables, rows);
    }

    /** The ordinary table of a name, or null. */
    TableShape shapeOf(String name) {
        return shapes.get(name);
    }

    Set<Long> oids() {
        return relations.keySet();
    }

    public boolean contains(long oid) {
        return relations.containsKey(oid);
    }

    boolean hasPrimaryKey(long table) {
        Relation relation = relations.get(table);
        return relation != null && relation.hasPrimaryKey;
    }

    public String label(long table) {
        return contains(table) ? relations.get(table).label : "(dropped)";
    }

    public List<Relation> all() {
        return new ArrayList<>(relations.values());
    }

    /** The relations that differ in a later catalog. One that was changed appears in both forms. */
    public List<Relation> differences(RelationCatalog later) {
        List<Relation> differing = all();
        differing.addAll(later.all());
        differing.removeIf(each -> each.equals(relations.get(each.oid)) && each.equals(later.relations.get(each.oid)));
        return differing;
    }
}
