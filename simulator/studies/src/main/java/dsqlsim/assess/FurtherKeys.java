package dsqlsim.assess;

import dsqlsim.report.AssessmentResult.StatedKey;
import dsqlsim.scenario.Scenario;
import dsqlsim.yaml.FileValue;
import dsqlsim.yaml.FileValue.ValueForm;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Lists the keys of a file that no other field of an assessment holds. A new scenario key is therefore listed by default. */
final class FurtherKeys {
    /** The paths that have their own fields, or that describe an experiment and not the system. */
    private static final Pattern OF_FILE = Pattern.compile("x-.*|dsqlsim|name|question|caveats|imported|sweep|risk"
            + "|duration|repeat|expect|objectives|faults|workload|settings|aurora\\.readers"
            + "|topology\\.(architecture|witness)");

    private static final Pattern OF_WORKLOAD = Pattern.compile("name|client|timeout|retry\\.(attempts|errors|unknown)"
            + "|connections\\.pool|routing\\.(home|failover)|application\\.(standby|capacity|switch)");

    /** The paths whose short form has its own field. A mapping can hold further keys. */
    private static final List<String> SHORT_FORMS = List.of("topology.regions", "retry", "application");

    private final List<StatedKey> keys = new ArrayList<>();

    private FurtherKeys() {}

    static List<StatedKey> of(Scenario scenario) {
        FileValue file = scenario.source().stated();
        FurtherKeys all = new FurtherKeys();
        List<FileValue> workloads = file.get("workload").elements();
        for (int i = 0; i < workloads.size(); i++) {
            all.addChildren(workloads.get(i).textOr("name", "workload-" + (i + 1)), "", workloads.get(i));
        }
        all.addChildren(null, "", file.get("settings"));
        all.addChildren(null, "", file);
        return all.keys;
    }

    private void addChildren(@Nullable String workload, String prefix, FileValue parent) {
        for (FileValue each : parent.children()) {
            add(workload, prefix + (parent.form() == ValueForm.LIST ? each.textOr("name", "") : each.key()), each);
        }
    }

    private void add(@Nullable String workload, String path, FileValue value) {
        if ((workload == null ? OF_FILE : OF_WORKLOAD).matcher(path).matches()) {
            return;
        }
        if (value.form() == ValueForm.MAPPING
                || (value.form() == ValueForm.LIST && value.children().stream().allMatch(FurtherKeys::hasName))) {
            addChildren(workload, path + ".", value);
        } else if (!SHORT_FORMS.contains(path) && !value.key().equals("name")) {
            keys.add(new StatedKey(workload, path, value.flow()));
        }
    }

    private static boolean hasName(FileValue element) {
        return !element.textOr("name", "").isEmpty();
    }
}
