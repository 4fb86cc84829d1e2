package dsqlsim.importer.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import dsqlsim.importer.schema.SqlIndex.IndexKind;
import dsqlsim.importer.schema.SqlTable.ForeignKey;
import dsqlsim.importer.schema.SqlTable.TableState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** The catalog that DDL builds. Its changes follow PostgreSQL's rules for names, dependent objects and partitions. */
public final class SqlSchema {
    public final Set<String> namespaces = new LinkedHashSet<>(List.of(QualifiedName.PUBLIC));
    final List<SqlRoutine> routines = new ArrayList<>();
    /** The base type of each domain, by the domain's unqualified name. */
    final Map<String, DeclaredType> domains = new LinkedHashMap<>();
    /** The default of each domain that has one, by the same name. */
    final Map<String, SqlTokens> domainDefaults = new LinkedHashMap<>();

    /** The unqualified names of the sequences that start again after their last value. */
    final Set<String> cyclingSequences = new LinkedHashSet<>();

    /** The search path of a new session. */
    public SearchPath defaultPath = SearchPath.DEFAULT;

    private final Map<QualifiedName, SqlTable> tables = new LinkedHashMap<>();
    private int nextPosition;

    /** Returns a snapshot of all entries, including views and tables that were only mentioned. */
    public List<SqlTable> tables() {
        return List.copyOf(tables.values());
    }

    /** Returns those of some tables that are still entries, in the order of {@link #tables}. */
    public List<SqlTable> tablesAmong(Set<SqlTable> some) {
        return some.stream()
                .filter(each -> each.equals(tables.get(each.name)))
                .sorted(Comparator.comparingInt(each -> each.position))
                .toList();
    }

    public int entryCount() {
        return tables.size();
    }

    /** Returns the base type of a domain, and any other type itself. A column of a domain declares no length. */
    public DeclaredType baseOf(DeclaredType type) {
        DeclaredType base = domains.get(type.name());
        return base == null ? type : new DeclaredType(type.item(), base.name(), 0, type.isArray() || base.isArray());
    }

    /** Returns the table or view that a name stands for, or null. */
    public SqlTable find(QualifiedName name, SearchPath path) {
        for (QualifiedName each : path.candidates(name)) {
            SqlTable table = tables.get(each);
            if (table != null && table.state != TableState.MENTIONED) {
                return table;
            }
        }
        return null;
    }

    /** Like {@link #find}, but adds an entry for a table that does not exist. */
    SqlTable mention(QualifiedName name, SearchPath path) {
        SqlTable table = find(name, path);
        return table != null ? table : entryToCreate(name, path);
    }

    /** Returns the entry that a CREATE of this name defines. It may exist already. */
    SqlTable entryToCreate(QualifiedName name, SearchPath path) {
        return tables.computeIfAbsent(nameToCreate(name, path), created -> new SqlTable(created, nextPosition++));
    }

    /** Returns the routine that a name stands for, and adds an entry if there is none. {@code parameters} is -1 for any number. */
    SqlRoutine routine(QualifiedName name, int parameters, SearchPath path) {
        for (QualifiedName candidate : path.candidates(name)) {
            for (SqlRoutine each : routines) {
                if (each.name.equals(candidate) && (parameters < 0 || each.parameters == parameters)) {
                    return each;
                }
            }
        }
        SqlRoutine added = new SqlRoutine(nameToCreate(name, path), parameters);
        routines.add(added);
        return added;
    }

    QualifiedName nameToCreate(QualifiedName name, SearchPath path) {
        String namespace = name.schema() != null
                ? name.schema()
                : path.schemas().stream()
                        .filter(namespaces::contains)
                        .findFirst()
                        .orElse(
                                path.schemas().isEmpty()
                                        ? QualifiedName.PUBLIC
                                        : path.schemas().get(0));
        return new QualifiedName(namespace, name.name());
    }

    /** Applies CYCLE or NO CYCLE among the options of a sequence. */
    void setCycling(String sequence, SqlTokens options) {
        if (options.contains("no cycle")) {
            cyclingSequences.remove(sequence);
        } else if (options.copy().until("owned").contains("cycle")) {
            cyclingSequences.add(sequence);
        }
    }

    /** Returns the name that PostgreSQL gives to the sequence of a serial or an identity. */
    static String sequenceOf(SqlTable table, String column) {
        return generatedName(table, List.of(column), "seq", _ -> false);
    }

    /** Returns the table of the index that a name stands for, or null. */
    SqlTable ownerOfIndex(QualifiedName name, SearchPath path) {
        for (QualifiedName each : path.candidates(name)) {
            for (SqlTable table : tables.values()) {
                if (table.index(each.name()) != null && table.name.schema().equals(each.schema())) {
                    return table;
                }
            }
        }
        return null;
    }

    /** Returns true if a table, view or index has a name. */
    boolean hasRelation(QualifiedName name) {
        return find(name, defaultPath) != null || ownerOfIndex(name, defaultPath) != null;
    }

    void rename(SqlTable table, QualifiedName name) {
        tables.remove(table.name);
        SqlTable replaced = tables.put(name, table);
        table.name = name;
        table.position = replaced == null ? nextPosition++ : replaced.position;
        if (replaced != null) {
            table.obstacles.putAll(replaced.obstacles);
        }
    }

    void drop(SqlTable table) {
        Set<SqlTable> dropped = new LinkedHashSet<>(table.withDescendants());
        dropped.forEach(each -> tables.remove(each.name));
        if (table.state == TableState.MENTIONED) {
            return;
        }
        for (SqlTable each : tables.values()) {
            each.children.remove(table);
            each.foreignKeys.removeIf(key -> dropped.contains(key.parent) || isAncestor(key.parent, table));
        }
    }

    private static boolean isAncestor(SqlTable ancestor, SqlTable partition) {
        return partition.partitionOf != null
                && (partition.partitionOf.equals(ancestor) || isAncestor(ancestor, partition.partitionOf));
    }

    void renameColumn(SqlTable table, String from, String to) {
        table.requireColumn(from);
        for (SqlTable each : table.withDescendants()) {
            each.renameColumn(from, to);
            referencesTo(each).forEach(key -> Collections.replaceAll(key.parentColumns, from, to));
        }
    }

    void dropColumn(SqlTable table, String column) {
        for (SqlTable each : table.withDescendants()) {
            each.columns.remove(column);
            each.types.remove(column);
            each.constantDefaults.remove(column);
            each.computedDefaults.remove(column);
            each.generatedColumns.remove(column);
            each.foreignKeys.removeIf(key -> key.columns.contains(column));
            for (SqlIndex index : List.copyOf(each.indexes)) {
                if (index.columns.contains(column) || index.otherColumns.contains(column)) {
                    dropIndex(each, index);
                }
            }
        }
    }

    public List<ForeignKey> referencesTo(SqlTable parent) {
        List<ForeignKey> keys = new ArrayList<>();
        for (SqlTable table : tables.values()) {
            table.foreignKeys.stream()
                    .filter(each -> each.parent.equals(parent))
                    .forEach(keys::add);
        }
        return keys;
    }

    /** Adds an index, and names it if necessary. Unless {@code only} is set, each partition gets a part of it. */
    void addIndex(SqlTable table, SqlIndex index, boolean only) {
        index.columns.forEach(table::requireColumn);
        if (index.name == null) {
            String namespace = table.name.schema();
            index.name = generatedName(
                    table,
                    index.kind == IndexKind.PRIMARY_KEY ? List.of() : index.nameParts,
                    index.kind.suffix,
                    name -> hasRelation(new QualifiedName(namespace, name))
                            || (index.isConstraint() && hasConstraint(namespace, name)));
        }
        table.indexes.add(index);
        if (!only) {
            table.partitions().forEach(each -> inherit(each, index));
        }
    }

    /** Makes an equal index of a partition a part of its parent's index, or else creates one. */
    private void inherit(SqlTable partition, SqlIndex index) {
        for (SqlIndex own : partition.indexes) {
            if (own.parent == null && own.indexesSameAs(index) && (own.isConstraint() || !index.isConstraint())) {
                own.parent = index;
                return;
            }
        }
        SqlIndex part = index.copy();
        part.parent = index;
        addIndex(partition, part, false);
    }

    /** Drops an index with its parts and the foreign keys that depend on it. */
    void dropIndex(SqlTable table, SqlIndex index) {
        table.indexes.remove(index);
        if (index.isKey()) {
            tables.values().forEach(each -> each.foreignKeys.removeIf(key -> index.equals(key.target)));
        }
        for (SqlTable partition : table.partitions()) {
            List.copyOf(partition.indexes).stream()
                    .filter(each -> index.equals(each.parent))
                    .forEach(each -> dropIndex(partition, each));
        }
    }

    void addForeignKey(SqlTable table, ForeignKey key) {
        key.columns.forEach(table::requireColumn);
        if (key.name == null) {
            key.name = generatedName(table, key.columns, "fkey", name -> hasConstraint(table.name.schema(), name));
        }
        table.foreignKeys.add(key);
        table.partitions().forEach(each -> inherit(each, key));
    }

    private void inherit(SqlTable partition, ForeignKey key) {
        for (ForeignKey own : partition.foreignKeys) {
            if (own.inheritedFrom == null
                    && own.columns.equals(key.columns)
                    && own.parent.equals(key.parent)
                    && own.parentColumns.equals(key.parentColumns)
                    && own.cascades == key.cascades) {
                own.inheritedFrom = key;
                return;
            }
        }
        ForeignKey part = new ForeignKey(key.item);
        part.name = partition.foreignKey(key.name) == null ? key.name : null;
        part.columns.addAll(key.columns);
        part.parent = key.parent;
        part.parentColumns.addAll(key.parentColumns);
        part.target = key.target;
        part.cascades = key.cascades;
        part.inheritedFrom = key;
        addForeignKey(partition, part);
    }

    void dropForeignKey(SqlTable table, ForeignKey key) {
        table.foreignKeys.remove(key);
        for (SqlTable partition : table.partitions()) {
            List.copyOf(partition.foreignKeys).stream()
                    .filter(each -> key.equals(each.inheritedFrom))
                    .forEach(each -> dropForeignKey(partition, each));
        }
    }

    void addChild(SqlTable parent, SqlTable child) {
        if (child.withDescendants().contains(parent) || parent.children.contains(child)) {
            throw new UnsupportedSql(child.name + " cannot become a child of " + parent.name, "check the schema");
        }
        parent.children.add(child);
    }

    void attach(SqlTable parent, SqlTable partition) {
        addChild(parent, partition);
        partition.partitionOf = parent;
        parent.indexes.forEach(each -> inherit(partition, each));
        parent.foreignKeys.forEach(each -> inherit(partition, each));
    }

    void detach(SqlTable parent, SqlTable partition) {
        parent.children.remove(partition);
        partition.partitionOf = null;
        partition.indexes.forEach(each -> each.parent = null);
        partition.foreignKeys.forEach(each -> each.inheritedFrom = null);
    }

    private boolean hasConstraint(String namespace, String name) {
        for (SqlTable table : tables.values()) {
            SqlIndex index = table.index(name);
            boolean named = table.foreignKey(name) != null
                    || table.otherConstraints.contains(name)
                    || (index != null && index.isConstraint());
            if (named && table.name.schema().equals(namespace)) {
                return true;
            }
        }
        return false;
    }

    /** Returns the name that PostgreSQL chooses: table, columns and suffix, shortened to fit and numbered until it is free. */
    private static String generatedName(SqlTable table, List<String> columns, String suffix, Predicate<String> taken) {
        String first = table.name.name();
        String second = String.join("_", columns);
        for (int number = 0; ; number++) {
            String end = "_" + suffix + (number == 0 ? "" : String.valueOf(number));
            int room = SqlTokens.NAME_BYTES_MAX - end.length() - (second.isEmpty() ? 0 : 1);
            int firstBytes = first.getBytes(UTF_8).length;
            int secondBytes = second.getBytes(UTF_8).length;
            while (firstBytes + secondBytes > room) {
                if (firstBytes > secondBytes) {
                    firstBytes--;
                } else {
                    secondBytes--;
                }
            }
            String name = SqlTokens.truncated(first, firstBytes)
                    + (second.isEmpty() ? "" : "_" + SqlTokens.truncated(second, secondBytes))
                    + end;
            if (!taken.test(name)) {
                return name;
            }
        }
    }
}
