package dsqlsim.importer.schema;

import static dsqlsim.importer.schema.ObjectChanges.OTHER_OBJECTS;
import static dsqlsim.importer.schema.ObjectChanges.ROUTINES;
import static dsqlsim.importer.schema.TableDefinition.KEYS_BY_HAND;

import dsqlsim.importer.schema.SqlIndex.IndexKind;
import dsqlsim.importer.schema.SqlTable.SqlTrigger;
import dsqlsim.importer.schema.SqlTable.TableState;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Applies the statements of one file to a schema, in order and as one session. It reads migrations, the output of pg_dump and DSQL's
 * own forms. A statement that it cannot apply is recorded with the tables that it concerns, and is refused only if the workload uses one.
 *
 * <p>It works on tokens. JSqlParser rejects several of these forms, and returns column constraints only as a list of words.
 */
public final class SchemaReader {
    private static final List<String> IRRELEVANT = phrases(
            "grant, revoke, aws iam, comment on, security label, set, reset, show, analyze, analyse, vacuum, checkpoint, cluster, reindex, refresh, lock, savepoint, release, notify, discard, reassign, load, explain");
    private static final List<String> LOADS =
            phrases("insert into, copy, truncate, update, delete from, merge into, with");
    private static final List<String> EVENTS = phrases("insert, update, delete");
    private static final List<String> RELATIONS = phrases("table, view, materialized view, foreign table");
    private static final List<String> HARMLESS_CALLS = phrases("setval, nextval, set_config, wait_for_job");
    private static final String PSQL_COMMANDS =
            "\\\\(c|connect|(un)?restrict|q?echo|warn|timing|(un|p)?set|encoding|(?i:copy)|[atxg]|d[a-zA-Z]*\\+?|l|conninfo)";

    private final SqlSchema schema;
    /** The names in the statements since BEGIN; null outside a transaction. */
    private Set<String> namesInTransaction;

    private SearchPath path;
    /** The path that applies again after COMMIT. */
    private SearchPath sessionPath;

    private SourceItem item;
    /** The only table that the current statement concerns; null until that is known. */
    private SqlTable subject;

    private SchemaReader(SqlSchema schema) {
        this.schema = schema;
        path = schema.defaultPath;
        sessionPath = path;
    }

    static List<String> phrases(String list) {
        return List.of(list.split(", ", -1));
    }

    public static void read(SqlSchema schema, List<SourceItem> items) {
        read(schema, items, item -> {});
    }

    /** Reads one file. {@code beforeItem} sees the schema as it is before each item. */
    public static void read(SqlSchema schema, List<SourceItem> items, Consumer<SourceItem> beforeItem) {
        SchemaReader reader = new SchemaReader(schema);
        for (SourceItem each : items) {
            beforeItem.accept(each);
            if (!each.isUnsupported()) {
                reader.read(each);
            }
        }
        reader.dropNamespace(QualifiedName.TEMPORARY);
    }

    private void read(SourceItem next) {
        item = next;
        if (item.isMetaCommand()) {
            metaCommand(item.text.split(" ", 2)[0]);
            return;
        }
        SqlTokens sql = SqlTokens.of(item.sql);
        if (sql.copy().acceptAny(LOADS)) {
            item.irrelevant("simulated rows have no values");
        } else {
            apply(sql);
            item.irrelevantUnlessExplained("does not affect conflicts");
        }
    }

    private void metaCommand(String command) {
        if (!command.matches(PSQL_COMMANDS)) {
            item.unsupported("the psql command " + SqlLiterals.hidden(command)
                    + " is not supported; pass each SQL file with its own --schema");
            return;
        }
        if (command.equals("\\c") || command.equals("\\connect")) {
            path = schema.defaultPath;
            sessionPath = path;
        }
        item.irrelevant("a psql command that defines no key");
    }

    private void apply(SqlTokens sql) {
        SqlTokens whole = sql.copy();
        subject = null;
        try {
            statement(sql);
        } catch (UnsupportedSql e) {
            obstacle(subject != null ? List.of(subject) : tablesNamed(RoutineBody.names(whole)), e.getMessage());
        }
        if (subject != null) {
            item.tables.add(subject);
        }
    }

    private void obstacle(List<SqlTable> tables, String reason) {
        tables.forEach(each -> each.obstacles.put(item, reason));
        item.irrelevant("it was not applied, and concerns no table that the workload uses");
    }

    /** Returns the tables that have one of some names, or an index with one. */
    private List<SqlTable> tablesNamed(Set<String> names) {
        return schema.tables().stream()
                .filter(table -> names.contains(table.name.name())
                        || table.indexes.stream().anyMatch(each -> names.contains(each.name)))
                .toList();
    }

    private void statement(SqlTokens sql) {
        if (List.of("create", "alter", "drop").contains(sql.peek())) {
            definition(sql);
        } else if (sql.accept("do")) {
            block(RoutineBody.of(sql));
        } else if (sql.accept("select") || sql.accept("call")) {
            query(sql);
        } else if (!sessionCommand(sql) && !sql.acceptAny(IRRELEVANT)) {
            throw new UnsupportedSql("this is not a known schema statement", "remove it, or " + KEYS_BY_HAND);
        }
    }

    private void definition(SqlTokens sql) {
        if (namesInTransaction != null) {
            namesInTransaction.addAll(
                    sql.rest().stream().map(SqlTokens::identifier).toList());
        }
        String verb = sql.next();
        if (sql.containsAny(List.of("create table", "create unique", "alter table", "drop index"))) {
            throw new UnsupportedSql("the statement contains another one", "check for a missing semicolon");
        }
        switch (verb) {
            case "create" -> create(sql);
            case "alter" -> alter(sql);
            default -> drop(sql);
        }
    }

    /** Follows transactions and the search path. Returns false for any other statement. */
    private boolean sessionCommand(SqlTokens sql) {
        boolean local = sql.accept("set local");
        if (local || sql.accept("set session") || sql.accept("set")) {
            if (sql.accept("search_path") || sql.accept("schema")) {
                setPath(sql, local);
            }
        } else if (sql.acceptAny(List.of("reset search_path", "reset all", "discard all"))) {
            path = schema.defaultPath;
            sessionPath = path;
        } else if (sql.acceptAny(List.of("begin", "start transaction"))) {
            namesInTransaction = new LinkedHashSet<>();
        } else if (sql.acceptAny(List.of("commit", "end"))) {
            namesInTransaction = null;
            path = sessionPath;
        } else if (sql.acceptAny(List.of("rollback", "abort"))) {
            Set<String> names = namesInTransaction == null ? Set.of() : namesInTransaction;
            obstacle(tablesNamed(names), "ROLLBACK is not applied to the schema; remove the statements that it undoes");
        } else {
            return false;
        }
        return true;
    }

    private void setPath(SqlTokens value, boolean local) {
        try {
            path = SearchPath.parse(value, schema.defaultPath);
            sessionPath = local ? sessionPath : path;
        } catch (UnsupportedSql e) {
            e.reportAt(item); // Every later name depends on it.
        }
    }

    private void query(SqlTokens sql) {
        SqlTokens call = sql.copy();
        call.accept("pg_catalog .");
        if (call.accept("set_config ( 'search_path' ,")) {
            String value = call.next();
            setPath(SqlTokens.of(SqlTokens.isString(value) ? SqlTokens.content(value) : "?"), call.accept(", true"));
            return;
        }
        SqlTokens target = sql.copy();
        if (target.skipPast("into")) {
            boolean temporary = target.acceptAny(List.of("temporary", "temp"));
            target.accept("unlogged");
            target.accept("table");
            SqlTable table = newTable(target, temporary);
            if (table != null) {
                table.hasUnknownColumns = true;
            }
            return;
        }
        String unknown = SqlParser.unknownCall(sql.rest());
        if (!runCalls(sql) && unknown != null && !HARMLESS_CALLS.contains(unknown)) {
            tablesNamed(RoutineBody.names(sql))
                    .forEach(each -> each.assumptions.put(
                            item, unknown + "() is assumed to change no key or trigger of " + each.name));
        }
    }

    /** Records what the routines that some code calls can change. Returns false if it calls none of the schema's. */
    private boolean runCalls(SqlTokens sql) {
        List<String> words = sql.rest().stream().map(SqlTokens::identifier).toList();
        List<SqlRoutine> called = schema.routines.stream()
                .filter(each -> Collections.indexOfSubList(words, List.of(each.name.name(), "(")) >= 0)
                .toList();
        called.forEach(each -> run(each.body, RoutineBody.names(sql)));
        return !called.isEmpty();
    }

    private void block(RoutineBody body) {
        List<SqlTokens> statements = body.plainStatements();
        if (statements.isEmpty()) {
            run(body, Set.of());
            runCalls(body.plpgsql());
        } else if (!body.handlesErrors()
                || !addsExistingObject(statements.get(0).copy())) {
            statements.forEach(this::apply);
        }
    }

    /** Returns true if a statement creates a table, or adds a column or constraint, whose name is taken. */
    private boolean addsExistingObject(SqlTokens sql) {
        if (sql.accept("create table")) {
            return !sql.accept("if not exists")
                    && schema.entryToCreate(sql.qualifiedName(), path).state == TableState.CREATED;
        }
        if (!sql.accept("alter table")) {
            return false;
        }
        sql.accept("if exists");
        sql.accept("only");
        SqlTable table = schema.find(sql.qualifiedName(), path);
        if (table != null && sql.accept("add constraint")) {
            String name = sql.name();
            return table.index(name) != null || table.foreignKey(name) != null;
        }
        return table != null && sql.acceptAny(List.of("add column", "add")) && table.columns.contains(sql.name());
    }

    /** Records the tables whose keys some code can change. {@code arguments} are the names in its call. */
    private void run(RoutineBody body, Set<String> arguments) {
        if (!body.changesKeys()) {
            return;
        }
        Set<String> names = body.namesInKeyChanges();
        names.addAll(arguments);
        List<SqlTable> tables = tablesNamed(names);
        obstacle(
                tables,
                "this code can change keys or triggers, and is not run; pass the output of pg_dump --schema-only");
        if (tables.isEmpty() && body.isDynamic()) {
            item.approximated("this dynamic SQL is assumed to change no key or trigger that the workload uses");
        }
        if (body.words().containsAny(List.of("create trigger", "replace trigger", "constraint trigger"))) {
            // Dynamic SQL can name a table to leave it out, so only the arguments narrow its choice.
            List<SqlTable> targets = body.isDynamic() ? tablesNamed(arguments) : tables;
            (targets.isEmpty() ? schema.tables() : targets).forEach(each -> addUncertainTriggers(each, names));
        }
    }

    /** Adds the triggers that code with some words may create. */
    private void addUncertainTriggers(SqlTable table, Set<String> words) {
        List<String> events = EVENTS.stream().filter(words::contains).toList();
        List<SqlRoutine> named = schema.routines.stream()
                .filter(each -> each.parameters == 0 && words.contains(each.name.name()))
                .toList();
        for (SqlRoutine function : named.isEmpty() ? List.of(new SqlRoutine(table.name, 0)) : named) {
            SqlTrigger trigger = new SqlTrigger("of " + item.location(), events.isEmpty() ? EVENTS : events, function);
            trigger.isUncertain = true;
            table.triggers.add(trigger);
        }
    }

    private void create(SqlTokens sql) {
        sql.accept("or replace");
        if (sql.accept("domain")) {
            String name = sql.qualifiedName().name();
            sql.accept("as");
            schema.domains.put(name, schema.baseOf(DeclaredType.read(item, sql)));
            if (sql.skipPast("default")) {
                schema.domainDefaults.put(name, sql.copy());
            }
            return;
        }
        if (sql.accept("statistics")) {
            sql.accept("if not exists");
            String name = sql.peek().matches("on|\\(")
                    ? item.text
                    : sql.qualifiedName().name();
            sql.skipPast("from");
            schema.mention(sql.qualifiedName(), path).statistics.putIfAbsent(name, item);
            return;
        }
        if (sql.acceptAny(List.of("sequence", "temp sequence", "temporary sequence", "unlogged sequence"))) {
            sql.accept("if not exists");
            schema.setCycling(sql.qualifiedName().name(), sql);
            return;
        }
        if (sql.acceptAny(OTHER_OBJECTS)) {
            return;
        }
        sql.acceptAny(List.of("global", "local"));
        boolean temporary = sql.acceptAny(List.of("temporary", "temp"));
        sql.acceptAny(List.of("unlogged", "recursive"));
        if (sql.accept("table")) {
            SqlTable table = newTable(sql, temporary);
            if (table != null) {
                new TableDefinition(schema, path, item, table).create(sql);
                item.exact();
            }
        } else if (sql.acceptAny(RELATIONS)) {
            sql.accept("if not exists");
            SqlTable view = schema.entryToCreate(nameToCreate(sql, temporary), path);
            if (view.state != TableState.CREATED) {
                view.state = TableState.VIEW;
                view.hasUnknownColumns = true;
            }
        } else if (sql.accept("unique index")) {
            createIndex(IndexKind.UNIQUE_INDEX, sql);
        } else if (sql.accept("index")) {
            createIndex(IndexKind.PLAIN_INDEX, sql);
        } else if (sql.accept("trigger") || sql.accept("constraint trigger")) {
            createTrigger(sql, false);
        } else if (sql.accept("rule")) {
            createTrigger(sql, true);
        } else if (sql.acceptAny(ROUTINES)) {
            QualifiedName name = schema.nameToCreate(sql.qualifiedName(), path);
            schema.routine(name, sql.group().size(), path).body = RoutineBody.of(sql);
        } else {
            sql.expect("schema");
            sql.accept("if not exists");
            sql.accept("authorization");
            schema.namespaces.add(sql.name());
        }
    }

    private static QualifiedName nameToCreate(SqlTokens sql, boolean temporary) {
        QualifiedName name = sql.qualifiedName();
        return temporary ? new QualifiedName(QualifiedName.TEMPORARY, name.name()) : name;
    }

    /** Creates an empty table. Returns null if IF NOT EXISTS skips the statement. */
    private SqlTable newTable(SqlTokens sql, boolean temporary) {
        boolean optional = sql.accept("if not exists");
        QualifiedName name = nameToCreate(sql, temporary);
        subject = schema.entryToCreate(name, path);
        if (subject.state == TableState.CREATED && optional) {
            item.irrelevant("the table exists already");
            return null;
        }
        if (subject.state == TableState.CREATED) {
            throw new UnsupportedSql("table " + subject.name + " exists already", "keep one definition");
        }
        if (subject.state != TableState.MENTIONED) { // A view may have been dropped with a table that it reads.
            schema.drop(subject);
            subject = schema.entryToCreate(name, path);
        }
        subject.state = TableState.CREATED;
        return subject;
    }

    /** Reads the name of the table that the statement changes. */
    private SqlTable existing(QualifiedName name) {
        subject = schema.mention(name, path);
        if (subject.state == TableState.MENTIONED) {
            throw new UnsupportedSql(
                    "table " + name + " does not exist yet", "pass the --schema files in the order in which they run");
        }
        return subject;
    }

    private void createIndex(IndexKind kind, SqlTokens sql) {
        sql.acceptAny(List.of("concurrently", "async"));
        boolean optional = sql.accept("if not exists");
        String name = sql.peek().equals("on") ? null : sql.name();
        sql.expect("on");
        boolean only = sql.accept("only");
        QualifiedName tableName = sql.qualifiedName();
        try {
            SqlTable table = existing(tableName);
            if (optional && schema.hasRelation(new QualifiedName(table.name.schema(), name))) {
                item.irrelevant("an index or table of this name exists already");
                return;
            }
            SqlIndex index = new TableDefinition(schema, path, item, table).index(kind, name, sql);
            schema.addIndex(table, index, only);
            if (index.isKey() && table.state != TableState.VIEW) {
                item.exact();
            }
        } catch (UnsupportedSql e) {
            if (kind == IndexKind.UNIQUE_INDEX) {
                throw e;
            }
        }
    }

    private void createTrigger(SqlTokens sql, boolean rule) {
        String name = sql.name();
        List<String> header = sql.until(rule ? "to" : "on").rest();
        SqlTable table = existing(sql.qualifiedName());
        SqlTokens clauses = sql.until("execute");
        sql.acceptAny(ROUTINES);
        SqlRoutine function = rule ? null : schema.routine(sql.qualifiedName(), 0, path);
        SqlTrigger trigger =
                new SqlTrigger(name, header.stream().filter(EVENTS::contains).toList(), function);
        if (!rule) {
            header.stream()
                    .dropWhile(each -> !each.equals("of"))
                    .map(SqlTokens::identifier)
                    .filter(table.columns::contains)
                    .forEach(trigger.columns::add);
            trigger.isBeforeRow = header.contains("before") && clauses.containsAny(List.of("each row", "for row"));
            trigger.condition = clauses.skipPast("when") ? clauses : trigger.condition;
        }
        table.triggers.removeIf(each -> each.name.equals(name) && each.isRule() == rule);
        table.triggers.add(trigger);
        item.irrelevant("each statement that fires it is checked");
    }

    private void alter(SqlTokens sql) {
        if (sql.acceptAny(RELATIONS) || sql.accept("index")) {
            alterRelation(sql);
        } else if (sql.acceptAny(List.of("trigger", "rule"))) {
            String name = sql.name();
            sql.expect("on");
            SqlTable table = existing(sql.qualifiedName());
            if (sql.accept("rename to")) {
                String next = sql.name();
                table.triggers.stream().filter(each -> each.name.equals(name)).forEach(each -> each.name = next);
            }
        } else {
            ObjectChanges.alter(schema, item, sql, path);
        }
    }

    private void alterRelation(SqlTokens sql) {
        sql.accept("async");
        if (sql.accept("all in tablespace")) {
            return;
        }
        boolean optional = sql.accept("if exists");
        boolean only = sql.accept("only");
        QualifiedName name = sql.qualifiedName();
        sql.accept("*");
        if (TableChange.isHarmless(sql)) {
            return;
        }
        boolean found = schema.find(name, path) != null;
        SqlTable owner = found ? null : schema.ownerOfIndex(name, path);
        if (owner != null) {
            alterIndex(owner.index(name.name()), sql);
        } else if (found || !optional) {
            SqlTable table = existing(name);
            if (table.state != TableState.VIEW || sql.copy().acceptAny(List.of("rename to", "set schema"))) {
                new TableChange(schema, path, item, table, only).apply(sql);
            }
        }
    }

    private void alterIndex(SqlIndex index, SqlTokens sql) {
        if (sql.accept("rename to")) {
            index.name = sql.name();
        } else if (sql.accept("attach partition")) {
            QualifiedName part = sql.qualifiedName();
            SqlTable partition = schema.ownerOfIndex(part, path);
            if (partition != null) {
                partition.index(part.name()).parent = index;
            }
        }
    }

    private void drop(SqlTokens sql) {
        if (sql.acceptAny(RELATIONS)) {
            names(sql).forEach(each -> schema.drop(schema.mention(each, path)));
            item.exact();
        } else if (sql.accept("index")) {
            sql.accept("concurrently");
            names(sql).forEach(this::dropIndex);
        } else if (sql.accept("schema")) {
            names(sql).forEach(each -> dropNamespace(each.name()));
        } else if (List.of("trigger", "rule").contains(sql.peek())) {
            boolean rule = sql.next().equals("rule");
            sql.accept("if exists");
            String name = sql.name();
            sql.expect("on");
            schema.mention(sql.qualifiedName(), path)
                    .triggers
                    .removeIf(each -> each.name.equals(name) && each.isRule() == rule);
        } else {
            ObjectChanges.drop(schema, sql, path);
        }
    }

    /** Reads the names that a DROP lists. */
    static List<QualifiedName> names(SqlTokens sql) {
        sql.accept("if exists");
        return sql.elements().stream().map(SqlTokens::qualifiedName).toList();
    }

    private void dropIndex(QualifiedName name) {
        SqlTable table = schema.ownerOfIndex(name, path);
        if (table != null) {
            SqlIndex index = table.index(name.name());
            schema.dropIndex(table, index);
            if (index.isUnique()) {
                item.exact();
            }
        }
    }

    private void dropNamespace(String name) {
        schema.namespaces.remove(name);
        schema.tables().stream()
                .filter(each -> each.name.schema().equals(name) && each.state != TableState.ASSUMED)
                .forEach(schema::drop);
    }
}
