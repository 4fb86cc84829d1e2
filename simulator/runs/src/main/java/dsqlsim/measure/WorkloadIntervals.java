package dsqlsim.measure;

import dsqlsim.measure.counts.FaultWindows.Injection;
import dsqlsim.measure.counts.RequestSlices.RequestCounts;
import dsqlsim.measure.counts.RequestSlices.RequestSlice;
import dsqlsim.measure.downtime.DowntimePeriods;
import dsqlsim.measure.downtime.UsersAway;
import dsqlsim.measure.outage.RunOutages;
import dsqlsim.report.AbortSample;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.ServiceReturn;
import dsqlsim.report.SettledState.SettledStatus;
import dsqlsim.report.WorkloadInterval;
import dsqlsim.report.WorkloadInterval.IntervalService;
import dsqlsim.report.WorkloadPeriod;
import dsqlsim.report.WorkloadResult.LatencyStats;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Divides a finished run into the intervals of one workload. It cuts at faults, repairs, outages and changes of the system, and where the
 * backlog of an outage or a repair has cleared. It never compares the figures of two rows.
 */
final class WorkloadIntervals {
    /** With more outages and degradations, those that are close together share a row. */
    private static final int OUTAGES_MAX = 4;

    /** Of more changes between two faults or outages, such as a series of splits, only the first and the last begin a row. */
    private static final int CHANGES_MAX = 4;

    /** A change begins no row within this time of another bound. */
    private static final long SHORTEST_ROW_NANOS = 1_000_000_000L;

    /** A sum of seconds can exceed a bound by this much. */
    private static final double ROUNDING_SECONDS = 1e-9;

    /** The reason why a row begins at a slice. */
    private enum RowStart {
        NONE,
        CHANGE,
        SETTLED,
        /** The start of the run, a fault or an outage. */
        FAULT,
        /** A repair or the end of an outage, which can leave a backlog. */
        RECOVERY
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

    static List<WorkloadInterval> of(
            Recorder recorder, SettledStates states, int workload, List<WorkloadPeriod> periods) {
        if (recorder.endNanos() <= recorder.plan.warmupNanos()) {
            return List.of();
        }
        WorkloadIntervals intervals = new WorkloadIntervals(recorder, workload);
        intervals.markOutages();
        intervals.markFaults();
        intervals.markChanges(true);
        intervals.markChanges(false);
        periods.stream()
                .filter(each -> each.fault() != null && each.status() == SettledStatus.SETTLED)
                .forEach(each -> intervals.markSettled(Math.round(each.from() * 1e9)));
        return intervals.rows(states);
    }

    private void markOutages() {
        RunOutages outages = recorder.recoveries().outages();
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
        for (RecoveryTime each : recorder.recoveries().observed(fault).times().ofWorkloads) {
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
        int first = Math.max(0, sliceFrom((long) (from * 1e9) - SHORTEST_ROW_NANOS) - 1);
        for (int i = first; i < services.length && start(i) / 1e9 < outage.to(); i++) {
            if (services[i] == IntervalService.SERVED && start(i + 1) / 1e9 > from) {
                services[i] = service;
            }
        }
    }

    /** An outage is one row, whatever happens during it. A degradation has a row for each set of active faults. */
    private void markFaults() {
        Arrays.fill(bounds, RowStart.NONE);
        SortedSet<Integer> faultBounds = new TreeSet<>();
        for (int fault = 0; fault < recorder.plan.faults().size(); fault++) {
            List<Injection> own = recorder.recoveries().outages().injectionsOf(fault);
            if (!own.isEmpty()) { // A repeating fault is one span.
                int first = sliceFrom(own.get(0).at());
                int end = sliceFrom(own.get(own.size() - 1).healed());
                bound(first, RowStart.FAULT);
                bound(end, RowStart.RECOVERY);
                faultBounds.addAll(List.of(first, end));
            }
        }
        bound(sliceFrom(recorder.windows.next(0)), RowStart.FAULT);
        bounds[0] = RowStart.FAULT;
        for (int i = 1; i < bounds.length && start(i) < recorder.endNanos(); i++) {
            if (services[i] != services[i - 1]) {
                bounds[i] = services[i] == IntervalService.SERVED ? RowStart.RECOVERY : RowStart.FAULT;
            }
        }
        faultBounds.forEach(this::splitDegradation);
    }

    /** The bounds of a degradation are rounded up, so a very short part is no period of its own. */
    private void splitDegradation(int slice) {
        if (start(slice) < recorder.endNanos()
                && services[slice] == IntervalService.DEGRADED
                && bounds[slice] == RowStart.NONE
                && Math.min(start(slice) - start(previousBound(slice)), start(nextBound(slice)) - start(slice))
                        >= 2 * SHORTEST_ROW_NANOS) {
            bounds[slice] = RowStart.FAULT;
        }
    }

    /** Marks either the changes of the members, which the label of a row names, or all others. */
    private void markChanges(boolean ofMembers) {
        for (int first = 0, end; first < bounds.length; first = end) {
            end = nextBound(first);
            List<Integer> changes = new ArrayList<>();
            for (int i = first + 1; i < end; i++) {
                RequestSlice slice = slices.get(i);
                int since = changes.isEmpty() ? first : changes.get(changes.size() - 1);
                // Several endpoints can lead to one region, and a switch between them is no change of route.
                boolean changed = slice.changed.get(workload)
                        || (slice.rerouted.get(workload) && Long.bitCount(counts(since, end).servingRegions) > 1);
                if (changed && slice.changesMembers == ofMembers) {
                    changes.add(i);
                }
            }
            if (changes.size() > CHANGES_MAX) {
                changes.subList(1, changes.size() - 1).clear();
            }
            for (int slice : changes) {
                if (Math.min(start(slice) - start(previousBound(slice)), start(end) - start(slice))
                        >= SHORTEST_ROW_NANOS) {
                    bound(slice, RowStart.CHANGE);
                }
            }
        }
    }

    private void markSettled(long nanos) {
        int slice = sliceFrom(nanos);
        if (slice > 0
                && slice < bounds.length
                && services[slice] == IntervalService.SERVED
                && bounds[previousBound(slice)] == RowStart.RECOVERY
                && start(nextBound(slice)) - start(slice) >= SHORTEST_ROW_NANOS) {
            bound(slice, RowStart.SETTLED);
        }
    }

    /** Begins a row at a served slice of the run, unless one begins there. */
    private void bound(int slice, RowStart reason) {
        if (start(slice) < recorder.endNanos()
                && services[slice] == IntervalService.SERVED
                && bounds[slice] == RowStart.NONE) {
            bounds[slice] = reason;
        }
    }

    /** Returns the first slice that begins at or after a time, or else the number of slices. */
    private int sliceFrom(long nanos) {
        int slice = 0;
        for (int high = bounds.length; slice < high; ) {
            int middle = (slice + high) >>> 1;
            if (start(middle) < nanos) {
                slice = middle + 1;
            } else {
                high = middle;
            }
        }
        return slice;
    }

    private int previousBound(int slice) {
        int previous = slice - 1;
        while (bounds[previous] == RowStart.NONE) {
            previous--;
        }
        return previous;
    }

    private int nextBound(int slice) {
        int next = slice + 1;
        while (next < bounds.length && bounds[next] == RowStart.NONE) {
            next++;
        }
        return next;
    }

    private long start(int slice) {
        return slice < slices.size() ? slices.get(slice).from : recorder.endNanos();
    }

    private RequestCounts counts(int first, int end) {
        RequestCounts counts = new RequestCounts();
        slices.subList(first, end).forEach(each -> counts.add(each.of(workload)));
        return counts;
    }

    private List<WorkloadInterval> rows(SettledStates states) {
        List<WorkloadInterval> intervals = new ArrayList<>();
        for (int first = 0, end; first < bounds.length; first = end) {
            end = nextBound(first);
            long to = start(end);
            RequestCounts counts = counts(first, end);
            boolean settles = end < bounds.length && bounds[end] == RowStart.SETTLED;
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
