package dsqlsim.importer.log;

import dsqlsim.importer.log.StatementTemplate.KeyedRows;
import dsqlsim.importer.schema.SqlTable;
import dsqlsim.importer.schema.SqlTokens;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Finds the inserts whose client seems to compute a key from the table, as with {@code max(id) + 1}. The logged keys then differ, although
 * overlapping transactions would choose the same one.
 */
final class ComputedKeys {
    private ComputedKeys() {}

    /** Marks such inserts as omitting conflicts. */
    static void mark(List<ObservedType> types) {
        List<StatementTemplate> alone = types.stream()
                .filter(each -> each.key.templates().size() == 1)
                .map(each -> each.key.templates().getFirst())
                .filter(each -> each.item.sql.contains("max ("))
                .toList();
        for (ObservedType type : types) {
            List<StatementTemplate> statements = type.key.templates();
            for (int i = 0; i < statements.size(); i++) {
                mark(statements.get(i), statements.subList(0, i));
                mark(statements.get(i), alone);
            }
        }
    }

    private static void mark(StatementTemplate insert, List<StatementTemplate> queries) {
        for (KeyedRows access : insert.accesses) {
            if (!access.inserts() || access.columns().isEmpty()) {
                continue;
            }
            SqlTable table = access.table();
            for (String column : table.columns) {
                if (table.isKeyColumn(column)
                        && (access.columns().contains(column) || supplies(insert, table, column))
                        && table.types.containsKey(column)
                        && !table.types.get(column).name().matches("uuid|date|timestamp.*")
                        && !insert.insertsRandomText(access, column)
                        && queries.stream().anyMatch(each -> readsLast(each, table, column))) {
                    insert.item.approximatedWithFewerConflicts("the client reads the last " + column + " of "
                            + table.name + " before it inserts one, so overlapping inserts may choose the same key");
                }
            }
        }
    }

    /** An insert without a list of columns can supply each of them. */
    private static boolean supplies(StatementTemplate insert, SqlTable table, String column) {
        List<String> names = names(insert);
        return names.contains(column) || Collections.indexOfSubList(names, List.of(table.name.name(), "values")) >= 0;
    }

    /** Returns true if a query reads the largest value of a column, or counts rows to get the next number. */
    private static boolean readsLast(StatementTemplate query, SqlTable table, String column) {
        List<String> names = names(query);
        String name = "(\\S+ \\. )?" + Pattern.quote(column);
        String forms = String.join(
                "|",
                "max \\( " + name + " ",
                "order by " + name + " desc ",
                "^select " + name + " from .* order by (1|: ?p\\d+) desc ",
                "count \\( \\S+ \\) \\+ ",
                "^select count \\( \\S+ \\) (as \\S+ )?from (\\S+ \\. )?\\S+ $");
        return names.contains(table.name.name())
                && Pattern.compile(forms).matcher(String.join(" ", names) + " ").find();
    }

    private static List<String> names(StatementTemplate statement) {
        return SqlTokens.of(statement.item.sql).rest().stream()
                .map(SqlTokens::identifier)
                .toList();
    }
}
