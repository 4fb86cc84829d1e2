package dsqlsim.ledger;

import dsqlsim.yaml.FactFile;
import dsqlsim.yaml.Quantity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The round trip between two AWS regions, as published or else assumed.
 *
 * @param p50Nanos median round trip in nanoseconds
 * @param p99Nanos 99th percentile in nanoseconds; 0 where nobody has published it
 * @param measured when; empty if it is assumed
 */
public record RegionLatency(String from, String to, long p50Nanos, long p99Nanos, String source, String measured) {
    /** The assumption behind round trips that nobody has published. */
    public static final String DETOUR = "network.detour";

    static final String DETOUR_BASE = "network.detour-base";

    private static final String SOURCE = "source";
    private static final String MEASURED = "measured";
    private static final List<RegionLatency> TABLE = read(FactFile.resource("dsqlsim/ledger/round-trips.yaml"));

    /** Every pair, in no direction: each stands once. */
    public static List<RegionLatency> all() {
        return TABLE;
    }

    /** The pair of two regions in either order, or nothing if no round trip is published. */
    public static Optional<RegionLatency> between(String a, String b) {
        return TABLE.stream().filter(each -> each.joins(a, b)).findFirst();
    }

    /** The same; where none is published it is assumed from the distance, and nothing only if a place is unknown. */
    public static Optional<RegionLatency> between(String a, String b, Settings settings) {
        Optional<RegionLatency> published = between(a, b);
        Optional<AwsRegion> from = AwsRegion.find(a);
        Optional<AwsRegion> to = AwsRegion.find(b);
        if (published.isPresent() || from.isEmpty() || to.isEmpty()) {
            return published;
        }
        double nanos = settings.nanos(DETOUR_BASE)
                + settings.number(DETOUR) * from.get().fibreRoundTripNanos(to.get());
        return Optional.of(new RegionLatency(a, b, Math.round(nanos), 0, "assumed: " + DETOUR, ""));
    }

    /** True if nobody has published it. */
    public boolean isAssumed() {
        return measured.isEmpty();
    }

    private boolean joins(String a, String b) {
        return (from.equals(a) && to.equals(b)) || (from.equals(b) && to.equals(a));
    }

    static List<RegionLatency> read(FactFile file) {
        List<RegionLatency> table = new ArrayList<>();
        for (FactFile.NamedFact entry : file.entries()) {
            String source = Ledger.cited(entry, SOURCE);
            String measured = entry.text(MEASURED);
            for (String pair : entry.fields()) {
                if (!pair.equals(SOURCE) && !pair.equals(MEASURED)) {
                    String[] regions = pair.split(" - ", -1);
                    String[] times = entry.text(pair, "").split(", ", -1);
                    OptionalLong p50 = Quantity.duration(times[0]);
                    OptionalLong p99 = times.length == 1 ? OptionalLong.of(0) : Quantity.duration(times[1]);
                    if (regions.length == 2 && p50.isPresent() && p99.isPresent()) {
                        table.add(new RegionLatency(
                                regions[0], regions[1], p50.getAsLong(), p99.getAsLong(), source, measured));
                    } else {
                        entry.reject(pair, "expected 'REGION - REGION: MEDIAN, P99', where P99 is optional");
                    }
                }
            }
        }
        file.requireSound();
        return List.copyOf(table);
    }
}
