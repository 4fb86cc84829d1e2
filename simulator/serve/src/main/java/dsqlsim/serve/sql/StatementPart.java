package dsqlsim.serve.sql;

import dsqlsim.sql.internal.SqlToken;
import dsqlsim.sql.internal.SqlToken.TokenType;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The parts of a statement that a rule can match. Each is a text of normalized tokens. */
enum StatementPart {
    STATEMENT,
    /** The statement with its quoted names unquoted. Only statements on settings, roles and privileges have this part. */
    NAMES,
    /** A CREATE statement without the contents of its parentheses. */
    OUTLINE,
    /** The outline of each action of ALTER TABLE. */
    ACTION,
    /** The outline of each key of CREATE INDEX. */
    KEY,
    /** The body of a PL/pgSQL routine or DO block, with short strings in lower case. */
    PLPGSQL,
    /** The same for a body in PL/pgSQL or SQL. */
    BODY;

    private static final Pattern ALTER_TABLE =
            Pattern.compile("^alter table (async )?(if exists )?(only )?\\S+ (\\. \\S+ )*(\\* )?");
    private static final Pattern CREATE_INDEX = Pattern.compile("^create( unique)? index [^(]*\\( ");
    private static final Pattern PLAIN_NAME = Pattern.compile("\\w{1,63}");

    /** Returns the occurrences of this part in a statement. */
    List<String> of(SqlStatement statement) {
        String text = statement.normalized();
        return switch (this) {
            case STATEMENT -> List.of(text);
            case NAMES ->
                List.of("set", "reset", "alter", "grant", "revoke").contains(statement.word(0))
                        ? List.of(spelled(statement.tokens()))
                        : List.of();
            case OUTLINE -> text.startsWith("create ") ? List.of(String.join(", ", items(text, 0))) : List.of();
            case ACTION -> itemsAfter(ALTER_TABLE, text);
            case KEY -> itemsAfter(CREATE_INDEX, text);
            case PLPGSQL -> body(statement, "plpgsql");
            case BODY -> {
                List<String> plpgsql = body(statement, "plpgsql");
                yield plpgsql.isEmpty() ? body(statement, "sql") : plpgsql;
            }
        };
    }

    private static List<String> body(SqlStatement statement, String language) {
        SqlToken body = RoutineBodies.codeOf(statement, language);
        return body == null ? List.of() : List.of(spelled(RoutineBodies.tokens(body.value())));
    }

    private static String spelled(List<SqlToken> tokens) {
        StringBuilder text = new StringBuilder();
        for (SqlToken token : tokens) {
            boolean plain = PLAIN_NAME.matcher(token.value()).matches();
            String value = plain ? token.value().toLowerCase(Locale.ROOT) : token.normalized();
            text.append(plain && token.type() == TokenType.STRING ? "'" + value + "'" : value)
                    .append(' ');
        }
        return text.toString();
    }

    private static List<String> itemsAfter(Pattern start, String text) {
        Matcher match = start.matcher(text);
        return match.lookingAt() ? items(text, match.end()) : List.of();
    }

    /** Splits a list at its commas and empties its parentheses. The list ends with the text or its enclosing parenthesis. */
    private static List<String> items(String text, int from) {
        List<String> items = new ArrayList<>();
        StringBuilder item = new StringBuilder();
        int depth = 0;
        for (int at = from; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c == ')' && --depth < 0) {
                break;
            }
            if (c == ',' && depth == 0) {
                items.add(item.toString());
                item.setLength(0);
                at++;
            } else if (depth == 0) {
                item.append(c == '(' ? "( " : String.valueOf(c));
            }
            if (c == '(') {
                depth++;
            }
        }
        items.add(item.toString());
        return items;
    }
}
