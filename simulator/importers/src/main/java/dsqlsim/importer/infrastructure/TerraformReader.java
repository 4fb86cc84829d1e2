package dsqlsim.importer.infrastructure;

import dsqlsim.files.JsonFormat;
import dsqlsim.importer.infrastructure.AttributeValue.AbsentValue;
import dsqlsim.importer.infrastructure.AttributeValue.ListValue;
import dsqlsim.importer.infrastructure.AttributeValue.MapValue;
import dsqlsim.importer.infrastructure.AttributeValue.TargetUse;
import dsqlsim.importer.infrastructure.AttributeValue.TextValue;
import dsqlsim.importer.infrastructure.AttributeValue.UnknownValue;
import dsqlsim.importer.infrastructure.CloudResource.Declaration;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.SharedText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Reads the output of {@code terraform show -json} for a plan or a state. */
public final class TerraformReader {
    /** Explains how to produce the input. */
    public static final String ADVICE = "; give the output of 'terraform show -json PLAN' or 'terraform show -json'";

    private final String file;
    private final String shownFile;
    private final String prefix;
    private final JsonNode root;
    private final List<TerraformInstance> instances = new ArrayList<>();

    /**
     * One instance of a resource.
     *
     * @param module the address of its module instance; empty in the root module
     * @param key its {@code count} or {@code for_each} key as the address writes it, with brackets; empty without one
     */
    record TerraformInstance(
            String module,
            String type,
            String name,
            String key,
            JsonNode values,
            JsonNode unknown,
            JsonNode sensitive) {
        String address() {
            return (module.isEmpty() ? "" : module + ".") + type + "." + name + key;
        }
    }

    private TerraformReader(String file, Set<String> allFiles, String text) {
        this.file = file;
        shownFile = SharedText.path(file, allFiles);
        prefix = allFiles.size() > 1 ? shownFile + ":" : "";
        root = InputTree.json(file, text, ADVICE);
    }

    /**
     * Adds the resources of the files, which map names to texts. With several files, an address starts with its file's name.
     *
     * @param regions the region of each provider configuration that the files do not state; the empty key is for all others
     */
    public static void read(Map<String, String> files, Map<String, String> regions, ResourceInventory inventory)
            throws InvalidScenario {
        try {
            files.forEach((file, text) -> new TerraformReader(file, files.keySet(), text).read(regions, inventory));
        } catch (MissingInput e) {
            throw new InvalidScenario(List.of(e.problem()));
        }
    }

    private void read(Map<String, String> regions, ResourceInventory inventory) {
        if (root.isObject()) {
            new TerraformShape(file).check(root);
        }
        if (!root.path("format_version").asString("").matches("[01]\\.\\d+")) {
            String what = root.has("lineage") ? "this is a raw state file" : "this is not a plan or state of format 1";
            throw new MissingInput(file, 0, 0, what + ADVICE);
        }
        if (root.path("errored").asBoolean(false)) {
            throw new MissingInput(file, 0, 0, "Terraform failed to complete this plan; fix its errors and plan again");
        }
        if (!root.path("complete").asBoolean(true)) {
            inventory.report(
                    FindingKind.PARTIAL_PLAN,
                    new Declaration(file, shownFile, 0, "", prefix + "plan", ""),
                    "the plan is incomplete, as with -target, so the scenario can lack readers, regions and backups"
                            + " that exist. Import a complete plan or the state");
        }
        collect(inventory);
        TerraformConfiguration configuration = new TerraformConfiguration(root, prefix, instances);
        for (TerraformInstance each : instances) {
            ResourceKind kind = ResourceKind.of(each.type());
            AttributeValue values = kind == ResourceKind.OTHER
                    ? AbsentValue.ABSENT
                    : block(
                            each.values(),
                            each.unknown(),
                            each.sensitive(),
                            List.of(configuration.expressions(each)),
                            references -> configuration.resolve(each, references));
            inventory.add(declaration(each), kind, values, region(each, configuration, regions));
        }
    }

    private Declaration declaration(TerraformInstance instance) {
        return new Declaration(file, shownFile, 0, "", prefix + instance.address(), instance.type());
    }

    private void collect(ResourceInventory inventory) {
        Map<String, JsonNode> changes = new LinkedHashMap<>();
        for (JsonNode each : root.path("resource_changes")) {
            if (isCurrent(each)) {
                changes.put(JsonFormat.text(each.path("address")), each);
            }
        }
        collect(
                root.path(root.has("planned_values") ? "planned_values" : "values")
                        .path("root_module"),
                changes);
        for (JsonNode each : changes.values()) {
            JsonNode change = each.path("change");
            TerraformInstance instance = instance(
                    each.path("module_address"), each, change.path("after"), change, change.path("after_sensitive"));
            if (instance.values().isObject()) {
                instances.add(instance);
            } else {
                inventory.skip(declaration(instance), "the plan removes it");
            }
        }
    }

    /** Collects the resources of a module and its descendants, and removes them from {@code changes}. */
    private void collect(JsonNode module, Map<String, JsonNode> changes) {
        for (JsonNode each : module.path("resources")) {
            if (isCurrent(each)) {
                JsonNode change = changes.remove(JsonFormat.text(each.path("address")));
                JsonNode details = change == null ? MissingNode.getInstance() : change.path("change");
                JsonNode sensitive =
                        details.has("after_sensitive") ? details.get("after_sensitive") : each.path("sensitive_values");
                instances.add(instance(module.path("address"), each, each.path("values"), details, sensitive));
            }
        }
        module.path("child_modules").forEach(each -> collect(each, changes));
    }

    /** Returns false for a data source, and for an old object that awaits its deletion. */
    private static boolean isCurrent(JsonNode resource) {
        return !resource.path("mode").asString("").equals("data")
                && !resource.has("deposed")
                && !resource.has("deposed_key");
    }

    private static TerraformInstance instance(
            JsonNode module, JsonNode resource, JsonNode values, JsonNode change, JsonNode sensitive) {
        return new TerraformInstance(
                JsonFormat.text(module),
                JsonFormat.text(resource.path("type")),
                JsonFormat.text(resource.path("name")),
                resource.has("index") ? "[" + resource.get("index") + "]" : "",
                values,
                change.path("after_unknown"),
                sensitive);
    }

    private static AttributeValue region(
            TerraformInstance instance, TerraformConfiguration configuration, Map<String, String> regions) {
        String provider = configuration.provider(instance);
        return Stream.of(
                        instance.values().path("region").asString(""),
                        Arn.parse(instance.values().path("arn").asString(""))
                                .map(Arn::region)
                                .orElse(""),
                        configuration.providerRegion(provider),
                        regions.getOrDefault(provider, ""),
                        provider.contains(".") ? "" : regions.getOrDefault("", ""))
                .filter(ResourceAttribute.REGION.asMatchPredicate())
                .findFirst()
                .map(AttributeValue::of)
                .orElse(UnknownValue.external(
                        "--region " + Reproduction.quoted(provider.contains(".") ? provider + "=REGION" : "REGION")));
    }

    /**
     * Converts a resource or one of its blocks.
     *
     * @param sources the blocks of the configuration that can have produced it; none for a dynamic block, which a plan omits
     */
    private static AttributeValue block(
            JsonNode values,
            JsonNode unknown,
            JsonNode sensitive,
            List<JsonNode> sources,
            Function<List<JsonNode>, AttributeValue> resolver) {
        Set<String> names = new LinkedHashSet<>();
        values.propertyNames().forEach(names::add);
        unknown.propertyNames().forEach(names::add);
        Map<String, AttributeValue> fields = new LinkedHashMap<>();
        for (String name : names) {
            List<JsonNode> expressions = sources.stream()
                    .map(each -> each.has("references") ? each : each.path(name))
                    .filter(each -> !each.isMissingNode())
                    .toList();
            // The provider computes an attribute that the configuration does not set.
            boolean unset = !sources.isEmpty()
                    && expressions.isEmpty()
                    && unknown.path(name).asBoolean(false);
            if (!unset) {
                JsonNode marks = sensitive.isBoolean() ? sensitive : sensitive.path(name);
                fields.put(name, value(values.path(name), unknown.path(name), marks, expressions, resolver));
            }
        }
        return new MapValue(fields);
    }

    private static AttributeValue value(
            JsonNode value,
            JsonNode unknown,
            JsonNode sensitive,
            List<JsonNode> expressions,
            Function<List<JsonNode>, AttributeValue> resolver) {
        if (unknown.asBoolean(false)) {
            return resolver.apply(expressions);
        }
        if (value.isObject()) {
            return block(value, unknown, sensitive, sourcesOf(value, expressions), resolver);
        }
        if (value.isArray()) {
            List<AttributeValue> items = new ArrayList<>();
            for (int i = 0; i < value.size(); i++) {
                JsonNode marks = sensitive.isBoolean() ? sensitive : sensitive.path(i);
                items.add(value(value.get(i), unknown.path(i), marks, expressions, resolver));
            }
            // A list cannot name more resources than it has elements.
            items.replaceAll(each -> each instanceof UnknownValue item
                            && item.use() != TargetUse.ALL
                            && item.targets().size() > value.size()
                    ? item.part()
                    : each);
            return new ListValue(items);
        }
        return value.isNull() || value.isMissingNode()
                ? AbsentValue.ABSENT
                : new TextValue(value.asString(""), sensitive.asBoolean(false));
    }

    /** A plan reorders blocks, so a block is matched with those of the configuration whose constants it has. */
    private static List<JsonNode> sourcesOf(JsonNode block, List<JsonNode> expressions) {
        List<JsonNode> sources = new ArrayList<>();
        for (JsonNode expression : expressions) {
            for (JsonNode each : expression.isArray() ? expression : List.of(expression)) {
                boolean agrees = each.properties().stream().allMatch(field -> {
                    JsonNode constant = field.getValue().path("constant_value");
                    return !constant.isString()
                            || constant.asString("").equals(JsonFormat.text(block.path(field.getKey())));
                });
                if (agrees) {
                    sources.add(each);
                }
            }
        }
        return sources;
    }
}
