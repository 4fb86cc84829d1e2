package dsqlsim.serve.session;

import dsqlsim.serve.sql.AllowedSettings;
import dsqlsim.serve.sql.SqlKind;
import dsqlsim.serve.sql.SqlRule;
import dsqlsim.serve.sql.SqlRules;
import dsqlsim.serve.sql.SqlStatement;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Applies a cluster's rules. It reports the first use of each, because many clients hide the hints of errors. */
final class RuleEnforcer {
    /** The longest view definition that AWS could create. Shorter ones can fail too, depending on their shape. */
    private static final int VIEW_CHARACTERS_MAX = 524 << 10;

    private final ClusterListener listener;
    private final Set<String> reported = new LinkedHashSet<>();

    /** The rules in force. Clients can replace them. */
    SqlRules rules;

    RuleEnforcer(SqlRules rules, ClusterListener listener) {
        this.rules = rules;
        this.listener = listener;
    }

    /** Throws the error of a statement whose text breaks a rule. */
    void check(SqlStatement statement) {
        enforce(rules.brokenBy(statement), statement);
        if (statement.usesEngineInternals()) {
            enforce("engine-internals");
        }
        if (statement.kind() == SqlKind.DDL) {
            AllowedSettings.requireForRole(statement);
            if (statement.has("view") && statement.text().length() > VIEW_CHARACTERS_MAX) {
                enforce("view-size");
            }
            if (!rules.enforces("numeric-default") && SqlRules.hasBareNumeric(statement)) {
                enforce("numeric-default");
            }
        }
    }

    /** Checks a startup parameter. {@code ignored} is true if dsqlsim leaves it out. */
    void checkStartupSetting(String name, boolean ignored) {
        if (ignored && !name.startsWith("enable_")) {
            check(set(name));
        } else if (isUnsupported(name)) {
            enforce("login-settings", name);
        }
    }

    /** Checks a call of {@code set_config}. */
    void checkSetConfig(String name, boolean local) {
        if (name.startsWith("dsql.") || name.equals("role") && !local) {
            check(set(name));
        } else if (isUnsupported(name)) {
            enforce("set-config", name);
        }
    }

    /** Returns true if DSQL's list of settings lacks a name, unless that list is turned off. */
    private boolean isUnsupported(String name) {
        boolean unlisted = name.contains(".")
                ? !name.equals("dsql.enable_batched_nestloop")
                : rules.brokenBy(set(name)).stream().anyMatch(rule -> rule.id().equals("settings"));
        return unlisted && rules.enforces("settings");
    }

    private static SqlStatement set(String name) {
        return SqlStatement.split("set " + name + " = 0").get(0);
    }

    /** Throws the error of a rule that a session has found broken, unless the rule is turned off. */
    void enforce(String id) {
        enforce(List.of(rules.get(id)), null);
    }

    /** The same for a rule whose message names an object. */
    void enforce(String id, String name) {
        enforce(List.of(rules.get(id).about(name)), null);
    }

    /** Throws the error of the first broken rule that is not turned off. */
    void enforce(List<SqlRule> broken, SqlStatement statement) {
        for (SqlRule rule : broken) {
            if (rules.isEnforced(rule)) {
                report(rule, statement, true);
                throw rule.refusal(statement);
            }
        }
        broken.forEach(rule -> report(rule, statement, false));
    }

    private void report(SqlRule rule, SqlStatement statement, boolean refused) {
        if (reported.add(rule.id() + " " + refused)) {
            listener.ruleBroken(rule, rule.messageFor(statement), refused);
        }
    }
}
