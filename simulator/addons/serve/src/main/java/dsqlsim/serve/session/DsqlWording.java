package dsqlsim.serve.session;

import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Gives DSQL's texts to errors and query plans that come from PostgreSQL or the engine. */
final class DsqlWording {
    private static final Pattern NO_OPERATOR_CLASS =
            Pattern.compile("data type (.+) has no default operator class for access method \"btree\"");

    private DsqlWording() {}

    static SqlError of(SqlError error, double byteLimit, long ageLimitNanos) {
        String message = error.getMessage();
        PgMessage response = error.response();
        Matcher keyType = NO_OPERATOR_CLASS.matcher(message);
        if (error.state().equals("42704") && keyType.matches()) {
            return new SqlError("0A000", "datatype " + keyType.group(1) + " is not supported in a key");
        }
        if (error.state().equals("42602") && message.contains("\"dsql.")) {
            return new SqlError(response.withField('D', "\"dsql\" is a reserved prefix."));
        }
        if (!error.state().equals("54000")) {
            return error;
        }
        if (message.startsWith("index row ")) {
            return new SqlError("54000", "key size too large");
        }
        return switch (message) {
            case "transaction size limit exceeded" ->
                new SqlError(response.withField(
                        'M', "transaction size limit " + RowLimits.megabytes(byteLimit) + " exceeded"));
            case "transaction age limit exceeded" ->
                new SqlError(response.withField(
                        'M', "transaction age limit of " + ageLimitNanos / 1_000_000_000 + "s exceeded"));
            default -> error;
        };
    }

    /** Renames the scans in the rows of EXPLAIN. The plan remains PostgreSQL's. */
    static List<PgMessage> plan(List<PgMessage> replies) {
        return replies.stream()
                .map(reply -> reply.type() == 'D' ? planRow(reply.columns().get(0)) : reply)
                .toList();
    }

    private static PgMessage planRow(String text) {
        return PgMessage.row(text.replaceFirst("^(\\s*(->  )?)Seq Scan on ", "$1Full Scan (btree-table) on ")
                .replaceFirst("^(\\s*(->  )?)Index Scan( using \\S+_pkey )", "$1Index Only Scan$3")
                .replaceAll("(Node.Type\"?(: \"|>))Seq Scan", "$1Full Scan"));
    }
}
