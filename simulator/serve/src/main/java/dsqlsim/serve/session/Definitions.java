package dsqlsim.serve.session;

import dsqlsim.serve.engine.Evaluation;
import dsqlsim.serve.engine.RelationCatalog;
import dsqlsim.serve.engine.RelationCatalog.Relation;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.engine.SqlEngine.ClientBackend;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.sql.SqlRule;
import dsqlsim.serve.sql.SqlStatement;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs a session's DDL. A statement is tried and rolled back at once, and takes effect when its commit is durable. */
final class Definitions {
    private static final long POLL_NANOS = 2_000_000;

    /** Returns a statement that gives another session the settings on which DDL depends. */
    private static final String SETTINGS = "select 'select ' || string_agg(format('dsqlsim_set(%L, %L, true)', name,"
            + " current_setting(name)), ', ') from unnest('{search_path, timezone, datestyle, intervalstyle,"
            + " check_function_bodies}'::text[]) name";

    private final ServedCluster cluster;
    private final ClusterLink link;
    private final ClientBackend backend;
    private final List<SqlRule> catalogRules;
    private final String offenders;

    /** The relations that the transaction's DDL changes. */
    private final Set<Long> changed = new LinkedHashSet<>();

    private String settings;

    Definitions(ServedCluster cluster, ClusterLink link, ClientBackend backend) {
        this.cluster = cluster;
        this.link = link;
        this.backend = backend;
        catalogRules = cluster.rules.all().stream()
                .filter(rule -> rule.catalogCount() != null)
                .toList();
        offenders = catalogRules.stream()
                .map(rule -> "(" + rule.catalogCount() + "), ")
                .collect(Collectors.joining("", "select ", "(" + SETTINGS + ")"));
    }

    /** Tries a DDL statement, and adds it to the transaction if it succeeds. */
    Evaluation add(SqlStatement statement, List<PgMessage> messages) {
        SqlTransaction transaction = link.transaction();
        List<String> before = backend.sql.query(offenders).get(0);
        Evaluation result = cluster.engine.tryOut(
                backend,
                Map.of(),
                transaction.nowMicros(),
                transaction.definitions,
                messages,
                List.of(offenders, RelationCatalog.QUERY));
        if (result.error != null) {
            return result;
        }
        List<String> after = result.rowsAfter.get(0);
        for (int i = 0; i < catalogRules.size(); i++) {
            if (Long.parseLong(after.get(i)) > Long.parseLong(before.get(i))) {
                result.error = catalogRules.get(i).refusal().response();
                return result;
            }
        }
        if (transaction.definitions.isEmpty()) {
            changed.clear();
        }
        RelationCatalog current = cluster.engine.catalog();
        RelationCatalog next = new RelationCatalog(result.rowsAfter.subList(1, result.rowsAfter.size()));
        boolean mayWriteAnyTable = statement.word(0).equals("do");
        for (Relation each : mayWriteAnyTable ? current.all() : current.differences(next)) {
            if (current.contains(each.oid())) {
                changed.add(each.oid());
            }
        }
        settings = after.get(catalogRules.size());
        transaction.definitions.add(statement.executable());
        transaction.step("ddl");
        return result;
    }

    /** Holds the changed tables, waits for their undecided commits, and checks the DDL against the data that is then final. */
    void prepareCommit(Runnable then) {
        SqlTransaction transaction = link.transaction();
        List<String> statements = new ArrayList<>(List.of(settings));
        statements.addAll(transaction.definitions);
        cluster.schema.hold(transaction, new LinkedHashSet<>(changed), statements);
        awaitCommits(() -> {
            if (!changed.isEmpty()) {
                PgMessage error = cluster.engine.tryOut(
                                backend,
                                Map.of(),
                                transaction.nowMicros(),
                                statements,
                                SqlBackend.statement(""),
                                List.of())
                        .error;
                if (error != null) {
                    throw new SqlError(error);
                }
            }
            then.run();
        });
    }

    private void awaitCommits(Runnable then) {
        link.requireYoung();
        if (cluster.log.hasInFlight(changed)) {
            link.sleep(POLL_NANOS, () -> awaitCommits(then));
        } else {
            then.run();
        }
    }
}
