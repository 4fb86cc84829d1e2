package dsqlsim.answers;

import static dsqlsim.answers.UserSystem.FAULT_AT;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.answers.LoggedRun.LoggedRequest;
import dsqlsim.ledger.Settings;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.workload.PoolPolicy;
import dsqlsim.workload.PoolRepair.ConnectBackoff;
import dsqlsim.workload.RetrySpec;
import dsqlsim.workload.WorkloadSpec;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A partition of the clients ends within their timeouts and their longest backoff after its repair, unless traffic was switched. */
@Tag("slow")
class ClientPartitionEndsTest implements AnswerProperty {
    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(6));
    }

    @Override
    public void check(UserSystem system) throws Exception {
        int seconds = system.choices.between(1, 30);
        String regions = system.twoRegions ? UserSystem.HOME + ", " + UserSystem.OTHER : UserSystem.HOME;
        String text = system.withoutFaults()
                + "faults: [{at: %ds, for: %ds, partition: {isolate: [%s], clients: only%s}}]\n"
                        .formatted(
                                FAULT_AT,
                                seconds,
                                regions,
                                system.choices.any("", "", ", direction: inbound", ", direction: outbound"));
        Scenario scenario = ScenarioReader.read("generated.yaml", text, List.of());
        LoggedRun run = LoggedRun.withSpareConnections(text, "duration=150s");
        if (run.result.events().stream().anyMatch(each -> each.type().equals(EventTypes.TRAFFIC_SWITCH_STARTED))) {
            return;
        }
        for (int i = 0; i < scenario.workloads().size(); i++) {
            int workload = i;
            double endsAt = FAULT_AT + seconds + boundNanos(scenario.workloads().get(i), scenario.settings()) / 1e9;
            List<LoggedRequest> requests = run.requests().stream()
                    .filter(each -> each.workload() == workload && each.start() < run.duration - 10)
                    .toList();
            double nextStart = requests.stream()
                    .filter(each -> each.end() > endsAt)
                    .mapToDouble(each -> Math.max(endsAt, each.start()))
                    .min()
                    .orElseThrow();
            assertThat(requests.stream()
                            .anyMatch(each ->
                                    each.succeeded() && each.end() > FAULT_AT + seconds && each.end() < nextStart + 1))
                    .as("workload %d is served by %.1f s in %s", workload, nextStart + 1, text)
                    .isTrue();
            assertThat(requests.stream()
                            .filter(each -> each.start() > endsAt && !each.succeeded() && !each.conflict())
                            .limit(3))
                    .as("failures after %.1f s in %s", endsAt, text)
                    .isEmpty();
        }
    }

    private static long boundNanos(WorkloadSpec clients, Settings settings) {
        PoolPolicy pool = clients.connections().policy();
        long deadAfter = pool.deadAfterNanos() == PoolPolicy.NETWORK
                ? settings.nanos("network.connection-timeout")
                : pool.deadAfterNanos();
        // TCP's backoff is no longer than the partition, which lasts at most 30 s.
        long attempt = Math.min(
                Math.min(clients.timeoutNanos(), clients.deadlineNanos()), Math.min(deadAfter, 30_000_000_000L));
        long connect = Math.min(clients.timeoutNanos(), clients.connections().connectTimeoutNanos());
        long validation =
                pool.validationNanos() == WorkloadSpec.NONE ? 0 : Math.min(pool.validationNanos(), 30_000_000_000L);
        long refillBackoff = pool.repair().backoff() == ConnectBackoff.NONE ? 0 : 5_000_000_000L;
        long retryBackoff = clients.retry().backoff() instanceof RetrySpec.Delay delay
                ? delay.delay().median()
                : ((RetrySpec.ExponentialBackoff) clients.retry().backoff()).capNanos();
        return attempt + connect + validation + Math.max(refillBackoff, retryBackoff);
    }
}
