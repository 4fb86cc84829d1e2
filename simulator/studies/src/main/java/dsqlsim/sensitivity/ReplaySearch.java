package dsqlsim.sensitivity;

import dsqlsim.diagnosis.OutageCause;
import dsqlsim.refit.InputLines;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.ReplayedOutage;
import dsqlsim.scenario.Scenario;
import dsqlsim.sensitivity.WaitReplays.WaitChange;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.workload.RoutingSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the wait that decides an outage. A wait is the cause if a replay that changes it moves the RTO. The inferred wait is always
 * replayed. Other suspects follow while the budget lasts, and the less evidence the run has for one, the more its replays must show.
 */
final class ReplaySearch {
    private final ReplayOverrides overrides;
    private final WaitReplays replays;
    private final SuspectedWaits suspects;
    private final DecidingWait inferred;

    ReplaySearch(ReplayOverrides overrides, WaitReplays replays) {
        this.overrides = overrides;
        this.replays = replays;
        this.inferred = OutageCause.waitOf(overrides.outage().time());
        this.suspects = new SuspectedWaits(overrides, inferred);
    }

    /** Returns the tested cause; empty if no replay can confirm or refute the inferred one. */
    Optional<DecidingWait> find() {
        // A setting of the clients is of more use than the length of the fault.
        Optional<WaitChange> ofClients =
                suspects.missingFailover().or(suspects::missingTimeout).flatMap(each -> replays.change(each, false));
        if (ofClients.isPresent()) {
            replays.replay(List.of(ofClients.get()));
            if (moved(ofClients.get().waited(), false)) {
                return Optional.of(tested(ofClients.get().waited()));
            }
        }
        // An earlier repair shortens nearly any outage, so it proves nothing.
        boolean repair = RecoveryPhase.FAULT.is(inferred.phase());
        Optional<WaitChange> first = replays.change(inferred, repair);
        if (first.isEmpty() && (overrides.open() || !RecoveryPhase.UNEXPLAINED.is(inferred.phase()))) {
            return Optional.empty();
        }
        first.ifPresent(each -> replays.replay(List.of(each)));
        if (moved(inferred, repair) && (!changesRandomAnswers(inferred) || overrides.open() || moves(inferred, true))) {
            return Optional.of(tested(inferred));
        }
        if (overrides.open()) {
            return Optional.empty(); // Another wait can outlast the run, so an outage that stays open refutes nothing.
        }
        DecidingWait cause =
                afterRefutedGain().orElse(new DecidingWait(RecoveryPhase.UNEXPLAINED.id(), null, null, null));
        return Optional.of(tested(cause)).filter(each -> !each.replays().isEmpty());
    }

    /** Another TTL gives clients with weighted routing other random endpoints. One replay can then gain by chance. */
    private boolean changesRandomAnswers(DecidingWait wait) {
        return "routing.dns-ttl".equals(wait.setting())
                && overrides.scenario().workloads().stream()
                        .anyMatch(each ->
                                overrides.isAffected(each) && each.routing().policy() == RoutingSpec.Policy.WEIGHTED);
    }

    /** Continues after the first replay has left the RTO unchanged, or has made it worse. */
    private Optional<DecidingWait> afterRefutedGain() {
        List<DecidingWait> slowdowns = suspects.slowdowns();
        List<DecidingWait> logged = suspects.logged();
        List<WaitChange> changes = new ArrayList<>();
        slowdowns.forEach(each -> replays.change(each, true).ifPresent(changes::add));
        if (mayBeHidden(inferred)) {
            replays.change(inferred, true).ifPresent(changes::add);
        }
        logged.forEach(each -> replays.change(each, false).ifPresent(changes::add));
        replays.replay(replays.affordable(changes, /* confirmsGain= */ false));
        if (moved(inferred, true)) {
            return Optional.of(inferred);
        }
        return first(logged, each -> moved(each, false) && (savedOnlyItsOwnTime(each) || moves(each, true)))
                .or(() -> first(slowdowns, each -> moved(each, true)))
                .or(() -> first(suspects.unlogged(), each -> moves(each, false) && moves(each, true)))
                .or(() -> first(logged, each -> mayBeHidden(each) && moves(each, true)));
    }

    /** Returns the first wait that passes a test. The test makes replays, so it runs for no later wait. */
    private static Optional<DecidingWait> first(List<DecidingWait> waits, Predicate<DecidingWait> test) {
        for (DecidingWait each : waits) {
            if (test.test(each)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    /** Another wait can hide the gain of a shorter timer, so a longer one also confirms it. That does not hold if the shorter one did harm. */
    private boolean mayBeHidden(DecidingWait wait) {
        return replays.outcome(wait, false).filter(each -> !isLonger(each)).isPresent();
    }

    /** A replay that saves more than the wait took has changed the course of the recovery, which can be chance. */
    private boolean savedOnlyItsOwnTime(DecidingWait wait) {
        return overrides.seconds() - replays.outcome(wait, false).orElseThrow().seconds()
                <= suspects.loggedSeconds(wait);
    }

    /** Changes a wait in one direction, unless a replay has done so or the budget is spent. Returns true if the RTO followed. */
    private boolean moves(DecidingWait wait, boolean longer) {
        if (replays.outcome(wait, longer).isEmpty()) {
            boolean confirmsGain = moved(wait, false);
            replays.change(wait, longer)
                    .ifPresent(each -> replays.replay(replays.affordable(List.of(each), confirmsGain)));
        }
        return moved(wait, longer);
    }

    /** Returns true if a replay changed a wait in one direction, and the RTO followed. */
    private boolean moved(DecidingWait wait, boolean longer) {
        return replays.outcome(wait, longer)
                .filter(each -> longer ? isLonger(each) : overrides.isShortenedIn(each))
                .isPresent();
    }

    private boolean isLonger(ReplayedOutage replay) {
        return replay.seconds() >= (1 + CauseReplay.EFFECT_SHARE) * overrides.seconds();
    }

    /** Returns a wait with all replays. Its own come last. */
    private DecidingWait tested(DecidingWait wait) {
        Scenario scenario = overrides.scenario();
        String value = scenario.isEstimate() && wait.setting() != null
                ? InputLines.realValue(scenario, wait.setting(), wait.value())
                : wait.value();
        // The run has observed its failed elections, so no replay refutes them.
        boolean leaderless = RecoveryPhase.DETECT.is(inferred.phase()) || RecoveryPhase.ELECT.is(inferred.phase());
        String condition = leaderless && wait.condition() == null ? inferred.condition() : wait.condition();
        return new DecidingWait(wait.phase(), condition, wait.setting(), value).testedBy(replays.endingWith(wait));
    }
}
