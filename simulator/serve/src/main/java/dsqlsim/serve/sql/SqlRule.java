package dsqlsim.serve.sql;

import dsqlsim.serve.protocol.SqlError;
import java.util.regex.Pattern;

/**
 * A rule by which a statement is refused.
 *
 * @param pattern matches the normalized tokens of refused statements, or is null
 * @param catalogCount a query that counts offending objects, or null; DDL that raises the count is refused
 * @param checked the date on which the source was read
 * @param fixed true if the rule cannot be turned off, because dsqlsim cannot evaluate such statements
 */
public record SqlRule(
        String id,
        String state,
        String message,
        Pattern pattern,
        String catalogCount,
        String source,
        String checked,
        boolean fixed) {

    public SqlError refusal() {
        return new SqlError(state, message)
                .withHint("Refused by the dsqlsim rule '" + id + "'."
                        + (fixed ? "" : " If DSQL now accepts this, start dsqlsim serve with --allow " + id + "."));
    }
}
