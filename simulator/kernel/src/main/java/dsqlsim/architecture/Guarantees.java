package dsqlsim.architecture;

import java.util.List;
import java.util.Set;

/**
 * The promises of a design; a comparison puts findings beside them.
 *
 * @param most true if it means to pass every safety check but those that are named, false if only those
 * @param checks by their ids in results; findings of a check that a design does not mean to pass are reported and not judged
 * @param bounds on what a disruption may cost, as published; none where nothing is
 */
public record Guarantees(boolean most, Set<String> checks, List<Bound> bounds) {
    /**
     * A bound on RPO or RTO after a type of disruption.
     *
     * @param metric {@code rpo} or {@code rto}
     * @param disruption {@code infrastructure}, {@code zone} or {@code region}
     * @param source who says so
     */
    public record Bound(String metric, String disruption, double seconds, String source) {}

    public Guarantees {
        checks = Set.copyOf(checks);
        bounds = List.copyOf(bounds);
    }

    /** Every safety check, but for some. */
    public static Guarantees allBut(Set<String> exceptions, List<Bound> bounds) {
        return new Guarantees(true, exceptions, bounds);
    }

    /** Some safety checks alone. */
    public static Guarantees only(Set<String> checks, List<Bound> bounds) {
        return new Guarantees(false, checks, bounds);
    }

    /** True if a safety check is promised. */
    public boolean promises(String check) {
        return most != checks.contains(check);
    }
}
