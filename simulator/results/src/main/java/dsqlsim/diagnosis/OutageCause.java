package dsqlsim.diagnosis;

import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.OutageEvidence;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.Outages;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.report.WorkloadResult;
import dsqlsim.text.Figures;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.RecoveryPhase;
import dsqlsim.words.PhaseClause;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The condition that blocked the requests of an outage. Every report takes its cause and its words from here. A cause states what the run
 * showed, and gives no advice: only {@code assess} simulates remedies.
 *
 * @param phase the phase that explains most of the outage
 * @param subject the contended row or saturated resource of that phase; null if there is none
 * @param clause the cause in lower case, without a full stop
 */
public record OutageCause(RecoveryPhase phase, String subject, String clause) {
    /** The attempts per transaction, over a whole run, from which retries count as a cause of overload. */
    public static final double STORM_ATTEMPTS = 1.5;

    /** The kinds of fault that stop components or cut them off. */
    private static final List<String> REMOVING_FAULTS =
            List.of("crash", "pause", "zone-outage", "region-outage", "partition", "rolling-restart");

    /** The kinds of fault that only delay components. */
    private static final List<String> SLOWING_FAULTS = List.of("slow", "disk", "impair");

    /** Reads the cause of a recovery time from its evidence. It names a setting only if a replay has confirmed that setting. */
    public static OutageCause of(RunResult result, RecoveryTime time) {
        return of(result, time, DecidingWait::value);
    }

    /**
     * Does the same for a run of a scale model. {@code realValue} gives the value that a wait's setting has in the real system. If the model
     * has another value, the cause omits the figures that follow from it.
     */
    public static OutageCause of(RunResult result, RecoveryTime time, Function<DecidingWait, String> realValue) {
        DecidingWait wait = waitOf(time);
        OutageCause cause = withoutSetting(result, time);
        if (wait == null || wait.setting() == null || !cause.phase.is(wait.phase())) {
            return new OutageCause(cause.phase, cause.subject, cause.clause + PoolNotes.refusals(result, time));
        }
        String value = realValue.apply(wait);
        String setting = confirmedSetting(time)
                .map(each -> " (" + each + " = " + value + ")")
                .orElse("");
        if (!Objects.equals(value, wait.value())) {
            return new OutageCause(cause.phase, cause.subject, cause.clause + setting);
        }
        String shortage = withFullPool(result, wait)
                .map(each -> PoolNotes.shortage(each.pool(), time.downtime().clients() > 0))
                .orElse("");
        return new OutageCause(
                cause.phase, cause.subject, cause.clause + setting + shortage + PoolNotes.refusals(result, time));
    }

    private static Optional<WorkloadResult> withFullPool(RunResult result, DecidingWait wait) {
        return result.workloads().stream()
                .filter(each ->
                        each.pool() != null && wait.setting().equals("workload." + each.name() + ".connections.pool"))
                .findFirst();
    }

    /** Returns the wait of an outage if a replay has confirmed its setting, or if the run has measured that its pool is too small. */
    public static Optional<DecidingWait> establishedWait(RunResult result, RecoveryTime time) {
        return Optional.ofNullable(waitOf(time))
                .filter(each -> each.setting() != null)
                .filter(each ->
                        !each.replays().isEmpty() || withFullPool(result, each).isPresent());
    }

    /** Returns the wait of an outage; null without an outage, and in older files. */
    public static DecidingWait waitOf(RecoveryTime time) {
        return Outages.evidence(time).waitedFor();
    }

    /** Returns the setting of an outage's wait, if a replay has shown that it moves the RTO. */
    public static Optional<String> confirmedSetting(RecoveryTime time) {
        return Optional.ofNullable(waitOf(time))
                .filter(each -> !each.replays().isEmpty())
                .map(DecidingWait::setting);
    }

    /** Returns the cause without its setting and value, as a stable title. */
    public static OutageCause withoutSetting(RunResult result, RecoveryTime time) {
        DecidingWait wait = waitOf(time);
        OutageEvidence evidence =
                time.downtime() == null ? null : time.downtime().evidence();
        RecoveryPhase phase = Outages.phase(time);
        String subject = Outages.subject(time, phase);
        if (wait != null
                && phase == RecoveryPhase.UNEXPLAINED
                && !wait.replays().isEmpty()) {
            String observed = wait.condition() == null ? "" : wait.condition() + "; ";
            return new OutageCause(phase, null, observed + "replays found no single wait that decides this outage");
        }
        if (wait != null && wait.condition() != null) {
            String condition = DetectorNotes.evictionExplains(result, time, phase)
                    ? wait.condition() + "; the model's inferred detector decided that eviction"
                    : wait.condition();
            return new OutageCause(
                    phase,
                    null,
                    phase == RecoveryPhase.FAULT
                            ? ofLastingFault(result, time, evidence.remedies(), condition)
                            : condition + "; " + of(phase, subject).clause());
        }
        if (DetectorNotes.explains(result, time.region(), phase)) {
            return new OutageCause(RecoveryPhase.FAULT, null, DetectorNotes.CAUSE);
        }
        double attempts = result.workloads().stream()
                .filter(each -> each.name().equals(time.workload()) && each.retryAmplification() != null)
                .mapToDouble(WorkloadResult::retryAmplification)
                .max()
                .orElse(1);
        if (phase == RecoveryPhase.SATURATION && attempts >= STORM_ATTEMPTS) {
            return new OutageCause(phase, subject, of(phase, subject).clause() + ", and retries add to its load");
        }
        if (phase == RecoveryPhase.FAULT && result.run().measured() != null) {
            return new OutageCause(phase, null, "the database did not serve the clients, and a drill cannot see why");
        }
        if (phase != RecoveryPhase.FAULT || evidence == null) {
            return of(phase, subject);
        }
        return new OutageCause(phase, null, ofLastingFault(result, time, evidence.remedies(), null));
    }

    /** Returns the cause that a phase stands for. */
    public static OutageCause of(RecoveryPhase phase, String subject) {
        return new OutageCause(phase, subject, PhaseClause.of(phase, subject));
    }

    /** Says why nothing replaced what failed. {@code missing} lists what the scenario lacks. {@code condition} may be null. */
    private static String ofLastingFault(RunResult result, RecoveryTime time, List<String> missing, String condition) {
        String operation = null;
        for (SystemEvent event : result.events()) {
            boolean during = time.from() != null
                    && event.at() >= time.from()
                    && (time.seconds() == null || event.at() <= time.from() + time.seconds());
            if (during && event.type().equals(EventTypes.OPERATION_REFUSED)) {
                operation = "the operation '" + event.subject() + "' is rejected: " + event.detail();
            } else if (during
                    && time.seconds() == null
                    && condition == null
                    && !usersAreStranded(result, time)
                    && event.type().equals(EventTypes.OPERATOR_DECIDED)) {
                operation = "a recovery was ordered at " + Figures.moment(event.at())
                        + ", but had not restored service when the run ended; to measure it, raise 'duration'";
            }
        }
        if (operation != null) {
            return operation;
        }
        if (missing.contains(OutageEvidence.SECOND_REGION)) {
            return "the database has no second region that could take over";
        }
        if (missing.contains(OutageEvidence.REGIONAL_FAILOVER)) {
            return "no failover to a secondary region is ordered";
        }
        if (time.downtime().partial() && condition == null) {
            return "some requests fail while the fault lasts";
        }
        if (usersAreStranded(result, time)) {
            return "the application in " + time.region() + " is down, and no standby takes its users";
        }
        if (condition != null) {
            return condition;
        }
        return missing.contains(OutageEvidence.FAILOVER_ROUTING)
                ? "clients are not routed to another region"
                : withoutObstacle(result, time);
    }

    /** Describes an outage that lasted as long as its fault, although the run recorded no obstacle. */
    private static String withoutObstacle(RunResult result, RecoveryTime time) {
        double from = time.from() == null ? 0 : time.from();
        double to = time.seconds() == null ? Double.MAX_VALUE : from + time.seconds();
        List<String> kinds = result.faults().stream()
                .filter(each -> each.at() <= to
                        && (each.healed() == null
                                || each.healed() >= from
                                || each.windows().size() > 1))
                .map(FaultResult::kind)
                .toList();
        boolean elections = result.run().architecture().startsWith("dsql")
                && result.events().stream()
                        .anyMatch(each ->
                                each.type().equals(EventTypes.LEADER_ELECTED) && each.at() >= from && each.at() <= to);
        if (elections && !kinds.isEmpty() && SLOWING_FAULTS.containsAll(kinds)) {
            return "no component is down, but shards lose their leaders while the fault lasts";
        }
        // If plausible parameter values end the outage early, the components that are left can serve.
        boolean endsEarly = time.range() != null
                && time.range().low() != null
                && time.range().low() < (to - from) / 2;
        return kinds.stream().anyMatch(REMOVING_FAULTS::contains) && !endsEarly
                ? "the remaining components cannot serve the clients while the fault lasts"
                : "requests are not served while the fault lasts";
    }

    /** True if an application in the outage's region had no instance during the outage, and its users did not move. */
    private static boolean usersAreStranded(RunResult result, RecoveryTime time) {
        if (time.from() == null) {
            return false;
        }
        // Looked up, never iterated.
        Set<String> stranded = new HashSet<>();
        for (SystemEvent event : result.events()) {
            if (time.seconds() != null && event.at() > time.from() + time.seconds()) {
                continue;
            }
            if (event.type().equals(EventTypes.APPLICATION_DOWN) && ("in " + time.region()).equals(event.detail())) {
                stranded.add(event.subject());
            } else if (event.type().equals(EventTypes.TRAFFIC_SWITCH_STARTED)
                    || (event.type().equals(EventTypes.APPLICATION_UP) && event.at() <= time.from())) {
                stranded.remove(event.subject());
            }
        }
        return !stranded.isEmpty();
    }

    /** Returns the cause as a sentence without its full stop. The name of a region or node keeps its case. */
    public String title() {
        boolean startsWithName = clause.split(" ", 2)[0].contains("-");
        return startsWithName ? clause : Character.toUpperCase(clause.charAt(0)) + clause.substring(1);
    }
}
