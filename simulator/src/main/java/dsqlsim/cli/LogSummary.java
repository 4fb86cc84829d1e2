package dsqlsim.cli;

import dsqlsim.importer.replay.SimulatedAborts;
import dsqlsim.pgbench.ImportItem.ImportFate;
import dsqlsim.pgbench.LogReport;
import dsqlsim.pgbench.LogReport.ExceededLimit;
import dsqlsim.pgbench.LogReport.LoggedItem;
import dsqlsim.pgbench.LogReport.LoggedType;
import dsqlsim.pgbench.MigrationReport;
import dsqlsim.pgbench.MigrationReport.RefusedRule;
import dsqlsim.pgbench.MigrationReport.TypeAborts;
import dsqlsim.pgbench.MigrationReport.UserOutcome;
import dsqlsim.render.text.TextTable;
import dsqlsim.scenario.ImportFindings;
import dsqlsim.sql.DialectRules;
import dsqlsim.sql.TransactionLimit;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.Warning;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.workload.RetrySpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The page that {@code import log} prints: what DSQL refuses, what aborts, what users see, and what is unknown. */
final class LogSummary {
    private static final int TYPES_MAX = 15;
    private static final int RULES_MAX = 12;
    private static final int TABLES_MAX = 30;
    private static final int STATEMENTS_MAX = 5;
    private static final int STATEMENT_LENGTH_MAX = 100;

    private static final String SINGLE_REGION = "dsql-single-region";

    private static final String SCHEMA_RULES_UNCHECKED =
            "  Sizes of values, and objects that code or queries create, need a database to check: run dsqlsim serve --init.";

    private LogSummary() {}

    /** {@code simulated} has the abort rates by architecture and transaction, with PostgreSQL first. */
    static List<String> lines(LogReport log, Map<String, Map<String, Double>> simulated) {
        List<String> lines = new ArrayList<>();
        lines.add("Read " + Figures.count(log.attempts()) + " attempts in " + Figures.duration(log.seconds()) + " at "
                + log.isolation()
                + (log.cutOff() == 0
                        ? "."
                        : ", and skipped " + Figures.count(log.cutOff()) + " that the log cuts off."));
        for (List<String> section : List.of(refusals(log), aborts(log, simulated), users(log), unknowns(log))) {
            lines.add("");
            lines.addAll(section);
        }
        log.warnings().forEach(each -> lines.add(warning(each)));
        if (!simulated.isEmpty()) {
            lines.addAll(mismatches(log.types(), simulated.values().iterator().next()));
            lines.addAll(mismatchesWithRetries(log, simulated.get(SINGLE_REGION)));
        }
        return lines;
    }

    /** Returns the page for a schema without a log. */
    static List<String> schema(LogReport log) {
        List<String> lines = new ArrayList<>(List.of("What DSQL refuses"));
        addSchemaRules(lines, log.dsql());
        lines.addAll(
                List.of("", "What is unknown", "  Refused statements and aborts need a log.", SCHEMA_RULES_UNCHECKED));
        log.warnings().forEach(each -> lines.add(warning(each)));
        return lines;
    }

    static List<String> refusals(LogReport log) {
        MigrationReport dsql = log.dsql();
        List<String> lines = new ArrayList<>(List.of("What DSQL refuses"));
        if (dsql.logRefusals().isEmpty() && log.limits().isEmpty()) {
            lines.add("  In the log: no statement breaks a rule.");
        } else {
            lines.add(
                    dsql.refusedShare() == 0
                            ? "  In the log:"
                            : "  In the log: " + Figures.share(dsql.refusedShare())
                                    + " of the transactions have a refused statement.");
        }
        addRules(lines, dsql.logRefusals());
        for (ExceededLimit each : log.limits()) {
            lines.add("    " + Figures.share((double) each.attempts() / log.attempts()) + "  " + each.limit() + ": "
                    + each.transaction() + " reaches " + Figures.count(Math.round(each.largest())) + " " + each.unit()
                    + ", which exceeds DSQL's limit of " + Figures.count(Math.round(each.allowed())));
            for (TransactionLimit limit : TransactionLimit.values()) {
                if (limit.parameter.equals(each.limit())) {
                    lines.add("      " + limit.instead);
                }
            }
        }
        addSchemaRules(lines, dsql);
        return lines;
    }

    private static void addSchemaRules(List<String> lines, MigrationReport dsql) {
        lines.add(
                dsql.schemaRefusals().isEmpty() ? "  In the schema: no statement breaks a rule." : "  In the schema:");
        addRules(
                lines,
                dsql.schemaRefusals().stream()
                        .filter(each -> !each.mechanical())
                        .toList());
        Map<String, Long> mechanical = dsql.schemaRefusals().stream()
                .filter(RefusedRule::mechanical)
                .collect(Collectors.toMap(RefusedRule::rule, RefusedRule::statements, Long::sum, LinkedHashMap::new));
        if (!mechanical.isEmpty()) {
            lines.add(mechanical.entrySet().stream()
                    .map(each -> each.getKey() + " (" + Figures.count(each.getValue()) + ")")
                    .collect(Collectors.joining(", ", "    Mechanical rewrites, which --report explains: ", "")));
        }
        lines.add("  " + DialectRules.bundled().dateNote());
    }

    /** Adds each error text with its place, and the replacement once for each rule. */
    private static void addRules(List<String> lines, List<RefusedRule> broken) {
        Map<String, List<RefusedRule>> byRule = broken.stream()
                .collect(Collectors.groupingBy(RefusedRule::rule, LinkedHashMap::new, Collectors.toList()));
        for (List<RefusedRule> rule : byRule.values().stream().limit(RULES_MAX).toList()) {
            for (RefusedRule each : rule.subList(0, Math.min(STATEMENTS_MAX, rule.size()))) {
                lines.add("    "
                        + (each.share() > 0
                                ? Figures.share(each.share())
                                : Figures.counted(each.statements(), "statement"))
                        + "  " + each.rule() + ": " + each.message() + " (" + each.file() + ":" + each.line() + ")");
            }
            addRest(lines, "    ", rule.size() - STATEMENTS_MAX);
            Set<String> tables = new LinkedHashSet<>();
            rule.forEach(each -> tables.addAll(each.tables()));
            if (!tables.isEmpty()) {
                lines.add("      " + Figures.counted(tables.size(), "table") + ": "
                        + tables.stream().limit(TABLES_MAX).collect(Collectors.joining(", ")));
                addRest(lines, "      ", tables.size() - TABLES_MAX);
            }
            rule.stream().map(RefusedRule::instead).distinct().forEach(each -> lines.add("      " + each));
        }
        addRest(lines, "    ", byRule.size() - RULES_MAX);
    }

    private static List<String> aborts(LogReport log, Map<String, Map<String, Double>> simulated) {
        List<TypeAborts> aborts = log.dsql().aborts();
        List<List<String>> rows = new ArrayList<>();
        rows.add(new ArrayList<>(List.of("transaction", "attempts", "rate", "log", "DSQL", "on table")));
        if (!simulated.isEmpty()) {
            rows.get(0).addAll(List.of("scenario", "multi-region"));
        }
        // The types with the most aborts come first, so that a rare one is not cut off.
        List<Integer> order = writingTypes(log)
                .sorted(Comparator.comparingDouble(
                        i -> -aborts.get(i).abortRate() * log.types().get(i).attempts()))
                .toList();
        for (int i : order.subList(0, Math.min(TYPES_MAX, order.size()))) {
            LoggedType type = log.types().get(i);
            List<String> row = new ArrayList<>(List.of(
                    type.name(),
                    Figures.count(type.attempts()),
                    Figures.rate(type.attemptsPerSecond()),
                    Figures.share(type.abortRate()),
                    bound(aborts.get(i).mayBeLower(), aborts.get(i).mayBeHigher())
                            + Figures.share(aborts.get(i).abortRate()),
                    tables(aborts.get(i))));
            simulated.values().stream().skip(1).forEach(each -> row.add(Figures.share(each.get(type.name()))));
            rows.add(row);
        }
        List<String> lines =
                new ArrayList<>(List.of("What will abort" + (isRefused(log) ? ", once nothing is refused" : "")));
        lines.addAll(TextTable.leftAligned(rows).lines("  "));
        addRest(lines, "  ", order.size() - TYPES_MAX);
        if (order.size() < aborts.size()) {
            lines.add("  " + Figures.counted(aborts.size() - order.size(), "read-only type") + " cannot abort.");
        }
        lines.add("  DSQL: its commit rule, applied to the logged transactions in one region"
                + (log.dsql().showsRetries() ? " with their retries." : " without retries.")
                + (simulated.isEmpty() ? "" : " The last two columns are simulated."));
        return lines;
    }

    /** The positions of the types that may write or lock rows. */
    private static Stream<Integer> writingTypes(LogReport log) {
        return IntStream.range(0, log.types().size())
                .filter(i -> !log.dsql().aborts().get(i).readOnly())
                .boxed();
    }

    /** Describes the writing type that fails most often. The share of a type that ran once is no rate. */
    private static Optional<String> worstWrite(LogReport log) {
        List<TypeAborts> aborts = log.dsql().aborts();
        return writingTypes(log)
                .max(Comparator.<Integer, Boolean>comparing(
                                i -> log.types().get(i).attempts() > 1)
                        .thenComparingDouble(i -> aborts.get(i).abortRateWithoutRetries()))
                .map(aborts::get)
                .map(worst -> "  The worst writing transaction is " + worst.transaction() + ": "
                        + bound(worst.mayBeLower(), worst.mayBeHigher())
                        + Figures.share(worst.abortRateWithoutRetries()) + " fail on DSQL without retries.");
    }

    private static boolean isRefused(LogReport log) {
        return log.dsql().refusedShare() > 0 || !log.limits().isEmpty();
    }

    private static String bound(boolean mayBeLower, boolean mayBeHigher) {
        if (mayBeLower) {
            return mayBeHigher ? "uncertain: " : "at most ";
        }
        return mayBeHigher ? "at least " : "";
    }

    private static String tables(TypeAborts type) {
        Function<Map.Entry<String, Double>, String> text =
                each -> each.getKey() + (type.tables().size() > 1 ? " " + Figures.share(each.getValue()) : "");
        return type.tables().isEmpty()
                ? Figures.NONE
                : type.tables().entrySet().stream().limit(2).map(text).collect(Collectors.joining(", "));
    }

    private static List<String> users(LogReport log) {
        MigrationReport dsql = log.dsql();
        String bound = bound(
                dsql.aborts().stream().anyMatch(TypeAborts::mayBeLower),
                !dsql.omittedConflicts().isEmpty());
        List<List<String>> rows =
                new ArrayList<>(List.of(List.of("all transactions", "fail by conflict", "p50", "p99")));
        if (dsql.logged() != null) {
            rows.add(outcome("in the log", "", dsql.logged()));
        }
        rows.add(outcome("on DSQL without retries", bound, dsql.withoutRetries()));
        rows.add(outcome(
                dsql.showsRetries()
                        ? "on DSQL with the log's retries"
                        : "on DSQL with up to " + RetrySpec.DEFAULT.attempts() + " attempts",
                bound,
                dsql.withRetries()));
        List<String> lines =
                new ArrayList<>(List.of("What users will see" + (isRefused(log) ? ", once nothing is refused" : "")));
        worstWrite(log).ifPresent(lines::add);
        lines.addAll(TextTable.leftAligned(rows).lines("  "));
        if (!dsql.showsRetries()) {
            lines.add("  The log shows no retry code, so the scenario assumes none.");
        }
        return lines;
    }

    private static List<String> outcome(String label, String bound, UserOutcome outcome) {
        return List.of(
                label,
                bound + Figures.share(outcome.failedShare()),
                Figures.duration(outcome.p50Seconds()),
                Figures.duration(outcome.p99Seconds()));
    }

    private static List<String> unknowns(LogReport log) {
        MigrationReport dsql = log.dsql();
        List<String> lines = new ArrayList<>(List.of("What is unknown"));
        lines.add("  The scenario models " + Figures.share(dsql.modelledShare()) + " of the traffic."
                + (dsql.modelledShare() < ImportFindings.REPRESENTATIVE_SHARE
                        ? " That is too little for a PASS in assess."
                        : ""));
        lines.addAll(unsupported(log));
        if (!dsql.uncheckedWrites().isEmpty()) {
            lines.add(
                    "  The row limit is unchecked for these writes, because the log does not show their number of rows:");
            dsql.uncheckedWrites().stream().limit(STATEMENTS_MAX).forEach(each -> lines.add("    " + each));
            addRest(lines, "    ", dsql.uncheckedWrites().size() - STATEMENTS_MAX);
        }
        if (dsql.aborts().stream().anyMatch(TypeAborts::mayBeLower)) {
            lines.add(
                    "  \"At most\" is an upper bound: a write with a further condition may match no row, and then has no conflict.");
        }
        if (!dsql.omittedConflicts().isEmpty()) {
            lines.add(
                    "  \"At least\" is a lower bound: the log may not show all rows that the transaction writes or locks.");
        }
        lines.add(SCHEMA_RULES_UNCHECKED);
        return lines;
    }

    /** Returns the most frequent statements that were not translated, each with the reason. */
    static List<String> unsupported(LogReport log) {
        List<LoggedItem> items = log.items().stream()
                .filter(each -> each.fate() == ImportFate.UNSUPPORTED)
                .toList();
        List<String> lines =
                new ArrayList<>(items.isEmpty() ? List.of() : List.of("  These statements are not modelled:"));
        for (LoggedItem item : items.subList(0, Math.min(STATEMENTS_MAX, items.size()))) {
            lines.add("    " + Figures.share(item.share()) + "  " + shortened(item.text()));
            lines.add("      " + item.file() + ":" + item.line() + ": " + item.reason());
        }
        addRest(lines, "    ", items.size() - STATEMENTS_MAX);
        return lines;
    }

    /** Returns a warning for each type whose abort rate on simulated PostgreSQL differs from the log's by more than chance explains. */
    static List<String> mismatches(List<LoggedType> types, Map<String, Double> onPostgres) {
        List<String> lines = new ArrayList<>();
        for (LoggedType type : types) {
            Double logged = type.abortRate();
            Double simulated = onPostgres.get(type.name());
            if (logged != null
                    && simulated != null
                    && SimulatedAborts.differs(logged, simulated, (double) type.attempts())) {
                lines.add(warning(type.name() + " aborts " + Figures.share(logged) + " in the log but "
                        + Figures.share(simulated) + " on simulated PostgreSQL, so its predictions are unreliable"));
            }
        }
        return lines;
    }

    /** The import compares the scenario with the commit rule without retries. This makes the same comparison with them. */
    private static List<String> mismatchesWithRetries(LogReport log, Map<String, Double> onDsql) {
        List<String> lines = new ArrayList<>();
        for (int i = 0; log.dsql().showsRetries() && i < log.types().size(); i++) {
            TypeAborts type = log.dsql().aborts().get(i);
            Double simulated = onDsql.get(type.transaction());
            if (simulated != null
                    && SimulatedAborts.differs(type.abortRate(), simulated, (double)
                            log.types().get(i).attempts())) {
                lines.add(warning("with retries, " + type.transaction() + " aborts " + Figures.share(type.abortRate())
                        + " by DSQL's commit rule but " + Figures.share(simulated) + " in the scenario"));
            }
        }
        return lines;
    }

    /** Keeps both ends, because the table and the key come after a long list of columns. */
    private static String shortened(String text) {
        int half = STATEMENT_LENGTH_MAX / 2;
        return text.length() <= STATEMENT_LENGTH_MAX
                ? text
                : text.substring(0, half - 5) + " ... " + text.substring(text.length() - half);
    }

    private static void addRest(List<String> lines, String indent, int omitted) {
        if (omitted > 0) {
            lines.add(indent + "and " + omitted + " more, which --report lists");
        }
    }

    static String warning(String text) {
        return new Warning(WarningKind.IMPORT_DIFFERENCE, text).line();
    }
}
