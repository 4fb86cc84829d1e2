package dsqlsim.refit;

import dsqlsim.ledger.RegionLatency;
import dsqlsim.ledger.RegionSet;
import dsqlsim.ledger.Settings;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds regions for a witness, a further peer or a backup copy. */
public final class NearbyRegions {
    private NearbyRegions() {}

    /** Returns the regions that can join a cluster, by their longest round trip to its peers. */
    public static List<String> near(List<String> peers, Settings settings) {
        return RegionSet.all().stream()
                .flatMap(set -> set.documented().stream())
                .filter(each -> !peers.contains(each) && RegionSet.canPeer(each))
                .filter(each -> roundTripNanos(each, peers, settings) < Long.MAX_VALUE)
                .sorted(Comparator.comparingLong(each -> roundTripNanos(each, peers, settings)))
                .toList();
    }

    /** Returns the longest round trip from a region to any of the peers; {@code Long.MAX_VALUE} if one is unknown. */
    public static long roundTripNanos(String region, List<String> peers, Settings settings) {
        long longest = 0;
        for (String peer : peers) {
            longest = Math.max(
                    longest,
                    RegionLatency.between(region, peer, settings)
                            .map(RegionLatency::p50Nanos)
                            .orElse(Long.MAX_VALUE));
        }
        return longest;
    }

    /** Sorts some regions by their round trip from another one. */
    public static List<String> byDistance(String from, List<String> regions, Settings settings) {
        return regions.stream()
                .sorted(Comparator.comparingLong(each -> roundTripNanos(from, List.of(each), settings)))
                .toList();
    }

    /** Returns some regions, with the nearest other one if there is only one. */
    public static Optional<List<String>> withSecond(List<String> regions, Settings settings) {
        return regions.size() > 1
                ? Optional.of(regions)
                : near(regions, settings).stream().findFirst().map(second -> List.of(regions.get(0), second));
    }
}
