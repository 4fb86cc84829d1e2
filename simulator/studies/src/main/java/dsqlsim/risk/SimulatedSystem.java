package dsqlsim.risk;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.evidence.CaseRunner;
import dsqlsim.evidence.FailureOutcome;
import dsqlsim.evidence.FailureRun;
import dsqlsim.evidence.RunRequest;
import dsqlsim.fault.ClockFault;
import dsqlsim.fault.ConnectionFailure;
import dsqlsim.fault.DiskFault;
import dsqlsim.fault.Fault;
import dsqlsim.ledger.Preset;
import dsqlsim.ledger.Settings;
import dsqlsim.measure.downtime.UsersAway;
import dsqlsim.random.Randomness;
import dsqlsim.refit.OperatorPolicy;
import dsqlsim.refit.Port;
import dsqlsim.report.FailureHarm;
import dsqlsim.report.FailureHarm.OutageEnd;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.Outages;
import dsqlsim.report.RpoExposure;
import dsqlsim.report.RunResult;
import dsqlsim.risk.DesignRisk.FailingSystem;
import dsqlsim.risk.Episode.Failure;
import dsqlsim.risk.EpisodeOutcome.AwayTime;
import dsqlsim.risk.EpisodeOutcome.LastingOutage;
import dsqlsim.risk.JudgedFailure.FailureJudge;
import dsqlsim.run.conclude.Trial;
import dsqlsim.run.drive.ScenarioTimers;
import dsqlsim.run.estimate.CopyDoubt;
import dsqlsim.run.estimate.ShortRun;
import dsqlsim.run.play.Options;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.FailureRate;
import dsqlsim.scenario.Scenario;
import dsqlsim.sensitivity.CauseReplay;
import dsqlsim.service.Clusters;
import dsqlsim.service.Order.ScheduledOrder;
import dsqlsim.txn.Deadline.DeadlineKind;
import dsqlsim.workload.ArrivalsSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Simulates episodes of failures on one architecture under a scenario's load. The scenario's own faults are left out. */
final class SimulatedSystem implements FailingSystem, FailureJudge {
    /** Clients are watched for this long after the last repair. An evicted region is readmitted after a minute. */
    static final double WATCHED_SECONDS = 120;

    private static final double CALM_SECONDS = 15;

    /** Each workload sends this many transactions before the first failure, to establish its normal latency. */
    private static final double USUAL = 60;

    private static final double NANOS = 1e9;
    private static final String NEW_MACHINE = "self-managed.provision";

    /** Fault times are rounded to nanoseconds in a run. */
    private static final double SAME_TIME_SECONDS = 1e-3;

    /** A degradation is known only to its last unserved request. If that is this close to a repair, it lasted until the repair. */
    private static final double DEGRADATION_GAP_SECONDS = 10;

    /** A traffic switch is not followed if this share of the failures is repaired before its end. */
    private static final double REPAIRED_SHARE = 0.9999;

    private static final Options OPTIONS = Options.STANDARD.withoutChecks().withoutControlRuns();

    private final Architecture design;
    private final Scenario scenario;
    private final List<FailureRate> failures;
    private final double calmSeconds;
    private final boolean shorten;
    private final ScaleModel model;

    /** By failure: true if the architecture has nothing in the places that fail. */
    private final boolean[] harmless;

    /** With {@code shorten} false, every run covers its planned length at full load. */
    SimulatedSystem(Port fit, List<FailureRate> failures, boolean shorten) {
        this.design = fit.architecture();
        this.failures = failures;
        this.shorten = shorten;
        List<ScheduledOrder> life = fit.scenario().around().operations().stream()
                .filter(each -> Clusters.ACTIONS.contains(each.order().action()))
                .toList();
        List<ScheduledOrder> kept = new ArrayList<>(life);
        kept.addAll(OperatorPolicy.stepsAfterAlarms(fit.scenario()));
        Scenario quiet = OperatorPolicy.withoutFaults(fit.scenario())
                .answered(fit.scenario().around().operations().stream()
                        .filter(kept::contains)
                        .toList());
        this.scenario = waitsForRepair(quiet, failures) ? quiet.assuming(NEW_MACHINE, "100000h") : quiet;
        double rarest = scenario.workloads().stream()
                .map(each -> each.arrivals() instanceof ArrivalsSpec.OpenLoop open ? open.ratePerSecond() : USUAL)
                .min(Comparator.naturalOrder())
                .orElse(USUAL);
        this.calmSeconds = Math.max(CALM_SECONDS, USUAL / rarest);
        this.model = model(fit, failures, shorten);
        this.harmless = new boolean[failures.size()];
        for (int i = 0; shorten && life.isEmpty() && i < harmless.length; i++) {
            harmless[i] = ShortRun.cannotAffect(failures.get(i).at("failure", 1, 1), scenario, design);
        }
    }

    /** Returns the scale model of an architecture for some failures. */
    static ScaleModel model(Port fit, List<FailureRate> failures, boolean shorten) {
        Scenario struck = fit.scenario()
                .facing(failures.stream().map(each -> each.at("failure", 1, 1)).toList());
        return shorten ? ScaleModel.of(struck).forFaultsOf(struck) : ScaleModel.NONE;
    }

    /**
     * The ideal preset provisions and restores in no time, which would turn every outage into a loss of data. There, operators wait for the
     * repair, unless the scenario sets a provisioning time or a disk can fail.
     */
    private static boolean waitsForRepair(Scenario scenario, List<FailureRate> failures) {
        return scenario.preset() == Preset.IDEAL
                && !scenario.settings().overridden(NEW_MACHINE)
                && failures.stream().noneMatch(each -> each.action() instanceof DiskFault);
    }

    /** Returns how long a failure must be simulated to see whether operators or timers change its effect. */
    static double settledSeconds(Port fit) {
        Scenario scenario = fit.scenario();
        long operated = OperatorPolicy.outcomeNanos(OperatorPolicy.withoutFaults(scenario), fit.architecture());
        return Math.max(
                        scenario.settings().nanos("risk.settled-after"),
                        operated + ScenarioTimers.lagLimitNanos(scenario))
                / NANOS;
    }

    /** Returns {@link DesignRisk.Effort#onsetSeconds}: the lifetime of the clocks' bound, or of open connections. */
    static Map<Integer, Double> onsetSeconds(Port fit, List<FailureRate> failures) {
        Settings settings = fit.scenario().settings().remembering();
        boolean dsql = fit.architecture().family() == Family.DSQL;
        long oldest = fit.scenario().workloads().stream()
                .mapToLong(each -> each.connections().maxAgeNanos())
                .reduce(0, Math::max);
        Map<Integer, Double> onsets = new TreeMap<>();
        for (int hazard = 0; hazard < failures.size(); hazard++) {
            long nanos = switch (failures.get(hazard).action()) {
                case ClockFault clock
                when dsql && clock.wrong() instanceof ClockFault.LoseSync -> settings.nanos("clock.void-after");
                case ConnectionFailure refusal
                when refusal.keepsOpenConnections() ->
                    dsql ? Math.min(oldest, settings.nanos("router.connection-max-age")) : oldest;
                default -> Long.MAX_VALUE;
            };
            if (nanos < ScenarioTimers.MAX_RECOVERY_NANOS) {
                onsets.put(hazard, nanos / NANOS);
            }
        }
        return onsets;
    }

    @Override
    public EpisodeOutcome suffer(Episode episode, double watched, long key) {
        return suffer(new EpisodeRun(episode, watched, key, false));
    }

    @Override
    public EpisodeOutcome sufferAtFullLoad(Episode episode, double watched, long key) {
        return suffer(new EpisodeRun(episode, watched, key, true));
    }

    private EpisodeOutcome suffer(EpisodeRun run) {
        Episode episode = run.episode();
        boolean spared = Double.isFinite(episode.length())
                && episode.failures().stream().allMatch(each -> harmless[each.hazard()]);
        return spared ? new EpisodeOutcome(episode, List.of(), 0, 0, Map.of()) : simulate(run).outcome;
    }

    /** The replays have the size of the run whose cause they test. */
    @Override
    public LastingOutage testCause(EpisodeRun run) {
        SimulatedEpisode made = simulate(run);
        double simulated = made.result.run().simulated();
        Scenario real = struck(run).lasting((long) (simulated * NANOS));
        RunResult tested = CauseReplay.testShortened(
                made.result,
                real,
                written -> Optional.of(Port.to(written, design))
                        .filter(Port::fits)
                        .map(fit -> new SimulatedSystem(fit, failures, shorten).struck(run))
                        .map(each -> model.apply(each, made.request.fidelity())));
        return LastingOutages.explainTested(tested, real);
    }

    private record SimulatedEpisode(RunRequest request, RunResult result, EpisodeOutcome outcome) {}

    private SimulatedEpisode simulate(EpisodeRun run) {
        RunRequest request = Double.isInfinite(run.episode().length())
                ? RunRequest.recovery(model)
                : atDepth(RunRequest.episode(model, run.atFullLoad()));
        SimulatedEpisode scaled = simulate(run, request);
        LastingOutage lasting = scaled.outcome.lasting();
        boolean doubtful = !CopyDoubt.ofDowntime(scaled.result.faults(), lasting == null ? null : lasting.phase())
                .isEmpty();
        return doubtful && model.scalesLoad() ? simulate(run, request.atFullSize()) : scaled;
    }

    private SimulatedEpisode simulate(EpisodeRun run, RunRequest request) {
        double begin = begin(run.key());
        boolean repaired = Double.isFinite(run.episode().length());
        Options options = repaired ? OPTIONS : Options.STANDARD.withoutChecks();
        FailureOutcome made = CaseRunner.simulate(struck(run), run.key() & Long.MAX_VALUE, options, request);
        double moved = repaired ? 0 : usersMovedSeconds(made);
        if (moved > 0 && canLastUntil(run.episode(), moved - begin)) {
            Scenario longer = struck(run).lasting((long) ((moved + WATCHED_SECONDS) * NANOS));
            RunRequest waiting = request.throughLongWait();
            request = request.isFullSize() ? waiting.atFullSize() : waiting;
            made = CaseRunner.simulate(longer, run.key() & Long.MAX_VALUE, options, request);
        }
        double end = repaired ? plannedSeconds(run) : made.result().run().simulated();
        Episode episode = repaired ? run.episode() : run.episode().until(end - begin);
        return new SimulatedEpisode(request, made.result(), outcome(episode, begin, end, made));
    }

    private boolean canLastUntil(Episode episode, double seconds) {
        return episode.failures().stream()
                .anyMatch(each ->
                        each.from() + failures.get(each.hazard()).lasts().quantile(REPAIRED_SHARE) / NANOS > seconds);
    }

    /** Returns the time by which the last users have left an outage that is still open; 0 without a traffic switch. */
    private static double usersMovedSeconds(FailureOutcome outcome) {
        Trial trial = outcome.last().trial();
        // The first users who have moved are served, which can look like a recovery in the last seconds of a run.
        double late = outcome.result().run().simulated() - DEGRADATION_GAP_SECONDS;
        boolean open = trial.away().stream().anyMatch(each -> each.to() > late);
        return trial.pending().stream()
                .filter(each -> open && each.kind() == DeadlineKind.TRAFFIC_SWITCH && !each.threatens())
                .mapToDouble(each -> each.dueNanos() / NANOS)
                .max()
                .orElse(0);
    }

    /** Returns the length of a run without shortening; 0 if no repair ends it, so that its recovery decides. */
    private double plannedSeconds(EpisodeRun run) {
        double length = run.episode().length();
        return Double.isInfinite(length) ? 0 : begin(run.key()) + length + run.watched();
    }

    private Scenario struck(EpisodeRun run) {
        return struck(run.episode(), begin(run.key()), plannedSeconds(run));
    }

    private RunRequest atDepth(RunRequest request) {
        return shorten ? request : request.whole();
    }

    private double begin(long key) {
        return scenario.warmupNanos() / NANOS + calmSeconds + 5 * Randomness.uniform(key);
    }

    /** Judges one failure as {@code assess} does, until its outcome is known. Its repair is not simulated. */
    @Override
    public JudgedFailure judge(int hazard, long key, RunRequest request) {
        if (harmless[hazard]) {
            return JudgedFailure.HARMLESS;
        }
        double begin = begin(key);
        Episode unrepaired = Episode.of(hazard, Double.POSITIVE_INFINITY);
        Scenario struck = struck(unrepaired, begin, begin + WATCHED_SECONDS);
        Options options = FailureRun.checkedIfUnsafe(struck);
        FailureOutcome made = CaseRunner.simulate(struck, key & Long.MAX_VALUE, options, atDepth(request));
        double end = made.result().run().simulated();
        EpisodeOutcome course = outcome(unrepaired.until(end - begin), begin, end, made);
        if (made.harm().end() == OutageEnd.OPEN || course.lasting() != null) {
            // A verdict can be known before the outage ends. Only a longer run shows whether it needs the repair.
            RunRequest following = RunRequest.recovery(model).in(request.fidelity());
            course = simulate(new EpisodeRun(unrepaired, WATCHED_SECONDS, key, false), following).outcome;
        }
        return JudgedFailure.of(made, request.fidelity(), course);
    }

    private Scenario struck(Episode episode, double begin, double end) {
        List<Fault> faults = new ArrayList<>();
        for (Failure each : episode.failures()) {
            long from = (long) ((begin + each.from()) * NANOS);
            long lasts = Double.isInfinite(each.to())
                    ? Fault.LASTS
                    : Math.max(1, (long) ((each.to() - each.from()) * NANOS));
            faults.add(failures.get(each.hazard()).at("failure-" + (faults.size() + 1), from, lasts));
        }
        Scenario struck = scenario.facing(faults).lasting((long) (end * NANOS));
        return OperatorPolicy.in(struck, design).scenario();
    }

    /** {@code planned} is the length of the run without shortening, in seconds. */
    private EpisodeOutcome outcome(Episode episode, double begin, double planned, FailureOutcome outcome) {
        ShortRun run = outcome.last();
        RunResult result = outcome.result();
        List<AwayTime> away = new ArrayList<>();
        double served = planned;
        for (UsersAway each : run.trial().away()) {
            double to = Math.min(each.to(), result.run().simulated());
            away.add(untilRepair(new AwayTime(Math.max(0, each.from() - begin), to - begin, each.unserved()), episode));
            served -= Math.max(0, Math.min(to, planned) - each.from());
        }
        FailureHarm harm = outcome.harm();
        List<Integer> interrupted = interrupted(episode, begin, run, away);
        return new EpisodeOutcome(
                episode,
                away,
                outcome.expectedLostCommits(),
                Math.round(run.commitsPerSecond() * served),
                parts(result),
                harm.secondsAtRisk(),
                harm.commits().overwritten(),
                harm.exposure() != null && harm.exposure().cause().equals(RpoExposure.WRITE_CONFLICTS),
                result.overwritten() > 0,
                interrupted,
                interrupted.isEmpty() ? lasting(episode, away, result) : null,
                result.faults().stream().anyMatch(each -> each.findings().failingLoad() != null),
                outcome.duplicates() > 0);
    }

    /** Extends a lasting degradation to the change that follows its last unserved request closely. */
    private static AwayTime untilRepair(AwayTime period, Episode episode) {
        if (!period.down() && period.to() - period.from() >= DEGRADATION_GAP_SECONDS) {
            for (double change : episode.changes()) {
                if (change > period.to() && change - period.to() < DEGRADATION_GAP_SECONDS) {
                    return new AwayTime(period.from(), change, period.unserved());
                }
            }
        }
        return period;
    }

    private @Nullable LastingOutage lasting(Episode episode, List<AwayTime> away, RunResult result) {
        double justBeforeRepair = episode.length() - 1;
        return away.stream()
                .filter(each -> episode.failures().size() == 1)
                .filter(each -> each.from() < justBeforeRepair && each.to() > justBeforeRepair)
                .findFirst()
                .map(each -> LastingOutages.explain(result, each))
                .orElse(null);
    }

    /** Returns the stretches of an episode that ended during a recovery, or so soon after one that the run cannot tell. */
    private static List<Integer> interrupted(Episode episode, double begin, ShortRun run, List<AwayTime> away) {
        double[] changes = episode.changes();
        List<Integer> stretches = new ArrayList<>();
        for (int i = 1; i < changes.length; i++) {
            double end = begin + changes[i];
            double change = changes[i];
            boolean justRecovered = away.stream()
                    .anyMatch(each -> each.down() && each.to() >= change - 1 && each.to() < change - SAME_TIME_SECONDS);
            if (justRecovered
                    || run.interruptedAtSeconds().stream().anyMatch(each -> Math.abs(each - end) < SAME_TIME_SECONDS)) {
                stretches.add(i - 1);
            }
        }
        return stretches;
    }

    /** Returns the phases of the longest recovery. */
    private static Map<String, Double> parts(RunResult result) {
        return result.faults().stream()
                .flatMap(each -> each.rto().stream())
                .filter(each -> each.seconds() != null && !each.parts().isEmpty())
                .max(Outages.BY_LENGTH)
                .map(RecoveryTime::parts)
                .orElse(Map.of());
    }
}
