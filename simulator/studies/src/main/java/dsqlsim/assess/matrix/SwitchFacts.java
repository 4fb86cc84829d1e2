package dsqlsim.assess.matrix;

import dsqlsim.assess.matrix.UserFact.OtherSetup;
import dsqlsim.fault.Disruption;
import dsqlsim.ledger.Kind;
import dsqlsim.ledger.Ledger;
import dsqlsim.ledger.Settings;
import dsqlsim.random.Distribution;
import dsqlsim.scenario.ValueOrigin;
import dsqlsim.text.Figures;
import dsqlsim.workload.RoutingSpec;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** The facts on which a move of users or clients depends: health checks, the TTL and the standby application. */
final class SwitchFacts {
    private static final String INTERVAL = "route53.interval";
    private static final String TTL = "routing.dns-ttl";
    private static final String BALANCER = "application.health-check";

    private SwitchFacts() {}

    /** Returns the facts behind the outage of a target. A regional outage has them even if nothing moved, because they can be the reason. */
    static List<UserFact> behind(TargetTrial trial) {
        SystemFile system = trial.system();
        List<String> timers = trial.measured().outage().timers();
        List<UserFact> facts = new ArrayList<>();
        if (timers.contains(BALANCER)) {
            facts.add(ofSetting(system, "load balancer's detection", BALANCER));
        }
        if (trial.row().disruption() != Disruption.REGION && !timers.contains(INTERVAL) && !timers.contains(TTL)) {
            return facts;
        }
        List<YamlMap> standbys = standbys(system.file());
        boolean byDns = system.scenario().workloads().stream()
                .anyMatch(each -> each.routing().by() == RoutingSpec.By.DNS);
        if (standbys.stream().anyMatch(each -> "accelerator".equalsIgnoreCase(each.text("switch")))) {
            facts.add(ofSetting(system, "accelerator's delay", "application.accelerator-delay"));
        }
        if (byDns || standbys.stream().anyMatch(each -> !"accelerator".equalsIgnoreCase(each.text("switch")))) {
            facts.add(ofSetting(system, "health check interval", INTERVAL));
            facts.add(ofSetting(system, "health check threshold", "route53.failure-threshold"));
            facts.add(ofSetting(system, "DNS TTL", TTL));
        }
        if (!standbys.isEmpty()) {
            facts.add(ofSetting(system, "users' keep-alive", "application.keep-alive"));
            facts.add(ofKey(standbys, "health probe", "probe", "deep", "shallow"));
            facts.add(ofKey(standbys, "standby capacity", "capacity", "100%", "50%"));
        }
        return facts;
    }

    /** An assumed value is tested at its plausible maximum. */
    private static UserFact ofSetting(SystemFile system, String name, String id) {
        Settings settings = system.settings();
        String high = Ledger.find(id).orElseThrow().high();
        OtherSetup slowest = new OtherSetup(
                words(settings.with(id, high), id), file -> file.map("settings").put(id, high));
        return new UserFact(
                name,
                ValueOrigin.of(id, system.scenario()),
                words(settings, id),
                null,
                null,
                high.equals(settings.text(id)) ? null : slowest,
                id);
    }

    /** Returns a value in words. A uniform time has both its ends, because a run can take far longer than its median. */
    static String words(Settings settings, String id) {
        if (settings.text(id).startsWith("uniform(")) {
            Distribution time = settings.distribution(id);
            return Figures.duration(time.quantile(1e-9) / 1e9) + " to " + Figures.duration(time.quantile(1) / 1e9);
        }
        return Ledger.find(id).orElseThrow().kind() == Kind.NUMBER
                ? Figures.counted(Math.round(settings.number(id)), "failed check")
                : Figures.duration(TimerMargins.seconds(settings, id));
    }

    private static UserFact ofKey(List<YamlMap> standbys, String name, String key, String assumed, String other) {
        boolean stated = standbys.stream().allMatch(each -> each.has(key));
        String value = stated
                ? standbys.stream().map(each -> each.text(key)).distinct().collect(Collectors.joining(", "))
                : assumed;
        OtherSetup setup = new OtherSetup(
                "'" + key + ": " + other + "'",
                file -> standbys(file).stream().filter(each -> !each.has(key)).forEach(each -> each.put(key, other)));
        return new UserFact(name, stated, value, null, null, setup);
    }

    /** Returns each {@code application} of a file that has a standby. */
    private static List<YamlMap> standbys(YamlMap file) {
        return SystemFile.maps(file, "workload").stream()
                .filter(each ->
                        each.get("application") instanceof YamlMap application && SystemFile.hasStandby(application))
                .map(each -> each.map("application"))
                .toList();
    }
}
