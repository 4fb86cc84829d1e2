package dsqlsim.serve.session;

import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.engine.SqlBackend.BackendSource;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import java.util.List;
import java.util.Map;

/**
 * Lets one {@link DdlDraft} keep its PostgreSQL transaction open between statements. Any other exchange on a backend of this source
 * first rolls that transaction back, so nothing waits for its locks or sees its state.
 */
final class DraftKeeper implements BackendSource {
    private final BackendSource source;
    /** The backend whose transaction is open and not in use, or null. */
    private SqlBackend suspended;

    DraftKeeper(BackendSource source) {
        this.source = source;
    }

    @Override
    public SqlBackend open(Map<String, String> settings) {
        rollBack();
        return new YieldingBackend(source.open(settings));
    }

    void suspend(SqlBackend backend) {
        suspended = backend;
    }

    /** Returns true if the backend's transaction is still open. It then stays open until it is suspended again. */
    @SuppressWarnings("ReferenceEquality") // Backends are compared by identity.
    boolean resume(SqlBackend backend) {
        if (suspended != backend) {
            return false;
        }
        suspended = null;
        return true;
    }

    /** Rolls back the suspended transaction, if there is one. */
    void rollBack() {
        SqlBackend backend = suspended;
        suspended = null;
        if (backend != null) {
            try {
                backend.run("rollback");
            } catch (SqlError e) { // Closing releases the locks. The session fails at its next statement.
                backend.close();
            }
        }
    }

    private final class YieldingBackend implements SqlBackend {
        private final SqlBackend backend;

        YieldingBackend(SqlBackend backend) {
            this.backend = backend;
        }

        @Override
        public List<PgMessage> exchange(List<PgMessage> messages) {
            rollBack();
            return backend.exchange(messages);
        }

        @Override
        public void reset() {
            rollBack();
            backend.reset();
        }

        @Override
        public List<PgMessage> greeting() {
            return backend.greeting();
        }

        @Override
        public void limitTime(long nanos) {
            backend.limitTime(nanos);
        }

        @Override
        public boolean cancel() {
            return backend.cancel();
        }

        @Override
        public void close() {
            backend.close();
        }
    }
}
