package dsqlsim.pgbench;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A cursor over the tokens of a statement. Unquoted words are in lower case; quoted names and strings keep their quotes. */
final class SqlTokens {
    static final Pattern TOKEN =
            Pattern.compile("(?:'[^']*+')++|(?:\"[^\"]*+\")++|::|:?[\\p{L}_][\\p{L}\\p{N}_$]*+|\\d++(?:\\.\\d++)?|\\S");

    private final List<String> tokens;
    private int at;

    private SqlTokens(List<String> tokens) {
        this.tokens = tokens;
    }

    static SqlTokens of(String text) {
        List<String> tokens = new ArrayList<>();
        Matcher matcher = TOKEN.matcher(text);
        while (matcher.find()) {
            String token = matcher.group();
            tokens.add("'\":".indexOf(token.charAt(0)) >= 0 ? token : token.toLowerCase(Locale.ROOT));
        }
        return new SqlTokens(tokens);
    }

    /** Returns a name as PostgreSQL compares it: lower case, unless it is quoted. */
    static String identifier(String written) {
        return written.length() > 1 && written.startsWith("\"")
                ? written.substring(1, written.length() - 1)
                : written.toLowerCase(Locale.ROOT);
    }

    /** Returns a table's name, without the schema {@code public}. The schema may be null. */
    static String tableName(String schema, String name) {
        return (schema == null || identifier(schema).equals("public") ? "" : identifier(schema) + ".")
                + identifier(name);
    }

    List<String> rest() {
        return tokens.subList(at, tokens.size());
    }

    boolean atEnd() {
        return at == tokens.size();
    }

    String peek() {
        return atEnd() ? "" : tokens.get(at);
    }

    String next() {
        if (atEnd()) {
            throw new UnsupportedSql("the statement ends unexpectedly", "check its syntax");
        }
        return tokens.get(at++);
    }

    /** Consumes a phrase of space-separated tokens if it comes next. */
    boolean accept(String phrase) {
        List<String> words = List.of(phrase.split(" ", -1));
        boolean found =
                rest().size() >= words.size() && rest().subList(0, words.size()).equals(words);
        at += found ? words.size() : 0;
        return found;
    }

    boolean acceptAny(List<String> phrases) {
        return phrases.stream().anyMatch(this::accept);
    }

    void expect(String phrase) {
        if (!accept(phrase)) {
            throw new UnsupportedSql("expected '" + phrase + "' but found '" + peek() + "'", "check the syntax");
        }
    }

    /** Returns true if a phrase occurs in the remaining tokens. */
    boolean contains(String phrase) {
        return Collections.indexOfSubList(rest(), List.of(phrase.split(" ", -1))) >= 0;
    }

    String table() {
        String first = next();
        return accept(".") ? tableName(first, next()) : tableName(null, first);
    }

    /** Consumes a list in parentheses, and returns its elements. */
    List<SqlTokens> group() {
        expect("(");
        int from = at;
        for (int depth = 1; depth > 0; ) {
            depth += nesting(next());
        }
        return new SqlTokens(tokens.subList(from, at - 1)).elements();
    }

    /** Consumes all remaining tokens, and splits them at commas outside parentheses. */
    List<SqlTokens> elements() {
        List<SqlTokens> elements = new ArrayList<>();
        int from = at;
        for (int depth = 0; !atEnd(); ) {
            String token = next();
            depth += nesting(token);
            if (depth == 0 && token.equals(",")) {
                elements.add(new SqlTokens(tokens.subList(from, at - 1)));
                from = at;
            }
        }
        if (from < at) {
            elements.add(new SqlTokens(tokens.subList(from, at)));
        }
        return elements;
    }

    List<String> columnList() {
        return group().stream().map(each -> identifier(each.next())).toList();
    }

    /** Consumes one token, or one whole list in parentheses. */
    void skip() {
        if (peek().equals("(")) {
            group();
        } else {
            next();
        }
    }

    private static int nesting(String token) {
        return switch (token) {
            case "(", "[" -> 1;
            case ")", "]" -> -1;
            default -> 0;
        };
    }
}
