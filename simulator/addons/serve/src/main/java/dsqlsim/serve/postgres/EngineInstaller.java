package dsqlsim.serve.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Suppliers;
import com.google.common.hash.Hashing;
import com.google.common.io.Resources;
import dsqlsim.serve.engine.SqlBackend;
import dsqlsim.serve.sql.AllowedSettings;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Installs the engine's SQL into a new database, or over the engine of any earlier release. */
final class EngineInstaller {
    private static final List<String> PARTS = List.of(
            "engine",
            "keys",
            "capture",
            "moves",
            "locks",
            "clock",
            "relations",
            "session",
            "triggers",
            "drafts",
            "probes",
            "dialect",
            "audit",
            "snapshots");

    /** Identifies the SQL apart from its comments. */
    static final Supplier<String> DIGEST = Suppliers.memoize(() -> {
        String code = script().replaceAll("(?m)(^|\\s)--\\s.*$", "").replaceAll("\\s+", " ");
        return Hashing.sha256().hashString(code, UTF_8).toString();
    });

    private EngineInstaller() {}

    /** Returns true if the database of a session has this build's engine. */
    static boolean isCurrent(SqlBackend session) {
        return DIGEST.get()
                .equals(session.query(
                                "select pg_catalog.obj_description('dsqlsim'::pg_catalog.regnamespace, 'pg_namespace')")
                        .get(0)
                        .get(0));
    }

    /** Runs all parts in one transaction of a superuser's session. {@code role} is the role of the client admin. */
    static void install(SqlBackend superuser, String role) {
        superuser.script("set search_path = pg_catalog;\n" + script().replace("{{role}}", role)
                + "comment on schema dsqlsim is '" + DIGEST.get() + "'");
    }

    private static String script() {
        return PARTS.stream()
                .map(EngineInstaller::resource)
                .collect(Collectors.joining())
                .replace("{{settings}}", "$pattern$" + AllowedSettings.PATTERN + "$pattern$");
    }

    private static String resource(String part) {
        try {
            return Resources.toString(
                    Resources.getResource(EngineInstaller.class, "/dsqlsim/serve/" + part + ".sql"), UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
