package dsqlsim.run.drive;

import dsqlsim.scenario.Scenario;
import dsqlsim.txn.Deadline;
import dsqlsim.txn.Deadline.DeadlineKind;
import dsqlsim.txn.Deadline.Threat;
import dsqlsim.txn.OrphanedLocks;
import dsqlsim.txn.Plan;
import dsqlsim.workload.Clients;
import dsqlsim.world.World;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Finds the workloads that the row locks of dead clients can still stop. An object serves the time from one fault change to the next. */
final class OrphanThreats {
    /** Locks that no timer releases are watched for this long, which TCP keep-alive and its probes take on Linux. */
    private static final long UNLIMITED_WATCH_NANOS = 7_875_000_000_000L;

    private final Scenario scenario;
    private final World world;
    private final Clients clients;
    private final long changedAtNanos;

    /** The transactions for which {@link #endangered} was estimated. A sampled run asks every second, and the estimate is expensive. */
    private List<Plan> examined = List.of();

    private List<String> endangered = List.of();

    OrphanThreats(Scenario scenario, World world, Clients clients) {
        this.scenario = scenario;
        this.world = world;
        this.clients = clients;
        this.changedAtNanos = world.now();
    }

    void addDeadlines(List<Deadline> all) {
        List<OrphanedLocks> orphans = new ArrayList<>();
        world.nodes().forEach(each -> orphans.addAll(each.orphanedLocks()));
        if (orphans.isEmpty()) {
            return;
        }
        OrphanedLocks last =
                orphans.stream().max(Comparator.comparingLong(this::dueNanos)).orElseThrow();
        List<Plan> plans = orphans.stream().map(OrphanedLocks::plan).toList();
        if (!plans.equals(examined)) {
            examined = plans;
            endangered = clients.endangeredBy(
                    orphans,
                    (isUnlimited(last) ? UNLIMITED_WATCH_NANOS : last.timeoutNanos()) / 1e9,
                    toleratedShare(),
                    scenario.settings().nanos("engine.lock-timeout"));
        }
        for (String workload : endangered) {
            all.add(new Deadline(
                    DeadlineKind.ORPHANED_LOCK,
                    workload,
                    last.setting(),
                    changedAtNanos,
                    dueNanos(last),
                    Threat.DESPITE_REPAIR));
        }
    }

    private static boolean isUnlimited(OrphanedLocks locks) {
        return locks.timeoutNanos() >= ScenarioTimers.MAX_RECOVERY_NANOS;
    }

    private long dueNanos(OrphanedLocks locks) {
        return isUnlimited(locks)
                ? changedAtNanos + UNLIMITED_WATCH_NANOS
                : locks.idleSinceNanos() + locks.timeoutNanos();
    }

    /** Returns the share of unserved requests that the strictest objective allows. */
    private double toleratedShare() {
        double usual = scenario.settings().number("measure.served-share");
        return 1
                - scenario.objectives().stream()
                        .mapToDouble(each -> each.servedShare() >= 0 ? each.servedShare() : usual)
                        .max()
                        .orElse(usual);
    }
}
