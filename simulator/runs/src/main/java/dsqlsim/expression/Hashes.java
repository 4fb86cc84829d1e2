package dsqlsim.expression;

/** The hash functions and the permutation of pgbench. They give the same values as pgbench 15 for the same seed. */
final class Hashes {
    private static final long MURMUR_MULTIPLIER = 0xc6a4a7935bd1e995L;
    private static final int MURMUR_SHIFT = 47;
    private static final long FNV_BASIS = 0xcbf29ce484222325L;
    private static final long FNV_PRIME = 0x100000001b3L;
    private static final long SPLITMIX_STEP = 0x9e3779b97f4a7c15L;
    private static final int PERMUTATION_ROUNDS = 6;

    /** The state of the xoroshiro128** generator that drives one permutation. */
    private long state0;

    private long state1;

    private Hashes(long seed) {
        state0 = splitMix(seed + SPLITMIX_STEP);
        state1 = splitMix(seed + SPLITMIX_STEP + SPLITMIX_STEP);
    }

    /** MurmurHash2 (64A) of eight bytes. */
    static long murmur2(long value, long seed) {
        long block = fold(value * MURMUR_MULTIPLIER, MURMUR_SHIFT) * MURMUR_MULTIPLIER;
        long hash = (seed ^ (MURMUR_MULTIPLIER << 3) ^ block) * MURMUR_MULTIPLIER;
        return negatable(fold(fold(hash, MURMUR_SHIFT) * MURMUR_MULTIPLIER, MURMUR_SHIFT));
    }

    /** FNV-1a of eight bytes, the lowest first. */
    static long fnv1a(long value, long seed) {
        long hash = FNV_BASIS ^ seed;
        for (int shift = 0; shift < Long.SIZE; shift += Byte.SIZE) {
            hash = (hash ^ ((value >>> shift) & 0xff)) * FNV_PRIME;
        }
        return negatable(hash);
    }

    /** Excludes the one value whose {@code abs} would overflow. */
    private static long negatable(long hash) {
        return Math.max(hash, -Long.MAX_VALUE);
    }

    /** Maps a value, taken modulo {@code size}, to its place in a permutation of 0 to {@code size - 1}. The size is at most 2^62. */
    static long permute(long value, long size, long seed) {
        if (size < 2) {
            return 0;
        }
        Hashes generator = new Hashes(seed);
        int bits = 63 - Long.numberOfLeadingZeros(size);
        long last = size - 1;
        long place = ((value >>> 1) % size * 2 + (value & 1)) % size; // The remainder of the unsigned value.
        for (int round = 0; round < PERMUTATION_ROUNDS; round++) {
            place = generator.scramble(place, bits);
            place = last - generator.scramble(last - place, bits);
            place = (place + generator.atMost(last)) % size;
        }
        return place;
    }

    /** Permutes the values that fit into some bits, and leaves larger ones unchanged. */
    private long scramble(long value, int bits) {
        long mask = (1L << bits) - 1;
        long multiplier = next() | 1;
        long mixed = ((value * multiplier) ^ next()) & mask;
        return value > mask ? value : ((mixed << 1) & mask) | (mixed >>> (bits - 1));
    }

    private long atMost(long max) {
        long value;
        do {
            value = next() >>> Long.numberOfLeadingZeros(max);
        } while (value > max);
        return value;
    }

    private long next() {
        long result = rotate(state0 * 5, 7) * 9;
        long both = state0 ^ state1;
        state0 = rotate(state0, 24) ^ both ^ (both << 16);
        state1 = rotate(both, 37);
        return result;
    }

    private static long splitMix(long state) {
        return fold(fold(fold(state, 30) * 0xbf58476d1ce4e5b9L, 27) * 0x94d049bb133111ebL, 31);
    }

    private static long fold(long value, int shift) {
        return value ^ (value >>> shift);
    }

    private static long rotate(long value, int bits) {
        return (value << bits) | (value >>> (Long.SIZE - bits));
    }
}
