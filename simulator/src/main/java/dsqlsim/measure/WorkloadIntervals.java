package dsqlsim.measure;

import dsqlsim.measure.internal.counts.FaultWindows.Injection;
import dsqlsim.measure.internal.counts.Latency;
import dsqlsim.measure.internal.counts.RequestSlices.RequestCounts;
import dsqlsim.measure.internal.counts.RequestSlices.RequestSlice;
import dsqlsim.measure.internal.downtime.DowntimePeriods;
import dsqlsim.measure.internal.outage.RunOutages;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.ServiceReturn;
import dsqlsim.report.SettledState.SettledStatus;
import dsqlsim.report.WorkloadInterval;
import dsqlsim.report.WorkloadInterval.IntervalService;
import dsqlsim.report.WorkloadPeriod;
import dsqlsim.report.WorkloadResult.LatencyStats;
import dsqlsim.report.internal.AbortSample;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Divides a finished run into the intervals of one workload. It cuts at outages, faults, changes of the system and the start of each
 * settled state. It then joins neighbours that are alike, and the most alike while there are too many.
 */
final class WorkloadIntervals {
    /** The most rows beside those of outages: with up to two workloads, and with more. */
    private static final int ROWS_MAX = 6;

    private static final int ROWS_OF_MANY_MAX = 4;

    /** With more outages and degradations, those that are close together share a row. */
    private static final int OUTAGES_MAX = 4;

    /** A row with fewer requests shows no difference. */
    private static final int FEW_REQUESTS = 30;

    /** A row is short if its neighbour has this many times its requests. */
    private static final int SHORT_RATIO = 10;

    // The differences that a reader would notice, as ratios and as shares.
    private static final double MEAN_RATIO = 0.1;
    private static final double P99_RATIO = 0.25;
    private static final double ABORT_RATIO = 0.15;
    private static final double ABORT_SHARE = 0.005;
    private static final double UNSERVED_SHARE = 0.01;

    /** A sum of seconds can exceed a bound by this much. */
    private static final double ROUNDING_SECONDS = 1e-9;

    /** The reason why a row may begin at a slice, the strongest last. */
    private enum RowStart {
        NONE,
        CHANGE,
        SETTLED,
        FAULT,
        /** The first fault or a change of the service. No join removes it. */
        FIRM
    }

    private static final class SliceRow {
        final int first;
        final RequestCounts counts = new RequestCounts();
        /** The {@link #distance} from the row before. */
        double distance;

        SliceRow(int first) {
            this.first = first;
        }
    }

    private final Recorder recorder;
    private final int workload;
    private final List<RequestSlice> slices;
    /** By slice. */
    private final IntervalService[] services;

    private final RowStart[] bounds;

    private WorkloadIntervals(Recorder recorder, int workload) {
        this.recorder = recorder;
        this.workload = workload;
        slices = recorder.clients.requests.all;
        services = new IntervalService[slices.size()];
        bounds = new RowStart[slices.size()];
    }

    static List<WorkloadInterval> of(Recorder recorder, int workload, List<WorkloadPeriod> periods) {
        if (recorder.endNanos() <= recorder.plan.warmupNanos()) {
            return List.of();
        }
        WorkloadIntervals intervals = new WorkloadIntervals(recorder, workload);
        intervals.markOutages();
        intervals.markBounds(periods);
        return intervals.of(intervals.joined(intervals.rows()));
    }

    private void markOutages() {
        RunOutages outages = recorder.recoveries.outages();
        Arrays.fill(services, IntervalService.SERVED);
        DowntimePeriods.withoutService(outages, workload).forEach(each -> mark(each, IntervalService.OUTAGE));
        DowntimePeriods.of(outages, each -> each.workload() == workload && each.carriesTransactions())
                .forEach(each -> mark(each, IntervalService.DEGRADED));
        outages.injections().stream().map(Injection::fault).distinct().forEach(this::markRecovery);
        foldOutages();
    }

    /** An RTO can exceed those periods: it follows the rules of its own objective, and after a mistake it lasts until the restore. */
    private void markRecovery(int fault) {
        String name = recorder.plan.workloads().get(workload).name();
        for (RecoveryTime each : recorder.recoveries.observed(fault).times().ofWorkloads) {
            if (name.equals(each.workload()) && each.downtime() != null) {
                Double seconds = each.downtime().longest() == null
                        ? each.seconds()
                        : each.downtime().longest();
                double to = each.recovered() ? each.from() + seconds - ROUNDING_SECONDS : Double.POSITIVE_INFINITY;
                boolean whole = ServiceReturn.of(each).degradation() == null;
                mark(new UsersAway(each.from(), to), whole ? IntervalService.OUTAGE : IntervalService.DEGRADED);
            }
        }
    }

    private void foldOutages() {
        // Each run of slices with the same trouble is an episode: its first slice, and the one after its last.
        List<int[]> episodes = new ArrayList<>();
        for (int i = 0; i < services.length; i++) {
            if (services[i] != IntervalService.SERVED) {
                if (i == 0 || services[i - 1] != services[i]) {
                    episodes.add(new int[] {i, i});
                }
                episodes.get(episodes.size() - 1)[1] = i + 1;
            }
        }
        if (episodes.size() > OUTAGES_MAX) {
            long[] gaps = new long[episodes.size() - 1];
            Arrays.setAll(gaps, i -> start(episodes.get(i + 1)[0]) - start(episodes.get(i)[1]));
            long[] sorted = gaps.clone();
            Arrays.sort(sorted);
            for (int i = 0; i < gaps.length; i++) {
                // The factor lets the gaps of one repeating fault go together.
                if (gaps[i] <= 2 * sorted[sorted.length - OUTAGES_MAX]) {
                    Arrays.fill(services, episodes.get(i)[0], episodes.get(i + 1)[1], IntervalService.INTERMITTENT);
                }
            }
        }
    }

    /** Marks the unmarked slices that an outage touches. Its requests that the first fault overtook count after that fault. */
    private void mark(UsersAway outage, IntervalService service) {
        double from = Math.max(outage.from(), recorder.windows.next(0) / 1e9);
        for (int i = 0; i < services.length; i++) {
            if (services[i] == IntervalService.SERVED && start(i) / 1e9 < outage.to() && start(i + 1) / 1e9 > from) {
                services[i] = service;
            }
        }
    }

    private void markBounds(List<WorkloadPeriod> periods) {
        Arrays.setAll(bounds, i -> slices.get(i).followsChange ? RowStart.CHANGE : RowStart.NONE);
        periods.stream()
                .filter(each -> each.fault() != null && each.status() == SettledStatus.SETTLED)
                .forEach(each -> bound(Math.round(each.from() * 1e9), RowStart.SETTLED));
        // The label of a row names a removed part, so such a change bounds it as a fault does.
        slices.stream().filter(each -> each.changesMembers).forEach(each -> bound(each.from, RowStart.FAULT));
        List<Injection> injections = recorder.windows.injections();
        for (int fault = 0; fault < recorder.plan.faults().size(); fault++) {
            List<Injection> own = recorder.recoveries.outages().injectionsOf(fault);
            if (!own.isEmpty()) { // A repeating fault is one span.
                bound(own.get(0).at(), RowStart.FAULT);
                bound(own.get(own.size() - 1).healed(), RowStart.FAULT);
            }
        }
        if (!injections.isEmpty()) {
            bound(injections.get(0).at(), RowStart.FIRM);
        }
        for (int i = 1; i < bounds.length; i++) {
            if (services[i] != services[i - 1]) {
                bounds[i] = RowStart.FIRM;
            } else if (services[i] != IntervalService.SERVED || start(i) >= recorder.endNanos()) {
                bounds[i] = RowStart.NONE;
            }
        }
    }

    /** Sets the bound of the first slice that begins at or after a time. */
    private void bound(long nanos, RowStart reason) {
        for (int i = 0; i < bounds.length; i++) {
            if (start(i) >= nanos) {
                bounds[i] = reason;
                return;
            }
        }
    }

    private long start(int slice) {
        return slice < slices.size() ? slices.get(slice).from : recorder.endNanos();
    }

    private List<SliceRow> rows() {
        List<SliceRow> rows = new ArrayList<>();
        for (int i = 0; i < slices.size(); i++) {
            if (i == 0 || (bounds[i] != RowStart.NONE && start(i) < recorder.endNanos())) {
                rows.add(new SliceRow(i));
            }
            rows.get(rows.size() - 1).counts.add(slices.get(i).of(workload));
        }
        return rows;
    }

    private List<SliceRow> joined(List<SliceRow> rows) {
        long most = (recorder.plan.workloads().size() > 2 ? ROWS_OF_MANY_MAX : ROWS_MAX)
                + rows.stream()
                        .filter(each -> services[each.first] != IntervalService.SERVED)
                        .count();
        measure(rows, 1, rows.size());
        while (rows.size() > 1) {
            int closest = 1;
            for (int i = 2; i < rows.size(); i++) {
                closest = rows.get(i).distance < rows.get(closest).distance ? i : closest;
            }
            double distance = rows.get(closest).distance;
            if (Double.isInfinite(distance) || (distance >= 1 && rows.size() <= most)) {
                break;
            }
            rows.get(closest - 1).counts.add(rows.remove(closest).counts);
            measure(rows, closest - 1, closest + 1);
        }
        return rows;
    }

    private void measure(List<SliceRow> rows, int from, int to) {
        for (int i = Math.max(1, from); i < Math.min(to, rows.size()); i++) {
            rows.get(i).distance = distance(rows.get(i - 1).counts, rows.get(i).counts, bounds[rows.get(i).first]);
        }
    }

    /** Returns at least 1 if a reader would notice the difference. The bound of a fault goes only if there are too many rows. */
    private static double distance(RequestCounts earlier, RequestCounts later, RowStart bound) {
        if (bound == RowStart.FIRM) {
            return Double.POSITIVE_INFINITY;
        }
        RequestCounts larger = earlier.requests > later.requests ? earlier : later;
        RequestCounts other = earlier.requests > later.requests ? later : earlier;
        double distance = 0;
        if (other.requests >= FEW_REQUESTS) {
            // A short row stays only if it would distort its neighbour.
            boolean isShort = SHORT_RATIO * other.requests < larger.requests || bound == RowStart.SETTLED;
            distance = difference(
                    larger, isShort ? new RequestCounts().add(earlier).add(later) : other);
        }
        return bound == RowStart.FAULT ? distance + 1 : distance;
    }

    private static double difference(RequestCounts one, RequestCounts two) {
        double unserved =
                (double) (one.failed + one.late) / one.requests - (double) (two.failed + two.late) / two.requests;
        double most = Math.max(difference(one.reads, two.reads), difference(one.writes, two.writes));
        Double aborts = one.aborts.rate();
        Double otherAborts = two.aborts.rate();
        if (aborts != null && otherAborts != null) {
            most = Math.max(most, Math.abs(aborts - otherAborts) / Math.max(ABORT_SHARE, ABORT_RATIO * aborts));
        }
        return Math.max(most, Math.abs(unserved) / UNSERVED_SHARE);
    }

    private static double difference(Latency one, Latency two) {
        return one.count() == 0 || two.count() == 0
                ? 0
                : Math.max(
                        excess(one.statistic("mean"), two.statistic("mean")) / MEAN_RATIO,
                        excess(one.quantile(99), two.quantile(99)) / P99_RATIO);
    }

    /** Returns the share by which the longer of two times exceeds the shorter. */
    private static double excess(double one, double two) {
        return Math.abs(one - two) / Math.max(1e-9, Math.min(one, two));
    }

    private List<WorkloadInterval> of(List<SliceRow> rows) {
        List<WorkloadInterval> intervals = new ArrayList<>();
        SettledStates states = new SettledStates(recorder);
        for (int i = 0; i < rows.size(); i++) {
            int first = rows.get(i).first;
            long to = start(i + 1 < rows.size() ? rows.get(i + 1).first : slices.size());
            RequestCounts counts = rows.get(i).counts;
            boolean settles = i + 1 < rows.size() && bounds[rows.get(i + 1).first] == RowStart.SETTLED;
            Map<String, LatencyStats> latency = new LinkedHashMap<>();
            latency.put(WorkloadInterval.COMMIT, counts.commits.stats());
            latency.put(WorkloadInterval.READ, counts.reads.stats());
            latency.put(WorkloadInterval.WRITE, counts.writes.stats());
            latency.values().removeIf(each -> each.count() == 0);
            intervals.add(new WorkloadInterval(
                    start(first) / 1e9,
                    to / 1e9,
                    services[first],
                    counts.requests,
                    counts.failed,
                    recorder.windows.injections().isEmpty() ? null : (Long) counts.late,
                    counts.aborts.attempts,
                    counts.aborts.rate(),
                    counts.aborts.sample().map(AbortSample::interval).orElse(List.of()),
                    latency,
                    settles
                            ? null
                            : states.connectionsInRow(
                                    workload, start(first), to, services[first] == IntervalService.SERVED)));
        }
        return intervals;
    }
}
