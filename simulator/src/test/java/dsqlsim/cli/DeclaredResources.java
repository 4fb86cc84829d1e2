package dsqlsim.cli;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** A set of AWS resources that can be written as a Terraform plan, and as one template for each region. */
final class DeclaredResources {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** An attribute of a resource that is unknown until it is deployed. An empty {@code attribute} stands for {@code Ref}. */
    record ResourceReference(DeclaredResource target, String argument, String attribute) {}

    private record StatedProperty(String argument, String property, Object value) {}

    /** One resource, with its type in Terraform and in CloudFormation. */
    static final class DeclaredResource {
        private final String name;
        private final String region;
        private final String planType;
        private final String templateType;
        private final List<StatedProperty> properties = new ArrayList<>();
        private final List<String> answers = new ArrayList<>();

        private DeclaredResource(String name, String region, String planType, String templateType) {
            this.name = name;
            this.region = region;
            this.planType = planType;
            this.templateType = templateType;
        }

        /** Sets a value, unless it is null. Each path is separated by dots, and is empty if its format lacks the value. */
        DeclaredResource set(String argument, String property, Object value) {
            if (value != null) {
                properties.add(new StatedProperty(argument, property, value));
            }
            return this;
        }

        /** States a fact that no file shows, as {@code ATTRIBUTE=VALUE}. */
        DeclaredResource answer(String fact) {
            answers.add(fact);
            return this;
        }

        ResourceReference get(String argument, String attribute) {
            return new ResourceReference(this, argument, attribute);
        }

        private String address() {
            return planType + "." + name;
        }
    }

    private final List<DeclaredResource> resources = new ArrayList<>();

    /** Declares a resource. A format omits it if its type there is empty. */
    DeclaredResource add(String name, String region, String planType, String templateType) {
        DeclaredResource resource = new DeclaredResource(name + resources.size(), region, planType, templateType);
        resources.add(resource);
        return resource;
    }

    /** Returns the options that give the answers to an import of the plan, or of the templates. */
    List<String> options(boolean ofPlan) {
        return resources.stream()
                .flatMap(each -> each.answers.stream()
                        .map(fact ->
                                "--value=" + (ofPlan ? each.address() : each.name + "@" + each.region) + "." + fact))
                .toList();
    }

    String plan() {
        ObjectNode plan = JSON.createObjectNode().put("format_version", "1.2");
        for (DeclaredResource each : resources) {
            if (each.planType.isEmpty()) {
                continue;
            }
            ObjectNode change =
                    named(plan.withArray("/resource_changes").addObject(), each).putObject("change");
            ObjectNode after = change.putObject("after").put("region", each.region);
            ObjectNode unknown = change.putObject("after_unknown");
            ObjectNode expressions = named(
                            plan.withArray("/configuration/root_module/resources")
                                    .addObject(),
                            each)
                    .putObject("expressions");
            for (StatedProperty stated : each.properties) {
                if (stated.argument.isEmpty()) {
                    continue;
                }
                List<String> references = new ArrayList<>();
                JsonNode value = tree(stated.value, reference -> {
                    references.addAll(
                            List.of(reference.target.address() + "." + reference.argument, reference.target.address()));
                    return null;
                });
                // A block is a list with one element.
                String path = stated.argument.startsWith("dimensions.")
                        ? stated.argument
                        : stated.argument.replace(".", ".0.");
                put(after, path, references.isEmpty() ? value : null);
                put(unknown, path, !references.isEmpty());
                put(
                        expressions,
                        path,
                        references.isEmpty() ? Map.of("constant_value", value) : Map.of("references", references));
            }
        }
        return plan.toPrettyString();
    }

    private static ObjectNode named(ObjectNode node, DeclaredResource resource) {
        return node.put("address", resource.address())
                .put("type", resource.planType)
                .put("name", resource.name);
    }

    /** Returns the template of each region. A reference to another region uses an output of its stack. */
    Map<String, String> templates() {
        Map<String, ObjectNode> stacks = new LinkedHashMap<>();
        resources.forEach(each -> stacks.putIfAbsent(each.region, JSON.createObjectNode()));
        for (DeclaredResource each : resources) {
            if (each.templateType.isEmpty()) {
                continue;
            }
            ObjectNode declared = stacks.get(each.region)
                    .withObject("/Resources/" + each.name)
                    .put("Type", each.templateType);
            for (StatedProperty stated : each.properties) {
                if (!stated.property.isEmpty()) {
                    put(
                            declared,
                            "Properties." + stated.property,
                            tree(stated.value, to -> function(to, each.region, stacks)));
                }
            }
        }
        Map<String, String> texts = new LinkedHashMap<>();
        stacks.forEach((region, stack) -> texts.put(region, stack.toPrettyString()));
        return texts;
    }

    private static Object function(ResourceReference to, String from, Map<String, ObjectNode> stacks) {
        DeclaredResource target = to.target;
        Object value = to.attribute.isEmpty()
                ? Map.of("Ref", target.name)
                : Map.of("Fn::GetAtt", List.of(target.name, to.attribute));
        if (target.region.equals(from)) {
            return value;
        }
        put(stacks.get(target.region), "Outputs." + target.name + ".Value", value);
        return Map.of(
                "Fn::GetStackOutput", Map.of("StackName", "shop", "Region", target.region, "OutputName", target.name));
    }

    private static JsonNode tree(Object value, Function<ResourceReference, Object> references) {
        if (value instanceof List<?> list) {
            return JSON.createArrayNode()
                    .addAll(list.stream().map(each -> tree(each, references)).toList());
        }
        if (value instanceof Map<?, ?> map) {
            ObjectNode object = JSON.createObjectNode();
            map.forEach((key, each) -> object.set(key.toString(), tree(each, references)));
            return object;
        }
        return JSON.valueToTree(value instanceof ResourceReference reference ? references.apply(reference) : value);
    }

    private static void put(ObjectNode root, String path, Object value) {
        int dot = path.lastIndexOf('.');
        ObjectNode parent =
                dot < 0 ? root : root.withObject("/" + path.substring(0, dot).replace('.', '/'));
        parent.set(path.substring(dot + 1), JSON.valueToTree(value));
    }
}
