package dsqlsim.scenario.parse;

import dsqlsim.architecture.Topology;
import dsqlsim.ledger.AwsRegion;
import dsqlsim.ledger.Preset;
import dsqlsim.ledger.Settings;
import dsqlsim.ledger.Shapes;
import dsqlsim.random.Distribution;
import dsqlsim.scenario.ClientPreset;
import dsqlsim.scenario.parse.ConnectionsParser.ParsedConnections;
import dsqlsim.scenario.parse.RoutingParser.ParsedRouting;
import dsqlsim.scenario.parse.ScheduleParser.TransactionParser;
import dsqlsim.scenario.parse.StepsParser.StepScope;
import dsqlsim.text.Keywords;
import dsqlsim.workload.ApplicationSpec;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.ClientSpec;
import dsqlsim.workload.PoolOrigin;
import dsqlsim.workload.PoolOrigin.PoolSource;
import dsqlsim.workload.RetrySpec;
import dsqlsim.workload.TableSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.ConnectionsSpec;
import dsqlsim.workload.WorkloadSpec.KeysSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Reads the elements of {@code workload}. */
final class WorkloadParser {
    private static final String WITH_STATEMENT = "with-statement";

    private final Topology topology;
    private final RoutingParser routing;
    private final ApplicationParser applications;
    private final ClientSpec usualClient;
    private final boolean statesWait;
    private final List<TableSpec> declared;
    private final Map<String, TableSpec> tables = new LinkedHashMap<>();
    private final List<String> names = new ArrayList<>();
    /** The tables that the {@code keys} of the workloads so far name. */
    private final List<String> keyTables = new ArrayList<>();

    private boolean hasInserts;

    WorkloadParser(
            Topology topology, Preset preset, Settings settings, List<TableSpec> declared, RoutingParser routing) {
        this.declared = List.copyOf(declared);
        declared.forEach(each -> tables.put(each.name(), each));
        this.topology = topology;
        this.routing = routing;
        this.applications = new ApplicationParser(topology.places().hostRegionNames(), settings);
        ConnectionsSpec connections = (preset == Preset.IDEAL ? ConnectionsSpec.UNLIMITED : ConnectionsSpec.DEFAULT)
                .waitingFor(settings.nanos("connections.wait"));
        this.statesWait = settings.overridden("connections.wait");
        this.usualClient = new ClientSpec(List.of(), RetrySpec.DEFAULT, connections);
    }

    /** Adds the regions in which a file's clients run, because the sections that are read before the workloads can name them. */
    static Topology withClientRegions(Topology topology, Cursor file) {
        List<String> known = new ArrayList<>(topology.places().regionNames());
        AwsRegion.all().forEach(each -> known.add(each.name()));
        List<String> named = new ArrayList<>(file.peek("workload", "region"));
        file.peek("workload", "zone").forEach(zone -> named.add(zone.replaceFirst("[A-Za-z]$", "")));
        named.addAll(file.peek("workload", "application", "standby"));
        return topology.in(topology.places()
                .withClientsIn(named.stream()
                        .flatMap(each -> Keywords.match(each, known).stream())
                        .toList()));
    }

    WorkloadSpec parse(Cursor yaml) {
        return yaml.record(this::fields);
    }

    private WorkloadSpec fields(Cursor fields) {
        Cursor nameField = fields.optional("name", "A name that is unique in the scenario. Default: workload-N.");
        String name = nameField.or("workload-" + (names.size() + 1), Shape.NAME);
        if (names.contains(name)) {
            (nameField.present() ? nameField : fields).reject("another workload is already named '" + name + "'");
        }
        names.add(name);
        BorrowedNames.inWorkload(fields);
        String home = topology.places().fullRegionNames().get(0);
        Cursor regionField = fields.optional(
                "region",
                "The region of the clients. The database need not be there. Default: that of 'zone', or the first region.");
        Cursor zoneField =
                fields.optional("zone", "The zone of all clients. Default: they are spread over the region's zones.");
        String zone = zoneField.or(null, this::zone);
        String ofZone = zone == null ? home : topology.places().regionOf(zone).orElse(home);
        String region = regionField.or(ofZone, this::region);
        if (zone != null && !zoneField.refused() && !regionField.refused() && !region.equals(ofZone)) {
            zoneField.reject("expected a zone of " + region + ", not '" + zone + "'; a valid zone is "
                    + topology.places().zoneNames(region).getFirst());
        }
        ArrivalsSpec arrivals = fields.exactlyOne("kind of arrivals", arrivals());
        List<TransactionSpec> transactions = transactions(fields, arrivals);
        KeysSpec keys = keys(fields, transactions);
        List<TableSpec> known = withTableOfInserts(fields, transactions, keys);
        ClientSpec client = fields.optional(
                        "client",
                        "A connector or pool library, or a list of them, whose defaults apply to 'retry' and 'connections'.")
                .or(usualClient, each -> ClientPreset.parse(each, usualClient, statesWait));
        boolean autocommit = fields.optional(
                        "autocommit",
                        "Sends transactions of one statement without BEGIN and COMMIT, in one round trip. Default: false.")
                .or(false, Shape.SWITCH);
        String begin = fields.optional(
                        "begin",
                        "Sends BEGIN in a round trip of its own (separate), or with the first statement. Default: with-statement for hikaricp and dsql-jdbc, and otherwise separate.")
                .or(
                        client.beginsWithStatement() ? WITH_STATEMENT : "separate",
                        Shape.word(List.of("separate", WITH_STATEMENT)));
        RetrySpec retry = fields.optional("retry", "The retry policy for attempts that do not commit, or 'none'.")
                .or(ClientPreset.retryUnasked(client), each -> RetryParser.parse(each, client.retry()));
        Shape<Long> limit = endless("never", WorkloadSpec.NONE, Shape.TIME_SPAN);
        long timeout = fields.optional(
                        "timeout", "Time limit per attempt, counted from when it has a connection. Default: never.")
                .or(WorkloadSpec.NONE, limit);
        long deadline = fields.optional("deadline", "Time limit per transaction, including retries. Default: never.")
                .or(WorkloadSpec.NONE, limit);
        ParsedConnections unstated = new ParsedConnections(client.connections(), poolSource(client));
        ParsedConnections connections = fields.optional("connections", "The connection pool that the clients share.")
                .or(unstated, each -> ConnectionsParser.parse(each, unstated));
        PoolOrigin origin =
                PoolOrigin.of(connections.source(), connections.spec().pool());
        boolean readOnly = transactions.stream().allMatch(each -> each.writes() + each.forUpdate() == 0);
        ParsedRouting routing = fields.optional("routing", "The endpoints that the clients use.")
                .or(this.routing.usual(region, readOnly), each -> this.routing.parse(each, region, readOnly));
        UnaryOperator<String> endpointOfStandby = standby -> routing.statesHome()
                ? null
                : this.routing.nearest(standby, routing.spec().reads(), readOnly);
        ApplicationSpec application = fields.optional(
                        "application",
                        "The application's standby and traffic switch. Its instances fail with their zone or region. 'external' means clients that no fault stops, as without this key.")
                .or(null, each -> applications.parse(each, region, endpointOfStandby));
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
                                connections.spec(),
                                routing.spec(),
                                known,
                                autocommit,
                                new ClientSpec(
                                        client.libraries(),
                                        client.retry(),
                                        client.connections(),
                                        origin,
                                        begin.equals(WITH_STATEMENT)),
                                zone,
                                application),
                        null);
    }

    /** The preset {@code ideal} states an unlimited pool. */
    private PoolSource poolSource(ClientSpec client) {
        int size = client.connections().pool();
        if (size != usualClient.connections().pool()) {
            return PoolSource.LIBRARY;
        }
        return size == ConnectionsSpec.POOL_MAX ? PoolSource.STATED : PoolSource.FITTED;
    }

    /** The declared tables, and the one that {@code inserts} implies. */
    private List<TableSpec> withTableOfInserts(Cursor fields, List<TransactionSpec> transactions, KeysSpec keys) {
        String name = Inserts.TABLE.name();
        boolean implied = Inserts.occurIn(transactions) && !declared.contains(Inserts.TABLE);
        hasInserts |= implied;
        keyTables.add(keys.table());
        if (hasInserts && (tables.containsKey(name) || keyTables.contains(name))) {
            fields.reject("'inserts' uses a table without a key named '" + name + "'; rename your table");
            return declared;
        }
        List<TableSpec> all = new ArrayList<>(declared);
        if (implied) {
            all.add(Inserts.TABLE);
        }
        return all;
    }

    private KeysSpec keys(Cursor fields, List<TransactionSpec> transactions) {
        Cursor field = fields.optional("keys", "The rows that transactions without steps touch.");
        String usual = KeysSpec.DEFAULT.table();
        KeysSpec keys = field.or(
                KeysSpec.uniform(usual, KeysParser.defaultSpace(tables.get(usual))),
                each -> KeysParser.parse(each, tables));
        TableSpec table = tables.get(keys.table());
        if (table != null && !table.hasKey() && transactions.stream().anyMatch(each -> each.script() == null)) {
            (field.present() ? field : fields)
                    .reject("table '" + table.name() + "' has no key, so transactions without steps cannot use it");
        }
        return keys;
    }

    /** The mix, which a schedule states itself. */
    private List<TransactionSpec> transactions(Cursor fields, ArrivalsSpec arrivals) {
        Cursor field = fields.optional(
                "transactions", "One transaction, or a weighted list. Required unless there is a schedule.");
        StepScope scope = new StepScope(tables, arrivals.clients());
        List<TransactionSpec> mix = field.or(
                List.of(),
                each -> each.byForm("transactions", null, list -> mix(list, scope), one -> only(one, scope)));
        if (arrivals instanceof ArrivalsSpec.Schedule schedule) {
            if (field.present()) {
                field.refuse("cannot be combined with 'schedule', which lists its own transactions");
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
                            + ", but keys.space allows only rows 0 to " + (keys.space() - 1));
                }
            }
        }
    }

    private void enoughRows(Cursor fields, List<TransactionSpec> transactions, KeysSpec keys) {
        for (TransactionSpec each : transactions) {
            if (each.script() != null) {
                continue;
            }
            int needed = each.shards() == 0 ? 0 : topology.shards() * (each.reads() + perShard(each));
            if (each.rows() <= keys.space() && needed > keys.space()) {
                fields.reject("transaction '" + each.name() + "' writes rows of " + each.shards()
                        + " shards in addition to its reads; this needs a keys.space of at least " + needed
                        + ", not " + keys.space());
            }
            if (each.rows() > keys.space()) {
                fields.reject("transaction '" + each.name() + "' needs " + each.rows()
                        + " distinct rows, but keys.space is " + keys.space());
            }
        }
    }

    /** How many rows of one shard are written at most. */
    private static int perShard(TransactionSpec transaction) {
        return (transaction.writes() + transaction.shards() - 1) / transaction.shards();
    }

    private Map<String, Cursor.Alternative<ArrivalsSpec>> arrivals() {
        Map<String, Cursor.Alternative<ArrivalsSpec>> kinds = new LinkedHashMap<>();
        kinds.put(
                "arrivals",
                new Cursor.Alternative<>(
                        "Open loop: Poisson arrivals at this rate.",
                        yaml -> new ArrivalsSpec.OpenLoop(yaml.value(Shape.RATE))));
        kinds.put(
                "clients",
                new Cursor.Alternative<>(
                        "Closed loop: this many clients, each running one transaction at a time.",
                        WorkloadParser::clients));
        kinds.put(
                "schedule",
                new Cursor.Alternative<>(
                        "A fixed list of transactions, each with its time and rows.",
                        yaml -> ScheduleParser.parse(yaml, new StepScope(tables, 0))));
        return kinds;
    }

    private static ArrivalsSpec clients(Cursor yaml) {
        Shape<Long> count = Shape.integer(1, ArrivalsSpec.Closed.COUNT_MAX);
        return yaml.byForm(
                "a number of clients",
                each -> new ArrivalsSpec.Closed(each.value(count).intValue(), Distribution.ZERO),
                null,
                each -> each.<ArrivalsSpec>record(fields -> new ArrivalsSpec.Closed(
                        fields.field("count", "Number of clients.").value(count).intValue(),
                        fields.optional("think", "Think time between transactions. Default: 0.")
                                .or(Distribution.ZERO, Shapes.DISTRIBUTION))));
    }

    private List<TransactionSpec> mix(Cursor yaml, StepScope scope) {
        List<TransactionSpec> mix = new ArrayList<>();
        yaml.list(each -> {
            TransactionSpec spec = each.record(fields -> TransactionParser.parse(fields, mix.size(), topology, scope));
            return spec != null && mix.add(spec);
        });
        if (mix.isEmpty()) {
            yaml.reject("expected at least one transaction");
        }
        return mix;
    }

    private List<TransactionSpec> only(Cursor yaml, StepScope scope) {
        TransactionSpec spec = yaml.record(fields -> TransactionParser.parse(fields, 0, topology, scope));
        return spec == null ? List.of() : List.of(spec);
    }

    /** A value, or a word for the largest. */
    static Shape<Long> endless(String word, long most, Shape<Long> shape) {
        return shape.orKeyword(word, most);
    }

    private String region(Cursor yaml) {
        return yaml.value(Shapes.anyRegion(topology.places().hostRegionNames()));
    }

    private String zone(Cursor yaml) {
        List<String> zones = new ArrayList<>();
        topology.places()
                .hostRegionNames()
                .forEach(each -> zones.addAll(topology.places().zoneNames(each)));
        return yaml.value(Shape.known(zones));
    }

    /** Reads {@code keys}. */
    static final class KeysParser {
        private static final int SPACE_MAX = 100_000_000;

        private KeysParser() {}

        /** All rows of a declared table, or the default for another. */
        static int defaultSpace(TableSpec declared) {
            return declared == null || !declared.hasKey() ? KeysSpec.DEFAULT.space() : (int) declared.rows();
        }

        static KeysSpec parse(Cursor yaml, Map<String, TableSpec> tables) {
            return yaml.record(fields -> {
                String table = fields.optional(
                                "table", "The table. Workloads that name the same table share its rows. Default: main.")
                        .or(KeysSpec.DEFAULT.table(), Shape.NAME);
                TableSpec declared = tables.get(table);
                Cursor spaceField = fields.optional(
                        "space", "Number of rows. Default: all rows of a declared table, else 1,000,000.");
                int space = spaceField
                        .or((long) defaultSpace(declared), Shape.integer(1, SPACE_MAX))
                        .intValue();
                if (declared != null && declared.hasKey() && space > declared.rows()) {
                    spaceField.reject("table '" + table + "' has only " + declared.rows() + " rows, not " + space);
                }
                String law = fields.optional("distribution", "The distribution of keys. Default: uniform.")
                        .or("uniform", Shape.word(List.of("uniform", "zipf", "hotspot")));
                Cursor skew =
                        fields.optional("skew", "For zipf: the key of rank r has weight 1 / r^skew. Default: 0.99.");
                Cursor hotShare = fields.optional(
                        "hot-share", "For hotspot: the share of accesses that go to the hot keys. Default: 80%.");
                Cursor hotKeys =
                        fields.optional("hot-keys", "For hotspot: the number of hot keys. Default: 20% of the space.");
                onlyFor("zipf", law, skew);
                onlyFor("hotspot", law, hotShare, hotKeys);
                double skewed = skew.or(KeysSpec.DEFAULT_SKEW, Shape.number(0, 10));
                double share = hotShare.or(KeysSpec.DEFAULT_HOT_SHARE, Shape.SHARE);
                long usualHot = Math.max(1, (long) (space * KeysSpec.DEFAULT_HOT_FRACTION));
                int hot = hotKeys.or(usualHot, Shape.integer(1, SPACE_MAX)).intValue();
                if (hot > space) {
                    hotKeys.reject("expected at most " + space + " hot keys (the space), not " + hot);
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
                    field.reject("applies only with 'distribution: " + law + "'");
                }
            }
        }
    }
}
