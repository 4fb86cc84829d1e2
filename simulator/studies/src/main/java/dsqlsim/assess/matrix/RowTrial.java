package dsqlsim.assess.matrix;

import dsqlsim.assess.matrix.CellMeasurement.ObjectivePart;
import dsqlsim.assess.matrix.MarginSearch.FoundMargin;
import dsqlsim.assess.matrix.TargetTrial.TargetRun;
import dsqlsim.evidence.CaseEvidence;
import dsqlsim.evidence.RunRequest;
import dsqlsim.ledger.Kind;
import dsqlsim.ledger.Ledger;
import dsqlsim.report.AssessmentResult.DecidingFact;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.Extent;
import dsqlsim.report.FaultResult.RecoveryRange;
import dsqlsim.report.ServiceRecovery;
import dsqlsim.report.SettledState;
import dsqlsim.report.Verdict;
import dsqlsim.scenario.ValueOrigin;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The runs of one row of the matrix, with what qualifies its verdict.
 *
 * @param range of the worst target's RTO; null without one
 * @param state the worst state after the failure; null without one
 * @param application the downtime of the worst run, and the longest of the database in any target; null without a hosted workload
 */
public record RowTrial(
        List<TargetTrial> targets,
        ServiceRecovery application,
        SettledState state,
        RecoveryRange range,
        List<TestedFact> facts) {
    /** A setup whose first runs all pass is not examined further. */
    private static final int SCREENING_RUNS = 6;

    /**
     * A fact that entered a row.
     *
     * @param need the clause that says how far the row's verdict depends on it; null if the fact is stated, or if no tested value
     *     reverses the verdict
     * @param margin null unless a larger value reverses the pass
     */
    record TestedFact(UserFact fact, String need, FoundMargin margin) {}

    public static RowTrial of(Trials trials, SystemFile system, FailureRow row) {
        List<TargetTrial> targets =
                trials.each(trials.row(system, row), each -> each.hasConflicts() ? each : trials.followed(each));
        TargetTrial worst = CaseEvidence.worst(targets);
        // Each fact is tested on the worst target that it entered.
        List<TargetTrial> worstFirst = new ArrayList<>(targets);
        worstFirst.sort(CaseEvidence.BY_VERDICT.reversed());
        boolean passes =
                worst.measured().verdict() == Verdict.MET || worst.measured().isUnplaced();
        Map<String, Supplier<TestedFact>> tests = new LinkedHashMap<>();
        for (TargetTrial trial : worstFirst) {
            UserFact.behind(trial)
                    .forEach(fact -> tests.putIfAbsent(fact.name(), () -> {
                        // The margins of the database's timers belong to the last stage.
                        if (fact.stated() || (passes && fact.isTimer())) {
                            return new TestedFact(fact, null, null);
                        }
                        return passes
                                ? tested(trials, trial, fact)
                                : new TestedFact(
                                        fact,
                                        new MissedRow(trials, targets)
                                                .need(fact)
                                                .orElse(null),
                                        null);
                    }));
        }
        return new RowTrial(
                targets,
                application(trials, targets),
                RowState.of(trials, targets, true),
                null,
                trials.each(List.copyOf(tests.values()), Supplier::get));
    }

    /**
     * Follows the misses by conflicts too, which the first stage leaves out. A miss keeps its lower bound if conflicts on the same tables
     * already last until the repair in another row.
     */
    public static List<RowTrial> followed(Trials trials, List<RowTrial> column) {
        List<RowTrial> all = new ArrayList<>(column);
        for (int i = 0; i < all.size(); i++) {
            List<TargetTrial> known = all.stream()
                    .flatMap(row -> row.targets.stream())
                    .filter(each -> each.hasConflicts()
                            && each.measured().effect().detail().permanent())
                    .toList();
            all.set(i, all.get(i).followedUnlessLike(trials, known));
        }
        return all;
    }

    private RowTrial followedUnlessLike(Trials trials, List<TargetTrial> lasting) {
        List<TargetTrial> whole = trials.each(
                targets,
                trial -> trial.hasConflicts()
                                && lasting.stream()
                                        .anyMatch(each -> each.measured()
                                                .evidence()
                                                .hotTables()
                                                .equals(trial.measured()
                                                        .evidence()
                                                        .hotTables()))
                        ? trial
                        : trials.followed(trial));
        TargetTrial worst = CaseEvidence.worst(whole);
        FailureEffect effect = worst.measured().effect();
        // A database that was not interrupted needs no second control run of the followed length.
        boolean known = application != null
                && Objects.equals(application.database(), 0.0)
                && worst.target().equals(worst().target())
                && effect.detail().application() != null;
        return new RowTrial(
                whole,
                known ? withDatabase(effect.detail().application(), application) : application(trials, whole),
                RowState.of(trials, whole, true),
                range,
                facts);
    }

    /** Returns this row with the range of its RTO. */
    public RowTrial ranged(Trials trials) {
        return new RowTrial(targets, application, state, trials.range(worst()), facts);
    }

    /** Returns a row for each target alone, with its pooled states. Only the worst target has the range, the facts and a control run. */
    public List<RowTrial> cases(Trials trials) {
        return trials.each(targets, each -> {
            boolean worst = each.target().equals(worst().target());
            FailureEffect effect = each.measured().effect();
            ServiceRecovery own = effect == null ? null : effect.detail().application();
            if (own != null && application != null && Objects.equals(application.database(), 0.0)) {
                own = withDatabase(own, application);
            } else if (worst) {
                own = application(trials, each);
            }
            return new RowTrial(
                    List.of(each.withStates(RowState.pooled(trials, each))),
                    own,
                    null,
                    worst ? range : null,
                    worst ? facts : List.of());
        });
    }

    /** Runs a row for its verdict and figures. Its facts are not varied. */
    public static RowTrial plain(Trials trials, SystemFile system, FailureRow row) {
        List<TargetTrial> targets = trials.row(system, row);
        return new RowTrial(
                targets,
                application(trials, targets),
                RowState.of(trials, targets, false),
                null,
                UserFact.behind(CaseEvidence.worst(targets)).stream()
                        .map(each -> new TestedFact(each, null, null))
                        .toList());
    }

    /**
     * Returns the worst service recovery, with the longest database downtime of any target. A target's service downtime bounds its database
     * downtime, so only targets above the current maximum are examined. If such a target has no database figure, the row has none.
     */
    private static ServiceRecovery application(Trials trials, List<TargetTrial> targets) {
        ServiceRecovery worst = application(trials, CaseEvidence.worst(targets));
        for (TargetTrial each : targets) {
            if (worst != null
                    && worst.database() != null
                    && each.measured().outage().seconds() > worst.database()) {
                ServiceRecovery other = application(trials, each);
                if (other != null
                        && (other.databaseUnknown() == null || !trials.isScreening())
                        && (other.database() == null || other.database() > worst.database())) {
                    worst = withDatabase(worst, other);
                }
            }
        }
        return worst;
    }

    /**
     * The figure of the database is missing if the application was disturbed. The run is then repeated with its control run. That figure
     * decides no verdict, so it needs no run at full size.
     */
    private static ServiceRecovery application(Trials trials, TargetTrial worst) {
        ServiceRecovery known = worst.measured().effect() == null
                ? null
                : worst.measured().effect().detail().application();
        if (known == null || known.databaseUnknown() == null || trials.isScreening()) {
            return known;
        }
        CellRun shown = worst.shown().run();
        RunRequest made = shown.request();
        RunRequest cheap =
                made.isFullSize() && made.model().scalesLoad() ? made.loaded().unwatched() : made;
        if (made.isFollowed() && worst.measured().awaitsKeepAlive()) {
            // The database does not wait for the users' connections, so the run of the verdict is long enough.
            cheap = worst.place().request(made.number()).loaded().unwatched();
            shown = worst.place().run(cheap);
        }
        ServiceRecovery both = trials.measure(shown.as(cheap.withDatabaseFigure()))
                .effect()
                .detail()
                .application();
        return withDatabase(known, both);
    }

    private static ServiceRecovery withDatabase(ServiceRecovery known, ServiceRecovery both) {
        return new ServiceRecovery(
                        known.strategies(),
                        known.service(),
                        both.database(),
                        both.databaseUnknown(),
                        known.serviceUnknown())
                .reconciled();
    }

    private static TestedFact tested(Trials trials, TargetTrial trial, UserFact fact) {
        String subject = fact.name() + " (" + fact.value() + ")";
        MarginSearch search = fact.input() == null ? null : new MarginSearch(trials, trial, fact.input());
        if (search != null && search.isReversed()) {
            FoundMargin margin = search.found();
            String room = margin.limit() > fact.input().assumed()
                    ? "passes up to " + fact.quantity().apply(margin.limit())
                    : "has no margin";
            return new TestedFact(fact, subject + ": " + room, margin);
        }
        Optional<SystemTarget> other = fact.otherwise() == null
                ? Optional.empty()
                : trial.place().edited(fact.otherwise().edit());
        boolean needed =
                other.isPresent() && fails(trials, other.get(), trial.runs().size());
        return new TestedFact(
                fact,
                needed ? subject + ": missed in a run with " + fact.otherwise().text() : null,
                null);
    }

    private static boolean fails(Trials trials, SystemTarget other, int runs) {
        for (int replication = 0; replication < Math.min(runs, SCREENING_RUNS); replication++) {
            if (!trials.firstLook(other, other.request(replication).unwatched()).databasePasses()) {
                return true; // One miss is reason enough to ask for the fact.
            }
        }
        return false;
    }

    public TargetTrial worst() {
        return CaseEvidence.worst(targets);
    }

    /** Returns the evidence of all targets, starting with the worst one. */
    public CaseEvidence<TargetRun> evidence() {
        TargetTrial worst = worst();
        return targets.stream()
                .filter(each -> !each.target().label().equals(worst.target().label()))
                .map(TargetTrial::evidence)
                .reduce(worst.evidence(), CaseEvidence::and);
    }

    /** Returns the target with the worst miss of a passing row, which shows that run; empty for other rows. */
    public Optional<TargetTrial> rareMiss() {
        return evidence()
                .rareMiss()
                .flatMap(run -> targets.stream()
                        .filter(each -> each.runs().contains(run))
                        .findFirst()
                        .map(each -> new TargetTrial(
                                each.system(),
                                each.row(),
                                each.target(),
                                each.runs(),
                                run,
                                run.measured(),
                                each.share())));
    }

    /** Returns true if every target passes, or lacks only the place of the application. */
    public boolean passes() {
        return targets.stream().allMatch(TargetTrial::databasePasses);
    }

    /** Returns the effect of the worst target, with the most data at risk in any target. */
    public FailureEffect effect() {
        FailureEffect effect = worst().measured().effect();
        for (TargetTrial each : targets) {
            FailureEffect other = each.measured().effect();
            if (other != null
                    && effect != null
                    && effect.rpo() != null
                    && (other.rpo() == null || Extent.ORDER.compare(other.dataLoss(), effect.dataLoss()) > 0)) {
                effect = effect.with(
                        other.rpo(), effect.unknown(), effect.detail().withDataLoss(other.dataLoss()));
            }
        }
        return effect;
    }

    /** Returns the assumed facts that the row's verdict needs, a clause each. */
    public List<String> needs() {
        return facts.stream().map(TestedFact::need).filter(Objects::nonNull).toList();
    }

    /** Returns the facts of a column, each with the rows that it entered. */
    public static List<DecidingFact> facts(List<RowTrial> column) {
        Map<String, DecidingFact> all = new LinkedHashMap<>();
        for (RowTrial row : column) {
            for (TestedFact tested : row.facts) {
                UserFact fact = tested.fact;
                String key = fact.name() + " " + fact.stated() + " " + fact.value();
                List<String> failures =
                        new ArrayList<>(all.containsKey(key) ? all.get(key).failures() : List.of());
                failures.add(row.worst().row().name());
                all.put(
                        key,
                        new DecidingFact(
                                fact.name(),
                                fact.stated(),
                                fact.value(),
                                failures,
                                fact.origin() == ValueOrigin.IMPORTED,
                                fact.isTimer() ? fact.input().id() : null,
                                fact.isPublished(row.worst().system().settings()),
                                (all.containsKey(key) && all.get(key).affectsRpo())
                                        || (fact.input() != null && fact.input().part() == ObjectivePart.RPO),
                                fact.isTimer() ? null : fact.parameter()));
            }
        }
        return List.copyOf(all.values());
    }

    /** Returns the margins of the facts that are times. The margin of a size is only in its cell. */
    public List<FoundMargin> margins() {
        return facts.stream()
                .map(TestedFact::margin)
                .filter(each -> each != null
                        && Ledger.find(each.input().id()).orElseThrow().kind() != Kind.SIZE)
                .toList();
    }
}
