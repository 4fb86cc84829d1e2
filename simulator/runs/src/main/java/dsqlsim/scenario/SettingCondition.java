package dsqlsim.scenario;

import dsqlsim.fault.FaultTrait;
import dsqlsim.ledger.Settings;
import dsqlsim.vocabulary.RdsDeployment;
import dsqlsim.workload.ApplicationSpec.SwitchKind;
import dsqlsim.workload.PoolPolicy;
import dsqlsim.workload.RoutingSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.FactFile;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An entry of {@code conditions.yaml}, whose first lines explain the fields. {@code foreign} is true for one with {@code on}. */
record SettingCondition(Pattern settings, String needs, String advice, boolean foreign) {
    static final List<SettingCondition> ALL = read(FactFile.resource("dsqlsim/ledger/conditions.yaml"));

    private static List<SettingCondition> read(FactFile file) {
        List<SettingCondition> all =
                file.entries().stream().map(SettingCondition::of).toList();
        file.requireSound();
        return all;
    }

    private static SettingCondition of(FactFile.NamedFact entry) {
        Pattern settings = Pattern.compile(entry.text("settings"));
        if (!entry.has("on")) {
            return new SettingCondition(settings, entry.text("needs"), entry.text("advice"), false);
        }
        String on = entry.text("on");
        String names =
                Architectures.names().stream().filter(each -> each.matches(on)).collect(Collectors.joining(" or "));
        return new SettingCondition(settings, "architecture=" + on, "It needs the architecture " + names, true);
    }

    /** Returns true if a scenario meets this condition. {@code values} is a copy of its settings, so that none counts as used. */
    boolean holds(Scenario scenario, Settings values) {
        return holds(needs, scenario, values);
    }

    /** Returns the first condition that keeps a setting from taking effect. */
    static Optional<SettingCondition> firstUnmet(String id, Scenario scenario, Settings values) {
        return ALL.stream()
                .filter(each -> each.settings().matcher(id).matches() && !each.holds(scenario, values))
                .findFirst();
    }

    /** Returns true if all terms of one alternative hold. */
    static boolean holds(String needs, Scenario scenario, Settings values) {
        return Stream.of(needs.split(", "))
                .anyMatch(terms -> Stream.of(terms.split(" ")).allMatch(term -> isTrue(term, scenario, values)));
    }

    private static boolean isTrue(String term, Scenario scenario, Settings values) {
        String architecture = scenario.topology().design().name();
        String[] pair = term.split("=", 2);
        if (term.startsWith("!")) {
            return !isTrue(term.substring(1), scenario, values);
        } else if (pair.length == 2) {
            return (pair[0].equals("architecture") ? RdsDeployment.modelOf(architecture) : values.text(pair[0]))
                    .matches(pair[1]);
        }
        RdsDeployment rds = RdsDeployment.of(architecture, values::text);
        List<SwitchKind> switches = scenario.workloads().stream()
                .filter(each -> each.hosted() && each.application().standby() != null)
                .map(each -> each.application().switchKind())
                .toList();
        List<RoutingSpec> routings =
                scenario.workloads().stream().map(each -> each.routing()).toList();
        return switch (term) {
            case "rds" -> rds.isRds();
            case "rds-instance" -> rds.isInstance();
            case "replicated-log" -> rds.replicatesLog(values::text);
            case "agents" ->
                values.text("self-managed.failover").equals("automatic")
                        && !values.text("self-managed.standby").equals("none");
            case "serializable" -> scenario.isolation() == Scenario.Isolation.SERIALIZABLE;
            case "fixed-partitions" ->
                !scenario.topology().autoPartitions() && scenario.topology().partitions() > 1;
            case "auto-size" ->
                scenario.topology().autoPartitions() || scenario.topology().autoShards();
            case "regions" -> scenario.topology().places().regions().size() > 1;
            case "further-regions" -> scenario.topology().multiRegion();
            case "unlimited-waits" ->
                scenario.workloads().stream()
                        .anyMatch(each -> Math.min(each.timeoutNanos(), each.deadlineNanos()) == WorkloadSpec.NONE
                                && each.connections().policy().deadAfterNanos() == PoolPolicy.NETWORK);
            case "orders" ->
                FaultTrait.ORDER.holdsForAny(scenario.faults())
                        || !scenario.around().operations().isEmpty()
                        || scenario.around().monitors().stream().anyMatch(each -> each.order() != null);
            case "hosted" -> scenario.workloads().stream().anyMatch(each -> each.hosted());
            case "balancer-nodes" -> scenario.workloads().stream().anyMatch(WorkloadSpec::usesBalancerNodes);
            case "standby" -> !switches.isEmpty();
            case "accelerator" -> switches.contains(SwitchKind.ACCELERATOR);
            case "operated-switch" -> switches.contains(SwitchKind.OPERATOR);
            case "dns" ->
                switches.stream().anyMatch(each -> each != SwitchKind.ACCELERATOR)
                        || routings.stream().anyMatch(each -> each.by() == RoutingSpec.By.DNS);
            case "endpoints" ->
                routings.stream().anyMatch(each -> !each.failover().isEmpty());
            case "reader-reads" -> routings.stream().anyMatch(each -> each.reads() == RoutingSpec.Reads.READER);
            case "monitors" -> !scenario.around().monitors().isEmpty();
            case "cache" -> scenario.around().cache() != null;
            default -> values.overridden(term) && !values.inherits(term);
        };
    }
}
