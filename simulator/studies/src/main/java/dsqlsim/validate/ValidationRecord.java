package dsqlsim.validate;

import com.google.common.base.Splitter;
import dsqlsim.files.JsonFormat;
import dsqlsim.render.study.ValidationReport.ValidationRow;
import dsqlsim.validate.Case.Measure;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The findings of several campaigns: of each number and seed the latest, where full size counts for more than small. */
public final class ValidationRecord {
    private static final JsonMapper JSON = JsonFormat.mapper().build();

    /** Maps the titles and labels that earlier releases wrote to the current ones. */
    private static final Map<String, String> FORMER_LABELS = formerLabels();

    /** A number of a case. What was measured of it is of no use once the case expects or allows something else. */
    private record Measured(String id, String title, String what, String expected) {
        static Measured of(ValidationRow row) {
            return new Measured(row.id(), row.title(), row.what(), row.expected());
        }
    }

    /** In the order of the cases, by seed. */
    private final Map<Measured, SortedMap<Long, ValidationRow>> numbers = new LinkedHashMap<>();

    /** Of what these cases ask now. */
    public ValidationRecord(List<Case> cases) {
        for (Case of : cases) {
            for (Measure each : of.measures()) {
                numbers.put(new Measured(of.id(), of.title(), each.what(), each.expectation()), new TreeMap<>());
            }
        }
    }

    /** Adds the rows of a text that {@link #text} produced. */
    public void addJson(String text) throws IOException {
        try {
            List<ValidationRow> read = JSON.readValue(text, new TypeReference<List<ValidationRow>>() {});
            if (read == null || read.contains(null)) {
                throw new IOException("expected a list of measurements, but found null");
            }
            addAll(read);
        } catch (JacksonException e) {
            TokenStreamLocation at = e.getLocation();
            String where = at == null ? "" : "line " + at.getLineNr() + ", column " + at.getColumnNr() + ": ";
            throw new IOException(where + e.getOriginalMessage(), e);
        }
    }

    /** The same as a file, a row in each line. */
    public String text() {
        return rows().stream().map(JSON::writeValueAsString).collect(Collectors.joining(",\n", "[\n", "\n]\n"));
    }

    public void addAll(List<ValidationRow> rows) {
        for (ValidationRow stored : rows) {
            ValidationRow row = numbers.containsKey(Measured.of(stored)) ? stored : relabelled(stored);
            SortedMap<Long, ValidationRow> seeds = numbers.get(Measured.of(row));
            if (seeds != null) {
                seeds.merge(row.seed(), row, ValidationRecord::better);
            }
        }
    }

    /** Gives a row from an earlier release the current title and label of its measurement. */
    private static ValidationRow relabelled(ValidationRow row) {
        return new ValidationRow(
                row.id(),
                FORMER_LABELS.getOrDefault(row.title(), row.title()),
                FORMER_LABELS.getOrDefault(row.what(), row.what()),
                row.source(),
                row.kind(),
                row.expected(),
                row.measured(),
                row.value(),
                row.tolerance(),
                row.verdict(),
                row.seed(),
                row.size(),
                row.cpu(),
                row.model());
    }

    private static Map<String, String> formerLabels() {
        try (InputStream resource =
                ValidationRecord.class.getResourceAsStream("/dsqlsim/validation-former-labels.json")) {
            return JSON.readValue(resource, new TypeReference<>() {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ValidationRow better(ValidationRow old, ValidationRow young) {
        return full(old) && !full(young) ? old : young;
    }

    static boolean full(ValidationRow row) {
        return row.size().equals(ValidationRow.FULL);
    }

    /** All rows, by number in the order of the cases, and then by seed. */
    public List<ValidationRow> rows() {
        List<ValidationRow> all = new ArrayList<>();
        numbers.values().forEach(seeds -> all.addAll(seeds.values()));
        return all;
    }

    /** By number, those that were measured at all; each with its seeds. */
    List<SortedMap<Long, ValidationRow>> measured() {
        return numbers.values().stream().filter(seeds -> !seeds.isEmpty()).toList();
    }

    /** The seeds that occur. */
    SortedSet<Long> seeds() {
        TreeSet<Long> all = new TreeSet<>();
        numbers.values().forEach(seeds -> all.addAll(seeds.keySet()));
        return all;
    }

    /** A place in a result file: names down from the top, with slashes. In a list a name finds the object that has it. */
    static final class ResultPath {
        private static final Splitter STEPS = Splitter.on('/');

        private ResultPath() {}

        static JsonNode find(JsonNode top, String path) {
            JsonNode at = top;
            for (String step : STEPS.split(path)) {
                at = at.isArray() ? inList(at, step) : at.path(step);
            }
            if (at.isMissingNode()) {
                throw new IllegalArgumentException("there is no " + path + " in the result");
            }
            return at;
        }

        private static JsonNode inList(JsonNode list, String name) {
            for (JsonNode each : list) {
                if (name.equals(each.path("name").asString(each.path("check").asString("")))) {
                    return each;
                }
            }
            return Character.isDigit(name.charAt(0)) ? list.path(Integer.parseInt(name)) : list.path(-1);
        }
    }
}
