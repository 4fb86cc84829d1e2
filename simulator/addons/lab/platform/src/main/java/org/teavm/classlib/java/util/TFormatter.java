package org.teavm.classlib.java.util;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@link java.util.Formatter} for what the simulator asks of it, in the words of {@link Locale#ROOT}: d, s, x, f and g, rounded half up. */
public final class TFormatter {
    private static final int USUAL_PRECISION = 6;
    private static final Pattern SPECIFIER =
            Pattern.compile("%(?:([0-9]+)\\$)?([-+,0]*)([1-9][0-9]*)?(?:\\.([0-9]+))?([dsxfg%])");

    private final StringBuilder out = new StringBuilder();

    /** As the other, for there is one language. */
    public TFormatter() {}

    /** The locale is not looked at. */
    public TFormatter(Locale locale) {}

    /** The locale is not looked at. */
    public TFormatter format(Locale locale, String format, Object... values) {
        return format(format, values);
    }

    /** Adds a text with values in the place of its specifiers. */
    public TFormatter format(String format, Object... values) {
        Matcher found = SPECIFIER.matcher(format);
        int copied = 0;
        int next = 0;
        while (found.find()) {
            out.append(format, copied, found.start());
            copied = found.end();
            if (found.group(5).equals("%")) {
                out.append('%');
            } else {
                int index = found.group(1) == null ? next++ : Integer.parseInt(found.group(1)) - 1;
                out.append(new Specifier(found).text(values[index]));
            }
        }
        out.append(format, copied, format.length());
        return this;
    }

    @Override
    public String toString() {
        return out.toString();
    }

    /** The demand that a specifier makes of its value. */
    private static final class Specifier {
        private final String flags;
        private final int width;
        private final int precision;
        private final char kind;

        Specifier(Matcher found) {
            flags = found.group(2);
            width = found.group(3) == null ? 0 : Integer.parseInt(found.group(3));
            precision = found.group(4) == null ? USUAL_PRECISION : Integer.parseInt(found.group(4));
            kind = found.group(5).charAt(0);
        }

        private boolean has(char flag) {
            return flags.indexOf(flag) >= 0;
        }

        String text(Object value) {
            String text = kind == 's' || kind == 'x' ? plain(value) : signed(number(value));
            String padding = " ".repeat(Math.max(0, width - text.length()));
            return has('-') ? text + padding : padding + text;
        }

        private String plain(Object value) {
            if (kind == 's') {
                return String.valueOf(value);
            }
            String digits = value instanceof Long wide ? Long.toHexString(wide) : Integer.toHexString((Integer) value);
            return has('0') ? "0".repeat(Math.max(0, width - digits.length())) + digits : digits;
        }

        private String number(Object value) {
            return switch (kind) {
                case 'd' -> String.valueOf(value);
                case 'f' ->
                    decimal(value).setScale(precision, RoundingMode.HALF_UP).toPlainString();
                case 'g' -> general(decimal(value), Math.max(1, precision));
                default -> throw new IllegalArgumentException("%" + kind);
            };
        }

        private static BigDecimal decimal(Object value) {
            return value instanceof BigDecimal exact ? exact : BigDecimal.valueOf(((Number) value).doubleValue());
        }

        /** So many significant digits, with an exponent where the number is small or has more of them before its point. */
        private static String general(BigDecimal value, int digits) {
            if (value.signum() == 0) {
                return value.setScale(digits - 1, RoundingMode.HALF_UP).toPlainString();
            }
            int exponent = exponent(value);
            BigDecimal rounded = value.setScale(digits - 1 - exponent, RoundingMode.HALF_UP);
            exponent = exponent(rounded);
            if (exponent >= -4 && exponent < digits) {
                return rounded.setScale(digits - 1 - exponent, RoundingMode.HALF_UP)
                        .toPlainString();
            }
            BigDecimal mantissa = rounded.movePointLeft(exponent).setScale(digits - 1, RoundingMode.HALF_UP);
            int size = Math.abs(exponent);
            return mantissa.toPlainString() + "e" + (exponent < 0 ? "-" : "+") + (size < 10 ? "0" : "") + size;
        }

        private static int exponent(BigDecimal value) {
            return value.precision() - value.scale() - 1;
        }

        private String signed(String number) {
            boolean negative = number.startsWith("-");
            StringBuilder text = new StringBuilder(negative ? number.substring(1) : number);
            if (has(',')) {
                int point = text.indexOf(".") < 0 ? text.length() : text.indexOf(".");
                for (int at = point - 3; at > 0; at -= 3) {
                    text.insert(at, ',');
                }
            }
            String sign = negative ? "-" : has('+') ? "+" : "";
            String zeros = has('0') ? "0".repeat(Math.max(0, width - text.length() - sign.length())) : "";
            return sign + zeros + text;
        }
    }
}
