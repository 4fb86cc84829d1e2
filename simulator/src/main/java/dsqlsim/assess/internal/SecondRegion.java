package dsqlsim.assess.internal;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.architecture.Architectures;
import dsqlsim.assess.internal.SystemChange.ChangeEffort;
import java.util.List;
import java.util.Optional;

/** Moves a single-region database to the multi-region form of the same product. */
final class SecondRegion implements Remedy {
    @Override
    public List<SystemChange> propose(Symptom symptom) {
        SystemFile system = symptom.system();
        if (!symptom.lostOnlyRegion() || !(system.is(Family.DSQL) || system.is(Family.AURORA))) {
            return List.of();
        }
        Architecture architecture = Architectures.of(system.architecture().family(), true);
        return NearbyRegions.withSecond(system).stream()
                .map(regions -> new SystemChange(
                        "Add a second region, " + regions.get(1) + ", with a failover endpoint (" + architecture.name()
                                + ")",
                        ChangeEffort.TOPOLOGY,
                        null,
                        changed -> Refit.to(changed, architecture, regions).flatMap(SecondRegion::withFailover)))
                .toList();
    }

    /** Returns a system whose clients can use all its regions. */
    static Optional<SystemFile> withFailover(SystemFile system) {
        return system.edited(file -> FailoverEndpoint.addTo(file, system));
    }
}
