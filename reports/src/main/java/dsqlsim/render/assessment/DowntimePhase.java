package dsqlsim.render.assessment;

import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * One part of the downtime that a cell of a review shows.
 *
 * @param id the id of a recovery phase; null for time that no single phase explains
 */
record DowntimePhase(String id, String label, double seconds) {
    /** A phase with a smaller share of its downtime is too narrow for a bar. */
    private static final double VISIBLE_SHARE = 0.01;

    /** Returns the visible phases in their order, and then the rest of their run's downtime. A downtime without an end has none. */
    static List<DowntimePhase> of(MatrixCell cell) {
        FailureEffect effect = AssessmentWords.shown(cell);
        List<DowntimePhase> phases = new ArrayList<>();
        if (effect == null || effect.parts().isEmpty()) {
            return phases;
        }
        double ownSeconds = effect.downtime().seconds();
        double worstSeconds = AssessmentWords.worst(effect).seconds();
        double visibleSeconds = VISIBLE_SHARE * worstSeconds;
        effect.parts().forEach((id, seconds) -> phases.add(new DowntimePhase(id, RecoveryPhase.labelOf(id), seconds)));
        phases.removeIf(each -> each.seconds <= visibleSeconds);
        double namedSeconds =
                phases.stream().mapToDouble(DowntimePhase::seconds).sum();
        phases.add(new DowntimePhase(null, "other phases", ownSeconds - namedSeconds));
        phases.removeIf(each -> each.seconds <= visibleSeconds);
        return phases;
    }

    /** Returns a remark if the phases belong to a shorter run than the longest one. A result has no phases of other runs. */
    static Optional<String> shorterRun(MatrixCell cell) {
        FailureEffect effect = AssessmentWords.shown(cell);
        return Optional.ofNullable(effect)
                .filter(each -> !of(cell).isEmpty()
                        && each.downtime().seconds()
                                < (1 - VISIBLE_SHARE)
                                        * AssessmentWords.worst(each).seconds())
                .map(each -> "these phases are of a run with " + AssessmentWords.text(each.downtime()));
    }

    String text() {
        return label + " " + AssessmentWords.time(seconds);
    }
}
