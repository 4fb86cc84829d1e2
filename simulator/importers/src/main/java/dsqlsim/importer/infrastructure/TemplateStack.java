package dsqlsim.importer.infrastructure;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import dsqlsim.files.JsonFormat;
import dsqlsim.importer.infrastructure.AttributeValue.AbsentValue;
import dsqlsim.importer.infrastructure.AttributeValue.TextValue;
import dsqlsim.importer.infrastructure.AttributeValue.UnknownValue;
import dsqlsim.importer.infrastructure.CloudFormationReader.TemplateDeployment;
import dsqlsim.importer.infrastructure.CloudResource.Declaration;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.scenario.SharedText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** One template, deployed in one region with its parameter values. */
final class TemplateStack {
    static final UnknownValue ACCOUNT = UnknownValue.external("--parameter AWS::AccountId=VALUE");
    static final String LOOP_PREFIX = "Fn::ForEach::";
    static final String RECORD_GROUP = "AWS::Route53::RecordSetGroup";

    private static final int RESOURCES_MAX = 10_000;
    private static final int LOOPS_MAX = 5;

    private final String file;
    private final String stackName;
    private final String region;
    private final InputTree tree;
    private final JsonNode root;
    private final List<TemplateStack> stacks;
    private final TemplateFunctions functions = new TemplateFunctions(this);
    private final Map<String, String> parameters = new LinkedHashMap<>();
    private final Map<String, JsonNode> resources = new LinkedHashMap<>();
    private final Map<String, Integer> lines = new LinkedHashMap<>();

    /** {@code stacks} will hold all stacks of the import, including this one. */
    TemplateStack(TemplateDeployment template, String region, InputTree tree, List<TemplateStack> stacks) {
        file = template.file();
        stackName = template.stackName();
        this.region = region;
        this.tree = tree;
        this.stacks = stacks;
        root = FisTemplate.asCloudFormation(tree.root());
        if (!section("Resources").isObject()) {
            throw error(
                    root.has("terraform_version")
                            ? "this is Terraform's JSON; use import terraform"
                            : "this is not a CloudFormation template, because it has no 'Resources'");
        }
    }

    String region() {
        return region;
    }

    /** Returns the file's name without its folder and extensions. */
    String name() {
        return file.replaceFirst("(?s).*[/\\\\]", "").replaceFirst("(\\.template)?(\\.(json|ya?ml))?$", "");
    }

    /** Returns the ways to select this stack in {@code --parameter}, from the widest to the narrowest. */
    List<String> scopes() {
        return List.of("", region, name(), name() + "@" + region);
    }

    JsonNode section(String name) {
        return root.path(name);
    }

    TemplateFunctions functions() {
        return functions;
    }

    MissingInput error(String message) {
        return new MissingInput(file, 0, 0, message);
    }

    private MissingInput error(int line, String message) {
        return new MissingInput(file, line, line == 0 ? 0 : 1, message);
    }

    /** An allowed value may also be given as the template spells it: {@code yes} for {@code true}. */
    void setParameter(String name, String value) {
        JsonNode declaration = section("Parameters").path(name);
        String meant = allows(declaration, value) ? value : TemplateScalars.resolve(value);
        if (!allows(declaration, meant)) {
            throw error(
                    tree.lineOf("Parameters", name),
                    "the parameter " + name + " must be one of "
                            + (isSecret(declaration)
                                    ? "its AllowedValues"
                                    : String.join(", ", allowedValues(declaration))));
        }
        parameters.put(name, meant);
    }

    private static List<String> allowedValues(JsonNode declaration) {
        return Streams.stream(declaration.path("AllowedValues"))
                .map(each -> each.asString(""))
                .toList();
    }

    private static boolean allows(JsonNode declaration, String value) {
        List<String> allowed = allowedValues(declaration);
        return allowed.isEmpty()
                || allowed.containsAll(
                        isList(declaration) ? Splitter.on(',').trimResults().splitToList(value) : List.of(value));
    }

    private static boolean isList(JsonNode declaration) {
        return declaration.path("Type").asString("").contains("List");
    }

    private static boolean isSecret(JsonNode declaration) {
        return declaration.path("NoEcho").asBoolean(false)
                || declaration.path("NoEcho").asString("").trim().equalsIgnoreCase("true");
    }

    /** Lists the resources, and expands {@code Fn::ForEach}. The parameters must be set first. */
    void expandResources() {
        for (Map.Entry<String, JsonNode> each : section("Resources").properties()) {
            int line = tree.lineOf("Resources", each.getKey());
            Map<String, JsonNode> made = new LinkedHashMap<>();
            try {
                expand(each.getKey(), each.getValue(), 0, made);
            } catch (MissingInput e) {
                made.clear();
                if (!listUnread(each.getKey(), each.getValue(), 0, made)) {
                    throw error(line, e.problem().message());
                }
            }
            made.keySet().forEach(name -> lines.put(name, line));
            resources.putAll(made);
            checkSize(resources, 0);
        }
    }

    /** Lists each resource of a loop once, without expanding it. Returns false if the import needs the properties of one. */
    private boolean listUnread(String name, JsonNode node, int loops, Map<String, JsonNode> made) {
        checkSize(made, loops);
        if (!name.startsWith(LOOP_PREFIX)) {
            boolean isNew = made.put(name, node) == null;
            return isNew
                    && node.path("Type").asString("").matches("[\\w@:-]+")
                    && (kindOf(node) == ResourceKind.OTHER
                            || kindOf(node) == ResourceKind.INSTANCE_PARAMETER_GROUP
                            || kindOf(node).showsOnlyEndpoint());
        }
        return !node.path(2).properties().isEmpty()
                && node.path(2).properties().stream()
                        .allMatch(each -> listUnread(each.getKey(), each.getValue(), loops + 1, made));
    }

    static ResourceKind kindOf(JsonNode resource) {
        String type = resource.path("Type").asString("");
        return type.equals(RECORD_GROUP) ? ResourceKind.DNS_RECORD : ResourceKind.of(type);
    }

    /** Returns the entries of an object, with those that its loops make. */
    Map<String, JsonNode> entries(JsonNode object) {
        Map<String, JsonNode> entries = new LinkedHashMap<>();
        object.properties().forEach(each -> expand(each.getKey(), each.getValue(), 0, entries));
        return entries;
    }

    private void checkSize(Map<String, JsonNode> made, int loops) {
        if (made.size() > RESOURCES_MAX || loops > LOOPS_MAX) {
            throw error("expected at most " + RESOURCES_MAX + " resources and " + LOOPS_MAX + " nested loops");
        }
    }

    private void expand(String name, JsonNode node, int loops, Map<String, JsonNode> made) {
        checkSize(made, loops);
        if (!name.startsWith(LOOP_PREFIX)) {
            made.put(name, node);
            return;
        }
        for (AttributeValue each : functions.evaluate(node.path(1)).elements()) {
            if (!(each instanceof TextValue element) || element.sensitive()) {
                String flag = each instanceof UnknownValue unknown ? unknown.flag() : "";
                throw error("the files do not state the list of this loop" + (flag.isEmpty() ? "" : "; add " + flag));
            }
            bind(node.path(2), JsonFormat.text(node.path(0)), element.text(), new int[] {RESOURCES_MAX * 10})
                    .properties()
                    .forEach(entry -> expand(entry.getKey(), entry.getValue(), loops + 1, made));
        }
    }

    /** Copies the body of a loop with a value for its variable. {@code budget} counts the nodes that may still be copied. */
    private JsonNode bind(JsonNode node, String variable, String value, int[] budget) {
        if (--budget[0] < 0) {
            throw error("the body of a loop is too large");
        }
        Function<String, String> replaced = text -> text.replace("${" + variable + "}", value)
                .replace("&{" + variable + "}", value.replaceAll("[^A-Za-z0-9]", ""));
        if (node.isArray()) {
            ArrayNode copy = JsonNodeFactory.instance.arrayNode();
            node.forEach(each -> copy.add(bind(each, variable, value, budget)));
            return copy;
        }
        if (JsonFormat.text(node.path("Ref")).equals(variable)) {
            return StringNode.valueOf(value);
        }
        if (node.isObject()) {
            ObjectNode copy = JsonNodeFactory.instance.objectNode();
            node.properties()
                    .forEach(each ->
                            copy.set(replaced.apply(each.getKey()), bind(each.getValue(), variable, value, budget)));
            return copy;
        }
        return node.isString() ? StringNode.valueOf(replaced.apply(node.asString(""))) : node;
    }

    Map<String, JsonNode> resources() {
        return resources;
    }

    /** Returns the declaration of a resource. {@code part} distinguishes the records of a group. */
    Declaration declaration(String name, String part) {
        return new Declaration(
                file,
                shownFile(),
                lines.get(name),
                file + "@" + region,
                address(name, part),
                resources.get(name).path("Type").asString(""));
    }

    private String shownFile() {
        return SharedText.path(file, stacks.stream().map(each -> each.file).toList());
    }

    /** An address is the logical ID and the region. The template's name comes first if that is ambiguous. */
    private String address(String name, String part) {
        List<TemplateStack> same = stacks.stream()
                .filter(each -> each != this && each.region.equals(region) && each.resources.containsKey(name))
                .toList();
        boolean sameName = same.stream().anyMatch(each -> each.name().equals(name()));
        return (same.isEmpty() ? "" : (sameName ? shownFile() : name()) + ":") + name + part + "@" + region;
    }

    /** Returns the value of {@code Ref}. */
    AttributeValue reference(String name) {
        if (resources.containsKey(name)) {
            return UnknownValue.from(address(name, ""), "Ref");
        }
        JsonNode declaration = section("Parameters").path(name);
        // The default of a Systems Manager parameter is the name under which its value is stored.
        boolean hasDefault = isLiteral(declaration.path("Default"))
                && allows(declaration, defaultOf(declaration))
                && !declaration.path("Type").asString("").startsWith("AWS::SSM::Parameter::Value");
        if (parameters.containsKey(name) || hasDefault) {
            AttributeValue value = TemplateFunctions.text(
                    parameters.getOrDefault(name, defaultOf(declaration)), isSecret(declaration));
            return isList(declaration) ? TemplateFunctions.split(",", value) : value;
        }
        return switch (name) {
            case "AWS::Region" -> AttributeValue.of(region);
            case "AWS::NoValue" -> AbsentValue.ABSENT;
            case "AWS::Partition" -> AttributeValue.of("aws");
            case "AWS::URLSuffix" -> AttributeValue.of("amazonaws.com");
            case "AWS::AccountId" -> ACCOUNT;
            default ->
                UnknownValue.external(declaration.isMissingNode() && !name.equals("AWS::StackName") ? "" : flag(name));
        };
    }

    /** CloudFormation evaluates no function in a default, so only a scalar or a list of scalars states a value. */
    private static boolean isLiteral(JsonNode value) {
        return value.isValueNode() || (value.isArray() && Iterables.all(value, JsonNode::isValueNode));
    }

    private static String defaultOf(JsonNode declaration) {
        JsonNode value = declaration.path("Default");
        List<String> elements = new ArrayList<>();
        value.forEach(each -> elements.add(JsonFormat.text(each)));
        return value.isArray() ? String.join(",", elements) : value.asString("");
    }

    private String flag(String parameter) {
        boolean oneRegion = stacks.stream().allMatch(each -> each.region.equals(region));
        return "--parameter " + Reproduction.quoted((oneRegion ? "" : region + ":") + parameter + "=VALUE");
    }

    /** Returns the output that a stack of this region exports under a name. */
    AttributeValue imported(String name) {
        for (TemplateStack other : stacks) {
            if (other == this || !other.region.equals(region)) {
                continue;
            }
            for (JsonNode output : other.section("Outputs")) {
                if (other.functions.evaluate(output.path("Export").path("Name")).equals(AttributeValue.of(name))) {
                    Optional<AttributeValue> value = other.valueOf(output);
                    if (value.isPresent()) {
                        return value.get();
                    }
                }
            }
        }
        return UnknownValue.external("");
    }

    /** Returns the value of an output, or nothing if its condition is false. */
    private Optional<AttributeValue> valueOf(JsonNode output) {
        AttributeValue exists = functions.exists(output);
        if (exists instanceof UnknownValue) {
            return Optional.of(exists);
        }
        return TemplateFunctions.isTrue(exists)
                ? Optional.of(functions.evaluate(output.path("Value")))
                : Optional.empty();
    }

    /** Returns the value of {@code Fn::GetStackOutput}. A template does not state its stack's name, so the only one that fits counts. */
    AttributeValue stackOutput(String nameOrArn, String inRegion, String output) {
        Optional<Arn> arn = Arn.parse(nameOrArn);
        String name = arn.map(each -> each.resource().replaceFirst("^stack/([^/]*).*", "$1"))
                .orElse(nameOrArn);
        String where = inRegion.isEmpty() ? arn.map(Arn::region).orElse(region) : inRegion;
        List<TemplateStack> fitting = stacks.stream()
                .filter(each -> each != this
                        && each.region.equals(where)
                        && each.section("Outputs").has(output))
                .filter(each -> each.statedName().isEmpty() || each.statedName().equals(name))
                .toList();
        List<TemplateStack> named = fitting.stream()
                .filter(each -> each.statedName().equals(name) || each.name().equals(name))
                .toList();
        List<TemplateStack> found = named.isEmpty() ? fitting : named;
        if (found.size() != 1) {
            return UnknownValue.external(found.isEmpty() ? "" : "--parameter TEMPLATE:AWS::StackName=VALUE");
        }
        return found.get(0).valueOf(found.get(0).section("Outputs").get(output)).orElse(UnknownValue.external(""));
    }

    private String statedName() {
        return parameters.getOrDefault("AWS::StackName", stackName);
    }

    /** Returns the value of {@code Fn::GetAtt}. CDK passes a value between regions through a writer and a reader resource. */
    AttributeValue attribute(String name, String attribute) {
        if (!resources.containsKey(name)
                || !resources.get(name).path("Type").asString("").equals("Custom::CrossRegionExportReader")) {
            return resources.containsKey(name) && !attribute.isEmpty()
                    ? UnknownValue.from(address(name, ""), attribute)
                    : reference(name);
        }
        for (TemplateStack other : stacks) {
            for (JsonNode each : other.resources.values()) {
                JsonNode value = each.path("Properties")
                        .path("WriterProps")
                        .path("exports")
                        .path(attribute);
                if (!value.isMissingNode()) {
                    return other.functions.evaluate(value);
                }
            }
        }
        return UnknownValue.external("");
    }
}
