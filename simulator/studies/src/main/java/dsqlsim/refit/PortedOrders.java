package dsqlsim.refit;

import dsqlsim.fault.Fault;
import dsqlsim.fault.Operate;
import dsqlsim.fault.Restore;
import dsqlsim.ledger.AssumedValue;
import dsqlsim.ledger.Settings;
import dsqlsim.scenario.Scenario;
import dsqlsim.service.MonitorSpec;
import dsqlsim.service.Order;
import dsqlsim.service.Order.ScheduledOrder;
import dsqlsim.text.Durations;
import dsqlsim.workload.ApplicationSpec.SwitchKind;
import dsqlsim.yaml.YamlMap;
import dsqlsim.yaml.YamlNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Rewrites the orders under {@code faults}, {@code operations} and {@code monitoring} for another architecture. Alarms and delays stay.
 * {@link OrderTranslation} chooses each action.
 */
final class PortedOrders {
    /** The ids of the responses that are no longer under {@code faults}. */
    final List<String> replaced = new ArrayList<>();

    /** A sentence for each removed order that is a test of its own, such as a planned switchover. */
    final List<String> omissions = new ArrayList<>();

    /** The removed operations that are tests of their own. */
    final List<ScheduledOrder> untested = new ArrayList<>();

    private final Scenario original;
    private final YamlMap file;

    /** The orders of the file. Each follows the one that it waits for. */
    private final List<FileOrder> orders = new ArrayList<>();

    private final List<String> sentences = new ArrayList<>();

    /** One order with its entry in the file. */
    static final class FileOrder {
        private final String section;
        private final YamlMap entry;
        private final String id;
        final Order order;

        /** The earliest time of the order. After an alarm, it counts from the reaction. */
        private final long atNanos;

        /** The order that it waits for; null without one. */
        FileOrder after;

        /** The fault to which it responds at a planned time; null without one. */
        FileFault cause;

        /** The order on the other architecture; null if that has none. */
        Order moved;

        private FileOrder(String section, YamlMap entry, String id, Order order, long atNanos) {
            this.section = section;
            this.entry = entry;
            this.id = id;
            this.order = order;
            this.atNanos = atNanos;
        }

        /** Returns true for the action of a monitor, and for the steps after it. */
        boolean followsAlarm() {
            return after == null ? section.equals("monitoring") : after.followsAlarm();
        }

        boolean isPlanned() {
            return cause == null && !followsAlarm();
        }

        /** Returns true if its alarm runs in the region that it watches, and so cannot report the loss of that region. */
        boolean seesOnlyLocalFailures(List<MonitorSpec> monitors) {
            return after != null
                    ? after.seesOnlyLocalFailures(monitors)
                    : followsAlarm()
                            && monitors.stream()
                                    .anyMatch(each -> each.name().equals(id)
                                            && each.region().equals(each.watches()));
        }
    }

    PortedOrders(Scenario original, YamlMap file) {
        this.original = original;
        this.file = file;
        List<MonitorSpec> monitors = original.around().monitors();
        for (int i = 0; i < monitors.size(); i++) {
            if (monitors.get(i).order() != null) {
                add("monitoring", i, monitors.get(i).name(), monitors.get(i).order(), 0);
            }
        }
        List<FileFault> causes = FileFault.of(original);
        for (int i = 0; i < original.around().operations().size(); i++) {
            ScheduledOrder step = original.around().operations().get(i);
            Integer index = i;
            FileOrder added = add("operations", i, step.id(), step.order(), step.atNanos());
            added.after = first(orders, each -> each.id != null && each.id.equals(step.after()));
            added.cause = first(causes, each -> each.operations().contains(index));
        }
        for (int i = 0; i < original.faults().size(); i++) {
            Fault fault = original.faults().get(i);
            Integer index = i;
            FileOrder added = switch (fault.action()) {
                case Operate order ->
                    add(
                            "faults",
                            i,
                            fault.id(),
                            new Order(order.what(), Map.of("to", order.to().region())),
                            fault.atNanos() + order.decisionNanos());
                case Restore order ->
                    add(
                            "faults",
                            i,
                            fault.id(),
                            new Order(Restore.NAME, order.parameters()),
                            fault.atNanos() + order.decisionNanos());
                default -> null;
            };
            if (added != null) {
                added.cause = first(causes, each -> each.responses().contains(index));
            }
        }
    }

    private FileOrder add(String section, int index, String id, Order order, long atNanos) {
        orders.add(new FileOrder(section, file.list(section).maps().get(index), id, order, atNanos));
        return orders.getLast();
    }

    private static <T> T first(List<T> all, Predicate<T> test) {
        return all.stream().filter(test).findFirst().orElse(null);
    }

    boolean isEmpty() {
        return orders.isEmpty();
    }

    /** Edits the file, and returns the sentences. {@code target} is the system on the other architecture, without its experiment. */
    List<String> write(Scenario target) {
        OrderTranslation translation = new OrderTranslation(original, target, orders);
        orders.forEach(each -> each.moved = translation.of(each));
        List<FileOrder> changed =
                orders.stream().filter(each -> !each.order.equals(each.moved)).toList();
        if (changed.isEmpty()) {
            return List.of();
        }
        Optional<String> time =
                original.settings().overridden(OperatorPolicy.DECISION_TIME) ? Optional.empty() : operatorTime(changed);
        writeNames(original, file);
        // The simulated operator takes a single step only if the file has no other response.
        boolean answered = orders.stream()
                .anyMatch(each -> each.moved != null
                        && translation.recovers(each)
                        && (each.order.equals(each.moved) || !isSingleStep(each, target)));
        // A monitor comes last, because it can take the action of a step after it.
        for (FileOrder each : changed.reversed()) {
            if (each.moved == null || (!answered && isSingleStep(each, target))) {
                remove(each);
            } else {
                replace(each);
            }
        }
        sortOperations();
        for (String section : List.of("faults", "operations", "monitoring")) {
            if (file.has(section) && file.list(section).elements().isEmpty()) {
                file.remove(section);
            }
        }
        List<String> result =
                new ArrayList<>(sentences.reversed().stream().distinct().toList());
        time.map(this::writeOperatorTime).ifPresent(result::add);
        return result;
    }

    /** Returns true for a response outside any runbook, whose time the simulated operator can keep. */
    private boolean isSingleStep(FileOrder step, Scenario target) {
        return step.cause != null
                && step.after == null
                && successors(step).isEmpty()
                && ((target.topology().design().selfOperated()
                                && !original.settings().overridden(OperatorPolicy.DECISION_TIME))
                        || delayNanos(step) <= OperatorPolicy.decisionNanos(original, false));
    }

    private static long delayNanos(FileOrder response) {
        return response.atNanos - response.cause.fault().atNanos();
    }

    private List<FileOrder> successors(FileOrder step) {
        return orders.stream().filter(each -> each.after == step).toList();
    }

    private void replace(FileOrder step) {
        if (step.section.equals("monitoring")) {
            step.entry.put("action", withAction(new YamlMap().flow(), step.moved));
        } else if (step.section.equals("operations")) {
            withAction(step.entry.remove(step.order.action()), step.moved);
        } else {
            // Not every operation is also a kind of fault.
            YamlMap operation = withAction(new YamlMap().flow().put("at", time(step.atNanos)), step.moved);
            removeEntry(step);
            replaced.add(step.id);
            file.list("operations").add(operation);
            orders.add(new FileOrder("operations", operation, null, step.moved, step.atNanos));
        }
        sentences.add("orders '" + step.moved + "' in place of '" + step.order + "', "
                + (step.followsAlarm() ? "after the same alarm" : "at the same time"));
    }

    private static YamlMap withAction(YamlMap entry, Order order) {
        return entry.put(
                order.action(),
                order.parameters().containsKey(Order.REGION) ? order.region() : new TreeMap<>(order.parameters()));
    }

    /** Removes an order. The steps after it keep their delays. */
    private void remove(FileOrder step) {
        List<FileOrder> next = successors(step);
        boolean planned = step.isPlanned();
        if (step.section.equals("monitoring") && !next.isEmpty()) {
            takeAction(
                    step,
                    next.stream()
                            .min(Comparator.comparingLong(each -> each.atNanos))
                            .orElseThrow());
        } else {
            removeEntry(step);
            next.forEach(each -> waitFor(each, step.after, step.after == null ? 0 : step.after.atNanos));
            step.after = null;
        }
        if (step.section.equals("monitoring") && next.isEmpty()) {
            sentences.add(
                    "leaves out the alarm '" + step.id + "', because it has no step in place of '" + step.order + "'");
        } else if (!planned) {
            sentences.add("leaves out the file's orders to move the writer, which it cannot follow");
            if (step.section.equals("faults")) {
                replaced.add(step.id);
            }
        } else if (step.section.equals("faults")) {
            omissions.addFirst(PortedFile.omission(step.id));
        } else {
            omissions.addFirst("leaves out the operation '" + step.order + "', which does not apply to it");
            untested.addFirst(new ScheduledOrder(step.atNanos, step.order, 0));
        }
    }

    /** Makes the first step after an alarm the action of its monitor. The delay of that step adds to the reaction. */
    private void takeAction(FileOrder alarm, FileOrder step) {
        alarm.entry.put("action", withAction(new YamlMap().flow(), step.moved));
        if (step.atNanos > 0) {
            alarm.entry.put(
                    "reaction",
                    monitor(alarm).reaction().plus((double) step.atNanos).toString());
        }
        removeEntry(step);
        orders.stream()
                .filter(each -> each != step && (each.after == step || each.after == alarm))
                .forEach(each -> waitFor(each, alarm, step.atNanos));
    }

    /** Makes a step wait for an order that is given at {@code fromNanos}. Without an order, the step gets a fixed time. */
    private static void waitFor(FileOrder step, FileOrder earlier, long fromNanos) {
        step.after = earlier;
        if (earlier == null) {
            step.entry
                    .putBefore("after", "at", time(step.atNanos))
                    .remove("after")
                    .remove("delay");
        } else {
            step.entry
                    .put("after", earlier.id)
                    .put("delay", step.atNanos > fromNanos ? time(step.atNanos - fromNanos) : null);
        }
    }

    private void removeEntry(FileOrder step) {
        file.list(step.section).elements().removeIf(each -> each == step.entry);
    }

    /** Restores the chronological order of the operations, if a step has got a fixed time. */
    private void sortOperations() {
        List<YamlNode> entries = file.list("operations").elements();
        List<Long> times = file.list("operations").maps().stream()
                .filter(each -> each.has("at"))
                .map(this::atNanos)
                .toList();
        if (!times.equals(times.stream().sorted().toList())) {
            entries.sort(Comparator.comparingLong(this::atNanos));
        }
    }

    private long atNanos(YamlNode entry) {
        return first(orders, each -> each.entry == entry).atNanos;
    }

    /** Returns the operator's time that only the changed orders showed, as the value of a setting. A guess keeps its mark. */
    private Optional<String> operatorTime(List<FileOrder> changed) {
        if (changed.stream().anyMatch(each -> each.cause != null)) {
            return Optional.of(time(changed.stream()
                    .filter(each -> each.cause != null && each.moved != null)
                    .map(PortedOrders::delayNanos)
                    .reduce(OperatorPolicy.decisionNanos(original, false), Math::max)));
        }
        // A later remedy can need an operator again, who is no faster than after the removed alarm.
        Settings settings = original.settings();
        return changed.stream()
                .filter(each -> each.section.equals("monitoring") && each.moved == null)
                .filter(each -> each.entry.has("reaction") || settings.overridden(OperatorPolicy.REACTION))
                .max(Comparator.comparingLong(each -> monitor(each).reaction().median()))
                .map(each -> {
                    String time = time(monitor(each).reaction().median());
                    return each.entry.has("reaction") || settings.stated(OperatorPolicy.REACTION)
                            ? time
                            : AssumedValue.of(time);
                });
    }

    private MonitorSpec monitor(FileOrder alarm) {
        return first(original.around().monitors(), each -> each.name().equals(alarm.id));
    }

    /** States the operator's time, and returns its sentence. */
    private String writeOperatorTime(String time) {
        // The general setting would also replace the default times of an alarm's reaction and of a traffic switch.
        boolean shared = file.has("monitoring")
                || original.workloads().stream()
                        .anyMatch(each -> each.hosted() && each.application().switchKind() == SwitchKind.OPERATOR);
        if (shared) {
            file.map("settings").put(OperatorPolicy.DECISION_TIME, time);
        } else {
            OperatorPolicy.writeTime(original.settings(), file, time);
        }
        return "has an operator who is as slow as in those orders ("
                + (shared ? OperatorPolicy.DECISION_TIME : "operator.decision-time") + " = " + time + ")";
    }

    private static String time(long nanos) {
        return Durations.format((double) nanos);
    }

    /** Writes the default names of faults and monitors, which depend on their neighbours. It does nothing after a removal. */
    static void writeNames(Scenario original, YamlMap file) {
        writeNames(
                file, "faults", "id", original.faults().stream().map(Fault::id).toList());
        writeNames(
                file,
                "monitoring",
                "name",
                original.around().monitors().stream().map(MonitorSpec::name).toList());
    }

    private static void writeNames(YamlMap file, String section, String key, List<String> names) {
        List<YamlMap> entries = file.has(section) ? file.list(section).maps() : List.of();
        for (int i = 0; entries.size() == names.size() && i < names.size(); i++) {
            entries.get(i).putBefore(entries.get(i).keys().stream().findFirst().orElse(key), key, names.get(i));
        }
    }
}
