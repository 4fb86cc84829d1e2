package dsqlsim.render.summary;

import dsqlsim.render.document.Headline;
import dsqlsim.render.narrative.DataLoss;
import dsqlsim.render.narrative.FaultWords;
import dsqlsim.render.narrative.MetricWords;
import dsqlsim.render.narrative.Story;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.Extent;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Limit;
import dsqlsim.report.LimitCase;
import dsqlsim.report.LimitResult;
import dsqlsim.report.OccurredFaults;
import dsqlsim.report.OutageWithoutFault;
import dsqlsim.report.PassStatus;
import dsqlsim.report.Requirement;
import dsqlsim.report.RunResult;
import dsqlsim.report.SafetyResult;
import dsqlsim.report.SafetyResult.SafetyVerdict;
import dsqlsim.report.StatedLimit;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.report.Verdict;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.MetricPeriod;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Builds the table of limits: the objectives, the expectations, the safety checks and the requirements. */
public final class LimitRows {
    private static final Comparator<FaultResult> BY_DOWNTIME =
            Comparator.comparing(FaultResult::downtime, Extent.ORDER);
    private static final Comparator<FaultResult> BY_DATA_LOSS =
            Comparator.comparing(FaultResult::dataLoss, Extent.ORDER);

    private final RunResult result;
    private final RunResult run;
    private final ConfirmationReport seeds;
    private final List<LimitRow> rows = new ArrayList<>();

    public LimitRows(RunResult result, List<Requirement> requirements) {
        this.result = result;
        this.run = result.shownRun();
        this.seeds = new ConfirmationReport(result);
        addObjectives();
        List<LimitRow> expected = run.expectations().stream().map(this::row).toList();
        expected.stream().sorted(Comparator.comparing(each -> !each.isUnmet())).forEach(this::addOrMerge);
        addSafety();
        requirements.forEach(each -> rows.add(new LimitRow(
                judged(new Headline("Requirement", "", "", each.name(), Tone.PLAIN), "", each.verdict()),
                null,
                null,
                null,
                null,
                true)));
    }

    public List<LimitRow> all() {
        return List.copyOf(rows);
    }

    /** Returns the row of the limit that decided the verdict; empty if nothing is judged. */
    public Optional<LimitRow> deciding() {
        return rows.stream()
                .filter(each -> each.figure().status() != null && each.metric() != null)
                .filter(each -> each.limit() != null || each.isUnmet())
                .max(LimitRow.RANK);
    }

    /** Returns the fault of the deciding limit. If that limit names none, it is the fault that did the most harm. */
    public Optional<FaultResult> fault() {
        return deciding()
                .filter(each -> each.isUnmet() || each.used() > 0)
                .map(LimitRow::fault)
                .or(() -> worst(run.faults(), BY_DATA_LOSS.thenComparing(BY_DOWNTIME)));
    }

    private static Optional<FaultResult> worst(List<FaultResult> faults, Comparator<FaultResult> order) {
        return faults.stream()
                .filter(each -> !FaultWords.isResponse(each))
                .max(order.thenComparing(each -> each.noEffect() == null));
    }

    private void addObjectives() {
        RunFigures figures = new RunFigures(run);
        figures.groups().forEach((group, faults) -> {
            List<Headline> both = figures.recovery(group, faults);
            rows.add(half(both.getFirst(), LimitForm.RTO, faults));
            rows.add(half(both.getLast(), LimitForm.RPO, faults));
        });
        if (rows.isEmpty()) {
            String down = OutageWithoutFault.worst(run)
                    .map(each -> Extent.of(
                                    each.outageWithoutFault().seconds(),
                                    each.outageWithoutFault().recovered())
                            .text())
                    .orElse("none");
            String lost = run.overwritten() == 0 ? "none" : Figures.counted(run.overwritten(), "write");
            rows.add(withoutFault(RunFigures.RTO, MetricName.RTO, down));
            rows.add(withoutFault(RunFigures.RPO, MetricName.RPO, lost));
        }
        new OccurredFaults(run.faults()).absentOf(result.limits()).forEach(each -> {
            MetricKey key = key(each);
            Headline absent = new Headline(
                    Words.capitalized(MetricWords.name(result, key)),
                    key.label(),
                    "not tested",
                    "the fault did not occur in this run",
                    Tone.UNSURE);
            rows.add(row(absent, Figures.value(each.bound(), each.unit()), each, null, null, Verdict.MET));
        });
    }

    private static LimitRow withoutFault(String label, MetricName name, String value) {
        return new LimitRow(
                new Headline(label, name.label(), value, "without a fault", Tone.PLAIN),
                MetricKey.of(name),
                null,
                null,
                null,
                true);
    }

    /** Faults of one type share their objective. The row has the limit of the worst fault. */
    private LimitRow half(Headline figure, LimitForm half, List<FaultResult> faults) {
        boolean rto = half == LimitForm.RTO;
        Comparator<FaultResult> byVerdict =
                Comparator.comparingInt(each -> Verdict.severity(run.verdictOn(new StatedLimit(half, each.id()))));
        FaultResult fault = worst(faults, byVerdict.thenComparing(rto ? BY_DOWNTIME : BY_DATA_LOSS))
                .orElse(faults.getFirst());
        double value = (rto ? fault.downtime() : fault.dataLoss()).seconds();
        MetricKey key =
                MetricKey.of(rto ? MetricName.RTO : MetricName.DATA_AT_RISK).in(MetricPeriod.during(fault.id()));
        StatedLimit own = new StatedLimit(half, fault.id());
        Optional<LimitResult> limit = faults.stream()
                .flatMap(each -> limit(new StatedLimit(half, each.id()), each).stream())
                .max(Comparator.comparingInt((LimitResult each) -> Verdict.severity(each.verdict()))
                        .thenComparing(each -> each.limit().equals(own)));
        if (limit.isEmpty()) {
            return new LimitRow(noting(figure, seeds.rangeOfRuns(key)), key, null, fault, value, true);
        }
        DataLoss loss = DataLoss.of(run, faults);
        // An RPO objective judges the data at risk, so that is the figure of its row.
        Headline judged = rto || loss.exposure() == null
                ? noting(figure, whyUnverified(limit.get(), figure, fault))
                : new Headline(
                        figure.label(),
                        figure.definition(),
                        Extent.of(loss.exposure().seconds(), !loss.grows()).text(),
                        joined("at risk", loss.counts() + " in this run", whyUnverified(limit.get(), figure, fault)),
                        figure.tone());
        return row(judged, figure.objective(), limit.get(), fault, value, run.verdictOn(own));
    }

    /** Returns the reason why one half of an objective is not verified, unless the title has it. */
    private String whyUnverified(LimitResult half, Headline figure, FaultResult fault) {
        String growth = half.limit().kind() == LimitForm.RPO
                ? fault.findings().questions().whyLossCanGrow()
                : null;
        String reason = growth == null ? fault.findings().whyUnverifiedBriefly() : growth;
        return half.verdict() != Verdict.UNKNOWN
                        || reason == null
                        || figure.value().equals("unknown")
                        || (growth == null
                                && fault.findings()
                                        .doubt()
                                        .filter(RunCaveats.namedDoubts(result)::contains)
                                        .isPresent())
                ? ""
                : "but " + reason;
    }

    /** A result up to 0.14.0 lists no limits, and another seed can have an operation that the first has not. */
    private Optional<LimitResult> limit(StatedLimit id, FaultResult fault) {
        return Stream.concat(
                        result.limits().stream(),
                        Limit.ofObjective(fault).stream()
                                .map(each -> LimitResult.of(each, run.verdictOn(each.id()), true)))
                .filter(each -> each.limit().equals(id) && each.verdict() != null)
                .findFirst();
    }

    private LimitRow row(ExpectationResult own) {
        StatedLimit id = StatedLimit.expectation(own.text());
        String value = ExpectationFigure.value(own);
        return result.limits().stream()
                .filter(each -> each.limit().equals(id))
                .findFirst()
                .map(limit -> {
                    MetricKey key = key(limit);
                    String name = MetricWords.name(run, key);
                    String label = key.statistic() == null ? Words.capitalized(name) : name;
                    Headline figure = new Headline(
                            label, key.name().label(), value, ExpectationFigure.remarks(run, own, key), Tone.PLAIN);
                    return row(
                            figure,
                            LimitRow.bound(limit),
                            limit,
                            faultOf(key),
                            own.worst() == null ? own.value() : own.worst(),
                            own.verdict());
                })
                .orElseGet(() -> new LimitRow(
                        judged(
                                new Headline(
                                        own.text(),
                                        "",
                                        value,
                                        joined(ExpectationFigure.remarks(run, own, null), seeds.seeds(id, null)),
                                        Tone.PLAIN),
                                "",
                                own.verdict()),
                        null,
                        null,
                        null,
                        own.value(),
                        true));
    }

    private static MetricKey key(LimitResult limit) {
        return MetricKey.parse(limit.metric())
                .orElseThrow()
                .about(limit.scope())
                .in(MetricPeriod.parse(limit.period()));
    }

    /** A downtime or a data loss of the whole run belongs to the fault that has the largest. */
    private @Nullable FaultResult faultOf(MetricKey key) {
        String id = key.period().fault();
        if (id != null) {
            return run.faults().stream()
                    .filter(each -> each.id().equals(id))
                    .findFirst()
                    .orElse(null);
        }
        return key.kind() == MetricKind.DOWNTIME
                ? worst(run.faults(), BY_DOWNTIME).orElse(null)
                : key.kind() == MetricKind.DATA_LOSS
                        ? worst(run.faults(), BY_DATA_LOSS).orElse(null)
                        : null;
    }

    /** If only another seed misses a limit, its row has that seed's figure, and names the seed. */
    private LimitRow row(
            Headline figure,
            String bound,
            LimitResult limit,
            @Nullable FaultResult fault,
            @Nullable Double value,
            @Nullable Verdict own) {
        Verdict verdict = Objects.requireNonNullElse(limit.verdict(), Verdict.MET);
        Optional<LimitCase> other = result.cases().stream()
                .filter(each -> each.limit().equals(limit.limit())
                        && each.seed() != run.run().seed())
                .filter(_ -> verdict == Verdict.MISSED && own != Verdict.MISSED)
                .findFirst();
        Headline shown = other.map(each -> new Headline(
                        figure.label(),
                        figure.definition(),
                        each.value() == null ? "" : Figures.value(each.value(), limit.unit()),
                        "with seed " + each.seed(),
                        Tone.PLAIN))
                .orElse(figure);
        return new LimitRow(
                judged(noting(shown, seeds.seeds(limit.limit(), key(limit))), bound, verdict),
                key(limit),
                limit,
                fault,
                value,
                other.isEmpty());
    }

    /** An expectation takes the place of the same figure without a limit. It is left out if an objective states the same limit. */
    private void addOrMerge(LimitRow expected) {
        Headline own = expected.figure();
        boolean general =
                expected.metric() != null && expected.metric().arguments().isEmpty();
        if (general
                && expected.metric().name() == MetricName.VIOLATIONS
                && expected.limitsHarm()
                && expected.limit().bound() == 0
                && Objects.equals(expected.value(), 0.0)
                && !expected.isUnmet()) {
            return; // The row of the safety checks says the same.
        }
        for (int i = 0; general && i < rows.size(); i++) {
            LimitRow other = rows.get(i);
            boolean same = own.definition().equals(other.figure().definition())
                    && own.value().equals(other.figure().value());
            if (same && other.limit() == null) {
                Headline named = new Headline(
                        other.figure().label(),
                        own.definition(),
                        own.value(),
                        own.note().isEmpty() ? other.figure().note() : own.note(),
                        own.tone(),
                        own.objective(),
                        own.status());
                rows.set(
                        i,
                        new LimitRow(
                                named,
                                expected.metric(),
                                expected.limit(),
                                expected.fault(),
                                expected.value(),
                                expected.ownStatus()));
                return;
            }
            if (same
                    && other.id().kind() != LimitForm.EXPECTATION
                    && own.status() == other.figure().status()
                    && expected.limitsHarm()
                    && expected.limit().bound().equals(other.limit().bound())) {
                return;
            }
        }
        rows.add(expected);
    }

    private void addSafety() {
        List<SafetyResult> checks = result.safety().stream()
                .filter(each -> each.verdict() != SafetyVerdict.NOT_PROMISED && !each.idle())
                .toList();
        if (checks.isEmpty()) {
            return;
        }
        long passed = checks.stream()
                .filter(each -> each.verdict() == SafetyVerdict.OK)
                .count();
        long expected = checks.stream().filter(SafetyResult::expected).count();
        String note = expected == 0 ? "" : Figures.counted(expected, "expected violation");
        Headline figure = new Headline("Safety checks", "safety", passed + " of " + checks.size(), note, Tone.PLAIN);
        Verdict verdict = Story.violations(result).isEmpty() ? Verdict.MET : Verdict.MISSED;
        rows.add(
                new LimitRow(judged(figure, "", verdict), MetricKey.of(MetricName.VIOLATIONS), null, null, null, true));
    }

    private static Headline noting(Headline figure, String remark) {
        return new Headline(
                figure.label(), figure.definition(), figure.value(), joined(figure.note(), remark), figure.tone());
    }

    private static Headline judged(Headline figure, String bound, Verdict verdict) {
        PassStatus status = PassStatus.of(verdict);
        return new Headline(
                figure.label(), figure.definition(), figure.value(), figure.note(), status.tone(), bound, status);
    }

    static String joined(String... remarks) {
        return Stream.of(remarks).filter(each -> !each.isEmpty()).collect(Collectors.joining("; "));
    }
}
