package dsqlsim.expression;

import dsqlsim.expression.Expression.Call;
import dsqlsim.expression.Expression.DecimalLiteral;
import dsqlsim.expression.Expression.Literal;
import dsqlsim.expression.Expression.Variable;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Parses expressions, and throws {@link InvalidExpression} at the first syntax error. The static methods parse a whole text. An
 * instance is a scanner for a larger syntax that embeds expressions.
 */
public final class ExpressionParser {
    /** Limits that keep every recursion over a tree shallow. */
    private static final int NESTING_MAX = 50;

    private static final int OPERATORS_MAX = 300;
    private static final int QUOTED_MAX = 30;

    private final String text;
    private final boolean colons;
    private int at;
    private int nesting;
    private int operators;

    /** A scanner over a text in the syntax of scenarios. */
    public ExpressionParser(String text) {
        this(text, false);
    }

    private ExpressionParser(String text, boolean colons) {
        this.text = text;
        this.colons = colons;
    }

    /** Parses the syntax of scenarios, in which variables are bare names. */
    public static Expression parse(String text) {
        return new ExpressionParser(text, false).whole();
    }

    /** Parses the syntax of pgbench's {@code \set}, in which variables start with a colon. */
    public static Expression parsePgbench(String text) {
        return new ExpressionParser(text, true).whole();
    }

    /** True if a text can name a variable in a scenario. */
    public static boolean isVariableName(String name) {
        return name.matches("[A-Za-z_][A-Za-z0-9_]{0,99}")
                && !List.of("and", "or", "not", "true", "false").contains(name.toLowerCase(Locale.ROOT));
    }

    private Expression whole() {
        Expression expression = expression();
        if (!atEnd()) {
            throw unexpected("an operator or the end of the expression");
        }
        return expression;
    }

    // ---- scanning

    /** The position of the next token. */
    public int offset() {
        while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
            at++;
        }
        return at;
    }

    public boolean atEnd() {
        return offset() == text.length();
    }

    /** Consumes punctuation if it comes next. */
    public boolean accept(String punctuation) {
        boolean found = text.startsWith(punctuation, offset());
        at += found ? punctuation.length() : 0;
        return found;
    }

    /** Consumes a name of letters, digits, underscores and the given characters. Returns an empty text if none comes next. */
    public String name(String otherCharacters) {
        int start = offset();
        while (at < text.length() && (isWordPart(text.charAt(at)) || otherCharacters.indexOf(text.charAt(at)) >= 0)) {
            at++;
        }
        return text.substring(start, at);
    }

    /** The error for a next token that is not the expected one. */
    public InvalidExpression unexpected(String expected) {
        if (atEnd()) {
            return new InvalidExpression("expected " + expected + " after '" + tail() + "'", at);
        }
        String rest =
                text.length() - at > QUOTED_MAX ? text.substring(at, at + QUOTED_MAX) + "..." : text.substring(at);
        return new InvalidExpression("expected " + expected + ", not '" + rest + "'", at);
    }

    private String tail() {
        return text.length() > QUOTED_MAX ? "..." + text.substring(text.length() - QUOTED_MAX) : text;
    }

    private static boolean isWordPart(char c) {
        return isDigit(c) || c == '_' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z');
    }

    private static boolean isDigit(char c) {
        return c >= '0' && c <= '9';
    }

    private char peek(int ahead) {
        return at + ahead < text.length() ? text.charAt(at + ahead) : '\0';
    }

    private boolean acceptWord(String word) {
        int start = offset();
        boolean found = name("").equalsIgnoreCase(word);
        at = found ? at : start;
        return found;
    }

    // ---- grammar

    /** Parses the longest expression that comes next. */
    public Expression expression() {
        operators = 0;
        return operand(Builtin.OR.precedence);
    }

    /** Precedence climbing: an expression whose operators bind at least as tightly as {@code precedence}. */
    private Expression operand(int precedence) {
        if (++nesting > NESTING_MAX) {
            throw new InvalidExpression("the expression is nested too deeply", offset());
        }
        Expression left = unary();
        boolean compared = false;
        while (true) {
            int start = offset();
            Builtin operator = binaryOperator();
            if (operator == null || operator.precedence < precedence) {
                at = start;
                nesting--;
                return left;
            }
            if (compared && operator.isComparison()) {
                throw new InvalidExpression("comparisons cannot be chained; join them with 'and'", start);
            }
            compared = operator.isComparison();
            left = call(operator, List.of(left, operand(operator.precedence + 1)), start);
        }
    }

    private Builtin binaryOperator() {
        int start = offset();
        if (accept("==")) {
            throw new InvalidExpression("the operator for equality is '=', not '=='", start);
        }
        if (accept("!=")) {
            return Builtin.NOT_EQUAL;
        }
        for (Builtin each : List.of(Builtin.NOT_EQUAL, Builtin.AT_MOST, Builtin.AT_LEAST)) {
            if (accept(each.symbol())) {
                return each;
            }
        }
        for (Builtin each : Builtin.values()) {
            boolean word = each == Builtin.AND || each == Builtin.OR;
            if (!each.isFunction()
                    && each.fewestArguments == 2
                    && (word ? acceptWord(each.symbol()) : accept(each.symbol()))) {
                return each;
            }
        }
        return null;
    }

    private Expression unary() {
        int start = offset();
        if (acceptWord("not")) {
            return call(Builtin.NOT, List.of(operand(Builtin.NOT.precedence)), start);
        }
        if (accept("-")) {
            Expression negated = operand(Builtin.NEGATE.precedence);
            return negated instanceof Literal literal
                    ? new Literal(-literal.value(), start)
                    : call(Builtin.NEGATE, List.of(negated), start);
        }
        if (accept("+")) {
            return operand(Builtin.NEGATE.precedence);
        }
        if (accept("(")) {
            Expression inner = operand(Builtin.OR.precedence);
            if (!accept(")")) {
                throw unexpected("')'");
            }
            return inner;
        }
        return isDigit(peek(0)) || (peek(0) == '.' && isDigit(peek(1))) ? number() : named();
    }

    private Expression number() {
        int start = at;
        skipDigits();
        int integerEnd = at;
        if (peek(0) == '.' && peek(1) != '.') {
            at++;
            skipDigits();
        }
        int sign = peek(1) == '-' || peek(1) == '+' ? 1 : 0;
        if ((peek(0) == 'e' || peek(0) == 'E') && isDigit(peek(1 + sign))) {
            at += 1 + sign;
            skipDigits();
        }
        String digits = text.substring(start, at).replace("_", "");
        if (at > integerEnd) {
            return new DecimalLiteral(digits, start);
        }
        try {
            return new Literal(Long.parseLong(digits), start);
        } catch (NumberFormatException e) {
            throw new InvalidExpression("the number does not fit into 64 bits", start);
        }
    }

    private void skipDigits() {
        while (isDigit(peek(0)) || (peek(0) == '_' && isDigit(peek(1)))) {
            at++;
        }
    }

    private Expression named() {
        int start = offset();
        boolean colon = accept(":");
        String name = name("");
        if (name.isEmpty()) {
            at = start;
            throw unexpected("a number, a variable or a function");
        }
        if (colon && !colons) {
            throw new InvalidExpression("write variables without a colon: '" + name + "'", start);
        }
        if (colon) {
            return new Variable(name, start);
        }
        if (accept("(")) {
            return function(name, start);
        }
        if (name.equalsIgnoreCase("true") || name.equalsIgnoreCase("false")) {
            return new Literal(name.equalsIgnoreCase("true") ? 1 : 0, start);
        }
        if (colons) {
            throw new InvalidExpression("'" + name + "' is not supported in expressions", start);
        }
        return new Variable(name, start);
    }

    private Expression function(String name, int start) {
        List<String> known = new ArrayList<>();
        for (Builtin each : Builtin.values()) {
            if (each.isFunction() && each.symbol().equalsIgnoreCase(name)) {
                return call(each, arguments(each, start), start);
            }
            if (each.isFunction()) {
                known.add(each.symbol());
            }
        }
        throw new InvalidExpression("unknown function '" + name + "' (known: " + String.join(", ", known) + ")", start);
    }

    private List<Expression> arguments(Builtin function, int start) {
        List<Expression> arguments = new ArrayList<>();
        do {
            arguments.add(operand(Builtin.OR.precedence));
        } while (accept(","));
        if (!accept(")")) {
            throw unexpected("',' or ')'");
        }
        if (arguments.size() < function.fewestArguments || arguments.size() > function.mostArguments) {
            int expected = function.fewestArguments;
            throw new InvalidExpression(
                    function.symbol() + " takes " + expected + (expected == 1 ? " argument" : " arguments") + ", not "
                            + arguments.size(),
                    start);
        }
        return arguments;
    }

    private Expression call(Builtin builtin, List<Expression> arguments, int start) {
        operators += Math.max(1, arguments.size() - 1);
        if (operators > OPERATORS_MAX) {
            throw new InvalidExpression("the expression has more than " + OPERATORS_MAX + " operators", start);
        }
        return new Call(builtin, arguments, start);
    }
}
