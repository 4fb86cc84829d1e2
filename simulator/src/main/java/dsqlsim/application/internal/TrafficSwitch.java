package dsqlsim.application.internal;

import dsqlsim.event.EventTypes;
import dsqlsim.kernel.Randomness;
import dsqlsim.workload.ApplicationSpec;
import dsqlsim.workload.ApplicationSpec.SwitchKind;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.world.World;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides whether a workload's users go to the standby. Each user caches the answer for the TTL, and the caches expire at different times.
 * So the share of moved users rises linearly during one TTL.
 */
final class TrafficSwitch {
    private static final int HOME = 0;
    private static final int STANDBY = 1;

    final HealthChecks checks;
    private final World world;
    private final PendingSteps steps;
    private final WorkloadSpec spec;
    private final ApplicationSpec application;
    private final long ttlNanos;
    private final long key;

    /** True if an operator responds to the failed health check, because the scenario has no order of its own. */
    private final boolean operatorResponds;

    private final boolean[] takenOut = new boolean[2];

    /** The times at which the answer changed. It names the standby after an odd number of changes. */
    private final List<Long> changes = new ArrayList<>();

    private boolean deciding;

    /** The number of active faults that keep DNS answers stale. */
    private int staleFaults;

    TrafficSwitch(World world, PendingSteps steps, WorkloadSpec spec, HealthChecks checks, boolean hasOwnOrder) {
        this.world = world;
        this.steps = steps;
        this.spec = spec;
        this.checks = checks;
        application = spec.application();
        ttlNanos = application.switchKind() == SwitchKind.ACCELERATOR
                ? 0
                : spec.routing().dnsTtlNanos();
        operatorResponds = application.switchKind() == SwitchKind.OPERATOR && !hasOwnOrder;
        key = Randomness.key(Randomness.key(world.seed(), "traffic-switch"), spec.name());
    }

    void begin() {
        checks.begin(this::healthChanged);
    }

    /** True if the cached answer of a user names the standby. */
    boolean sendsToStandby(long userKey) {
        long lookedUpAt = world.now() - (ttlNanos == 0 ? 0 : Randomness.below(userKey, ttlNanos));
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

    /** True while some users still have an earlier answer. */
    boolean isMoving() {
        return hasSwitched() && world.now() - changes.get(changes.size() - 1) < ttlNanos;
    }

    boolean hasSwitched() {
        return !changes.isEmpty();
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
            steps.after(application.decision().sample(Randomness.key(key, changes.size())), () -> {
                deciding = false;
                takenOut[HOME] |= !checks.isHealthy(HOME);
                answer();
            });
        }
        answer();
    }

    /** Like Route 53, it returns the home region if neither is offered. */
    private void answer() {
        boolean standby = !isOffered(HOME) && isOffered(STANDBY);
        if (staleFaults > 0 || standby == namesStandby()) {
            return;
        }
        changes.add(world.now());
        int change = changes.size();
        String target = "to " + (standby ? application.standby() : spec.region());
        world.observer().noted(EventTypes.TRAFFIC_SWITCH_STARTED, spec.name(), target, world.now());
        steps.after(ttlNanos, () -> {
            if (changes.size() == change) {
                world.observer().noted(EventTypes.TRAFFIC_SWITCHED, spec.name(), target, world.now());
            }
        });
    }

    private boolean isOffered(int fleet) {
        return !takenOut[fleet] && (application.switchKind() == SwitchKind.OPERATOR || checks.isHealthy(fleet));
    }
}
