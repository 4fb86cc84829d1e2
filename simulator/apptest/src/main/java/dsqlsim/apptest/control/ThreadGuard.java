package dsqlsim.apptest.control;

import java.util.regex.Pattern;

/** Fails a run whose code hands work to a thread that the simulation cannot schedule. Rewritten classes call it. */
public final class ThreadGuard {
    /** These start threads for their own housekeeping while the test sets them up. */
    private static final Pattern HOUSEKEEPING = Pattern.compile("at org\\.(hibernate|springframework\\.boot)\\..*");

    private ThreadGuard() {}

    /** Runs before each call of a method {@code start()}. */
    public static void beforeStart(Object receiver) {
        if (receiver instanceof Thread) {
            beforeHandOver("Thread.start");
        }
    }

    /** Runs before each call that hands work to another thread. The test itself may do that, except for background work. */
    public static void beforeHandOver(String call) {
        Actor actor = Actor.current();
        if (actor == null) {
            return;
        }
        String place = TurnWatchdog.place(new Throwable().getStackTrace());
        boolean background = call.startsWith("Thread") && call.endsWith(".start") || call.contains(".schedule");
        if (actor.isTest() && (!background || HOUSEKEEPING.matcher(place).matches())) {
            return;
        }
        String message = (actor.isTest() ? "The test" : "Actor '" + actor.name() + "'")
                + " hands work to another thread with " + call + " " + place
                + ". The simulation cannot schedule that thread. Run the work with app.actor(...), and use"
                + " app.dataSource(...) instead of a connection pool.";
        actor.scheduler.escaped(message);
        throw new IllegalStateException(message);
    }
}
