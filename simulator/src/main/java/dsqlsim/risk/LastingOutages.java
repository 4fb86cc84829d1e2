package dsqlsim.risk;

import dsqlsim.event.EventTypes;
import dsqlsim.report.Degradation;
import dsqlsim.report.FaultResult;
import dsqlsim.report.OutageEvidence;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.report.ServiceReturn;
import dsqlsim.risk.EpisodeOutcome.AwayTime;
import dsqlsim.risk.EpisodeOutcome.LastingOutage;
import java.util.List;

/** Explains, from the evidence of a run with one failure, why an outage lasts until the repair. */
final class LastingOutages {
    private LastingOutages() {}

    /** {@code outage} is the period that was still open at the repair, or at the end of a run without one. */
    static LastingOutage explain(RunResult result, AwayTime outage) {
        Degradation degradation = ServiceReturn.worst(
                        result.faults().stream().map(ServiceReturn::of).toList())
                .degradation();
        if (!outage.down() && degradation != null) {
            return new LastingOutage(degradation.cause().kind(), "service is degraded: " + withoutLength(degradation));
        }
        return new LastingOutage(EpisodeOutcome.FAULT, whyDown(result));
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
                seen.cause());
        return open.text().replace(" until the run ended", "");
    }

    private static String whyDown(RunResult result) {
        for (SystemEvent event : result.events()) {
            if (event.type().equals(EventTypes.OPERATION_REFUSED)) {
                return "the operation '" + event.subject() + "' is rejected: " + event.detail();
            }
        }
        List<String> missing = result.faults().stream()
                .map(FaultResult::rto)
                .flatMap(List::stream)
                .filter(each -> each.downtime() != null && each.downtime().evidence() != null)
                .flatMap(each -> each.downtime().evidence().remedies().stream())
                .toList();
        if (missing.contains(OutageEvidence.SECOND_REGION)) {
            return "the database has no second region that could take over";
        }
        if (missing.contains(OutageEvidence.REGIONAL_FAILOVER)) {
            return "no failover to a secondary region is ordered";
        }
        if (missing.contains(OutageEvidence.FAILOVER_ROUTING)) {
            return "clients are not routed to another region (routing.failover)";
        }
        if (missing.contains(OutageEvidence.RECONNECT)) {
            return "clients keep their read-only connections";
        }
        return "the remaining components cannot serve the clients, and no recovery step is pending";
    }
}
