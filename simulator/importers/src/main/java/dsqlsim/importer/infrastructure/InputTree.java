package dsqlsim.importer.infrastructure;

import com.google.common.collect.Iterables;
import dsqlsim.files.JsonFormat;
import dsqlsim.yaml.YamlText;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Parse;
import org.snakeyaml.engine.v2.events.AliasEvent;
import org.snakeyaml.engine.v2.events.CollectionStartEvent;
import org.snakeyaml.engine.v2.events.Event;
import org.snakeyaml.engine.v2.events.NodeEvent;
import org.snakeyaml.engine.v2.events.ScalarEvent;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamContext;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.NullNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Parses JSON, or CloudFormation's YAML, into a JSON tree. A syntax error gives a position, and never the parser's excerpt. */
final class InputTree {
    private static final int DEPTH_MAX = 200;
    private static final Pattern JSON_START = Pattern.compile("\\s*+(?:\\[\\s*+)?\\{\\s*+\"");
    private static final JsonMapper JSON = JsonFormat.mapper()
            .nodeFactory(new SortedNodes())
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** CloudFormation allows trailing commas, and takes the last value of a repeated key. */
    private static final JsonMapper TEMPLATE_JSON = JsonFormat.mapper()
            .nodeFactory(new SortedNodes())
            .enable(JsonReadFeature.ALLOW_TRAILING_COMMA, JsonReadFeature.ALLOW_UNESCAPED_CONTROL_CHARS)
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    /** The sections that decide which resources exist. AWS documents the result of a repeated section as undefined. */
    private static final List<String> SECTIONS = List.of("Resources", "Parameters", "Conditions", "Mappings");

    private final String file;
    private final UnaryOperator<String> unquoted;

    /** The line of each top-level key, and of each key below one as {@code SECTION.KEY}. */
    private final Map<String, Integer> lines = new LinkedHashMap<>();

    private final Map<String, JsonNode> anchors = new LinkedHashMap<>();
    private final JsonNode root;

    /** Keeps the keys of each object sorted, so that no result depends on their order in the file. */
    private static final class SortedNodes extends JsonNodeFactory {
        private static final long serialVersionUID = 1;

        @Override
        public ObjectNode objectNode() {
            return new ObjectNode(this, new TreeMap<>());
        }
    }

    /** Parses a file in either syntax. {@code unquoted} gives the meaning of an unquoted value in YAML. */
    InputTree(String file, String pasted, UnaryOperator<String> unquoted) {
        String text = YamlText.repaired(pasted);
        this.file = file;
        this.unquoted = unquoted;
        if (JSON_START.matcher(text).lookingAt()) {
            root = json(TEMPLATE_JSON, file, text, "");
            findLines(text);
        } else {
            root = yaml(text);
        }
    }

    JsonNode root() {
        return root;
    }

    /** Returns the line of a key in a section, or 0. */
    int lineOf(String section, String key) {
        return lines.getOrDefault(section + "." + key, 0);
    }

    private void noteLine(String path, int line) {
        if (lines.put(path, line) != null && SECTIONS.contains(path)) {
            throw new MissingInput(
                    file,
                    line,
                    1,
                    "the section " + path + " is given twice, and AWS does not define the result; merge the two");
        }
    }

    /** Parses JSON. {@code advice} ends the message of a syntax error. */
    static JsonNode json(String file, String text, String advice) {
        return json(JSON, file, text, advice);
    }

    private static JsonNode json(JsonMapper mapper, String file, String text, String advice) {
        try {
            return mapper.readTree(text);
        } catch (JacksonException e) {
            TokenStreamLocation at = e.getLocation() == null ? TokenStreamLocation.NA : e.getLocation();
            String problem = e.getOriginalMessage().startsWith("Duplicate Object property")
                    ? "this key is given twice"
                    : "this is not valid JSON" + advice;
            throw new MissingInput(file, Math.max(0, at.getLineNr()), Math.max(0, at.getColumnNr()), problem);
        }
    }

    private void findLines(String text) {
        try (JsonParser parser = TEMPLATE_JSON.createParser(text)) {
            while (parser.nextToken() != null) {
                TokenStreamContext parent = parser.streamReadContext().getParent();
                if (parser.currentToken() == JsonToken.PROPERTY_NAME
                        && (parent.inRoot() || parent.getParent().inRoot())) {
                    noteLine(
                            (parent.inRoot() ? "" : parent.currentName() + ".") + parser.currentName(),
                            parser.currentTokenLocation().getLineNr());
                }
            }
        }
    }

    private JsonNode yaml(String text) {
        LoadSettings settings =
                LoadSettings.builder().setCodePointLimit(Integer.MAX_VALUE).build();
        try {
            JsonNode document = NullNode.instance;
            Iterator<Event> events = new Parse(settings).parseString(text).iterator();
            while (events.hasNext()) {
                if (events.next().getEventId() == Event.ID.DocumentStart) {
                    Event first = events.next();
                    SECTIONS.forEach(lines::remove);
                    JsonNode next = node(first, events, 0, "");
                    if (!document.isNull() && !next.isNull()) {
                        throw at(first.getStartMark(), "a template is one YAML document; split the file");
                    }
                    document = next.isNull() ? document : next;
                }
            }
            return document;
        } catch (MarkedYamlEngineException e) {
            String fix = text.lines().anyMatch(each -> each.startsWith("```"))
                    ? "remove the Markdown code fence and any text around it"
                    : "check the indentation, tabs, quotes and brackets";
            throw at(e.getProblemMark(), "this is not valid YAML; " + fix);
        } catch (ReaderException e) {
            List<String> before = text.substring(0, text.indexOf(e.getCodePoint()) + 1)
                    .lines()
                    .toList();
            throw new MissingInput(
                    file,
                    before.size(),
                    Iterables.getLast(before, "").length(),
                    "this is not valid YAML; remove the control character");
        } catch (YamlEngineException e) {
            throw at(Optional.empty(), "this is not valid YAML; check its directives");
        }
    }

    /** {@code name} is the key whose value this node is, or empty. */
    private JsonNode node(Event event, Iterator<Event> events, int depth, String name) {
        if (depth > DEPTH_MAX) {
            throw at(event.getStartMark(), "expected at most " + DEPTH_MAX + " levels of nesting");
        }
        if (event instanceof AliasEvent alias) {
            JsonNode known = anchors.get(alias.getAlias().getValue());
            if (known == null) {
                throw at(event.getStartMark(), "this alias has no anchor; quote a text that starts with '*'");
            }
            return known;
        }
        JsonNode node;
        if (event instanceof ScalarEvent scalar) {
            boolean isTyped = scalar.getTag()
                    .map(tag -> tag.matches("tag:yaml.org,2002:(bool|int|float|null)"))
                    .orElse(scalar.isPlain());
            String value = isTyped ? unquoted.apply(scalar.getValue()) : scalar.getValue();
            boolean isNull = isTyped && value.matches("|~|null|Null|NULL");
            node = tagged(isNull ? NullNode.instance : StringNode.valueOf(value), scalar.getTag());
        } else if (event.getEventId() == Event.ID.SequenceStart) {
            ArrayNode list = JSON.createArrayNode();
            for (Event next = events.next(); next.getEventId() != Event.ID.SequenceEnd; next = events.next()) {
                list.add(node(next, events, depth + 1, ""));
            }
            node = tagged(list, ((CollectionStartEvent) event).getTag());
        } else {
            node = tagged(mapping(events, depth, name), ((CollectionStartEvent) event).getTag());
        }
        ((NodeEvent) event).getAnchor().ifPresent(anchor -> anchors.put(anchor.getValue(), node));
        return node;
    }

    private JsonNode mapping(Iterator<Event> events, int depth, String name) {
        ObjectNode map = JSON.createObjectNode();
        for (Event next = events.next(); next.getEventId() != Event.ID.MappingEnd; next = events.next()) {
            JsonNode keyNode = node(next, events, depth + 1, "");
            String key = next instanceof ScalarEvent scalar && keyNode.isValueNode()
                    ? scalar.getValue()
                    : JsonFormat.text(keyNode);
            JsonNode value = node(events.next(), events, depth + 1, key);
            if (key.equals("<<")) {
                for (JsonNode merged : value.isArray() ? value : List.of(value)) {
                    merged.properties().forEach(each -> map.putIfAbsent(each.getKey(), each.getValue()));
                }
                continue;
            }
            map.set(key, value);
            if (depth <= 1) {
                next.getStartMark()
                        .ifPresent(mark -> noteLine(depth == 0 ? key : name + "." + key, mark.getLine() + 1));
            }
        }
        return map;
    }

    /** Expands a short tag such as {@code !Sub} to its long form. */
    private static JsonNode tagged(JsonNode node, Optional<String> tag) {
        if (tag.isEmpty() || !tag.get().matches("!\\w.*")) {
            return node;
        }
        String name = tag.get().substring(1);
        return JSON.createObjectNode().set(name.equals("Ref") || name.equals("Condition") ? name : "Fn::" + name, node);
    }

    private MissingInput at(Optional<Mark> mark, String message) {
        return mark.map(each -> new MissingInput(file, each.getLine() + 1, each.getColumn() + 1, message))
                .orElseGet(() -> new MissingInput(file, 0, 0, message));
    }
}
