package dsqlsim.workload;

import dsqlsim.collect.LongMap;
import dsqlsim.random.Randomness;
import dsqlsim.txn.Plan;
import dsqlsim.workload.Arrivals.ScheduledArrivals;
import dsqlsim.workload.Keyspace.KeyTable;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.List;

/** The plans of a workload's clients, transaction by transaction. */
interface Plans {
    /** The plan of the transaction with a serial number. */
    Plan plan(long serial);

    /** The index in the mix of the transaction with a serial number. */
    int kind(long serial);

    /** Plans that are drawn from a mix: a function of the workload's key and a serial number. */
    static final class DrawnPlans implements Plans {
        private static final int KIND = 1;
        private static final int WORK = 2;
        private static final int ROWS = 3;

        private final int workload;
        private final long key;
        private final TransactionSpec[] mix;
        private final double[] upTo;
        /** Null if every transaction has steps. */
        private final RowDraws rows;

        private final ScriptPlans scripts;

        DrawnPlans(int workload, long workloadKey, List<TransactionSpec> mix, RowDraws rows, ScriptPlans scripts) {
            this.workload = workload;
            this.key = Randomness.key(workloadKey, "plan");
            this.mix = mix.toArray(TransactionSpec[]::new);
            this.upTo = new double[this.mix.length];
            this.rows = rows;
            this.scripts = scripts;
            double sum = 0;
            for (int i = 0; i < upTo.length; i++) {
                sum += this.mix[i].weight();
                upTo[i] = sum;
            }
        }

        @Override
        public Plan plan(long serial) {
            long transaction = Randomness.key(key, serial);
            return plan(kindOfKey(transaction), serial, transaction);
        }

        /** Returns the plan that a serial number would have if its transaction were of a given type. */
        Plan plan(int kind, long serial) {
            return plan(kind, serial, Randomness.key(key, serial));
        }

        private Plan plan(int kind, long serial, long transaction) {
            TransactionSpec spec = mix[kind];
            if (spec.script() != null) {
                return scripts.plan(kind, serial, Randomness.key(transaction, ROWS));
            }
            long work = spec.work().isZero() ? 0 : spec.work().sample(Randomness.key(transaction, WORK));
            return new Plan(
                    workload,
                    kind,
                    rows.draw(spec, Randomness.key(transaction, ROWS)),
                    spec.reads(),
                    spec.forUpdate(),
                    spec.blind(),
                    spec.statements(),
                    work);
        }

        @Override
        public int kind(long serial) {
            return kindOfKey(Randomness.key(key, serial));
        }

        private int kindOfKey(long transaction) {
            double at = Randomness.uniform(Randomness.key(transaction, KIND)) * upTo[upTo.length - 1];
            int kind = 0;
            while (kind < upTo.length - 1 && at >= upTo[kind]) {
                kind++;
            }
            return kind;
        }
    }

    /** Plans that a schedule states, row by row. */
    static final class ScheduledPlans implements Plans {
        private final int workload;
        private final long workKey;
        /** Null if every transaction has steps. */
        private final KeyTable table;

        private final ScriptPlans scripts;
        private final List<ArrivalsSpec.Scheduled> transactions;
        private final LongMap placeOfNumber = new LongMap();

        ScheduledPlans(
                int workload, long workloadKey, KeyTable table, ArrivalsSpec.Schedule schedule, ScriptPlans scripts) {
            this.workload = workload;
            this.workKey = Randomness.key(workloadKey, "work");
            this.table = table;
            this.scripts = scripts;
            this.transactions = schedule.transactions();
            for (int place = 0; place < transactions.size(); place++) {
                placeOfNumber.put(schedule.number(place), place);
            }
        }

        @Override
        public int kind(long serial) {
            return (int) placeOfNumber.get(ScheduledArrivals.number(serial));
        }

        @Override
        public Plan plan(long serial) {
            int kind = kind(serial);
            ArrivalsSpec.Scheduled scheduled = transactions.get(kind);
            TransactionSpec what = scheduled.what();
            if (what.script() != null) {
                return scripts.plan(kind, serial, Randomness.key(workKey, serial));
            }
            int[] rows = new int[scheduled.rows().size()];
            for (int i = 0; i < rows.length; i++) {
                rows[i] = table.base() + scheduled.rows().get(i);
            }
            long work = what.work().isZero() ? 0 : what.work().sample(Randomness.key(workKey, serial));
            return new Plan(
                    workload, kind, rows, what.reads(), what.forUpdate(), what.blind(), what.statements(), work);
        }
    }
}
