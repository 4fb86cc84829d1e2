package dsqlsim.apptest.control;

import dsqlsim.kernel.Event;
import dsqlsim.kernel.Simulation;
import dsqlsim.serve.session.ServedCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Gives turns to the actors of one run. Each turn happens inside an event of the simulation, so the order of turns repeats. */
public final class ActorScheduler implements AutoCloseable {
    /** The simulated time for which the test's own thread waits for a reply. */
    private static final long TEST_WAIT_NANOS = Duration.ofMinutes(10).toNanos();

    private static final Duration UNWIND_TIME = Duration.ofSeconds(1);
    private static final List<ActorScheduler> OPEN = new CopyOnWriteArrayList<>();

    final long seed;
    final Semaphore turnEnded = new Semaphore(0);
    /** True once actors other than the test may no longer run. */
    volatile boolean stopped;

    volatile boolean closed;

    private final Supplier<ServedCluster> starter;
    private final List<Actor> actors = new ArrayList<>();
    private final AtomicReference<String> escape = new AtomicReference<>();
    private ServedCluster cluster;

    /** Makes the calling thread the test's actor. The cluster is started when time must first pass. */
    public ActorScheduler(long seed, Supplier<ServedCluster> starter) {
        this.seed = seed;
        this.starter = starter;
        new Actor(this, "test", true).bindToThisThread();
        OPEN.add(this);
    }

    public ServedCluster cluster() {
        if (cluster == null) {
            cluster = starter.get();
        }
        return cluster;
    }

    Simulation simulation() {
        return cluster().run().world().simulation();
    }

    /** The simulated time in nanoseconds. */
    public long now() {
        return cluster == null ? 0 : cluster.now();
    }

    public Event after(long nanos, Runnable action) {
        return cluster().after(nanos, action);
    }

    /** Starts an actor after a delay. {@code ended} runs in its last turn, and receives the exception that ended it, or null. */
    public void start(String name, long delayNanos, Callable<?> body, Consumer<Throwable> ended) {
        Actor actor = new Actor(this, name, false);
        actors.add(actor);
        actor.thread = new Thread(() -> act(actor, body, ended), "dsqlsim actor " + name);
        actor.thread.setDaemon(true);
        actor.thread.start();
        actor.wakeAfter(delayNanos);
    }

    private void act(Actor actor, Callable<?> body, Consumer<Throwable> ended) {
        actor.bindToThisThread();
        Throwable thrown = null;
        try {
            actor.awaitTurn();
            body.call();
        } catch (Throwable e) {
            thrown = e;
        }
        try {
            if (!stopped) {
                actor.finished = true;
                ended.accept(thrown);
            }
        } finally {
            actor.running = false;
            turnEnded.release();
        }
    }

    void giveTurn(Actor actor) {
        if (!actor.isTest() && !stopped) {
            actor.turn.release();
            String stuck;
            try {
                stuck = TurnWatchdog.await(actor, turnEnded, actors);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                stuck = "The test was interrupted during a turn of actor '" + actor.name() + "'.";
            }
            if (stuck != null) {
                stopped = true;
                escaped(stuck);
            }
        }
        if (actor.isTest() || actor.finished || escape() != null) {
            interrupt();
        }
    }

    /** Makes {@link #advanceWhile} check its condition after the current event. */
    public void interrupt() {
        simulation().stop();
    }

    /** Fires events until the condition is false at an interruption, or until a simulated time. */
    public void advanceWhile(BooleanSupplier condition, long deadline) {
        while (condition.getAsBoolean() && now() < deadline) {
            simulation().resume();
            cluster.advanceTo(deadline);
        }
    }

    void advanceForTest(BooleanSupplier paused, long expectedNanos) {
        advanceWhile(paused, now() + expectedNanos + TEST_WAIT_NANOS);
        if (paused.getAsBoolean()) {
            throw new IllegalStateException("the cluster did not answer the test within 10 simulated minutes");
        }
    }

    /** The unfinished actors, each with the place where it waits. */
    public List<String> unfinished() {
        return actors.stream()
                .filter(each -> !each.finished)
                .map(each -> "'" + each.name() + "' " + TurnWatchdog.place(each.thread.getStackTrace()))
                .toList();
    }

    public boolean hasUnfinished() {
        return actors.stream().anyMatch(each -> !each.finished);
    }

    /** The first way in which code left the simulation's control, or null. */
    public String escape() {
        return escape.get();
    }

    /** Records that code has left the simulation's control. Any thread may call this. */
    public void escaped(String message) {
        escape.compareAndSet(null, message);
    }

    /** Records an escape by a thread that belongs to no run, and so may belong to any. */
    public static void escapedAnywhere(String message) {
        OPEN.forEach(each -> each.escaped(message));
    }

    /** Unwinds the unfinished actors. */
    public void stopActors() {
        stopped = true;
        List<Actor> left = actors.stream().filter(each -> !each.finished).toList();
        actors.clear();
        for (Actor each : left) {
            each.thread.interrupt();
            each.turn.release();
        }
        try {
            for (Actor each : left) {
                each.thread.join(UNWIND_TIME.toMillis());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void close() {
        stopActors();
        closed = true;
        OPEN.remove(this);
    }
}
