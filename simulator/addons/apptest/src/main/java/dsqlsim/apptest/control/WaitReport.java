package dsqlsim.apptest.control;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes where actors wait, and finds deadlocks. */
final class WaitReport {
    private static final Pattern OWN_CODE = Pattern.compile("(java|javax|jdk|sun|dsqlsim|org\\.postgresql)\\..*");

    private WaitReport() {}

    /** Lists the waiting actors, one per line. Idle pool threads are left out. */
    static String of(List<Actor> actors) {
        List<Actor> cycle = cycle(actors);
        String heading = cycle.isEmpty()
                ? "The threads wait here:"
                : "There is a deadlock between "
                        + cycle.stream().map(each -> "'" + each.name() + "'").collect(Collectors.joining(" and "))
                        + ":";
        return heading
                + actors.stream()
                        .filter(each -> each.waiting != null && !each.activity.idle && !each.hasCrashed())
                        .map(each -> "\n  " + line(each))
                        .collect(Collectors.joining());
    }

    static String line(Actor actor) {
        WaitReason kind = actor.waiting;
        Actor holder = holder(actor);
        StringBuilder text = new StringBuilder("'" + actor.name() + "' " + place(actor.thread.getStackTrace()));
        if (kind != null) {
            text.append(", ").append(kind.description);
        }
        if (actor.subject != null && kind != WaitReason.READY) {
            text.append(" (" + actor.subject.getClass().getName() + ")");
        }
        if (holder != null) {
            text.append(", held by '" + holder.name() + "'" + fate(holder));
        }
        return text.toString();
    }

    private static String fate(Actor holder) {
        if (holder.hasCrashed()) {
            return ", which has crashed";
        }
        return holder.finished || holder.activity.idle ? ", which has ended its work without releasing it" : "";
    }

    /** Returns true if an actor waits without a time-out for a lock whose holder will never release it. */
    static boolean awaitsAbandonedLock(Actor actor) {
        Actor holder = actor.wakesAt == Actor.FOREVER && !actor.hasCrashed() ? holder(actor) : null;
        return holder != null && !fate(holder).isEmpty();
    }

    /** The actor that holds the lock or monitor for which an actor waits, or null. */
    private static @Nullable Actor holder(Actor actor) {
        if (actor.waiting == WaitReason.MONITOR_ENTRY) {
            return actor.scheduler.monitors.owner(actor.subject);
        }
        Thread owner = actor.waiting == WaitReason.PARK ? JdkInternals.exclusiveOwner(actor.subject) : null;
        return owner == null ? null : actor.scheduler.threads.member(owner);
    }

    /** Returns actors that wait for each other's locks without a time-out, or an empty list. */
    static List<Actor> cycle(List<Actor> actors) {
        for (Actor first : actors) {
            List<Actor> chain = new ArrayList<>();
            Actor next = first;
            while (next != null && next.wakesAt == Actor.FOREVER && !next.hasCrashed() && !chain.contains(next)) {
                chain.add(next);
                next = holder(next);
            }
            if (!chain.isEmpty() && first.equals(next)) {
                return chain;
            }
        }
        return List.of();
    }

    /** Names the innermost frames of application code. */
    static String place(StackTraceElement[] stack) {
        String frames = Arrays.stream(stack)
                .filter(each -> !OWN_CODE.matcher(each.getClassName()).matches()
                        && !each.getClassName().contains("$$Lambda"))
                .limit(2)
                .map(each -> each.getClassName() + "." + each.getMethodName() + "(" + each.getFileName() + ":"
                        + each.getLineNumber() + ")")
                .collect(Collectors.joining(", called from "));
        return frames.isEmpty() ? "outside application code" : "at " + frames;
    }
}
