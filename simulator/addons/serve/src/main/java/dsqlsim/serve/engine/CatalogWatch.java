package dsqlsim.serve.engine;

import dsqlsim.serve.sql.SqlRule;
import dsqlsim.serve.sql.SqlRules;
import dsqlsim.serve.sql.SqlStatement;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Compares the catalog with the rules while initial scripts run. A census reads the whole catalog, so it is taken only after each file
 * and around each statement that could hide an earlier finding.
 */
final class CatalogWatch {
    private final SqlRules rules;
    private final InitFindings findings;
    /** The census before the current file. */
    private List<String> beforeFile;

    private List<String> latest;

    CatalogWatch(SqlBackend backend, SqlRules rules, InitFindings findings) {
        this.rules = rules;
        this.findings = findings;
        latest = backend.query(rules.census()).get(0);
        beforeFile = latest;
    }

    /** Reports the objects that broke a rule since the last call. {@code statement} is null unless it was the only one since then. */
    void check(SqlBackend backend, String location, @Nullable SqlStatement statement) {
        List<String> before = latest;
        latest = backend.query(rules.census()).get(0);
        rules.newOffenders(statement, before, latest).forEach((rule, count) -> {
            if (!rule.fixed() && rules.isEnforced(rule)) {
                findings.refused(location, rule, rule.message(), "object", count);
            }
        });
    }

    /** Throws if a file has left an object that dsqlsim cannot simulate. */
    void checkEndOfFile(SqlBackend backend, String file) {
        check(backend, file, null);
        for (SqlRule rule : rules.brokenBy(null, beforeFile, latest)) {
            if (rule.fixed()) {
                throw new IllegalArgumentException(file + ": " + rule.message());
            }
        }
        beforeFile = latest;
    }
}
