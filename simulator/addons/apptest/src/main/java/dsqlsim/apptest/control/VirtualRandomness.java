package dsqlsim.apptest.control;

import java.nio.ByteBuffer;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;
import java.util.random.RandomGeneratorFactory;
import java.util.stream.IntStream;

/** Replacements for the JDK's sources of randomness. Actors get numbers from the run's seed, and other threads get real ones. */
public final class VirtualRandomness {
    private static final StackWalker STACK = StackWalker.getInstance();

    /** Stands in for {@link Random}. An instance with an explicit seed keeps its own sequence. */
    public static final class ActorRandom extends Random {
        private static final long serialVersionUID = 1;

        private boolean seeded;

        public ActorRandom() {
            seeded = false; // The superclass has called setSeed.
        }

        public ActorRandom(long seed) {
            super(seed);
            seeded = true;
        }

        @Override
        public synchronized void setSeed(long seed) {
            super.setSeed(seed);
            seeded = true;
        }

        @Override
        protected int next(int bits) {
            return seeded || Actor.controlled() == null
                    ? super.next(bits)
                    : ofCaller().nextInt() >>> (32 - bits);
        }

        @Override
        public synchronized double nextGaussian() {
            return seeded || Actor.controlled() == null
                    ? super.nextGaussian()
                    : ofCaller().nextGaussian();
        }
    }

    /** Stands in for {@link SecureRandom}. */
    public static final class ActorSecureRandom extends SecureRandom {
        private static final long serialVersionUID = 1;

        public ActorSecureRandom() {}

        public ActorSecureRandom(byte[] seed) {
            super(seed);
        }

        @Override
        public void nextBytes(byte[] bytes) {
            if (Actor.controlled() == null) {
                super.nextBytes(bytes);
            } else {
                ofCaller().nextBytes(bytes);
            }
        }
    }

    private VirtualRandomness() {}

    private static Random ofCaller() {
        return Actor.controlled().random(callerName());
    }

    private static String callerName() {
        return STACK.walk(frames -> frames.map(StackWalker.StackFrame::getClassName)
                .filter(name -> !name.startsWith("java.") && !name.startsWith("jdk.") && !name.startsWith("dsqlsim."))
                .findFirst()
                .orElse(""));
    }

    /** Random bits for a generator inside the JDK. Each purpose has its own sequence, so that it shifts no other random numbers. */
    static long jdkBits(String purpose) {
        return Actor.controlled().random(callerName() + " " + purpose).nextLong();
    }

    private static RandomGenerator controlled(RandomGenerator source) {
        return source instanceof ThreadLocalRandom && Actor.controlled() != null ? ofCaller() : source;
    }

    /** The argument that is added to {@code new SplittableRandom()}. */
    public static long seed() {
        return nextLong(ThreadLocalRandom.current());
    }

    /** The target of the method reference {@code SplittableRandom::new}. */
    public static SplittableRandom newSplittable() {
        return new SplittableRandom(seed());
    }

    @Replaces(RandomGenerator.class)
    public static RandomGenerator of(String algorithm) {
        return create(RandomGeneratorFactory.of(algorithm));
    }

    @Replaces(RandomGeneratorFactory.class)
    public static RandomGenerator create(RandomGeneratorFactory<?> factory) {
        if (Actor.controlled() == null) {
            return factory.create();
        }
        return factory.isStochastic() ? new ActorSecureRandom() : factory.create(seed());
    }

    @Replaces(SecureRandom.class)
    public static SecureRandom getInstanceStrong() throws NoSuchAlgorithmException {
        return Actor.controlled() == null ? SecureRandom.getInstanceStrong() : new ActorSecureRandom();
    }

    @Replaces({Math.class, StrictMath.class})
    public static double random() {
        return nextDouble(ThreadLocalRandom.current());
    }

    @Replaces(RandomGenerator.class)
    public static RandomGenerator getDefault() {
        return new ActorRandom();
    }

    @Replaces(Collections.class)
    public static void shuffle(List<?> list) {
        Collections.shuffle(list, new ActorRandom());
    }

    @Replaces(UUID.class)
    public static UUID randomUUID() {
        if (Actor.controlled() == null) {
            return UUID.randomUUID();
        }
        byte[] bytes = new byte[16];
        ofCaller().nextBytes(bytes);
        bytes[6] = (byte) (bytes[6] & 0x0f | 0x40); // Version 4.
        bytes[8] = (byte) (bytes[8] & 0x3f | 0x80); // The standard variant.
        ByteBuffer buffer = ByteBuffer.wrap(bytes);
        return new UUID(buffer.getLong(), buffer.getLong());
    }

    @Replaces({ThreadLocalRandom.class, Random.class, RandomGenerator.class})
    public static int nextInt(RandomGenerator source) {
        return controlled(source).nextInt();
    }

    @Replaces({ThreadLocalRandom.class, Random.class, RandomGenerator.class})
    public static int nextInt(RandomGenerator source, int bound) {
        return controlled(source).nextInt(bound);
    }

    @Replaces({ThreadLocalRandom.class, Random.class, RandomGenerator.class})
    public static int nextInt(RandomGenerator source, int origin, int bound) {
        return controlled(source).nextInt(origin, bound);
    }

    @Replaces({ThreadLocalRandom.class, Random.class, RandomGenerator.class})
    public static long nextLong(RandomGenerator source) {
        return controlled(source).nextLong();
    }

    @Replaces({ThreadLocalRandom.class, Random.class, RandomGenerator.class})
    public static long nextLong(RandomGenerator source, long bound) {
        return controlled(source).nextLong(bound);
    }

    @Replaces({ThreadLocalRandom.class, Random.class, RandomGenerator.class})
    public static long nextLong(RandomGenerator source, long origin, long bound) {
        return controlled(source).nextLong(origin, bound);
    }

    @Replaces({ThreadLocalRandom.class, Random.class, RandomGenerator.class})
    public static double nextDouble(RandomGenerator source) {
        return controlled(source).nextDouble();
    }

    @Replaces({ThreadLocalRandom.class, Random.class, RandomGenerator.class})
    public static double nextDouble(RandomGenerator source, double bound) {
        return controlled(source).nextDouble(bound);
    }

    @Replaces({ThreadLocalRandom.class, Random.class, RandomGenerator.class})
    public static double nextDouble(RandomGenerator source, double origin, double bound) {
        return controlled(source).nextDouble(origin, bound);
    }

    @Replaces({ThreadLocalRandom.class, Random.class, RandomGenerator.class})
    public static float nextFloat(RandomGenerator source) {
        return controlled(source).nextFloat();
    }

    @Replaces({ThreadLocalRandom.class, Random.class, RandomGenerator.class})
    public static double nextGaussian(RandomGenerator source) {
        return controlled(source).nextGaussian();
    }

    @Replaces({ThreadLocalRandom.class, Random.class, RandomGenerator.class})
    public static boolean nextBoolean(RandomGenerator source) {
        return controlled(source).nextBoolean();
    }

    @Replaces({ThreadLocalRandom.class, Random.class, RandomGenerator.class})
    public static void nextBytes(RandomGenerator source, byte[] bytes) {
        controlled(source).nextBytes(bytes);
    }

    @Replaces({ThreadLocalRandom.class, Random.class, RandomGenerator.class})
    public static IntStream ints(RandomGenerator source, long size, int origin, int bound) {
        return controlled(source).ints(size, origin, bound);
    }
}
