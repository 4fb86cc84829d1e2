package dsqlsim.testing;

/** The size of broad searches. A normal build runs a fixed sample of each, and {@code -Ddsqlsim.full} runs all of it. */
public final class Campaign {
    private Campaign() {}

    public static boolean isFull() {
        return Boolean.getBoolean("dsqlsim.full");
    }

    public static int size(int sample, int full) {
        return isFull() ? full : sample;
    }
}
