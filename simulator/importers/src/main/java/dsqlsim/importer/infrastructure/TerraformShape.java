package dsqlsim.importer.infrastructure;

import java.util.Map;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/** Checks the types of the fields that Terraform itself writes in a plan or a state. A provider's attributes are not checked here. */
final class TerraformShape {
    /** The check of one value. {@code path} is its location in the file. */
    private interface FieldCheck {
        void check(JsonNode value, String path);
    }

    private final String file;
    private final FieldCheck text = is("a string", JsonNode::isString);
    private final FieldCheck truth = is("true or false, without quotes", JsonNode::isBoolean);
    private final FieldCheck object = is("an object", each -> each.isObject() || each.isNull());

    TerraformShape(String file) {
        this.file = file;
    }

    /** Throws at the first value of a wrong type. */
    void check(JsonNode root) {
        FieldCheck change = fields(Map.of(
                "actions",
                listOf(text),
                "before",
                object,
                "before_sensitive",
                this::marks,
                "importing",
                object,
                "after",
                object,
                "after_unknown",
                this::marks,
                "after_sensitive",
                this::marks));
        FieldCheck values = fields(Map.of("root_module", this::module));
        FieldCheck provider = fields(Map.of("module_address", text, "expressions", mapOf(this::expression)));
        fields(Map.of(
                        "format_version", text,
                        "terraform_version", text,
                        "errored", truth,
                        "complete", truth,
                        "applyable", truth,
                        "variables", mapOf(object),
                        "values", values,
                        "planned_values", values,
                        "resource_changes",
                                listOf(resource(Map.of(
                                        "module_address",
                                        text,
                                        "previous_address",
                                        text,
                                        "action_reason",
                                        text,
                                        "change",
                                        change))),
                        "configuration",
                                fields(Map.of("provider_config", mapOf(provider), "root_module", this::configured))))
                .check(root, "");
    }

    private void module(JsonNode value, String path) {
        fields(Map.of(
                        "address", text,
                        "resources", listOf(resource(Map.of("values", object, "sensitive_values", this::marks))),
                        "child_modules", listOf(this::module)))
                .check(value, path);
    }

    private void configured(JsonNode value, String path) {
        FieldCheck expressions =
                fields(Map.of("expressions", mapOf(this::expression), "for_each_expression", this::expression));
        fields(Map.of(
                        "resources", listOf(both(resource(Map.of("provider_config_key", text)), expressions)),
                        "module_calls", mapOf(both(fields(Map.of("module", this::configured)), expressions)),
                        "outputs", mapOf(fields(Map.of("expression", this::expression))),
                        "variables", mapOf(object)))
                .check(value, path);
    }

    private FieldCheck resource(Map<String, FieldCheck> own) {
        return both(
                fields(Map.of(
                        "address", text,
                        "mode",
                                is(
                                        "\"managed\" or \"data\"",
                                        each -> each.asString("").matches("managed|data|ephemeral")),
                        "type", text,
                        "name", text,
                        "provider_name", text,
                        "index", is("a whole number or a string", each -> each.isIntegralNumber() || each.isString()),
                        "deposed", text,
                        "deposed_key", text)),
                fields(own));
    }

    /** An expression has a constant or references. A block has an expression for each of its arguments. */
    private void expression(JsonNode value, String path) {
        if (value.isArray()) {
            listOf(this::expression).check(value, path);
        } else if (value.has("references") && !value.get("references").isObject()) {
            fields(Map.of("references", listOf(text))).check(value, path);
        } else if (!value.has("constant_value")) {
            mapOf(this::expression).check(value, path);
        }
    }

    /** The marks of unknown or sensitive values have the structure of those values. */
    private void marks(JsonNode value, String path) {
        if (value.isContainer()) {
            (value.isArray() ? listOf(this::marks) : mapOf(this::marks)).check(value, path);
        } else if (!value.isNull()) {
            truth.check(value, path);
        }
    }

    private FieldCheck fields(Map<String, FieldCheck> checks) {
        return both(
                object,
                (value, path) -> value.properties().stream()
                        .filter(each -> checks.containsKey(each.getKey()))
                        .forEach(each -> checks.get(each.getKey()).check(each.getValue(), path + "." + each.getKey())));
    }

    /** A key can be a part of a sensitive value, so only a plain name is shown. */
    private FieldCheck mapOf(FieldCheck element) {
        return both(
                object,
                (value, path) -> value.properties()
                        .forEach(each -> element.check(
                                each.getValue(),
                                path + "." + (each.getKey().matches("[\\w.-]{1,100}") ? each.getKey() : "?"))));
    }

    private FieldCheck listOf(FieldCheck element) {
        return both(is("a list", each -> each.isArray() || each.isNull()), (value, path) -> {
            for (int i = 0; i < value.size(); i++) {
                element.check(value.get(i), path + "[" + i + "]");
            }
        });
    }

    private static FieldCheck both(FieldCheck first, FieldCheck second) {
        return (value, path) -> {
            first.check(value, path);
            second.check(value, path);
        };
    }

    private FieldCheck is(String expected, Predicate<JsonNode> test) {
        return (value, path) -> {
            if (!test.test(value)) {
                throw new MissingInput(
                        file, 0, 0, "'" + path.substring(1) + "' must be " + expected + TerraformReader.ADVICE);
            }
        };
    }
}
