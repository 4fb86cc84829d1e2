package dsqlsim.answers;

import static dsqlsim.answers.UserSystem.HOME;
import static dsqlsim.answers.UserSystem.OTHER;

import java.util.ArrayList;
import java.util.List;

/** Generates the workloads of a {@link UserSystem}. Their pools are at most about 70 % busy. */
final class UserWorkloads {
    private final FeatureChoices choices;
    private final String architecture;
    private final boolean twoRegions;

    UserWorkloads(FeatureChoices choices, String architecture, boolean twoRegions) {
        this.choices = choices;
        this.architecture = architecture;
        this.twoRegions = twoRegions;
    }

    String text() {
        boolean remote =
                twoRegions && choices.feature("users", "home", "remote").equals("remote");
        String region = remote ? OTHER : HOME;
        String other = remote ? HOME : OTHER;
        String text = "  - {name: app, region: " + region
                + choices.sometimes("zone: " + region + "a", "zone: " + region + "b")
                + ", " + loop() + ", transactions: " + transactions() + ", keys: {table: orders, space: 2000"
                + choices.sometimes(
                        "distribution: zipf, skew: 0.3", "distribution: hotspot, hot-share: 10%, hot-keys: 100")
                + "}"
                + pool() + timeout() + retry() + routing(region, other) + application(other)
                + choices.sometimes("autocommit: true", "begin: with-statement") + "}\n";
        if (choices.feature("workloads", "one", "two").equals("two")) {
            text += "  - {name: jobs, region: " + (twoRegions ? choices.any(HOME, OTHER) : HOME) + ", "
                    + choices.any("arrivals: 2/s", "clients: {count: 2, think: 1s}")
                    + ", transactions: {writes: 1}, keys: {table: orders, space: 2000}, timeout: 2s}\n";
        }
        return text;
    }

    /** A crowd is a closed loop with many more clients than connections. */
    private String loop() {
        return switch (choices.feature("loop", "open", "closed", "crowd")) {
            case "open" -> "arrivals: " + choices.between(3, 9) + "/s";
            case "closed" ->
                "clients: {count: " + choices.between(1, 4) + ", think: "
                        + choices.any("300ms", "1s", "exponential(500ms)") + "}";
            default ->
                "clients: {count: " + choices.between(60, 80) + ", think: " + choices.any("10s", "exponential(10s)")
                        + "}";
        };
    }

    private String transactions() {
        String work = "work: " + (choices.get("loop").equals("crowd") ? "300ms" : choices.any("0ms", "20ms", "200ms"));
        String mix = choices.feature("mix", "reads", "writes", "mixed");
        String read = "reads: 2, " + work;
        String write = choices.any(
                "reads: 1, writes: 1, " + work,
                mix.equals("mixed") ? "inserts: 1, " + work : "writes: 2, " + work,
                "writes: 1, blind: true, " + work,
                "reads: 1, for-update: 1, writes: 1, statements: 2, " + work,
                "let: {id: 'random(1, 2000)'}, steps: [{update: orders(id)}, {insert: audit}, {" + work + "}]");
        return switch (mix) {
            case "reads" -> "{" + read + "}";
            case "writes" -> "{" + write + "}";
            default ->
                "[{name: browse, weight: 2, " + read + "}, {name: order, weight: 2, " + write + "}"
                        + choices.sometimes("{name: refund, weight: 1, writes: 2}") + "]";
        };
    }

    private String pool() {
        String size = choices.get("loop").equals("crowd") ? ", connections: {pool: 4}" : "";
        return switch (choices.feature("pool", "default", "small", "hikaricp")) {
            case "default" -> size;
            case "hikaricp" -> size + ", client: " + choices.any("hikaricp", "[dsql-jdbc, hikaricp]");
            default -> {
                String waits = choices.sometimes("wait: 10s") + choices.sometimes("connect-timeout: 2s");
                String age = choices.sometimes("max-age: 30s, max-age-jitter: 20%", "idle-timeout: 5s", "max-age: 0s");
                String fill = age.endsWith(" 0s") ? "fill: on-demand" : "fill: full";
                yield ", connections: {pool: 5" + waits + age
                        + choices.sometimes(
                                fill,
                                "reuse: lifo",
                                "validation-timeout: 1s",
                                "validation-timeout: tcp",
                                "validation-timeout: 1s, validate-after: 0s")
                        + choices.sometimes(
                                "on-read-only: keep",
                                "dead-after: 20s",
                                "on-broken: fail-once",
                                "connect-backoff: short")
                        + "}";
            }
        };
    }

    private String timeout() {
        return switch (choices.feature("timeout", "none", "attempt", "deadline")) {
            case "none" -> "";
            case "attempt" -> ", timeout: " + choices.any("2s", "2s", "15s");
            default -> ", deadline: 12s" + choices.sometimes("timeout: 3s");
        };
    }

    private String retry() {
        return switch (choices.feature("retry", "default", "none", "custom")) {
            case "default" -> "";
            case "none" -> ", retry: none";
            default ->
                ", retry: {attempts: " + choices.any("2", "6", "30") + ", "
                        + choices.any(
                                "delay: 500ms",
                                "base: 100ms, cap: 4s, jitter: equal",
                                "base: 50ms, cap: 2s, jitter: additive, jitter-share: 50%")
                        + choices.sometimes("unknown: retry", "errors: conflicts")
                        + choices.sometimes("token-bucket: {capacity: 20, refill: 1/s, refill-per-success: 0.1}") + "}";
        };
    }

    private String routing(String region, String other) {
        List<String> keys = new ArrayList<>();
        switch (twoRegions ? choices.feature("routing", "own", "client", "dns") : "own") {
            case "client" ->
                keys.add(choices.any("failover: [" + other + "]", "home: " + other + ", failover: [" + region + "]"));
            case "dns" ->
                keys.add("by: dns, "
                        + choices.any(
                                "failover: [" + other + "]",
                                "policy: latency, failover: [" + other + "]",
                                "policy: weighted, weights: {" + region + ": 70, " + other + ": 30}"));
            default -> {}
        }
        if (architecture.startsWith("aurora")) {
            keys.add("reads: " + choices.feature("reads", "writer", "reader"));
        }
        return keys.isEmpty() ? "" : ", routing: {" + String.join(", ", keys) + "}";
    }

    private String application(String other) {
        return switch (choices.feature("application", "external", "hosted", twoRegions ? "standby" : "hosted")) {
            case "external" -> choices.any("", ", application: external");
            case "hosted" -> ", application: {standby: none}";
            default ->
                ", application: {standby: " + other + ", switch: "
                        + choices.any("dns", "accelerator", "operator, decision-time: 5s") + ", probe: "
                        + choices.any("deep", "shallow")
                        + choices.sometimes(
                                "capacity: 50%, scale-up: 15s",
                                "capacity: 0%, scale-up: 10s", "capacity: 50%, scale-up: 10s, scale-first: true")
                        + "}";
        };
    }
}
