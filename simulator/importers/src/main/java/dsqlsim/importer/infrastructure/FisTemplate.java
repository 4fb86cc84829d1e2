package dsqlsim.importer.infrastructure;

import com.google.common.base.Ascii;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Converts an experiment template in the format of the FIS API to CloudFormation's format, which capitalizes the keys. */
final class FisTemplate {
    /** The fields of a request or response that are not part of the template. */
    private static final List<String> API_FIELDS =
            List.of("Id", "Arn", "ClientToken", "CreationTime", "LastUpdateTime", "TargetAccountConfigurationsCount");

    private FisTemplate() {}

    /** Returns a CloudFormation template with the one resource {@code Experiment}. Any other document is returned unchanged. */
    static JsonNode asCloudFormation(JsonNode root) {
        JsonNode experiment = root.has("experimentTemplate") ? root.get("experimentTemplate") : root;
        if (root.has("Resources") || !experiment.path("actions").isObject()) {
            return root;
        }
        ObjectNode template = JsonNodeFactory.instance.objectNode();
        ObjectNode properties = template.putObject("Resources")
                .putObject("Experiment")
                .put("Type", "AWS::FIS::ExperimentTemplate")
                .putObject("Properties");
        properties.setAll(block(experiment).remove(API_FIELDS));
        ObjectNode actions = properties.putObject("Actions");
        experiment.path("actions").properties().forEach(each -> actions.set(each.getKey(), block(each.getValue())));
        ObjectNode targets = properties.putObject("Targets");
        experiment.path("targets").properties().forEach(each -> targets.set(each.getKey(), block(each.getValue())));
        return template;
    }

    /** Converts an action, a target or a filter. The keys of tags and parameters keep their spelling. */
    private static ObjectNode block(JsonNode source) {
        ObjectNode block = JsonNodeFactory.instance.objectNode();
        source.properties().forEach(each -> block.set(capitalized(each.getKey()), each.getValue()));
        if (source.path("filters").isArray()) {
            ArrayNode filters = block.putArray("Filters");
            source.get("filters").forEach(each -> filters.add(block(each)));
        }
        return block;
    }

    private static String capitalized(String key) {
        return key.isEmpty() ? key : Ascii.toUpperCase(key.charAt(0)) + key.substring(1);
    }
}
