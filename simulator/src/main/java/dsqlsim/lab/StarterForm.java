package dsqlsim.lab;

import dsqlsim.compare.StarterFailure;
import dsqlsim.compare.StarterFile;
import dsqlsim.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The form on the web UI's start page, which writes the scenario of {@code init}. */
public final class StarterForm {
    private StarterForm() {}

    /** Returns {@code {text}}, or {@code {problems}} with the reason for each invalid field by its name. */
    public static String submit(List<String> regions, String load, String failure, String rto, String rpo) {
        StarterFailure chosen = Stream.of(StarterFailure.values())
                .filter(each -> each.label().equals(failure))
                .findFirst()
                .orElse(null);
        StarterFile file = new StarterFile(regions, load, chosen, rto, rpo);
        Map<String, String> problems = chosen == null ? Map.of("failure", "unknown failure") : file.problems();
        JsonObject answer = new JsonObject();
        if (problems.isEmpty()) {
            answer.with("text", file.text());
        } else {
            answer.object("problems").putAll(problems);
        }
        return answer.toString();
    }
}
