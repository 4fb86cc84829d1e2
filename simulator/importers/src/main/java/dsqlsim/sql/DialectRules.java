package dsqlsim.sql;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Suppliers;
import com.google.common.io.Resources;
import dsqlsim.sql.StatementPart.PartText;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Applies the rules of {@code sql-rules.yaml} to text. It needs no PostgreSQL, and is immutable. */
public final class DialectRules {
    /**
     * A rule that a statement or transaction breaks.
     *
     * @param message the error text. It can quote a keyword or the name of a type or setting, but no value.
     * @param offset the index in the checked text of the offending clause or statement
     * @param instead the usual replacement as a sentence; empty for a limit of dsqlsim
     */
    public record SqlRefusal(RuleEntry rule, String message, int offset, String instead) {}

    private static final List<String> COMMON_COMMANDS =
            List.of("select", "insert", "update", "delete", "begin", "commit", "end", "rollback");

    private static final Supplier<DialectRules> BUNDLED = Suppliers.memoize(DialectRules::new);

    private final List<RuleEntry> entries = new ArrayList<>();
    private final Map<?, ?> replacements;
    private final List<?> mechanical;
    private final String date;
    /** The entries that judge a statement by its text. */
    private final List<RuleEntry> textEntries;
    /** The entries whose offenders in the catalog can also show in a statement's text. */
    private final List<RuleEntry> offlineEntries;
    /** The few entries that a statement with a common first word can break by its text. */
    private final Map<String, List<RuleEntry>> candidates = new LinkedHashMap<>();

    private DialectRules() {
        Map<?, ?> file;
        try {
            String text =
                    Resources.toString(Resources.getResource(DialectRules.class, "/dsqlsim/sql/sql-rules.yaml"), UTF_8);
            file = (Map<?, ?>) new Load(LoadSettings.builder().build()).loadFromString(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (Object each : (List<?>) file.get("rules")) {
            entries.add(new RuleEntry((Map<?, ?>) each, (Map<?, ?>) file.get("sources")));
        }
        replacements = (Map<?, ?>) file.get("instead");
        mechanical = (List<?>) file.get("mechanical");
        date = (String) file.get("as-of");
        textEntries = entries.stream().filter(RuleEntry::judgesText).toList();
        offlineEntries = entries.stream().filter(entry -> entry.offline != null).toList();
        for (String command : COMMON_COMMANDS) {
            candidates.put(
                    command,
                    textEntries.stream()
                            .filter(entry -> mayMatch(entry, command + " "))
                            .toList());
        }
    }

    public static DialectRules bundled() {
        return BUNDLED.get();
    }

    /** Returns false if no common statement with this start can match an entry. */
    @SuppressWarnings("JdkObsolete") // The match may continue in text that follows.
    private static boolean mayMatch(RuleEntry entry, String start) {
        Matcher match = entry.pattern.matcher(start);
        return entry.part == StatementPart.STATEMENT && (match.find() || match.hitEnd());
    }

    /** The date of the newest release note of DSQL that the rules include. */
    public String date() {
        return date;
    }

    /** The sentence with which the tools state {@link #date}. */
    public String dateNote() {
        return "The SQL rules include DSQL's release notes up to " + date + ".";
    }

    /** Returns true if another spelling of the schema satisfies an entry. */
    public boolean isMechanical(RuleEntry entry) {
        return entry.instead == null && mechanical.contains(entry.id);
    }

    /** Returns the refusal by a rule that the caller has found broken. {@code name} completes its message. */
    public SqlRefusal refusal(String id, String name) {
        RuleEntry entry =
                entries.stream().filter(each -> each.id.equals(id)).findFirst().orElseThrow();
        return new SqlRefusal(entry, RuleEntry.withName(entry.message, name), 0, instead(id));
    }

    /** Every entry, in the order of the file. */
    public List<RuleEntry> entries() {
        return List.copyOf(entries);
    }

    /** Returns what DSQL refuses in one statement or a script. A statement's first refusal is the error that it gets. */
    public List<SqlRefusal> refusals(String sql) {
        List<SqlRefusal> found = new ArrayList<>();
        for (SqlText statement : SqlText.split(sql)) {
            found.addAll(brokenBy(statement));
            if (statement.isDdl()) {
                match(statement, offlineEntries, found);
            }
        }
        return found.stream().filter(each -> !each.rule.fixed).distinct().toList();
    }

    /** Returns what DSQL refuses in a transaction, given its number of DDL statements and whether it writes rows. */
    public List<SqlRefusal> refusalsOfTransaction(int ddlStatements, boolean writes) {
        return entries.stream()
                .filter(entry -> entry.id.equals("ddl-with-dml") && ddlStatements > 0 && writes
                        || entry.id.equals("multiple-ddl") && ddlStatements > 1)
                .map(entry -> new SqlRefusal(entry, entry.message, 0, instead(entry.id)))
                .toList();
    }

    /** Returns true if a call of {@code set_config} gets the error that SET would get. */
    public static boolean isCheckedAsSet(String name, boolean local) {
        return name.startsWith("dsql.") || (name.equals("role") && !local);
    }

    /** Returns true if DSQL's list of settings lacks a name. Only SET accepts other names with a dot. */
    public boolean lacksSetting(String name) {
        return name.contains(".")
                ? !name.equals("dsql.enable_batched_nestloop")
                : refusals("set " + name + " = 0").stream().anyMatch(each -> each.rule.id.equals("settings"));
    }

    /** Returns what DSQL refuses in a call of {@code set_config}. */
    public List<SqlRefusal> refusalsOfSetConfig(String name, boolean local) {
        if (isCheckedAsSet(name, local)) {
            return refusals("set " + name + " = 0");
        }
        boolean unlisted = lacksSetting(name);
        return entries.stream()
                .filter(entry -> unlisted && entry.id.equals("set-config"))
                .map(entry -> new SqlRefusal(entry, RuleEntry.withName(entry.message, name), 0, instead("settings")))
                .toList();
    }

    /** The usual replacement for what a rule refuses, or the empty string. */
    public String instead(String id) {
        return replacements.get(id) instanceof String text ? text : "";
    }

    /** The entries that a statement breaks by its text, including the statements that it wraps and those of a DO block. */
    public List<SqlRefusal> brokenBy(SqlText statement) {
        List<SqlRefusal> found = new ArrayList<>();
        for (SqlText inner : statement.wrapped()) {
            match(inner, candidates.getOrDefault(inner.word(0), textEntries), found);
        }
        List<SqlRefusal> own = new ArrayList<>();
        match(statement, candidates.getOrDefault(statement.word(0), textEntries), own);
        own.removeIf(found::contains);
        // A wrapper that DSQL lacks fails first, but a limit of dsqlsim applies last.
        found.addAll(0, own.stream().filter(each -> !each.rule.fixed).toList());
        found.addAll(own.stream().filter(each -> each.rule.fixed).toList());
        for (SqlText command : RoutineBodies.commandsOf(statement)) {
            for (SqlRefusal each : brokenBy(command)) {
                found.add(new SqlRefusal(each.rule, each.message, statement.offsetAt(0), each.instead));
            }
        }
        return found;
    }

    private void match(SqlText statement, List<RuleEntry> applicable, List<SqlRefusal> found) {
        Map<StatementPart, List<PartText>> parts = new EnumMap<>(StatementPart.class);
        Set<String> covered = new LinkedHashSet<>();
        for (RuleEntry entry : applicable) {
            for (PartText part : parts.computeIfAbsent(entry.part, kind -> kind.of(statement))) {
                Matcher match = entry.brokenBy(part.text());
                if (match != null && (covered.add(part.text()) || entry.allowed == null)) {
                    String message = RuleEntry.hasName(entry.message)
                            ? RuleEntry.withName(entry.message, nameIn(entry, match))
                            : entry.message;
                    int index = entry.part == StatementPart.STATEMENT ? match.start() + 1 : part.index();
                    String instead = entry.instead == null ? instead(entry.id) : entry.instead;
                    found.add(new SqlRefusal(entry, message, statement.offsetAt(index), instead));
                }
            }
        }
    }

    private static String nameIn(RuleEntry entry, Matcher match) {
        String name = match.group("name");
        return entry.offline == null ? name : name.replace(" ( )", "").replace(" [ ]", "[]");
    }
}
