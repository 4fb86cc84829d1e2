package org.teavm.classlib.java;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;
import org.teavm.classlib.java.security.TMessageDigest;
import org.teavm.classlib.java.security.TNoSuchAlgorithmException;
import org.teavm.classlib.java.util.TFormatter;
import org.teavm.classlib.java.util.THexFormat;

/** Browsers' classes do what those of the JDK do. */
class PlatformTest {
    @Test
    void hashesAreTheSame() throws NoSuchAlgorithmException, TNoSuchAlgorithmException {
        for (int length = 0; length < 200; length++) {
            byte[] text = "ä7".repeat(length).getBytes(StandardCharsets.UTF_8);
            byte[] expected = MessageDigest.getInstance("SHA-256").digest(text);
            byte[] found = TMessageDigest.getInstance("SHA-256").digest(text);
            assertThat(THexFormat.of().formatHex(found))
                    .isEqualTo(HexFormat.of().formatHex(expected));
        }
    }

    @Test
    void numbersAreFormattedTheSame() {
        List<Double> values = List.of(
                0.0,
                1.0,
                -1.0,
                0.05,
                0.25,
                2.5,
                12.345,
                99.95,
                999.5,
                -999.96,
                1234567.891,
                1e-3,
                1.25e-5,
                9.995e-5,
                3e9);
        for (String format :
                List.of("%.1f", "%,.1f", "%+,.1f", "%.3f", "%.6f", "%.3g", "%12.2f|", "%-12.2f|", "%012.1f")) {
            for (double value : values) {
                same(format, value);
            }
        }
        same("%d %s %,d %09d %+d", 7, "a", -1234567L, 42, 5);
        same("%016x %x %s %%", 0xFEDCBA98L, -1, null);
        same("M%1$.1f %2$.1fl8 8m0 -8l-8 8 %1$.0f", 1.5, -2.25);
        same("%-13s|%5s|", "name", "a");
    }

    private static void same(String format, Object... values) {
        assertThat(new TFormatter().format(format, values).toString())
                .as(format)
                .isEqualTo(String.format(Locale.ROOT, format, values));
    }
}
