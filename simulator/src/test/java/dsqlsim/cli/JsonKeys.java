package dsqlsim.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Lists the key paths of a JSON document or a JSON Schema, such as {@code .faults[].rpo.lost}. */
final class JsonKeys {
    /** Objects whose keys name what happened in one run. Those keys are data, not part of the format. */
    private static final Set<String> KEYED_BY_DATA = Set.of("parts", "coverage");

    private JsonKeys() {}

    static JsonNode read(Path file) throws IOException {
        return new JsonMapper().readTree(file.toFile());
    }

    static SortedSet<String> ofDocument(Path file) throws IOException {
        SortedSet<String> paths = new TreeSet<>();
        addDocument(read(file), "", paths);
        return paths;
    }

    private static void addDocument(JsonNode node, String path, SortedSet<String> paths) {
        if (node.isArray()) {
            node.forEach(each -> addDocument(each, path + "[]", paths));
        }
        for (Map.Entry<String, JsonNode> each : node.properties()) {
            paths.add(path + "." + each.getKey());
            if (!KEYED_BY_DATA.contains(each.getKey())) {
                addDocument(each.getValue(), path + "." + each.getKey(), paths);
            }
        }
    }

    /** Maps each key path that a schema allows to whether the key is required. */
    static SortedMap<String, Boolean> ofSchema(JsonNode schema) {
        SortedMap<String, Boolean> paths = new TreeMap<>();
        addSchema(schema, schema, "", List.of(), paths);
        return paths;
    }

    private static void addSchema(
            JsonNode root, JsonNode node, String path, List<String> entered, SortedMap<String, Boolean> paths) {
        if (!node.isObject()) {
            return;
        }
        String reference = node.path("$ref").asText("");
        if (!reference.isEmpty() && !entered.contains(reference)) {
            List<String> deeper = new ArrayList<>(entered);
            deeper.add(reference);
            addSchema(root, root.at(reference.substring(1)), path, deeper, paths);
        }
        for (String choice : List.of("anyOf", "oneOf", "allOf")) {
            node.path(choice).forEach(each -> addSchema(root, each, path, entered, paths));
        }
        List<String> required =
                node.path("required").valueStream().map(JsonNode::asText).toList();
        for (Map.Entry<String, JsonNode> each : node.path("properties").properties()) {
            paths.put(path + "." + each.getKey(), required.contains(each.getKey()));
            addSchema(root, each.getValue(), path + "." + each.getKey(), entered, paths);
        }
        addSchema(root, node.path("items"), path + "[]", entered, paths);
        addSchema(root, node.path("additionalProperties"), path + ".*", entered, paths);
    }
}
