package dsqlsim.run.play;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Deployment;
import dsqlsim.cost.Bill;
import dsqlsim.fault.RunningSystem;
import dsqlsim.kernel.LoadScale;
import dsqlsim.kernel.Simulation;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.measure.Recorder;
import dsqlsim.measure.plan.BlockerLog;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.restore.Restores;
import dsqlsim.run.drive.ActiveRegionalFaults;
import dsqlsim.run.drive.ClientRoutes;
import dsqlsim.run.drive.DeployedSystem;
import dsqlsim.run.drive.FaultTimeline;
import dsqlsim.run.drive.Obstacles;
import dsqlsim.run.drive.Operators;
import dsqlsim.run.drive.PendingChanges;
import dsqlsim.run.drive.PlaceStates;
import dsqlsim.run.drive.Runbook;
import dsqlsim.run.drive.ScenarioTimers;
import dsqlsim.run.drive.SurroundingServices;
import dsqlsim.scenario.Scenario;
import dsqlsim.trace.Tracer;
import dsqlsim.trace.Tracer.Labels;
import dsqlsim.trace.Tracer.Tracers;
import dsqlsim.txn.OpenWaits.WaitSource;
import dsqlsim.vocabulary.MetricPeriod.PeriodType;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.Clients;
import dsqlsim.workload.Ids;
import dsqlsim.workload.Keyspace;
import dsqlsim.world.World;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.jspecify.annotations.Nullable;

/**
 * The steps that build an {@link Experiment}. Each step reads only the results of earlier ones. Steps schedule events, so their order
 * is part of a run's fingerprint.
 */
final class ExperimentSteps {
    private ExperimentSteps() {}

    /**
     * The inputs of a run, after its rehearsal.
     *
     * @param given the scenario with the order types that the rehearsal observed
     * @param scenario the same, prepared for one run
     */
    record ResolvedInputs(
            Scenario given,
            Scenario scenario,
            Architecture architecture,
            long seed,
            Options options,
            OrderRehearsal rehearsal,
            ScenarioFacts facts,
            Keyspace keyspace) {}

    /** A world without nodes, and its listeners. */
    record ObservedWorld(World world, MeasurePlan plan, Listeners listeners, Runbook runbook, RunStop stop) {}

    /** The scheduled faults, and the objects that follow their effects. */
    record ScheduledFaults(
            FaultTimeline timeline,
            PlaceStates places,
            Blockers blockers,
            PendingChanges pending,
            Obstacles obstacles) {}

    /** The request to end a run before its duration. */
    static final class RunStop {
        boolean requested;
    }

    /** The results of all steps. */
    record RunParts(
            ResolvedInputs inputs,
            ObservedWorld observed,
            DeployedSystem system,
            Clients clients,
            ScheduledFaults faults) {}

    /** Builds the parts of a run. A control run passes the plan of its main run as {@code fixed}, and needs no rehearsal. */
    static RunParts build(
            Scenario written, Architecture architecture, long seed, Options options, @Nullable MeasurePlan fixed) {
        OrderRehearsal rehearsal = new OrderRehearsal(written, architecture, seed, fixed == null && options.measured());
        ResolvedInputs inputs = resolveInputs(written, architecture, seed, options, rehearsal);
        ObservedWorld observed = buildWorld(inputs, fixed);
        DeployedSystem system = deploy(inputs, observed);
        Clients clients = startClients(inputs, observed, system);
        ScheduledFaults faults = scheduleFaults(inputs, observed, system, clients);
        return new RunParts(inputs, observed, system, clients, faults);
    }

    /** Connects a constructed run to its recorder, if it is measured. */
    static void attach(Experiment run, ResolvedInputs inputs) {
        if (run.listeners.recorder != null) {
            attachRecorder(run, inputs.facts(), inputs.given());
            attachControlRuns(run, inputs.given());
        }
    }

    private static ResolvedInputs resolveInputs(
            Scenario written, Architecture architecture, long seed, Options options, OrderRehearsal rehearsal) {
        Scenario given = rehearsal.applyTo(written);
        Scenario scenario = given.forOneRun();
        ScenarioFacts facts = new ScenarioFacts(scenario);
        return new ResolvedInputs(
                given, scenario, architecture, seed, options, rehearsal, facts, Keyspace.of(scenario.workloads()));
    }

    private static ObservedWorld buildWorld(ResolvedInputs inputs, @Nullable MeasurePlan fixed) {
        Scenario scenario = inputs.scenario();
        Architecture architecture = inputs.architecture();
        Options options = inputs.options();
        ScenarioFacts facts = inputs.facts();
        Simulation simulation = new Simulation(inputs.seed());
        simulation.poll(ExperimentSteps::checkInterruption);
        if (options.listener() != null) {
            simulation.onEvent(options.listener());
        }
        NodeClocks clocks = new NodeClocks(facts.geography, scenario.settings(), scenario.clocks());
        LinkLatency latency = new LinkLatency(facts.geography, scenario.settings(), scenario.network(), architecture);
        MeasurePlan plan = fixed == null ? facts.plan(architecture, inputs.rehearsal().types) : fixed;
        Listeners listeners =
                new Listeners(options, plan, Listeners.limits(scenario, architecture), facts.checksReads(architecture));
        if (listeners.checkers != null) {
            listeners.checkers.timeBy(simulation::now);
        }
        Runbook runbook = new Runbook(scenario.around().operations(), listeners.recorder);
        World world = new World(simulation, facts.geography, latency, clocks::of, runbook.addTo(listeners.observer()));
        List<Tracer> tracers = options.tracers();
        if (!tracers.isEmpty()) {
            Labels labels = facts.labels(inputs.keyspace());
            tracers.forEach(each -> each.attach(world, labels));
            world.watch(tracers.size() == 1 ? tracers.get(0) : new Tracers(tracers));
        }
        return new ObservedWorld(world, plan, listeners, runbook, new RunStop());
    }

    /** Ends a run whose thread was interrupted. The event loop polls by event count, so a run stops promptly at any arrival rate. */
    private static void checkInterruption() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the run was interrupted");
        }
    }

    private static DeployedSystem deploy(ResolvedInputs inputs, ObservedWorld observed) {
        Scenario scenario = inputs.scenario();
        Architecture architecture = inputs.architecture();
        World world = observed.world();
        Architecture.Setup setup = inputs.facts().setup();
        Deployment deployment = architecture.deploy(world, setup);
        Operators operators = new Operators(world, deployment);
        observed.listeners().ask(deployment.survivors());
        SurroundingServices surroundings = new SurroundingServices(
                scenario, architecture.span(), world, deployment, operators, observed.runbook());
        Restores restores = RestoreSetup.of(inputs, observed, deployment, surroundings);
        DeployedSystem system =
                new DeployedSystem(world, architecture, setup, deployment, operators, surroundings, restores);
        RestoreSetup.acceptOrders(system);
        return system;
    }

    /** Starts the clients, and then the services that act by themselves. */
    private static Clients startClients(ResolvedInputs inputs, ObservedWorld observed, DeployedSystem system) {
        Scenario scenario = inputs.scenario();
        World world = observed.world();
        SurroundingServices surroundings = system.surroundings();
        Clients clients = Clients.start(
                world.simulation(),
                system.gateway(),
                surroundings.heard(world.observer()),
                scenario.workloads(),
                inputs.keyspace(),
                world.geography(),
                system.setup()::shardOf,
                (index, spec) -> surroundings.name(spec),
                surroundings.application::hosting,
                PlantedBug.of(scenario.settings().text("faults.planted-bug")));
        if (!scenario.settings().scale().isReal()) {
            applyScale(scenario.settings().scale(), observed, clients);
        }
        surroundings.begin();
        if (scenario.stopAttempts() > 0) {
            clients.whenAttempts(scenario.stopAttempts(), scenario.warmupNanos(), () -> {
                observed.stop().requested = true;
                world.simulation().stop();
            });
        }
        return clients;
    }

    /** Gives servers, pools and measures the real load behind a scale model. */
    private static void applyScale(LoadScale scale, ObservedWorld observed, Clients clients) {
        int workloads = scale.workloads().size();
        if (scale.loadsServers()) {
            observed.world()
                    .weighAttempts(attempt -> Ids.workloadOf(attempt) < workloads
                            ? scale.weight(Ids.workloadOf(attempt), clients.kindOf(attempt))
                            : 1);
        }
        for (int i = 0; i < workloads; i++) {
            clients.scalePools(i, scale.workloads().get(i).connections());
        }
        if (observed.listeners().recorder != null) {
            observed.listeners().recorder.weighWith(scale);
        }
    }

    private static ScheduledFaults scheduleFaults(
            ResolvedInputs inputs, ObservedWorld observed, DeployedSystem system, Clients clients) {
        Scenario scenario = inputs.scenario();
        World world = system.world();
        Recorder recorder = observed.listeners().recorder;
        Obstacles obstacles = new Obstacles(system);
        FaultTimeline timeline = new FaultTimeline(
                scenario,
                system.architecture(),
                faultTarget(system, clients),
                system.deployment(),
                recorder == null ? () -> {} : obstacles::record);
        system.operators().beforePromotion(timeline.exposures::beforePromotion);
        PlaceStates places = new PlaceStates(world, new ClientRoutes(world, scenario.workloads()), timeline);
        PendingChanges pending = new PendingChanges(inputs.given(), system, clients, timeline);
        ScheduledFaults faults = new ScheduledFaults(
                timeline,
                places,
                new Blockers(world, system.architecture().family(), system.deployment(), places.spares),
                pending,
                obstacles);
        if (system.restores() != null) {
            system.restores().awaitOrders(() -> pending.plannedActions(true).contains("restore"));
            system.restores()
                    .watch(new ActiveRegionalFaults(
                            timeline, world.geography(), places, system.surroundings().application));
        }
        world.onHostReplaced(places::note);
        timeline.schedule(world.simulation(), world.observer(), () -> faultsChanged(faults, system, clients, recorder));
        world.quotas().endStartUpAt(ScenarioTimers.startUpNanos(scenario));
        world.quotas().storms().endFillingAt(ScenarioTimers.fillingNanos(scenario));
        return faults;
    }

    /** Returns the view of the system on which faults act. */
    private static RunningSystem faultTarget(DeployedSystem system, Clients clients) {
        SurroundingServices surroundings = system.surroundings();
        RunningSystem target = new RunningSystem(
                system.world(),
                system.deployment(),
                clients,
                system.operators()::actAfter,
                surroundings.hasNames() ? surroundings::dns : null);
        target.recoverWith(system.restores());
        if (!system.architecture().span().several()) {
            target.shareFirstEndpoint();
        }
        return target;
    }

    /** Runs whenever a fault has begun or ended. */
    private static void faultsChanged(
            ScheduledFaults faults, DeployedSystem system, Clients clients, @Nullable Recorder recorder) {
        faults.pending().faultsChanged();
        faults.places().note();
        system.deployment().faultsChanged();
        system.surroundings().application.faultsChanged();
        adaptPools(system.world(), clients);
        if (recorder != null) {
            recorder.faultsChanged(system.world().now());
        }
        if (system.restores() != null) {
            system.restores().faultsChanged();
        }
    }

    /** Adapts the pools now, and again when a clock's step has been corrected. No fault ends at that time. */
    private static void adaptPools(World world, Clients clients) {
        Runnable adapt = () -> clients.adaptPools(new DegradedZones(world)::in);
        adapt.run();
        long correctedNanos = world.nodes().stream()
                .mapToLong(each -> each.clock.stepCorrectedWithinNanos())
                .reduce(0, Math::max);
        if (correctedNanos > 0) {
            world.simulation().after(correctedNanos, FaultTimeline.event(-1, adapt));
        }
    }

    /** Gives the recorder its sources in the finished run. */
    private static void attachRecorder(Experiment run, ScenarioFacts facts, Scenario given) {
        Scenario scenario = run.scenario;
        Recorder recorder = run.listeners.recorder;
        recorder.blameOn(new WorkloadSubjects(scenario.workloads(), run.keyspace, run.clients, run.deployment));
        if (run.architecture.family() == Architecture.Family.DSQL) {
            recorder.watchSize(facts.initialSize());
        }
        if (!scenario.settings().scale().brief()) {
            recorder.clocks(run.places::clockBound);
            if (!scenario.faults().isEmpty()) {
                recorder.watchReplicaLag(run.places::replicaLag);
            }
        }
        recorder.watchWaits(
                run.clients::reportWaits, run.deployment instanceof WaitSource source ? source : waits -> {});
        recorder.billAt(Bill.statedLoad(scenario));
        recorder.onCommit(run.places.routes::committed);
        recorder.onAttempt(run.places.routes::ended);
        recorder.places(node -> run.world.node(node).region);
        recorder.explainWith(
                facts.traits(run.keyspace, run.architecture, run.world),
                new RunWithoutSlowness(run, given)::playedUntil);
        recorder.watchBlockers(new BlockerLog(run.blockers));
        if (run.options.settledPhases()
                || scenario.measuredLimits().stream()
                        .anyMatch(each -> each.period().is(PeriodType.SETTLED))) {
            recorder.measureSettledPhases();
        }
    }

    /** Lets the recorder repeat the run without all faults, or without some. */
    private static void attachControlRuns(Experiment run, Scenario given) {
        boolean controlRuns = run.options.controlRuns();
        // A driven architecture can be a real database, which must get no load from a run without faults.
        if (!(run.purpose instanceof RunPurpose.Driven)
                && (!given.objectives().isEmpty()
                        || (controlRuns && !given.faults().isEmpty()))
                && given.workloads().stream().noneMatch(each -> each.arrivals() instanceof ArrivalsSpec.Schedule)) {
            run.listeners.recorder.compareWith(new RunWithoutFaults(run, NormalScenario.of(given)));
        }
        if (controlRuns) {
            run.listeners.recorder.controlWith(new ScenarioControls(run, given));
        }
    }
}
