package dsqlsim.scenario;

import dsqlsim.architecture.Topology;
import dsqlsim.kernel.Distribution;
import dsqlsim.ledger.Preset;
import dsqlsim.ledger.Settings;
import dsqlsim.ledger.Shapes;
import dsqlsim.scenario.ScheduleParser.TransactionParser;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.RetrySpec;
import dsqlsim.workload.RetrySpec.BackoffLaw;
import dsqlsim.workload.RetrySpec.Jitter;
import dsqlsim.workload.RetrySpec.RetryTokens;
import dsqlsim.workload.RoutingSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.ConnectionsSpec;
import dsqlsim.workload.WorkloadSpec.KeysSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Reads the elements of {@code workload}. */
final class WorkloadParser {
    private final Topology topology;
    private final RoutingParser routing;
    private final ConnectionsSpec usualConnections;
    private final List<String> names = new ArrayList<>();

    WorkloadParser(Topology topology, Preset preset, Settings settings) {
        this.topology = topology;
        this.routing = new RoutingParser(topology, settings);
        this.usualConnections = (preset == Preset.IDEAL ? ConnectionsSpec.UNLIMITED : ConnectionsSpec.DEFAULT)
                .waitingFor(settings.nanos("connections.wait"));
    }

    WorkloadSpec parse(Cursor yaml) {
        return yaml.record(this::fields);
    }

    private WorkloadSpec fields(Cursor fields) {
        Cursor nameField = fields.optional("name", "unique in the scenario");
        String name = nameField.or("workload-" + (names.size() + 1), Shape.NAME);
        if (names.contains(name)) {
            (nameField.present() ? nameField : fields).reject("there are two workloads '" + name + "'");
        }
        names.add(name);
        String home = topology.places().fullRegionNames().get(0);
        String region = fields.optional("region", "where its clients are").or(home, this::region);
        ArrivalsSpec arrivals = fields.exactlyOne("kind of arrivals", arrivals());
        List<TransactionSpec> transactions = transactions(fields, arrivals);
        KeysSpec keys = fields.optional("keys", "the rows it touches").or(KeysSpec.DEFAULT, KeysParser::parse);
        RetrySpec retry = fields.optional("retry", "what clients do about an attempt that did not commit")
                .or(RetrySpec.DEFAULT, RetryParser::parse);
        long timeout = fields.optional("timeout", "per attempt, from when it has a connection; none if left out")
                .or(WorkloadSpec.NONE, Shape.TIME_SPAN);
        long deadline =
                fields.optional("deadline", "per transaction; none if left out").or(WorkloadSpec.NONE, Shape.TIME_SPAN);
        ConnectionsSpec connections = fields.optional("connections", "the pool")
                .or(usualConnections, each -> connections(each, usualConnections));
        RoutingSpec routing = fields.optional("routing", "which endpoint clients use")
                .or(this.routing.usual(region), each -> this.routing.parse(each, region));
        if (arrivals instanceof ArrivalsSpec.Schedule schedule) {
            inSpace(fields, schedule, keys);
        } else {
            enoughRows(fields, transactions, keys);
        }
        return transactions.isEmpty()
                ? null
                : fields.build(
                        () -> new WorkloadSpec(
                                name,
                                region,
                                arrivals,
                                transactions,
                                keys,
                                retry,
                                timeout,
                                deadline,
                                connections,
                                routing),
                        null);
    }

    /** The mix, which a schedule states itself. */
    private List<TransactionSpec> transactions(Cursor fields, ArrivalsSpec arrivals) {
        Cursor field = fields.optional("transactions", "the mix, or its only one; needed unless there is a schedule");
        List<TransactionSpec> mix =
                field.or(List.of(), each -> each.byForm("transactions", null, this::mix, this::only));
        if (arrivals instanceof ArrivalsSpec.Schedule schedule) {
            if (field.present()) {
                field.refuse("a schedule states itself what its transactions do");
            }
            return schedule.specs();
        }
        if (!field.present()) {
            fields.reject("'transactions' is missing");
        }
        return mix;
    }

    private static void inSpace(Cursor fields, ArrivalsSpec.Schedule schedule, KeysSpec keys) {
        for (ArrivalsSpec.Scheduled each : schedule.transactions()) {
            for (int row : each.rows()) {
                if (row >= keys.space()) {
                    fields.reject("transaction '" + each.what().name() + "' names row " + row
                            + ", and the rows of the space are 0 to " + (keys.space() - 1));
                }
            }
        }
    }

    private void enoughRows(Cursor fields, List<TransactionSpec> transactions, KeysSpec keys) {
        for (TransactionSpec each : transactions) {
            int needed = each.shards() == 0 ? 0 : topology.shards() * (each.reads() + perShard(each));
            if (each.rows() <= keys.space() && needed > keys.space()) {
                fields.reject("transaction '" + each.name() + "' writes rows of " + each.shards()
                        + " shards beside those that it reads, for which it needs a space of at least " + needed
                        + " rows, not " + keys.space());
            }
            if (each.rows() > keys.space()) {
                fields.reject("transaction '" + each.name() + "' needs " + each.rows() + " distinct rows of a space of "
                        + keys.space());
            }
        }
    }

    /** How many rows of one shard are written at most. */
    private static int perShard(TransactionSpec transaction) {
        return (transaction.writes() + transaction.shards() - 1) / transaction.shards();
    }

    private static Map<String, Cursor.Alternative<ArrivalsSpec>> arrivals() {
        Map<String, Cursor.Alternative<ArrivalsSpec>> kinds = new LinkedHashMap<>();
        kinds.put(
                "arrivals",
                new Cursor.Alternative<>(
                        "open loop: a Poisson process of this rate",
                        yaml -> new ArrivalsSpec.OpenLoop(yaml.value(Shape.RATE))));
        kinds.put(
                "clients",
                new Cursor.Alternative<>("closed loop: so many clients, thinking in between", WorkloadParser::clients));
        kinds.put(
                "schedule",
                new Cursor.Alternative<>(
                        "exactly these transactions, each at its time and on its rows", ScheduleParser::parse));
        return kinds;
    }

    private static ArrivalsSpec clients(Cursor yaml) {
        Shape<Long> count = Shape.integer(1, ArrivalsSpec.Closed.COUNT_MAX);
        return yaml.byForm(
                "a number of clients",
                each -> new ArrivalsSpec.Closed(each.value(count).intValue(), Distribution.ZERO),
                null,
                each -> each.<ArrivalsSpec>record(fields -> new ArrivalsSpec.Closed(
                        fields.field("count", "how many").value(count).intValue(),
                        fields.optional("think", "between transactions").or(Distribution.ZERO, Shapes.DISTRIBUTION))));
    }

    private List<TransactionSpec> mix(Cursor yaml) {
        List<TransactionSpec> mix = new ArrayList<>();
        yaml.list(each -> {
            TransactionSpec spec = each.record(fields -> TransactionParser.parse(fields, mix.size(), topology));
            return spec != null && mix.add(spec);
        });
        if (mix.isEmpty()) {
            yaml.reject("expected at least one transaction");
        }
        return mix;
    }

    private List<TransactionSpec> only(Cursor yaml) {
        TransactionSpec spec = yaml.record(fields -> TransactionParser.parse(fields, 0, topology));
        return spec == null ? List.of() : List.of(spec);
    }

    private static ConnectionsSpec connections(Cursor yaml, ConnectionsSpec usual) {
        return yaml.record(fields -> new ConnectionsSpec(
                fields.optional("pool", "connections at most")
                        .or(
                                (long) usual.pool(),
                                each -> each.value(endless(
                                        "unlimited",
                                        ConnectionsSpec.POOL_MAX,
                                        Shape.integer(1, ConnectionsSpec.POOL_MAX))))
                        .intValue(),
                fields.optional("max-age", "then a connection is replaced")
                        .or(usual.maxAgeNanos(), endless("never", WorkloadSpec.NONE, Shape.TIME_SPAN)),
                fields.optional("max-age-jitter", "by how much of it each one's age limit is shorter")
                        .or(usual.maxAgeJitter(), Shape.SHARE),
                fields.optional("connect-timeout", "then connecting counts as refused")
                        .or(usual.connectTimeoutNanos(), endless("never", WorkloadSpec.NONE, Shape.TIME_SPAN)),
                fields.optional("wait", "for a connection, at most; only then the attempt's timeout begins")
                        .or(usual.waitNanos(), endless("never", WorkloadSpec.NONE, Shape.TIME_SPAN))));
    }

    /** A value, or a word for the largest. */
    static Shape<Long> endless(String word, long most, Shape<Long> shape) {
        return shape.orKeyword(word, most);
    }

    private String region(Cursor yaml) {
        return yaml.value(Shape.known(topology.places().fullRegionNames()));
    }

    /** Reads {@code keys}. */
    static final class KeysParser {
        private static final int SPACE_MAX = 100_000_000;

        private KeysParser() {}

        static KeysSpec parse(Cursor yaml) {
            return yaml.record(fields -> {
                String table = fields.optional("table", "workloads that name one table share its rows")
                        .or(KeysSpec.DEFAULT.table(), Shape.NAME);
                int space = fields.optional("space", "rows of the table")
                        .or((long) KeysSpec.DEFAULT.space(), Shape.integer(1, SPACE_MAX))
                        .intValue();
                String law = fields.optional("distribution", "the law of a draw; uniform if left out")
                        .or("uniform", Shape.word(List.of("uniform", "zipf", "hotspot")));
                Cursor skew = fields.optional("skew", "zipf: rank r has weight 1 / r^skew");
                Cursor hotShare = fields.optional("hot-share", "hotspot: so much of the draws");
                Cursor hotKeys = fields.optional("hot-keys", "hotspot: falls on so many rows");
                onlyFor("zipf", law, skew);
                onlyFor("hotspot", law, hotShare, hotKeys);
                double skewed = skew.or(KeysSpec.DEFAULT_SKEW, Shape.number(0, 10));
                double share = hotShare.or(KeysSpec.DEFAULT_HOT_SHARE, Shape.SHARE);
                long usualHot = Math.max(1, (long) (space * KeysSpec.DEFAULT_HOT_FRACTION));
                int hot = hotKeys.or(usualHot, Shape.integer(1, SPACE_MAX)).intValue();
                if (hot > space) {
                    hotKeys.reject("expected at most the " + space + " rows of the space, not " + hot);
                    hot = space;
                }
                return switch (law.toLowerCase(Locale.ROOT)) {
                    case "zipf" -> KeysSpec.zipf(table, space, skewed);
                    case "hotspot" -> KeysSpec.hotspot(table, space, share, hot);
                    default -> KeysSpec.uniform(table, space);
                };
            });
        }

        private static void onlyFor(String law, String given, Cursor... fields) {
            for (Cursor field : fields) {
                if (field.present() && !given.equals(law)) {
                    field.reject("means something only with 'distribution: " + law + "'");
                }
            }
        }
    }

    /** Reads {@code routing} of a workload. */
    static final class RoutingParser {
        private static final int CHECKERS_MAX = 1_000;

        private final Topology topology;
        private final Settings settings;

        RoutingParser(Topology topology, Settings settings) {
            this.topology = topology;
            this.settings = settings;
        }

        /** Of a workload that says nothing: the endpoint of its own region. */
        RoutingSpec usual(String region) {
            return routing(region, List.of(), "client", "writer", "failover");
        }

        RoutingSpec parse(Cursor yaml, String region) {
            return yaml.record(fields -> {
                Cursor policy =
                        fields.optional("policy", "by DNS: the first healthy endpoint of the list, or the nearest");
                RoutingSpec routing = routing(
                        fields.optional("home", "the endpoint of normal times").or(region, this::region),
                        fields.optional("failover", "where to turn, in this order")
                                .or(List.of(), each -> each.list(this::region)),
                        fields.optional("by", "clients turn at once, or when DNS tells them")
                                .or("client", Shape.word(List.of("client", "dns"))),
                        fields.optional("reads", "where read-only transactions go, in designs that have readers")
                                .or("writer", Shape.word(List.of("writer", "reader"))),
                        policy.or("failover", Shape.word(List.of("failover", "latency"))));
                if (routing.by() == RoutingSpec.By.DNS && settings.number("route53.checkers") > CHECKERS_MAX) {
                    fields.reject("expected at most " + CHECKERS_MAX + " route53.checkers");
                }
                if (policy.present() && routing.by() == RoutingSpec.By.CLIENT) {
                    policy.reject("means something only with 'by: dns'");
                }
                return routing;
            });
        }

        private RoutingSpec routing(String home, List<String> failover, String by, String reads, String policy) {
            return new RoutingSpec(
                    home,
                    failover,
                    RoutingSpec.By.valueOf(by.toUpperCase(Locale.ROOT)),
                    RoutingSpec.Reads.valueOf(reads.toUpperCase(Locale.ROOT)),
                    (int) Math.max(1, settings.number("routing.failures")),
                    Math.max(1, settings.nanos("routing.retry-home-after")),
                    RoutingSpec.Policy.valueOf(policy.toUpperCase(Locale.ROOT)),
                    settings.nanos("routing.dns-ttl"));
        }

        private String region(Cursor yaml) {
            return yaml.value(Shape.known(topology.places().fullRegionNames()));
        }
    }

    /** Reads {@code retry}. */
    static final class RetryParser {
        private static final RetrySpec.ExponentialBackoff USUAL =
                (RetrySpec.ExponentialBackoff) RetrySpec.DEFAULT.backoff();
        private static final List<String> JITTERS = Arrays.stream(Jitter.values())
                .map(each -> each.name().toLowerCase(Locale.ROOT))
                .toList();

        private RetryParser() {}

        static RetrySpec parse(Cursor yaml) {
            return yaml.byForm(
                    "none or a policy", RetryParser::none, null, each -> each.<RetrySpec>record(RetryParser::policy));
        }

        private static RetrySpec none(Cursor yaml) {
            yaml.value(Shape.word(List.of("none")));
            return RetrySpec.NEVER;
        }

        private static RetrySpec policy(Cursor fields) {
            Shape<Long> count =
                    WorkloadParser.endless("unlimited", RetrySpec.UNLIMITED, Shape.integer(1, RetrySpec.UNLIMITED));
            int attempts = fields.optional("attempts", "tries in all, the first included")
                    .or((long) RetrySpec.DEFAULT.attempts(), count)
                    .intValue();
            BackoffLaw backoff = backoff(fields);
            RetryTokens bucket = fields.optional("token-bucket", "a budget that all retries of the workload share")
                    .or(null, RetryParser::bucket);
            String unknown = fields.optional(
                            "unknown", "whether an unknown outcome is retried, at the risk of doing it twice")
                    .or("stop", Shape.word(List.of("stop", "retry")));
            return new RetrySpec(attempts, backoff, bucket, unknown.equals("retry"));
        }

        private static BackoffLaw backoff(Cursor fields) {
            Cursor delay = fields.optional("delay", "the same law before every retry");
            Cursor base = fields.optional("base", "the first pause, which doubles");
            Cursor cap = fields.optional("cap", "the longest pause");
            Cursor jitter = fields.optional("jitter", "how chance enters the pause");
            Distribution constant = delay.or(Distribution.ZERO, Shapes.DISTRIBUTION);
            long first = base.or(USUAL.baseNanos(), Shape.DURATION);
            long longest = cap.or(Math.max(first, USUAL.capNanos()), Shape.DURATION);
            String law = jitter.or("full", Shape.word(JITTERS));
            if (longest < first) {
                cap.reject("the cap is below the base");
            }
            if (!delay.present()) {
                return new RetrySpec.ExponentialBackoff(
                        first, Math.max(first, longest), Jitter.valueOf(law.toUpperCase(Locale.ROOT)));
            }
            if (base.present() || cap.present() || jitter.present()) {
                delay.reject("expected either a delay, or base, cap and jitter");
            }
            return new RetrySpec.Delay(constant);
        }

        private static RetryTokens bucket(Cursor yaml) {
            return yaml.record(fields -> new RetryTokens(
                    fields.field("capacity", "tokens at most, and at the start").value(Shape.number(0, 1e9)),
                    fields.optional("refill", "tokens that come back with time").or(0.0, Shape.RATE),
                    fields.optional("refill-per-success", "tokens that come back with each success")
                            .or(0.0, Shape.number(0, 1e6))));
        }
    }
}
