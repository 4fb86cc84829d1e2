package dsqlsim.scenario;

import dsqlsim.fault.Disruption;
import dsqlsim.fault.Fault;
import dsqlsim.fault.MaintenanceAction;
import dsqlsim.ledger.Settings;
import dsqlsim.scenario.Scenario.Objective;
import dsqlsim.text.Figures;
import dsqlsim.yaml.FactFile;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the default times that can exceed an objective on their own, without a run. A default counts if it takes effect in the system,
 * and if a failure that the objective covers waits for it.
 */
public final class ExcessiveDefaults {
    /** The quantile of a random time that it can reach. */
    private static final double QUANTILE = 0.99;

    private static final String WAITS = "dsqlsim/ledger/failure-waits.yaml";

    /** The standard failures that wait for a default. A fault of the file waits as the failure with its kind does. */
    private enum StandardFailure {
        INSTANCE(Disruption.INFRASTRUCTURE, "crash"),
        ZONE(Disruption.ZONE, "zone-outage"),
        REGION(Disruption.REGION, "region-outage"),
        ENDPOINT(Disruption.REGION, "connection-failure"),
        MISTAKE(Disruption.APPLICATION, "bad-write"),
        /** An upgrade of the file replaces this one, and can have other waits. */
        MAINTENANCE(Disruption.APPLICATION, "");

        private final Disruption type;
        private final String faultKind;

        StandardFailure(Disruption type, String faultKind) {
            this.type = type;
            this.faultKind = faultKind;
        }
    }

    /**
     * A default that can exceed a limit.
     *
     * @param value the setting with its value, and with that of its factor or bandwidth
     * @param failure the name of a standard failure, or the id of a fault
     * @param dataLoss true if the limit is the RPO, and false for the RTO
     */
    public record Excess(String setting, String value, String failure, boolean dataLoss, long limitNanos) {
        /** Returns it as a sentence without a full stop. */
        public String text() {
            return value + " can exceed the " + (dataLoss ? "RPO" : "RTO") + " of " + Figures.duration(limitNanos / 1e9)
                    + " for '" + failure + "' on its own";
        }
    }

    private final Scenario scenario;

    /** A copy, so that no setting counts as used. */
    private final Settings settings;

    private ExcessiveDefaults(Scenario scenario) {
        this.scenario = scenario;
        settings = scenario.settings().remembering();
    }

    /** Returns each such default once, with the lowest limit that it can exceed. */
    public static List<Excess> of(Scenario scenario) {
        ExcessiveDefaults defaults = new ExcessiveDefaults(scenario);
        Map<String, Excess> lowest = new LinkedHashMap<>();
        FactFile.resource(WAITS).entries().stream()
                .flatMap(table -> table.text("lines")
                        .lines()
                        .flatMap(line -> defaults.inLine(line, table.name().equals("data-loss"))))
                .sorted(Comparator.comparingLong(Excess::limitNanos))
                .forEach(each -> lowest.putIfAbsent(each.setting, each));
        return List.copyOf(lowest.values());
    }

    private Stream<Excess> inLine(String line, boolean dataLoss) {
        String[] fields = line.split(" \\|( |$)", -1);
        if (!fields[2].isEmpty() && !SettingCondition.holds(fields[2], scenario, settings)) {
            return Stream.empty();
        }
        Map<String, Objective> objectives = new LinkedHashMap<>();
        for (String name : fields[1].split(" ", -1)) {
            objectives.putAll(objectivesOf(name));
        }
        List<Excess> found = new ArrayList<>();
        for (String time : fields[0].split(" ", -1)) {
            List<String> ids = List.of(time.split("[*/]", -1));
            if (!isDefault(ids.getFirst())) {
                continue;
            }
            boolean copies = time.contains("/");
            double second = ids.size() > 1 ? settings.number(ids.getLast()) : 1;
            double nanos = copies
                    ? 1e9 * settings.number(ids.getFirst()) / second
                    : settings.distribution(ids.getFirst()).quantile(QUANTILE) * second;
            String value = ids.stream()
                    .map(id -> id + " = " + settings.text(id))
                    .collect(Collectors.joining(copies ? " at " : " times "));
            objectives.forEach((failure, objective) -> {
                long limit = dataLoss ? objective.rpoNanos() : objective.rtoNanos();
                if (limit >= 0 && nanos > limit) {
                    found.add(new Excess(ids.getFirst(), value, failure, dataLoss, limit));
                }
            });
        }
        return found.stream();
    }

    /** Returns true if the system uses a setting, and the scenario leaves its value to the model. */
    private boolean isDefault(String id) {
        return !settings.overridden(id)
                && scenario.follows(id)
                && SettingCondition.firstUnmet(id, scenario, settings).isEmpty();
    }

    /** Returns the objectives of a standard failure and of the file's faults of the same kind, by their names. */
    private Map<String, Objective> objectivesOf(String name) {
        StandardFailure failure = StandardFailure.valueOf(name.toUpperCase(Locale.ROOT));
        Map<String, Objective> objectives = new LinkedHashMap<>();
        if (failure == StandardFailure.MAINTENANCE
                && scenario.faults().stream().anyMatch(each -> each.action() instanceof MaintenanceAction)) {
            return objectives;
        }
        Objective ofType = OrderTypes.objective(scenario.objectives(), failure.type, false)
                .orElse(new Objective(failure.type, -1, -1, -1));
        Optional<FailureObjective> own = scenario.failureObjectives().stream()
                .filter(each -> each.failure().equals(name))
                .findFirst();
        objectives.put(name, own.map(each -> each.over(ofType)).orElse(ofType));
        for (Fault each : scenario.faults()) {
            if (each.kind().equals(failure.faultKind) && each.disruption() == failure.type) {
                scenario.objectiveOf(each).ifPresent(objective -> objectives.put(each.id(), objective));
            }
        }
        return objectives;
    }
}
