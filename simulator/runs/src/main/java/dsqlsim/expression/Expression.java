package dsqlsim.expression;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/**
 * The syntax tree of an expression. {@link ExpressionParser} makes it, {@link ValueRanges} bounds it, and {@code toString()} prints
 * it in the syntax of scenarios.
 */
public sealed interface Expression {
    /** The position in the parsed text, from 0. */
    int offset();

    /** Replaces variables. The function returns the replacement, or its argument to keep the variable. */
    default Expression substitute(Function<Variable, Expression> replacement) {
        if (this instanceof Call call) {
            List<Expression> arguments = new ArrayList<>();
            call.arguments().forEach(each -> arguments.add(each.substitute(replacement)));
            return new Call(call.builtin(), arguments, call.offset());
        }
        return this instanceof Variable variable ? replacement.apply(variable) : this;
    }

    /** The names of the variables that it uses, each once, in order. */
    default List<String> variables() {
        if (this instanceof Call call) {
            Set<String> names = new LinkedHashSet<>();
            call.arguments().forEach(each -> names.addAll(each.variables()));
            return new ArrayList<>(names);
        }
        return this instanceof Variable variable ? List.of(variable.name()) : List.of();
    }

    /** Returns true if its value is a floating-point number. Variables are always integers. */
    default boolean isDecimal() {
        if (this instanceof Call call) {
            return call.builtin().yieldsDecimal() || (call.builtin().keepsType() && call.hasDecimalArgument());
        }
        return this instanceof DecimalLiteral;
    }

    /** An integer. */
    record Literal(long value, int offset) implements Expression {
        @Override
        public String toString() {
            return Long.toString(value);
        }
    }

    /** A number with a fraction or an exponent. A key or a variable needs {@code int} around it. */
    record DecimalLiteral(String text, int offset) implements Expression {
        public double value() {
            return Double.parseDouble(text);
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /** A variable, named without a colon. */
    record Variable(String name, int offset) implements Expression {
        @Override
        public String toString() {
            return name;
        }
    }

    /** An operator or function with its arguments. */
    record Call(Builtin builtin, List<Expression> arguments, int offset) implements Expression {
        public Call {
            arguments = List.copyOf(arguments);
        }

        public Expression argument(int index) {
            return arguments.get(index);
        }

        boolean hasDecimalArgument() {
            return arguments.stream().anyMatch(Expression::isDecimal);
        }

        @Override
        public String toString() {
            if (builtin == Builtin.CASE) {
                String rest = argument(2) instanceof Call next && next.builtin == Builtin.CASE
                        ? next.toString().substring("case ".length())
                        : "else " + argument(2) + " end";
                return "case when " + argument(0) + " then " + argument(1) + " " + rest;
            }
            if (builtin.isFunction()) {
                List<String> texts = new ArrayList<>();
                arguments.forEach(each -> texts.add(each.toString()));
                return builtin.symbol() + "(" + String.join(", ", texts) + ")";
            }
            if (arguments.size() == 1) {
                return (builtin == Builtin.NOT ? "not " : "-") + operand(0, true);
            }
            return operand(0, builtin.isComparison()) + " " + builtin.symbol() + " " + operand(1, true);
        }

        private String operand(int index, boolean bracketEqual) {
            int precedence = argument(index) instanceof Call call ? call.builtin.precedence : Builtin.PRIMARY;
            boolean bracket = precedence < builtin.precedence || (bracketEqual && precedence == builtin.precedence);
            return bracket ? "(" + argument(index) + ")" : argument(index).toString();
        }
    }
}
