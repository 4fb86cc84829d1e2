package dsqlsim.yaml;

import dsqlsim.text.Keywords;
import dsqlsim.text.Suggestion;
import dsqlsim.text.UserText;
import dsqlsim.yaml.ReadingPass.MistakeKind;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;

/** A cursor that reads a file. */
final class Reading extends Cursor {
    /** Top-level keys with this prefix are ignored. They hold anchors for merge keys. */
    private static final String EXTENSION = "x-";

    /** The error for an unknown field lists the valid ones if there are at most this many. */
    private static final int LISTED_MAX = 16;

    private final ReadingPass pass;
    /** Null at the root. */
    final Reading parent;

    final String name;
    final Optional<Node> node;
    private final Set<String> asked = new LinkedHashSet<>();
    /** The advice for unknown keys. */
    private final Map<String, String> advice = new HashMap<>(); // Looked up, never iterated.

    private String unknownNoun = "field";
    /** The alternatives, if none of them is given. An unknown field may be a misspelling of one. */
    private String missing = "";
    /** True if this value, or one inside it, could not be read. */
    private boolean refused;

    Reading(ReadingPass pass, Optional<Node> root) {
        this(pass, null, "", root);
    }

    private Reading(ReadingPass pass, Reading parent, String name, Optional<Node> node) {
        this.pass = pass;
        this.parent = parent;
        this.name = name;
        this.node = node;
    }

    @Override
    public Cursor field(String field, String meaning) {
        Reading found = find(field);
        if (!found.present()) {
            refuseIncomplete("'" + field + "' is missing");
        }
        return found;
    }

    @Override
    public Cursor optional(String field, String meaning) {
        Reading found = find(field);
        return parent == null && found.isNull() ? nothing(field) : found; // A section without entries.
    }

    @Override
    public boolean present() {
        return node.isPresent();
    }

    @Override
    public <T> T value(Shape<T> shape) {
        if (node.isEmpty()) {
            return shape.fallback();
        }
        if (!(node.get() instanceof ScalarNode scalar)) {
            refuseForm(shape.expected());
            return shape.fallback();
        }
        try {
            return shape.parse(scalar.getValue());
        } catch (IllegalArgumentException e) {
            if (shape.isReference()) {
                refuseReference(e.getMessage());
            } else {
                refuse(e.getMessage());
                noteMistake(e.getMessage(), MistakeKind.VALUE);
            }
            return shape.substitute(scalar.getValue());
        }
    }

    @Override
    public <T> T record(String noun, Function<Cursor, T> parser) {
        if (node.isPresent() && !(node.get() instanceof MappingNode) && !isNull()) {
            refuseForm("fields with values");
            return parser.apply(nothing(name));
        }
        unknownNoun = noun;
        T value = parser.apply(this);
        List<NodeTuple> unknown = entries().stream().filter(this::isUnknown).toList();
        unknown.forEach(this::refuseKey);
        if (unknown.isEmpty() && !missing.isEmpty()) {
            refuseIncomplete("expected one " + unknownNoun + ": " + missing);
        }
        return value;
    }

    @Override
    public <T> List<T> list(Function<Cursor, T> parser) {
        return elements(SequenceNode::getValue, parser);
    }

    @Override
    public <T> List<T> values(Function<Cursor, T> parser) {
        return elements(YamlTree::values, parser);
    }

    @Override
    public <T> List<T> entries(BiFunction<Cursor, Cursor, T> parser) {
        if (node.isPresent() && !(node.get() instanceof MappingNode) && !isNull()) {
            refuseForm("names with values");
        }
        List<T> values = new ArrayList<>();
        for (NodeTuple entry : entries()) {
            values.add(parser.apply(at(name, entry.getKeyNode()), at(pass.key(entry), entry.getValueNode())));
        }
        return values;
    }

    @Override
    public <T> T exactlyOne(String noun, Map<String, Alternative<T>> alternatives) {
        List<String> given = new ArrayList<>();
        for (String each : alternatives.keySet()) {
            if (find(each).present()) {
                given.add(each);
            }
        }
        if (given.isEmpty()) {
            unknownNoun = noun;
            missing = String.join(", ", alternatives.keySet());
            markRefused();
            Map.Entry<String, Alternative<T>> first =
                    alternatives.entrySet().iterator().next();
            return first.getValue().parser().apply(nothing(first.getKey()));
        }
        if (given.size() > 1) {
            find(given.get(1))
                    .refuse("expected one " + noun + ", not both '" + given.get(0) + "' and '" + given.get(1) + "'");
        }
        return alternatives.get(given.get(0)).parser().apply(find(given.get(0)));
    }

    @Override
    public <T> T byForm(
            String expected, Function<Cursor, T> scalar, Function<Cursor, T> list, Function<Cursor, T> mapping) {
        Function<Cursor, T> parser = node.isEmpty()
                ? null
                : node.get() instanceof ScalarNode ? scalar : node.get() instanceof SequenceNode ? list : mapping;
        if (isNull() && mapping != null) {
            return mapping.apply(this);
        }
        if (parser != null) {
            return parser.apply(this);
        }
        node.ifPresent(each -> refuseForm(expected));
        Function<Cursor, T> any = scalar != null ? scalar : mapping != null ? mapping : list;
        return any.apply(nothing(name));
    }

    @Override
    public void reject(String problem) {
        boolean inRecord = parent != null && parent.parent != null && !parent.asked.isEmpty();
        if (!refused && !(inRecord && parent.refused) && !pass.isIncomplete()) {
            report(problem);
        }
    }

    @Override
    public void rejectAt(int offset, String problem) {
        if (node.isPresent() && !pass.isIncomplete()) {
            pass.addAt(node.get(), offset, withSubject(problem));
        }
        markRefused();
    }

    @Override
    public void refuse(String problem) {
        report(problem);
        markRefused();
    }

    @Override
    public void refuseReference(String problem) {
        if (!refused && !pass.isIncomplete()) {
            report(problem);
            noteMistake(problem, MistakeKind.VALUE);
        }
        markRefused();
    }

    @Override
    public boolean refused() {
        return refused;
    }

    @Override
    public void adviseOn(Collection<String> keys, String text) {
        keys.forEach(each -> advice.put(plain(each), text));
    }

    @Override
    public void markIncomplete() {
        pass.markIncomplete();
    }

    @Override
    void markDefault() {
        node.ifPresent(pass.defaults::add);
    }

    @Override
    public List<String> peek(String... path) {
        Stream<Node> found = node.stream();
        for (String key : path) {
            found = found.flatMap(
                            each -> each instanceof SequenceNode list ? list.getValue().stream() : Stream.of(each))
                    .flatMap(each -> each instanceof MappingNode map ? map.getValue().stream() : Stream.empty())
                    .filter(entry -> pass.key(entry).equals(key))
                    .map(NodeTuple::getValueNode);
        }
        return found.flatMap(each -> each instanceof ScalarNode scalar ? Stream.of(scalar.getValue()) : Stream.empty())
                .toList();
    }

    @Override
    public int line() {
        return node.flatMap(Node::getStartMark).map(mark -> mark.getLine() + 1).orElse(0);
    }

    private void refuseForm(String expected) {
        String problem = "expected " + expected + ", not a " + form(node.orElseThrow());
        if (node.get() instanceof MappingNode mapping && !mapping.getValue().isEmpty()) {
            String hint = advice.get(plain(YamlTree.key(mapping.getValue().get(0))));
            problem += hint == null ? "" : "; " + hint;
        }
        refuse(problem);
        noteMistake(problem, MistakeKind.FORM);
    }

    private void refuseIncomplete(String problem) {
        refuse(problem);
        noteMistake(problem, MistakeKind.VALUE);
    }

    /** Asks for a correction of the problem that was just reported, unless it has advice of its own. */
    private void noteMistake(String problem, MistakeKind kind) {
        if (present() && !problem.contains("; ")) {
            pass.noteMistake(this, withSubject(problem), kind);
        }
    }

    /** Nothing is reported where the file has nothing: the absence itself was reported, or is allowed. */
    private void report(String problem) {
        node.ifPresent(each -> pass.add(each, withSubject(problem)));
    }

    private String withSubject(String problem) {
        return name.isEmpty() ? problem : name + ": " + problem;
    }

    private void markRefused() {
        for (Reading each = this; each != null && each.present(); each = each.parent) {
            each.refused = true;
        }
    }

    private boolean isUnknown(NodeTuple entry) {
        String key = pass.key(entry);
        return !asked.contains(key) && !(parent == null && key.startsWith(EXTENSION));
    }

    private void refuseKey(NodeTuple entry) {
        String key = pass.key(entry);
        Optional<String> near = advice.containsKey(plain(key)) ? Optional.empty() : Suggestion.nearest(key, asked);
        String hint = Suggestion.of(key, near.stream().toList());
        if (advice.containsKey(plain(key))) {
            hint = "; " + advice.get(plain(key));
        } else if (key.matches("[^:= ]+[:=].+")) {
            hint = "; write 'name: value', with a space after the colon";
        }
        // A dotted key may be an exact path, which is better than a similar key.
        boolean explained = !hint.isEmpty() && !(near.isPresent() && key.contains("."));
        if (hint.isEmpty() && !missing.isEmpty()) {
            hint = "; expected one of " + missing;
        } else if (hint.isEmpty() && unknownNoun.equals("field") && !asked.isEmpty() && asked.size() <= LISTED_MAX) {
            hint = "; expected one of " + String.join(", ", asked);
        }
        // A misspelled key is a field, unless it was meant to choose a kind. The key 'arrivals' is no "kind of
        // arrivals".
        List<String> kinds = List.of(missing.split(", ", -1));
        boolean isField = !missing.isEmpty()
                && near.isPresent()
                && (!kinds.contains(near.get()) || unknownNoun.endsWith(" " + near.get()));
        String problem = "unknown " + (isField ? "field" : unknownNoun) + " " + UserText.quoted(key);
        pass.addUnknownKey(
                entry.getKeyNode(),
                problem + hint,
                near.filter(field -> !find(field).present()));
        if (!explained) {
            pass.noteMistake(at(key, entry.getValueNode()), problem, MistakeKind.KEY);
        }
        markRefused();
    }

    /** Advice applies to a key in any naming style, such as {@code max-lifetime} and {@code maxLifetime}. */
    private static String plain(String key) {
        return Keywords.fold(key).replace("-", "").replace("_", "");
    }

    private <T> List<T> elements(Function<SequenceNode, List<Node>> nodes, Function<Cursor, T> parser) {
        if (node.isPresent() && !(node.get() instanceof SequenceNode) && !isNull()) {
            refuseForm("a list");
        }
        List<T> elements = new ArrayList<>();
        if (node.isPresent() && node.get() instanceof SequenceNode sequence) {
            nodes.apply(sequence).forEach(element -> elements.add(parser.apply(at(name, element))));
        }
        return elements;
    }

    private boolean isNull() {
        return node.isPresent() && YamlTree.isNull(node.get());
    }

    private Reading find(String field) {
        asked.add(field);
        for (NodeTuple entry : entries()) {
            if (pass.key(entry).equals(field)) {
                return at(field, entry.getValueNode());
            }
        }
        return nothing(field);
    }

    private Reading at(String child, Node childNode) {
        return new Reading(pass, this, child, Optional.of(childNode));
    }

    private Reading nothing(String child) {
        return new Reading(pass, this, child, Optional.empty());
    }

    private List<NodeTuple> entries() {
        return node.isPresent() && node.get() instanceof MappingNode mapping ? mapping.getValue() : List.of();
    }

    private static String form(Node node) {
        return node instanceof ScalarNode ? "single value" : node instanceof SequenceNode ? "list" : "mapping";
    }
}
