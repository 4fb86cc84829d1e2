package dsqlsim.yaml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/** The state that all cursors of one pass over a document share: its problems and its misspelled keys. */
final class ReadingPass {
    /** An unknown key, a value of the wrong shape, or a wrong or incomplete value of a valid shape. */
    enum MistakeKind {
        KEY,
        FORM,
        VALUE
    }

    /** A problem that may have a correction. {@code finding} is the part of its message that the correction follows. */
    record InputMistake(Problem problem, Reading at, String finding, MistakeKind kind) {}

    final List<InputMistake> mistakes = new ArrayList<>();
    /** The scalars that equal their default. */
    final Set<Node> defaults = new LinkedHashSet<>();

    private final Set<Node> flawed = new LinkedHashSet<>();
    private boolean suppresses = true;
    private final String file;
    private final List<Problem> problems = new ArrayList<>();
    private final Set<Problem> unknownKeys = new TreeSet<>();
    private final Map<Node, String> suggested = new LinkedHashMap<>();
    private final Map<Node, String> corrections;
    private boolean incomplete;

    ReadingPass(String file) {
        this(file, new LinkedHashMap<>());
    }

    private ReadingPass(String file, Map<Node, String> corrections) {
        this.file = file;
        this.corrections = corrections;
    }

    /** A problem at a node. A node that an override supplied is reported under the override's label. */
    static Problem locate(String file, Node node, String message) {
        Optional<Mark> mark = node.getStartMark();
        if (mark.isEmpty() || !mark.get().getName().equals(file)) {
            return new Problem(mark.map(Mark::getName).orElse(file), 0, 0, message);
        }
        return new Problem(file, mark.get().getLine() + 1, mark.get().getColumn() + 1, message);
    }

    void add(Node node, String message) {
        flawed.add(node);
        problems.add(locate(file, node, message));
    }

    /** Marks the latest problem as one that may have a correction. */
    void noteMistake(Reading at, String finding, MistakeKind kind) {
        mistakes.add(new InputMistake(problems.get(problems.size() - 1), at, finding, kind));
    }

    /** Reads a tree again, and returns the nodes that have a problem. Unreadable definitions suppress none of them. */
    @SuppressWarnings("ReturnValueIgnored")
    Set<Node> flawedNodes(Optional<Node> root, Function<Cursor, ?> parser) {
        ReadingPass again = withCorrectedKeys();
        again.suppresses = false;
        parser.apply(new Reading(again, root));
        return again.flawed;
    }

    /** Adds the right form to each problem for which one is found. */
    void correct(Corrections search) {
        Map<Problem, Problem> corrected = new TreeMap<>();
        for (InputMistake each : mistakes) {
            Problem old = each.problem;
            String form = search.of(each);
            if (!form.isEmpty()) {
                corrected.put(old, new Problem(old.file(), old.line(), old.column(), each.finding + form));
            }
        }
        problems.replaceAll(each -> corrected.getOrDefault(each, each));
    }

    /** Records a problem at a character of a scalar, if the scalar is on one line. */
    void addAt(Node node, int offset, String message) {
        flawed.add(node);
        Problem whole = locate(file, node, message);
        Optional<Mark> end = node.getEndMark().filter(mark -> mark.getLine() + 1 == whole.line());
        if (end.isPresent() && node instanceof ScalarNode scalar) {
            int start = end.get().getColumn() + 1 - scalar.getValue().length() - (scalar.isPlain() ? 0 : 1);
            problems.add(new Problem(whole.file(), whole.line(), start + offset, message));
        } else {
            problems.add(whole);
        }
    }

    /** Records an unknown key, and the absent field that it probably means. */
    void addUnknownKey(Node key, String message, Optional<String> meant) {
        add(key, message);
        unknownKeys.add(locate(file, key, message));
        meant.ifPresent(field -> suggested.put(key, field));
    }

    /** The key of an entry, corrected in the second pass. */
    String key(NodeTuple entry) {
        return corrections.getOrDefault(entry.getKeyNode(), YamlTree.key(entry));
    }

    boolean hasMisspelledKeys() {
        return !suggested.isEmpty();
    }

    /** The state for a second pass that reads each misspelled key as its suggestion. */
    ReadingPass withCorrectedKeys() {
        return new ReadingPass(file, suggested);
    }

    /** Keeps the unknown keys, and the problems that the second pass found too. */
    void keepConfirmedBy(ReadingPass second) {
        Set<Problem> confirmed = new TreeSet<>(second.problems);
        confirmed.addAll(unknownKeys);
        problems.retainAll(confirmed);
    }

    /** Notes that definitions on which the rest of the document depends could not be read. */
    void markIncomplete() {
        incomplete = true;
    }

    /** The second condition guarantees that a document whose problems are suppressed is still refused. */
    boolean isIncomplete() {
        return suppresses && incomplete && !problems.isEmpty();
    }

    List<Problem> problems() {
        return problems;
    }
}
