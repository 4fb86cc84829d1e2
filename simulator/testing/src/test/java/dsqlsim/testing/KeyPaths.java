package dsqlsim.testing;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Lists the key paths of a JSON file, such as {@code .faults[].rpo.lost}. A list with entries also has a path that ends in {@code []}, so
 * a comparison detects a list that became empty.
 */
public final class KeyPaths {
    private KeyPaths() {}

    /** Omits the contents of the objects named in {@code keyedByData}, whose keys are not part of the format. */
    public static SortedSet<String> of(Path file, String... keyedByData) throws IOException {
        SortedSet<String> paths = new TreeSet<>();
        add(new JsonMapper().readTree(file.toFile()), "", Set.of(keyedByData), paths);
        return paths;
    }

    private static void add(JsonNode node, String path, Set<String> keyedByData, SortedSet<String> paths) {
        if (node.isArray() && !node.isEmpty()) {
            paths.add(path + "[]");
            node.forEach(each -> add(each, path + "[]", keyedByData, paths));
        }
        for (Map.Entry<String, JsonNode> each : node.properties()) {
            paths.add(path + "." + each.getKey());
            if (!keyedByData.contains(each.getKey())) {
                add(each.getValue(), path + "." + each.getKey(), keyedByData, paths);
            }
        }
    }
}
