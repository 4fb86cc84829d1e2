package dsqlsim.measure;

import org.apache.commons.math3.util.FastMath;

/** A number of requests and how many of them were unserved. Closed loops contribute fractions, because they are weighted by time. */
record Sample(double requests, double unserved) {
    static final Sample EMPTY = new Sample(0, 0);

    /** The log-likelihood ratio above which a difference is not chance. Chance exceeds it about once in 50,000 comparisons. */
    private static final double SIGNIFICANT = 9;

    /** The unserved share; 0 without requests. */
    double share() {
        return requests == 0 ? 0 : unserved / requests;
    }

    Sample plus(Sample other) {
        return new Sample(requests + other.requests, unserved + other.unserved);
    }

    /** True if chance does not explain the unserved requests, given a reference sample. This is a G-test. */
    boolean worseThan(Sample reference) {
        if (reference.unserved == 0) {
            return unserved > 0;
        }
        return share() > reference.share() && plus(reference).entropy() - entropy() - reference.entropy() > SIGNIFICANT;
    }

    private double entropy() {
        return term(unserved) + term(requests - unserved);
    }

    private double term(double count) {
        return count <= 0 ? 0 : -count * FastMath.log(count / requests);
    }
}
