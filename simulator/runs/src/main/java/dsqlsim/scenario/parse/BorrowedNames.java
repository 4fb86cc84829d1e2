package dsqlsim.scenario.parse;

import dsqlsim.metric.MetricCatalog;
import dsqlsim.yaml.Cursor;
import java.util.List;

/** Advice for keys that users copy from the configuration of a pool, a connector or an AWS service. */
final class BorrowedNames {
    private BorrowedNames() {}

    static void atTopLevel(Cursor fields) {
        advise(
                fields,
                "list it under 'faults', beside its time 'at'",
                "region-outage",
                "zone-outage",
                "crash",
                "partition");
    }

    static void inWorkload(Cursor fields) {
        advise(fields, "use 'timeout'", "socket-timeout", "statement-timeout", "query-timeout");
        advise(
                fields,
                "it belongs to a closed loop, as in 'clients: {count: 10, think: 1s}', which replaces 'arrivals'",
                "think",
                "think-time");
        advise(fields, "use 'retry: {attempts: 4}', which also counts the first attempt", "retries", "max-retries");
    }

    static void inConnections(Cursor fields) {
        advise(
                fields,
                "use 'pool'",
                "maximum-pool-size",
                "max-pool-size",
                "pool-size",
                "max-connections",
                "max-conns",
                "size",
                "max");
        advise(fields, "use 'max-age'", "max-lifetime", "max-conn-lifetime", "lifetime", "pool-recycle");
        advise(
                fields,
                "use 'wait' for the time to get a connection from the pool, as in HikariCP, or 'connect-timeout' for the time to open one",
                "connection-timeout");
        advise(fields, "use 'wait'", "acquire-timeout", "pool-timeout", "checkout-timeout");
        advise(
                fields,
                "use 'connect-timeout' to open a connection, 'wait' to get one from the pool, or the workload's 'timeout' for an attempt",
                "timeout");
        advise(
                fields,
                "a pool is either kept full ('fill: full') or grows on demand",
                "minimum-idle",
                "min-idle",
                "min-connections",
                "min");
        advise(fields, "use the workload's 'timeout'", "socket-timeout", "statement-timeout");
        advise(
                fields,
                "use 'dead-after' for the time until a silent server is noticed",
                "keepalive",
                "keepalive-time",
                "tcp-keepalive",
                "tcp-user-timeout");
    }

    static void inRetry(Cursor fields) {
        advise(fields, "use 'attempts', which also counts the first attempt", "max-retries", "retries");
        advise(fields, "use 'attempts'", "max-attempts");
        advise(fields, "use 'base'", "base-delay", "base-delay-ms", "initial-wait", "initial-delay");
        advise(fields, "use 'cap'", "max-delay", "max-delay-ms", "max-wait");
        advise(fields, "use 'jitter: additive' with 'jitter-share'", "jitter-factor");
        advise(fields, "use 'errors'", "on", "retry-on");
    }

    static void inRouting(Cursor fields) {
        advise(fields, "set routing.dns-ttl under 'settings'", "dns-ttl", "ttl");
        advise(
                fields,
                "set route53.interval and route53.failure-threshold under 'settings'",
                "health-check",
                "interval",
                "request-interval",
                "failure-threshold");
    }

    static void inObjective(Cursor fields) {
        String advice = "state it under 'expect' at the top level, as in ";
        List<String> metrics = MetricCatalog.names().stream()
                .filter(each -> !List.of("rto", "rpo", "abort-rate").contains(each))
                .toList();
        fields.adviseOn(metrics, advice + "'expect: [throughput > 100/s]'");
        advise(fields, advice + "'expect: [availability >= 99.9%]'", "availability", "uptime", "error-rate");
        advise(fields, "write 'latency: 150ms' for the p99 of transactions", "p99", "p99-latency", "latency-p99");
        advise(fields, "write 'aborts: 5%'", "abort-rate");
    }

    static void inAlarm(Cursor fields) {
        advise(
                fields,
                "write 'breaching: M of N' for M datapoints to alarm in N evaluation periods",
                "evaluation-periods",
                "datapoints-to-alarm");
        advise(fields, "use 'missing'", "treat-missing-data");
        advise(
                fields,
                "a probe reports 1 or 0, and a statistic below 0.5 is breaching",
                "threshold",
                "comparison-operator");
    }

    private static void advise(Cursor fields, String advice, String... keys) {
        fields.adviseOn(List.of(keys), advice);
    }
}
