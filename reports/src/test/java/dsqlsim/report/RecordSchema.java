package dsqlsim.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.github.victools.jsonschema.generator.FieldScope;
import com.github.victools.jsonschema.generator.Option;
import com.github.victools.jsonschema.generator.OptionPreset;
import com.github.victools.jsonschema.generator.SchemaGenerator;
import com.github.victools.jsonschema.generator.SchemaGeneratorConfigBuilder;
import com.github.victools.jsonschema.generator.SchemaVersion;
import com.github.victools.jsonschema.module.jackson.JacksonOption;
import com.github.victools.jsonschema.module.jackson.JacksonSchemaModule;
import dsqlsim.report.Diff.TransactionChanges;
import dsqlsim.report.FaultResult.ObjectiveResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** The JSON Schema that a record stands for, and whether it is the published one. */
final class RecordSchema {
    private static final Path FOLDER = Path.of("src/main/resources/dsqlsim/report");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern OMISSION = Pattern.compile("(?i)left out|omitted");
    private static final Set<Class<?>> NULLABLE =
            Set.of(Double.class, ObjectiveResult.class, Diff.FirstEvent.class, TransactionChanges.class);
    private static final Set<String> NULLABLE_NAMES = Set.of(
            "ObjectiveResult.rtoVerdict",
            "ObjectiveResult.rpoVerdict",
            "Comparison.workloadFingerprint",
            "WorstCase.struck",
            "WorstCase.verdict",
            "WorstCase.lost",
            "WorstCase.unavailable",
            "WorstCase.allUnavailable",
            "WorstCase.recovered",
            "WorstCase.overwritten",
            "AssessedArchitecture.verdict",
            "AssessedArchitecture.witness",
            "ReviewResult.recommended",
            "MatrixCell.verdict",
            "MatrixCell.effect",
            "FailureEffect.degradation",
            "FailureEffect.unknown",
            "TestedRemedy.stillFails",
            "TestedRemedy.effect",
            "TransactionToll.failed",
            "TransactionToll.lost",
            "AssessmentCover.owner",
            "AssessmentCover.date",
            "UnjudgedRisk.remedy",
            "UnjudgedRisk.remedied",
            "DrillOutcome.verdict",
            "DrillOutcome.unverified",
            "RiskOfDesign.minutesAway",
            "RiskOfDesign.commitsLost",
            "RiskOfDesign.anyLost",
            "Item.priceRegion",
            "WorkloadStates.pool",
            "FirstEvent.a",
            "FirstEvent.b");

    private RecordSchema() {}

    /** The published schema of a format is what the record says; {@code -Ddsqlsim.update=true} publishes it. */
    static void check(String format, Class<?> type, String title, String formatAt) throws IOException {
        Path published = FOLDER.resolve(format + ".schema.json");
        String generated = generate(type, title, formatAt);
        if (Boolean.getBoolean("dsqlsim.update")) {
            Files.writeString(published, generated);
        }
        assertThat(Files.readString(published)).isEqualTo(generated);
    }

    private static String generate(Class<?> type, String title, String formatAt) throws IOException {
        SchemaGeneratorConfigBuilder builder = new SchemaGeneratorConfigBuilder(
                        JSON, SchemaVersion.DRAFT_2020_12, OptionPreset.PLAIN_JSON)
                .with(
                        Option.MAP_VALUES_AS_ADDITIONAL_PROPERTIES,
                        Option.DEFINITIONS_FOR_ALL_OBJECTS,
                        Option.NULLABLE_ARRAY_ITEMS_ALLOWED)
                .with(new JacksonSchemaModule(
                        JacksonOption.FLATTENED_ENUMS_FROM_JSONPROPERTY,
                        JacksonOption.RESPECT_JSONPROPERTY_ORDER,
                        JacksonOption.RESPECT_JSONPROPERTY_REQUIRED));
        builder.forFields().withNullableCheck(RecordSchema::mayBeNull).withDescriptionResolver(RecordSchema::describe);
        builder.forTypesInGeneral().withDescriptionResolver(scope -> {
            Class<?> erased = scope.getType().getErasedType();
            return erased.isRecord() ? RecordComment.of(erased).summary() : null;
        });
        ObjectNode schema = new SchemaGenerator(builder.build()).generateSchema(type);
        schema.put("title", title);
        ((ObjectNode) schema.at(formatAt)).put("const", 1);
        if (schema.at("/$defs/Map(String,Double)/additionalProperties") instanceof ObjectNode metric) {
            metric.putArray("type").add("number").add("null"); // A recovery that never came.
        }
        return new String(JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(schema), StandardCharsets.UTF_8)
                        .replace("\r\n", "\n")
                + "\n";
    }

    private static String describe(FieldScope field) {
        String text = field.isFakeContainerItemScope()
                ? null
                : RecordComment.of(field.getDeclaringType().getErasedType()).component(field.getDeclaredName());
        return text == null || OMISSION.matcher(text).find() ? text : text + omission(field, text);
    }

    /** Returns a space and a sentence on the value that the file omits; empty if the key is always written. */
    private static String omission(FieldScope field, String text) {
        JsonInclude include = field.getAnnotation(JsonInclude.class);
        if (include == null && text.contains("null")) {
            include = field.getDeclaringType().getErasedType().getAnnotation(JsonInclude.class);
        }
        Class<?> type = field.getType().getErasedType();
        boolean holdsItems = Collection.class.isAssignableFrom(type) || type == Map.class;
        return switch (include == null ? JsonInclude.Include.ALWAYS : include.value()) {
            case NON_NULL -> " Left out if null.";
            case NON_EMPTY -> holdsItems ? " Left out if empty." : " Left out if null.";
            case NON_DEFAULT -> type == boolean.class ? " Left out if false." : " Left out if 0.";
            default -> "";
        };
    }

    /** Numbers in boxes are metrics, which are null without samples; the rest is named. */
    private static boolean mayBeNull(FieldScope field) {
        String name = field.getDeclaringType().getErasedType().getSimpleName() + "." + field.getDeclaredName();
        return NULLABLE.contains(field.getType().getErasedType()) || NULLABLE_NAMES.contains(name);
    }
}
