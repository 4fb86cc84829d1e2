package dsqlsim.importer.schema;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** The code of a function, procedure or DO block. It is never run; its words show what it can do. */
public final class RoutineBody {
    private static final List<String> SQL_COMMANDS = List.of(
            "insert", "update", "delete", "merge", "select", "perform", "execute", "call", "lock", "return null");
    private static final List<String> KEY_CHANGES = List.of(
            "unique",
            "primary key",
            "references",
            "exclude using",
            "create trigger",
            "constraint trigger",
            "replace trigger",
            "enable trigger",
            "disable trigger",
            "create rule",
            "rename",
            "attach partition",
            "detach partition",
            "set schema",
            "drop table",
            "drop index",
            "drop constraint",
            "drop column",
            "drop trigger",
            "drop rule");
    private static final List<String> DDL = List.of("create", "alter", "drop", "comment", "grant", "revoke");

    static final RoutineBody UNKNOWN = new RoutineBody("", "", null);

    /** Its own search path; null if it uses that of its caller. */
    public final SearchPath path;

    private final String code;
    private final String language;

    private RoutineBody(String code, String language, SearchPath path) {
        this.code = code;
        this.language = language;
        this.path = path;
    }

    /** Reads the rest of a CREATE FUNCTION or CREATE PROCEDURE after its name, or the rest of a DO. */
    static RoutineBody of(SqlTokens sql) {
        return new RoutineBody("", "plpgsql", null).with(sql);
    }

    /** Applies the clauses of a CREATE or ALTER. */
    RoutineBody with(SqlTokens sql) {
        String code = this.code;
        String language = this.language;
        SearchPath path = this.path;
        while (!sql.atEnd()) {
            if (sql.accept("language")) {
                language = sql.next().replaceAll("['\"]", "");
            } else if (sql.acceptAny(List.of("set search_path to", "set search_path ="))) {
                List<String> schemas = new ArrayList<>();
                do {
                    schemas.add(sql.next());
                } while (sql.accept(","));
                path = SearchPath.parse(SqlTokens.of(String.join(",", schemas)), null);
            } else if (sql.accept("as") || (code.isEmpty() && SqlTokens.isString(sql.peek()))) {
                code = SqlTokens.isString(sql.peek()) ? SqlTokens.content(sql.next()) : code;
            } else {
                sql.skip();
            }
        }
        return new RoutineBody(code, language, path);
    }

    /** Returns true if, as a trigger on a table, it can only set columns of the new row that belong to no key or foreign key. */
    public boolean onlySetsValuesOf(SqlTable table) {
        SqlTokens sql = SqlTokens.of(code);
        return language.equals("plpgsql")
                && !sql.containsAny(SQL_COMMANDS)
                && SqlParser.unknownCall(sql.rest()) == null
                && !setsKeyOf(table);
    }

    /** Returns its tokens, or none if it has another language. */
    public SqlTokens plpgsql() {
        return SqlTokens.of(language.equals("plpgsql") ? code : "");
    }

    /** Returns the expression of a function that only returns one. Returns no tokens for any other routine. */
    SqlTokens result() {
        SqlTokens sql = SqlTokens.of(code);
        if (sql.acceptAny(List.of("select", "begin return"))) {
            SqlTokens value = sql.until(";");
            sql.accept("end");
            sql.accept(";");
            if (sql.atEnd()) {
                return value;
            }
        }
        return SqlTokens.of("");
    }

    public boolean setsKeyOf(SqlTable table) {
        return assignedColumns(table).stream()
                .anyMatch(column -> table.isKeyColumn(column)
                        || table.foreignKeys.stream().anyMatch(each -> each.columns.contains(column)));
    }

    /** Returns the columns of the new row that it can set as a trigger on a table. */
    public Set<String> assignedColumns(SqlTable table) {
        Set<String> columns = new LinkedHashSet<>();
        SqlTokens sql = plpgsql();
        while (!sql.atEnd()) {
            String previous = sql.next();
            boolean into = previous.matches("into|strict");
            if (into || previous.matches(";|begin|then|else|loop")) {
                for (SqlTokens target = sql.copy(); !target.atEnd(); ) {
                    boolean isNew = target.next().equals("new");
                    List<String> named =
                            target.accept(".") ? List.of(SqlTokens.identifier(target.next())) : table.columns;
                    if (isNew && (into || target.peek().matches("[:=\\[]"))) {
                        columns.addAll(named);
                    }
                    if (!into || !target.accept(",")) {
                        break;
                    }
                }
            }
        }
        return columns;
    }

    /**
     * Returns the statements of a block that runs only DDL, without conditions. Migration tools wrap a statement in such a block to
     * ignore "already exists". Returns an empty list for any other block.
     */
    List<SqlTokens> plainStatements() {
        SqlTokens sql = SqlTokens.of(code);
        List<SqlTokens> statements = new ArrayList<>();
        if (!sql.accept("begin")) {
            return statements;
        }
        for (SqlTokens each : sql.split(";")) {
            if (DDL.contains(each.peek())) {
                statements.add(each);
            } else {
                String rest = String.join(" ", each.rest());
                boolean ignoresDuplicate = statements.size() == 1
                        && rest.matches("(exception )?when duplicate_\\w+( or duplicate_\\w+)* then( null)?( end)?");
                if (!ignoresDuplicate && !rest.equals("end")) {
                    return List.of();
                }
            }
        }
        return statements;
    }

    /** Returns true if it ignores the error that an object exists. */
    boolean handlesErrors() {
        return SqlTokens.of(code).contains("exception when");
    }

    /** Returns true if it can change a key, a foreign key or a trigger. */
    boolean changesKeys() {
        return words().containsAny(KEY_CHANGES);
    }

    /** Returns its tokens, with each string replaced by the words in it. */
    SqlTokens words() {
        return withStrings(SqlTokens.of(code));
    }

    /** Returns the names in those statements that can change keys. With dynamic SQL, that is every name. */
    Set<String> namesInKeyChanges() {
        Set<String> names = new LinkedHashSet<>();
        boolean dynamic = isDynamic();
        for (SqlTokens each : SqlTokens.of(code).split(";")) {
            if (dynamic || withStrings(each).containsAny(KEY_CHANGES)) {
                names.addAll(names(each));
            }
        }
        return names;
    }

    /** Returns true if it builds SQL from text. */
    boolean isDynamic() {
        String tokens = String.join(" ", SqlTokens.of(code).rest());
        return tokens.replaceAll("execute (function|procedure) ", "").contains("execute ");
    }

    /** Returns every name in the remaining tokens, including those inside strings. */
    static Set<String> names(SqlTokens sql) {
        Set<String> names = new LinkedHashSet<>();
        for (String token : sql.rest()) {
            names.add(SqlTokens.isString(token) ? SqlTokens.content(token) : SqlTokens.identifier(token));
        }
        withStrings(sql).rest().forEach(each -> names.add(SqlTokens.identifier(each)));
        return names;
    }

    /** Returns the tokens with each string replaced by the words in it. */
    private static SqlTokens withStrings(SqlTokens sql) {
        StringBuilder text = new StringBuilder();
        for (String token : sql.rest()) {
            text.append(SqlTokens.isString(token) ? token.replaceAll("[^\\p{L}\\p{N}_]", " ") : token)
                    .append(' ');
        }
        return SqlTokens.of(text.toString());
    }
}
