package dsqlsim.importer.infrastructure;

import dsqlsim.files.JsonFormat;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.yaml.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Reads the files that accompany templates: the manifest of a CDK cloud assembly, and parameter files. */
public final class DeploymentFiles {
    /**
     * A template or a nested assembly of a manifest.
     *
     * @param path the template or folder, relative to the manifest
     * @param region the stack's region, unless the CDK application leaves it open
     * @param stackName the name of the stack; empty for a nested assembly
     */
    public record AssemblyEntry(String path, Optional<String> region, String stackName) {}

    private DeploymentFiles() {}

    /** Returns the entries of a {@code manifest.json}. */
    public static List<AssemblyEntry> assembly(String file, String text) throws InvalidScenario {
        List<AssemblyEntry> entries = new ArrayList<>();
        for (Map.Entry<String, JsonNode> artifact :
                parse(file, text).path("artifacts").properties()) {
            JsonNode each = artifact.getValue();
            JsonNode properties = each.path("properties");
            String type = each.path("type").asString("");
            if (type.equals("aws:cloudformation:stack")) {
                String region = each.path("environment").asString("").replaceFirst("(?s).*/", "");
                entries.add(new AssemblyEntry(
                        JsonFormat.text(properties.path("templateFile")),
                        Optional.of(region).filter(ResourceAttribute.REGION.asMatchPredicate()),
                        JsonFormat.text(properties.path("stackName"), artifact.getKey())));
            } else if (type.equals("cdk:cloud-assembly")) {
                entries.add(new AssemblyEntry(JsonFormat.text(properties.path("directoryName")), Optional.empty(), ""));
            }
        }
        return entries;
    }

    /** Returns {@code NAME=VALUE} for each parameter of a file in a format of the AWS CLI or of CodePipeline. */
    public static List<String> parameters(String file, String text) throws InvalidScenario {
        JsonNode root = parse(file, text);
        JsonNode values = root.has("Parameters") ? root.get("Parameters") : root;
        List<String> assignments = new ArrayList<>();
        values.properties().forEach(each -> assignments.add(each.getKey() + "=" + JsonFormat.text(each.getValue())));
        if (values.isArray()) {
            for (JsonNode each : values) {
                if (each.isString()) {
                    assignments.add(each.asString(""));
                } else if (!each.path("UsePreviousValue").asBoolean(false)) {
                    assignments.add(JsonFormat.text(each.path("ParameterKey")) + "="
                            + JsonFormat.text(each.path("ParameterValue")));
                }
            }
        }
        if (!values.isContainer() || assignments.stream().anyMatch(each -> !each.matches("(?s)[A-Za-z0-9]+=.*"))) {
            throw new InvalidScenario(List.of(
                    new Problem(file, 0, 0, "expected a list of objects with ParameterKey and ParameterValue")));
        }
        return assignments;
    }

    private static JsonNode parse(String file, String text) throws InvalidScenario {
        try {
            return new InputTree(file, text, written -> written).root();
        } catch (MissingInput e) {
            throw new InvalidScenario(List.of(e.problem()));
        }
    }
}
