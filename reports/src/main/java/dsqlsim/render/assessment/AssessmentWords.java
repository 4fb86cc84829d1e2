package dsqlsim.render.assessment;

import dsqlsim.render.narrative.FailureTitles;
import dsqlsim.report.AssessmentAdvice.RemedyOption;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.DecidingFact;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.AssessmentResult.ParameterMargin;
import dsqlsim.report.AssessmentResult.RecommendedChanges;
import dsqlsim.report.AssessmentResult.TransactionType;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.EffectDetail;
import dsqlsim.report.EffectDetail.RareMiss;
import dsqlsim.report.EffectDetail.RunExtremes;
import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult.RecoveryRange;
import dsqlsim.report.MissedLimit;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunDoubt;
import dsqlsim.report.RunShare;
import dsqlsim.report.ServiceRecovery;
import dsqlsim.report.StatedLimit.LimitForm;
import dsqlsim.report.StatedObjective;
import dsqlsim.report.Verdict;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.words.Tone;
import dsqlsim.words.Words;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentences and short phrases of an assessment, which all its formats share. */
public final class AssessmentWords {
    public static final String SCREENED = "screened";

    /** A change of cost or latency below these is within the variation between runs. */
    private static final double SAME_COST_SHARE = 0.02;

    private static final double SAME_LATENCY_SECONDS = 0.0005;

    private static final Pattern MANY_SECONDS = Pattern.compile("(?<![\\w.,])([1-5]\\d\\d) s\\b");

    private AssessmentWords() {}

    /** Returns the verdict on the file's own architecture, and what the remedies achieve. */
    public static String verdict(AssessmentResult result) {
        boolean worse =
                result.baseline() != null && !result.baseline().regressions().isEmpty();
        return (simulatedVerdict(result)
                        + (worse ? " It is worse than its baseline. " : " ")
                        + String.join(" ", result.qualifications()))
                .strip();
    }

    private static String simulatedVerdict(AssessmentResult result) {
        String name = result.scenario().name();
        List<MatrixCell> judged = result.column(result.own().name()).stream()
                .filter(each -> each.verdict() != null)
                .toList();
        String failure = omitted(result).isEmpty() ? "failure" : "assessed failure";
        if (judged.isEmpty()) {
            return "No objective applies to the " + failure + "s of " + name
                    + ", so they were measured but not judged. Under 'objectives', add 'rto: 30s' with your limit.";
        }
        List<String> missed = failures(judged, Verdict.MISSED);
        List<String> unknown = failures(judged, Verdict.UNKNOWN);
        if (missed.isEmpty() && unknown.isEmpty()) {
            return name + " meets its objectives in "
                    + (judged.size() == 1
                            ? "the " + failure
                            : judged.size() == 2
                                    ? "both " + failure + "s"
                                    : "all " + Figures.counted(judged.size(), failure))
                    + " with an objective"
                    + (judged.stream().anyMatch(each -> !each.assumed().isEmpty())
                                    || result.margins().stream()
                                            .anyMatch(each -> each.insidePlausibleRange()
                                                    && each.architecture()
                                                            .equals(result.own().name()))
                            ? ", if the assumed facts hold."
                            : ".");
        }
        boolean allJudged = judged.size() == result.column(result.own().name()).size();
        String all = Figures.counted(judged.size(), allJudged ? failure : "judged failure");
        String problem = missed.isEmpty()
                ? name + " cannot be verified in "
                        + (judged.size() == 1 ? "the " + failure : unknown.size() + " of " + all)
                : name + " misses its objectives in "
                        + (judged.size() == 1
                                ? "the one " + failure + " that has an objective"
                                : missed.size() + " of " + all);
        if (!missed.isEmpty() && !unknown.isEmpty()) {
            problem += ", and cannot be verified in " + unknown.size() + " more";
        }
        List<MatrixCell> doubted = assumedMisses(judged);
        int assumed = doubted.size();
        if (assumed > 0) {
            problem += ", but another plausible value reverses "
                    + (assumed < missed.size() ? assumed + " of the misses" : assumed == 1 ? "that miss" : "each miss")
                    + " (assumed: " + doubted.getFirst().assumed().getFirst().split(" \\(", 2)[0] + ")";
        }
        Optional<MatrixCell> worst = judged.stream()
                .filter(each -> each.verdict() == Verdict.MISSED && each.effect() != null)
                .max(Comparator.comparingDouble(each -> excess(result, each)));
        problem += worst.map(each ->
                        ". " + (missed.size() == 1 ? "The miss is " : "The worst miss is ") + miss(result, each))
                .orElse("");
        RecommendedChanges remedy = recommendation(result);
        if (lacksOnlyApplication(new OptionSections(result).cells())) {
            return problem
                    + ". With the fix, the database met them in a first test, but a pass needs the key 'application'.";
        }
        if (remedy == null) {
            boolean searched = result.stage() != AssessmentStage.MATRIX
                    && (result.findings().isEmpty()
                            || !result.findings().stream().allMatch(each -> RunDoubt.isImportKind(each.kind())));
            return problem + (searched ? ". No tested change meets every objective." : ".");
        }
        String changes =
                remedy.changes().size() == 1 ? "one change" : remedy.changes().size() + " changes";
        String fix = worst.flatMap(each -> fix(result, each, remedy))
                .map(each -> (remedy.changes().size() == 1 ? " The fix: " : " The fix for that miss: ") + each + ".")
                .orElse("");
        if (remedy.verdict() == Verdict.MET) {
            return problem + ". It would meet its objectives with " + changes + "." + fix;
        }
        return problem + ". With " + changes
                + (result.stage() == AssessmentStage.END
                        ? ", its verdict would be unknown."
                        : ", it met its objectives in a first test.")
                + fix;
    }

    /** Returns the factor by which a cell exceeds its RTO or its RPO. A limit below one second counts as one second. */
    private static double excess(AssessmentResult result, MatrixCell cell) {
        Double loss = mostAtRisk(cell.effect());
        if (cell.staysDown() || loss == null) {
            return Double.POSITIVE_INFINITY;
        }
        Optional<StatedObjective> limits = stated(result, cell);
        return Math.max(
                limits.map(StatedObjective::rto)
                        .map(rto -> worst(cell.effect()).seconds() / Math.max(1, rto))
                        .orElse(0.0),
                limits.map(StatedObjective::rpo)
                        .map(rpo -> loss / Math.max(1, rpo))
                        .orElse(0.0));
    }

    /** Returns a missed cell with the figures that miss: {@code 'Zone lost' (downtime: 64 s; objective: RTO 60 s)}. */
    private static String miss(AssessmentResult result, MatrixCell cell) {
        FailureEffect effect = cell.effect();
        List<String> figures = new ArrayList<>();
        if (leadsWithDowntime(effect)) {
            figures.add("downtime: " + downtime(effect));
        }
        if (leadsWithDowntime(effect) || misses(effect, LimitForm.RPO)) {
            atRisk(effect, false).ifPresent(figures::add);
            objective(result.objectives(), cell).ifPresent(each -> figures.add("objective: " + each));
        }
        figures.addAll(otherMisses(effect));
        return "'" + FailureTitles.of(result, cell.failure()) + "' (" + String.join("; ", figures) + ")";
    }

    private static boolean misses(FailureEffect effect, LimitForm kind) {
        return effect.detail().missed().stream().anyMatch(each -> each.is(kind));
    }

    /** Returns false if only other limits than the RTO are missed. */
    static boolean leadsWithDowntime(FailureEffect effect) {
        return effect.detail().missed().isEmpty() || misses(effect, LimitForm.RTO);
    }

    /** Returns a phrase for each missed limit other than the RTO and the RPO, whose figures have columns. */
    static List<String> otherMisses(FailureEffect effect) {
        return effect.detail().missed().stream()
                .filter(each -> !each.is(LimitForm.RTO) && !each.is(LimitForm.RPO))
                .map(MissedLimit::text)
                .toList();
    }

    /** Returns the recommended change that removes a cell's miss; empty if no single one is shown to do so. */
    private static Optional<String> fix(AssessmentResult result, MatrixCell cell, RecommendedChanges remedy) {
        return remedy.changes().stream()
                .filter(change -> remedy.changes().size() == 1
                        || result.findingsOf(cell.architecture()).stream()
                                .filter(each -> each.failures().contains(cell.failure()))
                                .flatMap(each -> each.remedies().stream())
                                .anyMatch(each -> each.fixes() && each.change().equals(change)))
                .findFirst();
    }

    /** Returns the misses that a plausible value of an assumption reverses. */
    static List<MatrixCell> assumedMisses(List<MatrixCell> column) {
        return column.stream()
                .filter(each ->
                        each.verdict() == Verdict.MISSED && !each.assumed().isEmpty())
                .toList();
    }

    /** Returns the recommended changes; null without any. Older results also recommend changes that still fail. */
    static RecommendedChanges recommendation(AssessmentResult result) {
        RecommendedChanges changes = result.recommendation();
        return changes == null || changes.verdict() == Verdict.MISSED ? null : changes;
    }

    public static List<String> omitted(AssessmentResult result) {
        return result.partial() == null ? List.of() : result.partial().omitted();
    }

    /** Returns sentences on the rows and stages that an assessment lacks; empty if it is complete. */
    public static String missing(AssessmentResult result) {
        return missing(result, true);
    }

    /** Without {@code named}, several omitted rows are only counted. */
    static String missing(AssessmentResult result, boolean named) {
        List<String> omitted = omitted(result);
        String rows = omitted.isEmpty()
                ? ""
                : "This assessment is partial: it leaves out "
                        + (named || omitted.size() == 1
                                ? FailureTitles.quoted(result, omitted)
                                : omitted.size() + " failures")
                        + ". The verdict and any options cover only the assessed failures. ";
        String stages = switch (result.stage()) {
            case MATRIX ->
                result.findings().isEmpty()
                        ? "Ranges and margins are still missing."
                        : "Causes, remedies, ranges and margins are still missing.";
            case ADVICE ->
                "--until end adds "
                        + (recommendation(result) == null ? "" : "the full test of the fix, further options, ")
                        + "ranges and margins.";
            case END -> "";
        };
        return (rows + stages).strip();
    }

    private static List<String> failures(List<MatrixCell> cells, Verdict verdict) {
        return cells.stream()
                .filter(each -> each.verdict() == verdict)
                .map(MatrixCell::failure)
                .toList();
    }

    /** Returns the objective of a cell: {@code RTO 60 s, RPO 0 s}. */
    static Optional<String> objective(List<StatedObjective> objectives, MatrixCell cell) {
        return StatedObjective.covering(objectives, cell.disruption(), cell.failure())
                .map(each -> units(each.text()))
                .filter(each -> !each.isEmpty());
    }

    static String limits(Double rto, Double rpo) {
        return (rto == null ? "" : "RTO " + time(rto))
                + (rto == null || rpo == null ? "" : ", ")
                + (rpo == null ? "" : "RPO " + time(rpo));
    }

    /** Returns true if a row met its objective in a screening, which has too few runs for a verdict. */
    static boolean isScreened(MatrixCell cell) {
        return cell.verdict() == Verdict.UNKNOWN
                && cell.share() == null
                && cell.runsMet() == cell.runs()
                && cell.effect() != null
                && !EffectDetail.UNPLACED.equals(cell.effect().unknown());
    }

    /** Returns true if a judged row neither passed nor met its objective in a screening. */
    static boolean isUnmet(MatrixCell cell) {
        return cell.verdict() != null && cell.verdict() != Verdict.MET && !isScreened(cell);
    }

    /** Returns true if only the missing key {@code application} keeps some rows from meeting their objectives. */
    static boolean lacksOnlyApplication(List<MatrixCell> cells) {
        List<MatrixCell> unmet = cells.stream().filter(AssessmentWords::isUnmet).toList();
        return !unmet.isEmpty() && unmet.stream().allMatch(each -> isUnplaced(each.effect()));
    }

    static boolean isUnplaced(FailureEffect effect) {
        return effect != null && EffectDetail.UNPLACED.equals(effect.unknown());
    }

    static Tone tone(MatrixCell cell) {
        return isScreened(cell) ? Tone.STRONG : PassStatus.of(cell.verdict()).tone();
    }

    /** Returns true for a row that passes although some of its runs missed the objective. */
    public static boolean hasRareMiss(MatrixCell cell) {
        RunExtremes all = cell.effect() == null ? null : cell.effect().detail().extremes();
        return cell.verdict() == Verdict.MET && all != null && all.missed() > 0;
    }

    /** Returns the effect whose figures a row shows; null without one. A pass leaves out its rare misses. */
    public static FailureEffect shown(MatrixCell cell) {
        FailureEffect effect = cell.effect();
        return hasRareMiss(cell)
                ? effect.with(effect.rpo(), effect.unknown(), effect.detail().withoutExtremes())
                : effect;
    }

    /** Returns the longest downtime in all runs of a cell; null if one did not end. */
    static Double longest(FailureEffect effect) {
        if (effect.detail().extremes() != null) {
            return effect.detail().extremes().rto();
        }
        return effect.rto() != null || isOpen(effect) ? effect.rto() : effect.back();
    }

    /** Returns the most data at risk in all runs of a cell; null if it has no bound. */
    static Double mostAtRisk(FailureEffect effect) {
        return effect.detail().extremes() == null
                ? effect.rpo()
                : effect.detail().extremes().rpo();
    }

    /** Returns the worst downtime in all runs of a cell, with its kind. */
    static Extent worst(FailureEffect effect) {
        RunExtremes all = effect.detail().extremes();
        if (all != null && all.downtime() != null) {
            return all.downtime();
        }
        return all == null || effect.rto() == null
                ? effect.downtime()
                : Extent.of(all.rto() == null ? effect.rto() : all.rto(), all.rto() != null);
    }

    /** Returns the longest downtime for a column. */
    static String downtime(FailureEffect effect) {
        if (effect.detail().downtime() == null
                && isOpen(effect)
                && !effect.detail().permanent()) {
            return effect.back() == null ? "not back" : "not fully back"; // An older result has no lower bound.
        }
        return text(worst(effect));
    }

    /** Returns the same as a phrase that can stand without a column title. */
    static String downtimePhrase(FailureEffect effect) {
        return worst(effect).equals(Extent.of(0, true)) ? "no downtime" : downtime(effect);
    }

    /** Returns the most data at risk for a column. */
    static String dataLoss(FailureEffect effect) {
        Double span = mostAtRisk(effect);
        return span == null ? "unavailable" : text(new Extent(effect.dataLoss().kind(), span));
    }

    /** Returns the same as a phrase, which is shorter for a table; empty if no data is at risk. */
    static Optional<String> atRisk(FailureEffect effect, boolean brief) {
        Double span = mostAtRisk(effect);
        if (span == null || effect.dataLoss().is(ExtentKind.UNTIL_REPAIR)) {
            return Optional.of(span == null ? "data unavailable" : "data loss until the repair");
        }
        String phrase = brief ? "loss " + dataLoss(effect) : dataLoss(effect) + " of data at risk";
        if (effect.detail().afterMistake()) {
            phrase = dataLoss(effect) + (brief ? " of later writes lost" : " of writes after the mistake at risk");
        }
        return span == 0 ? Optional.empty() : Optional.of(phrase);
    }

    static String text(Extent extent) {
        return extent.equals(Extent.of(0, true)) ? "none" : units(extent.text());
    }

    /** Returns clauses on the runs of a passing row that missed the objective, with the worst one's file; empty if none did. */
    static String misses(MatrixCell cell) {
        List<String> clauses = new ArrayList<>();
        RunExtremes all = hasRareMiss(cell) ? cell.effect().detail().extremes() : null;
        if (hasToleratedMiss(cell)) {
            clauses.add("met in " + cell.runsMet() + " of " + cell.runs() + " runs, with "
                    + Math.round(100 * cell.share().required()) + " % required");
        } else if (all != null) {
            // Up to 0.10.0, the share can be that of a target without a miss.
            clauses.add(all.missed() + " of all " + all.runs() + " runs missed the objective");
        }
        if (all != null) {
            RareMiss miss = all.rareMiss();
            clauses.add(rareMiss(cell)
                    + (miss == null ? "" : " with " + miss.target())
                    + (miss == null || miss.scenario().isEmpty() ? "" : ", which --out saves as " + miss.scenario()));
        }
        return String.join("; ", clauses);
    }

    /** Returns the figures of a row's rare miss. An older result has only the largest figures of all runs. */
    public static String rareMiss(MatrixCell cell) {
        RareMiss miss = cell.effect().detail().extremes().rareMiss();
        Double rpo = miss == null ? mostAtRisk(cell.effect()) : miss.rpo();
        return "rare miss: " + text(rareDowntime(cell))
                + (rpo == null ? ", data unavailable" : rpo > 0 ? ", loss " + time(rpo) : "");
    }

    static Extent rareDowntime(MatrixCell cell) {
        RareMiss miss = cell.effect().detail().extremes().rareMiss();
        return miss == null ? worst(cell.effect()) : miss.downtime();
    }

    private static boolean hasToleratedMiss(MatrixCell cell) {
        return cell.verdict() == Verdict.MET && cell.share() != null && cell.runsMet() < cell.runs();
    }

    static String abortRate(MatrixCell cell) {
        Double rate = cell.effect() == null ? null : cell.effect().detail().abortRate();
        return rate == null ? Figures.NONE : Figures.coarseShare(rate);
    }

    /** Returns the abort rate of all transaction types together, in normal operation. */
    static String abortRate(List<TransactionType> types) {
        double aborted = 0;
        double all = 0;
        for (TransactionType each : types) {
            if (each.aborted() != null && each.failed() != null) {
                double attempts =
                        each.aborted() == 1 ? each.rate() : each.rate() * (1 - each.failed()) / (1 - each.aborted());
                aborted += attempts * each.aborted();
                all += attempts;
            }
        }
        return all == 0 ? "unknown" : Figures.coarseShare(aborted / all);
    }

    public static String status(MatrixCell cell) {
        if (cell.effect() == null) {
            return "no effect";
        }
        return cell.verdict() == null
                ? "not judged"
                : isScreened(cell) ? SCREENED : PassStatus.of(cell.verdict()).text();
    }

    /** Returns a cell's figures and its worst target on one line. */
    public static String cell(MatrixCell cell) {
        if (cell.effect() == null) {
            return "the failure does not reach this architecture";
        }
        return effect(shown(cell)) + " (" + details(cell)
                + (misses(cell).isEmpty() ? "" : "; " + misses(cell)) + ")"
                + (cell.assumed().isEmpty() ? "" : ". " + assumed(cell));
    }

    /** Returns the worst target, the share of runs and the range of the RTO. */
    static String details(MatrixCell cell) {
        RecoveryRange range = cell.range();
        String spread = range == null || range.high() != null && range.high() == 0
                ? ""
                : "RTO range " + units(range.describe(null))
                        + (range.varied() != null && range.varied().isEmpty() ? ", with no parameter varied" : "");
        return Stream.of(
                        cell.target(),
                        hasToleratedMiss(cell) ? "" : runs(cell),
                        spread,
                        cell.effect().detail().scale() == null ? "" : "scale model")
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /** Returns a sentence with the assumed facts that a verdict needs. */
    public static String assumed(MatrixCell cell) {
        return "Rests on: " + units(String.join("; ", cell.assumed())) + ".";
    }

    /** Returns how often a repeated cell met its objective; empty for a single run. */
    static String runs(MatrixCell cell) {
        if (cell.share() != null) {
            return cell.share().text();
        }
        return cell.runs() == 1 || cell.verdict() == null
                ? ""
                : "met in " + cell.runsMet() + " of " + cell.runs() + " runs";
    }

    /** Returns the time until service returned, the remaining degradation and the data at risk. A miss comes first. */
    public static String effect(FailureEffect effect) {
        if (effect == null) {
            return "no effect";
        }
        List<String> phrases = new ArrayList<>(outage(effect));
        boolean hasFigure = effect.rto() != null || effect.detail().downtime() != null;
        if (hasFigure && !text(effect.downtime()).equals(downtime(effect))) {
            String shown = "back in " + text(effect.downtime());
            if (worst(effect).is(ExtentKind.MEASURED) && phrases.get(0).startsWith(shown)) {
                phrases.set(0, "back in " + downtime(effect) + phrases.get(0).substring(shown.length()));
            } else {
                boolean only = phrases.remove("no outage");
                phrases.add(only ? 0 : phrases.size(), (only ? "downtime: " : "longest run: ") + downtime(effect));
            }
        }
        workloadsDown(effect, true).ifPresent(each -> phrases.set(0, phrases.get(0) + " (" + each + ")"));
        int place = leadsWithDowntime(effect) ? phrases.size() : 0;
        atRisk(effect, false)
                .ifPresent(each -> phrases.add(misses(effect, LimitForm.RPO) ? place : phrases.size(), each));
        phrases.addAll(place, otherMisses(effect));
        return String.join("; ", phrases);
    }

    /** Returns the downtime of the service, that of its database, and the reason for an unknown verdict. */
    static List<String> outage(FailureEffect effect) {
        List<String> phrases = new ArrayList<>();
        boolean unverified = effect.unknown() != null && !RunShare.MARGINAL.equals(effect.unknown());
        if (isUnplaced(effect)) {
            return List.of("database " + back(effect.rto()), effect.unknown());
        }
        if (isOpen(effect) || (effect.rto() != null && !effect.downtime().is(ExtentKind.MEASURED))) {
            boolean partial = effect.back() != null && effect.degradation() != null;
            phrases.add((partial ? "not fully back " : "down ")
                    + length(effect)
                    + (partial && isOpen(effect) ? ": " + units(effect.degradation()) : ""));
        } else if (effect.degradation() != null && effect.back() == 0) {
            // Other requests can be degraded for longer than the worst ones.
            boolean longer = effect.rto() != null
                    && effect.rto() > 0
                    && !effect.degradation().contains(Figures.duration(effect.rto()));
            phrases.add(longer ? "degraded for " + time(effect.rto()) : units(effect.degradation()));
        } else if (effect.rto() != null && effect.rto() > 0) {
            phrases.add("back in " + time(effect.rto()) + applicationPhase(effect));
        } else if (effect.back() > 0 || !unverified) {
            phrases.add(effect.back() > 0 ? back(effect.back()) : "no outage");
        }
        ServiceRecovery application = effect.detail().application();
        if (application != null
                && application.databaseUnknown() == null
                && effect.detail().failback() == null
                && !time(application.service()).equals(time(application.database()))) {
            phrases.add("database " + back(application.database()));
        }
        if (effect.detail().failback() != null) {
            phrases.add("moving back: "
                    + (effect.detail().failback() == 0
                            ? "no outage"
                            : time(effect.detail().failback())));
        }
        if (unverified && !isOpen(effect)) {
            phrases.add(units(effect.unknown()));
        }
        return phrases;
    }

    /** Returns the length of an outage that was not measured to its end: {@code for at least 65 s} or {@code until the repair}. */
    static String length(FailureEffect effect) {
        Extent downtime = effect.downtime();
        if (downtime.is(ExtentKind.UNTIL_REPAIR)) {
            return downtime.text();
        }
        return effect.detail().downtime() == null || downtime.seconds() == 0
                ? "when the run ended"
                : "for " + text(downtime);
    }

    /** Returns the downtime of the database without its application; empty if it is unknown, has no end, or is all that was measured. */
    static Optional<Double> databaseDowntime(MatrixCell cell) {
        return Optional.ofNullable(cell.effect())
                .map(FailureEffect::detail)
                .filter(each -> each.failback() == null)
                .map(EffectDetail::application)
                .map(ServiceRecovery::database);
    }

    /** Returns a fact with its value and its setting, such as {@code DNS TTL (60 s, routing.dns-ttl)}. */
    static String fact(DecidingFact fact) {
        return fact.name() + " (" + fact.value() + (fact.setting() == null ? "" : ", " + fact.setting()) + ")";
    }

    static String back(Double seconds) {
        return seconds == null ? "not fully back" : seconds == 0 ? "not interrupted" : "back in " + time(seconds);
    }

    /** Names the wait for a repair and the phases of the application, if they take at least a quarter of an outage. */
    private static String applicationPhase(FailureEffect effect) {
        String phases = Stream.of(RecoveryPhase.FAULT, RecoveryPhase.TRAFFIC_SWITCH, RecoveryPhase.SCALE_UP)
                .filter(each -> 4 * each.secondsIn(effect.parts()) >= effect.rto())
                .map(each -> each.label() + " " + time(each.secondsIn(effect.parts())))
                .collect(Collectors.joining(", "));
        return phases.isEmpty() ? "" : ": " + phases;
    }

    /** Returns a count with two significant digits, because it is an estimate. */
    static String about(long count) {
        long unit = 1;
        while (count / unit >= 100) {
            unit *= 10;
        }
        return Figures.count((count + unit / 2) / unit * unit);
    }

    /** Returns a change of the monthly cost from {@code before}: {@code +$12}. */
    static String costChange(Double change, Double before) {
        if (change == null || before == null) {
            return Figures.NONE;
        }
        return isSameCost(change, before)
                ? "same"
                : (change > 0 ? "+" : "") + Figures.value(Math.rint(before + change) - Math.rint(before), "USD");
    }

    static boolean isSameCost(double change, double before) {
        return Math.abs(change) < Math.max(1, SAME_COST_SHARE * before);
    }

    static boolean isSameLatency(double change) {
        return Math.abs(change) < SAME_LATENCY_SECONDS;
    }

    static String latencyChange(Double change) {
        if (change == null) {
            return Figures.NONE;
        }
        return isSameLatency(change) ? "same" : (change > 0 ? "+" : "") + Figures.duration(change);
    }

    static String limit(ParameterMargin margin) {
        return time(margin.limit()) + (margin.estimated() ? " (estimate)" : "");
    }

    /** Names the workloads that have a downtime, if the others have less than half of it. */
    static Optional<String> workloadsDown(FailureEffect effect, boolean withOthers) {
        Map<String, Extent> all =
                effect.detail().workloads() == null ? Map.of() : effect.detail().workloads();
        Extent longest = all.values().stream().reduce(Extent.of(0, true), Extent::max);
        Predicate<Extent> spared = each -> each.is(ExtentKind.MEASURED)
                && (longest.is(ExtentKind.UNTIL_REPAIR) || 2 * each.seconds() < longest.seconds());
        List<String> names = all.keySet().stream()
                .filter(name -> !spared.test(all.get(name)))
                .map(name -> "'" + name + "'")
                .toList();
        return all.values().stream()
                .filter(spared)
                .reduce(Extent::max)
                .map(rest -> "workload " + Words.listed(names) + (withOthers ? "; the others: " + text(rest) : ""));
    }

    /** Returns true if service had not fully returned when the run ended. */
    static boolean isOpen(FailureEffect effect) {
        return effect.rto() == null && (effect.back() == null || effect.degradation() != null);
    }

    /** Returns a time in the document's one style: seconds up to two minutes, and then minutes and hours. */
    public static String time(Double seconds) {
        return units(Figures.duration(seconds));
    }

    /** Rewrites the times of a generated sentence in that style. */
    static String units(String text) {
        Matcher matcher = MANY_SECONDS.matcher(text);
        StringBuilder out = new StringBuilder();
        int start = 0;
        while (matcher.find()) {
            int seconds = Integer.parseInt(matcher.group(1));
            out.append(text.substring(start, matcher.start()))
                    .append(
                            seconds < 120
                                    ? matcher.group()
                                    : seconds / 60 + " min" + (seconds % 60 == 0 ? "" : " " + seconds % 60 + " s"));
            start = matcher.end();
        }
        return out.append(text.substring(start)).toString();
    }

    static Optional<StatedObjective> stated(AssessmentResult result, MatrixCell cell) {
        return StatedObjective.covering(result.objectives(), cell.disruption(), cell.failure());
    }

    /** Returns the verdict of an assessment, and what a partial one lacks. */
    public static String gist(AssessmentResult result) {
        return (verdict(result) + " " + missing(result)).strip();
    }

    /** Returns the status of an option. A screening can show a {@code FAIL}; otherwise it gives {@code screened}. */
    public static String status(RemedyOption option) {
        Verdict verdict = option.changed().verdict();
        return option.screened() && verdict != Verdict.MISSED
                ? SCREENED
                : PassStatus.of(verdict).label();
    }
}
