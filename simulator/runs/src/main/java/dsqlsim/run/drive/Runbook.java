package dsqlsim.run.drive;

import dsqlsim.architecture.Deployment;
import dsqlsim.measure.Recorder;
import dsqlsim.service.MonitorSpec;
import dsqlsim.service.Order;
import dsqlsim.service.Order.ScheduledOrder;
import dsqlsim.txn.Observer;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.world.World;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Performs a scenario's operations, each at its time or after the step that it waits for. It learns from the run's events that a step is
 * complete. A step that is rejected or abandoned stops its successors. A step that the architecture does not have is skipped.
 */
public final class Runbook implements Observer {
    private static final int NO_REGION = -1;

    /** An action in progress, and the id under which other steps wait for it. */
    private record RunningStep(String id, Order order) {}

    /** A step that waits only for its delay. */
    private record DelayedStep(ScheduledOrder step, long dueNanos) {}

    private final List<ScheduledOrder> steps;
    /** Null in a run that only checks safety. */
    private final @Nullable Recorder recorder;

    private final List<RunningStep> running = new ArrayList<>();
    private final Set<String> performed = new LinkedHashSet<>();
    private final Set<String> completed = new LinkedHashSet<>();

    private final List<DelayedStep> delayed = new ArrayList<>();

    /** The time at which each step so far was performed. */
    public final Map<ScheduledOrder, Long> performedAtNanos = new LinkedHashMap<>();

    /** Whether all failovers and switchovers of a monitor so far named the region of the primary. */
    public final Map<MonitorSpec, Boolean> responsesStayed = new LinkedHashMap<>();

    private World world;
    private Operators operators;

    public Runbook(List<ScheduledOrder> steps, @Nullable Recorder recorder) {
        this.steps = steps;
        this.recorder = recorder;
    }

    /** Adds this runbook to the observer of a run, if a step waits for another. */
    public Observer addTo(Observer observer) {
        return steps.stream().anyMatch(each -> each.after() != null) ? new Observers(observer, this) : observer;
    }

    /** Schedules the steps that have a fixed time. */
    void begin(World inWorld, Operators byOperators) {
        world = inWorld;
        operators = byOperators;
        for (ScheduledOrder each : steps) {
            if (each.after() == null) {
                world.simulation().after(each.atNanos(), FaultTimeline.event(-1, () -> perform(each)));
            }
        }
    }

    private void perform(ScheduledOrder step) {
        performedAtNanos.put(step, world.now());
        measured(MeasuredOperations.key(step), () -> perform(step.id(), step.order()));
    }

    private void measured(String key, Runnable operation) {
        if (recorder == null) {
            operation.run();
        } else {
            recorder.operate(key, operation);
        }
    }

    /** Performs the action of a monitor now. */
    void respond(MonitorSpec monitor) {
        measured(monitor.order().toString(), () -> perform(monitor.name(), monitor.order()));
        Boolean stays = operators.stayed.get(new Operators.GivenOrder(monitor.order(), world.now()));
        if (stays != null) {
            responsesStayed.merge(monitor, stays, Boolean::logicalAnd);
        }
    }

    /** Performs an action now. {@code id} is null if no step can wait for it. */
    private void perform(String id, Order order) {
        if (id == null || steps.stream().noneMatch(each -> id.equals(each.after()))) {
            operators.act(order);
            return;
        }
        RunningStep step = new RunningStep(id, order);
        performed.add(id);
        running.add(step);
        Optional<String> refusal = operators.act(order);
        if (refusal.isEmpty() ? order.movesTraffic() : refusal.get().equals(Deployment.NO_SUCH_ACTION)) {
            complete(step);
        } else if (refusal.isPresent()) {
            running.remove(running.lastIndexOf(step));
        }
    }

    @Override
    public void happened(String type, int node, int shard, long epoch, long now) {
        if (!running.isEmpty()) {
            onEvent(type, node < 0 ? NO_REGION : world.node(node).region, null);
        }
    }

    @Override
    public void noted(String type, String subject, String detail, long now) {
        if (!running.isEmpty()) {
            onEvent(type, NO_REGION, subject);
        }
    }

    /** The subject of the events of a split or a new replica. It is empty for other orders. */
    private static String resizeSubject(Order order) {
        return switch (order.action()) {
            case "split" -> order.toString().substring("split ".length());
            case "add-replica" ->
                "partition " + order.parameters().get("partition") + " in "
                        + order.parameters().get("zone");
            default -> "";
        };
    }

    private void onEvent(String type, int region, String subject) {
        boolean resized = type.equals(EventTypes.SPLIT_DONE) || type.equals(EventTypes.REPLICA_ADDED);
        boolean abandoned = type.equals(EventTypes.SPLIT_ROLLED_BACK) || type.equals(EventTypes.REPLICA_ABANDONED);
        for (RunningStep each : new ArrayList<>(running)) {
            boolean ownResize = resizeSubject(each.order).equals(subject);
            if (completes(each.order, type, region) || (ownResize && resized)) {
                complete(each);
            } else if (isSwitchoverOver(each.order, type) || (ownResize && abandoned)) {
                running.remove(each);
            }
        }
    }

    private boolean completes(Order order, String type, int region) {
        boolean inTarget = order.region() != null && world.geography().regionIndex(order.region()) == region;
        return switch (order.action()) {
            case "add-instance" -> inTarget && type.equals(EventTypes.INSTANCE_CREATED);
            case "switchover" ->
                inTarget && (type.equals(EventTypes.SWITCHOVER_DONE) || type.equals(EventTypes.AGENT_PROMOTED));
            case "failover", "promote-reader" ->
                (inTarget && type.equals(EventTypes.WRITER_PROMOTED)) || type.equals(EventTypes.STANDBY_PROMOTED);
            case "restore" ->
                type.equals(EventTypes.CLIENTS_REPOINTED)
                        || type.equals(EventTypes.RESTORED)
                        || type.equals(EventTypes.STANDBY_PROMOTED);
            case "promote-cache" -> type.equals(EventTypes.CACHE_PROMOTED);
            default -> false;
        };
    }

    /** A switchover ends without success if it times out or a failover replaces it. */
    private static boolean isSwitchoverOver(Order order, String type) {
        return order.action().equals("switchover")
                && (type.equals(EventTypes.SWITCHOVER_ABANDONED) || type.equals(EventTypes.FAILOVER_ORDERED));
    }

    private void complete(RunningStep step) {
        if (!running.remove(step)) {
            return;
        }
        completed.add(step.id);
        for (ScheduledOrder next : steps) {
            if (step.id.equals(next.after())) {
                DelayedStep waiting = new DelayedStep(next, world.now() + next.delayNanos());
                delayed.add(waiting);
                world.simulation().after(next.delayNanos(), FaultTimeline.event(-1, () -> {
                    delayed.remove(waiting);
                    perform(next);
                }));
            }
        }
    }

    /** The time of the next step that waits only for its delay; {@code Long.MAX_VALUE} if there is none. */
    long deadlineNanos() {
        long due = Long.MAX_VALUE;
        for (DelayedStep each : delayed) {
            due = Math.min(due, each.dueNanos);
        }
        return due;
    }

    /** Returns the orders of the steps that are still to come because their predecessor has begun. */
    Stream<Order> waiting() {
        return Stream.concat(
                delayed.stream().flatMap(each -> chain(each.step.id(), each.step.order())),
                running.stream().flatMap(each -> following(each.id)));
    }

    /** Returns the order of a step or an alarm, and the orders of all steps that follow it. */
    Stream<Order> chain(String id, Order order) {
        return Stream.concat(Stream.of(order), following(id));
    }

    private Stream<Order> following(String id) {
        return steps.stream()
                .filter(each -> id != null && id.equals(each.after()))
                .flatMap(each -> chain(each.id(), each.order()));
    }

    /** One sentence for each step whose predecessor began and did not complete. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        for (ScheduledOrder each : steps) {
            if (performed.contains(each.after()) && !completed.contains(each.after())) {
                warnings.add("the operation '" + each.order() + "' never began, because '" + each.after()
                        + "' did not complete");
            }
        }
        return warnings;
    }
}
