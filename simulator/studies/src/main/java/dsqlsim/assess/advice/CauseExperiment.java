package dsqlsim.assess.advice;

import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.TargetTrial;
import dsqlsim.assess.matrix.Trials;
import dsqlsim.assess.matrix.UserFact;
import dsqlsim.assess.remedy.FileEdits;
import dsqlsim.assess.remedy.FindingCause;
import dsqlsim.assess.remedy.RealSetting;
import dsqlsim.assess.remedy.SystemChange;
import dsqlsim.ledger.Kind;
import dsqlsim.ledger.Ledger;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.CommitMeans;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.SettledState.StateChange;
import dsqlsim.report.SettledState.StateFigures;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Two runs of a symptom's target with one seed, whose systems differ by one change.
 *
 * @param changes all changes of the second run. The first run has all of them except {@code change}.
 * @param setting the one that the change alters; null for a move, and if only another change gives the system that setting
 */
public record CauseExperiment(
        Symptom symptom,
        List<SystemChange> changes,
        SystemChange change,
        TargetTrial before,
        TargetTrial after,
        @Nullable RealSetting setting) {
    /** A phase with this share of an outage gets no figure, which would read as a second downtime. */
    private static final double NEARLY_ALL = 0.9;

    /** The factor by which a figure must grow to count as an effect of the failure. */
    private static final double RISE = 1.25;

    /** Runs both systems; empty if the changes do not fit, or change nothing. */
    static Optional<CauseExperiment> of(
            Trials screening, Symptom symptom, List<SystemChange> changes, SystemChange change) {
        List<SystemChange> others = new ArrayList<>(changes);
        others.remove(change);
        return Retest.after(screening, symptom, changes).map(after -> {
            TargetTrial before = Retest.after(screening, symptom, others)
                    .map(screening::followed)
                    .orElse(symptom.trial());
            Set<String> keys = FileEdits.values(before.system(), after.system()).keySet();
            RealSetting setting = RealSetting.of(keys, symptom.system(), after.system())
                    .filter(each -> change.effort().isLight())
                    .orElse(null);
            return new CauseExperiment(symptom, changes, change, before, after, setting);
        });
    }

    boolean removesSymptom() {
        return symptom.isGoneIn(after.measured());
    }

    /** Returns true if the change acts on the cause itself. */
    boolean isDirect() {
        return setting != null && !setting.workaround();
    }

    /** Returns true if the first run waited for the setting that the change alters, or for another one of the same cause. */
    boolean setsAwaited() {
        String key = remaining().awaitedKey();
        return setting != null
                && RealSetting.ALL.stream().anyMatch(each -> each.cause().equals(setting.cause()) && each.covers(key));
    }

    /** Returns the symptom of the first run, which has the other changes. */
    Symptom remaining() {
        return new Symptom(before, symptom.part());
    }

    /**
     * Returns true if the record of the first run supports the cause of the setting. If that run waited for a setting, the change must alter
     * it, or shorten that wait by other means than another timer, as a reader does.
     */
    boolean agreesWithRecord() {
        if (setting == null) {
            return false;
        }
        if (FindingCause.observed(symptom)
                .filter(each -> each.kind().equals(setting.cause().kind())
                        && RecoveryPhase.of(each.kind()).isEmpty())
                .isPresent()) {
            return true; // The run shows the missing part itself, such as a second region.
        }
        if (RealSetting.names(before.system(), after.system()).size() > 1) {
            return false; // A prerequisite of the change may have removed the symptom.
        }
        if (remaining().awaitedSetting().isEmpty() || setsAwaited()) {
            return true;
        }
        boolean timer = FileEdits.values(before.system(), after.system()).keySet().stream()
                .allMatch(key -> Ledger.find(key)
                        .filter(each -> each.kind() == Kind.DURATION || each.kind() == Kind.DISTRIBUTION)
                        .isPresent());
        String phase = remaining().waitedFor().orElseThrow().phase();
        double was = before.measured().outage().parts().getOrDefault(phase, Double.POSITIVE_INFINITY);
        return !timer && after.measured().outage().parts().getOrDefault(phase, 0.0) < NEARLY_ALL * was;
    }

    /** More retries can hide conflicts, a driver read-only connections, and a migration any cause. The run then gives the name. */
    FindingCause cause() {
        if (!agreesWithRecord() || symptom.part().isOfState()) {
            return FindingCause.ofRun(symptom);
        }
        if (isDirect()) {
            return setting.cause();
        }
        return FindingCause.observed(symptom)
                .filter(each ->
                        RecoveryPhase.CONTENTION.is(each.kind()) || RecoveryPhase.READ_ONLY_CONNECTION.is(each.kind()))
                .orElse(setting.cause());
    }

    /** Returns the clause that names the changes, with its comma. */
    private String condition() {
        return "If you " + lowered(change) + values()
                + changes.stream()
                        .filter(each -> !each.equals(change))
                        .map(each -> ", and " + lowered(each))
                        .collect(Collectors.joining())
                + ", ";
    }

    /** Returns the measurements of the unchanged system that explain the symptom. Each sentence ends with a space. */
    public String evidence() {
        if (symptom.isUnverified()) {
            return "The objective is not verified: " + symptom.effect().unknown() + ". ";
        }
        if (symptom.part().isOfState()) {
            return load();
        }
        if (changes.size() > 1
                && setsAwaited()
                && !symptom.awaitedSetting().isEmpty()
                && !symptom.awaitedSetting().equals(remaining().awaitedSetting())) {
            return "This cause shows once the longest wait is shorter. " + load();
        }
        // With several changes, the first run has the others, so its phases are not those of the unchanged system.
        return symptom.losesData() ? "" : load() + (changes.size() > 1 ? "" : share("Nearly all", "About "));
    }

    /** Returns the evidence, and then the effect of the change. The fix has the figures. */
    String mechanism() {
        String start = evidence() + condition();
        if (symptom.part().isOfState()) {
            return start + (removesSymptom() ? "the limit is met." : "the figure falls, but is still too high.");
        }
        if (symptom.isUnverified()) {
            return start + (removesSymptom() ? "it is met." : "the harm falls.");
        }
        if (symptom.losesData()) {
            return start + "the data at risk falls"
                    + (removesSymptom() ? " to within the objective." : ", but is still too much.");
        }
        String effect = removesSymptom()
                ? "service is back in time."
                : symptom.becomesPartialIn(after.measured())
                        ? "service returns, but not fully."
                        : "the harm falls by half or more, but is still too much.";
        String wait = changes.size() > 1 ? share("nearly all", "").strip() : "";
        return start + effect + (wait.isEmpty() ? "" : " Without the first change, " + wait);
    }

    private static String lowered(SystemChange change) {
        return Character.toLowerCase(change.words().charAt(0)) + change.words().substring(1);
    }

    /** Returns a sentence on the conflicts or the connections after the failure; empty for other causes. */
    private String load() {
        boolean pool = isDirect() && setting.covers("connections.pool");
        // A full pool hides the demand, so the run with the larger pool measures it.
        FailureEffect effect = (pool ? after : before).measured().effect();
        if ((!pool && !cause().kind().equals(FindingCause.CONTENTION))
                || effect == null
                || effect.detail().settled() == null) {
            return "";
        }
        Function<StateFigures, Double> figure = pool ? StateFigures::connections : StateFigures::abortRate;
        StateChange state = effect.detail().settled().workloads().stream()
                .filter(each -> figure.apply(each.before()) != null && figure.apply(each.after()) != null)
                .filter(each -> pool || each.abortTrend() > 0)
                .filter(each -> figure.apply(each.after()) > RISE * figure.apply(each.before()))
                .max(Comparator.comparingDouble(each -> figure.apply(each.after()) / (pool ? poolOf(each) : 1)))
                .orElse(null);
        if (state == null) {
            return "";
        }
        Double was = CommitMeans.orMedians(state).before();
        Double is = CommitMeans.orMedians(state).after();
        String commits = was != null && is != null && is > RISE * was
                ? "commits take longer" + (pool ? " (" + Figures.duration(is) + ")" : "") + ", so "
                : "";
        return "After the failure, " + commits
                + (pool
                        ? "the load needs "
                                + Figures.counted((long) Math.ceil(state.after().connections()), "connection")
                                + " and has " + poolOf(state)
                        : "more transactions conflict")
                + ". ";
    }

    private int poolOf(StateChange state) {
        return before.system().scenario().workloads().stream()
                .filter(each -> each.name().equals(state.workload()))
                .findFirst()
                .orElseThrow()
                .connections()
                .pool();
    }

    /** Returns the recovery phase that the change shortens most; empty if that phase explains at most a quarter of the gain. */
    private Optional<RecoveryPhase> shortenedPhase(FailureEffect is) {
        FailureEffect was = before.measured().effect();
        Map<String, Double> parts = was == null || was.rto() == null ? Map.of() : was.parts();
        return parts.keySet().stream()
                // Backlogs and retries shrink with the outage behind them, whatever its cause.
                .filter(id -> !(RecoveryPhase.CATCH_UP.is(id)
                                || RecoveryPhase.CONNECT.is(id)
                                || RecoveryPhase.RESUME.is(id)
                                || RecoveryPhase.RETRY.is(id))
                        || id.equals(cause().kind())
                        || cause().kind().equals("client-delay"))
                .max(Comparator.comparingDouble(id -> parts.get(id) - is.parts().getOrDefault(id, 0.0)))
                .flatMap(RecoveryPhase::of)
                .filter(each ->
                        each.secondsIn(parts) - each.secondsIn(is.parts()) > Math.max(0, was.rto() - is.rto()) / 4
                                && !Symptom.UNSPECIFIC.contains(each));
    }

    /** Returns a sentence on that phase, which starts with {@code all} or with {@code about} and its length; empty without one. */
    private String share(String all, String about) {
        RecoveryPhase phase = Optional.ofNullable(after.measured().effect())
                .filter(each -> each.rto() != null && !each.downtime().is(ExtentKind.AT_LEAST))
                .flatMap(this::shortenedPhase)
                .orElse(null);
        if (phase == null) {
            return "";
        }
        FailureEffect was = before.measured().effect();
        double seconds = phase.secondsIn(was.parts());
        boolean creation = phase == RecoveryPhase.REBUILD
                && before.measured().evidence().timers().stream().anyMatch(UserFact.CREATION_TIMERS::contains);
        return (seconds > NEARLY_ALL * was.rto() ? all : about + Figures.duration(seconds))
                + " of the downtime goes to " + (creation ? "the creation of an instance" : phase.label()) + ". ";
    }

    /** Returns the numbers that the change replaces, in parentheses; empty if it has none. */
    private String values() {
        Map<String, FileEdits.ValueChange> values = FileEdits.values(before.system(), after.system());
        values.keySet()
                .removeIf(key -> setting == null
                        || !setting.covers(key)
                        || !values.get(key).was().matches("\\d[\\w .%]*"));
        if (values.values().stream().anyMatch(each -> each.is().matches("\\d.*"))) {
            values.values().removeIf(each -> !each.is().matches("\\d.*")); // The change makes these keys obsolete.
        }
        List<String> texts = new ArrayList<>();
        boolean saysNewValue = change.words().matches(".*\\d.*");
        values.forEach((key, each) -> {
            String name = values.size() > 1 ? key.substring(key.lastIndexOf('.') + 1) + ": " : "";
            texts.add(
                    saysNewValue || !each.is().matches("\\d.*")
                            ? (texts.isEmpty() ? "now " : "") + name + each.was()
                            : name + "from " + each.was() + " to " + each.is());
        });
        String text = String.join(", ", texts).replaceAll("(\\d)m\\b", "$1 min").replaceAll("(\\d)(m?s|h|%)", "$1 $2");
        return texts.isEmpty() ? "" : " (" + text + ")";
    }
}
