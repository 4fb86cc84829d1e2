package dsqlsim.ledger;

import dsqlsim.vocabulary.RdsDeployment;
import dsqlsim.yaml.FactFile;
import java.util.List;
import java.util.Map;

/** The architectures that have a setting, as the entries with {@code on} in {@code conditions.yaml} list them. */
public final class SettingScope {
    /** Each entry has a pattern of settings, and the pattern of their architectures. */
    private static final List<Map.Entry<String, String>> SCOPES =
            FactFile.resource("dsqlsim/ledger/conditions.yaml").entries().stream()
                    .filter(each -> each.has("on"))
                    .map(each -> Map.entry(each.text("settings"), each.text("on")))
                    .toList();

    /** The keys outside {@code settings} that only DSQL has. */
    private static final List<String> OF_DSQL = List.of("topology.shards", "topology.partitions", "topology.cluster");

    private SettingScope() {}

    /** Returns true if a setting or a key of the topology belongs only to other architectures. */
    public static boolean isForeign(String id, String architecture) {
        if (OF_DSQL.contains(id)) {
            return !architecture.startsWith("dsql");
        }
        return SCOPES.stream()
                .anyMatch(each -> id.matches(each.getKey())
                        && !RdsDeployment.modelOf(architecture).matches(each.getValue()));
    }
}
