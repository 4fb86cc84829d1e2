package dsqlsim.run.conclude;

import dsqlsim.architecture.Architecture;
import dsqlsim.ledger.Assumption;
import dsqlsim.ledger.Kind;
import dsqlsim.ledger.Ledger;
import dsqlsim.ledger.Settings;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.RdsInstance;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.text.Durations;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.workload.ApplicationSpec.SwitchKind;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Other values for some model parameters. Ranges, margins and impact studies all choose and change parameters through this class.
 *
 * @param values by parameter id, in the scenario language
 */
public record Variation(Map<String, String> values) {
    /** The scenario as it is. */
    public static final Variation NONE = new Variation(Map.of());

    /**
     * Parameters that hide each other's effect when varied alone. A region is replaced when the first of its two timers fires. A new
     * leader must wait for both the election timeout and the old lease.
     */
    private static final List<List<String>> COUPLED = List.of(
            List.of("membership.detect", "adjudicator.takeover-timeout"),
            List.of("adjudicator.lease", "adjudicator.election-timeout"));

    /** Parameters that take the value of a more general one, if a scenario sets only that. Looked up, never iterated. */
    private static final Map<String, String> GENERAL = Map.of(
            "aurora.demotion-time",
            "aurora.restart-time",
            "aurora.planned-dns-update",
            "aurora.dns-update",
            "backup.dsql-restore-time",
            "backup.restore-time",
            "self-managed.agent-restart-time",
            "self-managed.restart-time",
            "self-managed.agent-promote-time",
            "self-managed.promote-time",
            "self-managed.detect",
            "compare.decision-time",
            "self-managed.decide",
            "compare.decision-time");

    /** A database with fewer transactions per second serves only probes. The placeholder workload of an import is not below it. */
    private static final double IDLE_PER_SECOND = 10;

    /** The timers of Aurora in whose place an RDS Multi-AZ instance has its own. */
    private static final List<String> REPLACED_IN_RDS = List.of(
            "aurora.promotion-time",
            "aurora.dns-update",
            "aurora.planned-dns-update",
            "aurora.demotion-time",
            "aurora.minor-upgrade-time");

    public Variation {
        values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }

    // ---- choosing parameters

    /** Returns the parameters that must be varied together with one, itself included. The first is the main one. */
    public static List<String> coupled(String id) {
        return COUPLED.stream().filter(group -> group.contains(id)).findFirst().orElse(List.of(id));
    }

    /** Returns a warning for each varied timer whose coupled timer stays fixed, and can therefore hide its effect. */
    public static List<String> fixedPartners(Scenario scenario, Collection<String> paths) {
        List<String> varied = paths.stream()
                .map(each -> each.replaceFirst("^settings[.]", ""))
                .toList();
        List<String> warnings = new ArrayList<>();
        for (String id : varied) {
            for (String partner : coupled(id)) {
                if (!varied.contains(partner) && applies(partner, scenario)) {
                    warnings.add(id + " is coupled with " + partner + ", which stays at "
                            + scenario.settings().text(partner) + " and can hide its effect on the RTO. Vary both");
                }
            }
        }
        return warnings;
    }

    /** Returns the parameters behind a phase that apply to a scenario, including those that it sets. */
    public static List<String> behind(RecoveryPhase phase, Scenario scenario) {
        return phase.parameters().stream().filter(id -> applies(id, scenario)).toList();
    }

    /** Returns the parameters behind an outage: first those whose timers fired, then the others, the longest phase first. */
    public static List<String> behind(MeasuredOutage outage, Scenario scenario) {
        Set<String> ids = new LinkedHashSet<>(outage.timers());
        List<RecoveryPhase> phases = new ArrayList<>(List.of(RecoveryPhase.values()));
        phases.removeIf(each -> !each.isIn(outage.parts()));
        phases.sort(Comparator.comparingDouble(each -> -each.secondsIn(outage.parts())));
        phases.forEach(each -> ids.addAll(behind(each, scenario)));
        ids.removeIf(id -> RecoveryPhase.setBy(id).isEmpty() || !applies(id, scenario));
        return List.copyOf(ids);
    }

    /** Returns true if the value of a parameter is the user's fact, under its own name or a more general one. */
    public static boolean isStated(String id, Scenario scenario) {
        Settings settings = scenario.settings();
        return settings.stated(settings.overridden(id) ? id : GENERAL.getOrDefault(id, id));
    }

    private static boolean applies(String id, Scenario scenario) {
        Architecture architecture = scenario.topology().design();
        boolean dsql = architecture.family() == Architecture.Family.DSQL;
        if (id.equals("application.accelerator-delay")) {
            return scenario.workloads().stream()
                    .anyMatch(each -> each.hosted() && each.application().switchKind() == SwitchKind.ACCELERATOR);
        }
        String group = id.substring(0, id.indexOf('.'));
        return !scenario.settings().text(id).equals("never")
                && switch (group) {
                    case "backup" ->
                        !architecture.selfOperated()
                                && !id.equals(dsql ? "backup.restore-time" : "backup.dsql-restore-time");
                    case "application", "compare", "network", "route53", "monitoring" -> scenario.follows(id);
                    case "rds" -> RdsInstance.isIn(scenario);
                    default ->
                        architecture.settings().contains(group)
                                && !(RdsInstance.isIn(scenario) && REPLACED_IN_RDS.contains(id));
                };
    }

    // ---- choosing values

    /** Sets parameters to the end of their plausible range at which a recovery is slow, or fast. Values that a rule forbids are left out. */
    public static Variation toEnd(Scenario scenario, Collection<String> ids, boolean slow) {
        Map<String, String> values = new LinkedHashMap<>();
        Scenario changed = scenario;
        for (String id : ids) {
            Assumption parameter = Ledger.find(id).orElseThrow();
            String value = slow == isTime(parameter) ? high(parameter, scenario) : parameter.low();
            Scenario next = changed.assuming(id, value);
            if (next.broken().isEmpty()) {
                changed = next;
                values.put(id, value);
            }
        }
        return of(scenario, values);
    }

    /** Returns the upper end of a parameter's plausible range under a scenario's load. */
    public static String high(Assumption parameter, Scenario scenario) {
        double perSecond = 0;
        for (WorkloadSpec each : scenario.workloads()) {
            perSecond += each.arrivals().perSecond(0);
        }
        return perSecond < IDLE_PER_SECOND ? Ledger.highWhenIdle(parameter) : parameter.high();
    }

    /** Sets a time to some seconds, for the search of a margin. Coupled timers grow by the same factor. */
    public static Variation scaled(Scenario scenario, String id, double seconds) {
        Settings settings = scenario.settings();
        double factor = seconds / amount(Ledger.find(id).orElseThrow(), scenario, settings.text(id));
        Map<String, String> values = new LinkedHashMap<>();
        values.put(id, time(seconds * 1e9));
        for (String other : coupled(id)) {
            if (Ledger.find(other).orElseThrow().kind() == Kind.RANGE) {
                long[] range = settings.range(other);
                values.put(other, time(factor * range[0]) + ".." + time(factor * range[1]));
            } else if (!settings.text(other).equals("never")) {
                values.putIfAbsent(
                        other, time(factor * settings.distribution(other).median()));
            }
        }
        return of(scenario, values);
    }

    /** Returns a variation of exactly these parameters. One that would follow a general parameter among them keeps its value. */
    public static Variation of(Scenario scenario, Map<String, String> values) {
        Map<String, String> all = new LinkedHashMap<>(values);
        for (Assumption each : Ledger.all()) {
            String general = GENERAL.get(each.id());
            if (general != null && values.containsKey(general) && !isStated(each.id(), scenario)) {
                all.putIfAbsent(each.id(), scenario.settings().text(each.id()));
            }
        }
        return new Variation(all);
    }

    /** Returns a value of a parameter as a number: the median seconds of a time, or a rate. Any other value gives NaN. */
    public static double amount(Assumption parameter, Scenario scenario, String value) {
        String id = parameter.id();
        if (parameter.words().contains(value)) {
            return Double.NaN;
        }
        Settings settings = scenario.settings().with(id, value);
        return switch (parameter.kind()) {
            case DURATION, DISTRIBUTION -> settings.distribution(id).median() / 1e9;
            case RANGE -> (settings.range(id)[0] + settings.range(id)[1]) / 2e9;
            case FACTOR, RATE, SIZE -> settings.number(id);
            default -> Double.NaN;
        };
    }

    /** Returns true for a time. Other parameters are rates, which shorten a recovery as they grow. */
    public static boolean isTime(Assumption parameter) {
        return List.of(Kind.DURATION, Kind.DISTRIBUTION, Kind.RANGE).contains(parameter.kind());
    }

    private static String time(double nanos) {
        return Durations.format(Math.rint(nanos / 1e6) * 1e6);
    }

    // ---- applying them

    /** Returns a scenario with these values. Defaults that the parser has already used, such as a monitor's, need {@link #reread}. */
    public Scenario applyTo(Scenario scenario) {
        Scenario changed = scenario;
        for (Map.Entry<String, String> each : values.entrySet()) {
            changed = changed.assuming(each.getKey(), each.getValue());
        }
        return changed;
    }

    /** Reads a scenario's source again with these values, as {@code --set} would. Later edits of the scenario are not repeated. */
    public Scenario reread(Scenario scenario) throws InvalidScenario {
        Scenario.Source source = scenario.source();
        List<String> overrides = new ArrayList<>(source.overrides());
        values.forEach((id, value) -> overrides.add(id + "=" + value));
        return ScenarioReader.read(source.path(), source.text(), overrides);
    }
}
