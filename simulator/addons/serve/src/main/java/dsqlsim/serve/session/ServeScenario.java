package dsqlsim.serve.session;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.fault.Fault;
import dsqlsim.fault.Faults;
import dsqlsim.fault.Roles;
import dsqlsim.run.LiveRun;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.Library;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.yaml.Document;
import dsqlsim.yaml.Problem;
import java.util.ArrayList;
import java.util.List;

/** Reads a scenario for serving. The application is the workload, so {@code workload} and {@code duration} are optional. */
public final class ServeScenario {
    /** The default cluster: us-east-1 and us-east-2, with a witness. */
    public static final Library.Text DEFAULT = new Library.Text("serve.yaml", "dsqlsim: 1\n");

    /** Stands for "until stopped". The simulator's tables hold timestamps of up to half a year. */
    private static final String LONGEST = "4320h";

    private static final String PLACEHOLDER_WORKLOAD =
            "[{name: application, arrivals: 1/s, transactions: [{name: read, reads: 1}]}]";

    private ServeScenario() {}

    /** Reads a scenario with overrides of the form {@code path=value}. */
    public static Scenario read(Library.Text text, List<String> overrides) throws InvalidScenario {
        List<String> all = new ArrayList<>();
        if (lacks(text, "duration")) {
            all.add("duration=" + LONGEST);
        }
        if (lacks(text, "workload")) {
            all.add("workload=" + PLACEHOLDER_WORKLOAD);
        }
        all.addAll(overrides);
        Scenario scenario = ScenarioReader.readPoint(text.path(), text.content(), all);
        if (scenario.topology().design().family() != Family.DSQL) {
            throw refusal(
                    text,
                    "dsqlsim serve supports only DSQL, not "
                            + scenario.topology().design().name());
        }
        if (scenario.isolation() != Scenario.Isolation.SNAPSHOT) {
            throw refusal(text, "dsqlsim serve supports only snapshot isolation");
        }
        // Without a stated load, the cluster starts with one shard. Stored replay plans depend on that.
        boolean unloaded = lacks(text, "workload") && overrides.stream().noneMatch(each -> each.startsWith("workload"));
        if (unloaded && scenario.topology().autoShards() && scenario.topology().shards() > 1) {
            all.add("topology.cluster=new");
            return ScenarioReader.readPoint(text.path(), text.content(), all);
        }
        return scenario;
    }

    private static boolean lacks(Library.Text text, String field) {
        Document document = Document.of(text.path(), text.content(), new ArrayList<>());
        return document.isReadable()
                && document.read(yaml ->
                        yaml.record(fields -> !fields.optional(field, "").present()));
    }

    private static InvalidScenario refusal(Library.Text text, String message) {
        return new InvalidScenario(List.of(new Problem(text.path(), 0, 0, message)));
    }

    /** The reason why a fault cannot be injected into a served cluster, or null if it can. */
    public static String refusal(Fault fault, Scenario scenario) {
        if (Faults.find(fault.kind())
                        .orElseThrow()
                        .meaningFor(scenario.topology().design())
                == null) {
            return "the fault '" + fault.kind() + "' does not apply to DSQL";
        }
        List<String> broken =
                scenario.toBuilder().faults(List.of(fault)).build().broken();
        if (!broken.isEmpty()) {
            return broken.get(0);
        }
        boolean hitsService = fault.action().targets().stream()
                .anyMatch(target -> target.role() != null && Roles.AROUND.contains(target.role()));
        return LiveRun.supports(fault) && !hitsService
                ? null
                : "the fault '" + fault.kind()
                        + "' acts on simulated clients, data or services, which dsqlsim serve lacks";
    }

    /** The parts of a scenario that serving leaves out, beside its workloads and expectations. */
    public static List<String> ignoredParts(Scenario scenario) {
        List<String> parts = new ArrayList<>();
        if (!scenario.around().operations().isEmpty()
                || !scenario.around().monitors().isEmpty()) {
            parts.add("the operations and monitors");
        }
        if (scenario.around().cache() != null) {
            parts.add("the cache");
        }
        if (scenario.boundsStates()) {
            parts.add("the objectives' limits on aborts and latency");
        }
        if (!scenario.failureObjectives().isEmpty()) {
            parts.add("the objectives of single failures");
        }
        return parts;
    }
}
