package dsqlsim.serve.sql;

import dsqlsim.sql.internal.ScriptReader;
import dsqlsim.sql.internal.ScriptReader.ScriptPiece;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A file of SQL as pg_dump writes it. The data of COPY FROM STDIN follows its statement, and {@code \restrict} lines are skipped. */
public final class SqlScript {
    /** The text with spaces for everything that is not SQL. Offsets and line numbers are unchanged. */
    private final StringBuilder sql;
    /** The data of each COPY, by the offset after its semicolon. */
    private final Map<Integer, String> data = new LinkedHashMap<>();

    public SqlScript(String text) {
        sql = new StringBuilder(text.length());
        ScriptReader reader = new ScriptReader(text);
        for (ScriptPiece piece = reader.next(); piece != null; piece = reader.next()) {
            if (!piece.text().matches("(?s)\\\\(un)?restrict .*")) {
                while (sql.length() < piece.from()) {
                    sql.append(text.charAt(sql.length()) == '\n' ? '\n' : ' ');
                }
                sql.append(piece.text());
                data.put(sql.length(), piece.data());
            }
        }
    }

    public List<SqlStatement> statements() {
        return SqlStatement.split(sql.toString());
    }

    /** The data that follows one of the {@link #statements}, or null if it has none. */
    public String dataOf(SqlStatement statement) {
        return data.get(statement.end());
    }
}
