package dsqlsim.compare;

import static dsqlsim.yaml.internal.YamlScalar.number;

import dsqlsim.kernel.Distribution;
import dsqlsim.scenario.Scenario;
import dsqlsim.workload.PoolPolicy;
import dsqlsim.workload.RetrySpec;
import dsqlsim.workload.RetrySpec.ExponentialBackoff;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.ConnectionsSpec;
import dsqlsim.yaml.internal.YamlMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The client of the scenario that {@code decide} runs: its keys in the scenario's text, and the note that names it in a comparison. */
final class DecisionClient {
    private DecisionClient() {}

    /** The keys of a client with the defaults of some libraries, or of the default client if there are none. */
    static YamlMap keys(List<String> libraries, long timeoutNanos, long pool) {
        YamlMap keys = new YamlMap();
        if (libraries.isEmpty()) {
            keys.map("retry")
                    .flow()
                    .put("attempts", 8)
                    .put("base", "50ms")
                    .put("cap", "4s")
                    .put("jitter", "full");
        } else {
            keys.put("client", libraries);
        }
        return keys.put("timeout", time(timeoutNanos))
                .put("connections", new YamlMap().flow().put("pool", pool));
    }

    /** The keys of a workload that names its libraries, with its own changes to them. {@code pool} applies unless it changes the size. */
    static YamlMap keys(WorkloadSpec own, long pool) {
        YamlMap connections =
                changes(connections(own.connections()), connections(own.client().connections()));
        if (!connections.has("pool")) {
            connections.put("pool", pool);
        }
        YamlMap retry = changes(retry(own.retry()), retry(own.client().retry()));
        YamlMap keys = new YamlMap().put("client", own.client().libraries());
        if (!retry.isEmpty()) {
            keys.put("retry", own.retry().attempts() == 1 ? "none" : retry);
        }
        return keys.put("timeout", own.timeoutNanos() == WorkloadSpec.NONE ? null : time(own.timeoutNanos()))
                .put("deadline", own.deadlineNanos() == WorkloadSpec.NONE ? null : time(own.deadlineNanos()))
                .put("connections", connections);
    }

    /** One note for each distinct client. Outside {@code decide}, the default client gets none. */
    static List<String> notes(Scenario scenario) {
        boolean decision = scenario.source().path().equals(DecisionFile.PATH);
        List<String> notes = new ArrayList<>();
        for (WorkloadSpec each : scenario.workloads()) {
            List<String> libraries = each.client().libraries();
            String timeout = each.timeoutNanos() == WorkloadSpec.NONE
                    ? "no timeout"
                    : "a timeout of " + time(each.timeoutNanos());
            String limits = timeout + " and a pool of " + each.connections().pool();
            if (!libraries.isEmpty()) {
                notes.add("the results assume the client " + String.join(" + ", libraries) + ", with " + limits);
            } else if (decision) {
                notes.add("the results assume a client that retries every error and replaces bad connections promptly,"
                        + " with " + limits + ". Most libraries do less; name yours with --client-libraries");
            }
        }
        return notes;
    }

    private static YamlMap retry(RetrySpec spec) {
        YamlMap keys = new YamlMap();
        keys.put("attempts", String.valueOf(spec.attempts()));
        if (spec.backoff() instanceof ExponentialBackoff law) {
            keys.put("base", time(law.baseNanos()));
            keys.put("cap", time(law.capNanos()));
            keys.put("jitter", law.jitter().name().toLowerCase(Locale.ROOT));
            if (law.jitter() == RetrySpec.Jitter.ADDITIVE) {
                keys.put("jitter-share", percent(law.jitterShare()));
            }
        } else {
            keys.put("delay", ((RetrySpec.Delay) spec.backoff()).delay());
        }
        keys.put("unknown", spec.retryUnknown() ? "retry" : "stop");
        keys.put("errors", spec.conflictsOnly() ? "conflicts" : "all");
        if (spec.bucket() != null) {
            double refill = spec.bucket().refillPerSecond();
            keys.map("token-bucket")
                    .put("capacity", spec.bucket().capacity())
                    .put("refill", refill > 0 ? number(refill) + "/s" : null)
                    .put("refill-per-success", spec.bucket().refillPerSuccess());
        }
        return keys;
    }

    private static YamlMap connections(ConnectionsSpec spec) {
        PoolPolicy policy = spec.policy();
        YamlMap keys = new YamlMap();
        keys.put("pool", String.valueOf(spec.pool()));
        keys.put("max-age", time(spec.maxAgeNanos()));
        keys.put("max-age-jitter", percent(spec.maxAgeJitter()));
        keys.put("connect-timeout", time(spec.connectTimeoutNanos()));
        keys.put("wait", time(spec.waitNanos()));
        keys.put("fill", policy.keptFull() ? "full" : "on-demand");
        if (!policy.assumesReconnect()) {
            keys.put("on-read-only", policy.keepsReadOnly() ? "keep" : "reconnect");
        }
        keys.put(
                "dead-after",
                policy.deadAfterNanos() == PoolPolicy.NETWORK ? "network" : time(policy.deadAfterNanos()));
        keys.put("validation-timeout", time(policy.validationNanos()));
        keys.put("idle-timeout", time(policy.idleNanos()));
        keys.put("reuse", policy.lifo() ? "lifo" : "fifo");
        return keys;
    }

    private static YamlMap changes(YamlMap own, YamlMap defaults) {
        for (String key : own.keys()) {
            if (defaults.has(key)
                    && own.get(key).toString().equals(defaults.get(key).toString())) {
                own.remove(key);
            }
        }
        return own.flow();
    }

    private static String time(long nanos) {
        return nanos == WorkloadSpec.NONE
                ? "never"
                : Distribution.constant(nanos).toString();
    }

    private static String percent(double share) {
        return number(100 * share) + "%";
    }
}
