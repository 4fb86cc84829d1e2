package dsqlsim.lab;

import dsqlsim.assess.LineEdits;
import dsqlsim.assess.remedy.FileEdits;
import dsqlsim.ledger.Settings.Setting;
import dsqlsim.refit.OverrideEdit;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.yaml.Document;
import dsqlsim.yaml.Problem;
import dsqlsim.yaml.YamlComments;
import dsqlsim.yaml.YamlList;
import dsqlsim.yaml.YamlMap;
import dsqlsim.yaml.YamlNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The text of a scenario, as the web UI's controls edit it. An edit gives a valid text with all comments, or is refused. */
record ScenarioText(String path, String text) {
    private static final int MICROS = 6;
    private static final String SETTINGS = "settings";

    /** The section whose entries take precedence over the settings with the same prefix. */
    private static final String NETWORK = "network";

    /** Returns the value in effect of each model parameter, by id. */
    static Map<String, String> values(Scenario scenario) {
        Map<String, String> values = new LinkedHashMap<>();
        for (Setting each : scenario.settings().all()) {
            values.put(each.assumption().id(), each.text());
        }
        if (Document.editable(scenario.source().text()).get(NETWORK) instanceof YamlMap links) {
            for (String key : links.keys()) {
                YamlNode delay = links.get(key);
                values.replace(NETWORK + "." + key, FileEdits.line(delay));
            }
        }
        return values;
    }

    /** Returns the values in effect; none if the text is invalid. */
    Map<String, String> values() {
        try {
            return values(ScenarioReader.readPoint(path, text, List.of()));
        } catch (InvalidScenario e) {
            return Map.of();
        }
    }

    String withOverrides(List<String> overrides) throws InvalidScenario {
        YamlMap file = validFile(overrides);
        overrides.forEach(each -> OverrideEdit.apply(file, each));
        return written(file);
    }

    /** The original's value is restored as the original states it, because a stated default would no longer count as an assumption. */
    String withSetting(String id, String value, ScenarioText original) throws InvalidScenario {
        Map<String, String> before = original.values();
        if (!value.isEmpty() && !value.equals(before.get(id))) {
            return withOverrides(List.of(id + "=" + value));
        }
        YamlMap stated = original.validFile(List.of());
        YamlMap file = validFile(List.of());
        restore(file, stated, SETTINGS, id);
        if (id.startsWith(NETWORK + ".")) {
            restore(file, stated, NETWORK, id.substring(NETWORK.length() + 1));
        }
        String restored = written(file);
        return restored.strip().equals(original.text.strip()) ? original.text : restored;
    }

    private static void restore(YamlMap file, YamlMap original, String section, String key) {
        YamlNode value = original.get(section) instanceof YamlMap entries ? entries.get(key) : null;
        if (file.map(section).put(key, value).isEmpty()) {
            file.remove(section);
        }
    }

    /** The fault comes last, so that the other faults keep their positions and default ids. */
    String withFault(String fault, long nanos) throws InvalidScenario {
        YamlMap file = validFile(List.of());
        String at = BigDecimal.valueOf(nanos / 1000 + 1, MICROS)
                        .stripTrailingZeros()
                        .toPlainString() + "s";
        YamlMap added = Document.editable("at: " + at + "\n" + fault);
        YamlList faults = file.list("faults");
        for (YamlMap each : faults.maps()) {
            if (FileEdits.line(each.copy().remove("id")).equals(FileEdits.line(added))) {
                throw new InvalidScenario(List.of(new Problem(path, 0, 0, "the scenario already has it at this step")));
            }
        }
        int number = 1;
        while (text.contains("unplugged-" + number)) {
            number++;
        }
        faults.add(added.putBefore("at", "id", "unplugged-" + number));
        return written(file);
    }

    private YamlMap validFile(List<String> overrides) throws InvalidScenario {
        ScenarioReader.readPoint(path, text, overrides);
        return Document.editable(text);
    }

    /** Returns the text of an edited file. The comment of a replaced value moves to its end. */
    private String written(YamlMap file) throws InvalidScenario {
        StringBuilder edited = new StringBuilder(LineEdits.applied(text, file));
        List<String> lost = comments(text);
        comments(edited.toString()).forEach(lost::remove);
        lost.forEach(each -> edited.append("# Former comment: ").append(each).append('\n'));
        ScenarioReader.read(path, edited.toString(), List.of());
        return edited.toString();
    }

    private static List<String> comments(String yaml) {
        List<String> comments = new ArrayList<>();
        YamlComments.replace(yaml, comment -> {
            comments.add(comment.substring(1).strip());
            return comment;
        });
        return comments;
    }
}
