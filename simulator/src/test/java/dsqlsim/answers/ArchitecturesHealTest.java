package dsqlsim.answers;

import static dsqlsim.answers.UserSystem.FAULT_AT;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import dsqlsim.answers.LoggedRun.LoggedRequest;
import dsqlsim.ledger.Settings;
import dsqlsim.random.DistributionParser;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.txn.Outcome;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * After the last repair, every architecture serves its clients within the sum of its timers. The clients have a timeout, and replace a
 * read-only connection. There are two exceptions: a lost disk, and a fault or step that needs an operator, such as a bad write or a change
 * of the primary region.
 */
@Tag("slow")
class ArchitecturesHealTest implements AnswerProperty {
    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(3));
    }

    @Override
    public void check(UserSystem system) throws Exception {
        StringBuilder text = new StringBuilder(system.withoutFaults() + "faults:\n");
        int repairedAt = 0;
        for (int i = system.choices.between(1, 3); i > 0; i--) {
            int at = FAULT_AT + system.choices.between(-10, 10);
            int seconds = system.choices.between(2, 45);
            text.append(system.faults().repaired("fault-" + i, at, seconds));
            repairedAt = Math.max(repairedAt, at + seconds);
        }
        int healedAt = repairedAt + boundSeconds(system);
        String[] overrides = {
            "duration=" + (healedAt + 25) + "s",
            "workload.app.timeout=2s",
            "workload.app.connections.wait=2s",
            "workload.app.connections.on-read-only=reconnect"
        };
        LoggedRun run = LoggedRun.withSpareConnections(text.toString(), overrides);
        // A pool that is divided among zones can be too small even without a fault.
        if (lacksConnections(run, healedAt)
                && lacksConnections(LoggedRun.withSpareConnections(system.withoutFaults(), overrides), FAULT_AT)) {
            int pool = run.scenario.workloads().get(0).connections().pool();
            run = new LoggedRun(
                    text.toString(), ObjectArrays.concat(overrides, "workload.app.connections.pool=" + 3 * pool));
        }

        List<LoggedRequest> later = run.requests().stream()
                .filter(each -> each.start() > healedAt && each.start() < healedAt + 20)
                .toList();
        assertThat(later).as("%s", text).anyMatch(each -> each.workload() == 0);
        assertThat(later.stream()
                        .filter(each -> !each.succeeded() && !each.conflict())
                        .count())
                .as("failures of %d requests after %d s in %s", later.size(), healedAt, text)
                .isZero();
    }

    private static boolean lacksConnections(LoggedRun run, int fromSeconds) {
        return run.attempts.stream()
                .anyMatch(each -> each.outcome == Outcome.FAILED_CONNECTION
                        && each.beganAt < 0
                        && each.startedAt > fromSeconds * 1e9);
    }

    /** The time to replace a broken connection, to recover the database, and to move the traffic back. */
    private static int boundSeconds(UserSystem system) throws Exception {
        Settings settings = ScenarioReader.read("generated.yaml", system.withoutFaults(), List.of())
                .settings();
        double database = switch (system.architecture) {
            case "aurora-multi-az", "aurora-global" ->
                seconds(
                        settings,
                        "aurora.",
                        "failover-detect",
                        "restart-time",
                        "promotion-time",
                        "dns-update",
                        "dns-ttl");
            case "self-managed" ->
                seconds(
                        settings,
                        "self-managed.",
                        "restart-time",
                        "failover-after",
                        "loop-wait",
                        "promote-time",
                        "repoint");
            case "active-active-lww" -> seconds(settings, "active-active-lww.", "takeover-timeout", "give-up");
            default -> seconds(settings, "", "health.window", "health.sustain", "membership.stable-time");
        };
        boolean checksHealth = system.choices.get("routing").equals("dns")
                || system.choices.get("application").equals("standby");
        double traffic = settings.number("route53.failure-threshold") * seconds(settings, "route53.", "interval")
                + seconds(settings, "", "route53.propagation", "routing.dns-ttl");
        return (int) Math.ceil(
                seconds(settings, "network.", "connection-timeout") + database + (checksHealth ? traffic : 0));
    }

    private static double seconds(Settings settings, String prefix, String... timers) {
        return Stream.of(timers)
                .mapToDouble(each ->
                        DistributionParser.parse(settings.text(prefix + each)).quantile(0.999) / 1e9)
                .sum();
    }
}
