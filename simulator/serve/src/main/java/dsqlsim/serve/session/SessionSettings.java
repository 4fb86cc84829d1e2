package dsqlsim.serve.session;

import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.sql.AllowedSettings;
import dsqlsim.serve.sql.SqlStatement;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/** Makes settings transactional. PostgreSQL commits every statement, so SET LOCAL and ROLLBACK must be undone here. */
final class SessionSettings {
    private final SqlBackend backend;
    private final Consumer<PgMessage> client;
    private final Map<String, String> afterRollback = new LinkedHashMap<>();
    private final Map<String, String> afterCommit = new LinkedHashMap<>();

    SessionSettings(SqlBackend backend, Consumer<PgMessage> client) {
        this.backend = backend;
        this.client = client;
    }

    /** Checks a SET or RESET statement before it runs, and notes the value that it replaces. */
    void before(SqlStatement statement) {
        String name = AllowedSettings.nameIn(statement);
        if (statement.word(0).equals("set")) {
            AllowedSettings.require(name, statement.word(statement.length() - 1));
        }
        if (!name.equals("all")) {
            String old = backend.query("select coalesce(current_setting($1, true), '')", name)
                    .get(0)
                    .get(0);
            changed(name, old, statement.word(1).equals("local"));
        }
    }

    void changed(String name, String old, boolean local) {
        afterRollback.putIfAbsent(name, old);
        if (local) {
            afterCommit.putIfAbsent(name, old);
        } else {
            afterCommit.remove(name);
        }
    }

    void endTransaction(boolean committed) {
        if (afterRollback.isEmpty()) {
            return;
        }
        Map<String, String> restored = new LinkedHashMap<>(committed ? afterCommit : afterRollback);
        afterRollback.clear();
        afterCommit.clear();
        restored.forEach(this::restore);
    }

    private void restore(String name, String value) {
        try {
            backend.run("select dsqlsim_set($1, $2, false)", name, value).stream()
                    .filter(reply -> reply.type() == 'S')
                    .forEach(client);
        } catch (SqlError e) {
            // PostgreSQL refuses only settings that the failed statement could not change either.
            if (e.isFatal()) {
                throw e;
            }
        }
    }
}
