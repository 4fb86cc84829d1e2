package dsqlsim.expression;

import static dsqlsim.expression.ValueRanges.require;

import dsqlsim.expression.Expression.Call;
import dsqlsim.expression.Expression.DecimalLiteral;
import dsqlsim.expression.ValueRanges.Bounds;

/** Bounds the decimal parts of an expression by interval arithmetic. It rejects a part that can be infinite or undefined. */
final class DecimalRanges {
    /** The inclusive bounds of a decimal value. */
    record DecimalBounds(double min, double max) {
        boolean holdsZero() {
            return min <= 0 && max >= 0;
        }

        DecimalBounds with(double value) {
            return new DecimalBounds(Math.min(min, value), Math.max(max, value));
        }
    }

    private final ValueRanges integers;

    DecimalRanges(ValueRanges integers) {
        this.integers = integers;
    }

    DecimalBounds of(Expression expression) {
        if (!expression.isDecimal()) {
            Bounds bounds = integers.of(expression);
            return new DecimalBounds((double) bounds.min(), (double) bounds.max());
        }
        DecimalBounds bounds =
                expression instanceof DecimalLiteral literal ? point(literal.value()) : call((Call) expression);
        require(
                bounds.min() >= -Double.MAX_VALUE && bounds.max() <= Double.MAX_VALUE,
                "the result can be too large or undefined",
                expression);
        return bounds;
    }

    private DecimalBounds call(Call call) {
        Builtin builtin = call.builtin();
        if (builtin == Builtin.PI) {
            return point(Math.PI);
        }
        if (builtin == Builtin.CASE) {
            integers.of(call.argument(0));
            DecimalBounds other = of(call.argument(2));
            return of(call.argument(1)).with(other.min()).with(other.max());
        }
        DecimalBounds a = of(call.argument(0));
        if (call.arguments().size() == 1) {
            DecimalBounds ends = point(builtin.apply(a.min(), a.min())).with(builtin.apply(a.max(), a.max()));
            return builtin == Builtin.ABS && a.holdsZero() ? ends.with(0) : ends;
        }
        for (int i = 1; i < call.arguments().size(); i++) {
            a = binary(call, a, of(call.argument(i)));
        }
        return a;
    }

    private static DecimalBounds binary(Call call, DecimalBounds a, DecimalBounds b) {
        Builtin builtin = call.builtin();
        if (builtin == Builtin.DIVIDE) {
            require(!b.holdsZero(), "the divisor of a decimal division can be zero", call);
            require(!canBeInteger(call), "CASE mixes integers and decimals before a division; use double()", call);
        }
        DecimalBounds corners = point(builtin.apply(a.min(), b.min()))
                .with(builtin.apply(a.min(), b.max()))
                .with(builtin.apply(a.max(), b.min()))
                .with(builtin.apply(a.max(), b.max()));
        if (builtin != Builtin.POW || a.min() >= 0) {
            return corners;
        }
        require(b.min() == b.max(), "the exponent of a negative base must be a constant", call);
        return a.holdsZero() ? corners.with(builtin.apply(0.0, b.min())) : corners;
    }

    /** Returns true if pgbench, which types values at run time, can compute an integer here. */
    private static boolean canBeInteger(Expression expression) {
        if (!expression.isDecimal()) {
            return true;
        }
        if (!(expression instanceof Call call) || !call.builtin().keepsType()) {
            return false;
        }
        return call.builtin() == Builtin.CASE
                ? canBeInteger(call.argument(1)) || canBeInteger(call.argument(2))
                : call.arguments().stream().allMatch(DecimalRanges::canBeInteger);
    }

    private static DecimalBounds point(double value) {
        return new DecimalBounds(value, value);
    }
}
