package dsqlsim.run;

import dsqlsim.fault.Outage;
import dsqlsim.fault.Partition;
import dsqlsim.fault.Target;
import dsqlsim.restore.internal.RegionalFaults;
import dsqlsim.world.Geography;
import java.util.List;

/** Answers the questions of backup copies from the faults that are active in a run. Its timeline need not exist yet. */
record ActiveRegionalFaults(Experiment run) implements RegionalFaults {

    @Override
    public boolean hasPower(String region) {
        List<Target> down = run.faults.active().stream()
                .filter(each -> each.action instanceof Outage)
                .flatMap(each -> each.action.targets().stream())
                .toList();
        return !covers(down, region);
    }

    @Override
    public boolean areLinked(String region, String other) {
        return run.faults.active().stream()
                .noneMatch(each -> each.action instanceof Partition cut
                        && !cut.clientsOnly()
                        && (separates(cut, region, other) || separates(cut, other, region)));
    }

    private boolean separates(Partition cut, String inside, String outside) {
        return covers(cut.side(), inside)
                && (cut.other() == null ? !covers(cut.side(), outside) : covers(cut.other(), outside));
    }

    private boolean covers(List<Target> places, String region) {
        return places.contains(Target.region(region))
                || run.world.geography().zoneNames(region).stream()
                        .allMatch(zone -> places.contains(Target.zone(region, zone)));
    }

    @Override
    public void swap(String region, String other) {
        run.faults.relocate(target -> region.equals(target.region())
                ? moved(target, other)
                : other.equals(target.region()) ? moved(target, region) : target);
        run.places.note();
        Geography places = run.world.geography();
        run.surroundings.application.swap(places.regionIndex(region), places.regionIndex(other));
    }

    private Target moved(Target target, String region) {
        if (target.zone() == null) {
            return target.in(region, null);
        }
        Geography places = run.world.geography();
        List<String> zones = places.zoneNames(region);
        return target.in(region, zones.get(places.zoneNames(target.region()).indexOf(target.zone()) % zones.size()));
    }
}
