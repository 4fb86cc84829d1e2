package dsqlsim.failure.internal;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.failure.internal.TypeEvidence.Shortfall;
import dsqlsim.fault.ClockFault;
import dsqlsim.fault.Disruption;
import dsqlsim.fault.MaintenanceAction;
import dsqlsim.fault.Mistake;
import dsqlsim.fault.RandomFaults;
import dsqlsim.fault.Restore;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Judge;
import dsqlsim.report.RunResult;
import dsqlsim.report.Story;
import dsqlsim.report.Verdict;
import dsqlsim.report.internal.RecoveryPhase;
import dsqlsim.run.Options;
import dsqlsim.run.ShortRun;
import dsqlsim.run.Shortening;
import dsqlsim.scenario.Scenario;
import java.util.List;
import java.util.Optional;

/**
 * Simulates one scenario until the outcome of its failure is known.
 *
 * <p>No duration suits every failure. An election takes seconds and a restore takes a day, some outages never end, and a system that has
 * recovered can fail again when a timer expires. A fixed duration would give a verdict that depends on the duration. This class therefore
 * repeats a run with the same seed and a later end, for as long as a later end could change the verdict. It is the only class that
 * extends a run or declares an outage permanent. If a budget ends the run first, the verdict is unknown.
 */
public final class FailureRun {
    private static final long SECOND = 1_000_000_000L;

    /** A run continues for this long after the RTO objective, so that a recovery just in time can be confirmed. */
    public static final long CONFIRMATION_NANOS = 20 * SECOND;

    /** The upper limit of a run. */
    private static final long MAX_NANOS = 60 * 86_400 * SECOND;

    /** A run that is too short is repeated with this many times its length since the last fault change. */
    private static final int GROWTH = 4;

    /** An outage of a running database is watched for this long before it can count as permanent. */
    private static final long MIN_WATCH_NANOS = 120 * SECOND;

    /** With {@link #forDowntime}, an outage that outlasts the last repair is watched for this long. */
    private static final long AFTER_REPAIR_NANOS = 3_000 * SECOND;

    /** The transactions that a run may spend on measuring an outage whose verdict is already known. */
    private static final double MEASURING_TRANSACTIONS = 200_000;

    /** The transactions that a run may spend on reaching a verdict. */
    private static final double JUDGING_TRANSACTIONS = 5_000_000;

    /** The heartbeats of an idle DSQL cluster cost as much as this many transactions per second. */
    private static final double HEARTBEAT_TRANSACTIONS = 200;

    /** Transaction types are watched at the light load if that is this many times smaller. */
    private static final double WATCH_GAIN = 3;

    private Scenario scenario;

    /** The form in which transaction types are watched, if it is not {@link #scenario}. */
    private Optional<Scenario> forWatching = Optional.empty();

    private final long seed;
    private final Options options;
    private boolean judging = true;
    private boolean typesVerified;
    private boolean operated;

    /** One try, with the observer that counted its transaction types. */
    private record Try(ShortRun run, Optional<TypeEvidence> types, RunResult result, double seconds) {
        long endNanos() {
            return (long) (result.run().simulated() * 1e9);
        }

        boolean meetsObjectives() {
            return Judge.objectives(result.faults(), result.workloads()) == Verdict.MET;
        }
    }

    /** Prepares a run. The options apply to its first try. Longer tries have safety checks only where a violation is possible. */
    public FailureRun(Scenario scenario, long seed, Options options) {
        this.scenario = scenario;
        this.seed = seed;
        this.options = options;
    }

    /** Simulates one form of a scale model instead of the scenario itself. Counts, shares and costs still refer to the real load. */
    public FailureRun on(ScaleModel given, RunFidelity fidelity) {
        ScaleModel model = options.checks() ? given.withRealHeartbeats() : given;
        if (model.factor(RunFidelity.LIGHT) >= WATCH_GAIN * model.factor(fidelity)) {
            forWatching = Optional.of(given.apply(scenario, RunFidelity.LIGHT));
        }
        scenario = model.apply(scenario, fidelity);
        return this;
    }

    /** Leaves out the control run that measures the database beside the service. Call it after {@link #on}. */
    public FailureRun withoutDatabaseFigure() {
        scenario = scenario.toBuilder()
                .settings(scenario.settings().scaled(scenario.settings().scale().asBrief()))
                .build();
        return this;
    }

    /** Measures only the downtime, without regard to objectives or budgets. It also follows an outage that outlasts the last repair. */
    public FailureRun forDowntime() {
        judging = false;
        return this;
    }

    /** With true, leaves out the long watch of rare and contended transaction types, because another seed has made it. */
    public FailureRun withTypesVerified(boolean verified) {
        typesVerified = verified;
        return this;
    }

    /** Treats the scenario's duration as the time that an operator's steps need. The first try then ends as soon as service is back. */
    public FailureRun awaitingOperator() {
        operated = true;
        return this;
    }

    /** Returns the options for runs whose safety results no report shows. Only clock faults and planted bugs can break a check. */
    public static Options checkedIfUnsafe(Scenario scenario) {
        boolean unsafe = !scenario.clocks().isEmpty()
                || scenario.settings().overridden("faults.planted-bug")
                || scenario.faults().stream()
                        .anyMatch(each -> each.action() instanceof ClockFault || each.action() instanceof RandomFaults);
        return unsafe ? Options.STANDARD : Options.STANDARD.withoutChecks();
    }

    /** Runs a failure that ends by itself or by an order, such as maintenance or a restore. The scenario's duration is no limit. */
    public FailureOutcome toTheEnd() {
        return outcomeAfter(MAX_NANOS, Shortening.UNTIL_RECOVERED);
    }

    /** Runs the scenario for its duration with this shortening, and then for longer if the outcome is not known. */
    public FailureOutcome simulate(Shortening shortening) {
        return outcomeAfter(
                scenario.durationNanos(),
                operated && ShortRun.canExtend(scenario) ? Shortening.UNTIL_RECOVERED : shortening);
    }

    private FailureOutcome outcomeAfter(long limit, Shortening shortening) {
        Try first = attempt(scenario.lasting(limit), options, shortening);
        if (scenario.faults().isEmpty()) {
            return outcome(first, first);
        }
        if (!ShortRun.canExtend(scenario)) {
            return ofFixedLength(first);
        }
        Try last = followed(first, limit, shortening);
        if (!judging || endsByItself() || isOpen(last)) {
            return outcome(first, last);
        }
        last = withDelayedEffects(last);
        if (typesVerified) {
            return outcome(first, last);
        }
        return forWatching.isPresent() && lacksEvidence(last)
                ? watchedAtLightLoad(first, last, limit, shortening)
                : withTypeEvidence(first, last);
    }

    private boolean lacksEvidence(Try tried) {
        long recovered = recoveredNanos(tried);
        return tried.types.isPresent()
                && tried.meetsObjectives()
                && tried.types
                        .get()
                        .shortfall(recovered, Math.max(SECOND, tried.endNanos() - recovered) / 1e9)
                        .isPresent();
    }

    /** Rare and contended types have the same rate at the light load. Any failure other than conflicts is watched at this run's load. */
    private FailureOutcome watchedAtLightLoad(Try first, Try last, long limit, Shortening shortening) {
        FailureRun light = new FailureRun(forWatching.orElseThrow(), seed, options.withoutChecks());
        light.operated = operated;
        FailureOutcome watched = light.outcomeAfter(limit, shortening);
        if (watched.verdict() == Verdict.MET && last.types.orElseThrow().hasNoFailures(recoveredNanos(last))) {
            return new FailureOutcome(
                    first.run,
                    last.run,
                    last.result,
                    null,
                    Math.max(last.seconds, watched.seconds()),
                    watched.typesVerified());
        }
        boolean contention = watched.result().faults().stream()
                .anyMatch(each -> RecoveryPhase.CONTENTION.is(
                        LongestOutage.of(watched.result(), each, false).phase()));
        return watched.verdict() == Verdict.MISSED && contention
                ? new FailureOutcome(first.run, watched.last(), watched.result(), null, watched.seconds(), false)
                : withTypeEvidence(first, last);
    }

    /** A run that cannot be extended passes only if it is already long enough to show that its recovery lasts. */
    private FailureOutcome ofFixedLength(Try only) {
        if (!judging || endsByItself() || !only.meetsObjectives()) {
            return outcome(only, only);
        }
        String remedy = "; raise 'duration' or 'stop', because a run with repeating faults or 'stop' is not extended";
        long lagLimit = DelayedEffects.lagLimitNanos(scenario);
        long watched = only.endNanos() - recoveredNanos(only);
        boolean regionLost = scenario.faults().stream()
                .anyMatch(each -> each.lasts() && each.disruption() == Disruption.REGION && !FileFault.isOrder(each));
        if (regionLost && lagLimit > 0 && watched < lagLimit + CONFIRMATION_NANOS) {
            return unverified(only, only, "the run ended before db-rpo could block commits" + remedy);
        }
        return only.types
                .flatMap(each -> each.shortfall(recoveredNanos(only), Math.max(SECOND, watched) / 1e9))
                .map(each -> unverified(only, only, each.reason() + remedy))
                .orElse(outcome(only, only));
    }

    private static FailureOutcome unverified(Try first, Try last, String reason) {
        RunResult result = last.result.with(
                last.result.faults().stream().map(Judge::untested).toList());
        return new FailureOutcome(first.run, last.run, result, reason, last.seconds, false);
    }

    private boolean endsByItself() {
        return scenario.faults().stream()
                .allMatch(each -> each.action() instanceof Mistake
                        || each.action() instanceof Restore
                        || each.action() instanceof MaintenanceAction);
    }

    private static FailureOutcome outcome(Try first, Try last) {
        return new FailureOutcome(first.run, last.run, last.result, null, last.seconds, false);
    }

    private Try attempt(Scenario tried, Options with, Shortening shortening) {
        Optional<TypeEvidence> types = judging && !typesVerified ? TypeEvidence.of(scenario) : Optional.empty();
        ShortRun run = ShortRun.of(
                tried,
                scenario.topology().design(),
                seed,
                types.map(with::observing).orElse(with),
                shortening);
        RunResult result = run.trial().result();
        return new Try(run, types, result, result.run().simulated());
    }

    private Try again(long limit, Shortening shortening) {
        Options with = checkedIfUnsafe(scenario);
        return attempt(
                scenario.without(List.of()).lasting(limit),
                options.controlRuns() ? with : with.withoutControlRuns(),
                shortening);
    }

    private Try longer(long limit, Shortening shortening) {
        return followed(again(limit, shortening), limit, shortening);
    }

    // ---- an outage that has not ended

    /** Returns true if a try ended before its outage did, or too soon to confirm the recovery. */
    private boolean isOpen(Try tried) {
        if (!judging) {
            return tried.run.trial().away().stream().anyMatch(each -> Double.isInfinite(each.to()));
        }
        return tried.result.faults().stream().anyMatch(FailureRun::isOpen);
    }

    private static boolean isOpen(FaultResult fault) {
        return fault.noEffect() == null
                && (Double.isInfinite(FailureOutcome.downtimeSeconds(fault))
                        || fault.rtoUnknown() != null && !Story.wasRejected(fault));
    }

    /** Repeats a try with a later end while its outage is open, and a later end can show more. */
    private Try followed(Try first, long firstLimit, Shortening firstShortening) {
        Try tried = first;
        long limit = firstLimit;
        Shortening shortening = firstShortening;
        // A watch of the transaction types finds outages after quiet periods. A try that ends in such a period would
        // hide them.
        boolean watching = firstShortening == Shortening.WHILE_DOWN;
        Shortening waiting = watching ? firstShortening : Shortening.WAITS;
        while (isOpen(tried)) {
            ShortRun run = tried.run;
            long lastChange = lastChangeNanos();
            long watched = tried.endNanos() - lastChange;
            long objectiveEnd = objectiveEndNanos(tried);
            boolean undecided = tried.endNanos() < objectiveEnd - SECOND;
            long grown = Math.min(MAX_NANOS, lastChange + GROWTH * Math.max(limit - lastChange, CONFIRMATION_NANOS));
            double affordable = affordableNanos(run, undecided ? JUDGING_TRANSACTIONS : MEASURING_TRANSACTIONS);
            long recovered =
                    !watching && run.down() && scenario.around().monitors().isEmpty() ? MAX_NANOS : grown;
            boolean reachedLimit = tried.endNanos() >= limit - SECOND && limit < MAX_NANOS;
            if (run.recovering() && reachedLimit && recovered <= affordable) {
                limit = recovered;
                shortening = watching ? waiting : Shortening.UNTIL_RECOVERED;
            } else if (!judging && reachedLimit && watched < AFTER_REPAIR_NANOS) {
                limit = Math.min(grown, lastChange + AFTER_REPAIR_NANOS + SECOND);
                shortening = Shortening.WAITS;
            } else if (undecided && isPermanent(tried, watched)) {
                List<FaultResult> judged =
                        tried.result.faults().stream().map(Judge::neverRecovers).toList();
                return new Try(run, tried.types, tried.result.with(judged), objectiveEnd / 1e9);
            } else if (undecided
                    && (objectiveEnd <= affordable || watched < MIN_WATCH_NANOS)
                    && !(shortening == waiting && limit >= objectiveEnd)) {
                limit = shortening == Shortening.UNTIL_RECOVERED ? objectiveEnd : Math.min(objectiveEnd, grown);
                shortening = waiting;
            } else {
                return tried;
            }
            Try next = again(limit, shortening);
            if (isOpen(next) && next.seconds <= tried.seconds) {
                return tried; // The longer try gave up earlier.
            }
            tried = next;
        }
        return tried;
    }

    /** Returns the time at which the last fault begins or ends. */
    private long lastChangeNanos() {
        return scenario.faults().stream()
                .mapToLong(each -> each.atNanos() + Math.max(0, each.forNanos()))
                .max()
                .orElse(0);
    }

    /** Returns true if an outage cannot end, because no fault change, timer or operation is pending. */
    private boolean isPermanent(Try tried, long watchedNanos) {
        if (tried.run.recovering() || watchedNanos < 0) {
            return false;
        }
        boolean lasts = scenario.faults().stream().anyMatch(each -> each.lasts() && !FileFault.isOrder(each));
        return tried.run.down()
                || lasts
                        && watchedNanos >= MIN_WATCH_NANOS
                        && tried.result.faults().stream()
                                .filter(FailureRun::isOpen)
                                .anyMatch(each -> LongestOutage.of(tried.result, each, false)
                                        .isPersistent());
    }

    /** Returns the simulated time that a budget buys. A database that is down gets almost no load. */
    private double affordableNanos(ShortRun run, double transactions) {
        boolean heartbeats = scenario.topology().design().family() == Family.DSQL;
        double perSecond = LoadEstimate.rate(scenario) + (heartbeats ? HEARTBEAT_TRANSACTIONS : 0);
        return run.down() || !judging ? Double.POSITIVE_INFINITY : transactions / perSecond * 1e9;
    }

    /** Returns the time by which a run shows whether its open outages meet their RTO objectives; 0 if no such verdict is missing. */
    private long objectiveEndNanos(Try tried) {
        long end = 0;
        for (FaultResult fault : tried.result.faults()) {
            if (judging
                    && isOpen(fault)
                    && fault.objective() != null
                    && fault.objective().rtoVerdict() == Verdict.UNKNOWN) {
                // An outage can begin long after its fault.
                double began = fault.rto().stream()
                        .filter(each -> each.seconds() == null && each.from() != null)
                        .mapToDouble(each -> Math.floor(each.from()))
                        .min()
                        .orElse(0);
                double nanos = (Math.max(fault.at(), began) + fault.objective().rto()) * 1e9 + 3 * CONFIRMATION_NANOS;
                end = Math.max(end, (long) Math.min(nanos, (double) MAX_NANOS));
            }
        }
        return end;
    }

    // ---- a recovery that may not last

    /** Returns the whole second by which every outage of a try had ended. */
    private long recoveredNanos(Try tried) {
        double end = tried.result.faults().stream()
                .mapToDouble(each -> each.at() + FailureOutcome.downtimeSeconds(each))
                .max()
                .orElse(0);
        return Math.max(lastChangeNanos(), (long) Math.ceil(Math.min(end, tried.seconds)) * SECOND);
    }

    /**
     * Repeats a passing try until its slow timers have expired: a limit on the replication lag, and alarms with their actions. Without an
     * objective, only the lag limit counts, because a report must not show a recovery that the limit undoes.
     */
    private Try withDelayedEffects(Try first) {
        Verdict verdict = Judge.objectives(first.result.faults(), first.result.workloads());
        boolean affected = first.result.faults().stream().anyMatch(each -> each.noEffect() == null);
        boolean answered = first.result.faults().stream()
                .anyMatch(fault -> fault.rto().stream().anyMatch(each -> RecoveryPhase.DECIDE.isIn(each.parts())));
        long detection = answered || verdict == null ? 0 : DelayedEffects.detectionNanos(scenario);
        long delay = Math.max(detection, DelayedEffects.lagLimitNanos(scenario));
        if (delay == 0 || !affected || verdict != null && verdict != Verdict.MET) {
            return first;
        }
        // A promoted region begins to lag only after the recovery.
        long end = (long) Math.min((double) recoveredNanos(first) + delay + 3 * CONFIRMATION_NANOS, (double) MAX_NANOS);
        Try later = end > first.endNanos() ? longer(end, Shortening.WAITS) : first;
        if (detection == 0 || !later.meetsObjectives() || !DelayedEffects.raisedAlarm(later.result)) {
            return later;
        }
        Try acted = longer(MAX_NANOS, Shortening.UNTIL_RECOVERED);
        return acted.seconds > later.seconds ? acted : later;
    }

    /** Repeats a passing try until every transaction type has enough requests after the recovery. */
    private FailureOutcome withTypeEvidence(Try first, Try passed) {
        Try tried = passed;
        boolean lengthened = false;
        while (tried.types.isPresent() && tried.meetsObjectives()) {
            // A chance outage within the objective must not restart the count.
            long recovered = recoveredNanos(passed);
            long watched = Math.max(SECOND, tried.endNanos() - recovered);
            Optional<Shortfall> lacking = tried.types.get().shortfall(recovered, watched / 1e9);
            if (lacking.isEmpty()) {
                return new FailureOutcome(
                        first.run,
                        tried.run,
                        tried.result,
                        null,
                        tried.seconds,
                        lengthened && tried.types.get().isClear(recovered));
            }
            double wanted = Math.max(2.0 * watched, 1.2e9 * lacking.get().seconds());
            // A type that already fails may miss the objective sooner, so its watch grows in steps.
            double next = lacking.get().suspicious()
                    ? Math.min(wanted, (double) GROWTH * Math.max(watched, CONFIRMATION_NANOS))
                    : wanted;
            if (next > Math.min(affordableNanos(tried.run, JUDGING_TRANSACTIONS), (double) (MAX_NANOS - recovered))) {
                return unverified(first, tried, lacking.get().reason());
            }
            Try extended = longer(recovered + (long) Math.ceil(next / 1e9) * SECOND, Shortening.WHILE_DOWN);
            if (extended.endNanos() <= tried.endNanos()) {
                return unverified(first, tried, lacking.get().reason());
            }
            tried = extended;
            lengthened = true;
        }
        return outcome(first, tried);
    }
}
