package dsqlsim.measure.outage;

import static dsqlsim.measure.counts.OutageRules.RULES;

import org.apache.commons.math3.util.FastMath;

/** A number of requests and how many of them were unserved. Closed loops contribute fractions, because they are weighted by time. */
public record Sample(double requests, double unserved) {
    public static final Sample EMPTY = new Sample(0, 0);

    /** The unserved share; 0 without requests. */
    public double share() {
        return requests == 0 ? 0 : unserved / requests;
    }

    /** True if most requests were unserved, and too many for bad luck. */
    public boolean mostlyUnserved() {
        return share() > RULES.overloadShare() && unserved >= RULES.fewestUnserved();
    }

    public Sample plus(Sample other) {
        return new Sample(requests + other.requests, unserved + other.unserved);
    }

    Sample minus(Sample other) {
        return new Sample(requests - other.requests, unserved - other.unserved);
    }

    /** Returns the independent observations among requests that fail in groups of a size. */
    Sample inGroupsOf(double size) {
        return new Sample(requests / size, unserved / size);
    }

    /** True if chance does not explain the unserved requests, given a reference sample. This is a G-test. */
    boolean worseThan(Sample reference) {
        return reference.unserved == 0 ? unserved > 0 : differsFrom(reference);
    }

    /** The same, but a reference without unserved requests proves only as much as its size allows. */
    public boolean differsFrom(Sample reference) {
        return evidenceAgainst(reference) > RULES.significance();
    }

    /** Returns the log-likelihood ratio for a higher unserved share than that of a reference; 0 unless the share is higher. */
    double evidenceAgainst(Sample reference) {
        return share() > reference.share() ? plus(reference).entropy() - entropy() - reference.entropy() : 0;
    }

    /** True if the unserved share is substantially and significantly higher than that of another sample. */
    public boolean isHarderThan(Sample other) {
        return share() >= RULES.harderRatio() * other.share() && differsFrom(other);
    }

    /** True if the unserved share is more than two standard deviations above a limit. */
    boolean exceeds(double limit) {
        double excess = unserved - limit * requests;
        return unserved >= RULES.fewestUnserved()
                && excess > 0
                && excess * excess >= 4 * requests * limit * (1 - limit);
    }

    private double entropy() {
        return term(unserved) + term(requests - unserved);
    }

    private double term(double count) {
        return count <= 0 ? 0 : -count * FastMath.log(count / requests);
    }
}
