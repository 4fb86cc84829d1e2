package dsqlsim.run.scale;

import dsqlsim.scenario.Scenario;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Estimates of a scenario's load in transactions per second. They size runs, and reach no result. */
public final class LoadEstimate {
    /** Further attempts usually come too late to count as served. */
    public static final int TIMELY_ATTEMPTS = 3;

    /** The assumed time of a transaction in the database, which is used only to size the run. */
    static final double ASSUMED_LATENCY_SECONDS = 0.02;

    static final double ROUND_TRIP_SECONDS = 0.001;

    private LoadEstimate() {}

    /** Returns the approximate number of transactions per second. */
    public static double rate(Scenario scenario) {
        return scenario.workloads().stream().mapToDouble(LoadEstimate::rate).sum();
    }

    /** Returns the same for one transaction type. */
    public static double rate(WorkloadSpec workload, TransactionSpec type) {
        double weights = workload.transactions().stream()
                .mapToDouble(TransactionSpec::weight)
                .sum();
        return rate(workload) * type.weight() / weights;
    }

    public static double rate(WorkloadSpec workload) {
        return switch (workload.arrivals()) {
            case ArrivalsSpec.OpenLoop open -> open.ratePerSecond();
            case ArrivalsSpec.Closed closed -> closed.count() / (closed.think().mean() / 1e9 + ASSUMED_LATENCY_SECONDS);
            case ArrivalsSpec.Schedule _ -> 0;
        };
    }

    /** Returns a lower bound of the time for which a transaction holds its connection. */
    static double leastSeconds(TransactionSpec type) {
        return type.script() == null ? ROUND_TRIP_SECONDS + type.work().mean() / 1e9 : ROUND_TRIP_SECONDS;
    }

    /** Returns the table that the most transactions use; null if none uses a table. */
    public static @Nullable String busiestTable(Scenario scenario) {
        Map<String, Double> rates = new TreeMap<>();
        for (WorkloadSpec workload : scenario.workloads()) {
            for (TransactionSpec type : workload.transactions()) {
                Stream<String> tables = type.script() == null
                        ? Stream.of(workload.keys().table())
                        : SmallerLoad.references(type)
                                .filter(each -> each.table().indexOf() == null)
                                .map(each -> each.table().name());
                new TreeSet<>(tables.toList()).forEach(each -> rates.merge(each, rate(workload, type), Double::sum));
            }
        }
        return rates.entrySet().stream()
                .max(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(null);
    }
}
