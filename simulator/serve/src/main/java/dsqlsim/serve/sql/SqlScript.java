package dsqlsim.serve.sql;

import dsqlsim.sql.internal.SqlLexer;
import dsqlsim.sql.internal.SqlToken;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A file of SQL as pg_dump writes it. The data of COPY FROM STDIN follows its statement, and {@code \restrict} lines are skipped. */
public final class SqlScript {
    private static final Pattern RESTRICT = Pattern.compile("\\\\(un)?restrict .*");
    private static final Pattern END_OF_DATA = Pattern.compile("(?md)^\\\\\\.\r?$");

    private final String text;
    /** The text with spaces for everything that is not SQL. Offsets and line numbers are unchanged. */
    private final StringBuilder sql;
    /** The data of each COPY, by the offset after its semicolon. */
    private final Map<Integer, String> data = new LinkedHashMap<>();

    public SqlScript(String text) {
        this.text = text;
        sql = new StringBuilder(text);
        SqlLexer lexer = new SqlLexer(text);
        Matcher restrict = RESTRICT.matcher(text);
        SqlToken first = null;
        for (SqlToken token = lexer.next(); token != null; token = lexer.next()) {
            if (first == null
                    && token.is("\\")
                    && restrict.region(token.from(), text.length()).lookingAt()) {
                lexer.skipTo(blank(token.from(), restrict.end()));
            } else if (token.is(";")) {
                if (first != null && first.is("copy") && takesData(first.from(), token.to())) {
                    lexer.skipTo(readData(token.to()));
                }
                first = null;
            } else if (first == null) {
                first = token;
            }
        }
    }

    private boolean takesData(int from, int to) {
        return SqlStatement.split(text.substring(from, to)).get(0).kind() == SqlKind.COPY_IN;
    }

    /** Takes the lines after a statement, up to the end marker or the end of the text. It returns the offset after them. */
    private int readData(int statementEnd) {
        int lineEnd = text.indexOf('\n', statementEnd);
        int from = lineEnd < 0 ? text.length() : lineEnd + 1;
        Matcher marker = END_OF_DATA.matcher(text);
        boolean marked = marker.find(from);
        data.put(statementEnd, text.substring(from, marked ? marker.start() : text.length()));
        return blank(from, marked ? marker.end() : text.length());
    }

    private int blank(int from, int to) {
        for (int i = from; i < to; i++) {
            sql.setCharAt(i, text.charAt(i) == '\n' ? '\n' : ' ');
        }
        return to;
    }

    public List<SqlStatement> statements() {
        return SqlStatement.split(sql.toString());
    }

    /** The data that follows one of the {@link #statements}, or null if it has none. */
    public String dataOf(SqlStatement statement) {
        return data.get(statement.end());
    }
}
