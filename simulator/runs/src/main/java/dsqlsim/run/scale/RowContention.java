package dsqlsim.run.scale;

import dsqlsim.scenario.Scenario;
import dsqlsim.txn.Plan;
import dsqlsim.txn.RowMode;
import dsqlsim.txn.Verb;
import dsqlsim.workload.Clients;
import dsqlsim.workload.Keyspace;
import dsqlsim.workload.TableSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Estimates from sampled transactions how often other transactions claim the rows of each type. A scale model must keep that rate. The
 * samples do not depend on a run's seed.
 */
public final class RowContention {
    /** The sampled transactions and rows of all types together. */
    private static final int TRANSACTIONS = 40_000;

    private static final int ROWS = 400_000;

    /** One type gets at most the transactions of this many seconds, so that a light load needs only a small sample. */
    private static final double SECONDS = 100;

    private static final int MIN_PER_TYPE = 50;

    /** Chance can give any row fewer sampled claims than this. */
    private static final int BUSY_ROW_SAMPLES = 8;

    private static final int SHARED = 2;

    /** By workload and type. */
    final List<List<TypeContention>> types = new ArrayList<>();

    /** The claims per second on the busiest row; 0 if the sample shows no busy row. */
    private double busiestRowClaimsPerSecond;

    /** The estimate for one type. */
    static final class TypeContention {
        /** The claims per second that other transactions make on the rows of one transaction. */
        double claimsPerSecond;

        /** The sampled accesses that met another. They give the precision of the estimate. */
        long meetings;

        /** The tables in which they met. Only membership is tested. */
        final Set<String> tables = new TreeSet<>();

        double meanRowsWritten;
        private List<Plan> plans = List.of();
        private double ratePerPlan;
    }

    /** With {@code readsConflict}, a read meets the writers of its row too. */
    RowContention(List<WorkloadSpec> workloads, boolean readsConflict) {
        Keyspace keyspace = Keyspace.of(workloads);
        long writers = workloads.stream()
                .flatMap(each -> each.transactions().stream())
                .filter(each -> claims(each) || readsConflict)
                .count();
        for (WorkloadSpec workload : workloads) {
            List<TypeContention> ofWorkload = new ArrayList<>();
            for (TransactionSpec spec : workload.transactions()) {
                TypeContention type = new TypeContention();
                double rate = LoadEstimate.rate(workload, spec);
                if (claims(spec) || readsConflict) {
                    int count = (int) Math.max(MIN_PER_TYPE, Math.min(SECONDS * rate, (double) TRANSACTIONS / writers));
                    type.plans = sample(workloads, workload, spec, count, (int) (ROWS / writers));
                    type.ratePerPlan = rate / type.plans.size();
                }
                ofWorkload.add(type);
            }
            types.add(ofWorkload);
        }
        // Looked up, never iterated.
        Map<Integer, double[]> claimsByRow = new HashMap<>();
        types.forEach(ofWorkload -> ofWorkload.forEach(each -> addClaims(each, claimsByRow)));
        types.forEach(ofWorkload -> ofWorkload.forEach(each -> meet(each, claimsByRow, readsConflict, keyspace)));
    }

    /** Returns the claims per second that other transactions make on the rows of one transaction, for the most contended type. */
    public static double mostClaimsPerSecond(Scenario scenario) {
        return of(scenario).mostClaimsPerSecond();
    }

    /** Returns the same for one transaction that happens to claim the busiest row. */
    static double peakClaimsPerSecond(Scenario scenario) {
        RowContention contention = of(scenario);
        return Math.max(contention.mostClaimsPerSecond(), contention.busiestRowClaimsPerSecond);
    }

    private static RowContention of(Scenario scenario) {
        return new RowContention(scenario.workloads(), scenario.isolation() == Scenario.Isolation.SERIALIZABLE);
    }

    private double mostClaimsPerSecond() {
        return types.stream()
                .flatMap(List::stream)
                .mapToDouble(each -> each.claimsPerSecond)
                .reduce(0, Math::max);
    }

    /** Returns true if a type writes, locks or references rows. */
    public static boolean claims(TransactionSpec type) {
        return type.writes() > 0
                || type.forUpdate() > 0
                || (type.script() != null
                        && type.script().steps().stream()
                                .flatMap(step -> step.rows().stream())
                                .anyMatch(each -> each.verb() != Verb.READ));
    }

    /** The other workloads stay in the list, because they decide the numbers of the rows. */
    private static List<Plan> sample(
            List<WorkloadSpec> all, WorkloadSpec workload, TransactionSpec type, int count, int rows) {
        return Clients.samplePlans(
                all, all.indexOf(workload), workload.transactions().indexOf(type), count, rows);
    }

    /** Adds to each claimed row its rate of claims, and their number. */
    private void addClaims(TypeContention type, Map<Integer, double[]> claimsByRow) {
        for (Plan plan : type.plans) {
            type.meanRowsWritten += (double) plan.writes() / type.plans.size();
            for (int i = 0; i < plan.newFrom; i++) {
                if (isExclusive(plan, i)) {
                    count(claimsByRow.computeIfAbsent(plan.rows[i], row -> new double[4]), 0, type);
                }
            }
        }
    }

    /** A row has the rate and the number of its exclusive claims, and from {@link #SHARED} on those of the claims that they block. */
    private void count(double[] claims, int from, TypeContention type) {
        claims[from] += type.ratePerPlan;
        if (++claims[from + 1] >= BUSY_ROW_SAMPLES) {
            busiestRowClaimsPerSecond = Math.max(busiestRowClaimsPerSecond, claims[from]);
        }
    }

    private static boolean isExclusive(Plan plan, int index) {
        return plan.mode(index) != RowMode.NONE && plan.mode(index) != RowMode.KEY_SHARE;
    }

    private void meet(
            TypeContention type, Map<Integer, double[]> claimsByRow, boolean readsConflict, Keyspace keyspace) {
        List<TableSpec> tables = keyspace.specs();
        for (Plan plan : type.plans) {
            for (int i = 0; i < plan.newFrom; i++) {
                double[] claims = readsConflict || plan.mode(i) != RowMode.NONE ? claimsByRow.get(plan.rows[i]) : null;
                int own = isExclusive(plan, i) ? 1 : 0;
                if (claims != null && own == 0) {
                    count(claims, SHARED, type);
                }
                if (claims != null && claims[1] > own) {
                    type.claimsPerSecond += (claims[0] - own * type.ratePerPlan) / type.plans.size();
                    type.meetings++;
                    type.tables.add(tables.get(keyspace.tableOf(plan.rows[i])).name());
                }
            }
        }
        type.plans = List.of();
    }
}
