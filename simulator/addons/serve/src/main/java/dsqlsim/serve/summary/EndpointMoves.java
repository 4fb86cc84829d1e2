package dsqlsim.serve.summary;

import static dsqlsim.serve.summary.EndpointRequests.STALL_NANOS;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toCollection;
import static java.util.stream.Collectors.toList;

import com.google.common.collect.Iterables;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import dsqlsim.random.Randomness;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the periods in which a client failed at one endpoint, and nothing shows that it had moved to another. The successes of another
 * endpoint do not show this, because they can be those of other clients. {@link FailureEpisode} weighs the evidence.
 */
final class EndpointMoves {
    /** A request of a client. {@code login} is true for a connection request. */
    record OriginRequest(RequestOrigin origin, long sentAt, long endedAt, boolean login) {}

    /** A sample of bounded size. It selects by a hash, because every n-th request could always be that of the same client. */
    private static final class HashedSample {
        private static final int KEPT_MAX = 100_000;

        private final List<OriginRequest> kept = new ArrayList<>();
        private int halvings;

        void add(OriginRequest request) {
            if (selects(request)) {
                kept.add(request);
            }
            if (kept.size() >= KEPT_MAX) {
                halvings++;
                kept.removeIf(each -> !selects(each));
            }
        }

        private boolean selects(OriginRequest request) {
            return Long.numberOfTrailingZeros(Randomness.key(request.sentAt, request.origin.session())) >= halvings;
        }

        List<OriginRequest> inOrder() {
            return kept.stream()
                    .sorted(Comparator.comparingLong(OriginRequest::sentAt))
                    .toList();
        }
    }

    private final HashedSample successes = new HashedSample();
    private final HashedSample failures = new HashedSample();

    /** Adds an acknowledged commit or an accepted login. */
    void succeeded(OriginRequest request) {
        successes.add(request);
    }

    void failed(OriginRequest request) {
        failures.add(request);
    }

    /** Returns the periods for one endpoint. A period that lasts until the end has the upper bound {@link Long#MAX_VALUE}. */
    RangeSet<Long> unproven(int region, NavigableSet<Long> faultNanos) {
        RangeSet<Long> periods = TreeRangeSet.create();
        List<OriginRequest> served = successes.inOrder();
        List<OriginRequest> local =
                served.stream().filter(each -> each.origin.region() == region).toList();
        Set<String> localClients =
                local.stream().map(each -> each.origin.client()).collect(toCollection(TreeSet::new));
        NavigableSet<Long> commits = local.stream()
                .filter(each -> !each.login)
                .map(OriginRequest::sentAt)
                .collect(toCollection(TreeSet::new));
        failures.inOrder().stream()
                .filter(each -> each.origin.region() == region && faultNanos.floor(each.endedAt) != null)
                .collect(groupingBy(each -> each.origin.client(), TreeMap::new, toList()))
                .forEach((client, failed) -> {
                    List<OriginRequest> own = local.stream()
                            .filter(each -> each.origin.client().equals(client))
                            .toList();
                    List<OriginRequest> elsewhere = elsewhere(served, region, client, localClients);
                    for (List<OriginRequest> episode : episodes(failed, commits, faultNanos)) {
                        long from = episode.get(0).sentAt;
                        long faultAt = faultNanos.floor(episode.get(0).endedAt);
                        long returnedAt = Objects.requireNonNullElse(
                                commits.higher(Iterables.getLast(episode).sentAt), Long.MAX_VALUE);
                        long to = returnedAt - from <= STALL_NANOS
                                ? returnedAt
                                : new FailureEpisode(episode, own, elsewhere, faultAt).resumedAt(returnedAt);
                        if (to - from > STALL_NANOS) {
                            periods.add(Range.closedOpen(from, to));
                        }
                    }
                });
        return periods;
    }

    /**
     * Returns the successes at other endpoints that can be those of a client. If its name does not commit there, it may have a name for
     * each endpoint.
     */
    private static List<OriginRequest> elsewhere(
            List<OriginRequest> served, int region, String client, Set<String> localClients) {
        List<OriginRequest> all =
                served.stream().filter(each -> each.origin.region() != region).toList();
        boolean named = all.stream()
                .anyMatch(each -> !each.login && each.origin.client().equals(client));
        return all.stream()
                .filter(each ->
                        each.origin.client().equals(client) || (!named && !localClients.contains(each.origin.client())))
                .toList();
    }

    /** Divides a client's failures. A new episode needs both a further fault and a commit at the endpoint since the last failure. */
    private static List<List<OriginRequest>> episodes(
            List<OriginRequest> failed, NavigableSet<Long> commits, NavigableSet<Long> faultNanos) {
        List<List<OriginRequest>> episodes = new ArrayList<>();
        OriginRequest previous = null;
        for (OriginRequest each : failed) {
            if (previous == null
                    || (faultNanos.floor(each.endedAt) > previous.sentAt
                            && !commits.subSet(previous.sentAt, each.sentAt).isEmpty())) {
                episodes.add(new ArrayList<>());
            }
            episodes.get(episodes.size() - 1).add(each);
            previous = each;
        }
        return episodes;
    }
}
