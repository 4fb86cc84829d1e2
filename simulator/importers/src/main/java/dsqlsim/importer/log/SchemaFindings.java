package dsqlsim.importer.log;

import dsqlsim.importer.logformat.LoggedEvent.LogPosition;
import dsqlsim.importer.schema.DeclaredType;
import dsqlsim.importer.schema.QualifiedName;
import dsqlsim.importer.schema.SchemaReader;
import dsqlsim.importer.schema.SourceItem;
import dsqlsim.importer.schema.SqlIndex;
import dsqlsim.importer.schema.SqlSchema;
import dsqlsim.importer.schema.SqlTable;
import dsqlsim.importer.schema.SqlTable.TableState;
import dsqlsim.pgbench.MigrationReport.RefusedRule;
import dsqlsim.sql.DialectRules;
import dsqlsim.sql.DialectRules.SqlRefusal;
import dsqlsim.sql.SqlText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds what DSQL refuses in a schema. It applies the rules for which {@code serve} queries PostgreSQL's catalog to the imported
 * catalog. SchemaFindingsAgainstInitTest keeps the two equal.
 */
public final class SchemaFindings {
    /** A dump sets up its own session, which is not part of the schema. */
    private static final Pattern SESSION_SETUP = Pattern.compile("(?i)set |select (pg_catalog\\.)?set_config");

    private static final Pattern UNSTORED_TYPE =
            Pattern.compile(".*\\[]|money|xml|(var)?bit|ts(vector|query)|point|box|circle|line"
                    + "|lseg|path|polygon|[otc]id|xid8?|name|jsonpath|pg_lsn|(pg|txid)_snapshot|(int[48]|num|ts|tstz|date)(multi)?range"
                    + "|reg(class|type|proc|procedure|role|namespace|config)");
    private static final Pattern CHANGES_NO_TABLE =
            Pattern.compile("(?i)(begin|start|commit|end|set|insert|update|delete|comment"
                    + "|grant|revoke|analyze|drop (table|index|view)"
                    + "|create (or replace )?(function|procedure|trigger|sequence|extension|view))\\b");

    /** A table that leaves its parent keeps what the same file gave it through that parent. */
    private static final Pattern CHANGES_ONE_TABLE =
            Pattern.compile("(?is)(create|alter) (unique )?(table|index)\\b(?!.*\\b(detach|no inherit)\\b)");

    private static final Set<String> UNINDEXED_TYPES = Set.of("bytea", "json", "jsonb", "interval", "timetz");
    private static final int CHAR_BYTES_MAX = 4096;
    private static final int VARCHAR_BYTES_MAX = 65_535;
    private static final int KEY_BYTES_MAX = 2000;
    private static final int KEY_COLUMNS_MAX = 8;
    private static final int INDEXES_MAX = 24;
    private static final int COLUMNS_MAX = 256;
    private static final int STATISTICS_MAX = 5;
    private static final int SCHEMAS_MAX = 10;
    private static final int TABLES_MAX = 1000;
    private static final int VIEWS_MAX = 5000;

    private final DialectRules rules = DialectRules.bundled();
    private final SqlSchema schema;

    /** The refusals that the catalog shows for each statement, each with its tables. */
    private final Map<SourceItem, Map<SqlRefusal, Set<SqlTable>>> found = new LinkedHashMap<>();

    private final Set<SqlRefusal> exceededQuotas = new LinkedHashSet<>();

    private final Map<String, Boolean> unstored = new LinkedHashMap<>();

    public SchemaFindings(SqlSchema schema) {
        this.schema = schema;
    }

    /** Applies a file to the schema. Like {@code serve --init}, it checks the catalog at the end, and before each removal. */
    public void read(List<SourceItem> file) {
        List<SourceItem> unchecked = new ArrayList<>();
        SchemaReader.read(schema, file, next -> {
            if (!unchecked.isEmpty() && canRemoveOffenders(next)) {
                check(unchecked);
                unchecked.clear();
            }
            unchecked.add(next);
        });
        if (!unchecked.isEmpty()) {
            check(unchecked);
        }
    }

    private static boolean canRemoveOffenders(SourceItem item) {
        return !item.isMetaCommand() && SqlText.split(item.sql).get(0).canRemoveOffenders();
    }

    /** Checks the catalog after some items. A quota of the cluster is reported at the last of them. */
    private void check(List<SourceItem> items) {
        SourceItem last = items.get(items.size() - 1);
        for (SqlTable table : changedBy(items)) {
            table.types.values().forEach(type -> checkColumn(table, type));
            table.indexes.forEach(index -> checkIndex(table, index));
            table.identities.forEach((item, type) -> {
                if (!type.name().equals("bigint")) {
                    add(item, table, "identity-type", type.name());
                }
            });
            table.indexes.stream().skip(INDEXES_MAX).forEach(each -> add(each.item, table, "index-count", ""));
            table.types.values().stream()
                    .skip(COLUMNS_MAX)
                    .forEach(each -> add(each.item(), table, "column-count", ""));
            table.statistics.values().stream()
                    .skip(STATISTICS_MAX)
                    .forEach(each -> add(each, table, "statistics-count", ""));
        }
        long schemas = schema.namespaces.stream()
                .filter(each -> !each.equals(QualifiedName.PUBLIC))
                .count();
        checkQuota(last, schemas > SCHEMAS_MAX, "schema-count", "");
        checkCount(last, TableState.CREATED, TABLES_MAX, " tables");
        checkCount(last, TableState.VIEW, VIEWS_MAX, " views");
    }

    private void checkCount(SourceItem last, TableState state, int max, String noun) {
        if (schema.entryCount() > max && !exceededQuotas.contains(rules.refusal("relation-count", max + noun))) {
            checkQuota(last, inState(state).size() > max, "relation-count", max + noun);
        }
    }

    /** Returns the tables in which a file can have caused a finding. Some statements, such as one that renames a type, reach all. */
    private List<SqlTable> changedBy(List<SourceItem> file) {
        if (!file.stream().allMatch(SchemaFindings::staysInItsTables)) {
            return inState(TableState.CREATED);
        }
        Set<SqlTable> changed = new LinkedHashSet<>();
        file.forEach(item -> item.tables.forEach(each -> changed.addAll(each.withDescendants())));
        changed.removeIf(each -> each.state != TableState.CREATED);
        return schema.tablesAmong(changed);
    }

    private static boolean staysInItsTables(SourceItem item) {
        return CHANGES_NO_TABLE.matcher(item.text).lookingAt()
                || (!item.tables.isEmpty()
                        && CHANGES_ONE_TABLE.matcher(item.text).lookingAt());
    }

    private List<SqlTable> inState(TableState state) {
        return schema.tables().stream().filter(each -> each.state == state).toList();
    }

    private void checkQuota(SourceItem item, boolean exceeded, String rule, String name) {
        if (exceeded && exceededQuotas.add(rules.refusal(rule, name))) {
            add(item, null, rule, name);
        }
    }

    private boolean isUnstored(String type) {
        return unstored.computeIfAbsent(
                type, each -> UNSTORED_TYPE.matcher(each).matches());
    }

    private void checkColumn(SqlTable table, DeclaredType type) {
        if (isUnstored(schema.baseOf(type).toString())) {
            add(type.item(), table, "column-types", type.toString());
        } else if (type.name().equals("char") || type.name().equals("varchar")) {
            int limit = type.name().equals("char") ? CHAR_BYTES_MAX : VARCHAR_BYTES_MAX;
            if (type.length() > limit) {
                add(type.item(), table, "declared-size", limit + " bytes not supported for " + type);
            }
        }
    }

    private void checkIndex(SqlTable table, SqlIndex index) {
        if (index.columns.size() + index.expressions.size() > KEY_COLUMNS_MAX) {
            add(index.item, table, "key-columns", "");
        }
        if (!index.isOrdered) {
            return;
        }
        List<DeclaredType> types = new ArrayList<>(index.expressions);
        index.columns.stream().filter(table.types::containsKey).forEach(each -> types.add(table.types.get(each)));
        for (DeclaredType type : types) {
            String base = schema.baseOf(type).toString();
            if (UNINDEXED_TYPES.contains(base) || isUnstored(base)) {
                add(index.item, table, "key-types", type.toString());
            }
        }
        if (types.stream().map(schema::baseOf).mapToLong(DeclaredType::keyBytes).sum() > KEY_BYTES_MAX) {
            add(index.item, table, "declared-key-size", "");
        }
    }

    private void add(SourceItem item, @Nullable SqlTable table, String rule, String name) {
        found.computeIfAbsent(item, any -> new LinkedHashMap<>())
                .computeIfAbsent(rules.refusal(rule, name), any -> new LinkedHashSet<>())
                .addAll(Stream.ofNullable(table).toList());
    }

    /** Returns the rules that some statements break by their text or their effect, with the changes of design first. */
    public List<RefusedRule> refusals(List<SourceItem> items) {
        RefusedSql refused = new RefusedSql();
        for (SourceItem item : items) {
            if (item.dropsPrimaryKey) {
                item.tables.forEach(table -> add(item, table, "drop-key", ""));
            }
            Map<SqlRefusal, Set<SqlTable>> byEffect = found.getOrDefault(item, Map.of());
            LogPosition position = new LogPosition(item.file, item.line);
            byEffect.forEach((refusal, tables) -> refused.count(List.of(refusal), position, names(tables)));
            if (!item.isMetaCommand() && !SESSION_SETUP.matcher(item.text).lookingAt()) {
                List<SqlRefusal> byText = new ArrayList<>(refused.refusals(item.sql));
                byEffect.keySet()
                        .forEach(known -> byText.removeIf(each -> each.rule().id.equals(known.rule().id)));
                refused.count(byText, position, names(item.tables));
            }
        }
        return refused.results(0).stream()
                .sorted(Comparator.comparing(RefusedRule::mechanical))
                .toList();
    }

    private static List<String> names(Set<SqlTable> tables) {
        return tables.stream().map(each -> each.name.toString()).toList();
    }

    /** Returns the warning about columns whose values DSQL rounds. */
    public Optional<String> rounding() {
        List<String> columns = new ArrayList<>();
        for (SqlTable table : inState(TableState.CREATED)) {
            table.types.forEach((column, type) -> {
                if (type.toString().equals("numeric") && type.length() == 0) {
                    columns.add(table.name + "." + column);
                }
            });
        }
        return columns.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        "DSQL rounds a numeric column without a precision to numeric(18,6), so state the precision of "
                                + ObservedType.listed(columns) + " (rule numeric-default)");
    }
}
