package dsqlsim.sql;

import com.google.common.base.Ascii;
import dsqlsim.sql.SqlToken.TokenType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The tokens of one statement.
 *
 * @param source the text that it was split from
 * @param from the offset of its first character in the source, including white space and comments
 * @param to the offset after its last character
 * @param normalized the {@linkplain SqlToken#normalized tokens}, each followed by one space
 */
public record SqlText(String source, int from, int to, List<SqlToken> tokens, String normalized) {
    private static final Pattern REMOVES_OFFENDERS =
            Pattern.compile("(?s)rollback |abort |drop (?!function |procedure |trigger |role |user )"
                    + "|alter (table|sequence) .* (drop (?!not null |default )|type |cache )");

    /** The built-in names in rules that are not keywords. Quotes do not change their meaning. */
    private static final Pattern BUILT_IN = Pattern.compile("pg_\\w+|\\w+_ts(vector|query)|ts_\\w+|regconfig|refcursor"
            + "|sys|wait_for_job|dsql(_audit)?|(small|big)?serial[248]?|int[248]|box|circle|line|lseg|path|polygon|pglz|lz4"
            + "|btree(_index)?|bernoulli|ctid|money|(int[48]|num|ts|tstz|date)range");

    /** The text search configurations that PostgreSQL has besides {@code simple}. */
    private static final Set<String> LANGUAGES = Set.of(
            ("arabic armenian basque catalan danish dutch english finnish french german greek hindi hungarian indonesian"
                            + " irish italian lithuanian nepali norwegian portuguese romanian russian serbian spanish"
                            + " swedish tamil turkish yiddish")
                    .split(" ", -1));

    private static final Pattern CONFIGURATION = Pattern.compile("(?i) *(?:\"?pg_catalog\"?\\.)?\"?([a-z]{5,10})\"? *");
    private static final Pattern DSQL_SETTING = Pattern.compile("(dsql|dsql_audit)\\.(\\w+)");
    /** The words that can stand before the name of a setting. */
    private static final Set<String> SETTING_PREFIX = Set.of("alter", "system", "set", "reset", "local", "session");

    private static final Set<String> DDL =
            Set.of("create", "drop", "comment", "grant", "revoke", "truncate", "refresh");
    private static final Set<String> WRITES = Set.of("insert", "update", "delete", "merge");
    /** Deeper wrappers are not opened, which bounds the work for a statement. */
    private static final int NESTING_MAX = 32;

    private static SqlText of(String source, int from, int to, List<SqlToken> tokens) {
        StringBuilder normalized = new StringBuilder(tokens.isEmpty() ? " " : "");
        // The open parentheses, each as the token before it.
        List<String> calls = new ArrayList<>();
        String previous = "";
        for (SqlToken token : tokens) {
            if (token.is("(")) {
                calls.add(previous);
            } else if (token.is(")") && !calls.isEmpty()) {
                calls.remove(calls.size() - 1);
            }
            // In these functions, FOR separates arguments, and does not start a locking clause.
            String call = token.is("for") && !calls.isEmpty() ? calls.get(calls.size() - 1) : "";
            previous = call.equals("substring") || call.equals("overlay") ? "," : canonical(token);
            normalized.append(previous).append(' ');
        }
        return new SqlText(source, from, to, tokens, normalized.toString());
    }

    private static String canonical(SqlToken token) {
        if (token.type() == TokenType.QUOTED_NAME
                && BUILT_IN.matcher(token.value()).matches()) {
            return token.value();
        }
        String language = token.type() == TokenType.STRING ? languageOf(token.value()) : "";
        return language.isEmpty() ? token.normalized() : "'ts:" + language + "'";
    }

    /** The language whose text search configuration PostgreSQL reads from a value, or the empty string. */
    public static String languageOf(String value) {
        Matcher name = CONFIGURATION.matcher(value);
        String language = name.matches() ? Ascii.toLowerCase(name.group(1)) : "";
        return LANGUAGES.contains(language) ? language : "";
    }

    /** Adds a token. {@code U&"name"} becomes one token, and a quoted setting such as {@code "dsql.name"} becomes three. */
    private static void append(List<SqlToken> tokens, SqlToken token) {
        int count = tokens.size();
        if (token.type() != TokenType.QUOTED_NAME || count < 1) {
            tokens.add(token);
            return;
        }
        Matcher setting = DSQL_SETTING.matcher(Ascii.toLowerCase(token.value()));
        if (setting.matches() && tokens.stream().allMatch(each -> SETTING_PREFIX.contains(each.value()))) {
            int dot = token.from() + 1 + setting.end(1);
            tokens.add(new SqlToken(TokenType.WORD, setting.group(1), token.from(), dot));
            tokens.add(new SqlToken(TokenType.SYMBOL, ".", dot, dot + 1));
            tokens.add(new SqlToken(TokenType.WORD, setting.group(2), dot + 1, token.to()));
        } else if (count > 1
                && tokens.get(count - 2).is("u")
                && tokens.get(count - 2).from() == token.from() - 2
                && tokens.get(count - 1).is("&")
                && BUILT_IN.matcher(token.value()).matches()) {
            tokens.remove(count - 1);
            tokens.set(count - 2, new SqlToken(token.type(), token.value(), token.from() - 2, token.to()));
        } else {
            tokens.add(token);
        }
    }

    /** Splits text at its semicolons. Text without any token gives one empty statement. */
    public static List<SqlText> split(String text) {
        return split(text, Integer.MAX_VALUE);
    }

    /** The same, but the list is empty if the text has more tokens than a limit. */
    public static List<SqlText> split(String text, int tokensMax) {
        int count = 0;
        List<SqlText> statements = new ArrayList<>();
        List<SqlToken> tokens = new ArrayList<>();
        SqlLexer lexer = new SqlLexer(text);
        int from = 0;
        SqlSplitter splitter = new SqlSplitter();
        for (SqlToken token = lexer.next(); token != null; token = lexer.next()) {
            if (++count > tokensMax) {
                return List.of();
            }
            if (splitter.endsStatement(token)) {
                if (!tokens.isEmpty()) {
                    statements.add(of(text, from, token.to(), tokens));
                    tokens = new ArrayList<>();
                }
                from = token.to();
                continue;
            }
            append(tokens, token);
        }
        if (!tokens.isEmpty() || statements.isEmpty()) {
            statements.add(of(text, from, text.length(), tokens));
        }
        return statements;
    }

    /** The value of the token at an index, or the empty string. */
    public String word(int index) {
        return index >= 0 && index < tokens.size() ? tokens.get(index).value() : "";
    }

    /** Returns true if the token at an index is a given keyword or symbol. */
    public boolean is(int index, String text) {
        return index >= 0 && index < tokens.size() && tokens.get(index).is(text);
    }

    /** Returns true if these keywords follow each other somewhere after the first token. */
    public boolean has(String keywords) {
        return normalized.contains(" " + keywords + " ");
    }

    /** Returns true if its first words make it a change of the catalog. */
    public boolean isDdl() {
        return DDL.contains(word(0)) || is(0, "alter") && !is(1, "system");
    }

    /** Returns true if it can remove or correct an object that breaks a rule of the catalog. */
    public boolean canRemoveOffenders() {
        return REMOVES_OFFENDERS.matcher(normalized).lookingAt();
    }

    /** Returns true if it is a statement for writing rows, even if it matches none. */
    public boolean writes() {
        if (is(0, "with") || is(0, "(") || is(0, "explain") && explainsByRunning()) {
            return wrapped().stream().anyMatch(each -> WRITES.contains(each.word(0)));
        }
        return WRITES.contains(word(0)) || is(0, "copy") && has("from stdin");
    }

    private boolean explainsByRunning() {
        for (int i = 1; i < afterExplainOptions(); i++) {
            if (word(i).equals("analyze") || word(i).equals("analyse")) {
                return !Set.of("false", "off", "0").contains(word(i + 1));
            }
        }
        return false;
    }

    /** The statements inside EXPLAIN, WITH, PREPARE, DECLARE, COPY or parentheses, each before those that it contains. */
    public List<SqlText> wrapped() {
        List<SqlText> found = new ArrayList<>();
        unwrap(found, 0);
        return found;
    }

    private void unwrap(List<SqlText> found, int depth) {
        switch (depth < NESTING_MAX ? word(0) : "") {
            case "(" -> open(1, closing(0), found, depth);
            case "copy" -> open(2, is(1, "(") ? closing(1) : 0, found, depth);
            case "explain" -> open(afterExplainOptions(), tokens.size(), found, depth);
            case "prepare" -> open(next("as", 2) + 1, tokens.size(), found, depth);
            case "declare" -> open(next("for", 2) + 1, tokens.size(), found, depth);
            case "with" -> {
                int at = 0;
                do {
                    int body = next("(", next("as", at + 1));
                    at = closing(body) + 1;
                    open(body + 1, at - 1, found, depth);
                    at = is(at, "search") ? next("set", at + 5) + 2 : at;
                    at = is(at, "cycle") ? next("using", at) + 2 : at;
                } while (is(at, ","));
                open(at, tokens.size(), found, depth);
            }
            default -> {}
        }
    }

    private void open(int first, int end, List<SqlText> found, int depth) {
        if (first < end) {
            SqlText inner =
                    of(source, tokens.get(first).from(), tokens.get(end - 1).to(), tokens.subList(first, end));
            found.add(inner);
            inner.unwrap(found, depth + 1);
        }
    }

    private int afterExplainOptions() {
        if (is(1, "(") && !Set.of("select", "with", "values", "table", "(").contains(word(2))) {
            return closing(1) + 1;
        }
        int at = is(1, "analyze") || is(1, "analyse") ? 2 : 1;
        return is(at, "verbose") ? at + 1 : at;
    }

    /** The index of a keyword or symbol at or after an index, or the number of tokens. */
    private int next(String text, int start) {
        int at = start;
        while (at < tokens.size() && !is(at, text)) {
            at++;
        }
        return Math.min(at, tokens.size());
    }

    /** The index of the parenthesis that closes the one at an index, or the number of tokens. */
    int closing(int opening) {
        int depth = 0;
        for (int at = opening; at < tokens.size(); at++) {
            if (is(at, "(")) {
                depth++;
            } else if (is(at, ")") && --depth == 0) {
                return at;
            }
        }
        return tokens.size();
    }

    /** The offset in the source of the token that has a given character of the normalized text. */
    int offsetAt(int index) {
        int token = (int) normalized.chars().limit(index).filter(c -> c == ' ').count();
        return token < tokens.size() ? tokens.get(token).from() : from;
    }
}
