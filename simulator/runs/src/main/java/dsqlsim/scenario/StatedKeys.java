package dsqlsim.scenario;

import dsqlsim.fault.Fault;
import dsqlsim.ledger.Settings;
import dsqlsim.report.InputDetail;
import dsqlsim.service.Order.ScheduledOrder;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.RdsDeployment;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import dsqlsim.yaml.FileValue;
import dsqlsim.yaml.FileValue.ValueForm;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Lists the stated keys of a scenario that a report does not put into words. The patterns name the keys that it does, so a new key is
 * printed by default.
 */
final class StatedKeys {
    /** The top-level keys that no run depends on, or that have their own place in a report or in this class. */
    private static final Pattern OF_FILE = Pattern.compile("x-.*|dsqlsim|name|question|caveats|imported|sweep|risk"
            + "|seed|duration|repeat|expect|objectives(\\..*)?\\.(r[tp]o|aborts|latency)|topology\\.(architecture|witness|shards)"
            + "|settings|workload|tables|faults|operations|clocks|monitoring");

    private static final Pattern OF_WORKLOAD = Pattern.compile("name|region|zone|arrivals|clients\\.count|schedule"
            + "|transactions|keys\\.(space|distribution|skew|hot-share|hot-keys)|client|timeout|deadline"
            + "|retry\\.(attempts|delay|base|cap|jitter|jitter-share)|connections\\.(pool|wait)"
            + "|routing\\.(home|failover)|application\\.standby");

    private static final Pattern OF_FAULT = Pattern.compile("id|at|count|crash|pause|slow|zone-outage|region-outage"
            + "|clock|disk|partition|impair|connection-failure|load|hot-keys|bad-write|drop-table|upgrade|dns"
            + "|(conflict|schema-change)\\.share|restore\\.(from|point|to)|(failover|switchover)\\.to"
            + "|(reboot|rolling-restart)\\.(role|region|pick)");

    private static final Pattern LOAD_KEY = Pattern.compile("(clients|keys)(\\..*)?");

    /** The settings that give a database the name of RDS in a report. */
    private static final List<String> RDS = List.of(RdsDeployment.SETTING, RdsDeployment.MULTI_AZ_SETTING);

    private final Scenario scenario;
    private final FileValue file;
    private final List<InputDetail> details = new ArrayList<>();

    private StatedKeys(Scenario scenario) {
        this.scenario = scenario;
        file = scenario.source().stated();
    }

    static List<InputDetail> of(Scenario scenario) {
        StatedKeys keys = new StatedKeys(scenario);
        keys.workloads();
        keys.add(InputDetail.TABLES, "", keys.file.get("tables").clauses(path -> false));
        keys.settings();
        keys.faults();
        return keys.details;
    }

    private void workloads() {
        List<FileValue> stated = file.get("workload").elements();
        Map<String, FileValue> byName = new HashMap<>(); // Looked up, never iterated.
        for (int i = 0; i < stated.size(); i++) {
            byName.put(stated.get(i).textOr("name", "workload-" + (i + 1)), stated.get(i));
        }
        for (WorkloadSpec load : scenario.workloads()) {
            FileValue keys = byName.getOrDefault(load.name(), FileValue.NONE);
            Predicate<String> described = describedIn(load, keys);
            Predicate<String> ofLoad = matching(LOAD_KEY);
            List<String> loadClauses = keys.clauses(described.or(ofLoad.negate()));
            List<String> steps = new ArrayList<>();
            transactions(load, keys.get("transactions").elements(), loadClauses, steps);
            keys.get("schedule").elements().forEach(each -> steps.add(each.flow()));
            add(InputDetail.LOAD, load.name(), loadClauses);
            add(InputDetail.STEPS, load.name(), steps);
            List<String> clientClauses = ScenarioInputs.statedWaits(scenario, load);
            clientClauses.addAll(keys.clauses(described.or(ofLoad)));
            add(InputDetail.CLIENTS, load.name(), clientClauses);
        }
    }

    /** Accepts the keys of a workload that its sentences state, and those that a study has removed from it. */
    private static Predicate<String> describedIn(WorkloadSpec load, FileValue keys) {
        return matching(OF_WORKLOAD).or(path -> switch (path) {
            case "clients", "retry" -> keys.get(path).form() == ValueForm.SCALAR;
            case "clients.think" ->
                load.arrivals() instanceof ArrivalsSpec.Closed closed
                        && closed.think().isConstant();
            case "retry.errors" -> load.retry().conflictsOnly();
            case "connections.max-age" -> load.connections().maxAgeNanos() == 0;
            case "routing.policy" -> load.routing().failover().isEmpty();
            case "routing.weights" -> load.routing().weights().isEmpty();
            default -> false;
        });
    }

    /** Adds the keys of each transaction to one of two lists, depending on whether it has steps. */
    private static void transactions(
            WorkloadSpec load, List<FileValue> stated, List<String> plain, List<String> steps) {
        List<TransactionSpec> named = ScenarioInputs.named(load.transactions());
        for (int i = 0; i < Math.min(stated.size(), load.transactions().size()); i++) {
            TransactionSpec type = load.transactions().get(i);
            List<String> described = new ArrayList<>(List.of("name", "steps"));
            if (named.contains(type)) {
                described.addAll(List.of("weight", "reads", "writes"));
                if (type.work().isConstant()) {
                    described.add("work");
                }
            }
            List<String> clauses = stated.get(i).clauses(described::contains);
            List<FileValue> ownSteps = stated.get(i).get("steps").elements();
            ownSteps.forEach(each -> clauses.add(each.flow()));
            if (stated.size() > 1 && !clauses.isEmpty()) {
                clauses.set(0, type.name() + ": " + clauses.get(0));
            }
            (ownSteps.isEmpty() ? plain : steps).addAll(clauses);
        }
    }

    private void settings() {
        List<String> clauses = file.clauses(matching(OF_FILE).or(this::isDescribedOrRemoved));
        clauses.addAll(parameters());
        add(InputDetail.SETTINGS, "", clauses);
        for (String list : List.of("clocks", "monitoring")) {
            file.get(list).elements().forEach(each -> add(InputDetail.SETTINGS, list, each.clauses(path -> false)));
        }
        List<String> operations = scenario.around().operations().stream()
                .map(each -> each.order() + " " + time(each))
                .toList();
        add(InputDetail.SETTINGS, "operations", operations);
    }

    private boolean isDescribedOrRemoved(String path) {
        return switch (path) {
            case "topology.regions" ->
                file.get("topology").get("regions").form() != ValueForm.MAPPING
                        || scenario.topology().places().fullRegions() == 1;
            case "warmup" -> scenario.warmupNanos() == 0;
            case "stop" -> scenario.stopAttempts() == 0;
            case "precision" -> scenario.precision() == null;
            default -> false;
        };
    }

    /**
     * Returns the model parameters that the scenario sets. A stated default counts, because it is no longer assumed. The terminal can
     * cut the list, so imported values follow the user's, and values without an effect come last.
     */
    private List<String> parameters() {
        Settings settings = scenario.settings();
        List<String> ids = settings.all().stream()
                .filter(Settings.Setting::overridden)
                .map(each -> each.assumption().id())
                .filter(id -> !id.equals(Scenario.ESTIMATE) && !(RDS.contains(id) && !isAurora()))
                .toList();
        if (ids.isEmpty()) {
            return List.of();
        }
        List<String> unused = new UnusedSettings(scenario).ids();
        List<String> imported = ValueOrigin.importedSettings(scenario.source().text());
        String overrides = String.join(" ", scenario.source().overrides());
        return ids.stream()
                .sorted(Comparator.comparingInt(
                        id -> overrides.contains(id) ? 0 : unused.contains(id) ? 3 : imported.contains(id) ? 2 : 1))
                .map(id -> id + " = " + settings.written(id))
                .toList();
    }

    /** RDS shows its settings as its name. Another architecture ignores them, so its row in a study must not claim them. */
    private boolean isAurora() {
        return scenario.topology().design().name().equals(RdsDeployment.ARCHITECTURE)
                && !RdsInstance.of(scenario).isRds();
    }

    private static String time(ScheduledOrder step) {
        return step.after() == null
                ? "at " + Figures.instant(step.atNanos() / 1e9)
                : (step.delayNanos() == 0 ? "" : Figures.duration(step.delayNanos() / 1e9) + " ") + "after "
                        + step.after();
    }

    /** A study can replace the file's faults, so each fault is looked up by its id and kind. */
    private void faults() {
        Map<String, Integer> counts = new HashMap<>(); // Looked up, never iterated.
        Map<String, FileValue> stated = new HashMap<>(); // Looked up, never iterated.
        List<String> kinds =
                scenario.faults().stream().map(Fault::kind).distinct().toList();
        for (FileValue keys : file.get("faults").elements()) {
            keys.children().stream()
                    .map(FileValue::key)
                    .filter(kinds::contains)
                    .forEach(kind -> stated.put(
                            kind + " " + keys.textOr("id", kind + "-" + counts.merge(kind, 1, Integer::sum)), keys));
        }
        for (Fault fault : scenario.faults()) {
            FileValue keys = stated.getOrDefault(fault.kind() + " " + fault.id(), FileValue.NONE);
            Predicate<String> described = matching(OF_FAULT)
                    .or(path -> path.equals("for") && fault.everyNanos() == 0)
                    .or(path -> path.equals(fault.kind()) && keys.get(path).form() != ValueForm.MAPPING);
            List<String> clauses = keys.clauses(described);
            clauses.replaceAll(each -> each.replaceFirst("^" + fault.kind() + "\\.", ""));
            add(InputDetail.FAULT, fault.id(), clauses);
        }
    }

    private static Predicate<String> matching(Pattern keys) {
        return path -> keys.matcher(path).matches();
    }

    private void add(String label, String subject, List<String> clauses) {
        if (!clauses.isEmpty()) {
            details.add(new InputDetail(label, subject, String.join(", ", clauses)));
        }
    }
}
