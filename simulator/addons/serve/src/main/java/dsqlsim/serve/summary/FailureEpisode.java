package dsqlsim.serve.summary;

import static dsqlsim.serve.summary.EndpointRequests.STALL_NANOS;
import static java.util.stream.Collectors.toCollection;

import dsqlsim.serve.summary.EndpointMoves.OriginRequest;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.LongStream;

/**
 * The failures of one client at one endpoint after a fault, and the evidence that the client moved. The endpoint's load must reappear at
 * the other endpoints, as busy connections or as a rate of commits. All lists are in the order of sending.
 *
 * <p>The client counts as served from the first of these times:
 *
 * <ul>
 *   <li>The other endpoints have gained a busy connection for each lost one, or most of the lost commits per second.
 *   <li>The client has stopped trying the endpoint, and commits elsewhere at about its former rate.
 *   <li>The endpoint serves again.
 * </ul>
 *
 * <p>A client that was idle before the fault has no load to move. Its failures are excused only if each causes a login elsewhere.
 */
final class FailureEpisode {
    private static final long NEVER = Long.MAX_VALUE;
    /** The usual load is that of this time before the fault. */
    private static final long BASELINE_NANOS = 10_000_000_000L;
    /** The share of the endpoint's commits that must reappear. The rest allows for an error in the estimated slowdown. */
    private static final double MOVED_SHARE = 0.8;
    /** A difference between counts is significant from this number of standard deviations. */
    private static final double DEVIATIONS = 2.5;
    /** The same for a sum of exponential values, whose tail is longer. */
    private static final double SKEWED_DEVIATIONS = 3.5;
    /** A client needs about this long to connect, so a login that follows a failure sooner is no stronger evidence. */
    private static final long CONNECT_NANOS = 1_000_000;
    /** A client has stopped trying after this multiple of its longest pause. An exponential backoff only doubles the pause. */
    private static final int QUIET_PAUSES = 3;

    /** The commits that were sent in a period. */
    private record CommitLoad(List<OriginRequest> commits, long from, long to) {
        static CommitLoad of(List<OriginRequest> successes, long from, long to) {
            return new CommitLoad(
                    successes.stream()
                            .filter(each -> !each.login() && each.sentAt() >= from && each.sentAt() < to)
                            .toList(),
                    from,
                    to);
        }

        /** Returns the load before a fault. It starts at the first commit, because the client may have started late. */
        static CommitLoad before(List<OriginRequest> successes, long faultAt) {
            List<OriginRequest> earlier = of(successes, 0, faultAt).commits;
            long first = earlier.isEmpty() ? 0 : earlier.get(0).sentAt();
            return of(earlier, Math.max(first, faultAt - BASELINE_NANOS), faultAt);
        }

        double nanos() {
            return Math.max(1, to - from);
        }

        double perNano() {
            return commits.size() / nanos();
        }

        double busyNanos() {
            return commits.stream()
                    .mapToDouble(each -> each.endedAt() - each.sentAt())
                    .sum();
        }

        /** Returns the connections that committed in both halves of the period. */
        Set<Integer> steadySessions() {
            Set<Integer> early = new TreeSet<>();
            Set<Integer> steady = new TreeSet<>();
            for (OriginRequest each : commits) {
                if (each.sentAt() - from < to - each.sentAt()) {
                    early.add(each.origin().session());
                } else if (early.contains(each.origin().session())) {
                    steady.add(each.origin().session());
                }
            }
            return steady;
        }
    }

    private final List<OriginRequest> failures;
    private final List<OriginRequest> local;
    private final List<OriginRequest> elsewhere;
    private final long faultAt;
    /** The part of {@link #elsewhere} that has the client's own name. The rest may be that of other applications. */
    private final List<OriginRequest> named;

    private final long firstFailureAt;
    private final long lastFailureAt;

    /** The client's usual load at the failing endpoint. */
    private final CommitLoad lost;
    /** The usual load of the other endpoints. */
    private final CommitLoad resident;

    /** {@code local} has the client's successes at the failing endpoint, and {@code elsewhere} those that can be its own at others. */
    FailureEpisode(
            List<OriginRequest> failures, List<OriginRequest> local, List<OriginRequest> elsewhere, long faultAt) {
        this.failures = failures;
        this.local = local;
        this.elsewhere = elsewhere;
        this.faultAt = faultAt;
        String client = failures.get(0).origin().client();
        named = elsewhere.stream()
                .filter(each -> each.origin().client().equals(client))
                .toList();
        firstFailureAt = failures.get(0).sentAt();
        lastFailureAt = failures.get(failures.size() - 1).sentAt();
        lost = CommitLoad.before(local, faultAt);
        resident = CommitLoad.before(elsewhere, faultAt);
    }

    /** Returns the time from which the client is known to be served, which is at the latest the return of its endpoint. */
    long resumedAt(long returnedAt) {
        List<OriginRequest> candidates = CommitLoad.of(elsewhere, firstFailureAt, returnedAt).commits;
        long end = candidates.isEmpty()
                ? lastFailureAt
                : candidates.get(candidates.size() - 1).sentAt() + 1;
        boolean wasIdle = lost.commits.isEmpty();
        if (wasIdle && triesAnotherEndpoint()) {
            return firstFailureAt;
        }
        // Beside other clients, no load can show the move of a client that had none.
        boolean hasOthers = !resident.commits.isEmpty() || named.stream().allMatch(OriginRequest::login);
        if (candidates.isEmpty() || (wasIdle && hasOthers)) {
            return returnedAt;
        }
        // The first half can hold the time before the move, and the backlog of a stall.
        long start = candidates.get(0).sentAt();
        CommitLoad later = CommitLoad.of(candidates, start + (end - start) / 2, end);
        long movedAt = Math.min(byConnections(candidates, later), byRate(candidates, later));
        if (hasStopped(end)) {
            CommitLoad afterwards = CommitLoad.of(candidates, Math.max(start, lastFailureAt), end);
            // A single connection cannot have moved in part. The load of another application shows no move.
            boolean moved = resident.commits.isEmpty()
                    ? lost.steadySessions().size() <= 1 || !lacksLoad(afterwards)
                    : !named.stream().allMatch(OriginRequest::login) && !lacksLoad(afterwards);
            if (moved) {
                movedAt = Math.min(movedAt, afterwards.commits.get(0).sentAt());
            }
        }
        return Math.min(movedAt, returnedAt);
    }

    /**
     * Returns true if each failure causes a login elsewhere, as with a URL that lists several hosts. Other clients of the same name can log
     * in just as often, so the times or the number of the logins must show the cause.
     */
    private boolean triesAnotherEndpoint() {
        NavigableSet<Long> logins = loginTimes(0, NEVER).boxed().collect(toCollection(TreeSet::new));
        return failures.stream()
                        .allMatch(each -> !logins.subSet(each.sentAt(), each.endedAt() + STALL_NANOS)
                                .isEmpty())
                && (followAtOnce(logins) || riseByTheFailures());
    }

    /**
     * Returns true if logins follow the failures significantly sooner than by chance. An unrelated failure falls anywhere between two
     * logins, so the negative logarithm of the remaining share of that interval has the mean 1 and the variance 1.
     */
    private boolean followAtOnce(NavigableSet<Long> logins) {
        Map<Long, Long> firstFailureBefore = new TreeMap<>();
        for (OriginRequest each : failures) {
            Long next = logins.ceiling(each.endedAt());
            if (next != null) {
                firstFailureBefore.merge(next, each.endedAt(), Math::min);
            }
        }
        double surprise = 0;
        for (Map.Entry<Long, Long> each : firstFailureBefore.entrySet()) {
            long login = each.getKey();
            double interval = login - Objects.requireNonNullElse(logins.lower(login), 0L);
            surprise += Math.log(Math.max(1, interval / Math.max(CONNECT_NANOS, login - each.getValue())));
        }
        int count = firstFailureBefore.size();
        return surprise > count + 1 + SKEWED_DEVIATIONS * Math.sqrt(count) && loginsDuringFailures() >= failures.size();
    }

    /** Returns true if the logins exceed their usual number significantly, and by about the number of failures. */
    private boolean riseByTheFailures() {
        long[] earlier = loginTimes(faultAt - BASELINE_NANOS, faultAt).toArray();
        double periods = earlier.length == 0 ? 0 : (failuresEnd() - firstFailureAt) / (double) (faultAt - earlier[0]);
        double usual = earlier.length * periods;
        double noise = DEVIATIONS * Math.sqrt(usual * (1 + periods));
        double added = loginsDuringFailures() - usual;
        return failures.size() > 2 * noise && Math.abs(added - failures.size()) <= noise;
    }

    private long loginsDuringFailures() {
        return loginTimes(firstFailureAt, failuresEnd()).count();
    }

    /** Returns the time by which a login has followed the last failure. */
    private long failuresEnd() {
        return failures.getLast().endedAt() + STALL_NANOS;
    }

    private LongStream loginTimes(long from, long to) {
        return named.stream()
                .filter(OriginRequest::login)
                .mapToLong(OriginRequest::sentAt)
                .filter(at -> at >= from && at < to);
    }

    /** Returns true if the client no longer tried the endpoint at a time. */
    private boolean hasStopped(long atNanos) {
        long longestPause = 0;
        long idleSince = firstFailureAt;
        for (OriginRequest each : failures) {
            longestPause = Math.max(longestPause, each.sentAt() - idleSince);
            idleSince = Math.max(idleSince, each.endedAt());
        }
        return atNanos - idleSince > Math.max(STALL_NANOS, QUIET_PAUSES * longestPause);
    }

    /**
     * Returns the time at which the other endpoints had gained a busy connection for each lost one. Beside other clients the numbers must
     * be equal, because a pool also grows when commits become slower.
     */
    private long byConnections(List<OriginRequest> candidates, CommitLoad later) {
        int lostSessions = lost.steadySessions().size();
        int needed = lostSessions + resident.steadySessions().size();
        Set<Integer> steady = later.steadySessions();
        if (lostSessions == 0 || steady.size() < needed || (steady.size() > needed && !resident.commits.isEmpty())) {
            return NEVER;
        }
        return candidates.stream()
                .filter(each -> steady.remove(each.origin().session()))
                .skip(needed - 1)
                .findFirst()
                .orElseThrow()
                .sentAt();
    }

    /** Returns the time from which the other endpoints committed the lost load in addition to their own. */
    private long byRate(List<OriginRequest> candidates, CommitLoad later) {
        double pace = pace(later);
        double ownPerNano = resident.perNano() * Math.max(1, pace);
        double own = ownPerNano * later.nanos();
        double noise = DEVIATIONS * Math.sqrt(own * (1 + later.nanos() / resident.nanos()));
        boolean moved = resident.commits.isEmpty()
                ? !lost.commits.isEmpty() && !lacksLoad(later)
                : later.commits.size() >= Math.max(expected(later), own + noise);
        if (!moved) {
            return NEVER;
        }
        // The change point is where the commits have fallen furthest behind a rate between the old one and the new one.
        double movedPerNano = Math.min(later.perNano(), expected(later) / later.nanos());
        double between = (ownPerNano + 2 * Math.max(ownPerNano, movedPerNano)) / 3;
        long changedAt = NEVER;
        double leastLead = Double.POSITIVE_INFINITY;
        for (int i = 0; i < candidates.size(); i++) {
            long at = candidates.get(i).sentAt();
            double lead = i - between * (at - firstFailureAt);
            if (lead < leastLead) {
                leastLead = lead;
                changedAt = at;
            }
        }
        return changedAt;
    }

    /** Returns true if the other endpoints committed significantly less than they would after a move. */
    private boolean lacksLoad(CommitLoad later) {
        double expected = expected(later);
        return later.commits.size() < expected - DEVIATIONS * Math.sqrt(expected);
    }

    /** Returns the fewest commits that the other endpoints would have after a move. The failing endpoint may still serve a part. */
    private double expected(CommitLoad later) {
        double unserved =
                lost.perNano() - CommitLoad.of(local, later.from, later.to).perNano();
        return pace(later) * (resident.perNano() + MOVED_SHARE * Math.max(0, unserved)) * later.nanos();
    }

    /** Returns the factor by which the new commit latency changes the rate of clients that wait for each answer. */
    private double pace(CommitLoad later) {
        int commits = lost.commits.size() + resident.commits.size();
        if (commits == 0 || later.commits.isEmpty()) {
            return 1;
        }
        double latency = (lost.busyNanos() + resident.busyNanos()) / commits;
        int sessions = lost.steadySessions().size() + resident.steadySessions().size();
        double cycle = Math.max(latency, Math.max(1, sessions) / (lost.perNano() + resident.perNano()));
        return cycle / Math.max(1, cycle - latency + later.busyNanos() / later.commits.size());
    }
}
