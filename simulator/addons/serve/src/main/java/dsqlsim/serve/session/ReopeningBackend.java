package dsqlsim.serve.session;

import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.engine.TextArrays;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import java.util.Collection;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A client's PostgreSQL session that outlives a restart of the database. {@link #detach} reads its settings, advisory locks and
 * prepared statements, and the next exchange gives them to a new session. Cursors, the values of {@code currval} and the
 * seed of {@code random()} are lost.
 */
final class ReopeningBackend implements SqlBackend {
    private static final String HAND_OVER =
            "select unnest(settings || locks), cardinality(locks) from dsqlsim.hand_over($1)";

    private final Supplier<SqlBackend> source;
    private final List<PgMessage> greeting;
    private final CarriedStatements statements = new CarriedStatements();

    /** The PostgreSQL session, or null while it is detached. */
    private volatile @Nullable SqlBackend session;
    /** The statements that restore the settings and locks of a detached session. */
    private List<String> setup = List.of();

    private boolean holdsLocks;
    private boolean closed;

    ReopeningBackend(Supplier<SqlBackend> source) {
        this.source = source;
        SqlBackend opened = source.get();
        greeting = opened.greeting();
        session = opened;
    }

    /** Closes the PostgreSQL session and keeps its state. {@code settings} names those that the client has changed. */
    void detach(Collection<String> settings) {
        SqlBackend old = session;
        if (old == null) {
            return;
        }
        List<List<String>> rows = old.query(HAND_OVER, TextArrays.write(settings));
        setup = rows.stream().map(row -> row.get(0)).toList();
        holdsLocks = !rows.get(0).get(1).equals("0");
        statements.readFrom(old);
        session = null;
        old.close();
    }

    /** Takes the advisory locks again, before another session can. */
    void retakeLocks() {
        if (holdsLocks) {
            attached();
        }
    }

    /** Drops the values that the session has reserved from sequences. */
    void discardSequences() {
        if (session != null) {
            run("discard sequences");
        }
    }

    private SqlBackend attached() {
        SqlBackend current = session;
        if (current != null) {
            return current;
        }
        if (closed) {
            throw SqlError.fatal("08006", "the connection to PostgreSQL was lost");
        }
        SqlBackend opened = source.get();
        try {
            setup.forEach(opened::run);
            statements.prepareIn(opened);
        } catch (SqlError e) {
            opened.close();
            throw SqlError.fatal(e.state(), "the session cannot continue after dsqlsim.reset(): " + e.getMessage());
        }
        holdsLocks = false;
        session = opened;
        return opened;
    }

    @Override
    public List<PgMessage> exchange(List<PgMessage> messages) {
        return statements.exchange(attached(), messages);
    }

    @Override
    public void reset() {
        statements.clear();
        setup = List.of();
        SqlBackend current = session;
        if (current != null) {
            current.reset();
        }
    }

    @Override
    public List<PgMessage> greeting() {
        return greeting;
    }

    @Override
    public void limitTime(long nanos) {
        attached().limitTime(nanos);
    }

    @Override
    public boolean cancel() {
        SqlBackend current = session;
        return current != null && current.cancel();
    }

    @Override
    public void close() {
        closed = true;
        SqlBackend current = session;
        if (current != null) {
            current.close();
        }
    }
}
