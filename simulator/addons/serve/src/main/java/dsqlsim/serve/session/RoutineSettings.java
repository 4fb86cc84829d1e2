package dsqlsim.serve.session;

import dsqlsim.serve.engine.Evaluation;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.engine.TextArrays;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.sql.AllowedSettings;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Makes SET and RESET in the routines of one statement transactional. It reads the settings before the statement, at its end and
 * after PostgreSQL has committed it. A value that differs at the last two times was local.
 */
final class RoutineSettings {
    private static final String VALUES =
            "select coalesce(current_setting(name, true), '') from unnest($1::text[]) name";

    private final SqlBackend backend;
    private final SessionSettings settings;
    private final List<String> names = new ArrayList<>();
    private final List<List<String>> before;

    /** Starts to watch some settings. The name {@code all} stands for all that the session has changed. */
    RoutineSettings(SqlBackend backend, SessionSettings settings, Set<String> watched) {
        this.backend = backend;
        this.settings = settings;
        if (!watched.isEmpty()) {
            Set<String> all = new LinkedHashSet<>(watched);
            if (all.remove("all")) {
                all.addAll(settings.changedNames());
            }
            names.addAll(all);
        }
        before = read();
    }

    private List<List<String>> read() {
        return names.isEmpty() ? List.of() : backend.query(VALUES, TextArrays.write(names));
    }

    /** The query that must be the last of the statement's PostgreSQL transaction. */
    List<PgMessage> observation() {
        return names.isEmpty() ? List.of() : SqlBackend.statement(VALUES, TextArrays.write(names));
    }

    /** Hands the changes of a successful statement to the session. A value that SET could not give throws 0A000. */
    void carryOver(Evaluation result) {
        List<List<String>> after = read();
        List<List<String>> atEnd =
                result.rowsAfter.subList(result.rowsAfter.size() - names.size(), result.rowsAfter.size());
        List<Runnable> checks = new ArrayList<>();
        for (int i = 0; i < names.size(); i++) {
            String name = names.get(i);
            if (result.requests.stream()
                    .anyMatch(each ->
                            each.what().startsWith("set") && each.argument().equals(name))) {
                continue; // set_config reports its changes itself.
            }
            String old = before.get(i).get(0);
            String lasting = after.get(i).get(0);
            String local = atEnd.get(i).get(0);
            if (!lasting.equals(old) && AllowedSettings.isIgnored(name, lasting)) {
                settings.reapply(name, old);
            } else if (!lasting.equals(old)) {
                settings.changed(name, old, false);
                checks.add(() -> AllowedSettings.require(name, lasting));
            }
            if (!local.equals(lasting) && !AllowedSettings.isIgnored(name, local)) {
                checks.add(() -> {
                    AllowedSettings.require(name, local);
                    settings.changed(name, lasting, true);
                    settings.reapply(name, local);
                });
            }
        }
        checks.forEach(Runnable::run);
    }
}
