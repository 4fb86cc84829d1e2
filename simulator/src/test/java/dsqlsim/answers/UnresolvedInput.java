package dsqlsim.answers;

import com.google.common.base.Splitter;
import dsqlsim.cli.CommandAnswer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A scenario file that shows a documented limitation. Its comments state it:
 *
 * <ul>
 *   <li>{@code # kind:} is its sentence in the limitations of {@code docs/results.md}.
 *   <li>Each {@code # check:} is a command with its options, or an {@link AnswerProperty}.
 *   <li>Each {@code # symptom:} is a part of the output or the failure of the check above it.
 * </ul>
 */
public record UnresolvedInput(String name, String text, String kind, List<Check> checks) {
    static final Path LIMITATIONS = StoredSystem.FOLDER.resolve("limitations");

    record Check(String command, List<String> symptoms) {
        boolean isShownBy(String outcome) {
            return symptoms.stream().allMatch(outcome::contains);
        }

        boolean isProperty() {
            return command.endsWith("Test");
        }
    }

    static List<UnresolvedInput> all() throws IOException {
        List<UnresolvedInput> all = new ArrayList<>();
        try (Stream<Path> files = Files.list(LIMITATIONS)) {
            for (Path file : files.sorted().toList()) {
                all.add(parse(file.getFileName().toString().replace(".yaml", ""), Files.readString(file)));
            }
        }
        return all;
    }

    static UnresolvedInput parse(String name, String text) throws IOException {
        List<String> kinds = new ArrayList<>();
        List<Check> checks = new ArrayList<>();
        for (String line : text.lines().toList()) {
            String value = line.substring(line.indexOf(':') + 1).strip();
            if (line.startsWith("# kind:")) {
                kinds.add(value);
            } else if (line.startsWith("# check:")) {
                checks.add(new Check(value, new ArrayList<>()));
            } else if (line.startsWith("# symptom:")) {
                if (checks.isEmpty() || value.isEmpty()) {
                    throw new IOException(name + ": a symptom needs a text, and a check above it");
                }
                checks.get(checks.size() - 1).symptoms().add(value);
            }
        }
        if (kinds.size() != 1
                || checks.isEmpty()
                || checks.stream().anyMatch(each -> each.symptoms().isEmpty())) {
            throw new IOException(name + ": expected one kind, and checks with symptoms");
        }
        return new UnresolvedInput(name, text, kinds.get(0), checks);
    }

    /** Returns the input that has exactly the text and draws of a generated system, and whose property fails in the same way. */
    static Optional<UnresolvedInput> matching(StoredSystem system, String failure) throws IOException {
        for (UnresolvedInput each : all()) {
            if (each.checks.stream().anyMatch(check -> check.isProperty() && check.isShownBy(oneLine(failure)))
                    && StoredSystem.parse(each.text).equals(system)) {
                return Optional.of(each);
            }
        }
        return Optional.empty();
    }

    /** Returns the input that has exactly the text of a scenario. Comments are ignored. */
    static Optional<UnresolvedInput> matching(String scenario) throws IOException {
        return all().stream()
                .filter(each -> withoutComments(each.text).equals(withoutComments(scenario)))
                .findFirst();
    }

    /** Runs a check, and returns its output or failure on one line. */
    String outcome(Check check) throws Exception {
        if (check.isProperty()) {
            try {
                AnswerProperty.named(check.command())
                        .check(StoredSystem.parse(text).system());
                return "The property holds.";
            } catch (AssertionError e) {
                return oneLine(e.getMessage());
            }
        }
        List<String> words = Splitter.on(' ').splitToList(check.command());
        return oneLine(CommandAnswer.of(
                        text, words.get(0), words.subList(1, words.size()).toArray(String[]::new))
                .text());
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\s+", " ");
    }

    private static List<String> withoutComments(String text) {
        return text.lines().filter(each -> !each.startsWith("#")).toList();
    }

    @Override
    public String toString() {
        return name;
    }
}
