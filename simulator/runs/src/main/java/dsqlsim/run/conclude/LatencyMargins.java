package dsqlsim.run.conclude;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.ledger.Preset;
import dsqlsim.ledger.Settings;
import dsqlsim.metric.Measures;
import dsqlsim.report.Limit;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds upper limits on DSQL's latency that hold by less than the model's error against public reports. */
final class LatencyMargins {
    /** A reported operation takes up to twice the model's time, but at most this much longer. Distance adds no error. */
    private static final double OPERATION_ERROR_SECONDS = 0.006;

    /** The largest such error of a whole transaction. The two limits cover 29 of 33 reported figures. */
    private static final double TRANSACTION_ERROR_SECONDS = 0.030;

    /** The slowest of 17 million real statements took 961 ms. */
    private static final double RARE_STALL_SECONDS = 1;

    private static final String ROW_SIZE = "limits.row-size";

    private LatencyMargins() {}

    /** Returns a doubt for each such limit. */
    static List<Doubt> doubts(FinishedRun run, Measures measures) {
        if (run.architecture().family() != Family.DSQL || run.scenario().preset() == Preset.IDEAL) {
            return List.of();
        }
        boolean calibrated = isCalibrated(run.stated().settings().remembering());
        double bytesSeconds = secondsOfLargeRows(run.stated());
        List<Doubt> doubts = new ArrayList<>();
        for (Limit each : run.measuredLimits()) {
            Double value =
                    each.kind() == MetricKind.LATENCY ? measures.judging(each).value(each.metric()) : null;
            if (value == null || !each.holds(value)) {
                continue;
            }
            boolean whole = each.name() == MetricName.LATENCY_TRANSACTION;
            double error = whole ? TRANSACTION_ERROR_SECONDS : OPERATION_ERROR_SECONDS;
            if (each.isUpperBound()
                    && each.bound() < RARE_STALL_SECONDS
                    && each.metric().statistic().isExtreme()) {
                doubts.add(doubt(each, "it has rare stalls, which are not modelled", "limit the p99 instead")
                        .within(RARE_STALL_SECONDS - value));
            }
            if ((whole || each.name() == MetricName.LATENCY_COMMIT) && !each.holds(value + bytesSeconds)) {
                doubts.add(doubt(
                                each,
                                "large rows (" + ROW_SIZE + ") take time, which is not modelled",
                                "measure the latency with 'dsqlsim drill'")
                        .within(bytesSeconds));
            }
            if (!calibrated && !each.holds(value + Math.min(value, error))) {
                doubts.add(doubt(
                                each,
                                "users have reported higher latencies than the model's",
                                "set network.clients to half the time of your SELECT 1, or raise the limit above that range")
                        .within(Math.min(value, error)));
            }
        }
        return doubts;
    }

    /** Returns true if the scenario states a possible measurement of the clients' path. No message is faster than one hop in a zone. */
    private static boolean isCalibrated(Settings settings) {
        long measured = settings.nanos("network.clients");
        return (settings.stated("network.clients")
                        && measured > 0
                        && measured >= settings.distribution("network.local").median())
                || (settings.stated("router.path-delay") && settings.nanos("router.path-delay") > 0);
    }

    /** Returns the time that the largest transaction would take in addition if it wrote its bytes as rows of the default size. */
    private static double secondsOfLargeRows(Scenario scenario) {
        Settings settings = scenario.settings().remembering();
        double rows = scenario.workloads().stream()
                .flatMap(each -> each.transactions().stream())
                .mapToDouble(TransactionSpec::writes)
                .reduce(0, Math::max);
        double defaultBytes = Settings.of(scenario.preset(), false, Map.of()).number(ROW_SIZE);
        double furtherRows =
                rows * settings.number(ROW_SIZE) / defaultBytes - Math.max(rows, settings.number("bulk.threshold"));
        long rowNanos = settings.nanos("query-processor.row-time") + settings.nanos("query-processor.commit-row-time");
        return Math.max(0, furtherRows) * rowNanos / 1e9;
    }

    private static Doubt doubt(Limit limit, String reason, String step) {
        return Doubt.of(WarningKind.LATENCY_ERROR, "real DSQL may miss '" + limit.text() + "': " + reason, step)
                .aboutExpectation(limit.text());
    }
}
