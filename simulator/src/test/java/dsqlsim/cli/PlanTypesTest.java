package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.core.JsonPointer;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A field of the wrong type in a Terraform plan is refused with its path. */
@Tag("slow")
class PlanTypesTest {
    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    /errored | "True"
                    /errored | 1
                    /complete | "False"
                    /complete | null
                    /format_version | 1.2
                    /resource_changes | {}
                    /resource_changes/0/mode | true
                    /resource_changes/0/type | 7
                    /resource_changes/0/index | 1.5
                    /resource_changes/0/provider_name | 7
                    /resource_changes/0/change/actions | "delete"
                    /resource_changes/0/change/before | "none"
                    /resource_changes/0/change/before_sensitive | "yes"
                    /resource_changes/0/change/after | "none"
                    /resource_changes/0/change/after_unknown/id | "true"
                    /resource_changes/0/change/after_sensitive | "yes"
                    /planned_values/root_module/resources/0/values | []
                    /planned_values/root_module/child_modules | "none"
                    /configuration/root_module/resources/0/provider_config_key | 1
                    /configuration/root_module/resources/0/expressions/tags/references | "var.tags"
                    """)
    void aValueOfAnotherTypeIsRefused(String path, String value) throws IOException {
        ObjectMapper json = new ObjectMapper();
        JsonNode plan = json.readTree(InfrastructureRun.fixture("terraform/shop.json"));
        JsonPointer pointer = JsonPointer.compile(path);
        plan.withObject(pointer.head()).set(pointer.last().getMatchingProperty(), json.readTree(value));
        Path file = Files.writeString(folder.resolve("plan.json"), plan.toString());
        assertThat(InfrastructureRun.of("terraform", file).refusal())
                .contains("'" + path.substring(1).replace("/0", "[0]").replace('/', '.') + "' must be ");
    }
}
