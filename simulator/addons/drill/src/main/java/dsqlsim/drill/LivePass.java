package dsqlsim.drill;

import dsqlsim.cli.Driller.DrillRequest;
import dsqlsim.drill.JdbcWire.TimedAnswer;
import dsqlsim.kernel.Simulation;
import dsqlsim.measure.downtime.UsersAway;
import dsqlsim.run.conclude.Trial;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** Runs the clients in real time against the database, and records the answers. */
final class LivePass {
    /** The longest wait between two checks of the schedule and of an interruption. */
    private static final long TICK_NANOS = 20_000_000L;

    private static final long STARTUP_NANOS = 2_000_000_000L;
    private static final long TOKEN_SECONDS = 60;

    /**
     * The findings of the pass.
     *
     * @param outages the outages since {@link DrillFaults#firstNanos}
     * @param otherErrors by description, the errors that have no cause of their own in a result
     */
    record LiveResult(
            long endNanos,
            long digest,
            List<UsersAway> outages,
            DrillClock schedule,
            OwnWaits ownWaits,
            Map<String, Long> otherErrors) {}

    private final DrillRequest request;
    private final RealEndpoints endpoints;
    private final AnswerRecording recording;
    private final InjectedCommands commands;
    private final DrillClock schedule;
    private final OwnWaits ownWaits;
    private final JdbcWire wire;
    private final Pass pass;
    private long endNanos;

    LivePass(
            DrillRequest request,
            RealEndpoints endpoints,
            DrillSql sql,
            AnswerRecording recording,
            InjectedCommands commands) {
        this.request = request;
        this.endpoints = endpoints;
        this.recording = recording;
        this.commands = commands;
        schedule = new DrillClock(
                Math.min(STARTUP_NANOS, DrillFaults.firstNanos(request)), DrillFaults.firstNanos(request));
        ownWaits = new OwnWaits(sql, schedule);
        endpoints.limit.whenUnlisted(ownWaits::probe);
        wire = new JdbcWire(endpoints, sql, schedule);
        pass = new Pass(request, wire, attempt -> false);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The periodic task ends with its executor.
    LiveResult run(Consumer<String> log, BooleanSupplier interrupted) {
        // Printing and the password command can block, so they stay off the clients' thread.
        ScheduledExecutorService background = Executors.newScheduledThreadPool(3, Shell::daemon);
        background.scheduleWithFixedDelay(
                () -> endpoints.all().forEach(RealEndpoint::refreshPassword),
                TOKEN_SECONDS,
                TOKEN_SECONDS,
                TimeUnit.SECONDS);
        StatusLines status = new StatusLines(line -> {
            if (!request.quiet()) {
                background.execute(() -> log.accept(line));
            }
        });
        FirstTrouble trouble = new FirstTrouble(DrillFaults.firstNanos(request));
        try {
            Trial trial = pass.run(
                    DrillFaults.provisional(request),
                    request.durationNanos(),
                    List.of(recording, status, trouble),
                    simulation -> {
                        try (wire) {
                            pace(simulation, interrupted, now -> {
                                status.printUpTo(now);
                                commands.startDue(now);
                            });
                        } catch (InterruptedException e) {
                            Thread.currentThread().interrupt();
                        }
                        endNanos = simulation.now();
                    });
            return new LiveResult(
                    endNanos, pass.digest(), trouble.trimmed(trial.away()), schedule, ownWaits, wire.otherErrors());
        } finally {
            background.shutdown();
        }
    }

    /**
     * Keeps the clients' time at the real time. If this thread is late, events still fire with their scheduled times, and answers with
     * their times of arrival, so that a delay counts towards the latency.
     */
    private void pace(Simulation simulation, BooleanSupplier interrupted, Consumer<Long> onTick)
            throws InterruptedException {
        long end = request.durationNanos();
        schedule.start();
        wire.start();
        while (simulation.now() < end && !(interrupted.getAsBoolean() && simulation.now() > 0)) {
            long due = Math.min(end, Math.min(simulation.nextEventNanos(), simulation.now() + TICK_NANOS));
            TimedAnswer arrival = wire.poll(due - schedule.now());
            if (arrival == null) {
                schedule.reached(due);
                simulation.runUntil(due);
            } else if (arrival.atNanos() < end) {
                long at = Math.max(arrival.atNanos(), simulation.now());
                schedule.reached(Math.min(at, due));
                recording.add(at, arrival);
                pass.deliver(simulation, at, arrival);
            }
            onTick.accept(simulation.now());
        }
        simulation.runUntil(simulation.now());
    }
}
