package dsqlsim.evidence;

import static dsqlsim.evidence.RunExtension.GROWTH;
import static dsqlsim.evidence.RunExtension.MAX_NANOS;

import dsqlsim.evidence.RunExtension.Try;
import dsqlsim.evidence.RunRequest.RunProof;
import dsqlsim.evidence.TypeEvidence.Shortfall;
import dsqlsim.fault.FaultTrait;
import dsqlsim.fault.RandomFaults;
import dsqlsim.kernel.LoadScale;
import dsqlsim.report.FaultEvidence.EvidenceGap;
import dsqlsim.report.FaultResult;
import dsqlsim.report.OpenQuestions.PendingChange;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunRole;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.BriefScenario;
import dsqlsim.run.drive.ScenarioTimers;
import dsqlsim.run.estimate.CopyDoubt;
import dsqlsim.run.estimate.CopyLimits;
import dsqlsim.run.estimate.LongestOutage;
import dsqlsim.run.play.Options;
import dsqlsim.run.play.Shortening;
import dsqlsim.run.scale.JudgedFaults;
import dsqlsim.run.scale.LoadEstimate;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import dsqlsim.txn.Deadline.DeadlineKind;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.List;
import java.util.Optional;

/**
 * Simulates one scenario until the outcome of its failure is known.
 *
 * <p>No duration suits every failure. An election takes seconds and a restore takes a day, some outages never end, and a system that has
 * recovered can fail again when a timer expires. A fixed duration would give a verdict that depends on the duration. This class therefore
 * repeats a run with the same seed and a later end, for as long as a later end could change the verdict. Only this class and
 * {@link RunExtension} extend a run or declare an outage permanent. If a budget ends the run first, the verdict is unknown.
 */
public final class FailureRun {
    private static final long SECOND = 1_000_000_000L;

    /** A run continues for this long after the RTO objective, so that a recovery just in time can be confirmed. */
    public static final long CONFIRMATION_NANOS = 20 * SECOND;

    /** The transactions that a run may spend on following a miss to its end. */
    public static final long FOLLOWING_TRANSACTIONS = 1_000_000;

    /** A heavier run watches its transaction types at the watch load only if that is this many times smaller. */
    private static final double WATCH_GAIN = 3;

    private final Scenario scenario;
    private final long seed;
    private final Options options;
    private final RunRequest request;
    /** The form in which transaction types are watched, if it is not {@link #scenario}. */
    private final Optional<Scenario> forWatching;
    /** The load of the run whose verdict is wanted. The types that it thins need a watch. */
    private final LoadScale judged;
    /** The same, or the light load if this run confirms a scale model at full size. */
    private final LoadScale thinning;

    private final RunExtension tries;

    /** Prepares one run at full size, for as long as its verdict needs. */
    public FailureRun(Scenario scenario, long seed, Options options) {
        this(scenario, seed, options, RunRequest.verdict(ScaleModel.NONE).withDatabaseFigure());
    }

    /** Prepares a run. The options apply to its first try. Longer tries have safety checks only where a violation is possible. */
    public FailureRun(Scenario real, long seed, Options options, RunRequest request) {
        ScaleModel model = options.checks() ? request.model().withRealHeartbeats() : request.model();
        Scenario form =
                model.apply(request.proof() == RunProof.STATES ? real : real.withoutStateLimits(), request.fidelity());
        LoadScale scale = form.settings().scale();
        double factor = model.factor(request.fidelity());
        boolean screens = request.proof() == RunProof.SUSPECT_TYPES;
        boolean apart = model.watch().factor() >= WATCH_GAIN * factor
                || factor > model.watch().factor();
        this.scenario = request.databaseFigure() ? form : BriefScenario.of(form);
        this.seed = seed;
        this.options = options;
        this.request = request;
        this.forWatching = apart && !screens
                ? Optional.of(request.model().forWatching(real.withoutStateLimits()))
                : Optional.empty();
        this.judged = screens ? LoadScale.REAL : scale;
        this.thinning = scale.isReal() ? model.light().scale() : judged;
        this.tries = new RunExtension(scenario, seed, options, request.proof(), this::evidence);
    }

    /** Prepares another form of a run, to watch its transaction types or to test its limits. */
    private FailureRun(FailureRun main, Scenario form, RunRequest request) {
        this.scenario = form;
        this.seed = main.seed;
        this.options = main.options.withoutChecks();
        this.request = request;
        this.forWatching = Optional.empty();
        this.judged = main.judged;
        this.thinning = main.judged;
        this.tries = new RunExtension(scenario, seed, options, request.proof(), this::evidence);
    }

    /** Returns the options for runs whose safety results no report shows. Only clock faults and planted bugs can break a check. */
    public static Options checkedIfUnsafe(Scenario scenario) {
        return JudgedFaults.canViolateSafety(scenario) ? Options.STANDARD : Options.STANDARD.withoutChecks();
    }

    /** Returns the duration with which a scenario can start, so that it need not repeat the shorter tries of its copy. */
    public static long startingNanos(Scenario real, FailureOutcome copy) {
        // The real run can settle a little later than its copy.
        long needed = (long) Math.ceil(copy.result().run().simulated()) * SECOND
                + (copy.last().settled() ? CONFIRMATION_NANOS : 0);
        return startingNanos(real, copy.extended() ? needed : 0);
    }

    /** Returns the duration that is closest to a wanted one, between the scenario's own and the time that its RTO objectives need. */
    public static long startingNanos(Scenario real, long wantedNanos) {
        long verdictEnd = real.faults().stream()
                .filter(each -> JudgedFaults.rtoNanos(real, each) >= 0)
                .mapToLong(each -> endAfter(each.atNanos() / 1e9 + JudgedFaults.allowedNanos(real, each) / 1e9))
                .reduce(0, Math::max);
        long nanos = Math.min(wantedNanos, verdictEnd);
        boolean affordable = LoadEstimate.rate(real) * nanos / 1e9 <= RunExtension.JUDGING_TRANSACTIONS;
        return Math.max(affordable ? nanos : 0, real.durationNanos());
    }

    /** Runs the failure. Unless the request says otherwise, the faults determine how the run ends. It may be shorter than the scenario. */
    public FailureOutcome simulate() {
        FailureOutcome outcome = untested();
        return limitsHold(outcome) ? outcome : outcome.needingFullSize();
    }

    /** Asks {@link CopyDoubt} about the scaled form, and tests its limits. A miss by a queue needs no test, because it is always confirmed at full size. */
    private boolean limitsHold(FailureOutcome outcome) {
        boolean givesVerdict = request.proof() == RunProof.ALL_TYPES || request.proof() == RunProof.OBJECTIVES;
        boolean confirmsCopy = request.isFullSize() && request.model().scalesLoad();
        if (!givesVerdict || !(judged.loadsServers() || confirmsCopy) || outcome.needsFullSize()) {
            return true;
        }
        CopyLimits limits = new CopyLimits(scenario, outcome.last().trial());
        Verdict verdict = outcome.verdict();
        if (verdict == Verdict.MET && !CopyDoubt.after(limits).isEmpty()) {
            return false;
        }
        if (verdict == Verdict.UNKNOWN
                && !request.isFullSize()
                && limits.quotas().burst() >= 1) {
            return false; // Chance can use up a small burst allowance, and that raises a doubt.
        }
        Optional<Scenario> otherLimits = verdict == Verdict.MET
                ? limits.tighter()
                : verdict == Verdict.MISSED && !outcome.sample().queued() ? limits.looser() : Optional.empty();
        return otherLimits
                .map(other -> new FailureRun(this, other, request.unwatched()).untested())
                .map(other -> other.verdict() == verdict)
                .orElse(true);
    }

    private FailureOutcome untested() {
        FailureOutcome outcome = untilKnown();
        return judges() && outcome.verdict() == Verdict.MET ? outcome.asLastRun() : outcome;
    }

    private FailureOutcome untilKnown() {
        Shortening asked = request.shortening();
        boolean operated = asked == Shortening.UNTIL_RECOVERED;
        boolean hasSteps = FaultTrait.HAS_STEPS.holdsForAny(scenario.faults());
        long duration = scenario.durationNanos();
        if (request.proof() == RunProof.STATES) {
            Try only = tries.first(duration, asked);
            return outcome(only, only);
        }
        if (asked != null && !operated) {
            return outcomeAfter(duration, asked);
        }
        // Random and repeating faults would go on for as long as the run does.
        if (judges() ? hasSteps : ScenarioTimers.canExtend(scenario)) {
            // A run settles only after a fault. A scenario with operations alone would run for the whole limit.
            return outcomeAfter(scenario.faults().isEmpty() ? duration : MAX_NANOS, Shortening.UNTIL_RECOVERED);
        }
        if (operated && ScenarioTimers.canExtend(scenario)) {
            return outcomeAfter(duration, asked);
        }
        Shortening waiting = judges() ? Shortening.WAITS : Shortening.SETTLED;
        // A followed run must not settle before it reaches the outage that a watch has found.
        return outcomeAfter(duration, follows() || watchesTemporaryFailure() ? Shortening.WHILE_DOWN : waiting);
    }

    private boolean judges() {
        return request.proof() != RunProof.DOWNTIME;
    }

    private boolean watches() {
        return judges() && request.proof() != RunProof.OBJECTIVES && request.proof() != RunProof.STATES && !follows();
    }

    private boolean follows() {
        return request.isFollowed();
    }

    /** A run that waits for a repair reduces its load, which hides a type that sometimes fails. One run at full size therefore keeps it. */
    private boolean watchesTemporaryFailure() {
        double rate = LoadEstimate.rate(scenario);
        return watches()
                && scenario.settings().scale().isReal()
                && rate >= ScaleModel.MIN_REDUCED_RATE
                && rate * scenario.durationNanos() / 1e9 <= RunExtension.JUDGING_TRANSACTIONS
                && !JudgedFaults.temporaryFailures(scenario).isEmpty();
    }

    private FailureOutcome outcomeAfter(long limit, Shortening shortening) {
        Try first = tries.first(limit, shortening);
        // An operation that responds to no fault is measured as one, and is followed in the same way.
        if (scenario.faults().isEmpty() && (!judges() || first.result().faults().isEmpty())) {
            return outcome(first, first);
        }
        if (!ScenarioTimers.canExtend(scenario)) {
            boolean followable = judges() && hasAllInjections() && tries.isOpen(first);
            return ofFixedLength(first, followable ? tries.followed(first, limit, shortening) : first);
        }
        Try last = tries.followed(first, limit, shortening);
        if (!judges() || tries.isOpen(last)) {
            return outcome(first, last);
        }
        last = pastThreats(endsByItself() ? last : pastAlarms(last));
        if (!watches() || onlyRestores()) {
            return outcome(first, last);
        }
        return forWatching.isPresent() && lacksEvidence(last)
                ? watchedApart(first, last, limit, shortening)
                : withTypeEvidence(first, last, shortening);
    }

    /** Verified types need an observer only where this run can show failures that the long watch cannot. */
    private Optional<TypeEvidence> evidence() {
        boolean showsMore = judged.loadsServers()
                || (!judged.isReal()
                        && !JudgedFaults.temporaryFailures(scenario).isEmpty());
        return judges() && (watches() || showsMore)
                ? TypeEvidence.of(scenario, judged, !thinning.isReal())
                : Optional.empty();
    }

    private boolean lacksEvidence(Try tried) {
        long recovered = tries.recoveredNanos(tried);
        return tried.types().isPresent()
                && tried.meetsObjectives()
                && tried.types()
                        .get()
                        .shortfall(recovered, Math.max(SECOND, tried.endNanos() - recovered) / 1e9)
                        .isPresent();
    }

    /** Contended types have the same rate in every form. If this run's load can cause other failures, they are watched again at that load. */
    private FailureOutcome watchedApart(Try first, Try last, long limit, Shortening shortening) {
        FailureRun apart = new FailureRun(this, forWatching.orElseThrow(), request);
        // The rates give the length of the watch, so no shorter try is needed to find it.
        long recovered = tries.recoveredNanos(last);
        double seconds = apart.evidence()
                .flatMap(each -> each.shortfall(0, 1))
                .map(Shortfall::seconds)
                .orElse(0.0);
        double end = recovered + Math.ceil(1.25 * seconds) * 1e9;
        FailureOutcome watched =
                end > last.endNanos() && end <= Math.min((double) MAX_NANOS, apart.tries.affordableNanos(last))
                        ? apart.outcomeAfter((long) end, Shortening.WHILE_DOWN)
                        : apart.outcomeAfter(limit, shortening);
        boolean light = !judged.isReal() && !judged.loadsServers();
        if (watched.verdict() == Verdict.MET
                && (light || last.types().orElseThrow().hasNoFailures(recovered))) {
            return new FailureOutcome(
                    first.run(),
                    last.run(),
                    last.result(),
                    null,
                    Math.max(last.seconds(), watched.seconds()),
                    watched.typesVerified(),
                    watched.needsFullSize() || needsFullSize(last),
                    decisionSeconds());
        }
        boolean contention = watched.result().faults().stream()
                .anyMatch(each -> RecoveryPhase.CONTENTION.is(
                        LongestOutage.of(watched.result(), each).phase()));
        return watched.verdict() == Verdict.MISSED && (light || contention)
                ? new FailureOutcome(
                        first.run(), watched.last(), watched.result(), null, watched.seconds(), false, false, 0)
                : withTypeEvidence(first, last, shortening);
    }

    /** Returns true if a passing try has failures of a type that the real load, or another seed, may measure as an outage. */
    private boolean needsFullSize(Try tried) {
        if (tried.types().isEmpty() || !tried.meetsObjectives()) {
            return false;
        }
        long from = JudgedFaults.temporaryFailures(scenario).stream()
                .mapToLong(each -> each.atNanos() + JudgedFaults.allowedNanos(scenario, each) / 2)
                .min()
                .orElse(MAX_NANOS);
        // The long watch has spare capacity, so it shows no failures that the load causes.
        LoadScale own = scenario.settings().scale();
        from = own.loadsServers() || own.isReal() ? Math.min(from, tries.recoveredNanos(tried)) : from;
        return tried.types().get().failsOutside(tried.run().trial().away(), from, thinning);
    }

    /** True if a longer run injects no further fault. An open outage of a repeating fault can then be followed. */
    private boolean hasAllInjections() {
        return scenario.stopAttempts() == 0
                && scenario.faults().stream()
                        .allMatch(each -> !(each.action() instanceof RandomFaults && each.lasts())
                                && each.atNanos() + each.count() * each.everyNanos() < scenario.durationNanos());
    }

    /** A run that cannot be extended passes only if it is already long enough to show that its recovery lasts. */
    private FailureOutcome ofFixedLength(Try first, Try last) {
        if (!judges() || endsByItself() || !last.meetsObjectives()) {
            return outcome(first, last);
        }
        String remedy = "; raise 'duration' or 'stop', because a run with repeating faults or 'stop' is not extended";

        long watched = last.endNanos() - tries.recoveredNanos(last);

        return last.types()
                .filter(each ->
                        watches() && !JudgedFaults.lastingFailures(scenario).isEmpty())
                .flatMap(each -> each.shortfall(tries.recoveredNanos(last), Math.max(SECOND, watched) / 1e9))
                .map(each -> unverified(first, last, each.reason() + remedy))
                .orElse(outcome(first, last));
    }

    private static FailureOutcome unverified(Try first, Try last, String reason) {
        List<FaultResult> facts = last.result().faults().stream()
                .map(each -> each.withGap(EvidenceGap.SHORT_WATCH))
                .toList();
        RunResult result = last.result().with(VerdictRules.faults(facts, RunRole.TRY_OF_STUDY));
        return new FailureOutcome(first.run(), last.run(), result, reason, last.seconds(), false, false, 0);
    }

    /** Returns the time from the only fault to the first order; 0 if an alarm, whose time is random, can give an order. */
    private double decisionSeconds() {
        if (scenario.faults().size() != 1 || !scenario.around().monitors().isEmpty()) {
            return 0;
        }
        long ordered = scenario.around().operations().stream()
                .filter(each -> each.after() == null)
                .mapToLong(each -> each.atNanos())
                .min()
                .orElse(0);
        return Math.max(0, ordered - scenario.faults().get(0).atNanos()) / 1e9;
    }

    private boolean endsByItself() {
        return FaultTrait.ENDS_BY_ITSELF.holdsForAll(scenario.faults());
    }

    private boolean onlyRestores() {
        return FaultTrait.DATA_RECOVERY.holdsForAll(scenario.faults());
    }

    private FailureOutcome outcome(Try first, Try last) {
        return new FailureOutcome(
                first.run(),
                last.run(),
                last.result(),
                null,
                last.seconds(),
                false,
                needsFullSize(last),
                decisionSeconds());
    }

    /** Repeats a passing try until each alarm could have been raised, and follows the action of one that was. */
    private Try pastAlarms(Try first) {
        boolean affected = first.result().faults().stream().anyMatch(each -> each.noEffect() == null);
        boolean answered = first.result().faults().stream()
                .anyMatch(fault -> fault.rto().stream().anyMatch(each -> RecoveryPhase.DECIDE.isIn(each.parts())));
        boolean waits = request.awaitsAlarms() || FailureOutcome.raisedAlarm(first.result());
        if (answered
                || !affected
                || !waits
                || first.verdict() == null
                || !canWorsen(first)
                || !first.awaits(DeadlineKind.ALARM_ACTION)) {
            return first;
        }
        Try later = first.awaits(DeadlineKind.ALARM)
                ? tries.longer(endAfter(first.dueNanos(DeadlineKind.ALARM) / 1e9), Shortening.WAITS)
                : first;
        if (!canWorsen(later) || !FailureOutcome.raisedAlarm(later.result())) {
            return later;
        }
        Try acted = tries.longer(MAX_NANOS, Shortening.UNTIL_RECOVERED);
        return acted.seconds() > later.seconds() ? acted : later;
    }

    /** Repeats a try until no deadline is left that can stop service, or until the budget ends. */
    private Try pastThreats(Try tried) {
        double due = 0;
        for (FaultResult fault : tried.result().faults()) {
            due = Math.max(
                    due,
                    fault.findings()
                            .questions()
                            .threat()
                            .map(PendingChange::due)
                            .orElse(0.0));
        }
        if (due == 0 || !canWorsen(tried) || endAfter(due) > tries.affordableNanos(tried)) {
            return tried;
        }
        Try later = tries.longer(endAfter(due), Shortening.WHILE_DOWN);
        return later.endNanos() > tried.endNanos() ? pastThreats(later) : tried;
    }

    /** Returns true if a later outage would change the outcome that was requested. */
    private boolean canWorsen(Try tried) {
        return follows() || tried.verdict() == null ? !tries.isOpen(tried) : tried.meetsObjectives();
    }

    private static long endAfter(double dueSeconds) {
        return (long) Math.min(Math.ceil(dueSeconds) * SECOND + 3 * CONFIRMATION_NANOS, (double) MAX_NANOS);
    }

    /** Repeats a passing try until every transaction type has enough requests after the recovery. */
    private FailureOutcome withTypeEvidence(Try first, Try passed, Shortening shortening) {
        boolean keepsLoad = shortening == Shortening.WHILE_DOWN
                && scenario.settings().scale().isReal();
        Try tried = passed;
        boolean lengthened = shortening == Shortening.WHILE_DOWN;
        while (tried.types().isPresent() && tried.meetsObjectives()) {
            // A chance outage within the objective must not restart the count.
            long recovered = tries.recoveredNanos(passed);
            long watched = Math.max(SECOND, tried.endNanos() - recovered);
            Optional<Shortfall> lacking = tried.types().get().shortfall(recovered, watched / 1e9);
            if (lacking.isEmpty()) {
                boolean doubtful = needsFullSize(tried);
                boolean verified = keepsLoad ? !doubtful : lengthened;
                return new FailureOutcome(
                        first.run(),
                        tried.run(),
                        tried.result(),
                        null,
                        tried.seconds(),
                        verified && tried.types().get().isClear(recovered),
                        doubtful,
                        decisionSeconds());
            }
            double wanted = Math.max(2.0 * watched, 1.2e9 * lacking.get().seconds());
            // A type that already fails may miss the objective sooner, so its watch grows in steps.
            double next = lacking.get().suspicious()
                    ? Math.min(wanted, (double) GROWTH * Math.max(watched, CONFIRMATION_NANOS))
                    : wanted;
            if (next > Math.min(tries.affordableNanos(tried), (double) (MAX_NANOS - recovered))) {
                return unverified(first, tried, lacking.get().reason());
            }
            Try extended = tries.longer(recovered + (long) Math.ceil(next / 1e9) * SECOND, Shortening.WHILE_DOWN);
            if (extended.endNanos() <= tried.endNanos()) {
                return unverified(first, tried, lacking.get().reason());
            }
            tried = extended;
            lengthened = true;
        }
        return new FailureOutcome(
                first.run(),
                tried.run(),
                tried.result(),
                null,
                tried.seconds(),
                keepsLoad && tried.meetsObjectives(),
                false,
                decisionSeconds());
    }
}
