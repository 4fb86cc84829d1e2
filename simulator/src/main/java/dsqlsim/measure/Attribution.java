package dsqlsim.measure;

import static dsqlsim.measure.FaultWindows.NEVER;

import dsqlsim.event.EventTypes;
import dsqlsim.measure.FaultWindows.Injection;
import dsqlsim.measure.NotedEvents.Mark;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Decides which faults an outage is charged to, from the times of injections and healings. A fault that these times cannot clear
 * shares the outage. docs/RESULTS.md states the rules.
 */
final class Attribution {
    /** An outage that starts or ends this soon after a healing is related to it. */
    private static final long SOON_NANOS = 10_000_000_000L;
    /** An outage can end this long before the event that ends it, because requests are counted by their start. */
    private static final long EARLY_NANOS = 1_000_000_000L;
    /** Recovery after a healing may take this fraction of the time that the fault lasted. */
    private static final int RECOVERY_FRACTION = 4;

    private final MeasurePlan plan;
    private final List<Injection> injections;
    private final List<Mark> readmissions;
    private final long runEnd;

    Attribution(MeasurePlan plan, FaultWindows windows, List<Mark> marks, long runEnd) {
        this.plan = plan;
        this.injections = windows.injections();
        this.readmissions = those(marks, mark -> mark.type().equals(EventTypes.READMITTED));
        this.runEnd = runEnd;
    }

    /** The injections that answer for an outage, at most one per fault. Those that started it come first. */
    List<Injection> causes(ServiceOutage outage, long withinNanos) {
        long onset = Math.max(
                outage.from(), injections.isEmpty() ? 0 : injections.get(0).at());
        if (outage.ended() && outage.to() - onset <= withinNanos) {
            return List.of();
        }
        List<Injection> starters = starters(outage, onset, withinNanos);
        List<Injection> causes = new ArrayList<>(starters);
        for (Injection later : injections) {
            boolean during = later.at() > onset + withinNanos && outage.to() - later.at() > withinNanos;
            if (during && starters.stream().noneMatch(each -> clears(each, later, outage))) {
                causes.add(later);
            }
        }
        List<Injection> distinct = new ArrayList<>();
        for (Injection each : causes) {
            if (distinct.stream().noneMatch(other -> other.fault() == each.fault())) {
                distinct.add(each);
            }
        }
        return distinct;
    }

    /** True if one of the causes certainly answers for an outage: it started the outage, or only its healing explains the end. */
    boolean isCertain(Injection fault, List<Injection> causes, ServiceOutage outage, long withinNanos) {
        boolean endedByAnother = causes.stream().anyMatch(each -> !each.equals(fault) && endsWith(each, outage));
        if (Math.abs(fault.at() - causes.get(0).at()) > withinNanos) {
            return endsWith(fault, outage) && !endedByAnother;
        }
        boolean servedWhileItLasted = outage.ended() && fault.healed() > outage.to() + EARLY_NANOS;
        return !servedWhileItLasted
                || causes.stream().noneMatch(each -> each.at() < fault.at() - withinNanos && endsWith(each, outage));
    }

    private List<Injection> starters(ServiceOutage outage, long onset, long withinNanos) {
        List<Injection> earlier = those(injections, each -> each.at() <= onset + withinNanos);
        List<Injection> active = those(earlier, each -> each.healed() > onset - SOON_NANOS);
        List<Injection> triggers = those(active, each -> each.at() >= onset - withinNanos);
        if (active.isEmpty()) {
            long lastHealed =
                    earlier.stream().mapToLong(Injection::healed).max().orElse(0);
            return those(earlier, each -> each.healed() == lastHealed);
        }
        if (triggers.isEmpty()) {
            List<Injection> lasting = preferring(active, each -> each.healed() > onset);
            return preferring(lasting, each -> endsWith(each, outage));
        }
        List<Injection> starters = those(
                triggers,
                each -> (healedLongBefore(each, outage) ? active : triggers)
                        .stream()
                                .noneMatch(other ->
                                        outage.ended() && endsWith(other, outage) && clears(other, each, outage)));
        boolean explained = starters.stream().anyMatch(each -> endsWith(each, outage) || each.healed() >= outage.to());
        for (Injection each : active) {
            boolean lastsIntoIt = each.at() < onset - withinNanos && each.healed() > onset + withinNanos;
            boolean holdsIt = endsWith(each, outage) || (!explained && each.healed() >= outage.to());
            if (lastsIntoIt && holdsIt && !FaultWindows.isAnswer(plan.faults().get(each.fault()))) {
                starters.add(each);
            }
        }
        return starters;
    }

    /** True if {@code cause} explains the length of an outage, so that {@code other} did not prolong it. */
    private boolean clears(Injection cause, Injection other, ServiceOutage outage) {
        if (endsWith(other, outage)) {
            return false;
        }
        if (healedLongBefore(other, outage) && cause.healed() > other.healed()) {
            return true;
        }
        return outage.ended()
                && endsWith(cause, outage)
                && (isReadmitted(cause, outage) || cause.healed() - other.at() > SOON_NANOS);
    }

    private boolean healedLongBefore(Injection fault, ServiceOutage outage) {
        return fault.healed() < Math.min(outage.to(), runEnd) - SOON_NANOS;
    }

    /** True if an outage ended because the fault healed, or if both outlast the run. */
    private boolean endsWith(Injection fault, ServiceOutage outage) {
        if (!outage.ended() || fault.healed() == NEVER) {
            return !outage.ended() && fault.healed() == NEVER;
        }
        long lasted = fault.healed() - Math.max(fault.at(), outage.from());
        long recovery = outage.to() - fault.healed();
        return lasted > 0
                && recovery >= -EARLY_NANOS
                && (recovery <= Math.max(SOON_NANOS, lasted / RECOVERY_FRACTION) || isReadmitted(fault, outage));
    }

    /** True if an outage ended with the readmission of a region, which follows the healing of a regional fault. */
    private boolean isReadmitted(Injection fault, ServiceOutage outage) {
        return plan.faults().get(fault.fault()).regional()
                && readmissions.stream()
                        .anyMatch(
                                mark -> mark.at() > outage.to() - SOON_NANOS && mark.at() <= outage.to() + EARLY_NANOS);
    }

    private static List<Injection> preferring(List<Injection> all, Predicate<Injection> test) {
        List<Injection> preferred = those(all, test);
        return preferred.isEmpty() ? all : preferred;
    }

    private static <T> List<T> those(List<T> all, Predicate<T> test) {
        return new ArrayList<>(all.stream().filter(test).toList());
    }
}
