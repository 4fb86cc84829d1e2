package dsqlsim.answers;

import static dsqlsim.answers.MetricAnswer.between;
import static dsqlsim.answers.MetricAnswer.count;
import static dsqlsim.answers.MetricAnswer.ifPresent;
import static dsqlsim.answers.MetricAnswer.ratio;
import static dsqlsim.answers.MetricLog.OPEN;
import static dsqlsim.answers.MetricLog.SECOND;

import dsqlsim.answers.MetricAnswer.Certainty;
import dsqlsim.answers.MetricLog.Call;
import dsqlsim.answers.MetricLog.Request;
import dsqlsim.answers.MetricLog.Span;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Operation;
import dsqlsim.txn.Outcome;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.Keyspace;
import dsqlsim.workload.WorkloadSpec;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Recomputes or bounds the metrics of requests from a {@link MetricLog}. */
final class ClientOracles {
    static final List<String> STATISTICS = List.of("p50", "p90", "p99", "p99.9", "mean", "max");

    private ClientOracles() {}

    static void addTo(Map<String, Function<MetricQuery, MetricAnswer>> all) {
        all.put("availability", ClientOracles::availability);
        all.put("availability-time", ClientOracles::availabilityByTime);
        all.put("throughput", ClientOracles::throughput);
        all.put(
                "gave-up",
                of -> withHanging(of, count(of.counted().filter(each -> each.end != OPEN && !each.succeeded))));
        all.put(
                "retry-amplification",
                of -> ratio(of.attempts().count(), of.started().count()));
        all.put(
                "abort-rate",
                of -> ratio(
                        outcomes(of, "ABORTED.*").count(),
                        outcomes(of, "ABORTED.*|COMMITTED").count()));
        all.put("aborted.occ", of -> count(outcomes(of, "ABORTED_OCC.*")));
        all.put("aborted.deadlock", of -> count(outcomes(of, "ABORTED_DEADLOCK")));
        all.put("unknown", of -> withHanging(of, count(outcomes(of, "UNKNOWN"))));
        all.put("aborts-on", ClientOracles::abortsOn);
        all.put(
                "abandoned",
                of -> count(of.log().facts("abandoned").stream()
                        .filter(each -> of.has(each.at())
                                && of.covers(of.log().scenario.workloads().get(each.place())))));
        all.put("duplicates", ClientOracles::duplicates);
        all.put("rto", of -> downtime(of, false));
        all.put("endpoint-rto", of -> downtime(of, true));
        for (String statistic : STATISTICS) {
            for (Operation operation : Operation.values()) {
                all.put("latency." + operation.label() + "." + statistic, of -> latency(of, operation, statistic));
            }
        }
    }

    /** Each request that hangs at the end, or is past its deadline, can still add one to a count of failures. */
    private static MetricAnswer withHanging(MetricQuery of, MetricAnswer count) {
        long hanging = of.sent()
                .filter(each -> each.end == OPEN && of.hasOpen(each, each.start))
                .filter(each -> of.hangs(each)
                        || of.log().end - each.start
                                >= of.log().workload(each.plan).deadlineNanos())
                .count();
        return hanging == 0
                ? count
                : new MetricAnswer(
                        count.low(), count.high(), count.proven(), count.possible() + hanging, Certainty.UNDECIDED);
    }

    private static Stream<Attempt> outcomes(MetricQuery of, String pattern) {
        List<Outcome> chosen = Stream.of(Outcome.values())
                .filter(each -> each.name().matches(pattern))
                .toList();
        return of.attempts().filter(each -> each.endedAt >= 0 && chosen.contains(each.outcome));
    }

    private static MetricAnswer abortsOn(MetricQuery of) {
        Keyspace rows = Keyspace.of(of.log().scenario.workloads());
        return count(outcomes(new MetricQuery(of.log(), of.phase(), List.of(), 1), "ABORTED_(OCC_DATA|DEADLOCK)")
                .filter(each -> !each.abortInjected && each.conflictAccess >= 0)
                .filter(each -> rows.label(each.plan.rows[each.plan.index(each.conflictAccess)])
                        .startsWith(of.arguments().get(0))));
    }

    private static MetricAnswer availability(MetricQuery of) {
        double good = 0;
        double bad = 0;
        double undecided = (double) of.sent()
                .filter(each ->
                        each.start < of.log().scenario.warmupNanos() && of.hangs(each) && of.hasOpen(each, each.start))
                .count();
        for (Request each : of.counted().toList()) {
            long deadline = of.log().workload(each.plan).deadlineNanos();
            if (each.succeeded && each.end - each.start <= deadline) {
                good++;
            } else if (each.end != OPEN
                    || of.log().end - each.start >= deadline
                    || (deadline == OPEN && of.isLate(each))) {
                bad++;
            } else if (of.hangs(each)) {
                undecided++;
            }
        }
        double value = good / (good + bad);
        double all = good + bad + undecided;
        return undecided == 0
                ? between(value, value)
                : new MetricAnswer(value, value, good / all, (good + undecided) / all, Certainty.UNDECIDED);
    }

    /** The empty start can raise a rate up to the arrivals and the capacity. A prompt open loop gets almost all its arrivals. */
    private static MetricAnswer throughput(MetricQuery of) {
        boolean endsEarly = !of.has(of.log().end);
        double[] sums = new double[2];
        boolean observed = false;
        for (int workload : of.sent().map(each -> each.plan.workload).distinct().toList()) {
            List<Request> own =
                    of.sent().filter(each -> each.plan.workload == workload).toList();
            long ended = own.stream()
                    .filter(each -> each.succeeded && of.has(each.end))
                    .count();
            long most = Math.max(
                    ended, own.stream().filter(each -> of.has(each.start)).count());
            long delay = own.stream()
                    .filter(each -> each.succeeded && each.end < of.log().faults.first())
                    .mapToLong(each -> each.end - each.start - each.work)
                    .reduce(0, Math::max);
            long longest = own.stream().mapToLong(each -> each.work).max().orElseThrow() + delay;
            boolean startsEmpty = endsEarly && ended > 0 && of.spans().get(0).from() < longest;
            WorkloadSpec spec = of.log().scenario.workloads().get(workload);
            // A standby application has a second pool.
            double connections = spec.arrivals() instanceof ArrivalsSpec.Closed closed
                            && of.log().scenario.faults().stream()
                                    .noneMatch(each -> each.kind().equals("load"))
                    ? closed.count()
                    : spec.connections().pool() * (spec.hosted() ? 2.0 : 1);
            double capacity = connections
                    * 1e9
                    / own.stream().mapToLong(each -> each.work).average().orElseThrow();
            double counted = ended / of.seconds();
            double corrected = startsEmpty ? Math.max(counted, Math.min(most / of.seconds(), capacity)) : counted;
            boolean prompt = of.phase().equals("before")
                    && ended > 10
                    && spec.arrivals() instanceof ArrivalsSpec.OpenLoop
                    && delay < SECOND / 5
                    && own.stream()
                            .allMatch(each -> each.work == own.get(0).work
                                    && (each.start + each.work + delay
                                                    > of.log().faults.first()
                                            || (each.succeeded
                                                    && each.end
                                                            < of.log().faults.first())))
                    && of.spans().get(0).from() < own.get(0).work;
            sums[0] += prompt ? Math.max(counted, 0.8 * corrected) : counted;
            sums[1] += corrected;
            observed |= !endsEarly || of.secondsIn(new Span(longest, OPEN)) > 0;
        }
        return observed ? between(sums[0], sums[1]) : ifPresent(sums[0], sums[1]);
    }

    private static MetricAnswer latency(MetricQuery of, Operation operation, String statistic) {
        List<Long> finished = new ArrayList<>();
        List<Long> open = new ArrayList<>();
        long end = of.log().end;
        boolean hangs = false;
        if (operation == Operation.TRANSACTION) {
            of.counted().filter(each -> each.succeeded).forEach(each -> finished.add(each.end - each.start));
            for (Request each : of.sent()
                    .filter(each -> each.end == OPEN && of.hasOpen(each, each.start))
                    .toList()) {
                open.add(end - each.start);
                hangs |= of.hangs(each);
            }
        }
        for (Call each : of.log().calls) {
            boolean matches = each.operation() == operation
                    || (operation == Operation.STATEMENT && each.operation() == Operation.READ);
            if (matches
                    && each.start() <= end
                    && (operation != Operation.COMMIT || each.attempt().plan.claimsRows())
                    && of.covers(each.attempt().plan)) {
                if (each.end() != OPEN
                        && of.has(of.countedAt(of.log().requestOf(each.attempt()), each.start(), each.end()))) {
                    finished.add(each.end() - each.start());
                } else if (each.end() == OPEN && of.hasOpen(of.log().requestOf(each.attempt()), each.start())) {
                    hangs |= of.hangs(of.log().requestOf(each.attempt()));
                    open.add(end - each.start());
                }
            }
        }
        return MetricAnswer.ofDurations(statistic, finished, open, hangs);
    }

    /** An attempt surely took effect if it committed, or if another one read its write. */
    private static MetricAnswer duplicates(MetricQuery of) {
        Set<Long> seen = new HashSet<>();
        of.log()
                .attempts()
                .flatMap(each -> Stream.of(each.read))
                .filter(Objects::nonNull)
                .forEach(each -> seen.add(each.writer));
        return between(
                duplicated(of, each -> seen.contains(each.id)),
                duplicated(of, each -> each.endedAt < 0 || each.outcome == Outcome.UNKNOWN));
    }

    private static double duplicated(MetricQuery of, Predicate<Attempt> applied) {
        return (double) of.started()
                .filter(request -> !request.plan.readOnly()
                        && request.attempts.stream()
                                        .filter(applied.or(each -> each.outcome == Outcome.COMMITTED))
                                        .count()
                                > 1)
                .count();
    }

    /** A stall is downtime. A time without any unserved request near it is none, and neither is the damage of a later first fault. */
    private static MetricAnswer availabilityByTime(MetricQuery of) {
        MetricLog log = of.log();
        List<Span> stalls = new ArrayList<>();
        List<Span> troubles = new ArrayList<>();
        for (List<Request> series : series(of.sent())) {
            stalls.addAll(stalls(of, series));
            for (int i = 0; i < series.size(); i++) {
                Request each = series.get(i);
                long until = Math.min(each.end, of.phase().equals("before") ? log.faults.first() - 1 : log.end);
                boolean failed = !each.served() && each.end <= until;
                boolean slow = until > log.faults.first()
                        ? until - each.start - each.work > SECOND
                        : until - each.start > 10 * SECOND || log.isLate(each, each.start, until, 1);
                if (failed || slow) {
                    long from = i == 0 ? 0 : series.get(i - 1).start;
                    long next = series.stream()
                            .filter(other -> other.start > until && other.served())
                            .mapToLong(other -> other.end)
                            .reduce(log.end, Math::min);
                    // Outages that are less than 10 s apart are joined.
                    troubles.add(new Span(from - SECOND, next + 10 * SECOND));
                }
            }
        }
        double low = 1 - covered(of, troubles) / of.seconds();
        double high = 1 - covered(of, stalls) / of.seconds();
        return of.started().findAny().isPresent() || high < 1 ? between(low, high) : ifPresent(low, high);
    }

    private static List<List<Request>> series(Stream<Request> requests) {
        Map<String, List<Request>> all = new TreeMap<>();
        requests.forEach(
                each -> all.computeIfAbsent(each.plan.workload + " " + each.plan.readOnly(), key -> new ArrayList<>())
                        .add(each));
        return List.copyOf(all.values());
    }

    /**
     * Returns the gaps between successes in which attempts hung or failed for clearly longer than any attempt before. Attempts must have
     * begun in the gap, because one that hangs while others succeed says nothing about later gaps.
     */
    private static List<Span> stalls(MetricQuery of, List<Request> series) {
        MetricLog log = of.log();
        TreeSet<Long> successes = new TreeSet<>(Set.of(log.end));
        series.stream()
                .filter(each -> each.succeeded && each.end > log.faults.first())
                .forEach(each -> successes.add(each.end));
        List<Span> stalls = new ArrayList<>();
        long previous = log.faults.first();
        for (long next : successes) {
            long from = next;
            long to = 0;
            long usual = 0;
            for (Request request : next - previous > 2 * SECOND ? series : List.<Request>of()) {
                if (request.start < log.faults.first() || request.end == previous) {
                    usual = Math.max(usual, Math.min(request.end, previous) - request.start - request.work);
                }
                for (Attempt each : request.attempts) {
                    long ended = each.endedAt < 0 ? log.end : each.endedAt;
                    boolean failed = each.endedAt >= 0 && each.outcome != Outcome.COMMITTED;
                    long due = Math.min(ended, (failed ? each.startedAt : each.beganAt) + request.work);
                    boolean aborted = failed && each.outcome.aborted();
                    if (!aborted
                            && (failed || (each.beganAt >= 0 && ended - due > SECOND))
                            && due > previous - SECOND / 2
                            && due < next
                            && ended > previous) {
                        from = Math.min(from, Math.max(previous, due));
                        to = Math.max(to, Math.min(ended, next));
                    }
                }
            }
            // A prompt success shows service from its start. The client's own work does not delay it.
            long resumed = series.stream()
                    .filter(each -> each.succeeded && each.end == next)
                    .filter(each -> next - promptSince(log, each) <= Math.max(2 * SECOND, each.work + SECOND))
                    .mapToLong(each -> promptSince(log, each))
                    .reduce(to, Math::min);
            if (resumed - from > 2 * SECOND + 3 * usual) {
                stalls.add(new Span(from, resumed));
            }
            previous = next;
        }
        // Steady slowness is service, although it has gaps.
        boolean slow = log.scenario.faults().stream()
                .anyMatch(each -> each.kind().matches("slow|impair|disk|random|load|hot-keys|clock"));
        stalls.removeIf(each -> slow && each.to() - each.from() < 30 * SECOND);
        return stalls;
    }

    /** Returns the end of a request's last wait. Behind a proxy, its first statement can wait instead of BEGIN. */
    private static long promptSince(MetricLog log, Request request) {
        Attempt last = request.attempts.getLast();
        return log.calls.stream()
                .filter(each -> each.attempt() == last && each.end() - each.start() > SECOND)
                .mapToLong(Call::end)
                .reduce(last.beganAt, Math::max);
    }

    private static double covered(MetricQuery of, List<Span> spans) {
        double seconds = 0;
        long reached = 0;
        for (Span each :
                spans.stream().sorted(Comparator.comparingLong(Span::from)).toList()) {
            seconds += of.secondsIn(new Span(Math.max(reached, each.from()), each.to()));
            reached = Math.max(reached, each.to());
        }
        return seconds;
    }

    /** {@link LogBoundsRtoTest} has the tighter bounds of the RTO. An endpoint has no detector of stalls, so it needs late requests. */
    private static MetricAnswer downtime(MetricQuery of, boolean ofEndpoint) {
        MetricLog log = of.log();
        List<Request> own = (ofEndpoint ? log.requests.values().stream() : of.sent())
                .filter(each -> each.plan.readOnly() == of.arguments().contains("read"))
                .toList();
        boolean prompt = own.stream()
                .allMatch(each -> each.attempts.size() == 1
                        && (each.served() || each.end == OPEN)
                        && Math.min(each.end, log.end) - each.start - each.work < SECOND);
        boolean comparable = !ofEndpoint
                || (series(own.stream()).size() == 1
                        && own.stream()
                                .allMatch(each -> each.work < SECOND / 2
                                        && (each.start > log.faults.first() - SECOND || !of.isLate(each))
                                        && each.attempts.stream()
                                                .allMatch(attempt -> attempt.endpoint == of.region())));
        // No fault is charged with failures that also occur without it.
        boolean healthy = own.stream()
                .flatMap(each -> each.attempts.stream())
                .noneMatch(each ->
                        each.endedAt >= 0 && each.endedAt < log.faults.first() && each.outcome != Outcome.COMMITTED);
        boolean alone = of.whole() && healthy && log.faults.size() == 2 && comparable;
        double longest = series(own.stream()).stream()
                .filter(each -> alone)
                .flatMap(each -> stalls(of, each).stream())
                .mapToDouble(each -> (each.to() - each.from()) / 1e9 - 1.5)
                .reduce(0, Math::max);
        boolean moves = ofEndpoint
                && own.stream().flatMap(each -> each.attempts.stream()).anyMatch(each -> each.endpoint != of.region());
        return ifPresent(longest, prompt && !moves ? 0 : log.end / 1e9);
    }
}
