package dsqlsim.report;

import java.util.ArrayList;
import java.util.List;

/** States whether the figures of a run cover the service or only its database. */
final class ServiceScope {
    private ServiceScope() {}

    /** The two figures of each fault with an outage. Without them, a caveat if a zone or region failed. */
    static List<String> of(RunResult result) {
        List<FaultResult> faults =
                result.faults().stream().filter(each -> !Story.isResponse(each)).toList();
        List<String> lines = new ArrayList<>();
        for (FaultResult fault : faults) {
            ServiceRecovery figures = fault.findings().application();
            if (figures != null
                    && figures.serviceUnknown() == null
                    && (figures.service() == null || figures.service() > 0)) {
                String subject = (faults.size() > 1 ? fault.id() : "Recovery") + FigureOverRuns.firstRun(result);
                lines.add(subject + ": " + figures.sentences());
            }
        }
        boolean placeFailed = faults.stream()
                .anyMatch(each ->
                        each.kind().equals("region-outage") || each.kind().equals("zone-outage"));
        if (placeFailed && faults.stream().allMatch(each -> each.findings().application() == null)) {
            lines.add(
                    "These figures cover only the database: no fault stops the clients (workload key 'application').");
        }
        return lines;
    }
}
