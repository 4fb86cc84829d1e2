package dsqlsim.metric;

import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.metric.Metric.Argument;
import dsqlsim.metric.Metric.Topic;
import dsqlsim.metric.Metric.Unit;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricPeriod;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The numbers of a run that replications, studies and comparisons go by: named as in expectations, in the order of the catalogue. */
public final class Scalars {
    private static final MetricPeriod WHOLE = MetricPeriod.WHOLE;

    private final Measures measures;
    private final MeasurePlan plan;
    private final Map<String, Double> values = new LinkedHashMap<>();

    private Scalars(Measures measures, MeasurePlan plan) {
        this.measures = measures;
        this.plan = plan;
    }

    /** Every number that a run has; null for a recovery that never came. */
    public static Map<String, Double> of(Measures measures, MeasurePlan plan) {
        Scalars scalars = new Scalars(measures, plan);
        MetricCatalog.all().forEach(scalars::add);
        List<String> faults = measures.faultIds();
        if (faults.size() > 1) {
            faults.forEach(scalars::during);
        }
        return scalars.values;
    }

    private void add(Metric metric) {
        if (metric.unit() == Unit.VERDICT) {
            return;
        }
        if (metric.takes(Argument.EVENT)) {
            MetricCatalog.EVENTS.forEach(event -> event(metric, event));
            return;
        }
        put(metric, List.of(), WHOLE);
        measures.contentionArguments(metric).forEach(each -> put(metric, List.of(each), WHOLE));
        if (metric.takes(Argument.OPERATION)) {
            operations(metric, WHOLE);
        } else if (metric.topic() == Topic.AVAILABILITY) {
            plan.regions().forEach(region -> put(metric, List.of(region), WHOLE));
        }
        if (metric.takes(Argument.REGION_OR_WORKLOAD) && plan.workloads().size() > 1) {
            plan.workloads().forEach(load -> put(metric, List.of(load.name()), WHOLE));
        }
    }

    private void operations(Metric metric, MetricPeriod phase) {
        for (String region : plan.regions()) {
            MeasurePlan.OPERATIONS.forEach(operation -> put(metric, List.of(region, operation), phase));
        }
    }

    /** Of several faults each has its own loss and RTO, in the words of expectations. */
    private void during(String fault) {
        for (Metric metric : MetricCatalog.all()) {
            if (metric.topic() == Topic.LOSS) {
                put(metric, List.of(), MetricPeriod.during(fault));
            } else if (metric.topic() == Topic.RECOVERY) {
                operations(metric, MetricPeriod.during(fault));
            }
        }
    }

    /** How long events took that came; how many there were is only asked by expectations. */
    private void event(Metric metric, String event) {
        MetricKey key = metric.key().about(List.of(event));
        Double value = metric.unit() == Unit.DURATION ? measures.value(key) : null;
        if (value != null && !value.isInfinite()) {
            values.put(key.text(), value);
        }
    }

    /** A number without a sample is none. */
    private void put(Metric metric, List<String> arguments, MetricPeriod phase) {
        MetricKey key = metric.key().about(arguments).in(phase);
        Double value = measures.value(key);
        if (value != null) {
            values.put(key.text(), value.isInfinite() ? null : value);
        }
    }
}
