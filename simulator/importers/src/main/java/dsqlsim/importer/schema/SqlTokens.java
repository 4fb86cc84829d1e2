package dsqlsim.importer.schema;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Ascii;
import dsqlsim.sql.SqlLexer;
import dsqlsim.sql.SqlToken;
import dsqlsim.sql.SqlToken.TokenType;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * A cursor over the tokens of a statement. Unquoted words are in lower case. Quoted names keep their quotes, and every kind of string
 * is a standard literal. A variable with its colon is one token, and so is {@code ::}.
 */
public final class SqlTokens {
    /** PostgreSQL truncates longer names. */
    static final int NAME_BYTES_MAX = 63;

    private final List<String> tokens;
    private int at;

    private SqlTokens(List<String> tokens) {
        this.tokens = tokens;
    }

    public static SqlTokens of(String text) {
        return new SqlTokens(lex(text).stream().map(SqlToken::value).toList());
    }

    /** Returns the tokens with their positions. Each value has the form that this class describes. */
    static List<SqlToken> lex(String text) {
        List<SqlToken> tokens = new ArrayList<>();
        SqlLexer lexer = new SqlLexer(text);
        for (SqlToken token = lexer.next(); token != null; token = lexer.next()) {
            SqlToken last = tokens.isEmpty() ? null : tokens.get(tokens.size() - 1);
            if (last != null && last.to() == token.from() && continues(last, token)) {
                String joined = text.substring(last.from(), token.to());
                tokens.set(tokens.size() - 1, new SqlToken(TokenType.SYMBOL, joined, last.from(), token.to()));
            } else {
                tokens.add(new SqlToken(token.type(), written(token), token.from(), token.to()));
            }
        }
        return tokens;
    }

    private static boolean continues(SqlToken last, SqlToken next) {
        boolean word = next.type() == TokenType.WORD;
        return last.is(":")
                && (next.is(":") || (word && !Character.isDigit(next.value().charAt(0))));
    }

    private static String written(SqlToken token) {
        return switch (token.type()) {
            case STRING -> "'" + token.value().replace("'", "''") + "'";
            case QUOTED_NAME -> '"' + token.value().replace("\"", "\"\"") + '"';
            case WORD, SYMBOL -> token.value();
        };
    }

    public static boolean isString(String token) {
        return token.startsWith("'");
    }

    /** Returns the text of a string token. */
    static String content(String string) {
        return string.substring(1, string.length() - 1).replace("''", "'");
    }

    /** Returns a name as PostgreSQL compares it: in lower case unless it is quoted, and truncated. */
    public static String identifier(String written) {
        return truncated(
                written.length() > 1 && written.startsWith("\"")
                        ? written.substring(1, written.length() - 1).replace("\"\"", "\"")
                        : Ascii.toLowerCase(written),
                NAME_BYTES_MAX);
    }

    static String truncated(String name, int bytesMax) {
        String rest = name.substring(0, Math.min(name.length(), bytesMax + 1));
        while (rest.getBytes(UTF_8).length > bytesMax) {
            rest = rest.substring(0, rest.offsetByCodePoints(rest.length(), -1));
        }
        return rest;
    }

    public List<String> rest() {
        return tokens.subList(at, tokens.size());
    }

    /** Returns an independent cursor at the same position. */
    public SqlTokens copy() {
        return new SqlTokens(rest());
    }

    public boolean atEnd() {
        return at == tokens.size();
    }

    public String peek() {
        return atEnd() ? "" : tokens.get(at);
    }

    public String next() {
        if (atEnd()) {
            throw new UnsupportedSql("the statement ends unexpectedly", "check its syntax");
        }
        return tokens.get(at++);
    }

    /** Consumes a phrase of space-separated tokens if it comes next. */
    public boolean accept(String phrase) {
        if (!phrase.startsWith(peek())) {
            return false;
        }
        List<String> words = List.of(phrase.split(" ", -1));
        boolean found =
                rest().size() >= words.size() && rest().subList(0, words.size()).equals(words);
        at += found ? words.size() : 0;
        return found;
    }

    public boolean acceptAny(List<String> phrases) {
        return phrases.stream().anyMatch(this::accept);
    }

    public void expect(String phrase) {
        if (!accept(phrase)) {
            throw new UnsupportedSql(
                    "expected '" + phrase + "' but found '" + SqlLiterals.hidden(peek()) + "'", "check the syntax");
        }
    }

    /** Consumes all tokens up to and including a phrase outside parentheses. Returns false if there is none. */
    boolean skipPast(String phrase) {
        while (!atEnd()) {
            if (accept(phrase)) {
                return true;
            }
            skip();
        }
        return false;
    }

    /** Consumes all tokens up to and including a word outside parentheses, and returns those before it. */
    public SqlTokens until(String word) {
        int from = at;
        return new SqlTokens(tokens.subList(from, skipPast(word) ? at - 1 : at));
    }

    /** Consumes an expression up to the end or one of some words outside parentheses, and returns it. */
    SqlTokens expressionBefore(Set<String> words) {
        int from = at;
        while (!atEnd() && (at == from || !words.contains(peek()))) {
            skip();
        }
        return new SqlTokens(tokens.subList(from, at));
    }

    /** Returns true if a phrase occurs in the remaining tokens. */
    public boolean contains(String phrase) {
        return Collections.indexOfSubList(rest(), List.of(phrase.split(" ", -1))) >= 0;
    }

    public boolean containsAny(List<String> phrases) {
        return phrases.stream().anyMatch(this::contains);
    }

    /** Consumes one identifier. */
    public String name() {
        String token = next();
        char first = token.charAt(0);
        if (first != '"' && first != '_' && first < 0x80 && !Character.isLetter(first)) {
            throw new UnsupportedSql("expected a name but found " + SqlLiterals.hidden(token), "check the syntax");
        }
        return identifier(token);
    }

    /** Consumes a name with its optional schema and database. */
    public QualifiedName qualifiedName() {
        QualifiedName name = new QualifiedName(null, name());
        while (accept(".")) {
            name = new QualifiedName(name.name(), name());
        }
        return name;
    }

    /** Consumes a list in parentheses, and returns its elements. */
    public List<SqlTokens> group() {
        expect("(");
        int from = at;
        for (int depth = 1; depth > 0; ) {
            depth += nesting(next());
        }
        return new SqlTokens(tokens.subList(from, at - 1)).elements();
    }

    /** Consumes all remaining tokens, and splits them at commas outside parentheses. */
    List<SqlTokens> elements() {
        return split(",");
    }

    /** Consumes all remaining tokens, and splits them at a separator outside parentheses. */
    public List<SqlTokens> split(String separator) {
        List<SqlTokens> elements = new ArrayList<>();
        int from = at;
        for (int depth = 0; !atEnd(); ) {
            String token = next();
            depth += nesting(token);
            if (depth == 0 && token.equals(separator)) {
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
        return group().stream().map(SqlTokens::name).toList();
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
