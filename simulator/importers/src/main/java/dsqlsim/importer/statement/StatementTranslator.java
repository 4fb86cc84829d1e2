package dsqlsim.importer.statement;

import static dsqlsim.importer.schema.UnsupportedSql.WRITE_STEPS;

import dsqlsim.expression.Expression.Literal;
import dsqlsim.importer.schema.NewValues;
import dsqlsim.importer.schema.SourceItem;
import dsqlsim.importer.schema.SqlLiterals;
import dsqlsim.importer.schema.SqlParser;
import dsqlsim.importer.schema.SqlTable;
import dsqlsim.importer.schema.SqlTable.UniqueKey;
import dsqlsim.importer.schema.SqlTokens;
import dsqlsim.importer.schema.UnsupportedSql;
import dsqlsim.importer.statement.RowAccess.KeySpan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import net.sf.jsqlparser.expression.Expression;
import net.sf.jsqlparser.expression.Function;
import net.sf.jsqlparser.expression.operators.conditional.AndExpression;
import net.sf.jsqlparser.expression.operators.relational.EqualsTo;
import net.sf.jsqlparser.expression.operators.relational.ExpressionList;
import net.sf.jsqlparser.expression.operators.relational.InExpression;
import net.sf.jsqlparser.schema.Column;
import net.sf.jsqlparser.schema.Table;
import net.sf.jsqlparser.statement.Statement;
import net.sf.jsqlparser.statement.delete.Delete;
import net.sf.jsqlparser.statement.insert.Insert;
import net.sf.jsqlparser.statement.select.AllColumns;
import net.sf.jsqlparser.statement.select.FromItem;
import net.sf.jsqlparser.statement.select.Join;
import net.sf.jsqlparser.statement.select.PlainSelect;
import net.sf.jsqlparser.statement.select.Select;
import net.sf.jsqlparser.statement.select.SelectItem;
import net.sf.jsqlparser.statement.update.Update;

/** Finds the rows that one SELECT, UPDATE, DELETE or INSERT touches. */
public final class StatementTranslator {
    private static final String UNKNOWN_READ = "only rows with known keys are read";
    /** The name of the key column of a table that counts as one row. */
    private static final String ALL_ROWS = "all rows";

    private static final String ASSUMED_TRUE = "conditions besides the key are assumed to be true";

    private final ScriptSession session;
    private final ScriptVariables variables;
    private final SourceItem item;
    private final List<String> tokens;
    private final RowWrites writes;
    private List<SelectItem<?>> output;
    /** The rows that the result describes; null if they are not known. */
    private RowAccess subject;
    /** The key columns whose values an INSERT generates. */
    private Set<String> generated = Set.of();

    public StatementTranslator(ScriptSession session, ScriptVariables variables, SourceItem item) {
        this.session = session;
        this.variables = variables;
        this.item = item;
        writes = new RowWrites(session, variables, item);
        tokens = SqlTokens.of(item.sql).rest();
    }

    /** Returns the accesses in the order of execution. An empty list is a round trip that touches no known row. */
    public List<RowAccess> translate() {
        if (!List.of("select", "with", "(", "values", "update", "delete", "insert")
                .contains(tokens.get(0))) {
            throw new UnsupportedSql(
                    SqlLiterals.hidden(item.text).split(" ", 2)[0] + " is not supported in a script", WRITE_STEPS);
        }
        rejectHiddenEffects();
        Statement statement = SqlParser.parse(item.sql, variables);
        item.exact();
        if (statement instanceof Select select) {
            select(select);
        } else if (statement instanceof Update update) {
            update(update);
        } else if (statement instanceof Delete delete) {
            delete(delete);
        } else if (statement instanceof Insert insert) {
            output = insert.getReturningClause();
            InsertTranslator rows = new InsertTranslator(writes, item);
            rows.translate(insert);
            List<RowAccess> written = writes.accesses.stream()
                    .filter(each -> !each.verb().equals(RowAccess.REFERENCES))
                    .toList();
            subject = written.size() == 1 ? written.get(0) : null;
            generated = rows.generated;
        } else {
            throw new UnsupportedSql("this kind of statement is not supported", WRITE_STEPS);
        }
        if (tokens.lastIndexOf("select") > 0) {
            item.approximated("the rows that a subquery reads are omitted");
        }
        writes.accesses.addAll(writes.triggers.accesses);
        return writes.accesses;
    }

    /** Assigns the result columns to variables, as {@code \gset} does. {@code condition} is null outside {@code \if}. */
    public void assignResult(String prefix, SourceItem query, dsqlsim.expression.Expression condition) {
        if (output == null) {
            variables.setByUnnamedQuery(query);
            return;
        }
        ReturnedKeys keys = new ReturnedKeys(subject, generated, query);
        for (SelectItem<?> each : output) {
            Expression value = SqlValues.withoutCasts(each.getExpression());
            String alias = each.getAlias() == null
                    ? null
                    : SqlTokens.identifier(each.getAlias().getName());
            if (value instanceof Column column) {
                String name = SqlTokens.identifier(column.getColumnName());
                variables.setByQuery(prefix + (alias == null ? name : alias), query, keys.of(name), condition);
            } else if (value instanceof Function function
                    && (function.getName().matches("(?i)currval|lastval")
                            || new NewValues(session.tables.schema).includes(SqlTokens.of(function.toString())))) {
                String name = alias == null ? SqlTokens.identifier(function.getName()) : alias;
                variables.setByQuery(prefix + name, query, keys.newKey(), condition);
            } else if (alias != null) {
                variables.setByQuery(prefix + alias, query, null, condition);
            } else if (value instanceof AllColumns && subject != null && !subject.table().hasUnknownColumns) {
                subject.table()
                        .columns
                        .forEach(name -> variables.setByQuery(prefix + name, query, keys.of(name), condition));
            } else {
                variables.setByUnnamedQuery(query);
            }
        }
    }

    /** Rejects writes and locks anywhere but at the top level of the statement. */
    private void rejectHiddenEffects() {
        SqlTokens all = SqlTokens.of(item.sql);
        for (String option : List.of("skip locked", "nowait", "for share", "for no key update", "current of")) {
            if (all.contains(option)) {
                throw new UnsupportedSql(
                        option.toUpperCase(Locale.ROOT) + " is not modelled",
                        "use 'lock' or 'references' on a drawn key");
            }
        }
        int depth = 0;
        for (int i = 1; i < tokens.size(); i++) {
            String token = tokens.get(i);
            depth += token.equals("(") ? 1 : token.equals(")") ? -1 : 0;
            boolean locks = token.equals("for")
                    && i + 1 < tokens.size()
                    && List.of("update", "key").contains(tokens.get(i + 1));
            boolean modifies = List.of("insert", "update", "delete", "merge").contains(token)
                    && !List.of("for", "do").contains(tokens.get(i - 1));
            if (modifies || locks && (depth > 0 || !tokens.get(0).equals("select"))) {
                throw new UnsupportedSql(
                        "a write or lock inside another statement is not supported",
                        "check for a missing semicolon, or split it into separate statements");
            }
        }
    }

    private void select(Select select) {
        SqlTokens all = SqlTokens.of(item.sql);
        String verb = all.contains("for update")
                ? RowAccess.LOCK
                : all.contains("for key share") ? RowAccess.REFERENCES : RowAccess.READ;
        if (all.contains("into")) {
            throw new UnsupportedSql("SELECT INTO creates a table", "remove it");
        }
        PlainSelect plain = select instanceof PlainSelect each && each.getWithItemsList() == null ? each : null;
        output = plain == null ? null : plain.getSelectItems();
        if (verb.equals(RowAccess.READ)) {
            read(plain);
            return;
        }
        if (plain == null || plain.getJoins() != null || !(plain.getFromItem() instanceof Table table)) {
            throw new UnsupportedSql(
                    "a locking read of a join or subquery is not supported",
                    "lock each table in a statement of its own");
        }
        RowAccess access = byKey(verb, table, listOf(plain.getWhere()));
        if (!access.isSingleRow()
                && (plain.getLimit() != null || plain.getFetch() != null || plain.getOffset() != null)) {
            throw new UnsupportedSql("LIMIT makes the locked rows depend on the data", "lock a drawn key");
        }
        if (!access.isSingleRow() && all.contains("desc")) {
            item.approximated("rows are locked in ascending key order");
        }
    }

    private void read(PlainSelect select) {
        if (select == null) {
            item.approximated(UNKNOWN_READ);
            return;
        }
        List<FromItem> sources =
                new ArrayList<>(Stream.ofNullable(select.getFromItem()).toList());
        List<Expression> conditions =
                new ArrayList<>(Stream.ofNullable(select.getWhere()).toList());
        for (Join join : select.getJoins() == null ? List.<Join>of() : select.getJoins()) {
            sources.add(join.getFromItem());
            conditions.addAll(join.getOnExpressions());
        }
        for (FromItem source : sources) {
            if (!(source instanceof Table table) || session.isView(table)) {
                item.approximated(UNKNOWN_READ);
                continue;
            }
            KeyConditions known = conditions(table, conditions);
            boolean paged = sources.size() == 1
                    && RowPage.of(select).filter(known::addPage).isPresent();
            if (paged && select.getOrderByElements() == null) {
                item.approximated("LIMIT without ORDER BY is assumed to read the rows next to the bound");
            }
            Optional<UnsupportedSql> obstacle = known.obstacle();
            if (obstacle.isPresent() && obstacle.get().query != null) {
                throw obstacle.get();
            }
            Optional<UniqueKey> key = known.bestKey().filter(each -> obstacle.isEmpty());
            if (key.isEmpty() || sources.size() > 1) {
                item.approximated(UNKNOWN_READ);
            }
            if (key.isPresent()) {
                RowAccess access = known.access(RowAccess.READ, key.get());
                if (!access.findsOnlyNewRows()) {
                    writes.accesses.add(access);
                }
                if (sources.size() == 1) {
                    subject = access;
                    if (known.filtersFurther(key.get())
                            || (select.getLimit() != null && !paged && !access.isSingleRow())) {
                        item.approximated(ASSUMED_TRUE);
                    }
                }
            }
        }
    }

    private void update(Update update) {
        output = update.getReturningClause();
        if ((update.getFromItem() != null && !session.tables.omitsSideEffects) || update.getStartJoins() != null) {
            throw new UnsupportedSql("UPDATE with FROM is not supported", "update each row by its key");
        }
        SqlTable table = writes.written(update.getTable(), "update");
        Map<String, Expression> assigned = writes.assignments(table, update.getUpdateSets());
        RowAccess access = update.getFromItem() == null
                ? byKey(RowAccess.UPDATE, update.getTable(), listOf(update.getWhere()))
                : byJoin(
                        RowAccess.UPDATE,
                        update.getTable(),
                        new JoinConditions(List.of(update.getFromItem()), update.getJoins(), update.getWhere()));
        writes.addReferences(table, assigned, access.values());
        writes.triggers.updated(table, equalities(update.getTable(), update.getWhere()), assigned);
    }

    private void delete(Delete delete) {
        output = delete.getReturningClause();
        boolean joins = SqlTokens.of(item.sql).contains("using") || delete.getJoins() != null;
        if (joins && !session.tables.omitsSideEffects) {
            throw new UnsupportedSql("DELETE with USING is not supported", "delete each row by its key");
        }
        SqlTable table = writes.written(delete.getTable(), "delete");
        if (joins && delete.getUsingFromItemList() != null) {
            byJoin(
                    RowAccess.DELETE,
                    delete.getTable(),
                    new JoinConditions(delete.getUsingFromItemList(), delete.getJoins(), delete.getWhere()));
        } else {
            byKey(RowAccess.DELETE, delete.getTable(), listOf(delete.getWhere()));
        }
        writes.triggers.deleted(table, equalities(delete.getTable(), delete.getWhere()));
    }

    /** Returns the value that a condition requires of each column. */
    private Map<String, Expression> equalities(Table written, Expression where) {
        Map<String, Expression> values = new LinkedHashMap<>();
        Expression condition = SqlValues.bare(where);
        if (condition instanceof AndExpression and) {
            values.putAll(equalities(written, and.getLeftExpression()));
            values.putAll(equalities(written, and.getRightExpression()));
        } else if (condition instanceof EqualsTo equals) {
            values.put(columnOf(equals.getLeftExpression(), written), equals.getRightExpression());
        } else if (condition instanceof InExpression in
                && !in.isNot()
                && in.getRightExpression() instanceof ExpressionList<?> list
                && list.size() == 1) {
            values.put(columnOf(in.getLeftExpression(), written), list.get(0));
        }
        values.remove(null);
        return values;
    }

    private static List<Expression> listOf(Expression where) {
        return Stream.ofNullable(where).toList();
    }

    /** Adds the access of a logged write with FROM or USING. */
    private RowAccess byJoin(String verb, Table written, JoinConditions join) {
        if (join.sources.stream().anyMatch(Table.class::isInstance)) {
            item.approximated("the rows that it joins are assumed to exist, and are not read");
            item.mayMatchNoRow = true;
        }
        boolean dependsOnData = join.links.stream()
                .flatMap(each -> SqlValues.columns(each).stream())
                .anyMatch(each -> columnOf(each, written) != null);
        if (!join.conditions.isEmpty()
                && (!dependsOnData
                        || conditions(written, join.conditions).wholeKey().isPresent())) {
            return byKey(verb, written, join.conditions);
        }
        for (FromItem source : join.sources) {
            if (source instanceof Table other && !session.isView(other)) {
                KeyConditions known = conditions(other, join.conditions);
                if (known.wholeKey().isPresent()) {
                    return byJoinedRow(
                            written, other, known.access(verb, known.wholeKey().get()), join.links);
                }
            }
        }
        throw new UnsupportedSql("the log does not show which rows its join finds", WRITE_STEPS);
    }

    /** Adds the access of a write whose rows belong to a known row of another table. The key of that row stands for them. */
    private RowAccess byJoinedRow(Table written, Table other, RowAccess row, List<EqualsTo> links) {
        SqlTable table = session.table(written, item);
        item.findsUnknownRows = true;
        String assumption = "the rows that it finds through one row of " + row.table().name + " count as one row";
        if (links.stream()
                .anyMatch(link -> joinsUniquely(link.getLeftExpression(), other, link.getRightExpression(), written)
                        || joinsUniquely(link.getRightExpression(), other, link.getLeftExpression(), written))) {
            item.approximated(assumption);
        } else {
            item.approximatedWithFewerConflicts(assumption + ", and the log does not show which of them are the same");
        }
        Map<String, List<KeySpan>> values = new LinkedHashMap<>();
        row.key()
                .columns()
                .forEach(each ->
                        values.put(row.table().name + "." + each, row.values().get(each)));
        subject = new RowAccess(row.verb(), table, new UniqueKey(List.copyOf(values.keySet())), values);
        writes.accesses.add(subject);
        return subject;
    }

    /** Returns true if a link joins a unique column of one table with the written table. Different rows then find different rows. */
    private boolean joinsUniquely(Expression side, Table table, Expression otherSide, Table written) {
        String column = columnOf(side, table);
        return column != null
                && session.table(table, item).keyIndex(List.of(column)) != null
                && columnOf(otherSide, written) != null;
    }

    /** Returns the name of a column of a table; null for any other expression. */
    private String columnOf(Expression expression, Table table) {
        if (!(SqlValues.withoutCasts(expression) instanceof Column column)
                || !SqlValues.mayBelongTo(column, alias(table))) {
            return null;
        }
        String name = SqlTokens.identifier(column.getColumnName());
        return session.table(table, item).columns.contains(name) ? name : null;
    }

    /** Adds the access of a write or a lock, whose rows must be known. */
    private RowAccess byKey(String verb, Table written, List<Expression> where) {
        KeyConditions known = conditions(written, where);
        Optional<UnsupportedSql> obstacle = known.obstacle();
        if (obstacle.isPresent()) {
            throw obstacle.get();
        }
        SqlTable table = session.table(written, item);
        boolean byExpression = session.tables.omitsSideEffects
                && known.wholeKey().isEmpty()
                && !conditions(written, where, true).equatedExpressions().isEmpty();
        if (known.bestKey().isEmpty() || byExpression) {
            return withoutKey(verb, written, where);
        }
        UniqueKey key = known.bestKey().get();
        if (known.filtersFurther(key)) {
            item.approximated(ASSUMED_TRUE);
            item.mayMatchNoRow = true;
        }
        RowAccess access = known.access(verb, key);
        subject = access;
        if (!access.findsOnlyNewRows()) {
            session.tables.findBy(table, key);
            writes.accesses.add(access);
        } else if (!session.inserted.contains(table)
                && (verb.equals(RowAccess.UPDATE) || verb.equals(RowAccess.DELETE))) {
            item.approximated("a write to a row that the script has created counts as the insert of a new row");
            writes.accesses.add(new RowAccess(RowAccess.INSERT, table, null, Map.of()));
        }
        return access;
    }

    /**
     * Adds the access of a write or a lock that names no key. A log shows how often the values of its condition collide, so the rows that
     * it finds can count as one. A script has no such evidence.
     */
    private RowAccess withoutKey(String verb, Table written, List<Expression> where) {
        SqlTable table = session.table(written, item);
        KeyConditions known = conditions(written, where, true);
        List<String> columns = known.equatedColumns();
        if (!session.tables.omitsSideEffects || (!where.isEmpty() && columns.isEmpty())) {
            throw new UnsupportedSql(
                    "the statement does not find rows of " + table.name + " by a primary or unique key",
                    "write a step that names their keys");
        }
        item.findsUnknownRows = true;
        item.mayMatchNoRow = !where.isEmpty();
        if (where.isEmpty()) {
            item.approximated("it has no condition, so its table counts as one row");
            KeySpan only = new KeySpan(new Literal(1, 0), null, 1, 1, 1, null);
            subject = new RowAccess(verb, table, new UniqueKey(List.of(ALL_ROWS)), Map.of(ALL_ROWS, List.of(only)));
        } else {
            item.approximated("it names no key, so the rows that its values find count as one row");
            subject = known.access(verb, new UniqueKey(columns));
        }
        writes.accesses.add(subject);
        return subject;
    }

    private KeyConditions conditions(Table table, List<Expression> conditions) {
        return conditions(table, conditions, false);
    }

    private KeyConditions conditions(Table table, List<Expression> conditions, boolean takesAnyColumn) {
        SqlTable found = session.table(table, item);
        return new KeyConditions(
                found, session.tables.lookupKey(found), alias(table), variables, item, conditions, takesAnyColumn);
    }

    private static String alias(Table table) {
        return SqlTokens.identifier(
                table.getAlias() == null ? table.getName() : table.getAlias().getName());
    }
}
