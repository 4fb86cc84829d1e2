package dsqlsim.importer.schema;

import dsqlsim.importer.schema.SqlIndex.IndexKind;
import dsqlsim.importer.schema.SqlTable.ForeignKey;
import dsqlsim.importer.schema.SqlTable.TableState;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Reads the columns, constraints and indexes that one statement adds to a table. {@link #finish} creates them in PostgreSQL's order. */
final class TableDefinition {
    static final String KEYS_BY_HAND = "state the table's keys with a plain CREATE TABLE";

    private static final Set<String> CONSTRAINTS = Set.of("constraint", "primary", "unique", "foreign", "check", "not");
    private static final Set<String> AFTER_DEFAULT =
            SqlParser.words("constraint primary unique references check not null generated collate");

    private final SqlSchema schema;
    private final SearchPath path;
    private final SourceItem item;
    private final SqlTable table;
    private final List<SqlIndex> indexes = new ArrayList<>();
    /** The indexes that LIKE copies, which are created after the others. */
    private final List<SqlIndex> copies = new ArrayList<>();

    private final List<ForeignKey> foreignKeys = new ArrayList<>();

    TableDefinition(SqlSchema schema, SearchPath path, SourceItem item, SqlTable table) {
        this.schema = schema;
        this.path = path;
        this.item = item;
        this.table = table;
    }

    /** Reads what follows the name in CREATE TABLE. */
    void create(SqlTokens sql) {
        if (sql.accept("partition of")) {
            SqlTable parent = source(sql);
            table.copyColumns(parent, true);
            schema.attach(parent, table);
        } else if (sql.accept("of") || sql.copy().skipPast("as")) {
            table.hasUnknownColumns = true;
            if (sql.copy().skipPast("as")) {
                return;
            }
            sql.qualifiedName();
        } else if (!sql.peek().equals("(")) {
            throw new UnsupportedSql(
                    "expected a list of columns but found '" + SqlLiterals.hidden(sql.peek()) + "'", KEYS_BY_HAND);
        }
        List<SqlTokens> elements = sql.peek().equals("(") ? sql.group() : List.of();
        if (sql.accept("inherits")) {
            for (SqlTokens each : sql.group()) {
                SqlTable parent = source(each);
                table.copyColumns(parent, true);
                schema.addChild(parent, table);
                parent.assumptions.put(
                        item, "statements on " + parent.name + " are assumed to touch no rows of " + table.name);
            }
        }
        for (SqlTokens each : elements) {
            if (each.accept("like")) {
                like(each);
            } else if (isConstraint(each)) {
                constraint(each);
            } else {
                column(each);
            }
        }
        finish(false);
    }

    private SqlTable source(SqlTokens sql) {
        QualifiedName name = sql.qualifiedName();
        table.state = TableState.MENTIONED; // The new table must not hide one of the same name in a later schema.
        SqlTable source = schema.find(name, path);
        table.state = TableState.CREATED;
        if (source == null) {
            throw new UnsupportedSql("table " + name + " is not defined", "add its CREATE TABLE before this one");
        }
        table.obstacles.putAll(source.obstacles);
        return source;
    }

    private void like(SqlTokens sql) {
        SqlTable source = source(sql);
        table.copyColumns(source, includes(sql, "defaults"));
        if (includes(sql, "constraints")) {
            table.otherConstraints.addAll(source.otherConstraints);
        }
        if (includes(sql, "indexes")) {
            source.indexes.forEach(each -> copies.add(each.copy()));
        }
    }

    private static boolean includes(SqlTokens options, String option) {
        List<String> words = options.rest();
        int last = Math.max(words.lastIndexOf("all"), words.lastIndexOf(option));
        return last > 0 && words.get(last - 1).equals("including");
    }

    static boolean isConstraint(SqlTokens sql) {
        return CONSTRAINTS.contains(sql.peek()) || sql.copy().acceptAny(List.of("exclude using", "exclude ("));
    }

    /** Reads a column with its constraints. The table's children get the column too. */
    void column(SqlTokens sql) {
        String column = sql.name();
        for (SqlTable each : table.withDescendants()) {
            if (!each.columns.contains(column)) {
                each.columns.add(column);
            }
        }
        if (!table.types.containsKey(column) && !table.hasUnknownColumns) {
            DeclaredType type = DeclaredType.read(item, sql);
            setType(table, column, type);
            if (schema.domainDefaults.containsKey(type.name())) {
                setDefault(table, column, schema.domainDefaults.get(type.name()));
            }
        }
        String name = null;
        while (!sql.atEnd()) {
            if (sql.accept("constraint")) {
                name = sql.name();
                continue;
            }
            if (sql.accept("primary key")) {
                key(IndexKind.PRIMARY_KEY, name, List.of(column), sql);
            } else if (sql.accept("unique")) {
                key(IndexKind.UNIQUE_CONSTRAINT, name, List.of(column), sql);
            } else if (sql.accept("references")) {
                foreignKey(name, List.of(column), sql);
            } else if (name != null) {
                table.otherConstraints.add(name);
            } else if (sql.accept("generated by default")) {
                setDefault(table, column, SqlTokens.of(""));
            } else if (sql.accept("as identity")) {
                if (sql.peek().equals("(")) {
                    sql.group().forEach(options -> setCycling(schema, table, column, options));
                }
            } else if (sql.accept("default")) {
                setDefault(table, column, sql);
            } else if (sql.accept("stored")) {
                table.generatedColumns.add(column);
            } else {
                sql.skip();
            }
            name = null;
        }
    }

    /** Applies the options of an identity. One that cycles gets a default, which follows a rename of its table or column. */
    static void setCycling(SqlSchema schema, SqlTable table, String column, SqlTokens options) {
        String sequence = SqlSchema.sequenceOf(table, column);
        schema.setCycling(sequence, options);
        if (options.contains("cycle")) {
            setDefault(
                    table,
                    column,
                    SqlTokens.of("nextval('\"" + sequence.replace("'", "''").replace("\"", "\"\"") + "\"')"));
        }
    }

    static void setType(SqlTable table, String column, DeclaredType type) {
        table.withDescendants().forEach(each -> each.types.put(column, type));
    }

    /** Records the default that comes next, and consumes nothing. Without tokens, it removes the default. */
    static void setDefault(SqlTable table, String column, SqlTokens sql) {
        SqlTokens value = sql.copy().expressionBefore(AFTER_DEFAULT);
        List<String> tokens = value.rest();
        boolean constant = (value.peek().matches("\\d{1,18}") || SqlTokens.isString(value.peek()))
                && (tokens.size() == 1 || (tokens.get(1).equals("::") && !value.contains("| |")));
        for (SqlTable each : table.withDescendants()) {
            each.constantDefaults.remove(column);
            each.computedDefaults.remove(column);
            if (constant) {
                each.constantDefaults.put(column, value.peek());
            } else if (!value.atEnd()) {
                each.computedDefaults.put(column, value);
            }
        }
    }

    void constraint(SqlTokens sql) {
        String name = sql.accept("constraint") ? sql.name() : null;
        boolean primary = sql.accept("primary key");
        if (primary || sql.accept("unique")) {
            IndexKind kind = primary ? IndexKind.PRIMARY_KEY : IndexKind.UNIQUE_CONSTRAINT;
            sql.acceptAny(List.of("nulls distinct", "nulls not distinct"));
            if (sql.accept("using index")) {
                adoptIndex(kind, name, sql.name());
            } else if (sql.contains("without overlaps")) {
                indexes.add(index(IndexKind.EXCLUSION, name, sql));
            } else {
                key(kind, name, sql.columnList(), sql);
            }
        } else if (sql.accept("foreign key")) {
            List<String> columns = sql.columnList();
            sql.expect("references");
            foreignKey(name, columns, sql);
        } else if (sql.accept("exclude")) {
            indexes.add(index(IndexKind.EXCLUSION, name, sql));
        } else if (!sql.acceptAny(List.of("check", "not null"))) {
            throw new UnsupportedSql(
                    "the constraint " + SqlLiterals.hidden(sql.peek()) + " is not known", "check the syntax");
        } else if (name != null) {
            table.withDescendants().forEach(each -> each.otherConstraints.add(name));
        }
    }

    private void adoptIndex(IndexKind kind, String name, String indexName) {
        SqlIndex index = table.index(indexName);
        if (index == null) {
            throw new UnsupportedSql("table " + table.name + " has no index " + indexName, KEYS_BY_HAND);
        }
        index.kind = kind;
        index.name = name == null ? indexName : name;
    }

    private void key(IndexKind kind, String name, List<String> columns, SqlTokens sql) {
        SqlIndex index = new SqlIndex(item, kind, name);
        index.columns.addAll(columns);
        index.nameParts.addAll(columns);
        include(index, sql);
        indexes.add(kind == IndexKind.PRIMARY_KEY ? 0 : indexes.size(), index);
    }

    private static void include(SqlIndex index, SqlTokens sql) {
        if (sql.accept("include")) {
            for (String column : sql.columnList()) {
                index.otherColumns.add(column);
                addNamePart(index, column);
            }
        }
    }

    /** Reads an index from its optional USING to its end. */
    SqlIndex index(IndexKind kind, String name, SqlTokens sql) {
        SqlIndex index = new SqlIndex(item, kind, name);
        if (sql.accept("using")) {
            index.isOrdered = sql.name().startsWith("btree");
        }
        for (SqlTokens part : sql.group()) {
            SqlTokens whole = part.copy();
            SqlTokens inner = part;
            while (inner.peek().equals("(")) {
                inner = inner.group().stream().findFirst().orElse(SqlTokens.of(""));
            }
            String first = inner.peek().matches("[\\d'-].*")
                    ? "expr"
                    : inner.qualifiedName().name();
            boolean call = inner.peek().equals("(");
            if (!call && (inner.equals(part) || inner.atEnd())) {
                index.columns.add(first);
                addNamePart(index, first);
            } else {
                dependsOn(index, whole);
                index.expressions.add(DeclaredType.ofExpression(item, whole));
                if (call) {
                    inner.skip();
                }
                addNamePart(
                        index,
                        inner.equals(part) || inner.atEnd() || inner.peek().equals("::") ? first : "expr");
            }
        }
        include(index, sql);
        if (sql.skipPast("where")) {
            dependsOn(index, sql);
        }
        return index;
    }

    private void dependsOn(SqlIndex index, SqlTokens expression) {
        index.computed = true;
        List<String> tokens = expression.rest();
        for (int i = 0; i < tokens.size(); i++) {
            String name = SqlTokens.identifier(tokens.get(i));
            boolean typeOrFunction = (i > 0 && tokens.get(i - 1).equals("::"))
                    || (i + 1 < tokens.size() && tokens.get(i + 1).equals("("));
            if (!typeOrFunction && table.columns.contains(name)) {
                index.otherColumns.add(name);
            }
        }
    }

    private static void addNamePart(SqlIndex index, String wanted) {
        String part = wanted;
        for (int number = 1; index.nameParts.contains(part); number++) {
            part = wanted + number;
        }
        index.nameParts.add(part);
    }

    private void foreignKey(String name, List<String> columns, SqlTokens sql) {
        ForeignKey key = new ForeignKey(item);
        key.name = name;
        key.columns.addAll(columns);
        key.parent = schema.mention(sql.qualifiedName(), path);
        if (sql.peek().equals("(")) {
            key.parentColumns.addAll(sql.columnList());
            if (key.parentColumns.size() != columns.size()) {
                throw new UnsupportedSql("a foreign key has more or fewer columns than its target", "check the schema");
            }
        }
        sql.acceptAny(List.of("match full", "match partial", "match simple"));
        while (sql.accept("on")) {
            boolean delete = sql.next().equals("delete");
            boolean cascades = sql.acceptAny(List.of("cascade", "set null", "set default"));
            key.cascades |= delete && cascades;
            sql.acceptAny(List.of("restrict", "no action"));
            if (sql.peek().equals("(")) {
                sql.skip();
            }
        }
        if (!sql.contains("not enforced")) {
            foreignKeys.add(key);
        } else if (name != null) {
            table.otherConstraints.add(name);
        }
    }

    /** Creates the indexes, the primary key first, and then the foreign keys. With {@code only}, partitions get no indexes. */
    void finish(boolean only) {
        List<SqlIndex> distinct = new ArrayList<>();
        for (SqlIndex index : indexes) {
            SqlIndex equal = distinct.stream()
                    .filter(each -> each.isKey() && each.indexesSameAs(index))
                    .findFirst()
                    .orElse(null);
            if (equal == null) {
                distinct.add(index);
            } else if (equal.name == null) {
                equal.name = index.name;
            }
        }
        distinct.addAll(copies);
        distinct.forEach(each -> schema.addIndex(table, each, only));
        for (ForeignKey key : foreignKeys) {
            key.target = key.parent.keyIndex(key.parentColumns);
            if (key.parentColumns.isEmpty() && key.target != null) {
                key.parentColumns.addAll(key.target.columns);
            }
            schema.addForeignKey(table, key);
        }
    }
}
