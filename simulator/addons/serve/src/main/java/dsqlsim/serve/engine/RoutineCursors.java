package dsqlsim.serve.engine;

import dsqlsim.serve.protocol.BodyReader;
import dsqlsim.serve.protocol.PgMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/**
 * Keeps the cursors that a routine has left open. PostgreSQL would close them when it commits the statement, so each is read to its
 * end and declared again WITH HOLD on those rows.
 */
final class RoutineCursors {
    private final SqlBackend backend;
    /** The notices and the error that reading the cursors has caused. They count as the statement's. */
    private final List<PgMessage> reports;

    private boolean failed;

    private RoutineCursors(SqlBackend backend, List<PgMessage> reports) {
        this.backend = backend;
        this.reports = reports;
    }

    /** Holds the cursors of the backend's open transaction, and returns their names. */
    static List<String> hold(SqlBackend backend, List<PgMessage> reports) {
        RoutineCursors cursors = new RoutineCursors(backend, reports);
        List<String> names = SqlBackend.rows(cursors.send(SqlBackend.statement(
                        "select name from pg_catalog.pg_cursors where name <> '' and not is_holdable order by 1")))
                .stream()
                .map(row -> row.get(0))
                .toList();
        names.forEach(cursors::hold);
        return names;
    }

    private void hold(String name) {
        List<PgMessage> fetch = new ArrayList<>(List.of(PgMessage.of('D', 'P', name)));
        fetch.addAll(SqlBackend.statement("fetch all from " + quoted(name)));
        fetch.addAll(SqlBackend.statement("close " + quoted(name)));
        List<PgMessage> replies = send(fetch);
        if (failed) {
            return;
        }
        List<List<String>> rows = SqlBackend.rows(replies);
        StringJoiner columns = new StringJoiner(", ");
        BodyReader description = replies.get(0).reader();
        int count = description.int16();
        for (int i = 0; i < count && !failed; i++) {
            String label = description.text();
            description.bytes(6);
            String type = Integer.toUnsignedString(description.int32());
            description.int16();
            String modifier = String.valueOf(description.int32());
            description.int16();
            for (List<String> row : SqlBackend.rows(
                    send(SqlBackend.statement("select pg_catalog.format_type($1, $2)", type, modifier)))) {
                columns.add("(r[" + (i + 1) + "])::" + row.get(0) + " as " + quoted(label));
            }
        }
        send(SqlBackend.statement(
                "declare " + quoted(name) + " scroll cursor with hold for select " + columns
                        + " from (select pg_catalog.unnest($1::text[])::text[] as r offset 0) fetched",
                TextArrays.write(rows.stream().map(TextArrays::write).toList())));
    }

    private List<PgMessage> send(List<PgMessage> messages) {
        if (failed) {
            return List.of();
        }
        List<PgMessage> all = new ArrayList<>(messages);
        all.add(PgMessage.SYNC);
        List<PgMessage> results = new ArrayList<>();
        for (PgMessage reply : backend.exchange(all)) {
            failed |= reply.type() == 'E';
            (reply.type() == 'E' || reply.type() == 'N' ? reports : results).add(reply);
        }
        return results;
    }

    private static String quoted(String name) {
        return '"' + name.replace("\"", "\"\"") + '"';
    }
}
