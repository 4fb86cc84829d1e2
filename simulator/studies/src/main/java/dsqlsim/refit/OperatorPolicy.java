package dsqlsim.refit;

import dsqlsim.architecture.Architecture;
import dsqlsim.fault.ConnectionFailure;
import dsqlsim.fault.Fault;
import dsqlsim.fault.Mistake;
import dsqlsim.fault.Operate;
import dsqlsim.fault.Outage;
import dsqlsim.fault.Partition;
import dsqlsim.fault.ResponseRule;
import dsqlsim.fault.ResponseRule.PossibleCause;
import dsqlsim.fault.Restore;
import dsqlsim.fault.Roles;
import dsqlsim.fault.Target;
import dsqlsim.ledger.Settings;
import dsqlsim.run.drive.ScenarioTimers;
import dsqlsim.scenario.RdsInstance;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.AlarmedOperator;
import dsqlsim.service.Order;
import dsqlsim.service.Order.ScheduledOrder;
import dsqlsim.text.Durations;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A scenario with the manual failover, restore or new instance that its architecture needs after a loss of the primary. The operator acts
 * after {@link #DECISION_TIME}, unless the scenario states its own operations. The self-managed architecture has an operator of its own,
 * who is slower unless the scenario states that time.
 *
 * @param notes the steps that the file does not state, a sentence each without its subject
 */
public record OperatorPolicy(Scenario scenario, List<String> notes) {
    /** The parameter that holds the operator's time. */
    public static final String DECISION_TIME = "compare.decision-time";

    /** The parameter that holds the operator's time after an alarm. */
    public static final String REACTION = "monitoring.reaction";

    /** The parameters that replace {@link #DECISION_TIME} in the self-managed architecture. */
    public static final List<String> SELF_MANAGED_TIMES = List.of("self-managed.detect", "self-managed.decide");

    /** A run continues for this long after an order. A promotion takes a minute, and clients must then find the new writer. */
    static final long OUTCOME_NANOS = ScenarioTimers.OUTCOME_NANOS;

    /** An allowance for a restore into another region. */
    private static final long RESTORE_NANOS = 3_600_000_000_000L;

    static final String COPY_TO = "backup.copy-to";

    /**
     * Returns the time that the operator needs after a mistake, or after an outage, if the scenario states it. Without
     * {@link #DECISION_TIME}, that is the slowest response to such a fault of its own.
     */
    public static Optional<Long> statedNanos(Scenario scenario, boolean mistake) {
        if (scenario.settings().overridden(DECISION_TIME)) {
            return Optional.of(patience(scenario));
        }
        return FileFault.of(scenario).stream()
                .filter(each -> each.isMistake() == mistake)
                .flatMap(each -> each.responseDelayNanos(scenario).stream())
                .max(Comparator.naturalOrder())
                .or(() -> selfManagedNanos(scenario).filter(each -> mistake));
    }

    /** Returns the usual time of the operator of a self-managed database, if the scenario states any part of it. */
    static Optional<Long> selfManagedNanos(Scenario scenario) {
        Settings settings = scenario.settings();
        return scenario.topology().design().selfOperated()
                        && SELF_MANAGED_TIMES.stream().anyMatch(settings::overridden)
                ? Optional.of(sumOfParts(settings))
                : Optional.empty();
    }

    private static long sumOfParts(Settings settings) {
        return SELF_MANAGED_TIMES.stream()
                .mapToLong(each -> settings.distribution(each).median())
                .sum();
    }

    /** Returns true if a time is the sum of a stated and an assumed part. It may have moved to another architecture. */
    public static boolean isHalfStated(Settings settings, long nanos) {
        return SELF_MANAGED_TIMES.stream().filter(settings::overridden).count() == 1 && nanos == sumOfParts(settings);
    }

    /** Returns the setting with which a user changes the operator's time. That is the older name only if it is set. */
    public static String settingName(Settings settings) {
        return settings.overridden(DECISION_TIME) && !settings.inherits(DECISION_TIME)
                ? DECISION_TIME
                : "operator.decision-time";
    }

    /** Sets the operator's time in a file with these settings. Failovers and restores without a decision time do not begin to wait for it. */
    public static void writeTime(Settings settings, YamlMap file, String value) {
        String setting = settingName(settings);
        if (!settings.overridden(setting) && file.has("faults")) {
            for (YamlMap fault : file.list("faults").maps()) {
                Stream.of("failover", Restore.NAME)
                        .filter(fault::has)
                        .map(kind -> orderFields(fault, kind))
                        .filter(fields -> !fields.has("decision-time"))
                        .forEach(fields -> fields.put("decision-time", "0s"));
            }
        }
        file.map("settings").put(setting, value);
    }

    /** Returns the fields of a failover, switchover or restore. It expands the short form, such as {@code restore: backup}. */
    public static YamlMap orderFields(YamlMap fault, String kind) {
        String source = fault.text(kind);
        YamlMap fields =
                fault.get(kind) instanceof YamlMap map ? map : fault.map(kind).flow();
        return source == null ? fields : fields.put(kind.equals(Restore.NAME) ? Restore.FROM : "to", source);
    }

    /** Returns the runbook steps that follow an alarm. Unlike steps at a fixed time, they respond to any failure. */
    public static List<ScheduledOrder> stepsAfterAlarms(Scenario scenario) {
        Set<String> triggers = new LinkedHashSet<>();
        scenario.around().monitors().forEach(each -> triggers.add(each.name()));
        List<ScheduledOrder> steps = new ArrayList<>();
        for (ScheduledOrder each : scenario.around().operations()) {
            if (each.after() != null && triggers.contains(each.after())) {
                steps.add(each);
                triggers.add(each.id());
            }
        }
        return steps;
    }

    /** Returns the entries of those steps in the scenario's file. */
    public static List<YamlMap> stepsAfterAlarms(Scenario scenario, YamlMap file) {
        List<ScheduledOrder> all = scenario.around().operations();
        List<ScheduledOrder> steps = stepsAfterAlarms(scenario);
        return IntStream.range(0, all.size())
                .filter(i -> steps.contains(all.get(i)))
                .mapToObj(i -> file.list("operations").maps().get(i))
                .toList();
    }

    /** Returns the stated time, or else the default. */
    public static long decisionNanos(Scenario scenario, boolean mistake) {
        return statedNanos(scenario, mistake).orElse(patience(scenario));
    }

    /** Returns the time from an outage to the operator's order. The parts of a self-managed operator's time come first if any is stated. */
    public static long outageDecisionNanos(Scenario scenario) {
        if (!scenario.topology().design().selfOperated()) {
            return decisionNanos(scenario, false);
        }
        return selfManagedNanos(scenario)
                .or(() -> statedNanos(scenario, false))
                .orElse(sumOfParts(scenario.settings()));
    }

    /** Returns the system of a scenario without its faults. The operator stays as slow as in the responses to those faults. */
    public static Scenario withoutFaults(Scenario scenario) {
        Scenario system = scenario.toBuilder()
                .settings(AlarmedOperator.withoutTimedOrders(scenario))
                .build();
        return withStatedTime(system).without(List.of()).toBuilder()
                .faults(List.of())
                .failureObjectives(List.of())
                .build();
    }

    /** Returns a scenario in which the steps that this class adds are as slow as the file's own responses. */
    private static Scenario withStatedTime(Scenario scenario) {
        return statedNanos(scenario, false)
                .filter(each -> !scenario.settings().overridden(DECISION_TIME))
                .map(each -> scenario.assuming(DECISION_TIME, Durations.format((double) each)))
                .orElse(scenario);
    }

    /** Returns the operator's steps after one fault of a system, in chronological order. A runbook after an alarm can replace them. */
    public static List<ScheduledOrder> respond(Scenario system, Fault fault) {
        Scenario alone = withoutFaults(system).facing(List.of(fault)).answered(stepsAfterAlarms(system));
        return in(alone, system.topology().design()).scenario.around().operations().stream()
                .filter(each -> each.after() == null)
                .toList();
    }

    /** Adds the operator's steps to a scenario. */
    public static OperatorPolicy in(Scenario written, Architecture design) {
        OperatorPolicy operated = withSteps(written, design);
        return operated.notes.isEmpty() || design.selfOperated()
                ? operated
                : withSteps(withStatedTime(written), design);
    }

    private static OperatorPolicy withSteps(Scenario written, Architecture design) {
        OperatorPolicy regional = afterLoss(withoutIdleRestores(written, design), design);
        return needsInstance(written, design) ? addInstance(regional) : regional;
    }

    private static OperatorPolicy afterLoss(Scenario scenario, Architecture design) {
        if (restoresCopies(scenario, design)) {
            return restoreCopy(design.family() == Architecture.Family.AURORA ? withoutIdle(scenario) : scenario);
        }
        return switch (design.family()) {
            case AURORA ->
                design.span().several()
                        ? failover(withoutIdle(scenario))
                        : new OperatorPolicy(withoutIdle(scenario), List.of());
            case SELF_MANAGED -> restore(scenario);
            default -> new OperatorPolicy(scenario, List.of());
        };
    }

    /** Returns the time after a loss in which the operator's steps can still take effect; 0 if the architecture needs none. */
    public static long outcomeNanos(Scenario scenario, Architecture design) {
        if (restoresCopies(scenario, design) || (needsInstance(scenario, design) && RdsInstance.isIn(scenario))) {
            return patience(scenario) + RESTORE_NANOS;
        }
        boolean needed = needsInstance(scenario, design)
                || design.family() == Architecture.Family.AURORA
                        && design.span().several();
        return needed ? patience(scenario) + OUTCOME_NANOS : 0;
    }

    /** Aurora recreates a writer without a reader only in its own zone, so an operator must add an instance elsewhere. */
    static boolean needsInstance(Scenario scenario, Architecture design) {
        return design.family() == Architecture.Family.AURORA
                && scenario.settings().number("aurora.readers") == 0
                && scenario.settings().text("aurora.recreation-zone").equals("same");
    }

    /** True for a managed database in one region whose backups are copied to another. */
    static boolean restoresCopies(Scenario scenario, Architecture design) {
        return !design.span().several() && !design.selfOperated() && copiesBackups(scenario);
    }

    private static boolean copiesBackups(Scenario scenario) {
        return scenario.settings().overridden(COPY_TO)
                && !scenario.settings().text(COPY_TO).equals("none");
    }

    // ---- what the file says

    /** Removes the restores into another region where nobody would order them: with a replica there, or if only that region fails. */
    private static Scenario withoutIdleRestores(Scenario scenario, Architecture design) {
        if (design.selfOperated()
                || !copiesBackups(scenario)
                || scenario.faults().stream().anyMatch(each -> each.action() instanceof Mistake)) {
            return scenario;
        }
        boolean needed = !design.span().several() && (strikes(scenario, home(scenario)) || !strikes(scenario, null));
        if (needed) {
            return scenario;
        }
        return scenario.facing(scenario.faults().stream()
                        .filter(each -> !isRestore(each))
                        .toList())
                .answered(scenario.around().operations().stream()
                        .filter(each -> !each.order().action().equals(Restore.NAME))
                        .toList());
    }

    private static boolean ordersRestore(Scenario scenario) {
        return scenario.faults().stream().anyMatch(OperatorPolicy::isRestore);
    }

    private static boolean isRestore(Fault fault) {
        return fault.action() instanceof Restore;
    }

    /** True if a fault names a region; with null, any region. */
    private static boolean strikes(Scenario scenario, String region) {
        return scenario.faults().stream()
                .flatMap(each -> each.action().targets().stream())
                .anyMatch(each -> each.region() != null && (region == null || region.equals(each.region())));
    }

    /** Removes the orders that would move the writer to its own region. A failover there promotes a reader, and stays unless another region fails. */
    private static Scenario withoutIdle(Scenario scenario) {
        List<Fault> kept = new ArrayList<>(scenario.faults());
        String writer = home(scenario);
        for (Fault each : orders(scenario)) {
            String to = ((Operate) each.action()).to().region();
            boolean elsewhere = scenario.serviceRegions().stream()
                    .anyMatch(region -> !region.equals(to) && strikes(scenario, region));
            if (to.equals(writer) && (elsewhere || !each.kind().equals("failover"))) {
                kept.remove(each);
            }
            writer = to;
        }
        return scenario.facing(kept);
    }

    private static List<Fault> orders(Scenario scenario) {
        return scenario.faults().stream()
                .filter(each -> each.action() instanceof Operate)
                .sorted(Comparator.comparingLong(OperatorPolicy::decidedAt))
                .toList();
    }

    private static long decidedAt(Fault order) {
        return order.atNanos() + ((Operate) order.action()).decisionNanos();
    }

    /** Returns true for an order that can replace a writer. */
    private static boolean replacesWriter(Order order) {
        return ResponseRule.ACTIONS.contains(order.action())
                || List.of("promote-reader", "add-instance").contains(order.action());
    }

    /** Returns true for an order that is meant to move the writer out of the first region. */
    private static boolean leavesHome(Scenario scenario, Order order) {
        return replacesWriter(order)
                && order.region() != null
                && !order.region().equals(home(scenario));
    }

    /** Returns true if an alarm or an operation responds to a loss with an order that {@code recovers} accepts. */
    private static boolean isAnswered(Scenario scenario, Fault loss, Predicate<Order> recovers) {
        return scenario.around().monitors().stream()
                        .anyMatch(each -> each.order() != null && recovers.test(each.order()))
                || scenario.around().operations().stream()
                        .filter(each -> recovers.test(each.order()))
                        .anyMatch(each -> each.after() != null
                                || settles(
                                        scenario,
                                        loss,
                                        each.order().action(),
                                        each.order().region(),
                                        each.atNanos()));
    }

    /** Returns the first failover or switchover under {@code faults} that {@link #settles} a loss. */
    private static Optional<Fault> orderFor(Scenario scenario, Fault loss) {
        return orders(scenario).stream()
                .filter(each -> settles(
                        scenario,
                        loss,
                        each.kind(),
                        ((Operate) each.action()).to().region(),
                        decidedAt(each)))
                .findFirst();
    }

    /** True if an action responds to a loss, under which clients fail, or if it may have moved the writer out of its reach before. */
    private static boolean settles(Scenario scenario, Fault loss, String action, String region, long atNanos) {
        return new ResponseRule(action, atNanos, true).respondsTo(PossibleCause.of(0, loss))
                || (ResponseRule.ACTIONS.contains(action) && region != null && !region.equals(home(scenario)));
    }

    // ---- what it does not say

    private static OperatorPolicy failover(Scenario scenario) {
        String home = home(scenario);
        Optional<Fault> loss = loss(scenario, Target.region(home));
        Optional<String> to = scenario.topology().places().fullRegionNames().stream()
                .filter(each -> !each.equals(home)
                        && loss(scenario, Target.region(each)).isEmpty())
                .findFirst();
        return loss.isEmpty()
                        || to.isEmpty()
                        || isAnswered(scenario, loss.get(), order -> leavesHome(scenario, order))
                        || orderFor(scenario, loss.get()).isPresent()
                ? new OperatorPolicy(scenario, List.of())
                : decided(
                        scenario,
                        loss.get().atNanos() + patience(scenario),
                        new Order("failover", Map.of("to", to.get())),
                        "fails over to " + to.get());
    }

    private static OperatorPolicy addInstance(OperatorPolicy others) {
        Scenario scenario = others.scenario;
        String home = home(scenario);
        String zone = scenario.topology().places().zoneNames(home).get(0);
        Optional<Fault> loss = loss(scenario, Target.zone(home, zone));
        if (loss.isEmpty()
                || loss(scenario, Target.region(home)).isPresent()
                || isAnswered(scenario, loss.get(), OperatorPolicy::replacesWriter)
                || orderFor(scenario, loss.get()).isPresent()) {
            return others;
        }
        if (RdsInstance.isIn(scenario)) {
            return ordersRestore(scenario)
                    ? others
                    : decided(
                            scenario,
                            loss.get().atNanos() + patience(scenario),
                            new Order(Restore.NAME, Map.of(Restore.POINT, Restore.LATEST)),
                            "is restored in another zone");
        }
        return decided(
                scenario,
                loss.get().atNanos() + patience(scenario),
                new Order("add-instance", Map.of("to", home)),
                "gets a new instance in another zone");
    }

    private static OperatorPolicy restoreCopy(Scenario scenario) {
        Optional<Fault> loss = loss(scenario, Target.region(home(scenario)));
        boolean own = ordersRestore(scenario)
                || scenario.around().operations().stream()
                        .anyMatch(each -> each.order().action().equals(Restore.NAME))
                || scenario.around().monitors().stream()
                        .anyMatch(each ->
                                each.order() != null && each.order().action().equals(Restore.NAME));
        if (own || loss.isEmpty()) {
            return new OperatorPolicy(scenario, List.of());
        }
        String to = scenario.settings().text(COPY_TO);
        return decided(
                scenario,
                loss.get().atNanos() + patience(scenario),
                new Order(Restore.NAME, Map.of(Restore.TO, to)),
                "is restored in " + to
                        + (RdsInstance.replicatesLog(scenario)
                                ? " from its replicated backups"
                                : " from a backup that is copied there every "
                                        + scenario.settings().text("backup.every")));
    }

    private static OperatorPolicy restore(Scenario scenario) {
        boolean own = SELF_MANAGED_TIMES.stream().anyMatch(scenario.settings()::overridden);
        String home = home(scenario);
        String zone = scenario.topology().places().zoneNames(home).get(0);
        Optional<Fault> loss = loss(scenario, Target.zone(home, zone));
        if (own || loss.isEmpty() || isAnswered(scenario, loss.get(), OperatorPolicy::replacesWriter)) {
            return new OperatorPolicy(scenario, List.of());
        }
        Optional<Fault> order = orderFor(scenario, loss.get());
        if (order.isEmpty()) {
            List<String> times = scenario.settings().overridden(DECISION_TIME)
                    ? List.of(settingName(scenario.settings()))
                    : SELF_MANAGED_TIMES;
            String note = "needs an operator for a manual failover or a restore ("
                    + times.stream()
                            .map(each -> each + " = " + scenario.settings().text(each))
                            .collect(Collectors.joining(", "))
                    + ")";
            return new OperatorPolicy(scenario, List.of(note));
        }
        // The file's failover order shows when its operator decides.
        return decided(
                scenario,
                decidedAt(order.get()),
                new Order("restore", Map.of()),
                "is restored from a standby or backup");
    }

    private static OperatorPolicy decided(Scenario scenario, long at, Order order, String what) {
        List<ScheduledOrder> orders = new ArrayList<>(scenario.around().operations());
        orders.add(new ScheduledOrder(at, order, 0));
        String note = what + "; an operator decides this " + scenario.settings().text(DECISION_TIME)
                + " after the primary fails (" + settingName(scenario.settings())
                + (scenario.settings().overridden(DECISION_TIME) ? ")" : ", assumed)");
        long shown = Math.max(scenario.durationNanos(), at + OUTCOME_NANOS);
        return new OperatorPolicy(scenario.answered(orders).lasting(shown), List.of(note));
    }

    /** The first fault that leaves a place without power, or without its clients, for longer than a decision takes. */
    private static Optional<Fault> loss(Scenario scenario, Target place) {
        return scenario.faults().stream()
                .filter(each -> each.lasts() || each.forNanos() > patience(scenario))
                .filter(each -> takes(scenario, each).stream().anyMatch(target -> covers(target, place)))
                .min(Comparator.comparingLong(Fault::atNanos));
    }

    /** Returns the places that an operator treats as lost during a fault. */
    private static List<Target> takes(Scenario scenario, Fault fault) {
        Architecture design = scenario.topology().design();
        boolean aurora = design.family() == Architecture.Family.AURORA;
        if (fault.action() instanceof Outage outage) {
            return outage.targets();
        }
        if (fault.action() instanceof Partition cut && cut.other() == null) {
            // Users cannot reach a hosted application in an isolated region.
            boolean hosted = scenario.workloads().stream().anyMatch(WorkloadSpec::hosted);
            return cut.side().stream()
                    .filter(each -> cut.clients() || (hosted && each.zone() == null))
                    .toList();
        }
        if (fault.action() instanceof ConnectionFailure failure) {
            // With a single writer region, no other endpoint takes writes.
            boolean singleWriter = aurora || (!design.span().several() && !design.selfOperated());
            boolean total = failure.share() == 1 && !failure.mode().equals("refuse");
            return singleWriter && total && failure.endpoints() != null ? failure.endpoints() : List.of();
        }
        // With regional endpoints, a standby application cannot write until the database has moved too.
        boolean regional = aurora
                && design.span().several()
                && scenario.settings().text("aurora-global.endpoint").equals("regional");
        return fault.action().targets().stream()
                .filter(each -> regional && fault.kind().equals("crash") && movesUsers(scenario, each))
                .map(each -> Target.region(each.region()))
                .toList();
    }

    /** True for all application instances of a region, if they have a standby. */
    private static boolean movesUsers(Scenario scenario, Target crashed) {
        return Roles.APPLICATION.equals(crashed.role())
                && crashed.zone() == null
                && crashed.selectsAll()
                && scenario.workloads().stream()
                        .anyMatch(each -> each.hosted()
                                && each.region().equals(crashed.region())
                                && each.application().standby() != null);
    }

    private static boolean covers(Target lost, Target place) {
        return lost.isPlace()
                && lost.region().equals(place.region())
                && (lost.zone() == null || lost.zone().equals(place.zone()));
    }

    private static long patience(Scenario scenario) {
        return scenario.settings().nanos(DECISION_TIME);
    }

    private static String home(Scenario scenario) {
        return scenario.topology().places().fullRegionNames().get(0);
    }
}
