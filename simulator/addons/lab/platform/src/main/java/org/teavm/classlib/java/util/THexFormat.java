package org.teavm.classlib.java.util;

/** {@link java.util.HexFormat} with lower-case digits, all that is asked for. */
public final class THexFormat {
    private static final String DIGITS = "0123456789abcdef";
    private static final THexFormat PLAIN = new THexFormat();

    public static THexFormat of() {
        return PLAIN;
    }

    public String formatHex(byte[] bytes) {
        StringBuilder to = new StringBuilder();
        for (byte each : bytes) {
            to.append(DIGITS.charAt(each >> 4 & 15)).append(DIGITS.charAt(each & 15));
        }
        return to.toString();
    }
}
