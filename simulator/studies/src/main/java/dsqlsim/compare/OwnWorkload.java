package dsqlsim.compare;

import static dsqlsim.yaml.YamlScalar.number;

import dsqlsim.architecture.Topology;
import dsqlsim.evidence.VerdictScope;
import dsqlsim.refit.NearbyRegions;
import dsqlsim.refit.OperatorPolicy;
import dsqlsim.refit.OverrideEdit;
import dsqlsim.scenario.Scenario;
import dsqlsim.text.Durations;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.Script;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import dsqlsim.yaml.YamlList;
import dsqlsim.yaml.YamlMap;
import dsqlsim.yaml.YamlNode;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The system of a user's scenario, as part of the scenario that {@code decide} runs. A workload with {@code application} stays as it is.
 * Any other is split equally over the regions, unless it runs outside the database's regions. It gets the routing of {@code decide} and the parts of a client that it does not state.
 */
public final class OwnWorkload {
    static final long TIMEOUT_NANOS = 2_000_000_000L;
    /** The timeout covers this many statements; each further one adds a slow round trip between regions. */
    private static final int STATEMENTS_COVERED = 10;

    private static final long ROUND_TRIP_NANOS = 100_000_000L;

    private static final Pattern CLIENT_ID = Pattern.compile("\\b" + Script.CLIENT_ID + "\\b");

    /** The sections that describe the system, apart from its topology, workloads and runbook. */
    private static final List<String> SYSTEM_KEYS =
            List.of("preset", "isolation", "settings", "network", "clocks", "cache", "monitoring");

    private final Scenario source;

    /** The user's file, with its overrides. */
    private final YamlMap file;
    /** The total rate that replaces the scenario's own load, or null. */
    private final Double load;

    /**
     * Takes the workloads of a scenario.
     *
     * @param load transactions per second of all workloads together; null to keep the scenario's load
     * @throws IllegalArgumentException if the workloads cannot be split or scaled; the message says why
     */
    public OwnWorkload(Scenario source, Double load) {
        this.source = source;
        this.load = load;
        this.file = OverrideEdit.fileOf(source);
        source.workloads().forEach(this::check);
    }

    private void check(WorkloadSpec workload) {
        String subject = "workload '" + workload.name() + "' ";
        if (workload.arrivals() instanceof ArrivalsSpec.Schedule) {
            throw new IllegalArgumentException(subject + "is a schedule; give it 'arrivals' or 'clients'");
        }
        if (load == null || workload.arrivals() instanceof ArrivalsSpec.OpenLoop) {
            return;
        }
        if (source.workloads().size() > 1) {
            throw new IllegalArgumentException(
                    subject + "has 'clients', so its share of --load is unknown; give it 'arrivals' or omit --load");
        }
        if (CLIENT_ID
                .matcher(String.valueOf(written(workload).get("transactions")))
                .find()) {
            throw new IllegalArgumentException(
                    subject + "uses " + Script.CLIENT_ID + ", which needs its 'clients'; omit --load");
        }
    }

    private YamlMap written(WorkloadSpec workload) {
        return file.list("workload")
                .maps()
                .get(source.workloads().indexOf(workload))
                .copy();
    }

    /** The sum of the arrival rates, per second. */
    public double perSecond() {
        return load != null ? load : ownRate();
    }

    /** Returns the topology of the user's scenario. */
    Topology topology() {
        return source.topology();
    }

    boolean hasObjectives() {
        return !source.objectives().isEmpty() || !source.failureObjectives().isEmpty();
    }

    private double ownRate() {
        double sum = 0;
        for (WorkloadSpec each : source.workloads()) {
            sum += each.arrivals() instanceof ArrivalsSpec.OpenLoop open ? open.ratePerSecond() : 0;
        }
        return sum;
    }

    /** Returns the regions of a decision that names none: those of the scenario, and the nearest one if it has only one. */
    public Optional<List<String>> regions() {
        return NearbyRegions.withSecond(topology().places().fullRegionNames(), source.settings());
    }

    /**
     * Returns the sections that describe the system.
     *
     * @param failover true if clients can fail over between the endpoints of the generated file's architecture
     * @param client libraries that replace every workload's own client; empty to keep those
     */
    YamlMap sections(List<String> regions, boolean failover, List<String> client) {
        YamlMap own = file.copy();
        RegionRenaming renaming = new RegionRenaming(topology().places().fullRegionNames(), regions);
        YamlMap sections = new YamlMap().put("tables", own.get("tables"));
        for (WorkloadSpec workload : source.workloads()) {
            if (workload.application() != null) {
                sections.list("workload").add(renaming.inPlaces(whole(workload, client)));
                continue;
            }
            List<String> homes = isSplit(workload) ? regions : List.of(workload.region());
            for (int index = 0; index < homes.size(); index++) {
                YamlMap routing = failover ? routing(homes.get(index), regions) : new YamlMap().flow();
                part(workload, homes, index, routing, client).ifPresent(sections.list("workload")::add);
            }
        }
        SYSTEM_KEYS.forEach(key -> sections.put(key, renaming.in(own.get(key))));
        OperatorPolicy.stepsAfterAlarms(source, own)
                .forEach(each -> sections.list("operations").add(renaming.in(each)));
        if (!source.settings().overridden(OperatorPolicy.DECISION_TIME)) {
            OperatorPolicy.statedNanos(source, false)
                    .ifPresent(each ->
                            OperatorPolicy.writeTime(source.settings(), sections, Durations.format((double) each)));
        }
        sections.put("imported", own.get("imported"));
        source.caveats().forEach(each -> sections.list("caveats").add(each));
        VerdictScope.unjudgedExpectations(source)
                .forEach(each -> sections.list("caveats").add(each + "."));
        VerdictScope.unjudgedStates(source, "; use 'dsqlsim assess'")
                .forEach(each -> sections.list("caveats").add(each + "."));
        renaming.sentences().forEach(each -> sections.list("caveats").add(each));
        if (source.workloads().stream().anyMatch(this::isSplit)) {
            sections.list("caveats")
                    .add(
                            "decide splits each workload without 'application' equally over the regions, and lets its clients fail over to the others. 'assess' and 'compare' use their own regions and routing, and can give another verdict.");
        }
        return sections;
    }

    private boolean isSplit(WorkloadSpec workload) {
        return workload.application() == null && topology().places().isFullRegion(workload.region());
    }

    /** Clients in a region without an endpoint use the nearest one by default. */
    private YamlMap routing(String region, List<String> regions) {
        return regions.contains(region)
                ? DecisionFile.routing(region, regions)
                : new YamlMap().flow().put("failover", NearbyRegions.byDistance(region, regions, source.settings()));
    }

    private YamlMap whole(WorkloadSpec workload, List<String> client) {
        YamlMap fields = written(workload).put("name", workload.name()).put("region", workload.region());
        if (load != null) {
            fields.remove("clients").put("arrivals", number(perSecond(workload)) + "/s");
        }
        return client.isEmpty() ? fields : withClient(fields, workload, client);
    }

    private double perSecond(WorkloadSpec workload) {
        return perSecond()
                * (workload.arrivals() instanceof ArrivalsSpec.OpenLoop open ? open.ratePerSecond() / ownRate() : 1);
    }

    /** Returns the share of a workload in one region; empty if none of its clients is there. */
    private Optional<YamlMap> part(
            WorkloadSpec workload, List<String> regions, int index, YamlMap routing, List<String> client) {
        String region = regions.get(index);
        YamlMap fields =
                new YamlMap().put("name", workload.name() + "-from-" + region).put("region", region);
        YamlMap own = written(workload);
        if (load == null && workload.arrivals() instanceof ArrivalsSpec.Closed closed) {
            int firstClient = clientsBefore(closed.count(), index, regions.size());
            int clients = clientsBefore(closed.count(), index + 1, regions.size()) - firstClient;
            if (clients == 0) {
                return Optional.empty();
            }
            fields.map("clients").flow().put("count", clients).put("think", closed.think());
            if (firstClient > 0) {
                own.put("transactions", withClientsFrom(firstClient, own.get("transactions")));
            }
        } else {
            fields.put("arrivals", number(perSecond(workload) / regions.size()) + "/s");
        }
        if (own.get("routing") instanceof YamlMap stated) {
            routing.put("by", stated.get("by")).put("reads", stated.get("reads"));
        }
        List.of("name", "region", "zone", "arrivals", "clients", "routing").forEach(own::remove);
        return Optional.of(
                withClient(fields.putAll(own), workload, client).put("routing", routing.isEmpty() ? null : routing));
    }

    /** Replaces the client of a workload by some libraries. Without any, it fills in what the workload leaves open. */
    private static YamlMap withClient(YamlMap fields, WorkloadSpec workload, List<String> client) {
        if (!client.isEmpty()) {
            List.of("client", "retry", "connections", "begin").forEach(fields::remove);
        }
        if (!fields.has("client")) {
            YamlMap usual = DecisionClient.keys(client, timeoutNanos(workload));
            usual.keys().stream().filter(key -> !fields.has(key)).forEach(key -> fields.put(key, usual.get(key)));
        }
        if (!fields.map("connections").has("pool")) {
            fields.map("connections").flow().put("pool", "auto");
        }
        return fields;
    }

    /** Raises every use of {@code client_id}, so that the clients of different regions keep different numbers. */
    private static YamlNode withClientsFrom(int first, YamlNode node) {
        if (node instanceof YamlMap map) {
            map.keys().stream()
                    .filter(key -> !key.equals("name"))
                    .forEach(key -> map.put(key, withClientsFrom(first, map.get(key))));
        } else if (node instanceof YamlList list) {
            list.elements().replaceAll(each -> withClientsFrom(first, each));
        } else if (node != null
                && node.text() != null
                && CLIENT_ID.matcher(node.text()).find()) {
            return YamlNode.of(CLIENT_ID.matcher(node.text()).replaceAll("(" + Script.CLIENT_ID + " + " + first + ")"));
        }
        return node;
    }

    /** The clients of the regions before one; earlier regions get the remainder. */
    private static int clientsBefore(int clients, int region, int regions) {
        return region * (clients / regions) + Math.min(region, clients % regions);
    }

    /** A timeout that the longest transaction does not reach in normal operation, in whole tenths of a second. */
    private static long timeoutNanos(WorkloadSpec workload) {
        long longest = 0;
        for (TransactionSpec each : workload.transactions()) {
            long roundTrips = Math.max(0, each.statements() - STATEMENTS_COVERED) * ROUND_TRIP_NANOS;
            longest = Math.max(longest, roundTrips + each.work().quantile(0.999999));
        }
        return TIMEOUT_NANOS + (longest + ROUND_TRIP_NANOS - 1) / ROUND_TRIP_NANOS * ROUND_TRIP_NANOS;
    }
}
