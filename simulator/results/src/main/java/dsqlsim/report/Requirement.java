package dsqlsim.report;

import java.util.List;

/**
 * A condition beside those of the scenario that a run had to meet, such as to be no worse than a baseline.
 *
 * @param name in words: {@code no worse than main.json}
 * @param unmet what speaks against it, a line each; empty if it is met
 * @param judgesSystem false for a check of the simulator itself, which can fail a run but cannot make it pass
 * @param undecided true if the runs cannot decide it; {@code unmet} then says why
 */
public record Requirement(String name, List<String> unmet, boolean judgesSystem, boolean undecided) {
    public Requirement {
        unmet = Frozen.list(unmet);
    }

    /** Returns the first line of {@link #unmet} and the number of the others. The requirement must be unmet. */
    public String firstUnmet() {
        return unmet.get(0) + (unmet.size() > 1 ? ", and " + (unmet.size() - 1) + " more" : "");
    }

    public Verdict verdict() {
        return isMet() ? Verdict.MET : undecided ? Verdict.UNKNOWN : Verdict.MISSED;
    }

    /** True if nothing speaks against it. */
    public boolean isMet() {
        return unmet.isEmpty();
    }
}
