package dsqlsim.serve.session;

import dsqlsim.serve.engine.Evaluation;
import dsqlsim.serve.engine.SqlEngine.ClientBackend;
import dsqlsim.serve.engine.TextArrays;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.session.DdlDraft.DraftStep;
import dsqlsim.serve.session.DdlDraft.StepKind;
import dsqlsim.serve.sql.SqlKind;
import dsqlsim.serve.sql.SqlStatement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Answers DDL that changes nothing, without a draft. probes.sql recognizes it, and a repetition gets the same answer. */
final class UnchangedDdl {
    /** Everything apart from the catalog on which the effect and the notices of a statement depend. */
    private static final String CONTEXT = "select array[session_user, current_user]::text[] || array(select"
            + " pg_catalog.current_setting(pg_catalog.unnest('{search_path, client_min_messages, check_function_bodies,"
            + " timezone, datestyle, intervalstyle, extra_float_digits}'::text[])))";

    /** The notices and the command tag of each statement, by its context and text. A change of the catalog must clear it. */
    static final class KnownAnswers {
        private static final int CHARACTERS_MAX = 1 << 22;

        private final Map<String, List<PgMessage>> replies = new LinkedHashMap<>();
        private long characters;

        private void put(String key, List<PgMessage> answer) {
            if (characters > CHARACTERS_MAX) {
                clear();
            }
            characters += key.length();
            replies.put(key, answer);
        }

        void clear() {
            replies.clear();
            characters = 0;
        }
    }

    private final ServedCluster cluster;
    private final ClusterLink link;
    private final ClientBackend backend;

    UnchangedDdl(ServedCluster cluster, ClusterLink link, ClientBackend backend) {
        this.cluster = cluster;
        this.link = link;
        this.backend = backend;
    }

    /** Returns true if a statement has a form that often changes nothing, and would see the committed state. */
    boolean mayApply(SqlStatement statement) {
        SqlTransaction transaction = link.transaction();
        return statement.kind() == SqlKind.DDL
                && (statement.has("if not exists")
                        || statement.has("if exists")
                        || statement.has("owner to")
                        || rewrites(statement))
                && transaction.catalogVersion == cluster.schema.version()
                && transaction.writes.isEmpty()
                && !transaction.changesCatalog();
    }

    /** Returns true if probes.sql describes everything that a statement can write, given the names in it. */
    private static boolean rewrites(SqlStatement statement) {
        return !statement.has("u &")
                && (Set.of("grant", "revoke", "comment").contains(statement.word(0))
                        || statement.word(1).equals("or")
                                && Set.of("function", "procedure", "view").contains(statement.word(3)));
    }

    /**
     * Adds a statement to the transaction if it changes nothing. Otherwise the result is null.
     *
     * @param messages the messages that run it. They are requested only if PostgreSQL must answer.
     */
    @Nullable
    Evaluation add(SqlStatement statement, Supplier<List<PgMessage>> messages) {
        String key = backend.queryPrepared("dsqlsim context", CONTEXT).get(0).get(0) + statement.executable();
        List<PgMessage> known = cluster.schema.unchanged.replies.get(key);
        Evaluation result = known == null ? probe(statement, messages.get()) : Evaluation.of(known);
        if (result == null) {
            return null;
        }
        if (known == null) {
            cluster.schema.unchanged.put(
                    key,
                    result.replies.stream()
                            .filter(reply -> reply.type() == 'N' || reply.type() == 'C')
                            .toList());
        }
        StepKind kind = rewrites(statement) ? StepKind.REWRITE : StepKind.UNCHANGED;
        link.transaction()
                .definitions
                .add(new DraftStep("", "", Definitions.description(statement), 0, 0, kind, List.of()));
        link.transaction().step("ddl");
        return result;
    }

    private @Nullable Evaluation probe(SqlStatement statement, List<PgMessage> messages) {
        Set<String> used = statement.names();
        IntStream.range(1, statement.length())
                .filter(i -> statement.word(i).equals("."))
                .forEach(i -> used.add(statement.word(i - 1)));
        String names = "'" + TextArrays.write(used).replace("'", "''") + "'";
        String arguments = "(" + (rewrites(statement) ? names : "null") + ", " + statement.has("in schema") + ")";
        Evaluation result = cluster.engine.tryOut(
                backend,
                null,
                link.transaction().nowMicros(),
                List.of("select dsqlsim.begin_probe" + arguments),
                messages,
                List.of("select dsqlsim.is_unchanged" + arguments));
        // A cancelled statement must not run again.
        if (result.error != null && result.error.field('C').equals("57014")) {
            throw new SqlError(result.error);
        }
        result.requests.clear();
        return result.error == null && result.rowsAfter.get(0).get(0).equals("t") ? result : null;
    }
}
