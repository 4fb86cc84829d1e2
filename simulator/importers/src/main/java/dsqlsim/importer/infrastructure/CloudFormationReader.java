package dsqlsim.importer.infrastructure;

import com.google.common.base.Strings;
import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import dsqlsim.importer.infrastructure.AttributeValue.AbsentValue;
import dsqlsim.importer.infrastructure.AttributeValue.MapValue;
import dsqlsim.importer.infrastructure.AttributeValue.UnknownValue;
import dsqlsim.importer.infrastructure.CloudResource.Declaration;
import dsqlsim.importer.infrastructure.ResourceInventory.ResourceFate;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.text.Suggestion;
import dsqlsim.yaml.Problem;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reads CloudFormation templates, each as one stack per region. */
public final class CloudFormationReader {
    private static final Pattern ASSIGNMENT = Pattern.compile("(?s)(?:([^=]*?):)??((?:AWS::)?[A-Za-z0-9]+)=(.*)");
    private static final List<String> PSEUDO_PARAMETERS = List.of("AWS::AccountId", "AWS::StackName");

    /** The kinds whose resources often do not affect the database. An error in one counts only if the import uses it. */
    private static final List<ResourceKind> OPTIONAL_KINDS = List.of(
            ResourceKind.INSTANCE_PARAMETER_GROUP,
            ResourceKind.SUBNET,
            ResourceKind.SUBNET_GROUP,
            ResourceKind.ALARM,
            ResourceKind.DNS_RECORD,
            ResourceKind.HEALTH_CHECK,
            ResourceKind.SCALING_TARGET,
            ResourceKind.SHARD_GROUP,
            ResourceKind.REGION_SWITCH,
            ResourceKind.EXPERIMENT);

    /** A template and the regions in which it is deployed. {@code stackName} is empty unless a manifest states it. */
    public record TemplateDeployment(String file, String text, List<String> regions, String stackName) {}

    private final List<TemplateStack> stacks = new ArrayList<>();
    private final ResourceInventory inventory;

    private CloudFormationReader(ResourceInventory inventory) {
        this.inventory = inventory;
    }

    /** Adds the resources of all stacks. Each parameter is {@code [SCOPE:]NAME=VALUE}, and a narrower scope wins. */
    public static void read(List<TemplateDeployment> templates, List<String> parameters, ResourceInventory inventory)
            throws InvalidScenario {
        try {
            new CloudFormationReader(inventory).read(templates, parameters);
        } catch (MissingInput e) {
            throw new InvalidScenario(List.of(e.problem()));
        }
    }

    private void read(List<TemplateDeployment> templates, List<String> parameters) {
        for (TemplateDeployment each : templates) {
            InputTree tree = new InputTree(each.file(), each.text(), TemplateScalars::resolve);
            if (each.regions().isEmpty()) {
                throw new TemplateStack(each, "", tree, stacks)
                        .error("a template does not state its region; add --region REGION");
            }
            each.regions().forEach(region -> stacks.add(new TemplateStack(each, region, tree, stacks)));
        }
        assign(parameters);
        stacks.forEach(TemplateStack::expandResources);
        for (TemplateStack stack : stacks) {
            stack.resources().forEach((name, resource) -> add(stack, name, resource));
        }
    }

    private void assign(List<String> parameters) {
        List<Matcher> assignments = new ArrayList<>();
        for (String each : parameters) {
            Matcher matcher = ASSIGNMENT.matcher(each);
            if (!matcher.matches()) {
                throw new MissingInput("--parameter", 0, 0, "expected NAME=VALUE or SCOPE:NAME=VALUE");
            }
            requireDeclared(Strings.nullToEmpty(matcher.group(1)), matcher.group(2));
            assignments.add(matcher);
        }
        for (TemplateStack stack : stacks) {
            for (String scope : stack.scopes()) {
                for (Matcher each : assignments) {
                    if (scope.equals(Strings.nullToEmpty(each.group(1)))
                            && namesOf(stack).contains(each.group(2))) {
                        stack.setParameter(each.group(2), each.group(3));
                    }
                }
            }
        }
    }

    private void requireDeclared(String scope, String name) {
        List<String> names = stacks.stream()
                .filter(each -> each.scopes().contains(scope))
                .flatMap(each -> namesOf(each).stream())
                .toList();
        if (names.isEmpty()) {
            String scopes = stacks.stream()
                    .flatMap(each -> each.scopes().stream().skip(1))
                    .distinct()
                    .collect(Collectors.joining(", "));
            throw new MissingInput("--parameter " + name, 0, 0, "its scope must be one of " + scopes);
        }
        if (!names.contains(name)) {
            throw new MissingInput(
                    "--parameter " + name, 0, 0, "no template has this parameter" + Suggestion.of(name, names));
        }
    }

    private static List<String> namesOf(TemplateStack stack) {
        List<String> names = new ArrayList<>(PSEUDO_PARAMETERS);
        stack.section("Parameters").propertyNames().forEach(names::add);
        return names;
    }

    private void add(TemplateStack stack, String name, JsonNode resource) {
        Declaration declaration = stack.declaration(name, "");
        if (!declaration.type().matches("[\\w@:-]{1,200}")) {
            throw new MissingInput(declaration.problem(
                    name.equals("Fn::Transform")
                            ? "macros are not expanded; give the processed template"
                            : "expected a resource with a 'Type'"));
        }
        boolean isGroup = declaration.type().equals(TemplateStack.RECORD_GROUP);
        ResourceKind kind = TemplateStack.kindOf(resource);
        if (!exists(stack, declaration, kind, resource)) {
            return;
        }
        AttributeValue region = AttributeValue.of(stack.region());
        AttributeValue properties = kind == ResourceKind.OTHER
                ? AbsentValue.ABSENT
                : properties(stack, declaration, kind, withGlobals(stack, resource));
        if (kind != ResourceKind.OTHER && !kind.showsOnlyEndpoint()) {
            TemplateProperties.check(declaration, resource, properties, inventory);
        }
        List<AttributeValue> records = properties.field("RecordSets").elements();
        if (!isGroup || records.isEmpty()) {
            inventory.add(declaration, kind, properties, region);
            if (namesTemplate(resource)) {
                inventory.mark(Iterables.getLast(inventory.all()), ResourceFate.UNSUPPORTED, ResourceInventory.NESTED);
            } else if (declaration.type().matches("(?i)AWS::(Aurora)?DSQL::(?!Stream$).*")
                    && kind == ResourceKind.OTHER) {
                inventory.mark(Iterables.getLast(inventory.all()), ResourceFate.UNSUPPORTED, "its type is unknown");
                inventory.report(
                        FindingKind.UNKNOWN_TYPE,
                        declaration,
                        "CloudFormation has no resource type " + declaration.type() + " in "
                                + TemplateProperties.SCHEMAS);
            }
            return;
        }
        for (int i = 0; i < records.size(); i++) {
            inventory.add(stack.declaration(name, "-" + (i + 1)), kind, records.get(i), region);
        }
    }

    /** Returns a resource's properties. A function of SAM inherits the variables and the subnets of the section {@code Globals}. */
    private static JsonNode withGlobals(TemplateStack stack, JsonNode resource) {
        JsonNode properties = resource.path("Properties");
        if (!resource.path("Type").asString("").equals("AWS::Serverless::Function")
                || !(properties instanceof ObjectNode own)) {
            return properties;
        }
        JsonNode globals = stack.section("Globals").path("Function");
        ObjectNode all = own.objectNode().setAll(own);
        if (globals.at("/Environment/Variables") instanceof ObjectNode shared) {
            ObjectNode variables = own.objectNode().setAll(shared);
            own.at("/Environment/Variables")
                    .properties()
                    .forEach(each -> variables.set(each.getKey(), each.getValue()));
            all.set("Environment", variables);
        }
        if (globals.has("VpcConfig") && own.findValue("SubnetIds") == null) {
            all.set("VpcConfig", globals.get("VpcConfig"));
        }
        return all;
    }

    /** Returns true for a custom resource or a pipeline that deploys a template. */
    private static boolean namesTemplate(JsonNode resource) {
        JsonNode properties = resource.path("Properties");
        if (resource.path("Type").asString("").matches("Custom::.*|AWS::CloudFormation::CustomResource")) {
            return properties.properties().stream()
                    .anyMatch(each -> each.getKey().matches("(?i).*Template(URL|Body)"));
        }
        return Streams.stream(properties.path("Stages"))
                .flatMap(stage -> Streams.stream(stage.path("Actions")))
                .anyMatch(action -> action.path("Configuration").has("TemplatePath"));
    }

    /** Evaluates the properties one by one after an error, so that the others can show that the resource is irrelevant. */
    private AttributeValue properties(
            TemplateStack stack, Declaration declaration, ResourceKind kind, JsonNode declared) {
        Map<String, AttributeValue> fields = new LinkedHashMap<>();
        try {
            if (declared.isArray() || (declared.isValueNode() && !declared.isNull())) {
                throw stack.error("'Properties' must be a map");
            }
            return stack.functions().evaluate(declared);
        } catch (MissingInput e) {
            refuseIfUsed(declaration, kind, e);
        }
        for (Map.Entry<String, JsonNode> each : declared.properties()) {
            try {
                fields.put(each.getKey(), stack.functions().evaluate(each.getValue()));
            } catch (MissingInput e) {
                fields.put(each.getKey(), UnknownValue.external(""));
            }
        }
        return new MapValue(fields);
    }

    /** Returns false if the resource's condition is known to be false. */
    private boolean exists(TemplateStack stack, Declaration declaration, ResourceKind kind, JsonNode resource) {
        String condition = resource.path("Condition").asString("");
        try {
            AttributeValue holds = stack.functions().exists(resource);
            if (holds instanceof UnknownValue unknown) {
                throw stack.error("the files do not decide the condition " + condition
                        + (unknown.flag().isEmpty() ? "; give the processed template" : "; add " + unknown.flag()));
            } else if (!TemplateFunctions.isTrue(holds)) {
                inventory.skip(declaration, "the condition " + condition + " is false");
                return false;
            }
        } catch (MissingInput e) {
            refuseIfUsed(declaration, kind, e);
        }
        return true;
    }

    /** An error of a function has no position of its own, so it gets that of the resource. */
    private void refuseIfUsed(Declaration declaration, ResourceKind kind, MissingInput error) {
        Problem located = declaration.problem(error.problem().message());
        // The records of a group have addresses of their own, so its use cannot be followed.
        if ((OPTIONAL_KINDS.contains(kind) || kind.showsOnlyEndpoint())
                && !declaration.type().equals(TemplateStack.RECORD_GROUP)) {
            inventory.defer(declaration, located);
        } else if (kind != ResourceKind.OTHER) {
            throw new MissingInput(located);
        }
    }
}
