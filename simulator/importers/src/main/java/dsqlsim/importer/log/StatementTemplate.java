package dsqlsim.importer.log;

import static dsqlsim.importer.log.LoggedValues.ABSENT;
import static dsqlsim.importer.log.LoggedValues.UNKNOWN;

import dsqlsim.expression.Expression;
import dsqlsim.expression.Expression.Call;
import dsqlsim.expression.Expression.Literal;
import dsqlsim.expression.Expression.Variable;
import dsqlsim.importer.schema.SourceItem;
import dsqlsim.importer.schema.SqlParser;
import dsqlsim.importer.schema.SqlTable;
import dsqlsim.importer.schema.SqlTokens;
import dsqlsim.importer.statement.RowAccess;
import dsqlsim.importer.statement.RowAccess.KeySpan;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The logged statements that differ only in their values. It is translated once, and then finds the keys of each execution. */
public final class StatementTemplate {
    /** The keys of this many elements of a list are kept. */
    static final int ELEMENTS_KEPT = 8;

    /** A UUID, or a long mix of digits and letters. Either can follow a prefix such as {@code ord_}. */
    private static final Pattern RANDOM_TEXT = Pattern.compile(
            "(?i)([a-z]{1,16}[_-])?([0-9a-f]{8}(-[0-9a-f]{4}){4}[0-9a-f]{8}|(?=[a-z0-9]{16,64}$)(?>.*?\\d[a-z]){3}.*)");

    /** The part that a statement has in a transaction. */
    public enum TemplateRole {
        /** A step of its transaction. */
        STEP,
        /** A query without a table. It takes a snapshot, but is no transaction of the workload by itself. */
        PING,
        /** A statement that is not a step. */
        NONE,
        /** BEGIN, COMMIT and the like, which do not count as traffic. */
        CONTROL
    }

    /**
     * The row or range of rows that one element of a statement touches.
     *
     * @param columns the columns of the key; empty for a row whose key the database generates
     * @param values the value of each column that the statement names
     * @param offset its position among the codes of an element. The code of each column is followed by the number of rows.
     */
    record KeyedRows(String verb, SqlTable table, List<String> columns, Map<String, KeySpan> values, int offset) {
        boolean writes() {
            return verb.equals(RowAccess.UPDATE) || verb.equals(RowAccess.INSERT) || verb.equals(RowAccess.DELETE);
        }

        boolean inserts() {
            return verb.equals(RowAccess.INSERT);
        }

        boolean locks() {
            return writes() || verb.equals(RowAccess.LOCK);
        }

        /** Returns true if the statement names only some columns of the key. */
        boolean isPartial() {
            return values.size() < columns.size();
        }

        /** Returns the code of the whole key in the element that begins at {@code base}. */
        long key(long[] codes, int base) {
            long key = columns.isEmpty() ? ABSENT : codes[base + offset];
            for (int i = 1; i < columns.size(); i++) {
                key = LoggedValues.combine(key, codes[base + offset + i]);
            }
            return key;
        }

        /** Returns true if the first elements all have one known key. */
        boolean repeats(long[] codes, int stride, int elements) {
            return LoggedValues.isKnown(key(codes, 0))
                    && IntStream.range(1, elements).allMatch(each -> key(codes, each * stride) == key(codes, 0));
        }

        long width(long[] codes, int base) {
            return codes[base + offset + columns.size()];
        }
    }

    final int id;
    public final SourceItem item;
    public final TemplateRole role;
    final List<KeyedRows> accesses = new ArrayList<>();
    /** The number of codes of one element. */
    int stride;
    /** True if the statement can change rows, also if they are not known. */
    boolean mayWrite;
    /** True if the statement is known to neither write nor lock. */
    boolean onlyReads;
    /** True for an INSERT with ON CONFLICT DO NOTHING. */
    boolean skipsExisting;

    public long executions;

    /** The template that stands for this one in a type. Queries that differ only in their result columns share one. */
    StatementTemplate representative = this;

    /** The client times of the complete attempts that run it. */
    final DoubleSummaryStatistics attemptMicros = new DoubleSummaryStatistics();
    /** True once it has run between BEGIN and the end of that block. */
    boolean ranInBlock;
    /** True once it has committed in autocommit mode. */
    boolean committedAlone;

    /** The variables that a key depends on, counted from 0. */
    private final List<Integer> keyVariables = new ArrayList<>();
    /** Those of them that belong to {@code citext} columns, which ignore case. */
    private final List<Integer> caselessVariables = new ArrayList<>();

    /** For each key variable of an insert, the values that look random minus the other values. */
    private final Map<Integer, Long> randomLeads = new LinkedHashMap<>();

    StatementTemplate(int id, SourceItem item, TemplateRole role) {
        this.id = id;
        this.item = item;
        this.role = role;
    }

    void add(String verb, SqlTable table, List<String> columns, Map<String, KeySpan> values) {
        accesses.add(new KeyedRows(verb, table, columns, values, stride));
        stride += columns.size() + 1;
        values.forEach((column, span) -> {
            List<Integer> used = variablesOf(span);
            keyVariables.addAll(used);
            if (verb.equals(RowAccess.INSERT)) {
                used.forEach(each -> randomLeads.put(each, 0L));
            }
            if (table.hasType(column, "citext")) {
                caselessVariables.addAll(used);
            }
        });
    }

    private static List<Integer> variablesOf(KeySpan span) {
        return (span.text() == null ? Stream.of(span) : span.text().parts().stream())
                .flatMap(each -> each.from().variables().stream())
                .map(StatementTemplate::index)
                .toList();
    }

    /** Returns true if most logged values of an inserted column look random, so that no client has counted them up. */
    boolean insertsRandomText(KeyedRows access, String column) {
        KeySpan span = access.values().get(column);
        List<Integer> used = span == null ? List.of() : variablesOf(span);
        return used.size() == 1 && randomLeads.getOrDefault(used.getFirst(), 0L) > 0;
    }

    private static long randomLead(List<String> values) {
        return values.stream()
                .mapToLong(each -> each != null && RANDOM_TEXT.matcher(each).matches() ? 1 : -1)
                .sum();
    }

    boolean mayLock() {
        return mayWrite || locks();
    }

    /** Returns true if the statement may write or lock rows that the scenario omits. */
    boolean omitsConflicts() {
        return role == TemplateRole.STEP && !onlyReads && (item.isUnsupported() || item.omitsConflicts);
    }

    /** Returns true if the log does not show how many rows the statement writes. */
    boolean writesUnknownRowCount() {
        if (!mayWrite) { // A function can write.
            return omitsConflicts()
                    && SqlParser.unknownCall(SqlTokens.of(item.sql).rest()) != null;
        }
        return omitsConflicts()
                || item.findsUnknownRows
                || accesses.stream().anyMatch(each -> each.writes() && each.isPartial());
    }

    /** Returns true if the statement locks a known row, so that it may wait. */
    boolean locks() {
        for (KeyedRows each : accesses) {
            if (each.locks()) {
                return true;
            }
        }
        return false;
    }

    /** Returns the length of an execution's list of keys, or its number of inserted rows. */
    int elements(List<List<String>> variables) {
        int elements = 1;
        for (int each : keyVariables) {
            elements = Math.max(elements, variables.get(each).size());
        }
        if (!variables.isEmpty() && item.sql.startsWith("insert")) {
            elements = Math.max(elements, variables.get(0).size());
        }
        return elements;
    }

    /** Returns the codes of the first elements of an execution, and notes whether its keys look random. */
    long[] codes(List<List<String>> logged, int elements) {
        randomLeads.replaceAll((variable, lead) -> lead + randomLead(logged.get(variable)));
        List<List<String>> variables = caselessVariables.isEmpty() ? logged : new ArrayList<>(logged);
        for (int each : caselessVariables) {
            variables.set(
                    each,
                    logged.get(each).stream()
                            .map(value -> value == null ? null : value.toLowerCase(Locale.ROOT))
                            .toList());
        }
        long[] codes = new long[elements * stride];
        for (int element = 0; element < elements; element++) {
            for (KeyedRows access : accesses) {
                int at = element * stride + access.offset();
                long width = 1;
                for (String column : access.columns()) {
                    KeySpan span = access.values().get(column);
                    long code = span == null ? ABSENT : code(span, variables, element);
                    if (span != null && span.to() != null) {
                        long last = code(span.to(), variables, element);
                        boolean countable = LoggedValues.isInteger(code) && LoggedValues.isInteger(last);
                        width = countable ? Math.max(0, Math.min(Integer.MAX_VALUE, last - code + 1)) : 1;
                        code = countable ? code : UNKNOWN;
                    }
                    codes[at++] = code;
                }
                codes[at] = width;
            }
        }
        return codes;
    }

    private static long code(KeySpan span, List<List<String>> variables, int element) {
        if (span.text() == null) {
            return code(span.from(), variables, element);
        }
        List<KeySpan> parts = span.text().parts();
        if (parts.size() == 1 && span.text().form().length() == 1) {
            return code(parts.get(0), variables, element);
        }
        long code = span.text().form().hashCode();
        for (KeySpan each : parts) {
            code = LoggedValues.combine(code, code(each, variables, element));
        }
        return code;
    }

    private static long code(Expression value, List<List<String>> variables, int element) {
        if (value instanceof Variable variable) {
            List<String> values = variables.get(index(variable.name()));
            return LoggedValues.encode(values.get(Math.min(element, values.size() - 1)));
        }
        if (!(value instanceof Call call)) {
            return value instanceof Literal literal ? literal.value() : UNKNOWN;
        }
        long result = code(call.argument(0), variables, element);
        for (int i = call.arguments().size() == 1 ? 0 : 1; i < call.arguments().size(); i++) {
            long next = code(call.argument(i), variables, element);
            if (!LoggedValues.isInteger(result) || !LoggedValues.isInteger(next)) {
                return UNKNOWN;
            }
            try {
                result = call.builtin().apply(result, next);
            } catch (ArithmeticException e) {
                return UNKNOWN;
            }
        }
        return result;
    }

    private static int index(String variable) {
        return Integer.parseInt(variable, 1, variable.length(), 10) - 1;
    }
}
