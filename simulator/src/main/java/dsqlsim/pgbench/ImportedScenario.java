package dsqlsim.pgbench;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.snakeyaml.engine.v2.api.Dump;
import org.snakeyaml.engine.v2.api.DumpSettings;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.common.FlowStyle;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.schema.FailsafeSchema;

/** A valid scenario whose top-level sections can be replaced. The other sections keep their text and comments. */
final class BaseScenario {
    private static final LoadSettings LOAD =
            LoadSettings.builder().setSchema(new FailsafeSchema()).build();
    private static final Dump DUMP = new Dump(DumpSettings.builder()
            .setSchema(new FailsafeSchema())
            .setDefaultFlowStyle(FlowStyle.BLOCK)
            .build());

    /** The text of each section by its key. The empty key holds the lines before the first section. */
    private final Map<String, String> sections = new LinkedHashMap<>();

    private final Map<String, Object> settings = new LinkedHashMap<>();

    BaseScenario(String source) {
        Map<?, ?> content = (Map<?, ?>) new Load(LOAD).loadFromString(source);
        if (content.get("settings") instanceof Map<?, ?> given) {
            given.forEach((key, value) -> settings.put(key.toString(), value));
        }
        MappingNode root = root(source);
        boolean plain = root.getFlowStyle() != FlowStyle.FLOW
                && root.getValue()
                                .get(0)
                                .getKeyNode()
                                .getStartMark()
                                .orElseThrow()
                                .getColumn()
                        == 0;
        String text = plain ? source : DUMP.dumpToString(content);
        List<String> lines = text.lines().toList();
        String key = "";
        int from = 0;
        for (NodeTuple field : root(text).getValue()) {
            int to = field.getKeyNode().getStartMark().orElseThrow().getLine();
            while (!key.isEmpty() && to > from + 1 && lines.get(to - 1).startsWith("#")) {
                to--; // A comment belongs to the section below it.
            }
            put(key, lines.subList(from, to));
            key = ((ScalarNode) field.getKeyNode()).getValue();
            from = to;
        }
        put(key, lines.subList(from, lines.size()));
    }

    private static MappingNode root(String text) {
        return (MappingNode) new Compose(LOAD).composeString(text).orElseThrow();
    }

    private void put(String key, List<String> lines) {
        sections.put(key, lines.isEmpty() ? "" : String.join("\n", lines) + "\n");
    }

    /** Replaces a section, or appends it. An empty text removes it. */
    void replace(String key, String text) {
        sections.put(key, text.isEmpty() || !text.strip().contains("\n") ? text : text + "\n");
    }

    /** Makes each fault and operation that names a workload name this one. */
    void pointAtWorkload(String name) {
        for (String key : List.of("faults", "operations")) {
            sections.computeIfPresent(key, (any, text) -> text.replaceAll("(?<=\\bworkload: )[\\w.-]+", name));
        }
    }

    void set(String id, String value) {
        settings.put(id, value);
        replace("settings", DUMP.dumpToString(Map.of("settings", settings)));
    }

    /** Turns an expectation into a comment. Returns its text, or null if that line, counted from 1, is not one expectation. */
    String disableExpectation(int line) {
        int first = 1;
        for (Map.Entry<String, String> section : sections.entrySet()) {
            String[] lines = section.getValue().split("\n", -1);
            int index = line - first;
            if (section.getKey().equals("expect")
                    && index >= 0
                    && index < lines.length
                    && lines[index].strip().startsWith("- ")) {
                String expectation = lines[index].strip().substring(2);
                lines[index] = "  # - " + expectation;
                section.setValue(String.join("\n", lines));
                return expectation;
            }
            first += lines.length - 1;
        }
        return null;
    }

    String text() {
        return String.join("", sections.values()).stripTrailing() + "\n";
    }
}
