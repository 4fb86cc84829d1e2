package dsqlsim.apptest.control;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Waits for an actor's turn to end, and explains a turn that waits for something outside the simulation. */
final class TurnWatchdog {
    private static final Duration SAMPLE = Duration.ofMillis(25);
    private static final int TIMED_WAIT_SAMPLES = 3;
    /** A library may wait for a thread of its own while it initializes. */
    private static final int WAIT_SAMPLES = 120;

    private static final String TURN_LIMIT = "dsqlsim.turn-seconds";
    private static final String OWN_CODE = "(java|javax|jdk|sun|dsqlsim|org\\.postgresql)\\..*";

    private TurnWatchdog() {}

    /** Returns null when the turn has ended, or else the cause and the remedy. */
    static String await(Actor actor, Semaphore turnEnded, List<Actor> all) throws InterruptedException {
        int waits = 0;
        int timedWaits = 0;
        for (long samples = 1; !turnEnded.tryAcquire(SAMPLE.toMillis(), TimeUnit.MILLISECONDS); samples++) {
            Thread.State state = actor.running ? actor.thread.getState() : Thread.State.RUNNABLE;
            waits = state == Thread.State.RUNNABLE ? 0 : waits + 1;
            timedWaits += state == Thread.State.TIMED_WAITING ? 1 : 0;
            String problem =
                    waits == 0 ? null : blocked(actor, all, waits >= WAIT_SAMPLES || timedWaits >= TIMED_WAIT_SAMPLES);
            long limit = Long.getLong(TURN_LIMIT, 60);
            if (problem == null && samples * SAMPLE.toMillis() > limit * 1000) {
                problem = "ran for " + limit + " real seconds without a database call or a sleep, "
                        + place(actor.thread.getStackTrace())
                        + ". Add a sleep to a loop that waits for another actor, replace network calls with fakes, or raise -D"
                        + TURN_LIMIT + ".";
            }
            if (problem != null && actor.running) {
                return "Actor '" + actor.name() + "' " + problem;
            }
        }
        return null;
    }

    private static String blocked(Actor actor, List<Actor> all, boolean tooLong) {
        ThreadInfo thread = ManagementFactory.getThreadMXBean().getThreadInfo(actor.thread.getId(), 64);
        if (thread == null || thread.getStackTrace().length == 0) {
            return null;
        }
        String place = place(thread.getStackTrace());
        for (Actor other : all) {
            if (other.thread.getId() == thread.getLockOwnerId()) {
                return "waits for a lock (" + thread.getLockInfo().getClassName() + ") " + place + ". Actor '"
                        + other.name()
                        + "' holds it during a database call or a sleep, and only one actor runs at a time."
                        + " Give each actor its own instance of the class, as separate servers would have, or release the lock first.";
            }
        }
        if (!tooLong) {
            return null;
        }
        if (thread.getStackTrace()[0].getMethodName().startsWith("sleep")) {
            return "sleeps in real time " + place
                    + ". Call Thread.sleep or TimeUnit.sleep directly, which are virtual.";
        }
        return "blocks in real time " + place + ", for example on an exhausted pool, a queue, a latch or a future."
                + " Only one actor runs at a time, so no other actor can release it. Use app.dataSource(...) instead of a"
                + " connection pool, and wait for other actors in a loop with Thread.sleep.";
    }

    /** Names the innermost frames of application code. */
    static String place(StackTraceElement[] stack) {
        String frames = Arrays.stream(stack)
                .filter(each -> !each.getClassName().matches(OWN_CODE))
                .limit(2)
                .map(each -> each.getClassName() + "." + each.getMethodName() + "(" + each.getFileName() + ":"
                        + each.getLineNumber() + ")")
                .collect(Collectors.joining(", called from "));
        return frames.isEmpty() ? "outside application code" : "at " + frames;
    }
}
