package dsqlsim.run.conclude;

import dsqlsim.measure.ResultBuilder;
import dsqlsim.report.Confirmation;
import dsqlsim.report.FaultResult;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.scenario.OfferedLoad;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds the transaction types that sent no request during a fault. Such a type can have been down for the whole fault.
 *
 * @param runs the number of runs that are judged together
 */
record SilentTypes(FinishedRun run, ResultBuilder builder, int runs) {
    private static final int NAMED_MAX = 5;

    /** With this many expected requests, some run of a series has one in 95 % of the series. */
    private static final double EXPECTED_REQUESTS = 3;

    List<Doubt> doubts(List<FaultResult> faults) {
        List<Doubt> doubts = new ArrayList<>();
        for (FaultResult fault : faults) {
            if (fault.rto().isEmpty() || fault.noEffect() != null) {
                continue;
            }
            double seconds = (fault.healed() == null ? run.endNanos() / 1e9 : fault.healed()) - fault.at();
            List<String> silent = builder.silentTypes(fault.id()).stream()
                    .filter(each -> isUntested(each, seconds))
                    .toList();
            if (!silent.isEmpty()) {
                String reason = listed(silent) + " sent no request during the fault '" + fault.id() + "'";
                doubts.add(Doubt.of(WarningKind.SILENT_TYPE, reason, "raise the load")
                        .about(MetricKind.DOWNTIME)
                        .aboutFault(fault.id())
                        .within(
                                fault.healed() == null
                                        ? Double.POSITIVE_INFINITY
                                        : Math.max(0, seconds - fault.downtime().seconds())));
            }
        }
        return doubts;
    }

    /** Returns false if the other runs of a long series test a type, or if the scenario gives it no share of the load. */
    private boolean isUntested(String type, double seconds) {
        double expected = rates().getOrDefault(type, 0.0) * seconds * runs;
        return expected > 0 && (runs < Confirmation.ENOUGH_RUNS || expected < EXPECTED_REQUESTS);
    }

    /** Returns the requests per second of each {@code workload} and {@code workload/transaction}. */
    private Map<String, Double> rates() {
        Map<String, Double> rates = new LinkedHashMap<>();
        for (WorkloadSpec workload : run.scenario().workloads()) {
            double rate = OfferedLoad.perSecond(workload.arrivals());
            double weights = workload.transactions().stream()
                    .mapToDouble(TransactionSpec::weight)
                    .sum();
            rates.put(workload.name(), rate);
            workload.transactions()
                    .forEach(each -> rates.merge(
                            workload.name() + "/" + each.name(), rate * each.weight() / weights, Double::sum));
        }
        return rates;
    }

    private static String listed(List<String> names) {
        String named = String.join(", ", names.subList(0, Math.min(NAMED_MAX, names.size())));
        return names.size() <= NAMED_MAX ? named : named + " and " + (names.size() - NAMED_MAX) + " more";
    }
}
