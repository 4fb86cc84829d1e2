package dsqlsim.compare;

import dsqlsim.ledger.AwsRegion;
import dsqlsim.ledger.RegionSet;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.text.Keywords;
import dsqlsim.text.UserText;
import dsqlsim.yaml.Shape;
import dsqlsim.yaml.YamlList;
import dsqlsim.yaml.YamlMap;
import dsqlsim.yaml.YamlNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A first scenario for {@code init} and the web UI's form: the system of a {@link DecisionFile}, with all clients
 * in its first region, and with comments. The values are the user's texts. A null value gets a marked example.
 *
 * @param failure null for a lost region, or for a lost zone if there is only one region
 */
public record StarterFile(
        @Nullable List<String> regions,
        @Nullable String load,
        @Nullable StarterFailure failure,
        @Nullable String rto,
        @Nullable String rpo) {
    private static final int PEERS_MAX = 3;
    private static final String EXAMPLE = "EXAMPLE: ";

    /** Returns the reason for each invalid value, by the name of its component. {@link #text} needs valid values. */
    public Map<String, String> problems() {
        Map<String, String> problems = new LinkedHashMap<>();
        regionsProblem().ifPresent(each -> problems.put("regions", each));
        mismatch(Shape.RATE, load).ifPresent(each -> problems.put("load", each));
        mismatch(Shape.DURATION, rto).ifPresent(each -> problems.put("rto", each));
        mismatch(Shape.DURATION, rpo).ifPresent(each -> problems.put("rpo", each));
        if (problems.isEmpty()) {
            try {
                ScenarioReader.read("starter.yaml", text(), List.of());
            } catch (InvalidScenario e) {
                // Only the load has limits beyond its syntax.
                problems.put("load", e.problems().getFirst().message());
            }
        }
        return problems;
    }

    private static Optional<String> mismatch(Shape<?> shape, @Nullable String text) {
        return text == null || shape.read().apply(text.strip()).isPresent()
                ? Optional.empty()
                : Optional.of("expected " + shape.expected() + ", not " + UserText.quoted(text));
    }

    private Optional<String> regionsProblem() {
        List<String> names = regionNames();
        if (names.isEmpty() || names.contains("") || names.size() > PEERS_MAX) {
            return Optional.of("expected one, two or three regions, such as us-east-1,us-east-2");
        }
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            if (!RegionSet.hasDsql(name)) {
                return Optional.of(AwsRegion.meant(name)
                        .or(() -> AwsRegion.at(name).map(AwsRegion::name))
                        .map(meant -> "unknown region " + UserText.quoted(name) + "; did you mean '" + meant + "'?")
                        .orElse("Aurora DSQL is not available in " + UserText.quoted(name)
                                + "; 'dsqlsim regions' lists its regions"));
            }
            if (names.indexOf(name) < i) {
                return Optional.of(name + " is given twice; choose different regions");
            }
            if (names.size() > 1 && !RegionSet.canPeer(name)) {
                return Optional.of("AWS lists no multi-region DSQL clusters in " + name + "; choose it alone");
            }
        }
        return Optional.empty();
    }

    private List<String> regionNames() {
        return regions == null
                ? DecisionFile.USUAL_REGIONS
                : regions.stream().map(each -> Keywords.fold(each.strip())).toList();
    }

    /** Returns the scenario's text. */
    public String text() {
        List<String> names = regionNames();
        boolean several = names.size() > 1;
        StarterFailure chosen = failure != null ? failure : several ? StarterFailure.REGION : StarterFailure.ZONE;
        DecisionFile system = new DecisionFile(names, 0, or(rto, "30s"), or(rpo, "0s"), List.of());
        YamlMap objectives = new YamlMap();
        chosen.objectives().forEach(type -> objectives.put(type, system.limits()));
        objectives.get("zone").note(mark(rto) + "rto is the longest acceptable downtime");
        objectives.get("region").note(mark(rpo) + "rpo is the longest acceptable span of lost commits");
        return new YamlMap()
                .put("dsqlsim", 1)
                .put("question", "Does the database meet the objectives when " + chosen.clause + "?")
                .put("duration", several || chosen != StarterFailure.REGION ? duration() : null)
                .put("topology", topology(system))
                .put("workload", new YamlList().add(workload(system)))
                .put(
                        "faults",
                        new YamlList().add(chosen.fault(names)).note("for 'run'; 'assess' adds the standard failures"))
                .put("objectives", objectives)
                .comment("Replace each value marked EXAMPLE with that of your system.")
                .toString();
    }

    /** A cluster that loses its only region gets no duration, because that run must outlast the objective. */
    private static YamlNode duration() {
        return YamlNode.of("60s").note("simulated time; raise it if the service needs longer to recover");
    }

    private YamlMap topology(DecisionFile system) {
        YamlMap topology = system.topology(null);
        topology.get("regions").note(mark(regions) + "the clients are in the first region");
        if (topology.has("witness")) {
            topology.get("witness").note("stores the journal and votes, but serves no clients");
        }
        return topology;
    }

    private YamlMap workload(DecisionFile system) {
        List<String> names = system.regions();
        String application = EXAMPLE + "your servers never fail; to include them, write {standby: "
                + (names.size() > 1 ? names.get(1) : "none") + "} and raise duration";
        YamlMap workload = system.workload(names.getFirst(), or(load, "20/s"))
                .put("name", "app")
                .remove("region")
                .put("application", YamlNode.of("external").note(application));
        workload.get("arrivals").note(mark(load) + "the rate of all transactions");
        workload.get("transactions").note(EXAMPLE + "the rows that each type reads and writes; weight is its share");
        workload.get("keys").note(EXAMPLE + "the rows in use; fewer rows conflict more");
        workload.get("retry").note(EXAMPLE + "the client's backoff");
        workload.get("timeout").note(EXAMPLE + "a long timeout prolongs an outage");
        workload.get("connections").note(EXAMPLE + "auto fits the pool to the load");
        if (names.size() > 1) {
            workload.map("routing").remove("home").note(EXAMPLE + "the clients know the other endpoints");
        } else {
            workload.remove("routing");
        }
        return workload;
    }

    private static String or(@Nullable String stated, String example) {
        return stated == null ? example : stated.strip();
    }

    private static String mark(@Nullable Object stated) {
        return stated == null ? EXAMPLE : "";
    }
}
