package dsqlsim.history;

import dsqlsim.files.JsonFormat;
import dsqlsim.history.History.MalformedHistoryException;
import dsqlsim.history.History.Txn;
import dsqlsim.text.Keywords;
import dsqlsim.text.Suggestion;
import dsqlsim.text.UserText;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import java.io.IOException;
import java.io.Reader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads the project's JSON format: a history, a list of them, {@code {"histories": [...]}}, or several of these one after another.
 * The text is streamed, so only one transaction at a time is held as a JSON tree.
 */
final class JsonHistories {
    static final JsonMapper JSON = JsonFormat.mapper()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .enable(JsonReadFeature.ALLOW_NON_NUMERIC_NUMBERS, JsonReadFeature.ALLOW_TRAILING_COMMA)
            .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    private static final List<String> KEYS = List.of("histories", "name", "init", "txns");
    private static final int WARNINGS_MAX = 20;

    private final JsonParser json;
    private final Consumer<String> warnings;
    private final List<History> histories = new ArrayList<>();
    private final Set<String> warned = new HashSet<>(); // Looked up, never iterated.

    private JsonHistories(JsonParser json, Consumer<String> warnings) {
        this.json = json;
        this.warnings = warnings;
    }

    static List<History> read(Reader text, Consumer<String> warnings) throws IOException, MalformedHistoryException {
        JsonParser json = JSON.createParser(text);
        try (json) {
            return new JsonHistories(json, warnings).all();
        } catch (JacksonIOException e) {
            throw e.getCause();
        } catch (StreamConstraintsException e) {
            throw new MalformedHistoryException(
                    position(json.currentTokenLocation()),
                    e.getOriginalMessage().replaceFirst(", from `.*`", ""));
        } catch (JacksonException e) {
            String problem = e.getOriginalMessage()
                    .replaceFirst("(?s) \\((start marker|for \\w+ starting).*|: enable .*", "")
                    .replaceFirst("(?s)^Duplicate Object property \"(.*)\"", "Duplicate field '$1'");
            throw new MalformedHistoryException(position(e.getLocation()), "not JSON: " + problem);
        } catch (NumberFormatException e) {
            throw new MalformedHistoryException("1:1", "not JSON: " + e.getMessage());
        }
    }

    private List<History> all() throws MalformedHistoryException {
        boolean listed = false;
        while (json.nextToken() != null) {
            listed |= json.currentToken() == JsonToken.START_ARRAY ? list() : object(true);
        }
        if (histories.isEmpty()) {
            throw new MalformedHistoryException("1:1", "the file contains no history");
        }
        List<History> named = new ArrayList<>();
        for (History each : histories) {
            String usual = listed || histories.size() > 1 ? "history-" + (named.size() + 1) : "history";
            named.add(each.name() == null ? new History(usual, each.init(), each.txns()) : each);
        }
        return named;
    }

    private boolean list() throws MalformedHistoryException {
        require(JsonToken.START_ARRAY, "a list of histories");
        while (json.nextToken() != JsonToken.END_ARRAY) {
            object(false);
        }
        return true;
    }

    /** Reads a history or, at the top level, an object that holds a list of them. Returns true for the latter. */
    private boolean object(boolean top) throws MalformedHistoryException {
        require(JsonToken.START_OBJECT, "a history with 'txns', a list");
        String start = here();
        HistoryValues values = new HistoryValues();
        Map<String, String> init = new LinkedHashMap<>();
        Set<String> given = new HashSet<>(); // Looked up, never iterated.
        List<Txn> txns = null;
        String name = null;
        String unknown = "";
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String where = here();
            String key = Keywords.match(json.currentName(), KEYS).orElse(json.currentName());
            if (!given.add(key)) {
                throw new MalformedHistoryException(where, "'" + key + "' is given twice");
            }
            json.nextToken();
            if (key.equals("histories") && top) {
                list();
            } else if (key.equals("txns")) {
                txns = transactions(values);
            } else if (key.equals("init")) {
                init(init, values);
            } else if (key.equals("name")) {
                name = json.currentToken() == JsonToken.VALUE_NULL ? null : UserText.printable(tree().asString(""));
            } else {
                unknown = unknown.isEmpty() ? "; found the unknown key " + UserText.quoted(key) : unknown;
                skip(where, key);
            }
        }
        boolean container = top && given.contains("histories");
        if (txns == null && !container) {
            throw new MalformedHistoryException(start, "expected a history with 'txns', a list" + unknown);
        }
        if (container && txns == null && given.contains("init")) {
            throw new MalformedHistoryException(start, "'init' belongs inside each history, not beside 'histories'");
        }
        if (txns != null) {
            values.requireOneKind();
            histories.add(new History(name, init, txns));
        }
        return container;
    }

    /** Other tools annotate histories, so an unknown key is an error only if it looks like a misspelled known one. */
    private void skip(String where, String key) throws MalformedHistoryException {
        boolean structure = json.currentToken().isStructStart();
        String meant = Keywords.fold(key).startsWith("init") ? "; did you mean 'init'?" : Suggestion.of(key, KEYS);
        if (structure && !meant.isEmpty()) {
            throw new MalformedHistoryException(where, "unknown key " + UserText.quoted(key) + meant);
        }
        ignore(where, key);
        json.skipChildren();
    }

    private void ignore(String where, String key) {
        if (warned.size() < WARNINGS_MAX && warned.add(key)) {
            Warning warning = new Warning(WarningKind.UNUSED_INPUT, "ignoring the unknown key " + UserText.quoted(key));
            warnings.accept(where + ": " + warning.line());
        }
    }

    private void init(Map<String, String> init, HistoryValues values) throws MalformedHistoryException {
        if (json.currentToken() == JsonToken.VALUE_NULL) {
            return;
        }
        require(JsonToken.START_OBJECT, "'init' as an object that maps keys to their initial values");
        while (json.nextToken() != JsonToken.END_OBJECT) {
            String key = json.currentName();
            String where = here() + ": init." + key;
            json.nextToken();
            JsonNode node = tree();
            if (node.isArray() && !node.isEmpty()) {
                throw new MalformedHistoryException(where, "a list must start empty");
            }
            String value = node.isArray() ? null : JsonTransaction.value(node, () -> where);
            values.note(value, true, () -> where);
            init.put(key, value);
        }
    }

    private List<Txn> transactions(HistoryValues values) throws MalformedHistoryException {
        require(JsonToken.START_ARRAY, "a history with 'txns', a list");
        List<Txn> txns = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            String where = here() + ": txns[" + txns.size() + "]";
            require(JsonToken.START_OBJECT, "a transaction as an object with 'ops'");
            JsonTransaction transaction = new JsonTransaction(tree(), where, values);
            txns.add(transaction.read("T" + (txns.size() + 1)));
            transaction.ignoredKeys().forEach(key -> ignore(where, key));
        }
        return txns;
    }

    private JsonNode tree() {
        return json.readValueAsTree();
    }

    private void require(JsonToken token, String expected) throws MalformedHistoryException {
        if (json.currentToken() != token) {
            throw new MalformedHistoryException(here(), "expected " + expected);
        }
    }

    private String here() {
        return position(json.currentTokenLocation());
    }

    private static String position(TokenStreamLocation location) {
        return location == null ? "1:1" : location.getLineNr() + ":" + location.getColumnNr();
    }
}
