package dsqlsim.cli;

import dsqlsim.testing.KeyPaths;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Lists the key paths of a JSON document or a JSON Schema, such as {@code .faults[].rpo.lost}. */
final class JsonKeys {
    private JsonKeys() {}

    static JsonNode read(Path file) throws IOException {
        return new JsonMapper().readTree(file.toFile());
    }

    /** The keys in {@code parts} and {@code coverage} name what happened in one run, so they are omitted. In {@code so-far}, any phase counts. */
    static SortedSet<String> ofDocument(Path file) throws IOException {
        SortedSet<String> paths = new TreeSet<>();
        for (String each : KeyPaths.of(file, "parts", "coverage")) {
            paths.add(each.replaceFirst("\\.so-far\\..+", ".so-far.*"));
        }
        return paths;
    }

    /** Maps each key path that a schema allows to whether the key is required. */
    static SortedMap<String, Boolean> ofSchema(JsonNode schema) {
        SortedMap<String, Boolean> paths = new TreeMap<>();
        visit(schema, schema, "", List.of(), (path, node) -> {
            List<String> required =
                    node.path("required").valueStream().map(JsonNode::asString).toList();
            node.path("properties").propertyNames().forEach(key -> paths.put(path + "." + key, required.contains(key)));
        });
        return paths;
    }

    /** Lists each value that a schema enumerates, after its key path. */
    static SortedSet<String> listedValues(JsonNode schema) {
        SortedSet<String> values = new TreeSet<>();
        visit(
                schema,
                schema,
                "",
                List.of(),
                (path, node) -> node.path("enum").forEach(value -> values.add(path + " = " + value)));
        return values;
    }

    private static void visit(
            JsonNode root, JsonNode node, String path, List<String> entered, BiConsumer<String, JsonNode> visitor) {
        if (!node.isObject()) {
            return;
        }
        String reference = node.path("$ref").asString("");
        if (!reference.isEmpty() && !entered.contains(reference)) {
            List<String> deeper = new ArrayList<>(entered);
            deeper.add(reference);
            visit(root, root.at(reference.substring(1)), path, deeper, visitor);
        }
        for (String choice : List.of("anyOf", "oneOf", "allOf")) {
            node.path(choice).forEach(each -> visit(root, each, path, entered, visitor));
        }
        visitor.accept(path, node);
        for (Map.Entry<String, JsonNode> each : node.path("properties").properties()) {
            visit(root, each.getValue(), path + "." + each.getKey(), entered, visitor);
        }
        visit(root, node.path("items"), path + "[]", entered, visitor);
        visit(root, node.path("additionalProperties"), path + ".*", entered, visitor);
    }
}
