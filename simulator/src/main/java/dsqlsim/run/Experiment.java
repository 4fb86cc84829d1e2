package dsqlsim.run;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Deployment;
import dsqlsim.architecture.Deployment.Waiting;
import dsqlsim.architecture.Guarantees;
import dsqlsim.fault.ClockFault;
import dsqlsim.fault.RandomFaults;
import dsqlsim.fault.RunningSystem;
import dsqlsim.fault.Target;
import dsqlsim.kernel.Randomness;
import dsqlsim.kernel.Simulation;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.ledger.Settings;
import dsqlsim.measure.MeasurePlan;
import dsqlsim.report.RunResult;
import dsqlsim.report.SafetyResult;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.Scenario.ClockSpec;
import dsqlsim.trace.Tracer.Labels;
import dsqlsim.trace.Tracer.Tracers;
import dsqlsim.txn.Observer;
import dsqlsim.workload.Clients;
import dsqlsim.workload.Keyspace;
import dsqlsim.world.Clock;
import dsqlsim.world.Geography;
import dsqlsim.world.Node;
import dsqlsim.world.World;
import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * One run of one scenario on one architecture: a world is made, the design deployed, clients and faults set loose, and the result
 * read off.
 */
public final class Experiment {
    private static final int SLICES = 200;
    private static final long SLICE_MAX = 1_000_000_000L;
    /** How often every copy of storage is read and checked in a run. */
    private static final int STORAGE_READS = 8;
    /** So many events lie between two audits of a deployment at least, that they cost little beside them. */
    private static final int AUDIT_EVERY = 500;

    private static final long FORGET_EVERY = 120_000_000_000L;

    final Scenario scenario;
    final Architecture architecture;
    final Options options;
    final Simulation simulation;
    final World world;
    final Keyspace keyspace;
    final Deployment deployment;
    final MeasurePlan plan;
    final Listeners listeners;
    final SurroundingServices surroundings;
    final Clients clients;
    final Operators operators;
    final FaultTimeline faults;
    final PlaceStates places;
    private final Architecture.Setup setup;
    private boolean stopped;

    Experiment(Scenario given, Architecture architecture, long seed, Options options) {
        scenario = given.forOneRun();
        this.architecture = architecture;
        this.options = options;
        simulation = new Simulation(seed);
        if (options.listener() != null) {
            simulation.onEvent(options.listener());
        }
        ScenarioFacts facts = new ScenarioFacts(scenario);
        Geography geography = facts.geography;
        keyspace = Keyspace.of(scenario.workloads());
        NodeClocks clocks = new NodeClocks(geography, scenario.settings(), scenario.clocks());
        LinkLatency latency = new LinkLatency(geography, scenario.settings(), scenario.network());
        plan = facts.plan();
        listeners =
                new Listeners(options, plan, Listeners.limits(scenario, architecture), facts.checksReads(architecture));
        Observer observer = listeners.observer();
        world = new World(simulation, geography, latency, clocks::of, observer);
        trace(facts);
        setup = facts.setup();
        deployment = architecture.deploy(world, setup);
        operators = new Operators(world, deployment);
        listeners.ask(deployment.survivors());
        surroundings = new SurroundingServices(
                scenario,
                world,
                deployment.gateway(),
                operators,
                architecture.span().witness());
        clients = Clients.start(
                simulation,
                surroundings.gateway(),
                surroundings.heard(observer),
                scenario.workloads(),
                keyspace,
                geography,
                setup::shardOf,
                surroundings::name,
                PlantedBug.of(scenario.settings().text("faults.planted-bug")));
        surroundings.begin();
        if (scenario.stopAttempts() > 0) {
            clients.whenAttempts(scenario.stopAttempts(), scenario.warmupNanos(), this::stop);
        }
        faults = new FaultTimeline(
                scenario,
                architecture,
                new RunningSystem(
                        world,
                        deployment,
                        clients,
                        operators::actAfter,
                        surroundings.hasNames() ? surroundings::dns : null));
        places = new PlaceStates(world);
        faults.schedule(simulation, observer, () -> {
            places.note();
            foreseeFaults();
        });
        foreseeFaults();
        if (listeners.recorder != null) {
            listeners.recorder.clocks(places::clockBound);
            listeners.recorder.places(node -> world.node(node).region);
        }
    }

    /** Where a run ends by a count of attempts, nobody can tell what will still arrive. */
    private void foreseeFaults() {
        if (scenario.stopAttempts() <= 0) {
            world.noFaultBefore(faults.next());
        }
    }

    private void trace(ScenarioFacts facts) {
        if (!options.tracers().isEmpty()) {
            Labels labels = facts.labels(keyspace);
            options.tracers().forEach(each -> each.attach(world, labels));
            world.watch(new Tracers(options.tracers()));
        }
    }

    /** Runs a scenario once. */
    public static RunResult run(Scenario scenario, Architecture architecture, long seed, Options options) {
        return trial(scenario, architecture, seed, options).result();
    }

    /** Runs a scenario once, for its result and its scalars. */
    public static Trial trial(Scenario scenario, Architecture architecture, long seed, Options options) {
        return new Experiment(scenario, architecture, seed, options).run();
    }

    /** Runs a scenario once, for nothing but what the checks say. */
    public static SafetyRun check(Scenario scenario, Architecture architecture, long seed, Options options) {
        return check(scenario, architecture, seed, options, EarlyEnd.NEVER);
    }

    /** The same, for no longer than there is something to see. */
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

    /** The seed of a replication, not negative: the first has the scenario's own. */
    public static long seedOf(long seed, int replication) {
        long key = Randomness.key(Randomness.key(seed, "replication"), replication);
        return replication == 0 ? seed : key & Long.MAX_VALUE;
    }

    /** The promises of a design that is set up as a scenario says. */
    public static Guarantees guarantees(Scenario scenario, Architecture architecture) {
        return architecture.guarantees(new ScenarioFacts(scenario).setup());
    }

    // ---- running

    private void stop() {
        stopped = true;
        simulation.stop();
    }

    Trial run() {
        play(EarlyEnd.NEVER);
        return new ResultOfRun(this).trial();
    }

    private void play(EarlyEnd end) {
        scenario.settings().unasked(() -> fire(end));
        listeners.finish(simulation.now());
    }

    /** Fires events until the run or {@code over} says that it is enough; {@code stopped} is called whenever a listener stopped the simulation. */
    void playUntil(BooleanSupplier over, Runnable whenStopped) {
        long slice = Math.max(1, Math.min(SLICE_MAX, scenario.durationNanos() / SLICES));
        scenario.settings().unasked(() -> {
            while (simulation.now() < scenario.durationNanos() && !stopped && !over.getAsBoolean()) {
                long fired = simulation.fired();
                simulation.runUntil(Math.min(scenario.durationNanos(), simulation.now() + slice));
                simulation.resume();
                if (simulation.fired() > fired) {
                    whenStopped.run();
                }
                if (options.progress() != null) {
                    options.progress().accept(share(true));
                }
            }
        });
    }

    private void fire(EarlyEnd end) {
        boolean timed = scenario.durationNanos() < Scenario.UNBOUNDED;
        long slice = timed ? Math.max(1, Math.min(SLICE_MAX, scenario.durationNanos() / SLICES)) : SLICE_MAX;
        long readEvery = timed ? scenario.durationNanos() / STORAGE_READS : STORAGE_READS * SLICE_MAX;
        long nextRead = readEvery;
        long nextAudit = 0;
        long nextForgetting = mayForgetRows() ? FORGET_EVERY : Long.MAX_VALUE;
        while (simulation.now() < scenario.durationNanos() && !stopped) {
            simulation.runUntil(Math.min(scenario.durationNanos(), simulation.now() + slice));
            if (options.checks() && simulation.fired() >= nextAudit) {
                nextAudit = simulation.fired() + AUDIT_EVERY;
                deployment.audit();
            }
            stopped |= end.isReached(simulation.now(), deployment::waiting);
            if (simulation.now() >= nextRead && simulation.now() < scenario.durationNanos()) {
                listeners.readStorage(simulation.now());
                nextRead += readEvery;
            }
            if (simulation.now() >= nextForgetting) {
                listeners.checkers.forgetOldRows(deployment.survivors().copies(), surelyPast());
                nextForgetting += FORGET_EVERY;
            }
            if (options.progress() != null) {
                options.progress().accept(share(timed));
            }
        }
    }

    /** Whether nobody can tell an old version from a row's first state. Histories and caches can, and a clock that is far behind waits for it. */
    private boolean mayForgetRows() {
        return options.checks()
                && options.observer() == null
                && !surroundings.hasCache()
                && scenario.clocks().isEmpty()
                && scenario.faults().stream()
                        .noneMatch(
                                each -> each.action() instanceof ClockFault || each.action() instanceof RandomFaults);
    }

    private long surelyPast() {
        long past = simulation.now();
        for (Node each : world.nodes()) {
            past = Math.min(past, each.clock.earliest());
        }
        return past;
    }

    /** How much of the run is done: of its time or of its attempts, whichever ends it sooner. */
    private double share(boolean timed) {
        double ofTime = timed ? (double) simulation.now() / scenario.durationNanos() : 0;
        double ofAttempts = scenario.stopAttempts() > 0 ? (double) clients.attempts() / scenario.stopAttempts() : 0;
        return Math.min(1, Math.max(ofTime, ofAttempts));
    }

    // ---- what it found

    /** The results of the checks, judged by the promises of the design. */
    List<SafetyResult> safety() {
        return listeners.checkers.results(architecture.guarantees(setup)::promises);
    }

    static String hex(long value) {
        return String.format(Locale.ROOT, "%016x", value);
    }

    /** A reason to end a run before its time, asked for some hundred times in it. */
    @FunctionalInterface
    public interface EarlyEnd {
        EarlyEnd NEVER = (now, waiting) -> false;

        boolean isReached(long now, Supplier<Waiting> waiting);
    }

    /** Each node's clock: the ledger's values, and over them what the scenario says of clocks of its role and place. */
    static final class NodeClocks {
        private final Geography geography;
        private final Settings settings;
        private final List<ClockSpec> own;

        NodeClocks(Geography geography, Settings settings, List<ClockSpec> own) {
            this.geography = geography;
            this.settings = settings;
            this.own = own;
        }

        Clock of(Node node, long key) {
            long offset = settings.nanos("clock.offset");
            long bound = settings.nanos("clock.bound");
            double drift = settings.number("clock.drift");
            double growth = 0;
            long every = 0;
            for (ClockSpec spec : own) {
                if (matches(spec.nodes(), node)) {
                    offset = spec.offsetNanos() != null ? spec.offsetNanos() : offset;
                    drift = spec.driftPpm() != null ? spec.driftPpm() : drift;
                    if (spec.bound() != null) {
                        bound = spec.bound().baseNanos();
                        growth = spec.bound().growthPpm();
                        every = spec.bound().everyNanos();
                    }
                }
            }
            long interval = settings.nanos("clock.sync-interval");
            long disruption = settings.nanos("clock.disruption");
            long phase = interval == Long.MAX_VALUE ? 0 : Randomness.below(key, interval);
            return new Clock(
                    new Clock.ClockSetting(
                            offset,
                            bound,
                            drift,
                            settings.text("faults.planted-bug").equals(PlantedBug.BOUND_IGNORES_DRIFT.label())
                                    ? 0
                                    : settings.number("clock.drift-bound"),
                            interval,
                            settings.nanos("clock.free-running-after"),
                            settings.nanos("clock.void-after"),
                            Math.round(growth * 1000),
                            every),
                    phase,
                    Randomness.uniform(Randomness.key(key, "disruption")) < 0.5 ? disruption : -disruption);
        }

        private boolean matches(Target target, Node node) {
            boolean role = target.role() == null || node.role.equals(target.role());
            return target.contains(node, geography) && role && (target.shard() < 0 || target.shard() == node.shard);
        }
    }

    /**
     * The results of the checks for a run of which nothing was measured.
     *
     * @param events how many were simulated
     * @param waiting who waited for whom in the end
     */
    public record SafetyRun(
            List<SafetyResult> safety, long events, String fingerprint, Waiting waiting, boolean endedEarly) {
        public SafetyRun {
            safety = List.copyOf(safety);
        }
    }
}
