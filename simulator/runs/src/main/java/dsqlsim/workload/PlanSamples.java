package dsqlsim.workload;

import dsqlsim.txn.Plan;
import dsqlsim.workload.Plans.DrawnPlans;
import dsqlsim.workload.RowDraws.HotKeyFaults;
import dsqlsim.workload.RowDraws.Ranks;
import dsqlsim.workload.WorkloadSpec.KeysSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Generates transactions outside a run; see {@link Clients#samplePlans}. */
final class PlanSamples {
    /** A statement need not touch a row, so statements have their own limit. Ordinary samples reach the limit of rows first. */
    private static final long STATEMENTS_PER_ROW_MAX = 20;

    private final Keyspace keyspace;
    private final Map<KeysSpec, Ranks> laws = new HashMap<>(); // Looked up, never iterated.

    private PlanSamples(Keyspace keyspace) {
        this.keyspace = keyspace;
    }

    static List<List<Plan>> of(List<WorkloadSpec> workloads, int count, int rowsMax) {
        PlanSamples samples = new PlanSamples(Keyspace.of(workloads));
        List<List<Plan>> all = new ArrayList<>();
        for (WorkloadSpec spec : workloads) {
            all.add(
                    spec.arrivals() instanceof ArrivalsSpec.Schedule
                            ? List.of()
                            : samples.sample(all.size(), spec, count, rowsMax));
        }
        return all;
    }

    static List<Plan> ofType(List<WorkloadSpec> workloads, int workload, int kind, int count, int rowsMax) {
        WorkloadSpec spec = workloads.get(workload);
        // Each type has a key of its own. Otherwise two types would sample the same rows.
        int key = kind * workloads.size() + workload;
        WorkloadSpec alone = spec.withLoad(
                spec.arrivals(), List.of(spec.transactions().get(kind)), spec.keys(), spec.retry(), spec.connections());
        return new PlanSamples(Keyspace.of(workloads)).sample(key, alone, count, rowsMax);
    }

    private List<Plan> sample(int index, WorkloadSpec spec, int count, int rowsMax) {
        Plans plans = new DrawnPlans(
                index,
                index,
                spec.transactions(),
                spec.usesKeys() ? rows(spec) : null,
                new ScriptPlans(index, spec, keyspace));
        int clients = spec.arrivals() instanceof ArrivalsSpec.Closed closed ? closed.count() : 1;
        int clientBits = Arrivals.ClosedArrivals.clientBits(clients);
        List<Plan> sample = new ArrayList<>();
        long statementsLeft = STATEMENTS_PER_ROW_MAX * rowsMax;
        for (int i = 0, sampledRows = 0; i < count && sampledRows < rowsMax && statementsLeft > 0; i++) {
            Plan plan = plans.plan(((long) i << clientBits) | (i % clients));
            sample.add(plan);
            sampledRows += plan.rows.length;
            statementsLeft -= plan.statements;
        }
        return sample;
    }

    private RowDraws rows(WorkloadSpec spec) {
        KeysSpec keys = spec.keys();
        int shards = Math.max(
                1,
                spec.transactions().stream()
                        .mapToInt(TransactionSpec::shards)
                        .max()
                        .orElse(1));
        return new RowDraws(
                keyspace.table(keys.table()),
                spec,
                laws.computeIfAbsent(keys, Ranks::of),
                new HotKeyFaults(keys.space()),
                row -> row % shards);
    }
}
