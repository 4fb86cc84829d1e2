package dsqlsim.measure.downtime;

import static dsqlsim.measure.counts.OutageRules.RULES;
import static dsqlsim.measure.downtime.RecoveryParts.BRIEF_NANOS;
import static dsqlsim.measure.downtime.RecoveryParts.SOON_NANOS;
import static dsqlsim.vocabulary.RecoveryPhase.CATCH_UP;
import static dsqlsim.vocabulary.RecoveryPhase.CONTENTION;
import static dsqlsim.vocabulary.RecoveryPhase.DEAD_CONNECTION;
import static dsqlsim.vocabulary.RecoveryPhase.DNS;
import static dsqlsim.vocabulary.RecoveryPhase.DNS_FAILURE;
import static dsqlsim.vocabulary.RecoveryPhase.FAULT;
import static dsqlsim.vocabulary.RecoveryPhase.MISSING_TABLE;
import static dsqlsim.vocabulary.RecoveryPhase.READ_ONLY_CONNECTION;
import static dsqlsim.vocabulary.RecoveryPhase.RETRY;
import static dsqlsim.vocabulary.RecoveryPhase.SATURATION;
import static dsqlsim.vocabulary.RecoveryPhase.SCALE;
import static dsqlsim.vocabulary.RecoveryPhase.SCHEMA_CHANGE;
import static dsqlsim.vocabulary.RecoveryPhase.UNEXPLAINED;
import static dsqlsim.vocabulary.RecoveryPhase.WRONG_DATA;

import dsqlsim.measure.counts.OutageMarks;
import dsqlsim.measure.counts.Period;
import dsqlsim.measure.outage.WaitEvidence;
import dsqlsim.measure.outage.WaitEvidence.WaitSlice;
import dsqlsim.measure.outage.WaitLog.WaitState;
import dsqlsim.measure.outage.WaitRecorder;
import dsqlsim.measure.plan.ScenarioTraits;
import dsqlsim.report.OutageEvidence;
import dsqlsim.vocabulary.ConnectionLimit;
import dsqlsim.vocabulary.EventSubjects;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.List;

/**
 * Names the slices of a period without a recovery step, by what their unserved requests waited for or failed with.
 *
 * @param all the events of the outage
 * @param waits the states of its unserved requests
 * @param traits the properties of the scenario's clients
 * @param stranded true if the clients stay with an evicted region
 * @param open true if the run ended during the outage
 * @param explained true if an earlier step or repair explains a return of service
 * @param recovered true if service had been restored before the period
 */
record SlicePhases(
        OutageMarks all,
        WaitEvidence waits,
        ScenarioTraits traits,
        boolean stranded,
        boolean open,
        boolean explained,
        boolean recovered) {
    /** The queues that have a phase of their own. Any other one is a saturated resource. */
    private static final List<String> OWN_PHASE_QUEUES =
            List.of(WaitRecorder.LOCKS, EventSubjects.NEW_CONNECTIONS, EventSubjects.GROWING_INSTANCE);

    /**
     * Returns the queue that the requests of a slice were in; null if they were in none. A slowed server answers rarely, and a wait is
     * logged only at its end. In an open outage, many slices therefore lack evidence of the queue that others of the period show.
     */
    String queue(WaitSlice slice, List<WaitSlice> period) {
        String own = loggedQueue(slice);
        if (own != null || !open || recovered || !isSlowed(slice) || isAnswered(slice)) {
            return own;
        }
        return period.stream()
                .filter(each -> each.state() != null && isSlowed(each))
                .map(this::loggedQueue)
                .filter(SlicePhases::isResource)
                .findFirst()
                .orElse(null);
    }

    private static boolean isResource(String queue) {
        return queue != null && !OWN_PHASE_QUEUES.contains(queue);
    }

    private boolean isSlowed(WaitSlice slice) {
        return "slow".equals(all.lastingKind(slice.from() + BRIEF_NANOS));
    }

    private boolean isAnswered(WaitSlice slice) {
        return slice.state() == WaitState.SLOW && (slice.moving() || isBetweenAnswers(slice));
    }

    private String loggedQueue(WaitSlice slice) {
        if (stranded && !slice.moving()) {
            return null;
        }
        boolean pool = slice.state() == WaitState.POOL && slice.moving();
        return slice.queue() != null ? slice.queue() : pool ? OutageEvidence.POOL : null;
    }

    /**
     * Returns the phase of a slice.
     *
     * @param latest the phase before the slice
     * @param afterDns true if the outage has already waited for DNS
     * @param sinceNanos the time since the period began
     */
    RecoveryPhase name(WaitSlice slice, String queue, RecoveryPhase latest, boolean afterDns, long sinceNanos) {
        return switch (slice.state()) {
            case CONFLICT -> CONTENTION;
            case SCHEMA_CHANGE -> SCHEMA_CHANGE;
            case READ_ONLY -> READ_ONLY_CONNECTION;
            case BROKEN -> RecoveryPhase.BROKEN_CONNECTION;
            case MISSING_TABLE -> MISSING_TABLE;
            case WRONG_DATA -> WRONG_DATA;
            case STALE -> (open ? recovered : explained) ? DEAD_CONNECTION : unanswered(slice, queue);
            case STALE_RETRIED -> (open ? recovered : explained) ? RETRY : unanswered(slice, queue);
            case POOL, SLOW, FAILED, UNANSWERED, RETRIED -> {
                if (WaitRecorder.LOCKS.equals(queue)) {
                    yield CONTENTION;
                }
                if (EventSubjects.NEW_CONNECTIONS.equals(queue)) {
                    yield RecoveryPhase.CONNECTION_STORM;
                }
                if (EventSubjects.GROWING_INSTANCE.equals(queue)) {
                    yield SCALE;
                }
                boolean waiting = slice.state() == WaitState.POOL || slice.state() == WaitState.SLOW;
                // A pool whose new connections are refused is not too small.
                boolean starved = !recovered
                        && OutageEvidence.POOL.equals(queue)
                        && "connection-failure".equals(all.lastingKind(slice.from()));
                if (queue != null && !starved) {
                    boolean drains = recovered
                            && !open
                            && waiting
                            && ConnectionLimit.ofSubject(queue).isEmpty();
                    yield drains ? CATCH_UP : SATURATION;
                }
                if (!recovered) {
                    RecoveryPhase impaired = impaired(slice.from());
                    yield isAnswered(slice) && impaired == FAULT ? RecoveryPhase.SLOW : impaired;
                }
                boolean connecting = (slice.state() == WaitState.POOL || (open && slice.state() == WaitState.RETRIED))
                        && !slice.moving();
                // DNS has changed, and no cached answer has expired since. The attempts began earlier, and hang.
                boolean hangs = latest == DNS && !open && sinceNanos >= RULES.lastingNanos();
                if (connecting && (hangs || (latest == RecoveryPhase.CONNECT && afterDns))) {
                    yield RecoveryPhase.CONNECT;
                }
                if ((slice.state() == WaitState.FAILED || connecting) && latest == DNS) {
                    yield DNS; // The name has changed, but clients still have the old answer.
                }
                if (connecting && traits.clients().stream().anyMatch(ScenarioTraits.ClientTraits::failsOver)) {
                    yield RecoveryPhase.CONNECT; // No connection is in use, so no backlog is being served.
                }
                if (slice.state() == WaitState.RETRIED || slice.state() == WaitState.UNANSWERED) {
                    yield slice.state() == WaitState.RETRIED ? RETRY : DEAD_CONNECTION;
                }
                yield waiting || sinceNanos < RULES.lastingNanos() ? CATCH_UP : UNEXPLAINED;
            }
        };
    }

    /** Attempts that are still in the queue of a slowed server when the run ends are logged like those on a dead connection. */
    private RecoveryPhase unanswered(WaitSlice slice, String queue) {
        return open && isSlowed(slice) && isResource(queue) ? SATURATION : impaired(slice.from());
    }

    /** At a low load, most slices have no answer. Late answers before and after a slice show that its requests did not wait for a repair. */
    private boolean isBetweenAnswers(WaitSlice slice) {
        Period same = all.unchangedAround(slice.from());
        return waits.hasSuccess(same.from() + SOON_NANOS, slice.from())
                && waits.hasSuccess(slice.to(), Math.min(same.to() - SOON_NANOS, slice.to() + RULES.lastingNanos()));
    }

    /** The name of a time at which the database did not serve, and no step was under way. */
    RecoveryPhase impaired(long time) {
        String kind = all.lastingKind(time + BRIEF_NANOS);
        return kind == null ? UNEXPLAINED : kind.equals("dns") ? DNS_FAILURE : FAULT;
    }
}
