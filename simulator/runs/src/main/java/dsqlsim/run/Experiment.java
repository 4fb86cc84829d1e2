package dsqlsim.run;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Deployment;
import dsqlsim.architecture.Deployment.Waiting;
import dsqlsim.architecture.Guarantees;
import dsqlsim.fault.RunningSystem;
import dsqlsim.kernel.Randomness;
import dsqlsim.kernel.Simulation;
import dsqlsim.kernel.internal.LoadScale;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.measure.MeasurePlan;
import dsqlsim.measure.internal.BlockerLog;
import dsqlsim.report.RunResult;
import dsqlsim.report.SafetyResult;
import dsqlsim.restore.Restores;
import dsqlsim.run.internal.NormalScenario;
import dsqlsim.run.internal.ScenarioTimers;
import dsqlsim.run.internal.scale.EstimatedRun;
import dsqlsim.scenario.Scenario;
import dsqlsim.trace.Tracer.Labels;
import dsqlsim.trace.Tracer.Tracers;
import dsqlsim.txn.Observer;
import dsqlsim.txn.internal.OpenWaits.WaitSource;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.Clients;
import dsqlsim.workload.Ids;
import dsqlsim.workload.Keyspace;
import dsqlsim.world.Geography;
import dsqlsim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * One run of one scenario on one architecture. The constructor builds the world, deploys the architecture, starts the clients and
 * schedules the faults. The run then advances in slices of simulated time.
 */
public final class Experiment {
    /** A run has at least this many slices. Progress, audits and early ends are evaluated between slices. */
    private static final int SLICES = 200;

    private static final long MAX_SLICE_NANOS = 1_000_000_000L;

    final Scenario scenario;
    final Architecture architecture;
    final Options options;

    /** True if a shortened run has reduced its load. Its control run may then do the same. */
    boolean reducedLoad;

    /** True if the run has {@link Shortening#SAMPLED}, as its control runs then do. */
    boolean sampled;

    /** The times at which service changed between two samples. */
    final List<Long> skippedChanges = new ArrayList<>();

    /** Those times of an earlier try. This run has the full load around them. */
    List<Long> knownChanges = List.of();

    /** The events of the control runs that omitted some faults or the application. */
    long controlEvents;

    final Simulation simulation;
    final World world;
    final Keyspace keyspace;
    final Deployment deployment;
    final MeasurePlan plan;
    final Listeners listeners;
    final SurroundingServices surroundings;
    /** Null unless the scenario has a mistake or restores older data. */
    final Restores restores;

    final Clients clients;
    final Operators operators;
    final Runbook runbook;
    final OrderRehearsal rehearsal;
    final FaultTimeline faults;
    final PlaceStates places;
    final Blockers blockers;
    final PendingChanges pending;
    final Obstacles obstacles = new Obstacles(this);
    private final Architecture.Setup setup;
    private boolean stopped;

    /** True if a driver advanced the run. Its database can be a real one, whose deadlines are not known. */
    boolean driven;

    /** Null unless this is a try of a scenario that states no duration. */
    FollowedRun followed;

    /** Null unless the result is reported as an estimate. */
    EstimatedRun estimate;

    Experiment(Scenario given, Architecture architecture, long seed, Options options) {
        this(given, architecture, seed, options, null);
    }

    Experiment(Scenario written, Architecture architecture, long seed, Options options, MeasurePlan fixed) {
        rehearsal = new OrderRehearsal(written, architecture, seed, fixed == null && options.measured());
        Scenario given = rehearsal.applyTo(written);
        scenario = given.forOneRun();
        this.architecture = architecture;
        this.options = options;
        simulation = new Simulation(seed);
        simulation.poll(Experiment::checkInterruption);
        if (options.listener() != null) {
            simulation.onEvent(options.listener());
        }
        ScenarioFacts facts = new ScenarioFacts(scenario);
        Geography geography = facts.geography;
        keyspace = Keyspace.of(scenario.workloads());
        NodeClocks clocks = new NodeClocks(geography, scenario.settings(), scenario.clocks());
        LinkLatency latency = new LinkLatency(geography, scenario.settings(), scenario.network(), architecture);
        plan = fixed == null ? facts.plan(architecture, rehearsal.types) : fixed;
        listeners =
                new Listeners(options, plan, Listeners.limits(scenario, architecture), facts.checksReads(architecture));
        if (listeners.checkers != null) {
            listeners.checkers.timeBy(simulation::now);
        }
        runbook = new Runbook(scenario.around().operations(), listeners.recorder);
        Observer observer = runbook.addTo(listeners.observer());
        world = new World(simulation, geography, latency, clocks::of, observer);
        trace(facts);
        setup = facts.setup();
        deployment = architecture.deploy(world, setup);
        operators = new Operators(world, deployment);
        listeners.ask(deployment.survivors());
        surroundings = new SurroundingServices(this, runbook);
        restores = RestoreSetup.of(this, surroundings.gateway());
        clients = Clients.start(
                simulation,
                restores == null ? surroundings.gateway() : restores.gateway(),
                surroundings.heard(observer),
                scenario.workloads(),
                keyspace,
                geography,
                setup::shardOf,
                (index, spec) -> surroundings.name(spec),
                surroundings.application::hosting,
                PlantedBug.of(scenario.settings().text("faults.planted-bug")));
        scale();
        surroundings.begin();
        if (scenario.stopAttempts() > 0) {
            clients.whenAttempts(scenario.stopAttempts(), scenario.warmupNanos(), this::stop);
        }
        RunningSystem system = new RunningSystem(
                world, deployment, clients, operators::actAfter, surroundings.hasNames() ? surroundings::dns : null);
        system.recoverWith(restores);
        if (!architecture.span().several()) {
            system.shareFirstEndpoint();
        }
        faults = new FaultTimeline(scenario, architecture, system, deployment);
        operators.beforePromotion = faults.exposures::beforePromotion;
        places = new PlaceStates(world, new ClientRoutes(world, scenario.workloads()), faults);
        blockers = new Blockers(world, architecture.family(), deployment, places.spares);
        pending = new PendingChanges(this, given);
        world.onHostReplaced(places::note);
        faults.schedule(simulation, observer, this::faultsChanged);
        world.quotas().endStartUpAt(ScenarioTimers.startUpNanos(scenario));
        if (listeners.recorder != null) {
            listeners.recorder.blameOn(new WorkloadSubjects(scenario.workloads(), keyspace, clients, deployment));
            if (architecture.family() == Architecture.Family.DSQL) {
                listeners.recorder.watchSize(facts.initialSize());
            }
            if (!scenario.settings().scale().brief()) {
                listeners.recorder.clocks(places::clockBound);
                if (!scenario.faults().isEmpty()) {
                    listeners.recorder.watchReplicaLag(places::replicaLag);
                }
            }
            faults.beforeRepair = obstacles::record;
            listeners.recorder.watchWaits(
                    clients::reportWaits, deployment instanceof WaitSource source ? source : waits -> {});
            listeners.recorder.billAt(Bill.statedLoad(scenario));
            listeners.recorder.onCommit(places.routes::committed);
            listeners.recorder.onAttempt(places.routes::ended);
            listeners.recorder.places(node -> world.node(node).region);
            listeners.recorder.explainWith(facts.traits(keyspace, architecture, world.timers()));
            listeners.recorder.watchBlockers(new BlockerLog(blockers));
            if (options.settledPhases()
                    || scenario.expectations().stream()
                            .anyMatch(each -> each.phase().startsWith("settled "))) {
                listeners.recorder.measureSettledPhases();
            }
            if ((!given.objectives().isEmpty()
                            || (options.controlRuns() && !given.faults().isEmpty()))
                    && given.workloads().stream().noneMatch(each -> each.arrivals() instanceof ArrivalsSpec.Schedule)) {
                listeners.recorder.compareWith(new RunWithoutFaults(this, NormalScenario.of(given)));
            }
            if (options.controlRuns()) {
                listeners.recorder.controlWith(new ScenarioControls(this, given));
            }
        }
    }

    /** Tells servers, pools and measures the real load behind a scale model. */
    private void scale() {
        LoadScale scale = scenario.settings().scale();
        if (scale.isReal()) {
            return;
        }
        int workloads = scale.workloads().size();
        if (scale.loadsServers()) {
            world.weighAttempts(attempt -> Ids.workloadOf(attempt) < workloads
                    ? scale.weight(Ids.workloadOf(attempt), clients.kindOf(attempt))
                    : 1);
        }
        for (int i = 0; i < workloads; i++) {
            clients.scalePools(i, scale.workloads().get(i).connections());
        }
        if (listeners.recorder != null) {
            listeners.recorder.weighWith(scale);
        }
    }

    private void faultsChanged() {
        pending.faultsChanged();
        places.note();
        surroundings.application.faultsChanged();
        clients.adaptPools(new DegradedZones(world)::in);
        if (listeners.recorder != null) {
            listeners.recorder.faultsChanged(simulation.now());
        }
        if (restores != null) {
            restores.faultsChanged();
        }
    }

    private void trace(ScenarioFacts facts) {
        if (!options.tracers().isEmpty()) {
            Labels labels = facts.labels(keyspace);
            options.tracers().forEach(each -> each.attach(world, labels));
            world.watch(options.tracers().size() == 1 ? options.tracers().get(0) : new Tracers(options.tracers()));
        }
    }

    /** Runs a scenario once. */
    public static RunResult run(Scenario scenario, Architecture architecture, long seed, Options options) {
        return trial(scenario, architecture, seed, options).result();
    }

    /** Runs a scenario once, for its result and its scalars. Without a stated duration, the run follows a pending recovery. */
    public static Trial trial(Scenario scenario, Architecture architecture, long seed, Options options) {
        if (scenario.hasDefaultDuration()) {
            return new FollowedRun(scenario, architecture, seed).trial(options);
        }
        return scenario.isEstimate()
                ? new Estimator(scenario, architecture, 0).trial(seed, options, null)
                : new ResultOfRun(played(scenario, architecture, seed, options)).trial();
    }

    /** Returns an exact run that has reached its end. */
    static Experiment played(Scenario scenario, Architecture architecture, long seed, Options options) {
        Experiment run = new Experiment(scenario, architecture, seed, options);
        run.play(EarlyEnd.NEVER);
        return run;
    }

    /** Returns the scenario whose pools and limits a report names. */
    Scenario stated() {
        return estimate == null ? scenario : estimate.stated();
    }

    /** Returns the time at which a run with this seed ends. Finding it can take a run. */
    public static long finalDurationNanos(Scenario scenario, long seed) {
        FollowedRun run = new FollowedRun(scenario.exact(), scenario.topology().design(), seed);
        return run.withFinalDuration().durationNanos();
    }

    /** Runs a scenario once, while {@code driver} advances the time. The run ends where the driver leaves it. */
    public static Trial driven(
            Scenario scenario,
            Architecture architecture,
            long seed,
            Options options,
            BiConsumer<Simulation, Clients> driver) {
        Experiment experiment = new Experiment(scenario, architecture, seed, options);
        if (experiment.listeners.recorder != null) {
            // A driven architecture can be a real database, which must get no load from a second run.
            experiment.listeners.recorder.compareWith(null);
        }
        experiment.driven = true;
        driver.accept(experiment.simulation, experiment.clients);
        experiment.listeners.finish(experiment.simulation.now());
        return new ResultOfRun(experiment).trial();
    }

    /** Runs a scenario once with the safety checks and without measurements. */
    public static SafetyRun check(Scenario scenario, Architecture architecture, long seed, Options options) {
        return check(scenario, architecture, seed, options, EarlyEnd.NEVER);
    }

    /** Runs a scenario once with the safety checks and without measurements, until its end or an early end. */
    public static SafetyRun check(
            Scenario scenario, Architecture architecture, long seed, Options options, EarlyEnd end) {
        Experiment experiment = new Experiment(scenario, architecture, seed, options.unmeasured());
        experiment.play(end);
        return new SafetyRun(
                experiment.safety(),
                experiment.simulation.fired(),
                hex(experiment.listeners.fingerprint.value()),
                experiment.deployment.waiting(),
                experiment.stopped);
    }

    /** Derives the non-negative seed of a replication. The first replication uses the scenario's seed. */
    public static long seedOf(long seed, int replication) {
        long key = Randomness.key(Randomness.key(seed, "replication"), replication);
        return replication == 0 ? seed : key & Long.MAX_VALUE;
    }

    /** Returns the guarantees of an architecture in a scenario's configuration. */
    public static Guarantees guarantees(Scenario scenario, Architecture architecture) {
        return architecture.guarantees(new ScenarioFacts(scenario).setup());
    }

    // ---- running

    /** Ends a run whose thread was interrupted. The event loop polls by event count, so a run stops promptly at any arrival rate. */
    private static void checkInterruption() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the run was interrupted");
        }
    }

    private void stop() {
        stopped = true;
        simulation.stop();
    }

    void play(EarlyEnd end) {
        PeriodicChecks checks = new PeriodicChecks(this);
        playUntil(() -> false, () -> {
            checks.runDue();
            stopped |= end.isReached(simulation.now(), deployment::waiting);
        });
        listeners.finish(simulation.now());
    }

    /**
     * Advances the run until it ends or {@code done} returns true. {@code afterSlice} runs after every slice. A listener that stops
     * the simulation ends the current slice early.
     */
    void playUntil(BooleanSupplier done, Runnable afterSlice) {
        long endNanos = scenario.durationNanos();
        long sliceNanos = Math.max(1, Math.min(MAX_SLICE_NANOS, endNanos / SLICES));
        scenario.settings().unasked(() -> {
            while (simulation.now() < endNanos && !stopped && !done.getAsBoolean()) {
                simulation.runUntil(Math.min(endNanos, simulation.now() + sliceNanos));
                simulation.resume();
                afterSlice.run();
                if (options.progress() != null) {
                    options.progress().accept(progress());
                }
            }
        });
    }

    /** Returns true if the scenario has a duration, and does not end only by its number of attempts. */
    boolean isTimed() {
        return scenario.durationNanos() < Scenario.UNBOUNDED;
    }

    /** The completed fraction of the run: of its duration or of its attempts, whichever is greater. */
    private double progress() {
        double ofTime = isTimed() ? (double) simulation.now() / scenario.durationNanos() : 0;
        double ofAttempts = scenario.stopAttempts() > 0 ? (double) clients.attempts() / scenario.stopAttempts() : 0;
        return Math.min(1, Math.max(ofTime, ofAttempts));
    }

    // ---- results

    /** The results of the safety checks, judged against the architecture's guarantees. */
    List<SafetyResult> safety() {
        boolean sparse = scenario.settings().scale().heartbeatNanos() > 0;
        return listeners.checkers.results(architecture.guarantees(setup)::promises).stream()
                .filter(each -> !sparse || !LoadScale.READ_CHECKS.contains(each.check()))
                .toList();
    }

    static String hex(long value) {
        return String.format(Locale.ROOT, "%016x", value);
    }

    /** A condition that ends a run early. It is evaluated after every slice. */
    @FunctionalInterface
    public interface EarlyEnd {
        EarlyEnd NEVER = (now, waiting) -> false;

        boolean isReached(long now, Supplier<Waiting> waiting);
    }

    /**
     * The results of the safety checks of a run without measurements.
     *
     * @param events number of simulated events
     * @param waiting work that was still blocked at the end of the run
     */
    public record SafetyRun(
            List<SafetyResult> safety, long events, String fingerprint, Waiting waiting, boolean endedEarly) {
        public SafetyRun {
            safety = List.copyOf(safety);
        }
    }
}
