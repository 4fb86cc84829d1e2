package dsqlsim.serve.engine;

import dsqlsim.serve.engine.SqlEngine.BoundStatement;
import dsqlsim.serve.protocol.BodyReader;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.sql.LockedRowsQuery;
import dsqlsim.txn.Verb;
import java.util.Arrays;
import java.util.List;

/** Builds the statement that reports the rows which a client's statement has locked. No trigger sees a lock, so it must search. */
final class LockSearch {
    private LockSearch() {}

    /**
     * Searches by primary key if possible, else by repeating the client's statement, else by scanning the tables. Only a scan reads
     * the lock modes. The other searches apply to a query of one table, whose locking clause gives the mode of all its rows.
     */
    static List<PgMessage> after(BoundStatement statement, RowScope scope) {
        Verb lock = statement.sql().lock();
        if (scope.table() != null && lock != null) {
            String reporter = "select dsqlsim.locked_" + scope.table().oid() + "(" + (lock == Verb.LOCK);
            if (scope.keys() != null && scope.keys().size() == 1) {
                return SqlBackend.statement(
                        reporter + ", $1, null)", TextArrays.write(scope.keys().get(0)));
            }
            String query = LockedRowsQuery.of(statement.sql());
            byte[] parameters = parameters(statement.binding());
            if (query != null && parameters != null && !scope.table().hasColumnGrants()) {
                return List.of(
                        PgMessage.of('C', 'S', SqlBackend.OWN_STATEMENT),
                        PgMessage.of(
                                'P',
                                SqlBackend.OWN_STATEMENT,
                                reporter + ", null, array(" + query + "))",
                                statement.types()),
                        PgMessage.of('B', "", SqlBackend.OWN_STATEMENT, parameters, (short) 0),
                        PgMessage.EXECUTE);
            }
        }
        return SqlBackend.statement("select dsqlsim.locked()");
    }

    /** The end of a Bind message without the formats of the results, or null if it is malformed. */
    private static byte[] parameters(byte[] binding) {
        BodyReader reader = PgMessage.of('B', (Object) binding).reader();
        try {
            reader.bytes(2 * reader.int16());
            for (int left = reader.int16(); left > 0; left--) {
                reader.bytes(Math.max(0, reader.int32()));
            }
        } catch (SqlError e) { // PostgreSQL reports the malformed message.
            return null;
        }
        return Arrays.copyOf(binding, binding.length - reader.rest().length);
    }
}
