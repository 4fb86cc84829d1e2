package dsqlsim.scenario;

import dsqlsim.report.Limit;
import dsqlsim.text.Durations;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.MetricPeriod;
import dsqlsim.vocabulary.TimeStatistic;
import dsqlsim.workload.WorkloadSpec;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The abort rate and the latency that an objective allows each workload in a steady state.
 *
 * @param aborts the share of attempts; null if it is not stated
 * @param latency the 99th percentile of whole transactions in seconds; null if it is not stated
 */
public record StateBounds(@Nullable Double aborts, @Nullable Double latency) {
    public static final StateBounds NONE = new StateBounds(null, null);

    public boolean isStated() {
        return !equals(NONE);
    }

    /** Returns these bounds, with each omitted one taken from others. */
    public StateBounds or(StateBounds others) {
        return new StateBounds(aborts == null ? others.aborts : aborts, latency == null ? others.latency : latency);
    }

    /** Returns the value of the key {@code aborts}; null if it is not stated. */
    public @Nullable String abortsText() {
        return aborts == null
                ? null
                : BigDecimal.valueOf(aborts)
                                .movePointRight(2)
                                .stripTrailingZeros()
                                .toPlainString() + "%";
    }

    /** Returns the value of the key {@code latency}; null if it is not stated. */
    public @Nullable String latencyText() {
        return latency == null ? null : Durations.format(Math.rint(latency * 1e9));
    }

    /** Returns the limits of each workload in a period. */
    List<Limit> limits(List<WorkloadSpec> workloads, MetricPeriod period) {
        List<Limit> all = new ArrayList<>();
        for (WorkloadSpec each : workloads) {
            MetricKey rate = new MetricKey(MetricName.ABORT_RATE, null, List.of(each.name()), period);
            if (aborts != null) {
                all.add(Limit.ofState(rate, aborts, abortsText(), "share"));
            }
            if (latency != null) {
                MetricKey p99 = rate.named(MetricName.LATENCY_TRANSACTION, TimeStatistic.P99);
                all.add(Limit.ofState(p99, latency, latencyText(), "s"));
            }
        }
        return all;
    }
}
