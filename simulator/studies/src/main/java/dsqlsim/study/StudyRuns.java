package dsqlsim.study;

import dsqlsim.diagnosis.SettledText;
import dsqlsim.report.ExpectationDoubt;
import dsqlsim.report.OlderReasons;
import dsqlsim.report.ResultJson;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.RunStatus;
import dsqlsim.report.SettledState;
import dsqlsim.report.StudySummary;
import dsqlsim.report.Verdict;
import dsqlsim.run.conclude.RunLimits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The runs of a study that is whole, read from its store a few figures at a time: a million runs need not fit into memory. */
final class StudyRuns {
    /** Values that are held at once: 128 MB. */
    private static final int HELD = 16_000_000;

    private final Study study;
    private final StudyStore store;
    private final int held;
    private RunTable latest;
    private int latestBatch = -1;

    StudyRuns(Study study, StudyStore store) {
        this(study, store, HELD);
    }

    /** For tests: with room for so many values. */
    StudyRuns(Study study, StudyStore store, int held) {
        this.study = study;
        this.store = store;
        this.held = held;
    }

    /** Takes the values of a metric, one for each replication: infinite if it never ended, NaN if it is not known. */
    interface MetricVisitor {
        void visit(String metric, double[] values) throws IOException;
    }

    private interface RowVisitor {
        void visit(RunTable table, int row) throws IOException;
    }

    /** True if a batch was not needed for the precision that is wished for. */
    private boolean isLeftOut(int batch) {
        return study.isPrecise() && !store.has(batch);
    }

    /** How many replications a point has. */
    int replications(int point) {
        int batch = study.firstBatchOf(point);
        while (study.isPrecise() && batch <= study.lastBatchOf(point) && store.has(batch)) {
            batch++;
        }
        int repeat = study.plan().repeat();
        return study.isPrecise() ? study.firstOf(batch) - point * repeat : repeat;
    }

    private void rows(int point, RowVisitor visitor) throws IOException {
        int last = study.lastBatchOf(point);
        for (int batch = study.firstBatchOf(point); batch <= last && !isLeftOut(batch); batch++) {
            if (batch != latestBatch) {
                latest = RunTable.read(store.read(batch));
                latestBatch = batch;
            }
            for (int row = latest.from(point), end = latest.from(point + 1); row < end; row++) {
                visitor.visit(latest, row);
            }
        }
    }

    /** The metrics that any run of a point has, in the order of their first appearance. */
    Set<String> metrics(int point) throws IOException {
        Set<String> names = new LinkedHashSet<>();
        rows(point, (table, row) -> {
            if (table.verdict(row) == null) {
                names.add(table.metric(row));
            }
        });
        return names;
    }

    /** Gives the values of some metrics of a point, in their order. */
    void values(int point, Iterable<String> metrics, MetricVisitor visitor) throws IOException {
        int repeat = replications(point);
        List<String> names = new ArrayList<>();
        metrics.forEach(names::add);
        int together = Math.max(1, held / repeat);
        for (int from = 0; from < names.size(); from += together) {
            Map<String, double[]> columns = new LinkedHashMap<>();
            for (String each : names.subList(from, Math.min(names.size(), from + together))) {
                double[] values = new double[repeat];
                Arrays.fill(values, Double.NaN);
                columns.put(each, values);
            }
            rows(point, (table, row) -> {
                double[] values = table.verdict(row) == null ? columns.get(table.metric(row)) : null;
                if (values != null) {
                    double value = table.value(row);
                    values[table.replication(row)] = Double.isNaN(value) ? Double.POSITIVE_INFINITY : value;
                }
            });
            for (Map.Entry<String, double[]> each : columns.entrySet()) {
                visitor.visit(each.getKey(), each.getValue());
            }
        }
    }

    /** Returns the states of a point's runs, by fault. Only the first run stores a whole state. */
    Map<String, List<SettledState>> settled(int point) throws IOException {
        Map<String, List<SettledState>> all = new LinkedHashMap<>();
        rows(point, (table, row) -> {
            String name = table.metric(row);
            String fault = name.substring(name.indexOf(' ') + 1);
            if (name.startsWith(StudyRun.STATE)) {
                all.put(fault, new ArrayList<>(List.of(ResultJson.readLine(table.found(row), SettledState.class))));
            } else if (name.startsWith(StudyRun.SETTLED) && table.replication(row) > 0 && all.containsKey(fault)) {
                all.get(fault).add(SettledText.read(all.get(fault).get(0), table.found(row)));
            }
        });
        return all;
    }

    /** Returns the limits of a point's first runs, in their order. A run without a limit on harm has no entry. */
    List<RunLimits> limits(int point) throws IOException {
        List<RunLimits> all = new ArrayList<>();
        rows(point, (table, row) -> {
            if (table.metric(row).equals(StudyRun.LIMITS)) {
                all.add(ResultJson.readLine(table.found(row), RunLimits.class));
            }
        });
        return all;
    }

    /** Merges the summaries of a point's runs. A folder from before 0.7.0 has none, and gives only a status. */
    StudySummary summary(int point) throws IOException {
        StudySummary[] merged = {null};
        Set<String> ofRuns = new LinkedHashSet<>();
        Set<String> ofChecks = new LinkedHashSet<>();
        rows(point, (table, row) -> {
            if (table.metric(row).equals(StudyRun.SUMMARY)) {
                StudySummary one = ResultJson.readLine(table.found(row), StudySummary.class);
                merged[0] = merged[0] == null ? one : merged[0].and(one);
            } else if (table.verdict(row) != null) {
                (table.metric(row).equals(StudyRun.VERDICT) ? ofRuns : ofChecks).add(table.verdict(row));
            }
        });
        return merged[0] != null
                ? merged[0]
                : StudySummary.of(status(ofRuns, ofChecks), study.plan().seed());
    }

    /** Returns the status that follows from the stored verdicts on whole runs, and on their expectations, objectives and checks. */
    private static RunStatus status(Set<String> ofRuns, Set<String> ofChecks) {
        if (ofRuns.contains(StudyRun.word(RunVerdict.VIOLATED))) {
            return RunStatus.FAIL;
        }
        if (ofRuns.contains(StudyRun.word(RunVerdict.MISSED))) {
            boolean unknown = ofChecks.contains(StudyRun.word(Verdict.UNKNOWN))
                    && !ofChecks.contains(StudyRun.word(Verdict.MISSED));
            return unknown ? RunStatus.UNKNOWN : RunStatus.FAIL;
        }
        return ofChecks.contains(StudyRun.word(Verdict.MET)) ? RunStatus.PASS : RunStatus.NOTHING_EXPECTED;
    }

    /** The verdicts on one thing that was judged in all replications of a point. */
    static final class VerdictColumn {
        private final String[] verdicts;
        private final double[] values;
        private final String[] found;
        private final String[] doubts;
        private final Map<Integer, Double> bounds = new HashMap<>(); // Looked up, never iterated.

        private VerdictColumn(int replications) {
            verdicts = new String[replications];
            values = new double[replications];
            found = new String[replications];
            doubts = new String[replications];
        }

        /** Null if this replication was not judged. */
        String verdict(int replication) {
            return verdicts[replication];
        }

        /** NaN where there is none. */
        double value(int replication) {
            return values[replication];
        }

        /** In words, or null. */
        String found(int replication) {
            return found[replication];
        }

        /** Returns the doubt of an expectation, or null. A folder up to 0.12.0 has no row for it. */
        ExpectationDoubt doubt(int replication) {
            return Arrays.stream(ExpectationDoubt.values())
                    .filter(each -> StudyRun.word(each).equals(doubts[replication]))
                    .findFirst()
                    .orElseGet(() -> OlderReasons.doubt(found[replication]));
        }

        /** Returns the lower bound of an expectation without a value, or null. */
        Double least(int replication) {
            return bounds.get(replication);
        }

        int size() {
            return verdicts.length;
        }

        int count(String verdict) {
            return (int) Arrays.stream(verdicts).filter(verdict::equals).count();
        }

        /** The first replication with a verdict; -1 if there is none. */
        int first(String verdict) {
            return Arrays.asList(verdicts).indexOf(verdict);
        }
    }

    VerdictColumn verdicts(int point, String name) throws IOException {
        return verdicts(point, List.of(name)).get(name);
    }

    /** The same of several at once, by their names. */
    Map<String, VerdictColumn> verdicts(int point, List<String> names) throws IOException {
        int repeat = replications(point);
        Map<String, VerdictColumn> columns = new LinkedHashMap<>();
        names.forEach(each -> columns.put(each, new VerdictColumn(repeat)));
        rows(point, (table, row) -> {
            VerdictColumn column = table.verdict(row) == null ? null : columns.get(table.metric(row));
            if (column != null) {
                int replication = table.replication(row);
                column.verdicts[replication] = table.verdict(row);
                column.values[replication] = table.value(row);
                column.found[replication] = table.found(row);
            } else if (table.metric(row).startsWith(StudyRun.DOUBT)) {
                VerdictColumn doubted = columns.get(table.metric(row).substring(StudyRun.DOUBT.length()));
                if (doubted != null) {
                    doubted.doubts[table.replication(row)] = table.found(row);
                    if (!Double.isNaN(table.value(row))) {
                        doubted.bounds.put(table.replication(row), table.value(row));
                    }
                }
            }
        });
        return columns;
    }
}
