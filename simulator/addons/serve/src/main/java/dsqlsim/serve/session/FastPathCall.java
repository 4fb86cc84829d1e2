package dsqlsim.serve.session;

import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.protocol.BodyReader;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.sql.SqlStatement;
import java.util.Arrays;
import java.util.List;

/** A FunctionCall message as a query with parameters, so that rules and transactions apply to it. */
final class FastPathCall {
    private static final String QUERY = "select format('select %s.%I(%s)', pronamespace::regnamespace, proname,"
            + " (select string_agg(format('$%s::%s', n, format_type(type, -1)), ', ' order by n)"
            + " from unnest(proargtypes) with ordinality a (type, n))) from pg_catalog.pg_proc where oid = $1";

    final SqlStatement sql;
    /** The part of a Bind message after the names. */
    final byte[] binding;

    FastPathCall(BodyReader body, SqlBackend backend) {
        String oid = Integer.toUnsignedString(body.int32());
        byte[] arguments = body.rest();
        if (arguments.length < 2) {
            throw SqlError.fatal("08P01", "invalid message format");
        }
        List<List<String>> found = backend.query(QUERY, oid);
        if (found.isEmpty()) {
            throw new SqlError("42883", "function with OID " + oid + " does not exist");
        }
        sql = SqlStatement.split(found.get(0).get(0)).get(0);
        // Both messages end with the result's format. Bind has a count before it.
        int format = arguments.length - 2;
        binding = PgMessage.of(
                        'B',
                        Arrays.copyOf(arguments, format),
                        (short) 1,
                        arguments[format + 1] == 0 ? (short) 0 : (short) 1)
                .reader()
                .rest();
    }

    /** Turns the query's DataRow into a FunctionCallResponse. */
    static PgMessage response(PgMessage row) {
        BodyReader body = row.reader();
        body.int16();
        return PgMessage.of('V', (Object) body.rest());
    }
}
