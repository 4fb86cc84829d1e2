package dsqlsim.serve.sql;

import dsqlsim.serve.protocol.SqlError;
import java.util.Locale;
import java.util.regex.Pattern;

/** The settings that a client may change. Any other could break the evaluation of statements. */
public final class AllowedSettings {
    /** Matches {@code name=value} in lower case. It is valid both in Java and in PostgreSQL. */
    public static final String PATTERN = "^((application_name|bytea_output|check_function_bodies|client_min_messages"
            + "|datestyle|default_table_access_method|default_tablespace|enable_(bitmapscan|hashagg|hashjoin"
            + "|indexonlyscan|indexscan|material|mergejoin|nestloop|seqscan|sort)|escape_string_warning"
            + "|extra_float_digits|idle_in_transaction_session_timeout|intervalstyle|jit|lock_timeout|row_security"
            + "|restrict_nonsystem_relation_kind|search_path|statement_timeout|synchronize_seqscans|timezone|xmloption)="
            + "|client_encoding='?(utf-?8|unicode|sql_ascii|default)'?$"
            + "|role=|session_authorization=default$"
            + "|standard_conforming_strings=(on|true|default)$"
            + "|default_transaction_isolation=(repeatable read|default)$"
            + "|default_transaction_read_only=(off|false|default)$"
            + "|(?!dsqlsim[.]|plpgsql[.])[a-z_][a-z0-9_]*[.][a-z0-9_.]+=)";

    private static final Pattern ALLOWED = Pattern.compile(PATTERN);

    /** Settings that tools send and that are safe to leave out. Most only tune PostgreSQL. */
    private static final Pattern IGNORED = Pattern.compile("(maintenance_)?work_mem|temp_buffers|effective_cache_size"
            + "|\\w+_cost|enable_\\w+|max_parallel_\\w+|plan_cache_mode|synchronous_commit|session_replication_role"
            + "|(transaction|idle_session)_timeout|default_transaction_(isolation|deferrable)|default_with_oids"
            + "|lc_messages|tcp_\\w+|disable_sync_create_index");

    private AllowedSettings() {}

    /** Returns true if dsqlsim cannot give this value to this setting, but can safely do without it. */
    public static boolean isIgnored(String name, String value) {
        return !isAllowed(name, value)
                && IGNORED.matcher(name.toLowerCase(Locale.ROOT)).matches();
    }

    /** Returns true for a SET or RESET statement whose setting is ignored. */
    public static boolean isIgnored(SqlStatement statement) {
        return statement.kind() == SqlKind.SET && isIgnored(nameIn(statement), statement.word(statement.length() - 1));
    }

    private static boolean isAllowed(String name, String value) {
        return !name.contains("=")
                && ALLOWED.matcher((name + "=" + value).toLowerCase(Locale.ROOT))
                        .find();
    }

    /** Throws 0A000 unless a client may give this value to this setting. */
    public static void require(String name, String value) {
        if (!isAllowed(name, value)) {
            throw unsupported(name);
        }
    }

    private static SqlError unsupported(String name) {
        return new SqlError("0A000", "setting configuration parameter \"" + name + "\" not supported")
                .withHint("dsqlsim cannot apply this setting, whether or not DSQL can.");
    }

    /** Throws 0A000 for ALTER ROLE SET of a setting that a client may not change. */
    public static void requireForRole(SqlStatement statement) {
        int index = statement.word(3).equals("in") ? 6 : 3;
        if (statement.word(0).equals("alter")
                && (statement.word(1).equals("role") || statement.word(1).equals("user"))
                && statement.word(index).equals("set")) {
            String name = nameAt(statement, index + 1);
            String value = statement.word(statement.length() - 1);
            // The engine's sessions get the settings of the role too.
            require(name, value);
            if (name.equals("role") || name.equals("client_encoding") || name.endsWith("_timeout")) {
                throw unsupported(name);
            }
        }
    }

    /** The name of the setting that a SET or RESET statement changes. */
    public static String nameIn(SqlStatement statement) {
        boolean scoped = statement.word(1).equals("local") || statement.word(1).equals("session");
        return nameAt(statement, scoped && !statement.word(2).equals(".") ? 2 : 1);
    }

    private static String nameAt(SqlStatement statement, int first) {
        int index = first;
        StringBuilder name = new StringBuilder(statement.word(index));
        for (; statement.word(index + 1).equals("."); index += 2) {
            name.append('.').append(statement.word(index + 2));
        }
        return switch (name.toString()) {
            case "time" -> "timezone";
            case "authorization" -> "session_authorization";
            case "schema" -> "search_path";
            case "names" -> "client_encoding";
            default -> name.toString().toLowerCase(Locale.ROOT);
        };
    }
}
