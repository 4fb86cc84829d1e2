package dsqlsim.assess.internal;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.internal.CellMeasurement.ObjectivePart;
import dsqlsim.assess.internal.CellMeasurement.RunEvidence;
import dsqlsim.fault.Disruption;
import dsqlsim.fault.Slow;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.Figures;
import dsqlsim.report.OutageParts;
import dsqlsim.report.RunShare;
import dsqlsim.report.Verdict;
import dsqlsim.report.internal.OutageCause;
import dsqlsim.report.internal.RecoveryPhase;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The cause of a symptom. Symptoms with equal causes share a finding.
 *
 * @param kind a stable name for programs
 * @param title a short sentence without its full stop
 */
record FindingCause(String kind, String title) {
    static final String CONTENTION = "contention";

    /** Phases that belong to a recovery by an operator, if the outage has a decision in it. */
    private static final List<RecoveryPhase> MANUAL_PHASES = List.of(
            RecoveryPhase.DETECT,
            RecoveryPhase.DECIDE,
            RecoveryPhase.REBUILD,
            RecoveryPhase.ELECT,
            RecoveryPhase.REPOINT,
            RecoveryPhase.RESTORE);

    /** Conditions that block requests, whatever the clients and operators do. */
    private static final List<RecoveryPhase> BLOCKERS = List.of(
            RecoveryPhase.NO_QUORUM, RecoveryPhase.LAG_LIMIT, RecoveryPhase.SYNC_STANDBY, RecoveryPhase.CONTROL_PLANE);

    static FindingCause of(Symptom symptom) {
        if (symptom.part() == ObjectivePart.PLACEMENT) {
            return new FindingCause("application-not-stated", "The file does not say where the application runs");
        }
        boolean unbounded = symptom.losesData()
                ? symptom.effect().rpo() == null
                : symptom.effect().back() == null;
        if (symptom.lostOnlyRegion() && unbounded) {
            return new FindingCause("single-region", "The database has no second region");
        }
        return symptom.losesData() ? ofLoss(symptom) : ofOutage(symptom);
    }

    private static FindingCause ofLoss(Symptom symptom) {
        SystemFile system = symptom.system();
        if (symptom.followsMistake()) {
            return new FindingCause("restore-point", "A restore after a mistake loses too much data");
        }
        if (symptom.lostOnlyRegion() || lacksStandby(system)) {
            return new FindingCause("backup-age", "The data is only as recent as the last backup");
        }
        if (symptom.evidence().alarmed()
                && symptom.trial().target().faults().get(0).has("partition")) {
            return new FindingCause("false-alarm", "An alarm fails over to a region that a partition has left behind");
        }
        return new FindingCause("asynchronous-replication", "Asynchronous replication can lose acknowledged commits");
    }

    private static FindingCause ofOutage(Symptom symptom) {
        RunEvidence evidence = symptom.evidence();
        RecoveryPhase phase = RecoveryPhase.of(evidence.cause()).orElse(RecoveryPhase.UNEXPLAINED);
        if (symptom.isContention() && (phase == RecoveryPhase.CONTENTION || evidence.failingByConflicts())) {
            return new FindingCause(CONTENTION, "Transactions conflict on hot rows");
        }
        if (symptom.trial().measured().verdict() == Verdict.UNKNOWN
                && symptom.effect().unknown() != null
                && !symptom.trial().share().marginal()) {
            return new FindingCause("not-verified", "The run cannot verify the objective");
        }
        if (ApplicationStandby.isMissing(symptom)) {
            return new FindingCause("no-standby", "The application runs in only one region");
        }
        if (symptom.trial().target().fault().action() instanceof Slow
                && symptom.spentOn(RecoveryPhase.SATURATION, RecoveryPhase.SLOW)) {
            return new FindingCause("slow-server", "A slow server cannot carry the load, and nothing replaces it");
        }
        if (symptom.isRetryStorm()) {
            return new FindingCause("retry-storm", "Retries keep the database overloaded");
        }
        if (symptom.trial().row().disruption() == Disruption.ZONE
                && symptom.effect().rto() == null
                && symptom.system().scenario().workloads().stream().anyMatch(FasterLoadBalancer::isInOneZone)) {
            return new FindingCause("single-zone", "The application runs in only one zone");
        }
        if (phase == RecoveryPhase.TRAFFIC_SWITCH && !symptom.isRegional()) {
            return new FindingCause("load-balancer", "The load balancer keeps sending users to the lost zone");
        }
        if (symptom.followsMistake()) {
            return new FindingCause("restore-time", "A restore after a mistake takes too long");
        }
        if (BLOCKERS.contains(phase)) {
            return ofPhase(phase, null);
        }
        if (phase == RecoveryPhase.DNS && symptom.system().is(Family.SELF_MANAGED)) {
            return new FindingCause("repoint", "Clients are pointed to the new server too late");
        }
        if (FailoverEndpoint.isMissing(symptom) && symptom.effect().rto() == null) {
            return new FindingCause("no-failover-endpoint", "Clients have no failover endpoint");
        }
        if (symptom.isUnexplained() && WorkingAlarm.isMissing(symptom)) {
            return new FindingCause("monitoring", "No alarm starts the recovery");
        }
        if (AuroraReader.isMissing(symptom)) {
            return new FindingCause("no-reader", "Aurora has no reader to promote");
        }
        if (RecoveryPhase.DECIDE.isIn(symptom.effect().parts()) && MANUAL_PHASES.contains(phase)) {
            return ofManualRecovery(symptom);
        }

        return ofPhase(phase, evidence.subject());
    }

    private static FindingCause ofManualRecovery(Symptom symptom) {
        Map<String, Double> parts = symptom.effect().parts();
        if (3 * (RecoveryPhase.DECIDE.secondsIn(parts) + RecoveryPhase.DETECT.secondsIn(parts)) >= symptom.harm()) {
            return new FindingCause("manual-recovery", "The recovery waits for an operator");
        }
        if (SecondaryInstance.isMissing(symptom)) {
            return new FindingCause("headless-secondary", "The secondary region has no instance");
        }
        return symptom.lostOnlyRegion() || lacksStandby(symptom.system())
                ? new FindingCause("rebuild", "The database must be rebuilt from a backup")
                : new FindingCause("failover-time", "The failover takes too long");
    }

    private static boolean lacksStandby(SystemFile system) {
        return system.is(Family.SELF_MANAGED)
                && system.settings().text("self-managed.standby").equals("none");
    }

    private static FindingCause ofPhase(RecoveryPhase phase, String subject) {
        return switch (phase) {
            case TRAFFIC_SWITCH ->
                new FindingCause(phase.id(), "Moving the users to the standby application takes too long");
            case SCALE_UP ->
                new FindingCause(phase.id(), "The standby application is too small until it has scaled up");
            case TABLE_LOCK ->
                new FindingCause(phase.id(), "Requests queue behind a schema change that waits for its table lock");
            case RETRY, REROUTE ->
                new FindingCause("client-delay", OutageCause.of(phase, subject).title());
            case FAULT, READMIT, UNEXPLAINED, IDLE ->
                new FindingCause(
                        "no-recovery", OutageCause.of(RecoveryPhase.FAULT, null).title());
            default ->
                new FindingCause(phase.id(), OutageCause.of(phase, subject).title());
        };
    }

    /** Returns the explanation of a finding from its worst symptom. */
    static String explain(String title, Symptom worst) {
        TargetTrial trial = worst.trial();
        List<String> sentences = new ArrayList<>();
        sentences.add(title + ".");
        if (worst.part() == ObjectivePart.PLACEMENT) {
            return title + ". The database meets the objective ("
                    + trial.target().label()
                    + "), but an application fails with its region. Where does yours run? State 'application' for each workload: its standby, or 'external' if it runs elsewhere.";
        }
        sentences.add("Worst case: " + trial.target().label() + ".");
        if (trial.share().met() > 0 && trial.share().runs() > 1) {
            sentences.add("The objective was " + trial.share().text().replace(RunShare.MARGINAL + ": ", "")
                    + (trial.share().marginal() ? ", which is too close to call." : "."));
        }
        if (worst.losesData()) {
            sentences.add(worst.evidence().loss());
            sentences.add("The RPO objective is " + Figures.duration(trial.row().rpoSeconds()) + ".");
            return String.join(" ", sentences);
        }
        sentences.add(worst.evidence().outage());
        if (worst.isRetryStorm()) {
            sentences.add(
                    "Clients made " + Figures.digits(worst.evidence().attempts()) + " attempts for each transaction.");
        }
        FailureEffect effect = worst.effect();
        if (effect.rto() != null && effect.parts().size() > 1) {
            sentences.add("The time goes to " + phases(effect) + ".");
        }
        if (trial.measured().rtoVerdict() == Verdict.MISSED) {
            sentences.add("The RTO objective is " + Figures.duration(trial.row().rtoSeconds()) + ".");
        }
        return String.join(" ", sentences);
    }

    /** Lists the phases that are at least a twentieth of an outage. */
    private static String phases(FailureEffect effect) {
        List<String> named = new ArrayList<>();
        double rest = 0;
        for (Map.Entry<String, Double> each : effect.parts().entrySet()) {
            if (20 * each.getValue() >= effect.rto()) {
                named.add(OutageParts.label(each.getKey()) + " (" + Figures.duration(each.getValue()) + ")");
            } else {
                rest += each.getValue();
            }
        }
        if (rest > 0) {
            named.add("shorter phases (" + Figures.duration(rest) + ")");
        }
        String last = named.remove(named.size() - 1);
        return named.isEmpty() ? last : String.join(", ", named) + " and " + last;
    }
}
