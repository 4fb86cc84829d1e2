package dsqlsim.pgbench;

import dsqlsim.pgbench.ImportItem.ImportFate;
import java.util.LinkedHashSet;
import java.util.Set;

/** A statement or meta-command while it is being imported. Its fate can only get worse. */
final class SourceItem {
    final String file;
    final int line;
    /** The text without comments, with each run of white space reduced to one space. */
    final String text;

    /** The text with the white space inside its strings unchanged. */
    final String sql;
    /** True if {@code \;} joins it with the next statement into one query. */
    boolean joinsNext;
    /** True if an approximation omits conflicts that the statement can have. */
    boolean omitsConflicts;

    /** True if a condition whose result is unknown decides whether the statement writes or locks its rows. */
    boolean mayMatchNoRow;

    /** True if it finds its rows by other columns than a key, so that their number is unknown. */
    boolean findsUnknownRows;

    /** The tables that a statement of the schema defines or changes. */
    final Set<SqlTable> tables = new LinkedHashSet<>();

    /** A sentence for each trigger that the statement fires and whose writes are omitted. */
    final Set<String> omittedTriggers = new LinkedHashSet<>();

    private ImportFate fate = ImportFate.IRRELEVANT;
    private final Set<String> reasons = new LinkedHashSet<>();

    SourceItem(String file, int line, String text, String sql) {
        this.file = file;
        this.line = line;
        this.text = text;
        this.sql = sql;
    }

    boolean isMetaCommand() {
        return text.startsWith("\\");
    }

    boolean isUnsupported() {
        return fate == ImportFate.UNSUPPORTED;
    }

    String location() {
        return file + ":" + line;
    }

    void irrelevant(String reason) {
        mark(ImportFate.IRRELEVANT, reason);
    }

    void irrelevantUnlessExplained(String reason) {
        if (reasons.isEmpty()) {
            irrelevant(reason);
        }
    }

    void exact() {
        mark(ImportFate.EXACT, "");
    }

    void approximated(String assumption) {
        mark(ImportFate.APPROXIMATED, assumption);
    }

    void approximatedWithFewerConflicts(String assumption) {
        approximated(assumption);
        omitsConflicts = true;
    }

    /** Takes over the findings about a statement that a trigger of this one runs. */
    void include(SourceItem inner) {
        inner.reasons.forEach(reason -> mark(inner.fate, reason));
        omittedTriggers.addAll(inner.omittedTriggers);
        omitsConflicts |= inner.omitsConflicts;
        mayMatchNoRow |= inner.mayMatchNoRow;
        findsUnknownRows |= inner.findsUnknownRows;
    }

    void unsupported(String reason) {
        mark(ImportFate.UNSUPPORTED, reason);
    }

    void mark(ImportFate next, String reason) {
        if (next.compareTo(fate) > 0) {
            fate = next;
            reasons.clear();
        }
        if (next == fate) {
            reasons.add(reason);
        }
    }

    ImportItem result() {
        return new ImportItem(file, line, text, fate, String.join("; ", reasons));
    }
}
