package dsqlsim.yaml;

import dsqlsim.json.JsonArray;
import dsqlsim.json.JsonObject;
import java.util.List;

/** Queries a part of the JSON Schema that {@link Describing} wrote. A part that does not exist allows nothing. */
record Schema(JsonObject json) {
    /** A mapping with more fields is a table of settings, and a value alone does not show which one is meant. */
    private static final int FIELDS_MAX = 20;

    List<String> keys() {
        return List.copyOf(part("properties").json.keySet());
    }

    /** Returns the fields to which a value without a key may belong. A label would accept any value. */
    List<String> valueKeys(String value) {
        for (String key : keys()) {
            if (field(key).get("enum") instanceof JsonArray words && words.contains(value)) {
                return List.of(key);
            }
        }
        Object label = Shape.NAME.schema().get("pattern");
        return keys().size() > FIELDS_MAX
                ? List.of()
                : keys().stream()
                        .filter(key -> !label.equals(field(key).get("pattern")))
                        .toList();
    }

    Schema field(String key) {
        return keys().contains(key) ? part("properties").part(key) : part("additionalProperties");
    }

    Schema element() {
        return part("items");
    }

    boolean takesList() {
        return get("items") != null;
    }

    boolean requires(String key) {
        return get("required") instanceof JsonArray keys && keys.contains(key);
    }

    boolean isAlternative(String key) {
        return get("oneOf") instanceof JsonArray all && all.stream().anyMatch(each -> of(each).requires(key));
    }

    private Schema part(String keyword) {
        return of(get(keyword));
    }

    private static Schema of(Object part) {
        return new Schema(part instanceof JsonObject object ? object : new JsonObject());
    }

    /** Returns a keyword's value, from the first form that has it; null without one. */
    private Object get(String keyword) {
        if (json.get("anyOf") instanceof JsonArray forms) {
            for (Object form : forms) {
                if (of(form).get(keyword) != null) {
                    return of(form).get(keyword);
                }
            }
        }
        return json.get(keyword);
    }
}
