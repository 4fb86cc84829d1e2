package dsqlsim.risk;

import dsqlsim.risk.DesignRisk.FailingSystem;
import dsqlsim.risk.EpisodeOutcome.TimesAway;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * An episode and the runs that measured it. A run that ends a failure while a recovery is in progress cannot stand for longer failures,
 * so {@link #followed} adds the runs that let the recovery complete.
 *
 * @param episode the episode as it occurs
 * @param outcome the run with shortened stretches
 * @param unrepaired for a single failure, a run in which it lasts until no recovery step is pending; null if {@code outcome} suffices
 * @param lengthened true if stretches of {@code outcome} were fitted to the recoveries of this episode
 * @param repaired another episode of the same source, which shows the effect of a repair; null unless no run of this one has a repair
 */
record Observed(
        Episode episode,
        EpisodeOutcome outcome,
        EpisodeOutcome unrepaired,
        boolean lengthened,
        @Nullable Observed repaired) {

    /** Creates an episode whose {@code outcome} includes its repair. */
    Observed(Episode episode, EpisodeOutcome outcome, EpisodeOutcome unrepaired, boolean lengthened) {
        this(episode, outcome, unrepaired, lengthened, null);
    }

    /** Returns a run without a repair, completed by what the repair did in another episode. */
    static Observed withRepairOf(Observed repaired, EpisodeOutcome unrepaired) {
        return new Observed(unrepaired.run(), unrepaired, unrepaired, false, repaired);
    }

    /**
     * Completes every recovery that the shortening of {@code outcome} interrupted.
     *
     * @param standsForLonger true if the run of a single failure is also used for longer failures of the same source
     */
    static Observed followed(
            FailingSystem system,
            Episode episode,
            EpisodeOutcome outcome,
            boolean standsForLonger,
            double watched,
            long key) {
        if (episode.failures().size() > 1) {
            return lengthened(system, episode, outcome, watched, key);
        }
        if (outcome.interrupted().isEmpty() || !standsForLonger) {
            return new Observed(episode, outcome, null, false);
        }
        return new Observed(episode, outcome, system.suffer(episode.frozenAt(0), watched, key), false);
    }

    /** Returns the duration of a single failure from which {@link #unrepaired} applies; infinity if it never does. */
    double recoverySeconds() {
        if (unrepaired == null) {
            return Double.POSITIVE_INFINITY;
        }
        // A recovery can give up commits although some clients never return.
        return unrepaired.lost() > 0
                ? Math.min(unrepaired.recoveredAt(), unrepaired.run().length())
                : unrepaired.recoveredAt();
    }

    /** Returns the run with an outage that lasts until the repair. A run shorter than {@code provenAfterSeconds} proves none. */
    Optional<EpisodeOutcome> lasting(double provenAfterSeconds) {
        return Optional.of(unrepaired == null ? outcome : unrepaired)
                .filter(each -> each.lasting() != null)
                .filter(each -> unrepaired != null || each.run().length() >= provenAfterSeconds);
    }

    /** Lengthens each interrupted stretch of overlapping failures until its recovery completes, but not beyond its real length. */
    private static Observed lengthened(
            FailingSystem system, Episode episode, EpisodeOutcome first, double watched, long key) {
        double[] real = stretches(episode);
        double[] limits = stretches(first.run());
        EpisodeOutcome outcome = first;
        boolean lengthened = false;
        for (int i = 0; i < limits.length; i++) {
            if (outcome.interrupted().contains(i) && limits[i] < real[i] - 1) {
                EpisodeOutcome unrepaired = system.suffer(outcome.run().frozenAt(i), watched, key);
                if (Double.isFinite(unrepaired.recoveredAt())) {
                    limits[i] = unrepaired.run().length() - outcome.run().changes()[i];
                    outcome = system.suffer(episode.held(limits), watched, key);
                    lengthened = true;
                }
            }
        }
        return new Observed(episode, outcome, null, lengthened);
    }

    private static double[] stretches(Episode episode) {
        double[] changes = episode.changes();
        double[] lengths = new double[changes.length - 1];
        for (int i = 0; i < lengths.length; i++) {
            lengths[i] = changes[i + 1] - changes[i];
        }
        return lengths;
    }

    /** Returns the episodes that this one stands for: those with the same failures and repairs in the same order. */
    List<Episode> like(List<Episode> drawn) {
        String order = episode.order();
        List<Episode> like =
                drawn.stream().filter(each -> each.order().equals(order)).toList();
        return lengthened || like.isEmpty() ? List.of(episode) : like;
    }

    /** Returns the run that applies if a single failure lasts this many seconds. */
    EpisodeOutcome ifLasting(double seconds) {
        return seconds >= recoverySeconds() ? unrepaired : outcome;
    }

    /** Returns the commits that are lost or overwritten if a single failure lasts this many seconds. */
    long destroyedIfLasting(double seconds) {
        // A repair before the recovery can save commits. Diverging writes need the longer run of an episode.
        boolean needsRepair = repaired != null && (seconds < recoverySeconds() || repaired.outcome.diverges());
        return needsRepair
                ? repaired.destroyedIfLasting(seconds)
                : ifLasting(seconds).destroyedIn(seconds);
    }

    /** Returns the run that shows the phases of the whole recovery. */
    EpisodeOutcome recovery() {
        return Double.isFinite(recoverySeconds()) ? unrepaired : outcome;
    }

    /** Returns the RPO if a single failure lasts this many seconds. Overwritten updates that span most of a failure grow with it. */
    double rpoIfLasting(double seconds) {
        EpisodeOutcome run = ifLasting(seconds);

        return run.rpo()
                + (run.overwritesThroughout() ? Math.max(0, seconds - run.run().length()) : 0);
    }

    /** Returns the downtime if a single failure lasts this many seconds. It ends with the repair or the recovery, whichever is first. */
    TimesAway awayIfLasting(double seconds) {
        EpisodeOutcome run = ifLasting(seconds);
        TimesAway away = run.in(new double[] {0, run.run().length()}, new double[] {0, seconds});
        if (repaired != null) {
            return away.and(repaired.ifLasting(seconds).afterRepair());
        }
        if (seconds >= recoverySeconds() || Double.isInfinite(recoverySeconds())) {
            return away;
        }
        TimesAway recovery = unrepaired.in(unrepaired.run());
        return away.all() < recovery.all() ? away : recovery;
    }

    boolean duplicates() {
        return outcome.duplicates() || (unrepaired != null && unrepaired.duplicates());
    }

    /** Returns the most commits that an episode of this kind is assumed to be able to lose. */
    long mostLost() {
        return Math.max(outcome.acknowledged(), Math.max(outcome.lost(), unrepaired == null ? 0 : unrepaired.lost()));
    }
}
