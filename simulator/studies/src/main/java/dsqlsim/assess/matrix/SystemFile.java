package dsqlsim.assess.matrix;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.fault.Disruption;
import dsqlsim.ledger.Settings;
import dsqlsim.refit.OverrideEdit;
import dsqlsim.refit.Port;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.text.Durations;
import dsqlsim.workload.ApplicationSpec.SwitchKind;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.Document;
import dsqlsim.yaml.YamlList;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A system under assessment: the user's file or a changed copy, with the scenario that it describes. Instances are immutable. */
public final class SystemFile {
    private static final List<String> OBJECTIVE_KEYS = List.of("rto", "rpo", "within", "served");

    private static final List<Disruption> OUTAGES =
            List.of(Disruption.INFRASTRUCTURE, Disruption.ZONE, Disruption.REGION);

    private final YamlMap file;
    private final String text;
    private final Scenario scenario;
    private List<FailureRow> failures;
    private ScaleModel model;

    /** The system of which this is a copy with the same load; null if there is none. */
    private SystemFile sameLoad;

    /** The region that a remedy added only for a monitor; null if there is none. */
    private String monitorRegion;

    /** The sentences of the port from the user's architecture; empty on that architecture. */
    private List<String> portEdits = List.of();

    /** The scale models of the user's file and all its copies, by text. A search makes the same copy many times. Never iterated. */
    private final Map<String, ScaleModel> models;

    /** The rows to assess; empty for all. */
    private final List<String> only;

    private SystemFile(YamlMap file, String path, Map<String, ScaleModel> models, List<String> only)
            throws InvalidScenario {
        this.only = only;
        this.models = models;
        this.file = file;
        this.text = file.toString();
        this.scenario = ScenarioReader.readPoint(path, text, List.of());
    }

    /** Returns the user's file with the overrides, objectives and seed of the request written into it. */
    public static SystemFile of(AssessmentRequest request) {
        Scenario given = request.scenario();
        YamlMap file = OverrideEdit.fileOf(given);
        listObjectivesByType(file);
        for (Disruption each : OUTAGES) {
            putObjective(file, each, "rto", request.rtoNanos());
            putObjective(file, each, "rpo", request.rpoNanos());
        }
        if (request.seed() != given.seed()) {
            file.put("seed", request.seed());
        }
        try {
            SystemFile whole = new SystemFile(file, given.source().path(), new ConcurrentHashMap<>(), List.of());
            // A result that omits no row is not marked as partial, so its options need their further rows too.
            boolean omits = !request.only().isEmpty() && !request.only().containsAll(whole.rowNames());
            return omits ? new SystemFile(file, given.source().path(), whole.models, request.only()) : whole;
        } catch (InvalidScenario e) {
            throw new IllegalStateException("a valid scenario became invalid when it was rewritten", e);
        }
    }

    /** Gives each type its own copy of the general objectives, so that a change to one limit keeps the others. */
    private static void listObjectivesByType(YamlMap file) {
        if (file.get("objectives") instanceof YamlMap objectives) {
            YamlMap general = new YamlMap().flow();
            OBJECTIVE_KEYS.forEach(key -> general.put(key, objectives.get(key)));
            general.keys().forEach(objectives::remove);
            for (Disruption each : Disruption.values()) {
                if (!general.isEmpty() && !objectives.has(each.label())) {
                    objectives.put(each.label(), general.copy());
                } else if (objectives.get(each.label()) instanceof YamlMap own) {
                    OBJECTIVE_KEYS.stream().filter(key -> !own.has(key)).forEach(key -> own.put(key, general.get(key)));
                }
            }
        }
    }

    private static void putObjective(YamlMap file, Disruption disruption, String key, long nanos) {
        if (nanos != AssessmentRequest.AS_WRITTEN) {
            section(file.map("objectives"), disruption.label()).put(key, Durations.format((double) nanos));
        }
    }

    /** Returns the map of a key. A map that does not exist yet is printed on one line. */
    public static YamlMap section(YamlMap parent, String key) {
        return parent.get(key) instanceof YamlMap map ? map : parent.map(key).flow();
    }

    /** Returns the maps in a list of the file, without creating the list. */
    public static List<YamlMap> maps(YamlMap file, String key) {
        return file.get(key) instanceof YamlList list ? list.maps() : List.of();
    }

    /** Returns true if the {@code application} map of a workload names a standby. */
    public static boolean hasStandby(YamlMap application) {
        return application.has("standby") && !"none".equals(application.text("standby"));
    }

    /** Returns a changed copy; empty if the change makes the scenario invalid. */
    public Optional<SystemFile> edited(Consumer<YamlMap> edit) {
        YamlMap copy = file();
        edit.accept(copy);
        return with(copy);
    }

    /** Returns the system on an architecture; empty if it does not fit. */
    public Optional<SystemFile> on(Architecture architecture) {
        Port port = Port.to(scenario, architecture);
        if (port.text() == null) {
            return port.fits() ? Optional.of(this) : Optional.empty();
        }
        Optional<SystemFile> ported = with(Document.editable(port.text()));
        ported.ifPresent(each -> each.portEdits =
                Stream.concat(port.edits().stream(), port.omissions().stream()).toList());
        return ported;
    }

    public List<String> portEdits() {
        return portEdits;
    }

    private Optional<SystemFile> with(YamlMap copy) {
        try {
            SystemFile changed = new SystemFile(copy, scenario.source().path(), models, only);
            changed.portEdits = portEdits;
            changed.sameLoad = changed.load().equals(load()) ? this : null;
            changed.monitorRegion = changed.regions().stream()
                    .filter(region -> region.equals(monitorRegion) || !regions().contains(region))
                    .filter(region -> changed.scenario.around().monitors().stream()
                            .anyMatch(each -> each.region().equals(region)))
                    .findFirst()
                    .orElse(null);
            return Optional.of(changed);
        } catch (InvalidScenario e) {
            return Optional.empty();
        }
    }

    /** Returns the system that its owner would pay for. Only the model needs a replica in the region of a monitor. */
    public SystemFile billed() {
        List<String> needed =
                regions().stream().filter(each -> !each.equals(monitorRegion)).toList();
        return monitorRegion == null
                ? this
                : edited(copy -> section(copy.remove("monitoring"), "topology").put("regions", needed))
                        .orElse(this);
    }

    /** Returns the parts of the file on which the scale model depends, apart from settings that no remedy or margin changes. */
    private List<String> load() {
        List<String> parts =
                new ArrayList<>(List.of(String.valueOf(file.get("topology")), String.valueOf(file.get("tables"))));
        List<YamlMap> workloads = maps(file, "workload");
        workloads.forEach(each ->
                parts.add(each.copy().remove("application").remove("routing").toString()));
        return parts;
    }

    /** Returns a copy of the YAML tree. */
    public YamlMap file() {
        return file.copy();
    }

    public String text() {
        return text;
    }

    public Scenario scenario() {
        return scenario;
    }

    public Architecture architecture() {
        return scenario.topology().design();
    }

    public Settings settings() {
        return scenario.settings();
    }

    /** Returns true if the file does not say where a workload's application runs. */
    public boolean hasUnplacedClients() {
        return scenario.workloads().stream().anyMatch(each -> each.application() == null);
    }

    /** Returns true if DNS moves the users of a hosted application to its standby. */
    public boolean switchesByDns() {
        return scenario.workloads().stream()
                .filter(WorkloadSpec::hosted)
                .map(WorkloadSpec::application)
                .anyMatch(each -> each.standby() != null && each.switchKind() != SwitchKind.ACCELERATOR);
    }

    /** Returns true if the estimated load after a failover fills more than half of a pool. It needs no run. */
    public boolean hasTightPool() {
        return poolUtilization(tightestPool()) > 0.5;
    }

    /** Returns the workload whose pool has the highest estimated utilization. */
    public WorkloadSpec tightestPool() {
        return scenario.workloads().stream()
                .max(Comparator.comparingDouble(SystemFile::poolUtilization))
                .orElseThrow();
    }

    /** A closed loop with a connection for each client never waits. */
    private static double poolUtilization(WorkloadSpec workload) {
        double share = (double) workload.client().poolOrigin().needed()
                / workload.connections().pool();
        return workload.arrivals() instanceof ArrivalsSpec.Closed && share <= 1 ? 0 : share;
    }

    public boolean is(Family family) {
        return architecture().family() == family;
    }

    /** Returns the full regions of the topology. A single-region architecture serves only in the first. */
    public List<String> regions() {
        return scenario.topology().places().fullRegionNames();
    }

    /** Returns the regions in which the database serves clients. */
    public List<String> servingRegions() {
        return architecture().span().several() ? regions() : regions().subList(0, 1);
    }

    /** Returns the witness, or null if the architecture has none. */
    public String witness() {
        return architecture().span().witness() ? scenario.topology().places().witnessName() : null;
    }

    /** Returns the rows of the matrix. */
    public List<FailureRow> failures() {
        return allFailures().stream()
                .filter(each -> only.isEmpty() || only.contains(each.name()))
                .toList();
    }

    /** Also returns the rows that the request leaves out. */
    public synchronized List<FailureRow> allFailures() {
        if (failures == null) {
            failures = StandardFailures.of(this);
        }
        return failures;
    }

    /** Returns the names of {@link #allFailures}, at a much lower cost. */
    public List<String> rowNames() {
        return StandardFailures.names(this);
    }

    /** Returns the scale model. Building it takes samples, so copies with the same load share it. */
    public synchronized ScaleModel model() {
        if (model == null) {
            model = sameLoad == null ? models.computeIfAbsent(text, each -> ScaleModel.of(scenario)) : sameLoad.model();
        }
        return model;
    }

    /** Returns the rows that an objective judges. */
    public List<FailureRow> judgedFailures() {
        return failures().stream().filter(FailureRow::isJudged).toList();
    }
}
