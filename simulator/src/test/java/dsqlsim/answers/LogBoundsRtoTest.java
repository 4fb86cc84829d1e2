package dsqlsim.answers;

import static dsqlsim.answers.UserSystem.FAULT_AT;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.answers.LoggedRun.LoggedRequest;
import dsqlsim.report.FaultResult;
import dsqlsim.report.PassStatus;
import dsqlsim.testing.Campaign;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Outcome;
import dsqlsim.workload.ArrivalsSpec;
import java.util.ArrayList;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The transaction log bounds the RTO from both sides, under the default rules. */
@Tag("slow")
class LogBoundsRtoTest implements AnswerProperty {
    /** The latency margin of 1 s, and the usual latency of the slowest generated transaction. */
    private static final double MARGIN = 1.5;

    /** Latency that is stable for this long is slow service, and no outage. */
    private static final double STEADY_SECONDS = 10;

    private static final List<String> SLOWING_FAULTS = List.of("slow", "impair", "disk");

    @Test
    void twoEqualPausesAreNoSteadySlowness() throws Exception {
        LoggedRun run = new LoggedRun("""
                dsqlsim: 1
                duration: 60s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload: [{name: app, clients: {count: 3, think: 500ms}, transactions: {writes: 1}}]
                faults: [{at: 20s, for: 8s, every: 8200ms, count: 2, pause: {role: storage}}]
                """);
        assertThat(longestStop(run)).isGreaterThan(6);
    }

    @Test
    @Tag("campaign")
    void holds() throws Exception {
        checkAll(UserSystem.sequence(Campaign.size(24, 1000, 10_000)));
    }

    @Override
    public void check(UserSystem system) throws Exception {
        int objective = system.choices.between(2, 20);
        LoggedRun run = new LoggedRun(system.withFault() + UserSystem.objectives("rto: " + objective + "s"));
        List<FaultResult> faults = run.result.faults();
        boolean repeats = system.choices.get("length").equals("repeating")
                || system.choices.get("fault").equals("random");
        boolean known = faults.stream().allMatch(each -> each.rtoUnknown() == null);
        double reported =
                faults.stream().mapToDouble(each -> LoggedRun.rto(each.rto())).sum();

        for (int series = 0; series < 2 * run.result.workloads().size(); series++) {
            List<Double> stops = stops(run, series);
            // Clients that run in step through slow but steady service wait together, again and again. Only the longest
            // wait must count.
            boolean steady = SLOWING_FAULTS.contains(system.choices.get("fault"));
            double least = stops.stream()
                    .mapToDouble(each -> each - MARGIN)
                    .reduce(0, repeats || steady ? Math::max : Double::sum);
            if (known) {
                assertThat(reported).as("RTO beside stops of %s", stops).isGreaterThanOrEqualTo(least);
            }
            if (least > objective) {
                assertThat(PassStatus.of(run.result)).as("stops of %s", stops).isNotEqualTo(PassStatus.PASS);
            }
        }

        double most = mostDowntime(run);
        for (FaultResult each : faults) {
            assertThat(LoggedRun.rto(each.rto())).as("RTO").isLessThanOrEqualTo(most);
        }
    }

    /** Returns the downtime that the log allows at most; infinite unless it shows that service is back. */
    static double mostDowntime(LoggedRun run) {
        double back = back(run);
        // New connections that keep failing are an outage too.
        boolean connects = run.badConnectionsAfter(back - MARGIN) < 4;
        boolean intact = run.result.faults().stream().allMatch(each -> each.mistake() == null);
        return connects && intact && back < run.duration - 25 ? back - FAULT_AT + MARGIN : Double.POSITIVE_INFINITY;
    }

    /** Returns the downtime that the longest stop of any series proves. */
    static double longestStop(LoggedRun run) {
        return IntStream.range(0, 2 * run.result.workloads().size())
                .boxed()
                .flatMap(series -> stops(run, series).stream())
                .mapToDouble(each -> each - MARGIN)
                .reduce(0, Math::max);
    }

    /** Returns the lengths of the times after the fault in which requests waited or failed, and none succeeded. A lost conflict is an answer. */
    private static List<Double> stops(LoggedRun run, int series) {
        List<LoggedRequest> requests = run.requests(series / 2, series % 2 == 0);
        List<LoggedRequest> others = run.requests(series / 2, series % 2 != 0);
        List<Double> successes = new ArrayList<>(List.of(run.duration));
        requests.stream()
                .filter(each -> each.succeeded() && each.end() > FAULT_AT)
                .forEach(each -> successes.add(each.end()));
        Collections.sort(successes);
        List<Double> stops = new ArrayList<>();
        double previous = FAULT_AT;
        for (double next : successes) {
            double from = next;
            double to = previous;
            for (LoggedRequest each : next - previous > 2 * MARGIN ? requests : List.<LoggedRequest>of()) {
                if (each.start() < next && each.end() > previous && !each.isPrompt() && !each.conflict()) {
                    from = Math.min(from, Math.max(previous, each.start()));
                    to = Math.max(to, Math.min(next, each.end()));
                }
            }
            if (to - from > 2 * MARGIN
                    && !isUsualQueue(requests, others, from, to)
                    && !isSteadySlowness(run, requests, from, to)) {
                stops.add(Math.round(10 * (to - from)) / 10.0);
            }
            previous = next;
        }
        return stops;
    }

    /**
     * Returns true if requests only waited behind the workload's other operation. That operation succeeded in every second, and each
     * waiting request succeeded within the latency margin of the slowest one before the fault.
     */
    private static boolean isUsualQueue(
            List<LoggedRequest> requests, List<LoggedRequest> others, double from, double to) {
        double usual = requests.stream()
                .filter(each -> each.succeeded() && each.end() < FAULT_AT)
                .mapToDouble(each -> each.end() - each.start())
                .reduce(0, Math::max);
        double movedUntil = others.stream()
                .filter(each -> each.succeeded() && each.end() > from)
                .mapToDouble(LoggedRequest::end)
                .sorted()
                .reduce(from, (last, next) -> next - last <= 1 ? next : last);
        return to - movedUntil <= 1
                && requests.stream()
                        .filter(each -> each.start() < to && each.end() > from)
                        .allMatch(each -> each.succeeded() && each.end() - each.start() <= usual + 1);
    }

    /**
     * Returns true if a fault slows service, and a wait is part of that steady slowness. All requests of some 10 s around it succeeded at
     * their first attempt, without a backlog. Their latencies were below 30 s, and within a quarter of the longest one.
     */
    private static boolean isSteadySlowness(LoggedRun run, List<LoggedRequest> requests, double from, double to) {
        if (run.scenario.faults().stream().noneMatch(each -> SLOWING_FAULTS.contains(each.kind()))) {
            return false;
        }
        for (double start = Math.min(from, to - STEADY_SECONDS); start <= from; start += 0.5) {
            double begin = start;
            double end = Math.max(to, start + STEADY_SECONDS);
            List<LoggedRequest> near = requests.stream()
                    .filter(each -> each.start() < end && each.end() > begin)
                    .toList();
            DoubleSummaryStatistics latency =
                    near.stream().mapToDouble(each -> each.end() - each.start()).summaryStatistics();
            boolean stable = latency.getMax() < 30 && latency.getMin() > 0.75 * latency.getMax();
            // Requests that wait for one stop also have equal latencies, but none starts after another has ended.
            boolean repeated =
                    near.stream().anyMatch(each -> each.start() > near.get(0).end());
            if (stable
                    && repeated
                    && near.stream().allMatch(LoggedRequest::succeeded)
                    && run.attempts.stream()
                            .filter(each -> each.endedAt / 1e9 > begin && each.startedAt / 1e9 < end)
                            .filter(each -> each.plan.workload == near.get(0).workload())
                            .allMatch(each -> each.outcome == Outcome.COMMITTED && !isBacklog(run, each))) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if a request of an open loop spent over two thirds of its time waiting for a connection. */
    private static boolean isBacklog(LoggedRun run, Attempt attempt) {
        return !(run.scenario.workloads().get(attempt.plan.workload).arrivals() instanceof ArrivalsSpec.Closed)
                && 3 * (attempt.beganAt - attempt.offeredAt) > 2 * (attempt.endedAt - attempt.offeredAt);
    }

    /** Returns the time by which each workload has shown that it serves every read and write again. */
    private static double back(LoggedRun run) {
        double lastProblem = run.requests().stream()
                .filter(each -> !each.isPrompt() && each.start() < run.duration - MARGIN)
                .mapToDouble(LoggedRequest::end)
                .reduce(FAULT_AT, Math::max);
        double back = lastProblem;
        for (int series = 0; series < 2 * run.result.workloads().size(); series++) {
            back = run.requests(series / 2, series % 2 == 0).stream()
                    .filter(each -> each.start() > lastProblem)
                    .limit(1)
                    .mapToDouble(LoggedRequest::end)
                    .reduce(back, Math::max);
        }
        return back;
    }
}
