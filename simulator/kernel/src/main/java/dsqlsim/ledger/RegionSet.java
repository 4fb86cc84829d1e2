package dsqlsim.ledger;

import dsqlsim.yaml.FactFile;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The regions of one continent that have multi-region DSQL clusters.
 *
 * @param documented regions that AWS documents as freely combinable
 * @param assumed regions that are treated as members without documentation
 * @param source of both lists
 */
public record RegionSet(String name, List<String> documented, List<String> assumed, String source) {
    private static final String SINGLE_REGION = "single-region";
    private static final List<RegionSet> ENTRIES = read(FactFile.resource("dsqlsim/ledger/region-sets.yaml"));
    private static final List<RegionSet> ALL =
            ENTRIES.stream().filter(each -> !each.name.equals(SINGLE_REGION)).toList();

    public RegionSet {
        documented = List.copyOf(documented);
        assumed = List.copyOf(assumed);
    }

    private static List<RegionSet> read(FactFile file) {
        List<RegionSet> sets = new ArrayList<>();
        for (FactFile.NamedFact entry : file.entries()) {
            sets.add(new RegionSet(
                    entry.name(),
                    List.of(entry.text("documented").split(", ")),
                    entry.has("assumed") ? List.of(entry.text("assumed").split(", ")) : List.of(),
                    Ledger.cited(entry, "source")));
        }
        file.requireSound();
        return List.copyOf(sets);
    }

    /** Every set. */
    public static List<RegionSet> all() {
        return ALL;
    }

    /** True if a cluster of some regions, the witness among them, is documented. */
    public static boolean isDocumented(Collection<String> regions) {
        return regions.stream().allMatch(each -> ALL.stream().anyMatch(set -> set.documented.contains(each)));
    }

    /** True if DSQL is available in a region, with or without multi-region clusters. */
    public static boolean hasDsql(String region) {
        return ENTRIES.stream().anyMatch(set -> set.has(region));
    }

    /** True if a region can be part of a multi-region cluster. */
    public static boolean canPeer(String region) {
        return ALL.stream().anyMatch(set -> set.has(region));
    }

    /** The first free region in the set of the first peer. Returns nothing if one of the regions cannot be a peer. */
    public static Optional<String> witnessOf(Collection<String> regions) {
        if (!regions.stream().allMatch(RegionSet::canPeer)) {
            return Optional.empty();
        }
        return ALL.stream()
                .filter(set -> regions.isEmpty() || set.has(regions.iterator().next()))
                .flatMap(set -> set.members().stream())
                .filter(each -> !regions.contains(each))
                .findFirst();
    }

    /** The documented ones, then the assumed. */
    public List<String> members() {
        return Stream.concat(documented.stream(), assumed.stream()).toList();
    }

    /** True if a region is a member. */
    public boolean has(String region) {
        return documented.contains(region) || assumed.contains(region);
    }
}
