package dsqlsim.answers;

import static dsqlsim.answers.UserSystem.FAULT_AT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dsqlsim.answers.LoggedRun.LoggedRequest;
import dsqlsim.report.FaultResult;
import dsqlsim.report.PassStatus;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The transaction log bounds the RTO from both sides, under the default rules. */
@Tag("slow")
class LogBoundsRtoTest implements AnswerProperty {
    /** The latency margin of 1 s, and the usual latency of the slowest generated transaction. */
    private static final double MARGIN = 1.5;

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
    @Tag("long")
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(24));
    }

    @Override
    public void check(UserSystem system) throws Exception {
        checkedRun(system);
    }

    @CanIgnoreReturnValue
    static LoggedRun checkedRun(UserSystem system) throws Exception {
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
            double least =
                    stops.stream().mapToDouble(each -> each - MARGIN).reduce(0, repeats ? Math::max : Double::sum);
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
        return run;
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
                // A request that later succeeds shows no stop if it began just before the next success.
                boolean waited = each.start() < next - (each.succeeded() ? 1 : 0);
                if (waited && each.end() > previous && !each.isPrompt() && !each.conflict()) {
                    from = Math.min(from, Math.max(previous, each.start()));
                    to = Math.max(to, Math.min(next, each.end()));
                }
            }
            if (to - from > 2 * MARGIN && !isUsualQueue(requests, others, from, to)) {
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
