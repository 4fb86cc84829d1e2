package dsqlsim.serve.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** Writes and reads PostgreSQL's text form of one-dimensional arrays. Only written arrays may have nulls. */
public final class TextArrays {
    private TextArrays() {}

    public static String write(Iterable<?> values) {
        StringJoiner all = new StringJoiner(",", "{", "}");
        for (Object value : values) {
            all.add(
                    value == null
                            ? "NULL"
                            : '"' + value.toString().replace("\\", "\\\\").replace("\"", "\\\"") + '"');
        }
        return all.toString();
    }

    static List<String> read(String text) {
        List<String> values = new ArrayList<>(2);
        StringBuilder value = new StringBuilder();
        boolean quoted = false;
        for (int i = 1; text.length() > 2 && i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\\') {
                value.append(text.charAt(++i));
            } else if (c == '"') {
                quoted = !quoted;
            } else if (!quoted && (c == ',' || c == '}')) {
                values.add(value.toString());
                value.setLength(0);
            } else {
                value.append(c);
            }
        }
        return values;
    }
}
