package dsqlsim.world;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The places of a system, and their names. The full regions come first, each with its zones. A witness, which holds only journal
 * replicas, follows them. The regions that hold only clients come last.
 *
 * @param witness its number, or -1
 * @param clientRegions the regions that have clients but no endpoint. The witness can be one of them.
 */
public record Geography(List<Region> regions, int witness, List<String> clientRegions) {

    /** A region and its zones by name. */
    public record Region(String name, List<String> zones) {
        public Region {
            zones = List.copyOf(zones);
        }

        /** With so many zones, named as AWS names them: {@code us-east-1a}. */
        public static Region of(String name, int zones) {
            return new Region(
                    name,
                    IntStream.range(0, zones)
                            .mapToObj(i -> name + (char) ('a' + i))
                            .toList());
        }
    }

    public Geography {
        regions = List.copyOf(regions);
        clientRegions = List.copyOf(clientRegions);
    }

    /** Places whose clients are all in full regions. */
    public Geography(List<Region> regions, int witness) {
        this(regions, witness, List.of());
    }

    /** Full regions, and a witness of three zones unless its name is null. */
    public static Geography of(List<Region> full, String witness) {
        List<Region> all = new ArrayList<>(full);
        if (witness != null) {
            all.add(Region.of(witness, 3));
        }
        return new Geography(all, witness == null ? -1 : full.size());
    }

    // ---- by number

    /** How many regions have endpoints and storage. */
    public int fullRegions() {
        return witness < 0 ? regions.size() - clientRegions.size() : witness;
    }

    /** Returns the size of an array that has an entry for each region that can host clients. */
    public int hostRegions() {
        return clientRegions.isEmpty() ? fullRegions() : regions.size();
    }

    public int zones(int region) {
        return regions.get(region).zones().size();
    }

    public String regionName(int region) {
        return regions.get(region).name();
    }

    public String zoneName(int region, int zone) {
        return regions.get(region).zones().get(zone);
    }

    // ---- by name

    /** The full regions. */
    public List<String> fullRegionNames() {
        return regionNames().subList(0, fullRegions());
    }

    /** Returns the full regions and the {@link #clientRegions}. */
    public List<String> hostRegionNames() {
        return regionNames().stream().filter(this::hostsClients).toList();
    }

    /** Every region. */
    public List<String> regionNames() {
        return regions.stream().map(Region::name).toList();
    }

    /** The witness, or null. */
    public String witnessName() {
        return witness < 0 ? null : regionName(witness);
    }

    /** The number of a region, or -1. */
    public int regionIndex(String name) {
        for (int i = 0; i < regions.size(); i++) {
            if (regionName(i).equals(name)) {
                return i;
            }
        }
        return -1;
    }

    /** True if a region is there, and has endpoints and storage. */
    public boolean isFullRegion(String name) {
        int index = regionIndex(name);
        return index >= 0 && index < fullRegions();
    }

    /** Returns true for a full region, and for one of the {@link #clientRegions}. */
    public boolean hostsClients(String name) {
        return isFullRegion(name) || clientRegions.contains(name);
    }

    /** Returns the zones of a region. Those of a witness without clients cannot be named. */
    public List<String> zoneNames(String region) {
        return hostsClients(region) ? regions.get(regionIndex(region)).zones() : List.of();
    }

    /** Every place that can be named: the regions, then their zones. */
    public List<String> placeNames() {
        Set<String> names = new LinkedHashSet<>(regionNames());
        hostRegionNames().forEach(each -> names.addAll(zoneNames(each)));
        return List.copyOf(names);
    }

    /** The region that a place is, or is a zone of; nothing if there is no such place. */
    public Optional<String> regionOf(String place) {
        return regionNames().stream()
                .filter(region -> region.equals(place) || zoneNames(region).contains(place))
                .findFirst();
    }

    /** True if a place is a zone, and not a region. */
    public boolean isZone(String place) {
        return !regionNames().contains(place);
    }

    /** The database's places that may fail on their own: regions, or the zones of a single one. */
    public List<String> failureDomains() {
        return fullRegions() > 1 ? database().regionNames() : regions.get(0).zones();
    }

    // ---- others

    /** The same full regions with another witness, or with none if that is null. */
    public Geography withWitness(String name) {
        return of(regions.subList(0, fullRegions()), name);
    }

    /** Returns the places of the database, without the {@link #clientRegions}. */
    public Geography database() {
        return clientRegions.isEmpty()
                ? this
                : new Geography(regions.subList(0, Math.max(fullRegions(), witness + 1)), witness);
    }

    /** Returns the places of the database with clients in some regions. A region that the database lacks gets three zones. */
    public Geography withClientsIn(List<String> names) {
        List<String> remote =
                names.stream().filter(each -> !isFullRegion(each)).distinct().toList();
        List<Region> all = new ArrayList<>(database().regions);
        remote.stream().filter(each -> !each.equals(witnessName())).forEach(each -> all.add(Region.of(each, 3)));
        return new Geography(all, witness, remote);
    }

    /** The first region alone. */
    public Geography home() {
        return of(regions.subList(0, 1), null);
    }
}
