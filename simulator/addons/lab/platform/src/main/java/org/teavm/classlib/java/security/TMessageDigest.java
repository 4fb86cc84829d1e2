package org.teavm.classlib.java.security;

import java.math.BigInteger;
import java.util.Arrays;

/** {@link java.security.MessageDigest} for SHA-256 alone, as FIPS 180-4 describes it. */
public final class TMessageDigest {
    private static final int[] K = constants(64, true);

    public static TMessageDigest getInstance(String algorithm) throws TNoSuchAlgorithmException {
        if (!algorithm.equals("SHA-256")) {
            throw new TNoSuchAlgorithmException(algorithm);
        }
        return new TMessageDigest();
    }

    /** The first 32 bits behind the point of the cube or square roots of the first primes. */
    private static int[] constants(int count, boolean cube) {
        int[] all = new int[count];
        int found = 0;
        for (int n = 2; found < count; n++) {
            boolean prime = true;
            for (int d = 2; d * d <= n; d++) {
                prime &= n % d != 0;
            }
            if (prime) {
                all[found++] = root(n, cube);
            }
        }
        return all;
    }

    private static int root(int n, boolean cube) {
        BigInteger scaled = BigInteger.valueOf(n).shiftLeft(cube ? 96 : 64);
        BigInteger low = BigInteger.ZERO;
        for (int bit = 40; bit >= 0; bit--) {
            BigInteger next = low.setBit(bit);
            if (next.pow(cube ? 3 : 2).compareTo(scaled) <= 0) {
                low = next;
            }
        }
        return low.intValue();
    }

    public byte[] digest(byte[] text) {
        int[] h = constants(8, false);
        byte[] padded = Arrays.copyOf(text, (text.length + 9 + 63) / 64 * 64);
        padded[text.length] = (byte) 0x80;
        for (int i = 0; i < 8; i++) {
            padded[padded.length - 1 - i] = (byte) (text.length * 8L >>> 8 * i);
        }
        int[] w = new int[64];
        for (int block = 0; block < padded.length; block += 64) {
            for (int i = 0; i < 16; i++) {
                int at = block + 4 * i;
                w[i] = padded[at] << 24
                        | (padded[at + 1] & 255) << 16
                        | (padded[at + 2] & 255) << 8
                        | padded[at + 3] & 255;
            }
            for (int i = 16; i < 64; i++) {
                int a = w[i - 15];
                int b = w[i - 2];
                w[i] = w[i - 16]
                        + (Integer.rotateRight(a, 7) ^ Integer.rotateRight(a, 18) ^ a >>> 3)
                        + w[i - 7]
                        + (Integer.rotateRight(b, 17) ^ Integer.rotateRight(b, 19) ^ b >>> 10);
            }
            int[] s = h.clone();
            for (int i = 0; i < 64; i++) {
                int e = s[4];
                int t1 = s[7]
                        + (Integer.rotateRight(e, 6) ^ Integer.rotateRight(e, 11) ^ Integer.rotateRight(e, 25))
                        + (e & s[5] ^ ~e & s[6])
                        + K[i]
                        + w[i];
                int a = s[0];
                int t2 = (Integer.rotateRight(a, 2) ^ Integer.rotateRight(a, 13) ^ Integer.rotateRight(a, 22))
                        + (a & s[1] ^ a & s[2] ^ s[1] & s[2]);
                System.arraycopy(s, 0, s, 1, 7);
                s[4] += t1;
                s[0] = t1 + t2;
            }
            for (int i = 0; i < 8; i++) {
                h[i] += s[i];
            }
        }
        byte[] out = new byte[32];
        for (int i = 0; i < 32; i++) {
            out[i] = (byte) (h[i / 4] >>> 24 - 8 * (i % 4));
        }
        return out;
    }
}
