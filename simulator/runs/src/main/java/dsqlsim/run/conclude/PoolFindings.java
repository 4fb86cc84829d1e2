package dsqlsim.run.conclude;

import dsqlsim.diagnosis.PoolNotes;
import dsqlsim.measure.ResultBuilder;
import dsqlsim.report.FaultDetail.FailingLoad;
import dsqlsim.report.PoolSize;
import dsqlsim.report.WorkloadResult;
import dsqlsim.run.play.FinishedRun;
import dsqlsim.text.Figures;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.PoolDivision;
import dsqlsim.workload.PoolOrigin;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The connection pools of a finished run: their sizes, and whether they were too small. */
record PoolFindings(FinishedRun run, ResultBuilder measured) {
    /** Closed-loop clients that spend less of their latency in the queue lose little throughput. */
    private static final double NOTABLE_WAIT_SHARE = 0.1;

    /** A pool whose steady states use at most this share of it is large enough, even if a fault fills it. */
    private static final double AMPLE_SHARE = 0.5;

    List<WorkloadResult> addTo(List<WorkloadResult> results) {
        List<WorkloadResult> all = new ArrayList<>(results);
        for (int i = 0; i < run.scenario().workloads().size(); i++) {
            WorkloadSpec load = run.scenario().workloads().get(i);
            boolean unlimited = load.connections().pool() == WorkloadSpec.ConnectionsSpec.POOL_MAX;
            all.set(
                    i,
                    all.get(i)
                            .withPool(
                                    unlimited ? null : size(i),
                                    PoolDivision.byZone(load, run.system().geography())));
        }
        return all;
    }

    /** Returns true if an open loop needs more connections than its pool has, even if none of them hangs. */
    boolean isTooSmall(WorkloadSpec load) {
        PoolSize pool = size(run.scenario().workloads().indexOf(load));
        return load.arrivals() instanceof ArrivalsSpec.OpenLoop && pool.needed() != null && pool.needed() > pool.size();
    }

    /** Returns a finding with its remedy; null for null. */
    FailingLoad advised(FailingLoad load) {
        for (int i = 0; load != null && i < run.scenario().workloads().size(); i++) {
            if ((load.workload() + "/")
                    .startsWith(run.scenario().workloads().get(i).name() + "/")) {
                return load.withRemedy(size(i), !run.scenario().objectives().isEmpty());
            }
        }
        return load;
    }

    private int realSize(int workload) {
        double scale = run.scenario().settings().scale().connections(workload);
        return (int) Math.round(
                run.scenario().workloads().get(workload).connections().pool() * scale);
    }

    /** Returns true if a queue for connections is the backlog of a fault, and not a sign of a small pool. */
    private boolean isAmple(int workload) {
        double busy = measured.connectionsNeeded(workload, 0);
        return !run.scenario().faults().isEmpty() && busy > 0 && busy <= AMPLE_SHARE * realSize(workload);
    }

    private PoolSize size(int workload) {
        WorkloadSpec load = run.scenario().workloads().get(workload);
        PoolOrigin origin = load.client().poolOrigin();
        int size = realSize(workload);
        boolean blocked = run.clients().hangs(load.name()) || isAmple(workload);
        int needed = load.arrivals() instanceof ArrivalsSpec.Closed
                ? origin.needed()
                : (int) Math.ceil(measured.connectionsNeeded(workload, blocked ? 0 : size));
        return new PoolSize(
                size,
                origin.source().name().toLowerCase(Locale.ROOT),
                needed > 0 ? (Integer) needed : null,
                origin.limit());
    }

    /** A pool that is too small causes downtime for which the database is not responsible. In a closed loop, it also hides conflicts. */
    List<String> warnings() {
        List<String> found = new ArrayList<>();
        for (int i = 0; i < run.scenario().workloads().size(); i++) {
            WorkloadSpec load = run.scenario().workloads().get(i);
            int size = load.connections().pool();
            if ((run.clients().hangs(load.name()) && !isTooSmall(load))
                    || run.clients().connections(load.name()) < size
                    || isAmple(i)) {
                continue;
            }
            PoolSize pool = size(i);
            String advice = pool.limit() == null ? ". Increase connections.pool." : ".";
            double waited = measured.waitForConnection(i);
            int clients = load.arrivals().clients();
            boolean oneForEach = !load.hosted()
                    && clients > 0
                    && clients <= size
                    && !run.system().hadLoadRise();
            if (waited > 0 && !oneForEach) {
                found.add(load.name() + ": at the end of the run, transactions wait " + Figures.duration(waited)
                        + " for one of the " + pool.size() + " connections, which are all in use"
                        + PoolNotes.shortage(pool, clients > 0) + advice);
            } else if (clients > size && measured.poolWaitShare(i) > NOTABLE_WAIT_SHARE) {
                found.add(load.name() + ": " + Figures.count(Math.round((double) clients * pool.size() / size))
                        + " clients queue for "
                        + Figures.counted(pool.size(), "connection") + ", which lowers their throughput and abort rate"
                        + PoolNotes.source(pool) + advice);
            }
        }
        return found;
    }
}
