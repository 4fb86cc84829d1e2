package dsqlsim.report;

import dsqlsim.files.JsonFormat;
import dsqlsim.files.Resources;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.StdScalarSerializer;

/**
 * The result file, format 1: JSON that is the same to the byte for the same result, on every machine and JDK.
 *
 * <p>Numbers are the shortest that read back as the same double, zero has no sign, and a number that is none (NaN) is a bug of
 * the caller: metrics without samples are null.
 */
public final class ResultJson {
    private static final ObjectMapper MAPPER = JsonFormat.mapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES) // Later versions of format 1 may add keys.
            .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
            .addModule(new SimpleModule()
                    .addSerializer(Double.class, new Finite())
                    .addSerializer(double.class, new Finite()))
            .build();
    private static final ObjectWriter WRITER = MAPPER.writer()
            .with(new DefaultPrettyPrinter(
                            Separators.createDefaultInstance().withObjectNameValueSpacing(Separators.Spacing.AFTER))
                    .withArrayIndenter(DefaultPrettyPrinter.NopIndenter.instance())
                    .withObjectIndenter(new DefaultIndenter("  ", "\n")));

    /** The kinds of file that have a schema. */
    public static final List<String> FORMATS = List.of(
            "result",
            "comparison",
            "diff",
            "sweep",
            "study",
            "impact",
            "risk",
            "assessment",
            "review",
            "search",
            "exploration");

    private ResultJson() {}

    /** The text of the file, indented, ending in a line feed. */
    public static String write(RunResult result) {
        return text(result);
    }

    /** The text of any of the files: a comparison, a difference, a study, an impact. */
    public static String text(Object content) {
        try {
            return WRITER.writeValueAsString(content) + "\n";
        } catch (JacksonException e) {
            throw new IllegalArgumentException("cannot write the result: " + e.getOriginalMessage(), e);
        }
    }

    /** Returns a record as one line, for a cell of a study's table. */
    public static String line(Object content) {
        return text(content).replaceAll("\n *", "");
    }

    /** Reads what {@link #line} wrote. */
    public static <T> T readLine(String line, Class<T> type) throws IOException {
        try {
            return MAPPER.treeToValue(OlderReasons.restored(MAPPER.readTree(line)), type);
        } catch (JacksonException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** The bytes of the file. */
    public static byte[] bytes(RunResult result) {
        return write(result).getBytes(StandardCharsets.UTF_8);
    }

    /** Reads what {@link #write} wrote; a text that is no result of a known format is refused. */
    public static RunResult read(String text) throws UnreadableResultException {
        try {
            JsonNode tree = MAPPER.readTree(text);
            requireFormat(tree.path("dsqlsim-result"));
            return MAPPER.treeToValue(OlderReasons.restored(tree), RunResult.class);
        } catch (JacksonException e) {
            throw new UnreadableResultException("not a result file: " + wrong(e), e);
        }
    }

    /** Reads the JSON file of {@code risk}. Any other text is refused. */
    public static RiskResult readRisk(String text) throws UnreadableResultException {
        try {
            JsonNode tree = MAPPER.readTree(text);
            if (tree.path("dsqlsim-risk").asInt(0) != RiskResult.FORMAT) {
                throw new UnreadableResultException("not a risk result of format " + RiskResult.FORMAT, null);
            }
            return MAPPER.treeToValue(OlderReasons.restored(tree), RiskResult.class);
        } catch (JacksonException e) {
            throw new UnreadableResultException("not a risk result: " + wrong(e), e);
        }
    }

    /** Reads the JSON file of {@code assess}. Any other text is refused. */
    public static AssessmentResult readAssessment(String text) throws UnreadableResultException {
        try {
            JsonNode tree = MAPPER.readTree(text);
            if (tree.path("dsqlsim-assessment").asInt(0) != AssessmentResult.FORMAT
                    || tree.path("architectures").isEmpty()) {
                throw new UnreadableResultException("not an assessment of format " + AssessmentResult.FORMAT, null);
            }
            return MAPPER.treeToValue(OlderReasons.restored(tree), AssessmentResult.class);
        } catch (JacksonException e) {
            throw new UnreadableResultException("not an assessment: " + wrong(e), e);
        }
    }

    /** Reads the JSON file of {@code explore --objectives}. Any other text is refused. */
    public static SearchResult readSearch(String text) throws UnreadableResultException {
        try {
            JsonNode tree = MAPPER.readTree(text);
            // The files of 0.4.0 name no format.
            if (!tree.isObject() || tree.path("dsqlsim-search").asInt(SearchResult.FORMAT) != SearchResult.FORMAT) {
                throw new UnreadableResultException("not a search result of format " + SearchResult.FORMAT, null);
            }
            return MAPPER.treeToValue(OlderReasons.restored(tree), SearchResult.class);
        } catch (JacksonException e) {
            throw new UnreadableResultException("not a search result: " + wrong(e), e);
        }
    }

    private static String wrong(JacksonException e) {
        if (!e.getPath().isEmpty()) {
            String path = e.getPath().stream()
                    .map(each ->
                            each.getPropertyName() == null ? "[" + each.getIndex() + "]" : "." + each.getPropertyName())
                    .collect(Collectors.joining());
            return "'" + path.substring(1) + "' is missing or has an invalid value";
        }
        String where =
                e.getLocation() == null ? "" : " in line " + e.getLocation().getLineNr();
        return (e instanceof UnexpectedEndOfInputException ? "the file is truncated" : "invalid JSON") + where;
    }

    /** A number as in the file. */
    public static String number(double value) {
        return Double.toString(value + 0.0);
    }

    /** The published JSON Schema of the file. */
    public static String schema() {
        return schema("result");
    }

    /** The published JSON Schema of a format, one of {@link #FORMATS}. */
    public static String schema(String format) {
        return Resources.text("dsqlsim/report/" + format + ".schema.json");
    }

    private static void requireFormat(JsonNode format) throws UnreadableResultException {
        if (!format.isInt()) {
            throw new UnreadableResultException("not a result file: it has no 'dsqlsim-result: 1'", null);
        }
        if (format.intValue() != RunResult.FORMAT) {
            throw new UnreadableResultException(
                    "result format " + format.intValue() + " is not supported; this version reads format "
                            + RunResult.FORMAT,
                    null);
        }
    }

    /** Writes doubles; refuses those that JSON cannot say. */
    private static final class Finite extends StdScalarSerializer<Double> {
        Finite() {
            super(Double.class);
        }

        @Override
        public void serialize(Double value, JsonGenerator generator, SerializationContext provider) {
            if (!Double.isFinite(value)) {
                provider.reportMappingProblem(
                        "%s is not a valid number in a result; a metric without samples is null", value);
            }
            generator.writeNumber(value + 0.0); // -0.0 + 0.0 is 0.0
        }
    }

    /** A text that should be a result file and is not; the message says why, for the user. */
    public static final class UnreadableResultException extends Exception {
        private static final long serialVersionUID = 1;

        UnreadableResultException(String message, Throwable cause) {
            super(message, cause);
        }
    }
}
