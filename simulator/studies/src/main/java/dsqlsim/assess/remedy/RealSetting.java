package dsqlsim.assess.remedy;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.matrix.DrillMethod;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.ledger.Settings;
import dsqlsim.scenario.RdsInstance;
import dsqlsim.words.Words;
import dsqlsim.workload.ApplicationSpec;
import dsqlsim.workload.ApplicationSpec.SwitchKind;
import dsqlsim.workload.RoutingSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.FactFile;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * A setting of AWS, PostgreSQL, Patroni or a client library, with the keys of a scenario that stand for it.
 *
 * @param conditions those under which the setting exists, and its change confirms the cause
 * @param workaround true if a change of the setting can remove a miss whose cause is elsewhere
 * @param examples the setting's name in some client software, the most common first
 */
public record RealSetting(
        Pattern keys,
        List<String> conditions,
        FindingCause cause,
        boolean workaround,
        String name,
        Map<ClientSoftware, String> examples) {
    private static final String EXAMPLE = "in-";

    public static final List<RealSetting> ALL = read(FactFile.resource("dsqlsim/ledger/real-settings.yaml"));

    private static List<RealSetting> read(FactFile file) {
        List<RealSetting> all = new ArrayList<>();
        for (FactFile.NamedFact entry : file.entries()) {
            boolean workaround = entry.fields().contains("works-around");
            Map<ClientSoftware, String> examples = new LinkedHashMap<>();
            for (String field : List.copyOf(entry.fields())) {
                if (field.startsWith(EXAMPLE)) {
                    String software = field.substring(EXAMPLE.length()).toUpperCase(Locale.ROOT);
                    examples.put(ClientSoftware.valueOf(software), entry.text(field));
                }
            }
            all.add(new RealSetting(
                    Pattern.compile(entry.text("keys")),
                    List.of(entry.text("if").split(" ", -1)),
                    new FindingCause(
                            entry.name().replaceFirst("-\\d$", ""), entry.text(workaround ? "works-around" : "cause")),
                    workaround,
                    entry.text("setting"),
                    examples));
        }
        file.requireSound();
        return List.copyOf(all);
    }

    /** Returns the first setting that one of the keys stands for; empty if the system has none. */
    public static Optional<RealSetting> of(Collection<String> keys, SystemFile before, SystemFile after) {
        return ALL.stream()
                .filter(each -> keys.stream().anyMatch(each::covers)
                        && each.conditions.stream().allMatch(condition -> holds(condition, before, after)))
                .findFirst();
    }

    /** Returns the settings that some changes need. A move to another topology has none. */
    public static List<RealSetting> changedBy(SystemFile system, List<SystemChange> changes) {
        List<RealSetting> all = new ArrayList<>();
        SystemFile last = SystemChange.apply(system, changes).orElseThrow();
        SystemFile before = system;
        for (SystemChange change : changes) {
            SystemFile after = change.edit().apply(before).orElseThrow();
            if (change.effort().isLight()) {
                for (String key : FileEdits.values(before, after).keySet()) {
                    of(List.of(key), before, after)
                            .or(() -> of(List.of(key), last, last))
                            .ifPresent(all::add);
                }
            }
            before = after;
        }
        return all;
    }

    /** Returns the names of the settings that some changes need, with examples for the clients that they change. */
    public static List<String> names(SystemFile system, List<SystemChange> changes) {
        List<WorkloadSpec> clients =
                changedClients(system, SystemChange.apply(system, changes).orElseThrow());
        return changedBy(system, changes).stream()
                .map(each -> each.nameFor(clients))
                .distinct()
                .toList();
    }

    /** Returns the workloads whose timeout or connections differ; all of them if only the database's settings do. */
    private static List<WorkloadSpec> changedClients(SystemFile before, SystemFile after) {
        List<WorkloadSpec> changed = before.scenario().workloads().stream()
                .filter(was -> after.scenario().workloads().stream()
                        .anyMatch(is -> is.name().equals(was.name())
                                && (is.timeoutNanos() != was.timeoutNanos()
                                        || !is.connections().equals(was.connections()))))
                .toList();
        return changed.isEmpty() ? before.scenario().workloads() : changed;
    }

    /** A workload that names no library gets the first example. One whose library has no example gets none. */
    private String nameFor(List<WorkloadSpec> clients) {
        List<String> fitting = clients.stream()
                .map(each -> each.client().libraries())
                .flatMap(libraries -> examples.keySet().stream()
                        .filter(each -> libraries.isEmpty() || each.isUsedBy(libraries))
                        .limit(1))
                .distinct()
                .map(examples::get)
                .toList();
        return fitting.isEmpty() ? name : name + ", such as " + Words.listed(fitting);
    }

    /** Returns the real settings in which two systems differ. */
    public static Set<String> names(SystemFile before, SystemFile after) {
        Set<String> names = new LinkedHashSet<>();
        FileEdits.values(before, after)
                .keySet()
                .forEach(key -> of(List.of(key), before, after).ifPresent(each -> names.add(each.name)));
        return names;
    }

    public boolean covers(String key) {
        return keys.matcher(key).matches();
    }

    /** Returns true if Route 53 moves the users or the clients of a system. */
    static boolean usesRoute53(SystemFile system) {
        return count(system, each -> each.routing().by() == RoutingSpec.By.DNS) > 0
                || standbys(system, each -> each.switchKind() != SwitchKind.ACCELERATOR) > 0;
    }

    static long standbys(SystemFile system, Predicate<ApplicationSpec> test) {
        return count(system, each -> FasterTrafficSwitch.hasStandby(each) && test.test(each.application()));
    }

    private static long count(SystemFile system, Predicate<WorkloadSpec> test) {
        return system.scenario().workloads().stream().filter(test).count();
    }

    private static int connections(SystemFile system) {
        return system.scenario().workloads().stream()
                .mapToInt(each -> each.connections().pool())
                .sum();
    }

    private static boolean addsOnlyConflictRetries(SystemFile before, SystemFile after) {
        List<WorkloadSpec> was = before.scenario().workloads();
        List<WorkloadSpec> is = after.scenario().workloads();
        return was.size() == is.size()
                && IntStream.range(0, is.size())
                        .allMatch(i -> is.get(i).retry().conflictsOnly()
                                || is.get(i).retry().equals(was.get(i).retry()));
    }

    private static boolean holds(String condition, SystemFile before, SystemFile after) {
        Settings settings = before.settings();
        boolean server = before.is(Family.SELF_MANAGED);
        boolean instances = before.is(Family.AURORA);
        String standby = settings.text("self-managed.standby");
        String lag = "aurora-global.db-rpo";
        return switch (condition) {
            case "any" -> true;
            case "server" -> server;
            case "managed" -> !before.architecture().selfOperated();
            case "instances" -> instances;
            case "postgres" -> server || instances;
            case "snapshots" -> !server && !instances;
            case "rds" -> DrillMethod.isRds(before.scenario());
            case "aurora" -> instances && !DrillMethod.isRds(before.scenario());
            case "replicated-log" -> RdsInstance.replicatesLog(after.scenario());
            case "no-copy" -> settings.text("backup.copy-to").equals("none");
            case "read-only-proxy" -> AuroraReader.usesReadOnlyProxy(before);
            case "global" -> instances && before.architecture().span().several();
            case "patroni" -> server && settings.text("self-managed.failover").equals("automatic");
            case "alone" -> standby.equals("none");
            case "replicated" -> !standby.equals("none");
            case "async", "sync" -> standby.equals(condition);
            case "no-backup" -> settings.nanos(server ? "self-managed.backup-every" : "backup.every") == Long.MAX_VALUE;
            case "route53" -> usesRoute53(before);
            case "hosted" -> count(after, WorkloadSpec::hosted) > 0;
            case "standby" -> standbys(before, each -> true) > 0;
            case "shallow" ->
                standbys(after, ApplicationSpec::deepProbe) > standbys(before, ApplicationSpec::deepProbe);
            case "manual-switch" -> standbys(before, each -> each.switchKind() == SwitchKind.OPERATOR) > 0;
            case "new-standby" -> standbys(after, each -> true) > standbys(before, each -> true);
            case "new-monitor" ->
                before.scenario().around().monitors().isEmpty()
                        && !after.scenario().around().monitors().isEmpty();
            case "remote-monitor" ->
                before.scenario().around().monitors().stream()
                        .noneMatch(each -> each.region().equals(each.watches()));
            case "smaller-pool" -> connections(after) < connections(before);
            case "only-conflicts" -> addsOnlyConflictRetries(before, after);
            case "tighter-lag" -> after.settings().nanos(lag) < settings.nanos(lag);
            case "proxy" -> after.settings().text("aurora.driver").equals("proxy");
            default -> throw new IllegalArgumentException("unknown condition: " + condition);
        };
    }
}
