package dsqlsim.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dsqlsim.testing.KeyPaths;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/** Lists the key paths of a JSON document or a JSON Schema, such as {@code .faults[].rpo.lost}. */
final class JsonKeys {
    private JsonKeys() {}

    static JsonNode read(Path file) throws IOException {
        return new JsonMapper().readTree(file.toFile());
    }

    /** The keys in {@code parts} and {@code coverage} name what happened in one run, so they are omitted. */
    static SortedSet<String> ofDocument(Path file) throws IOException {
        return KeyPaths.of(file, "parts", "coverage");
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
