package dsqlsim.workload;

import dsqlsim.architecture.Gateway;
import dsqlsim.event.EventTypes;
import dsqlsim.kernel.Simulation;
import dsqlsim.kernel.TimerLane;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.txn.Observer;
import dsqlsim.world.Geography;

/** The common parts of a workload's clients: the simulation, the database, who listens, and where the clients are. */
record ClientSide(
        Simulation simulation,
        Gateway gateway,
        Observer observer,
        WorkloadSpec spec,
        int workload,
        long key,
        int region,
        Geography places,
        PlantedBug bug) {

    /** How many zones the clients are spread over. */
    int zones() {
        return spec.zone() == null ? places.zones(region) : 1;
    }

    /** The index of the zone of the client that uses a slot of the pool. */
    int zoneOf(int slot) {
        return spec.zone() == null
                ? slot % zones()
                : places.zoneNames(spec.region()).indexOf(spec.zone());
    }

    /** The clients have moved: another region's endpoint has answered them. */
    void rerouted(int to) {
        observer.noted(EventTypes.REROUTED, spec.name(), "to " + places.regionName(to), now());
    }

    /** A lane for timers of a length in nanoseconds, or null when that is {@link WorkloadSpec#NONE}. */
    TimerLane lane(long nanos) {
        return nanos == WorkloadSpec.NONE ? null : new TimerLane(simulation, nanos);
    }

    long now() {
        return simulation.now();
    }

    /** The kinds of events of clients, in a range of their own. */
    static final class EventKinds {
        static final int ARRIVAL = 101;
        static final int THINK = 102;
        static final int ATTEMPT_TIMEOUT = 103;
        static final int PAUSE = 104;
        static final int CONNECT_TIMEOUT = 105;
        static final int REFILL = 106;

        private EventKinds() {}
    }
}
