package dsqlsim.pgbench;

import dsqlsim.expression.Builtin;
import dsqlsim.expression.Expression;
import dsqlsim.expression.Expression.Call;
import dsqlsim.expression.Expression.DecimalLiteral;
import dsqlsim.expression.Expression.Literal;
import dsqlsim.expression.Expression.Variable;
import dsqlsim.expression.ExpressionParser;
import dsqlsim.expression.InvalidExpression;
import dsqlsim.expression.ValueRanges;
import dsqlsim.expression.ValueRanges.Bounds;
import dsqlsim.pgbench.RowAccess.KeySpan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The variables of one script. Constants are substituted. Every other assignment becomes a {@code let} binding with a name of its own,
 * because pgbench can assign a variable twice and a scenario cannot.
 */
final class ScriptVariables {
    private static final String CLIENT_ID = "client_id";

    final Map<String, Expression> bindings = new LinkedHashMap<>();

    private final ValueRanges ranges = new ValueRanges();
    private final Map<String, Expression> current = new LinkedHashMap<>();
    /** Variables whose value cannot be computed, each with the reason. */
    private final Map<String, UnsupportedSql> unknown = new LinkedHashMap<>();
    /** Variables that the script has not assigned yet, so that they hold their value from the command line. */
    private final Set<String> initial = new LinkedHashSet<>();

    private final Set<String> readWhileInitial = new LinkedHashSet<>();
    private final ImportOptions options;
    /** The latest {@code \gset} whose variable names are not known; null if there is none. */
    private SourceItem unnamedQuery;

    ScriptVariables(ImportOptions options) {
        this.options = options;
        current.put("scale", new Literal(options.scale(), 0));
        options.defines().forEach(this::define);
        initial.addAll(current.keySet());
        if (options.isClosedLoop()) {
            ranges.define(CLIENT_ID, 0, options.clients() - 1);
            current.put(CLIENT_ID, new Variable(CLIENT_ID, 0));
        }
    }

    private void define(String name, String value) {
        if (value.matches("-?\\d{1,18}|\\d{1,18}\\.\\d{1,18}")) {
            current.put(name, fold(ExpressionParser.parse(value)));
        } else {
            setUnknown(name, new UnsupportedSql(":" + name + " is not an integer", "use integer keys"));
        }
    }

    /** Replaces the pgbench variables in an expression that {@code item} uses. */
    Expression resolve(Expression expression, SourceItem item) {
        Expression resolved = fold(expression.substitute(variable -> lookUp(variable.name(), item)));
        if (!(resolved instanceof DecimalLiteral)) {
            bounds(resolved);
        }
        return resolved;
    }

    /** Throws unless a variable is defined. Its value may be unknown. */
    void requireDefined(String name) {
        if (!current.containsKey(name)
                && !unknown.containsKey(name)
                && unnamedQuery == null
                && !name.equals(CLIENT_ID)) {
            throw new UnsupportedSql(
                    "variable :" + name + " is not defined", "set it with \\set or -D " + name + "=VALUE");
        }
    }

    private Expression lookUp(String name, SourceItem item) {
        requireDefined(name);
        if (unknown.containsKey(name)) {
            throw unknown.get(name);
        }
        if (name.equals(CLIENT_ID) && !options.isClosedLoop()) {
            item.approximated("with -R, client_id is drawn at random for each transaction");
            return current.computeIfAbsent(
                    name,
                    any -> bind(
                            "client", call(Builtin.RANDOM, new Literal(0, 0), new Literal(options.clients() - 1, 0))));
        }
        if (!current.containsKey(name)) {
            throw queried(name, unnamedQuery);
        }
        if (initial.contains(name)) {
            readWhileInitial.add(name);
        }
        return current.get(name);
    }

    /** Assigns a resolved value. {@code condition} is null outside {@code \if}. */
    void assign(String name, Expression value, Expression condition) {
        Expression old = current.get(name);
        if (readWhileInitial.contains(name) && !String.valueOf(old).equals(value.toString())) {
            throw new UnsupportedSql(
                    ":" + name + " carries its value from one transaction to the next", "draw it with random()");
        }
        if (condition != null && unknown.containsKey(name)) {
            return; // The value stays unknown whenever the condition is false.
        }
        Expression next = value;
        if (condition != null && old != null) {
            Bounds a = bounds(old);
            Bounds b = bounds(value);
            Expression chosen = call(
                    Builtin.ADD,
                    call(Builtin.MULTIPLY, truth(condition), value),
                    call(Builtin.MULTIPLY, call(Builtin.NOT, condition), old));
            // The clamp changes no value. It keeps the key ranges that are derived from this variable tight.
            next = call(
                    Builtin.GREATEST,
                    new Literal(Math.min(a.min(), b.min()), 0),
                    call(Builtin.LEAST, new Literal(Math.max(a.max(), b.max()), 0), chosen));
        }
        current.put(name, next instanceof Call ? bind(name, next) : next);
        unknown.remove(name);
        initial.remove(name);
    }

    /** Binds a value to a new name, so that all its uses see one draw. */
    Variable bind(String wanted, Expression value) {
        String base = ExpressionParser.isVariableName(wanted) && !wanted.equals(CLIENT_ID) ? wanted : "v";
        String name = base;
        for (int i = 2; ranges.isDefined(name); i++) {
            name = base + "_" + i;
        }
        bounds(value);
        ranges.define(name, value);
        bindings.put(name, value);
        return new Variable(name, 0);
    }

    void setUnknown(String name, UnsupportedSql reason) {
        current.remove(name);
        unknown.put(name, reason);
    }

    /** Records the variables that a {@code \gset} assigns. An empty list means that their names are not known. */
    void setByQuery(List<String> names, SourceItem query) {
        names.forEach(each -> setUnknown(each, queried(each, query)));
        unnamedQuery = names.isEmpty() ? query : unnamedQuery;
    }

    private static UnsupportedSql queried(String name, SourceItem query) {
        return new UnsupportedSql(
                ":" + name + " comes from the query result at " + query.location()
                        + ", but simulated rows have no values",
                "draw it with \\set",
                query);
    }

    Bounds bounds(Expression resolved) {
        try {
            return ranges.of(resolved);
        } catch (InvalidExpression e) {
            throw new UnsupportedSql(e.getMessage(), "simplify the expression");
        }
    }

    KeySpan single(Expression value) {
        Bounds bounds = bounds(value);
        return new KeySpan(value, null, bounds.min(), bounds.max(), 1);
    }

    KeySpan range(Expression from, Expression to) {
        KeySpan span =
                new KeySpan(fold(from), fold(to), bounds(from).min(), bounds(to).max(), ranges.countMax(from, to));
        if (span.count() == 0) {
            throw new UnsupportedSql("the range " + span + " is always empty", "check its bounds");
        }
        return span;
    }

    /** Replaces each part without variables or random functions by its value. */
    private Expression fold(Expression expression) {
        if (!(expression instanceof Call call)) {
            return expression;
        }
        List<Expression> arguments = new ArrayList<>();
        call.arguments().forEach(each -> arguments.add(fold(each)));
        Call folded = new Call(call.builtin(), arguments, 0);
        return !call.builtin().isRandom() && arguments.stream().allMatch(Literal.class::isInstance)
                ? new Literal(bounds(folded).min(), 0)
                : folded;
    }

    private static Expression truth(Expression condition) {
        return call(Builtin.NOT_EQUAL, condition, new Literal(0, 0));
    }

    static Call call(Builtin builtin, Expression... arguments) {
        return new Call(builtin, List.of(arguments), 0);
    }
}
