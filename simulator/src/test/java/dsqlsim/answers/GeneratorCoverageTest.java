package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The generator covers the scenario format, and each valid pair of its features. */
class GeneratorCoverageTest {
    private static final List<UserSystem> MANY = IntStream.range(0, 6000)
            .mapToObj(seed -> new UserSystem(seed, Map.of()))
            .toList();

    @Test
    @Tag("slow")
    void theSampleHasEachValidPair() {
        Set<String> missing = new TreeSet<>();
        MANY.forEach(each -> missing.addAll(each.choices.pairs()));
        UserSystem.sequence(UserSystem.PAIRWISE)
                .forEach(each -> each.choices.pairs().forEach(missing::remove));
        assertThat(missing).isEmpty();
    }

    @Test
    @Tag("slow")
    void ordinarySystemsAreValidAndDegradeAZoneInEachWay() throws InvalidScenario {
        List<String> texts = IntStream.range(0, 600)
                .mapToObj(seed -> OrdinarySystems.generate(seed).text())
                .toList();
        for (String text : texts.subList(0, 150)) {
            assertThat(ScenarioReader.read("generated.yaml", text, List.of()).faults())
                    .isNotEmpty();
        }
        for (List<String> parts : List.of(
                List.of("{home: us-east-1}", "partition: {between"),
                List.of("{failover: [us-east-1]}", "region-outage: us-east-2", "partition: {between"),
                List.of("clock:", "bound:"),
                List.of("disk: {role: replica"))) {
            assertThat(texts.stream().anyMatch(text -> parts.stream().allMatch(text::contains)))
                    .as("%s", parts)
                    .isTrue();
        }
    }

    @Test
    void rareCombinationsOfAuroraAreGenerated() {
        List<String> texts = IntStream.range(0, 1000)
                .mapToObj(seed -> new UserSystem(seed, Map.of("architecture", "aurora-global", "fault", "failover")))
                .map(each -> each.withFault() + each.questions())
                .toList();
        for (List<String> parts : List.of(
                List.of("monitoring:", "failover: {to: us-east-1"),
                List.of("failover: {to: us-east-1", "region: {rto: 25s}, rpo: 48h"),
                List.of("failover: {to: us-east-1", "infrastructure: {rpo: 5s}", "region: {rto"),
                List.of("hikaricp", "name: jobs", "driver: dns"),
                List.of("hikaricp", "aurora.dns-ttl"),
                List.of("reads: reader", "name: browse", "rebuild-time: 40s", "failover: {to: us-east-2, decision"))) {
            assertThat(texts.stream().anyMatch(text -> parts.stream().allMatch(text::contains)))
                    .as("%s", parts)
                    .isTrue();
        }
    }

    @Test
    @Tag("slow")
    void eachKeyAndFaultKindIsGeneratedOrListedWithAReason() throws IOException {
        Set<String> missing = new TreeSet<>();
        addSchemaKeys(
                new JsonMapper()
                        .readTree(Path.of("src/main/resources/dsqlsim/scenario.schema.json")
                                .toFile()),
                "",
                missing);
        Load yaml = new Load(LoadSettings.builder().build());
        JsonMapper json = new JsonMapper();
        for (UserSystem each : MANY) {
            removeKeys(json.valueToTree(yaml.loadFromString(each.withFault() + each.questions())), "", missing);
        }
        for (String line : Files.readAllLines(Path.of("src/test/resources/dsqlsim/not-generated.txt"))) {
            if (!line.startsWith("#")) {
                String[] keysAndReason = line.split(": ", 2);
                assertThat(keysAndReason[1]).isNotBlank();
                assertThat(missing.removeIf(each -> each.matches("/(" + keysAndReason[0] + ")(/.*)?")))
                        .as("is needed: %s", line)
                        .isTrue();
            }
        }
        assertThat(missing).isEmpty();
    }

    private static void addSchemaKeys(JsonNode schema, String path, Set<String> keys) {
        schema.path("properties").properties().forEach(each -> {
            keys.add(path + "/" + each.getKey());
            addSchemaKeys(each.getValue(), path + "/" + each.getKey(), keys);
        });
        Stream.of("anyOf", "oneOf", "allOf")
                .forEach(choice -> schema.path(choice).forEach(each -> addSchemaKeys(each, path, keys)));
        Stream.of("items", "additionalProperties")
                .filter(schema::has)
                .forEach(each -> addSchemaKeys(schema.get(each), each.equals("items") ? path : path + "/*", keys));
    }

    private static void removeKeys(JsonNode node, String path, Set<String> keys) {
        keys.remove(path);
        node.properties()
                .forEach(each -> removeKeys(
                        each.getValue(),
                        path + "/" + (path.matches("/tables|/objectives/failures") ? "*" : each.getKey()),
                        keys));
        if (node.isArray()) {
            node.forEach(each -> removeKeys(each, path, keys));
        }
    }
}
