package dsqlsim.ledger;

import dsqlsim.yaml.Quantity;
import java.util.Optional;

/** The capacity range of serverless Aurora instances, in Aurora capacity units. */
public record AcuRange(double min, double max) {
    public static final String SETTING = "aurora.acu-range";
    public static final String PER_PROCESSOR = "aurora.acu-per-processor";
    public static final String UTILIZATION = "aurora.acu-utilization";

    /** A running instance has at least this capacity. The pause at 0 ACU is not modelled. */
    private static final double SMALLEST = 0.5;

    public static final double LARGEST = 256;

    public static final AcuRange WIDEST = new AcuRange(SMALLEST, LARGEST);

    /** Reads a text such as {@code 0.5..64}. Returns nothing unless it is a valid range. */
    public static Optional<AcuRange> parse(String text) {
        String[] ends = text.split("[.][.]", -1);
        double min = Quantity.number(ends[0].trim()).orElse(-1);
        double max = ends.length == 2 && !text.contains("...")
                ? Quantity.number(ends[1].trim()).orElse(-1)
                : -1;
        return min >= 0 && Math.max(SMALLEST, min) <= max && max <= LARGEST
                ? Optional.of(new AcuRange(Math.max(SMALLEST, min), max))
                : Optional.empty();
    }

    /** Returns the range that a scenario sets. */
    public static Optional<AcuRange> of(Settings settings) {
        return settings.overridden(SETTING) ? parse(settings.text(SETTING)) : Optional.empty();
    }

    /** Returns true if a scenario's range starts at 0 ACU, so that an idle instance would pause. */
    public static boolean startsAtZero(Settings settings) {
        return of(settings).isPresent()
                && Quantity.number(settings.text(SETTING).split("[.][.]", -1)[0].trim())
                                .orElse(-1)
                        == 0;
    }

    /** Returns the promotion tier of a reader, counted from 0, for a value of {@code aurora.reader-tiers}. */
    public static int tier(String tiers, int reader, int readers) {
        return switch (tiers) {
            case "rising" -> reader;
            case "falling" -> readers - reader;
            case "independent" -> 2;
            default -> 0;
        };
    }

    /** Returns true if a reader of a promotion tier is at least as large as its cluster's writer. */
    public static boolean followsWriter(int tier) {
        return tier <= 1;
    }

    /** Returns the capacity that some statements per second keep busy. {@code writes} of them write. */
    public static double busyAcu(Settings settings, double statements, double writes) {
        return busyProcessors(settings, statements, writes) * settings.number(PER_PROCESSOR);
    }

    /** Returns the same in processors. */
    public static double busyProcessors(Settings settings, double statements, double writes) {
        double cpuNanos =
                statements * settings.distribution("engine.statement-time").mean()
                        + writes * settings.distribution("engine.write-time").mean();
        return cpuNanos / 1e9;
    }

    /** Returns the connections that this range allows PostgreSQL, before the limit of all instance sizes. It can be infinite. */
    public double connections(Settings settings) {
        double byMemory = Math.ceil(max * settings.number("aurora.acu-connections"));
        return min <= SMALLEST ? Math.min(byMemory, settings.number("aurora.acu-connections-cap")) : byMemory;
    }

    public double clamp(double acu) {
        return Math.max(min, Math.min(max, acu));
    }
}
