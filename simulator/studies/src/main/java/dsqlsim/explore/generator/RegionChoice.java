package dsqlsim.explore.generator;

import dsqlsim.ledger.RegionLatency;
import dsqlsim.world.Geography;
import dsqlsim.world.Geography.Region;
import java.util.List;

/** Chooses the regions of a generated multi-region DSQL cluster: two peers and a witness or three peers, near or far apart. */
public final class RegionChoice {
    private static final double THREE_PEERS_SHARE = 0.4;
    private static final double INTERCONTINENTAL_SHARE = 0.2;

    /** The last region of each list is the witness of a cluster with two peers. */
    private static final List<String> NEAR = List.of("us-east-1", "us-east-2", "us-west-2");

    private static final List<List<String>> FAR = List.of(
            List.of("us-east-1", "eu-west-1", "us-east-2"),
            List.of("us-east-1", "eu-west-1", "us-west-2"),
            List.of("us-east-1", "ap-northeast-1", "us-west-2"),
            List.of("us-east-1", "ap-southeast-1", "eu-west-1"));

    private RegionChoice() {}

    static Geography draw(KeyedRandom random) {
        List<String> names = random.chance("far", INTERCONTINENTAL_SHARE) ? random.pick("regions", FAR) : NEAR;
        boolean threePeers = random.chance("three peers", THREE_PEERS_SHARE);
        List<Region> full = names.subList(0, threePeers ? 3 : 2).stream()
                .map(name -> Region.of(name, 3))
                .toList();
        return Geography.of(full, threePeers ? null : names.get(2));
    }

    /** The time by which the longest published round trip between the regions exceeds that within the United States, or 0. */
    public static long extraRoundTripNanos(Geography places) {
        return Math.max(0, longestRoundTripNanos(places.database().regionNames()) - longestRoundTripNanos(NEAR));
    }

    /** The longest published round trip between two of the regions. */
    public static long longestRoundTripNanos(List<String> regions) {
        return regions.stream()
                .flatMap(one -> regions.stream().flatMap(other -> RegionLatency.between(one, other).stream()))
                .mapToLong(RegionLatency::p50Nanos)
                .max()
                .orElse(0);
    }
}
