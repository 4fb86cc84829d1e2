package dsqlsim.workload;

import dsqlsim.expression.Evaluator;
import dsqlsim.expression.Evaluator.Formula;
import dsqlsim.expression.Expression;
import dsqlsim.random.Distribution;
import dsqlsim.random.Randomness;
import dsqlsim.txn.Plan;
import dsqlsim.txn.PlanBuilder;
import dsqlsim.txn.Verb;
import dsqlsim.workload.RowDraws.HotKeyFaults;
import dsqlsim.workload.Script.Binding;
import dsqlsim.workload.Script.RowReference;
import dsqlsim.workload.Script.StepSpec;
import dsqlsim.workload.TableSpec.KeyRange;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Makes the plans of a workload's transactions that have steps. Every sample is keyed by the transaction and by its place: the
 * name of its variable, or its step, repetition and expression.
 */
final class ScriptPlans {
    private final int workload;
    private final WorkloadSpec spec;
    private final Keyspace keyspace;
    private final PlanBuilder builder = new PlanBuilder();
    /** By kind of transaction; compiled at first use. */
    private final CompiledScript[] scripts;

    private final Map<String, HotKeyFaults> hotKeys = new LinkedHashMap<>();
    private final long clientMask;

    ScriptPlans(int workload, WorkloadSpec spec, Keyspace keyspace) {
        this.workload = workload;
        this.spec = spec;
        this.keyspace = keyspace;
        this.scripts = new CompiledScript[spec.transactions().size()];
        this.clientMask = spec.arrivals() instanceof ArrivalsSpec.Closed closed
                ? (1L << Arrivals.ClosedArrivals.clientBits(closed.count())) - 1
                : 0;
        for (TableSpec table : spec.tables()) {
            if (table.hasKey()) {
                hotKeys.put(table.name(), new HotKeyFaults((int) table.rows()));
            }
        }
    }

    /** Returns a generator with the same hot keys, whose new rows and warnings stay out of the run. */
    ScriptPlans copyFor(Keyspace scratch) {
        ScriptPlans copy = new ScriptPlans(workload, spec, scratch);
        copy.hotKeys.putAll(hotKeys);
        return copy;
    }

    Plan plan(int kind, long serial, long key) {
        if (scripts[kind] == null) {
            scripts[kind] = new CompiledScript(spec.transactions().get(kind));
        }
        scripts[kind].run(serial & clientMask, key);
        return builder.build(workload, kind);
    }

    /** Moves a share of the accesses by a single key onto the first rows of a table, until the result is run. */
    Runnable hotKeys(String table, double share, int keys) {
        return hotKeys.containsKey(table) ? hotKeys.get(table).begin(share, keys) : () -> {};
    }

    /** Warnings about keys outside their tables and about expressions that could not be evaluated. */
    List<String> warnings() {
        List<String> warnings = new ArrayList<>();
        for (CompiledScript script : scripts) {
            if (script != null) {
                script.warn(warnings);
            }
        }
        return warnings;
    }

    private static String times(long count) {
        return count == 1 ? "1 time" : count + " times";
    }

    private final class CompiledScript {
        private final String name;
        private final Evaluator evaluator = new Evaluator();
        private final long[] clientId;
        private final Formula[] assignments;
        private final long[] assignmentPlaces;
        private final CompiledStep[] steps;

        CompiledScript(TransactionSpec transaction) {
            name = spec.name() + "/" + transaction.name();
            long lastClient = spec.arrivals() instanceof ArrivalsSpec.Closed closed ? closed.count() - 1 : 0;
            clientId = evaluator.input(Script.CLIENT_ID, 0, lastClient);
            List<Binding> let = transaction.script().let();
            assignments = new Formula[let.size()];
            assignmentPlaces = new long[let.size()];
            for (int i = 0; i < assignments.length; i++) {
                assignments[i] =
                        evaluator.assignment(let.get(i).name(), let.get(i).value());
                assignmentPlaces[i] = Randomness.key(0, let.get(i).name());
            }
            steps = new CompiledStep[transaction.script().steps().size()];
            for (int i = 0; i < steps.length; i++) {
                steps[i] = new CompiledStep(i + 1, transaction.script().steps().get(i), evaluator);
            }
        }

        void run(long client, long transactionKey) {
            clientId[0] = client;
            for (int i = 0; i < assignments.length; i++) {
                assignments[i].value(Randomness.key(transactionKey, assignmentPlaces[i]));
            }
            for (CompiledStep step : steps) {
                step.run(transactionKey);
            }
        }

        void warn(List<String> warnings) {
            for (CompiledStep step : steps) {
                for (CompiledRows rows : step.rows) {
                    if (rows.outside > 0) {
                        warnings.add(name + ", step " + step.number + ": a key was outside table '" + rows.table.name()
                                + "' " + times(rows.outside) + " and touched no row; the table's key is "
                                + rows.table.key());
                    }
                }
            }
            if (evaluator.failures() > 0) {
                warnings.add(name + ": an expression divided by zero or sampled an empty range "
                        + times(evaluator.failures()) + "; the result was 0 or the lower bound");
            }
        }
    }

    private final class CompiledStep {
        private static final int WHEN = -1;
        private static final int TIMES = -2;
        private static final int BATCH = -3;

        private final int number;
        private final Formula when;
        private final Formula times;
        private final Formula batch;
        private final Distribution work;
        private final CompiledRows[] rows;

        CompiledStep(int number, StepSpec step, Evaluator evaluator) {
            this.number = number;
            when = step.when() == null ? null : evaluator.compile(step.when());
            times = step.times() == null ? null : evaluator.compile(step.times());
            batch = step.batch() == null ? null : evaluator.compile(step.batch());
            work = step.work();
            rows = new CompiledRows[step.rows().size()];
            for (int i = 0; i < rows.length; i++) {
                rows[i] = new CompiledRows(step.rows().get(i), evaluator);
            }
        }

        void run(long transactionKey) {
            long stepKey = Randomness.key(transactionKey, number);
            if (when != null && when.value(Randomness.key(stepKey, WHEN)) == 0) {
                return;
            }
            long count = times == null ? 1 : times.value(Randomness.key(stepKey, TIMES));
            if (work != null && work.isConstant()) {
                long each = work.sample(stepKey);
                builder.pause(each * Math.max(0, Math.min(count, Distribution.MAX_NANOS / Math.max(1, each))));
                return;
            }
            for (long repetition = 0; repetition < count; repetition++) {
                long key = Randomness.key(stepKey, repetition);
                if (work != null) {
                    builder.pause(work.sample(key));
                    continue;
                }
                builder.statement(number);
                long size = batch == null || rows.length == 0 ? 1 : batch.value(Randomness.key(key, BATCH));
                for (long element = 0; element < size; element++) {
                    for (int i = 0; i < rows.length; i++) {
                        rows[i].add(Randomness.key(key, element * rows.length + i), transactionKey);
                    }
                }
            }
        }
    }

    private final class CompiledRows {
        private final Verb verb;
        private final TableSpec table;
        private final int tableIndex;
        private final boolean indexEntry;
        private final int base;
        private final HotKeyFaults hot;
        private final KeyRange[] columns;
        private final Formula[] from;
        /** Null for a column with a single value. */
        private final Formula[] to;

        private final boolean ranged;
        // By column: the current range, counted from the column's lowest value.
        private final int[] first;
        private final int[] last;

        private long outside;

        CompiledRows(RowReference reference, Evaluator evaluator) {
            verb = reference.verb();
            table = reference.table();
            tableIndex = keyspace.indexOf(table);
            indexEntry = table.indexOf() != null;
            base = table.hasKey() ? keyspace.table(table.name()).base() : 0;
            hot = hotKeys.get(table.name());
            columns = table.key().toArray(new KeyRange[0]);
            from = new Formula[columns.length];
            to = new Formula[columns.length];
            for (int i = 0; i < columns.length; i++) {
                Expression end = reference.key().get(i).to();
                from[i] = evaluator.compile(reference.key().get(i).from());
                to[i] = end == null ? null : evaluator.compile(end);
            }
            ranged = reference.key().stream().anyMatch(part -> part.to() != null);
            first = new int[columns.length];
            last = new int[columns.length];
        }

        void add(long key, long transactionKey) {
            if (columns.length == 0) {
                builder.insertNew(keyspace.newRow(tableIndex), indexEntry);
            } else if (evaluate(key)) {
                addFrom(0, 0, transactionKey);
            }
        }

        /** Evaluates the key and clips it to the table. Returns false if no row is left. */
        private boolean evaluate(long key) {
            boolean clipped = false;
            boolean any = true;
            for (int i = 0; i < columns.length; i++) {
                long low = from[i].value(Randomness.key(key, 2L * i));
                long high = to[i] == null ? low : to[i].value(Randomness.key(key, 2L * i + 1));
                if (high < low) {
                    return false;
                }
                KeyRange column = columns[i];
                clipped |= low < column.min() || high > column.max();
                any &= high >= column.min() && low <= column.max();
                first[i] = (int) (Math.max(low, column.min()) - column.min());
                last[i] = (int) (Math.min(high, column.max()) - column.min());
            }
            outside += clipped ? 1 : 0;
            return any;
        }

        private void addFrom(int column, int prefix, long transactionKey) {
            if (column == columns.length) {
                // Keyed by the row, so that all accesses of a transaction to one row move together.
                int row =
                        ranged || !hot.isActive() ? prefix : hot.apply(prefix, Randomness.key(~transactionKey, prefix));
                builder.access(base + row, verb, indexEntry);
                return;
            }
            int size = (int) columns[column].size();
            for (int value = first[column]; value <= last[column]; value++) {
                addFrom(column + 1, prefix * size + value, transactionKey);
            }
        }
    }
}
