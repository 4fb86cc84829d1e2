package dsqlsim.risk;

import dsqlsim.diagnosis.OutageCause;
import dsqlsim.refit.InputLines;
import dsqlsim.report.Degradation;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.OutageEvidence;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.Outages;
import dsqlsim.report.RunResult;
import dsqlsim.report.ServiceReturn;
import dsqlsim.risk.EpisodeOutcome.AwayTime;
import dsqlsim.risk.EpisodeOutcome.LastingOutage;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.RecoveryPhase;

/** Explains, from the evidence of a run with one failure, why an outage lasts until the repair. */
final class LastingOutages {
    private LastingOutages() {}

    /** {@code outage} is the period that was still open at the repair, or at the end of a run without one. */
    static LastingOutage explain(RunResult result, AwayTime outage) {
        Degradation degradation = ServiceReturn.worst(
                        result.faults().stream().map(ServiceReturn::of).toList())
                .degradation();
        if (!outage.down() && degradation != null) {
            return new LastingOutage(
                    degradation.cause().kind(), "service is degraded: " + withoutLength(degradation), false);
        }
        boolean replayable = Outages.longest(result.faults())
                .filter(LastingOutages::isReplayable)
                .isPresent();
        return new LastingOutage(EpisodeOutcome.FAULT, cause(result).clause(), replayable);
    }

    /** A wait for the repair alone needs no replay. It names no setting, and the run has shown that nothing else ends it. */
    private static boolean isReplayable(RecoveryTime time) {
        DecidingWait wait = OutageCause.waitOf(time);
        return wait != null
                && (!RecoveryPhase.FAULT.is(wait.phase())
                        || Outages.evidence(time).remedies().contains(OutageEvidence.FAILOVER_ROUTING));
    }

    /** Explains a total outage whose cause replays have tested. A confirmed setting gets its value in the {@code real} scenario. */
    static LastingOutage explainTested(RunResult tested, Scenario real) {
        String clause = Outages.longest(tested.faults())
                .flatMap(time -> OutageCause.confirmedSetting(time)
                        .map(setting -> OutageCause.withoutSetting(tested, time).clause() + " (" + setting + " = "
                                + InputLines.realValue(
                                        real, setting, OutageCause.waitOf(time).value()) + ")"))
                .orElseGet(() -> cause(tested).clause());
        return new LastingOutage(EpisodeOutcome.FAULT, clause, false);
    }

    /** The length of a degradation in a run is that of the shortened failure, so the text leaves it out. */
    private static String withoutLength(Degradation seen) {
        Degradation open = new Degradation(
                seen.region(),
                seen.operation(),
                seen.workload(),
                seen.transaction(),
                seen.from(),
                seen.seconds(),
                false,
                seen.shares(),
                seen.cause(),
                seen.clients());
        return open.text().replace(" until the run ended", "");
    }

    private static OutageCause cause(RunResult result) {
        return Outages.longest(result.faults())
                .map(each -> OutageCause.of(result, each))
                .orElse(OutageCause.of(RecoveryPhase.FAULT, null));
    }
}
