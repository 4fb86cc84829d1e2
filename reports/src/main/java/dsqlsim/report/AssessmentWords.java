package dsqlsim.report;

import dsqlsim.report.AssessmentResult.AssessmentFinding;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.AssessmentResult.ParameterMargin;
import dsqlsim.report.AssessmentResult.RecommendedChanges;
import dsqlsim.report.AssessmentResult.TestedRemedy;
import dsqlsim.report.FaultResult.RecoveryRange;
import dsqlsim.report.internal.RecoveryPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The sentences and short phrases of an assessment, which all its formats share. */
final class AssessmentWords {
    /** A change of cost or latency below these is within the variation between runs. */
    private static final double SAME_COST_SHARE = 0.01;

    private static final double SAME_LATENCY_SECONDS = 0.0005;

    private static final Pattern MANY_SECONDS = Pattern.compile("(?<![\\w.,])([1-5]\\d\\d) s\\b");

    private AssessmentWords() {}

    /** Returns the verdict on the file's own architecture, and what the remedies achieve. */
    static String verdict(AssessmentResult result) {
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
        if (judged.isEmpty()) {
            return "No objective applies to " + name + ", so its failures were measured but not judged.";
        }
        List<String> missed = failures(judged, Verdict.MISSED);
        List<String> unknown = failures(judged, Verdict.UNKNOWN);
        if (missed.isEmpty() && unknown.isEmpty()) {
            return name + " meets its objectives in "
                    + (judged.size() == 1 ? "the failure" : "all " + judged.size() + " failures") + " that they cover"
                    + (judged.stream().anyMatch(each -> !each.assumed().isEmpty())
                            ? ", if the assumed facts hold."
                            : ".");
        }
        String problem = missed.isEmpty()
                ? name + " cannot be verified in " + unknown.size() + " of the "
                        + Figures.counted(judged.size(), "failure") + " that its objectives cover"
                : name + " misses its objectives in "
                        + (judged.size() == 1
                                ? "the failure that they cover"
                                : missed.size() + " of the " + judged.size() + " failures that they cover");
        RecommendedChanges remedy = result.recommendation();
        if (remedy == null) {
            return problem + ". No tested change fixes that.";
        }
        int changes = remedy.changes().size();
        return problem + (remedy.verdict() == Verdict.MET ? ". It would meet them" : ". It would still miss some")
                + " with " + (changes == 1 ? "one tested change." : changes + " tested changes.");
    }

    private static List<String> failures(List<MatrixCell> cells, Verdict verdict) {
        return cells.stream()
                .filter(each -> each.verdict() == verdict)
                .map(MatrixCell::failure)
                .toList();
    }

    static String listed(List<String> words) {
        int last = words.size() - 1;
        return last == 0 ? words.get(0) : String.join(", ", words.subList(0, last)) + " and " + words.get(last);
    }

    /** Returns the objective of a disruption type: {@code RTO 60 s, RPO 0 s}. */
    static String objective(AssessmentResult result, String disruption) {
        List<String> limits = new ArrayList<>();
        for (StatedObjective each : result.objectives()) {
            if (each.disruption().equals(disruption) && each.rto() != null) {
                limits.add("RTO " + time(each.rto()));
            }
            if (each.disruption().equals(disruption) && each.rpo() != null) {
                limits.add("RPO " + time(each.rpo()));
            }
        }
        return limits.isEmpty() ? "no objective" : String.join(", ", limits);
    }

    static String status(MatrixCell cell) {
        if (cell.effect() == null) {
            return "no effect";
        }
        return cell.verdict() == null
                ? "not judged"
                : PassStatus.of(cell.verdict()).label();
    }

    /** Returns a cell's figures and its worst target on one line. */
    static String cell(MatrixCell cell) {
        if (cell.effect() == null) {
            return "the failure does not reach this architecture";
        }
        return effect(cell.effect()) + " (" + details(cell, true) + ")"
                + (cell.assumed().isEmpty() ? "" : ". " + assumed(cell));
    }

    /** Returns the share of runs, the range of the RTO and, if wanted, the worst target. */
    static String details(MatrixCell cell, boolean withTarget) {
        RecoveryRange range = cell.range();
        String spread = range == null || range.high() != null && range.high() == 0
                ? ""
                : "RTO range " + units(range.text())
                        + (range.varied() != null && range.varied().isEmpty() ? ", with no parameter varied" : "");
        return Stream.of(
                        withTarget ? cell.target() : "",
                        runs(cell),
                        spread,
                        cell.effect().detail().scale() == null ? "" : "scale model")
                .filter(each -> !each.isEmpty())
                .collect(Collectors.joining("; "));
    }

    /** Returns a sentence with the assumed facts that a pass needs. */
    static String assumed(MatrixCell cell) {
        return "Assumed: " + units(String.join("; ", cell.assumed())) + ".";
    }

    /** Returns how often a repeated cell met its objective; empty for a single run. */
    static String runs(MatrixCell cell) {
        if (cell.share() != null) {
            return cell.share().text();
        }
        return cell.runs() == 1 ? "" : "met in " + cell.runsMet() + " of " + cell.runs() + " runs";
    }

    /** Returns the time until service returned, the remaining degradation and the data at risk. */
    static String effect(FailureEffect effect) {
        return effect == null ? "no effect" : String.join("; ", figures(effect));
    }

    /** Returns the same as separate phrases. The first one always describes the outage. */
    static List<String> figures(FailureEffect effect) {
        List<String> phrases = new ArrayList<>(outage(effect));
        if (effect.rpo() == null) {
            phrases.add("data unavailable");
        } else if (effect.rpo() > 0) {
            phrases.add(time(effect.rpo()) + " of data at risk");
        }
        return phrases;
    }

    /** Returns the downtime of the service, that of its database, and the reason for an unknown verdict. */
    static List<String> outage(FailureEffect effect) {
        List<String> phrases = new ArrayList<>();
        boolean unplaced = EffectDetail.UNPLACED.equals(effect.unknown());
        boolean unverified = effect.unknown() != null && !RunShare.MARGINAL.equals(effect.unknown());
        if (unplaced) {
            return List.of("database " + back(effect.rto()), effect.unknown());
        }
        if (isOpen(effect)) {
            String state = effect.back() == null ? " back" : " fully back";
            phrases.add((effect.detail().permanent()
                            ? "never" + state
                            : "not" + state + " after " + time(effect.observed()))
                    + (effect.back() == null ? "" : ": " + units(effect.degradation())));
        } else if (effect.degradation() != null && effect.back() == 0) {
            phrases.add(units(effect.degradation()));
        } else if (effect.rto() != null && effect.rto() > 0) {
            phrases.add("back in " + time(effect.rto()) + applicationPhase(effect));
        } else if (effect.back() > 0 || !unverified) {
            phrases.add(effect.back() > 0 ? back(effect.back()) : "no outage");
        }
        ServiceRecovery application = effect.detail().application();
        if (application != null
                && application.databaseUnknown() == null
                && effect.detail().failback() == null) {
            boolean same = Objects.equals(application.service(), application.database());
            if (!same || (application.database() != null && application.database() > 0)) {
                phrases.add(same ? "database likewise" : "database " + back(application.database()));
            }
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

    private static String back(Double seconds) {
        return seconds == null ? "not fully back" : seconds == 0 ? "not interrupted" : "back in " + time(seconds);
    }

    /** Names the phases of the application that take at least a quarter of an outage. */
    private static String applicationPhase(FailureEffect effect) {
        String phases = Stream.of(RecoveryPhase.TRAFFIC_SWITCH, RecoveryPhase.SCALE_UP)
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

    /** Returns the best remedy of a finding, or a sentence that says that nothing helped. */
    static String remedy(AssessmentFinding finding) {
        if (finding.remedies().isEmpty()) {
            return "No remedy in the catalogue applies to this architecture.";
        }
        TestedRemedy best = finding.remedies().get(0);
        if (!best.fixes()) {
            return finding.remedies().size() == 1
                    ? "The one change that was tried does not fix it."
                    : "None of the " + finding.remedies().size() + " changes that were tried fixes it.";
        }
        return "Remedy: " + best.change() + "."
                + (best.verdict() == Verdict.MET ? " With it, every failure passes." : "");
    }

    /** Returns a change of the monthly cost from {@code before}: {@code +$12}. */
    static String costChange(Double change, Double before) {
        if (change == null || before == null) {
            return Figures.NONE;
        }
        boolean same = Math.abs(change) < Math.max(0.5, SAME_COST_SHARE * before);
        return same ? "same" : (change > 0 ? "+" : "") + Figures.value(change, "USD");
    }

    static String latencyChange(Double change) {
        if (change == null) {
            return Figures.NONE;
        }
        return Math.abs(change) < SAME_LATENCY_SECONDS ? "same" : (change > 0 ? "+" : "") + Figures.duration(change);
    }

    static String margin(ParameterMargin margin) {
        String assumed = "; the model assumes " + time(margin.assumed());
        String limit = time(margin.limit());
        if (!margin.reversed()) {
            return margin.failure() + " still passes with " + margin.parameter() + " at " + limit + assumed + ".";
        }
        return margin.failure() + " passes with " + margin.parameter() + " up to " + limit + assumed + "."
                + (margin.insidePlausibleRange() ? " That limit is inside the plausible range." : "");
    }

    /** Returns true if service had not fully returned when the run ended. */
    static boolean isOpen(FailureEffect effect) {
        return effect.rto() == null && (effect.back() == null || effect.degradation() != null);
    }

    /** Returns a time in the document's one style: seconds up to two minutes, and then minutes and hours. */
    static String time(Double seconds) {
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

    static Optional<StatedObjective> stated(AssessmentResult result, String disruption) {
        return result.objectives().stream()
                .filter(each -> each.disruption().equals(disruption))
                .findFirst();
    }
}
