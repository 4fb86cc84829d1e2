package dsqlsim.importer.infrastructure;

import com.google.common.collect.ListMultimap;
import dsqlsim.importer.infrastructure.AttributeValue.MapValue;
import dsqlsim.importer.infrastructure.CloudResource.Declaration;
import dsqlsim.text.Suggestion;
import dsqlsim.text.UserText;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/** Finds properties that AWS's resource schemas lack. CloudFormation rejects such a template, and the import cannot use them. */
final class TemplateProperties {
    static final String SCHEMAS = "AWS's schemas of December 2026";

    /** The property names of each resource type and of its nested blocks, by a path such as {@code AWS::X::Y.Block}. */
    private static final ListMultimap<String, String> KNOWN = NameLists.load("template-properties.txt");

    private static final List<String> RESOURCE_KEYS = List.of(
            "Type",
            "Properties",
            "Condition",
            "DependsOn",
            "Metadata",
            "CreationPolicy",
            "DeletionPolicy",
            "UpdatePolicy",
            "UpdateReplacePolicy");

    private TemplateProperties() {}

    /** Reports each unknown property of a resource. */
    static void check(Declaration resource, JsonNode declared, AttributeValue properties, ResourceInventory inventory) {
        declared.propertyNames().forEach(name -> {
            if (!RESOURCE_KEYS.contains(name) && name.matches("\\w+")) {
                inventory.report(
                        FindingKind.UNKNOWN_PROPERTY,
                        resource,
                        UserText.quoted(name) + " is outside 'Properties', so it is ignored");
            }
        });
        check(resource, resource.type(), properties, inventory);
    }

    /** Returns true if an attribute starts with a property that {@link #check} reports. */
    static boolean isUnknown(String type, String attribute) {
        String name = attribute.split("\\.", 2)[0];
        return KNOWN.containsKey(type) && !KNOWN.containsEntry(type, name) && !name.startsWith("Fn::");
    }

    private static void check(Declaration resource, String path, AttributeValue value, ResourceInventory inventory) {
        for (AttributeValue block : value.elements()) {
            Map<String, AttributeValue> fields = block instanceof MapValue map ? map.fields() : Map.of();
            fields.forEach((name, each) -> {
                if (KNOWN.containsKey(path + ".*")) {
                    check(resource, path + ".*", each, inventory);
                } else if (KNOWN.containsEntry(path, name)) {
                    check(resource, path + "." + name, each, inventory);
                } else if (KNOWN.containsKey(path) && !name.startsWith("Fn::")) {
                    inventory.report(
                            FindingKind.UNKNOWN_PROPERTY,
                            resource,
                            path + " has no property " + (name.matches("\\w+") ? UserText.quoted(name) : "of this name")
                                    + " in " + SCHEMAS + ", so it is ignored"
                                    + Suggestion.nearest(name, KNOWN.get(path))
                                            .map(near -> "; the nearest is '" + near + "'")
                                            .orElse(""));
                }
            });
        }
    }
}
