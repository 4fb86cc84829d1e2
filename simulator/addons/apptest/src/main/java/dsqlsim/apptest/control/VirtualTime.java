package dsqlsim.apptest.control;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.TimerTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.postgresql.core.BaseConnection;
import org.postgresql.jdbc.PgConnection;

/** Replacements for the JDK's sleeps and clocks. Actors get simulated time, and other threads get real time. */
public final class VirtualTime {
    /** The wall clock at the start of a run. It equals the cluster's {@code now()}. */
    public static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

    private static final long SLEEP_NANOS_MAX = Duration.ofDays(30).toNanos();
    private static final Class<?> SYSTEM_CLOCK = Clock.systemUTC().getClass();

    private static final class ActorClock extends Clock {
        private final ZoneId zone;

        ActorClock(ZoneId zone) {
            this.zone = zone;
        }

        @Override
        public ZoneId getZone() {
            return zone;
        }

        @Override
        public Clock withZone(ZoneId other) {
            return new ActorClock(other);
        }

        @Override
        public Instant instant() {
            return now();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof ActorClock clock && clock.zone.equals(zone);
        }

        @Override
        public int hashCode() {
            return zone.hashCode();
        }
    }

    private VirtualTime() {}

    @Replaces(Thread.class)
    public static void sleep(long millis) throws InterruptedException {
        sleep(millis, 0);
    }

    @Replaces(Thread.class)
    public static void sleep(long millis, int nanos) throws InterruptedException {
        if (Actor.controlled() == null || millis < 0 || nanos < 0 || nanos > 999_999) {
            Thread.sleep(millis, nanos);
        } else {
            pause(Math.min(SLEEP_NANOS_MAX, TimeUnit.MILLISECONDS.toNanos(millis)) + nanos);
        }
    }

    @Replaces(Thread.class)
    public static void sleep(Duration duration) throws InterruptedException {
        sleep(TimeUnit.NANOSECONDS, TimeUnit.NANOSECONDS.convert(duration));
    }

    @Replaces(TimeUnit.class)
    public static void sleep(TimeUnit unit, long count) throws InterruptedException {
        if (Actor.controlled() == null) {
            unit.sleep(count);
        } else if (count > 0) {
            pause(unit.toNanos(count));
        }
    }

    private static void pause(long nanos) throws InterruptedException {
        Actor actor = Actor.controlled();
        actor.requireLive();
        if (!actor.thread.isInterrupted()) {
            actor.await(WaitReason.SLEEP, nanos, null);
        }
        if (Thread.interrupted()) {
            throw new InterruptedException("sleep interrupted");
        }
    }

    /** Parks the calling thread. {@link LockSupport} itself is virtual for actors. */
    public static void parkNanos(long nanos) {
        LockSupport.parkNanos(nanos);
    }

    @Replaces(System.class)
    public static long nanoTime() {
        Actor actor = Actor.controlled();
        return actor == null ? System.nanoTime() : actor.readClock();
    }

    @Replaces(System.class)
    public static long currentTimeMillis() {
        return Actor.controlled() == null ? System.currentTimeMillis() : now().toEpochMilli();
    }

    @Replaces(Instant.class)
    public static Instant now() {
        Actor actor = Actor.controlled();
        return actor == null ? Instant.now() : START.plusNanos(actor.readClock() / 1000 * 1000);
    }

    /** The same for a caller that never polls the clock, so that no number of reads ends its turn. */
    public static Instant uncountedNow() {
        Actor actor = Actor.controlled();
        return actor == null ? Instant.now() : START.plusNanos(actor.scheduler.now() / 1000 * 1000);
    }

    @Replaces(Calendar.class)
    public static Calendar getInstance() {
        Calendar calendar = Calendar.getInstance();
        calendar.setTimeInMillis(currentTimeMillis());
        return calendar;
    }

    @Replaces(Clock.class)
    public static Clock systemUTC() {
        return system(ZoneOffset.UTC);
    }

    @Replaces(Clock.class)
    public static Clock systemDefaultZone() {
        return system(ZoneId.systemDefault());
    }

    @Replaces(Clock.class)
    public static Clock system(ZoneId zone) {
        return new ActorClock(zone);
    }

    @Replaces({Clock.class, InstantSource.class})
    public static Instant instant(InstantSource source) {
        return isSystem(source) ? now() : source.instant();
    }

    @Replaces({Clock.class, InstantSource.class})
    public static long millis(InstantSource source) {
        return isSystem(source) ? currentTimeMillis() : source.millis();
    }

    private static boolean isSystem(InstantSource source) {
        return SYSTEM_CLOCK.isInstance(source) || source.equals(InstantSource.system());
    }

    /** Returns the virtual form of a system clock, and any other clock unchanged. */
    public static Clock controlled(Clock clock) {
        return SYSTEM_CLOCK.isInstance(clock) ? system(clock.getZone()) : clock;
    }

    /** Makes pgjdbc's query time-out an event. The task does nothing if its statement has ended. */
    @Replaces({BaseConnection.class, PgConnection.class})
    public static void addTimerTask(BaseConnection connection, TimerTask task, long millis) {
        Actor actor = Actor.controlled();
        if (actor == null) {
            connection.addTimerTask(task, millis);
        } else {
            actor.requireLive();
            actor.scheduler.after(Math.min(SLEEP_NANOS_MAX, TimeUnit.MILLISECONDS.toNanos(millis)), task);
        }
    }
}
