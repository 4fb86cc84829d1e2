package dsqlsim.application;

import dsqlsim.kernel.TimerSetting;
import dsqlsim.random.Randomness;
import dsqlsim.txn.Deadline;
import dsqlsim.txn.Deadline.DeadlineKind;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.workload.ApplicationSpec;
import dsqlsim.workload.ApplicationSpec.SwitchKind;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Decides whether a workload's users go to the standby. Each user caches the answer for the TTL, and the caches expire at different times.
 * So the share of moved users rises linearly during one TTL. A user whose connection still works looks the name up only when that connection ends.
 */
final class TrafficSwitch {
    private static final int HOME = 0;
    private static final int STANDBY = 1;

    /** A shortened run waits this long for open connections. Only a verdict or a followed miss waits for longer. */
    private static final long AWAITED_KEEP_ALIVE_NANOS = 600_000_000_000L;

    final HealthChecks checks;
    private final World world;
    private final PendingSteps steps;
    private final WorkloadSpec spec;
    private final ApplicationSpec application;
    private final List<RegionalFleet> fleets;
    private final long keepAliveNanos;
    private final long ttlNanos;
    private final long key;

    /** True if an operator responds to the failed health check, because the scenario has no order of its own. */
    private final boolean operatorResponds;

    private final boolean[] takenOut = new boolean[2];

    /** The times at which the answer changed. It names the standby after an odd number of changes. */
    private final List<Long> changes = new ArrayList<>();

    /** Prepares the standby, and returns true once users may move there. */
    private BooleanSupplier prepare = () -> true;

    private boolean deciding;

    /** True from the end of the TTL until the last connection to the former region has ended. */
    private boolean draining;

    /** The number of active faults that keep DNS answers stale. */
    private int staleFaults;

    TrafficSwitch(
            World world,
            PendingSteps steps,
            List<RegionalFleet> fleets,
            long keepAliveNanos,
            HealthChecks checks,
            boolean hasOwnOrder) {
        this.world = world;
        this.steps = steps;
        this.fleets = fleets;
        this.keepAliveNanos = keepAliveNanos;
        spec = fleets.get(HOME).spec();
        this.checks = checks;
        application = spec.application();
        ttlNanos = application.switchKind() == SwitchKind.ACCELERATOR
                ? 0
                : spec.routing().dnsTtlNanos();
        operatorResponds = application.switchKind() == SwitchKind.OPERATOR && !hasOwnOrder;
        key = Randomness.key(Randomness.key(world.seed(), "traffic-switch"), spec.name());
    }

    /** Makes a move to the standby wait for a preparation, whose end must call {@link #answer}. */
    void waitFor(BooleanSupplier preparation) {
        prepare = preparation;
    }

    void begin() {
        checks.begin(this::healthChanged);
    }

    /** Returns true if the connection of a user leads to the standby. A user reconnects for as long as the region does not answer. */
    boolean sendsToStandby(long userKey) {
        long cacheAge = ttlNanos == 0 ? 0 : Randomness.below(userKey, ttlNanos);
        long connectedAt =
                world.now() - (keepAliveNanos == 0 ? 0 : Randomness.below(Randomness.key(userKey, 1), keepAliveNanos));
        while (true) {
            boolean standby = namedStandbyAt(connectedAt - cacheAge);
            long reconnectedAt =
                    Math.min(world.now(), fleets.get(standby ? STANDBY : HOME).servingSinceNanos());
            if (reconnectedAt <= connectedAt) {
                return standby;
            }
            connectedAt = reconnectedAt;
        }
    }

    private boolean namedStandbyAt(long lookedUpAt) {
        int known = changes.size();
        while (known > 0 && changes.get(known - 1) > lookedUpAt) {
            known--;
        }
        return known % 2 == 1;
    }

    /** True if new lookups return the standby. */
    boolean namesStandby() {
        return changes.size() % 2 == 1;
    }

    /** True while some users still have an earlier answer or connection. */
    boolean isMoving() {
        return isDraining() || (hasSwitched() && world.now() - changes.get(changes.size() - 1) < ttlNanos);
    }

    /** True while only open connections keep users in the former region. */
    boolean isDraining() {
        return draining
                && fleets.get(namesStandby() ? HOME : STANDBY).servingSinceNanos()
                        < changes.get(changes.size() - 1) + ttlNanos;
    }

    void addDeadline(List<Deadline> all) {
        if (isMoving()) {
            long cachedUntil = changes.get(changes.size() - 1) + ttlNanos;
            boolean held = keepAliveNanos > 0
                    && fleets.get(namesStandby() ? HOME : STANDBY).servingSinceNanos() < cachedUntil;
            all.add(Deadline.at(
                    DeadlineKind.TRAFFIC_SWITCH,
                    spec.name(),
                    held ? "application.keep-alive" : "routing.dns-ttl",
                    (long) ((double) cachedUntil + (held ? keepAliveNanos : 0))));
        }
    }

    boolean hasSwitched() {
        return !changes.isEmpty();
    }

    boolean isHomeTakenOut() {
        return takenOut[HOME];
    }

    /** An operator takes a region out of service, or puts it back. */
    void takeOut(String region, boolean out) {
        if (region.equals(spec.region()) || region.equals(application.standby())) {
            takenOut[region.equals(spec.region()) ? HOME : STANDBY] = out;
            answer();
        }
    }

    /** Keeps the DNS answers about some regions, and returns the action that ends this. An accelerator gives no DNS answers. */
    Runnable keepAnswers(boolean[] regions) {
        if (application.switchKind() == SwitchKind.ACCELERATOR) {
            return () -> {};
        }
        Runnable ofChecks = application.switchKind() == SwitchKind.DNS ? checks.route53.keepAnswers(regions) : () -> {};
        int ofHome = regions[world.geography().regionIndex(spec.region())] ? 1 : 0;
        staleFaults += ofHome;
        return () -> {
            ofChecks.run();
            staleFaults -= ofHome;
            answer();
        };
    }

    private void healthChanged() {
        if (operatorResponds && !deciding && !takenOut[HOME] && !checks.isHealthy(HOME)) {
            deciding = true;
            TimerSetting decision = new TimerSetting("application.decision-time", application.decision());
            steps.after(world.timers().start(decision, Randomness.key(key, changes.size())), () -> {
                deciding = false;
                takenOut[HOME] |= !checks.isHealthy(HOME);
                answer();
            });
        }
        answer();
    }

    /** Like Route 53, it returns the home region if neither is offered. */
    void answer() {
        boolean standby = !isOffered(HOME) && isOffered(STANDBY) && prepare.getAsBoolean();
        if (staleFaults > 0 || standby == namesStandby()) {
            return;
        }
        changes.add(world.now());
        int change = changes.size();
        String target = "to " + (standby ? application.standby() : spec.region());
        world.observer().noted(EventTypes.TRAFFIC_SWITCH_STARTED, spec.name(), target, world.now());
        draining = false;
        Runnable finish = () -> {
            if (changes.size() == change) {
                draining = false;
                world.observer().noted(EventTypes.TRAFFIC_SWITCHED, spec.name(), target, world.now());
            }
        };
        steps.after(ttlNanos, () -> {
            draining |= changes.size() == change && keepAliveNanos > 0;
            if (!isDraining()) {
                finish.run();
            } else if (keepAliveNanos <= AWAITED_KEEP_ALIVE_NANOS) {
                steps.after(keepAliveNanos, finish);
            } else {
                steps.eventually(keepAliveNanos, finish);
            }
        });
    }

    private boolean isOffered(int fleet) {
        return !takenOut[fleet] && (application.switchKind() == SwitchKind.OPERATOR || checks.isHealthy(fleet));
    }
}
