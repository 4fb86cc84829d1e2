package dsqlsim.report;

import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.EffectDetail.TransactionToll;
import dsqlsim.text.Figures;
import dsqlsim.words.FailureNames;
import dsqlsim.words.Words;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The transactions that took effect more than once. Only an expectation judges them, so the headline of every command names them. */
public final class DuplicateCommits {
    private static final String CAUSED = " Retries of commits with an unknown outcome caused ";

    /** A sentence names at most this many rows. */
    private static final int ROWS_NAMED = 3;

    private DuplicateCommits() {}

    /** Returns the count of one run. */
    public static long in(List<WorkloadResult> workloads) {
        return workloads.stream()
                .mapToLong(each -> each.transactions().duplicates())
                .sum();
    }

    /** Returns the most duplicates in any run of a cell; 0 if an older file does not count them. */
    public static long in(MatrixCell cell) {
        TransactionToll toll =
                cell.effect() == null ? null : cell.effect().detail().transactions();
        return toll == null || toll.duplicates() == null ? 0 : toll.duplicates();
    }

    /** Returns a space and a sentence on a count; empty for 0. {@code where} follows the count. */
    public static String sentence(long count, String where) {
        return count == 0 ? "" : CAUSED + Figures.counted(count, "duplicate transaction") + where + ".";
    }

    /**
     * Returns a space and a sentence on the rows that have duplicates; empty without one.
     *
     * @param preposition precedes the names of the rows
     * @param byRow the most duplicates in one run of each row
     */
    public static String sentence(String preposition, Map<String, Long> byRow) {
        List<String> rows =
                byRow.keySet().stream().filter(each -> byRow.get(each) > 0).toList();
        if (rows.isEmpty()) {
            return "";
        }
        String names = rows.size() <= ROWS_NAMED
                ? Words.listed(rows)
                : String.join(", ", rows.subList(0, ROWS_NAMED - 1)) + " and " + (rows.size() - ROWS_NAMED + 1)
                        + " others";
        return occurred(preposition + " " + names + " (at most " + Figures.count(Collections.max(byRow.values()))
                + " in one run)");
    }

    /** Returns a space and a sentence on the failures of an assessment's own architecture that have duplicates; empty without one. */
    public static String sentence(AssessmentResult result) {
        Map<String, Long> byFailure = new LinkedHashMap<>();
        result.column(result.own().name())
                .forEach(each -> byFailure.put("'" + FailureNames.of(each.failure()) + "'", in(each)));
        return sentence("in", byFailure);
    }

    /** Returns a space and a sentence that says only where duplicates occurred. */
    public static String occurred(String where) {
        return CAUSED + "duplicate transactions " + where + ".";
    }
}
