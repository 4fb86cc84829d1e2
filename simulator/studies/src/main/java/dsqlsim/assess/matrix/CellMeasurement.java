package dsqlsim.assess.matrix;

import com.fasterxml.jackson.annotation.JsonIgnore;
import dsqlsim.confirm.StateRun;
import dsqlsim.evidence.ShareTest.RunSample;
import dsqlsim.render.narrative.HarmText;
import dsqlsim.report.AbortSample;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.TransactionType;
import dsqlsim.report.CommitMeans;
import dsqlsim.report.CostEstimate;
import dsqlsim.report.EffectDetail;
import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FailureHarm;
import dsqlsim.report.MissedLimit;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.PooledState;
import dsqlsim.report.RunDoubt;
import dsqlsim.report.SettledState;
import dsqlsim.report.SettledState.StateChange;
import dsqlsim.report.SettledState.StateFigures;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.conclude.MeasuredOutage;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * The part of a run's result that an assessment needs. Times are seconds.
 *
 * @param verdict of the whole run; null if no objective applies
 * @param rtoVerdict null without an RTO objective
 * @param rpoVerdict null without an RPO objective
 * @param effect null for a run without a failure, and for a failure that had no effect on the architecture
 * @param evidence null if {@code effect} is
 * @param duration the length of a full run that gives this verdict
 * @param normal null for a run with a failure
 * @param sample the part that a verdict over several runs counts
 * @param harm the figures by which runs are ranked and merged
 */
public record CellMeasurement(
        Verdict verdict,
        Verdict rtoVerdict,
        Verdict rpoVerdict,
        FailureEffect effect,
        RunEvidence evidence,
        double duration,
        NormalOperation normal,
        RunSample sample,
        FailureHarm harm,
        boolean lacksPlace) {

    /** Creates the measurement of a run in which no failure did harm. */
    public CellMeasurement(
            Verdict verdict,
            Verdict rtoVerdict,
            Verdict rpoVerdict,
            FailureEffect effect,
            RunEvidence evidence,
            double duration,
            NormalOperation normal,
            RunSample sample) {
        this(verdict, rtoVerdict, rpoVerdict, effect, evidence, duration, normal, sample, FailureHarm.NONE, false);
    }

    /** The harm of an outage or a loss without an end. It exceeds every finite one. */
    private static final double UNBOUNDED = 1e9;

    /**
     * The observations from which causes and remedies are chosen.
     *
     * @param cause the recovery phase that explains most of the outage; null if there is none
     * @param subject the contended row or saturated resource of that phase; null if there is none
     * @param outage the outage in sentences
     * @param unserved the share of the worst requests that were not served during the outage
     * @param timers the model parameters whose timers ended recovery phases, the longest phase first
     * @param errors the causes of all unsuccessful attempts
     * @param hotTables the tables with at least half as many conflicts as the worst one, by name
     * @param failingByConflicts true if too many requests already failed before the failure, most of them after a conflict
     * @param partlyFailed true if some requests failed after service had returned, even a tolerated share
     * @param alarmed true if a monitor raised its alarm
     * @param switched true if users began to move to a standby application
     * @param usualP99 the highest p99 latency of a workload before the failure
     * @param attempts the most attempts per transaction of any workload
     * @param waitedFor the run's record of the wait in its longest outage; null without one
     * @param importDoubt the doubt of an import, if the run meets every limit without such doubts; null otherwise
     * @param states the requests of the steady states
     */
    public record RunEvidence(
            String cause,
            String subject,
            String outage,
            double unserved,
            List<String> timers,
            List<String> errors,
            List<String> hotTables,
            boolean failingByConflicts,
            boolean partlyFailed,
            boolean leaderChanged,
            boolean undetected,
            boolean alarmed,
            boolean switched,
            double usualP99,
            double attempts,
            FailedWork failed,
            DecidingWait waitedFor,
            RunDoubt importDoubt,
            StateRun states) {}

    /**
     * The transactions that did not succeed.
     *
     * @param seconds by workload: those of its outages, as seconds of its whole load
     * @param errors those that ended with an error other than a conflict, also outside an outage
     * @param inDoubt those whose clients never learned whether they committed
     * @param duplicates those that took effect more than once
     * @param breaksBan true if there was a duplicate, although the file expects none
     * @param aborts the effect's abort rate with its error; null without one
     * @param caveats the run's warnings that its abort rate is inaccurate
     */
    public record FailedWork(
            List<Double> seconds,
            long errors,
            long inDoubt,
            long duplicates,
            boolean breaksBan,
            AbortSample aborts,
            List<String> caveats) {
        public FailedWork {
            caveats = caveats == null ? List.of() : List.copyOf(caveats);
        }
    }

    /**
     * The figures of a run without a failure.
     *
     * @param cost US dollars per month; null without an estimate
     * @param commitP50 null if no transaction writes
     * @param assumedCost the part of the cost that pays for backups at an assumed price
     * @param bill the items of the cost
     * @param aborts the abort rate of each type with its error, or null for a type without attempts
     * @param states the figures of each workload, by its name
     * @param commitMean null if no transaction writes; the median in a run that was stored up to 0.10.0
     * @param commitMeans the same for each workload that writes, by its name
     * @param leastCost the cost with the cheapest size that carries the load; null unless it is lower than the simulated one
     */
    public record NormalOperation(
            Double cost,
            Double commitP50,
            List<TransactionType> types,
            double assumedCost,
            List<CostEstimate.Item> bill,
            List<AbortSample> aborts,
            Map<String, StateFigures> states,
            Double commitMean,
            Map<String, Double> commitMeans,
            Double leastCost) {
        public NormalOperation {
            bill = bill == null ? List.of() : List.copyOf(bill);
            states = states == null ? Map.of() : states;
            commitMeans = commitMeans == null ? Map.of() : commitMeans;
            commitMean = commitMean == null ? commitP50 : commitMean;
        }

        /** Returns a state whose figures before the failure are those of this run; null for null. */
        public SettledState before(SettledState state) {
            if (state == null) {
                return null;
            }
            List<StateChange> changes = state.workloads().stream()
                    .map(each -> new StateChange(
                            each.workload(),
                            each.pool(),
                            states.getOrDefault(each.workload(), each.before()),
                            each.after(),
                            each.commitMean() == null
                                    ? null
                                    : new CommitMeans(
                                            commitMeans.getOrDefault(
                                                    each.workload(),
                                                    each.commitMean().before()),
                                            each.commitMean().after())))
                    .toList();
            return new SettledState(state.status(), state.from(), state.to(), changes, state.runs());
        }

        public AbortSample abortsOf(TransactionType type) {
            return aborts == null ? null : aborts.get(types.indexOf(type));
        }
    }

    /** The conditions of a pass. */
    public enum ObjectivePart {
        RTO,
        RPO,

        /** The file says where the application runs, if the failure takes away its region. */
        PLACEMENT,
        /** No transaction takes effect twice, if the file expects that. */
        DUPLICATES,
        ABORTS,
        LATENCY;

        /** Returns true for a limit on a steady state. */
        public boolean isOfState() {
            return this == ABORTS || this == LATENCY;
        }

        /** Returns the verdict of a state on this limit; null without one. */
        public Verdict verdictIn(PooledState state) {
            return this == ABORTS ? state.abortsVerdict() : state.latencyVerdict();
        }

        /** Returns the figure of a state that this limit judges; null without a sample. */
        public Double figureIn(PooledState state) {
            return this == ABORTS ? state.aborts() : state.latency();
        }

        /** Returns the name of the limit in a result. The place of the application is a condition of the RTO. */
        public String key() {
            return (this == PLACEMENT ? RTO : this).name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns the measurement of a run that stands for a target, with that target's verdict, data at risk and reason for an unknown verdict. */
    CellMeasurement ofTarget(Verdict overall, Double rpo, String unknown) {
        return new CellMeasurement(
                overall,
                rtoVerdict,
                rpoVerdict,
                effect.with(
                        rpo,
                        unknown,
                        rpo == null
                                ? effect.detail()
                                : effect.detail()
                                        .withDataLoss(
                                                new Extent(effect.dataLoss().kind(), rpo))),
                evidence,
                duration,
                normal,
                sample,
                harm,
                false);
    }

    /** Returns the measurement of a target with its pooled states. {@code unknown} is the reason for an unknown verdict on them. */
    CellMeasurement withStates(List<PooledState> states, List<MissedLimit> missed, String unknown, double seconds) {
        Verdict own =
                VerdictRules.worst(states.stream().map(PooledState::verdict).toList());
        Verdict overall = VerdictRules.worst(verdict, own);
        boolean decides = own != null && own != Verdict.MET;
        String reason = unknown != null ? unknown : decides && lacksPlace ? null : effect.unknown();
        return new CellMeasurement(
                overall,
                rtoVerdict,
                rpoVerdict,
                effect.with(effect.rpo(), reason, effect.detail().withStates(states, missed)),
                evidence,
                Math.max(duration, seconds),
                normal,
                sample,
                harm,
                lacksPlace && !decides);
    }

    /** Returns the pooled states of a target; none for a single run. */
    @JsonIgnore
    public List<PooledState> states() {
        return effect == null ? List.of() : effect.detail().states();
    }

    /** Returns the data at risk in a sentence. The run must have an effect. */
    public String lossSentence() {
        return HarmText.dataAtRisk(harm, effect.rpo(), effect.detail().afterMistake());
    }

    /** Returns true if the database passed, and only the missing place of the application keeps the target from passing. */
    @JsonIgnore
    public boolean isUnplaced() {
        return lacksPlace;
    }

    /** Returns this pass as unknown, because the file does not say where the application runs. */
    CellMeasurement withoutPlace() {
        return new CellMeasurement(
                Verdict.UNKNOWN,
                rtoVerdict,
                rpoVerdict,
                effect.with(effect.rpo(), EffectDetail.UNPLACED, effect.detail()),
                evidence,
                duration,
                normal,
                sample,
                harm,
                true);
    }

    /** Returns true if the run ended before its outage or its data loss did, although something could still end them. */
    @JsonIgnore
    public boolean isCutShort() {
        return effect != null
                && (effect.downtime().is(ExtentKind.AT_LEAST)
                        || effect.dataLoss().is(ExtentKind.AT_LEAST));
    }

    /** Returns the longest outage, for a range or a margin. */
    public MeasuredOutage outage() {
        if (effect == null) {
            return MeasuredOutage.NONE;
        }
        return effect.rto() == null
                ? MeasuredOutage.ENDLESS
                : new MeasuredOutage(effect.rto(), effect.parts(), evidence.timers());
    }

    /** Returns true if open connections keep users on a failed application. Only their lifetime ends that, whatever the load is. */
    boolean awaitsKeepAlive() {
        return evidence != null
                && evidence.waitedFor() != null
                && CellRun.KEEP_ALIVE.equals(evidence.waitedFor().setting());
    }

    boolean passes() {
        return verdict == null || verdict == Verdict.MET;
    }

    /** A run that does not pass for another reason than data loss, a duplicate or its steady state, such as a rejected operation, counts against the RTO. */
    public boolean passes(ObjectivePart part) {
        if (part.isOfState()) {
            return states().stream().map(part::verdictIn).allMatch(each -> each == null || each == Verdict.MET);
        }
        boolean duplicated = !passes() && evidence != null && evidence.failed().breaksBan();
        if (part == ObjectivePart.DUPLICATES) {
            return !duplicated;
        }
        if (part == ObjectivePart.PLACEMENT || isUnplaced()) {
            return part != ObjectivePart.PLACEMENT || !isUnplaced();
        }
        boolean rpoPasses = rpoVerdict != Verdict.MISSED;
        if (part == ObjectivePart.RPO) {
            return rpoPasses;
        }
        return (rtoVerdict == null || rtoVerdict == Verdict.MET)
                && (passes()
                        || !rpoPasses
                        || duplicated
                        || !passes(ObjectivePart.ABORTS)
                        || !passes(ObjectivePart.LATENCY));
    }

    /** Returns the figure of a limit as a number by which runs can be ranked. */
    public double harm(ObjectivePart part) {
        if (effect == null || part == ObjectivePart.DUPLICATES) {
            return 0;
        }
        if (part.isOfState()) {
            return states().stream()
                    .filter(each -> part.verdictIn(each) != null)
                    .mapToDouble(each -> Objects.requireNonNullElse(part.figureIn(each), UNBOUNDED))
                    .reduce(0, Math::max);
        }
        if (part == ObjectivePart.RPO) {
            return effect.rpo() == null || effect.dataLoss().is(ExtentKind.UNTIL_REPAIR) ? UNBOUNDED : effect.rpo();
        }
        return effect.rto() != null ? effect.rto() : openHarm();
    }

    /** Returns the harm that the run does not rule out. Only this can prove an improvement, because a lower bound depends on the run's length. */
    public double possibleHarm(ObjectivePart part) {
        if (effect == null) {
            return 0;
        }
        if (part == ObjectivePart.RPO) {
            return effect.dataLoss().is(ExtentKind.AT_LEAST) ? UNBOUNDED : harm(part);
        }
        return !part.isOfState() && effect.downtime().is(ExtentKind.AT_LEAST) ? openHarm() : harm(part);
    }

    /** Returns true if service returned, but was not fully back for good when the run ended. */
    boolean staysDegraded() {
        return effect != null && effect.back() != null && !effect.downtime().is(ExtentKind.MEASURED);
    }

    /** Returns the unserved share over the whole time since the failure, which includes the pauses between outages. */
    double meanUnserved() {
        return evidence.unserved() * downtimeShare();
    }

    /** Returns the share of the time since the failure that counts as downtime. */
    double downtimeShare() {
        return effect.downtime().seconds() / effect.observed();
    }

    private double openHarm() {
        return UNBOUNDED * (effect.back() == null ? 4 : 0.1 + evidence.unserved());
    }
}
