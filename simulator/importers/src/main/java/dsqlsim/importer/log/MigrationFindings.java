package dsqlsim.importer.log;

import dsqlsim.importer.logformat.LogReader;
import dsqlsim.importer.replay.ReplayTally;
import dsqlsim.importer.replay.RequestOutcomes;
import dsqlsim.importer.script.ImportedWorkload;
import dsqlsim.pgbench.LogReport;
import dsqlsim.pgbench.LogReport.ExceededLimit;
import dsqlsim.pgbench.MigrationReport;
import dsqlsim.pgbench.MigrationReport.RefusedRule;
import dsqlsim.pgbench.MigrationReport.TypeAborts;
import dsqlsim.pgbench.MigrationReport.UserOutcome;
import dsqlsim.scenario.ImportFindings;
import dsqlsim.text.Figures;
import dsqlsim.yaml.YamlList;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds the {@link MigrationReport} of a log, and the part of it that a scenario carries to {@code assess}. */
public final class MigrationFindings {
    /** A type's abort rate is an upper bound if at least this share of its aborts depends on a condition. */
    private static final double CONDITIONAL_SHARE_MIN = 0.1;

    private static final int REFUSALS_MAX = 20;

    private MigrationFindings() {}

    /** {@code statementShare} is the share of the statements that were translated. */
    public static MigrationReport report(
            List<RefusedRule> schemaRefusals,
            LogTraffic traffic,
            LoggedWorkload workload,
            LogReader reader,
            double statementShare,
            List<String> omittedConflicts) {
        long attempts = Math.max(1, traffic.load.attempts);
        double complete = workload.modelled.keySet().stream()
                .filter(type -> type.key.templates().stream()
                        .noneMatch(each -> each.omitsConflicts()
                                && (each.item.isUnsupported() || !each.item.omittedTriggers.isEmpty())))
                .mapToDouble(ObservedType::attempts)
                .sum();
        boolean retries = traffic.load.retries();
        boolean omitsStatements = omitsStatements(traffic, reader);
        return new MigrationReport(
                schemaRefusals,
                traffic.refusals.results(attempts),
                traffic.refusals.transactions() / (double) attempts,
                workload.modelled.keySet().stream()
                        .map(type -> aborts(type, retries, omitsStatements || workload.hidesConflicts(type)))
                        .toList(),
                retries,
                reader.isAudit() ? null : outcome(traffic.replay.logged, !reader.hasWholeSeconds()),
                outcome(traffic.replay.withoutRetries, true),
                outcome(traffic.replay.withRetries, true),
                Math.min(statementShare, complete / (double) attempts),
                traffic.templates.all().stream()
                        .filter(StatementTemplate::writesUnknownRowCount)
                        .map(each -> each.item.location() + ": " + ImportedWorkload.shortened(each.item.text))
                        .toList(),
                omittedConflicts);
    }

    private static boolean omitsStatements(LogTraffic traffic, LogReader reader) {
        return reader.mayOmitClasses()
                || traffic.gaps.mayShowOnlyWrites()
                || !traffic.gaps.signs().isEmpty();
    }

    /** Returns a sentence for each reason why translated statements can abort more often than the log and the scenario show. */
    public static List<String> hiddenConflicts(LogTraffic traffic, LoggedWorkload workload, LogReader reader) {
        Map<String, List<String>> typesByReason = new LinkedHashMap<>();
        for (ObservedType type : workload.types) {
            Optional<String> reason = workload.modelled.containsKey(type)
                    ? workload.hiddenConflicts(type)
                    : LoggedWorkload.locking(type).findAny().map(_ -> "the scenario omits these types");
            if (type.omittingStatement().isEmpty()) {
                reason.ifPresent(each -> typesByReason
                        .computeIfAbsent(each, _ -> new ArrayList<>())
                        .add(type.name));
            }
        }
        List<String> sentences = new ArrayList<>();
        typesByReason.forEach((reason, names) -> sentences.add(
                "the scenario can predict too few aborts of " + ObservedType.listed(names) + ", because " + reason));
        if (traffic.shapes.others.attempts > 0) {
            sentences.add(
                    "the scenario can predict too few aborts, because the log has more types than the import keeps");
        }
        if (traffic.load.dropsRetryLimit() && traffic.load.showsRetryLimit()) {
            sentences.add("some logged requests use up their attempts, but the scenario needs unlimited attempts");
        }
        if (!reader.isAudit() && traffic.gaps.mayHideBatches(traffic.load.attempts)) {
            sentences.add("the scenario can predict too few aborts, because the log does not show a driver's batches");
        }
        if (omitsStatements(traffic, reader)) {
            sentences.add("the scenario can predict too few aborts, because the log may omit statements");
        }
        return sentences;
    }

    private static TypeAborts aborts(ObservedType type, boolean retries, boolean mayBeHigher) {
        ReplayTally tally = type.replayed();
        Map<String, Double> tables = new LinkedHashMap<>();
        tally.abortsByTable.entrySet().stream()
                .sorted(Map.Entry.<String, Double>comparingByValue().reversed())
                .forEach(each -> tables.put(each.getKey(), each.getValue() / tally.aborts));
        return new TypeAborts(
                type.name,
                tally.abortRate(retries),
                tally.abortRate(false),
                tables,
                tally.conditionalAborts > CONDITIONAL_SHARE_MIN * tally.aborts,
                mayBeHigher,
                type.key.templates().stream().noneMatch(each -> each.mayLock() || each.omitsConflicts())
                        && tally.aborts == 0);
    }

    private static UserOutcome outcome(RequestOutcomes outcomes, boolean showsLatency) {
        return new UserOutcome(
                outcomes.failedShare(),
                showsLatency ? outcomes.seconds(0.5) : null,
                showsLatency ? outcomes.seconds(0.99) : null);
    }

    /** Returns the value of the scenario's key {@code imported}. */
    public static YamlMap yaml(LogReport log) {
        List<String> refusals = new ArrayList<>();
        for (RefusedRule each : log.dsql().logRefusals()) {
            refusals.add(refusal(
                    each,
                    each.share() > 0
                            ? Figures.share(each.share()) + " of the transactions"
                            : Figures.counted(each.statements(), "logged statement")));
        }
        for (ExceededLimit each : log.limits()) {
            refusals.add(each.transaction() + " exceeds " + each.limit() + " in "
                    + Figures.counted(each.attempts(), "attempt"));
        }
        log.dsql()
                .schemaRefusals()
                .forEach(each -> refusals.add(refusal(
                        each,
                        each.tables().isEmpty() || each.mechanical()
                                ? "the schema"
                                : "the schema of " + ObservedType.listed(each.tables()))));
        YamlList listed = new YamlList();
        refusals.stream().limit(REFUSALS_MAX).forEach(listed::add);
        if (refusals.size() > REFUSALS_MAX) {
            listed.add((refusals.size() - REFUSALS_MAX) + " more, which the import's --report lists");
        }
        List<String> once = log.types().stream()
                .filter(each -> each.attempts() <= 1)
                .map(LogReport.LoggedType::name)
                .toList();
        // Leaving them out must not take the judged traffic below the share that a PASS needs.
        double modelled = log.dsql().modelledShare();
        double judged = modelled - once.size() / (double) Math.max(1, log.attempts());
        if (modelled >= ImportFindings.REPRESENTATIVE_SHARE && judged < ImportFindings.REPRESENTATIVE_SHARE) {
            once = List.of();
        }
        // Rounding down keeps a share below a threshold below it.
        double percent = Math.floor(modelled * 1000 + 1e-6) / 10;
        return new YamlMap()
                .put("modelled", Figures.digits(percent) + "%")
                .put("refusals", refusals.isEmpty() ? null : listed)
                .put("ran-once", once.isEmpty() ? null : once);
    }

    private static String refusal(RefusedRule rule, String subject) {
        return rule.message() + " (" + subject + ", " + rule.file() + ":" + rule.line() + ")";
    }
}
