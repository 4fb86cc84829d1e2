package dsqlsim.assess.internal;

import dsqlsim.assess.internal.SystemChange.ChangeEffort;
import java.util.Comparator;
import java.util.List;

/**
 * The result of some changes on one finding.
 *
 * @param system the changed system
 * @param shown the finding's worst target after the changes, or the target in which the finding remains
 * @param fixes true if the changes remove every symptom of the finding
 * @param deciding a target that still fails; if every failure passes, the same as {@code shown}
 */
record RemedyTrial(
        List<SystemChange> changes, SystemFile system, TargetTrial shown, boolean fixes, TargetTrial deciding) {
    /** Changes that pass every failure come first, then those that fix the finding. The least effort wins among them. */
    static final Comparator<RemedyTrial> BEST_FIRST = Comparator.comparing((RemedyTrial each) -> !each.passes())
            .thenComparing(each -> !each.fixes)
            .thenComparing(RemedyTrial::effort)
            .thenComparingInt(each -> each.changes.size());

    boolean passes() {
        return fixes && deciding.passes();
    }

    ChangeEffort effort() {
        return changes.stream()
                .map(SystemChange::effort)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    String text() {
        return text(changes);
    }

    /** Returns some changes as one sentence without its full stop. */
    static String text(List<SystemChange> changes) {
        StringBuilder text = new StringBuilder(changes.get(0).text());
        for (SystemChange each : changes.subList(1, changes.size())) {
            text.append("; ")
                    .append(Character.toLowerCase(each.text().charAt(0)))
                    .append(each.text().substring(1));
        }
        return text.toString();
    }
}
