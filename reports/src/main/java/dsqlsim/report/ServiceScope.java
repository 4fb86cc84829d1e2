package dsqlsim.report;

import java.util.ArrayList;
import java.util.List;

/** States whether the figures of a run cover the service or only its database. */
final class ServiceScope {
    private ServiceScope() {}

    /** The two figures of each fault with an outage. */
    static List<String> of(RunResult result) {
        List<FaultResult> faults =
                result.faults().stream().filter(each -> !Story.isResponse(each)).toList();
        List<String> lines = new ArrayList<>();
        for (FaultResult fault : faults) {
            ServiceRecovery figures = fault.findings().application();
            if (figures != null
                    && figures.serviceUnknown() == null
                    && (figures.service() == null || figures.service() > 0)) {
                String subject = ((faults.size() > 1 ? fault.id() : "") + FigureOverRuns.firstRun(result)).strip();
                lines.add((subject.isEmpty() ? "" : subject + ": ") + figures.sentences());
            }
        }
        return lines;
    }

    /** True if a zone or region failed, and no workload says where its application runs. */
    static boolean coversOnlyDatabase(RunResult result) {
        return result.faults().stream().anyMatch(ServiceScope::isOutageOfPlace)
                && result.faults().stream().allMatch(each -> each.findings().application() == null);
    }

    static boolean isOutageOfPlace(FaultResult fault) {
        return fault.kind().equals("region-outage") || fault.kind().equals("zone-outage");
    }
}
