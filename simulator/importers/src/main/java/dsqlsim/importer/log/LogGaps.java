package dsqlsim.importer.log;

import dsqlsim.importer.log.LoggedSession.LoggedQuery;
import dsqlsim.importer.logformat.LoggedEvent;
import dsqlsim.importer.logformat.LoggedEvent.EntryKind;
import dsqlsim.importer.schema.SqlParser;
import dsqlsim.text.Figures;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The evidence that a log omits statements. Such a log gives rates that are too low and transactions that never existed. */
public final class LogGaps {
    /** Fewer signs than this can have other causes, such as a lost connection. */
    private static final int SIGNS_MIN = 5;

    private static final double SHARE_MIN = 0.05;
    /** Backends also use transaction numbers for their own work. */
    private static final double SKIPPED_SHARE_MIN = 0.25;

    private static final int STATEMENTS_MIN = 20;
    private static final long THRESHOLD_MICROS = 1_000;
    private static final double BATCHED_SHARE_MIN = 0.01;
    private static final double RACES_SHARE_MIN = 0.01;

    /** The first words of common statements that {@code log_statement = 'mod'} omits. */
    private static final Set<String> OMITTED_BY_MOD = SqlParser.words(
            "select values table ( begin start commit end rollback abort savepoint release set reset show discard deallocate declare fetch close call do lock");

    /** The transactions whose beginning or end lies outside the log. */
    public long cutOff;
    /** Each BEGIN inside a transaction and each COMMIT outside one, less those that PostgreSQL warned of. */
    long unmatchedControls;
    /** The attempts that have both their BEGIN and their end. */
    long blocks;

    /** The statements that failed on a lock or a duplicate key. They get no template, so the replay lacks their rows. */
    long lostRaces;

    long conflicts;
    /** The conflicts in transactions whose BEGIN is missing. */
    long conflictsOutsideTransactions;
    /** The conflicts in statements whose start was not logged. */
    long conflictsOfUnloggedStatements;
    /** The transactions that have several queries of the simple protocol, and neither BEGIN nor COMMIT. */
    long transactionsWithoutBegin;
    /** The statements in autocommit mode that followed a write at once, without a transaction number that shows a batch. */
    long possiblyBatched;

    /** The transactions whose local number the log gives, and the numbers that it skips. */
    long numbered;

    long skippedNumbers;
    boolean samplingWasSet;

    long statements;
    /** The statements that were logged with their duration, when they ended. */
    long timedStatements;

    long shortestMicros = Long.MAX_VALUE;

    /** The queries that {@code log_statement} logged. */
    private long startedQueries;
    /** True if one of them shows that {@code log_statement} is {@code all}. */
    private boolean startedOtherThanWrites;

    void count(LoggedQuery query, List<LoggedSql> statements) {
        if (query.entry().kind == EntryKind.STARTED
                && query.entry().auditedStatement == 0
                && !startedOtherThanWrites
                && !statements.isEmpty()) {
            startedQueries++;
            startedOtherThanWrites = statements.stream()
                    .allMatch(each -> OMITTED_BY_MOD.contains(each.word(0)) && !each.contains("into"));
        }
    }

    /** Returns true if an entry has a transaction number. One from a line prefix is trusted once such a number has changed. */
    boolean isNumbered(LoggedEvent entry) {
        return entry.localTransaction != 0 && (numbered > 0 || !entry.isNumberGuessed);
    }

    /** Returns true if {@code log_statement} logged only writes, and {@code log_min_duration_statement} did not add all the rest. */
    boolean mayShowOnlyWrites() {
        return startedQueries > 0 && !startedOtherThanWrites && shortestMicros >= THRESHOLD_MICROS;
    }

    /** Returns true if lost races are frequent enough to change an abort rate. */
    boolean hidesRaces(long attempts) {
        return lostRaces >= Math.max(SIGNS_MIN, RACES_SHARE_MIN * attempts);
    }

    boolean mayHideBatches(long attempts) {
        return possiblyBatched >= Math.max(SIGNS_MIN, BATCHED_SHARE_MIN * attempts);
    }

    /** Adds a caveat for each way in which a PostgreSQL log may hide transactions without showing a sign of it. */
    public void addCaveats(List<String> caveats, long attempts) {
        if (hidesRaces(attempts)) {
            caveats.add(
                    Figures.count(lostRaces) + " statements failed on a lock or a duplicate key. On DSQL, those that"
                            + " raced with another transaction abort at COMMIT instead, and the abort rates omit them");
        }
        if (mayShowOnlyWrites()) {
            caveats.add(
                    "log_statement logged only writes. If it is 'mod', the log lacks BEGIN, COMMIT, reads and client"
                            + " time, and the scenario predicts too few aborts; set log_statement = 'all'");
        }
        if (mayHideBatches(attempts)) {
            caveats.add(
                    Figures.count(possiblyBatched) + " statements in autocommit mode directly follow a write, and count"
                            + " as separate transactions. If the driver sends them as batches, the scenario predicts too few"
                            + " aborts and misses limits; %v in log_line_prefix, or csvlog, shows batches");
        }
    }

    /** Returns a sentence for each sign that the log is incomplete. */
    public List<String> signs() {
        List<String> signs = new ArrayList<>();
        if (unmatchedControls >= Math.max(SIGNS_MIN, SHARE_MIN * blocks)) {
            signs.add(Figures.count(unmatchedControls) + " transactions lack their BEGIN or their COMMIT");
        }
        if (blocks == 0
                && timedStatements == statements
                && statements >= STATEMENTS_MIN
                && shortestMicros >= THRESHOLD_MICROS) {
            signs.add("it has no BEGIN and no statement below 1 ms, so log_min_duration_statement seems to be above 0");
        }
        if (skippedNumbers >= Math.max(STATEMENTS_MIN, SKIPPED_SHARE_MIN * (numbered + skippedNumbers))) {
            signs.add("its virtual transaction IDs skip "
                    + Figures.share((double) skippedNumbers / (numbered + skippedNumbers)) + " of the transactions");
        }
        if (conflictsOutsideTransactions >= Math.max(SIGNS_MIN, SKIPPED_SHARE_MIN * conflicts)) {
            signs.add(
                    Figures.count(conflictsOutsideTransactions) + " conflicts hit transactions that it does not show");
        }
        if (transactionsWithoutBegin >= Math.max(SIGNS_MIN, SHARE_MIN * blocks)) {
            signs.add("its virtual transaction IDs show " + Figures.count(transactionsWithoutBegin)
                    + " transactions whose BEGIN and COMMIT are missing");
        }
        if (mayShowOnlyWrites()
                && transactionsWithoutBegin + conflictsOfUnloggedStatements + timedStatements >= SIGNS_MIN) {
            signs.add(
                    "log_statement logged only writes although other statements ran, so it seems to be 'mod' or 'ddl'");
        }
        if (samplingWasSet) {
            signs.add("a sample rate below 1 was set while it was written");
        }
        return signs;
    }
}
