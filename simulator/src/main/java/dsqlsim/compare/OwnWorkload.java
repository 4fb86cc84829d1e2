package dsqlsim.compare;

import static dsqlsim.compare.TransactionText.number;
import static dsqlsim.compare.TransactionText.quoted;

import dsqlsim.architecture.Topology;
import dsqlsim.kernel.Distribution;
import dsqlsim.ledger.Settings.Setting;
import dsqlsim.scenario.Scenario;
import dsqlsim.workload.ArrivalsSpec;
import dsqlsim.workload.Script;
import dsqlsim.workload.TableSpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The tables, transactions and load of a user's scenario, as part of the scenario that {@code decide} runs. Each workload is split
 * equally over the regions. Routing is that of {@code decide}, because clients must be able to fail over. So are retries and pools, unless the workload names its {@code client}.
 */
public final class OwnWorkload {
    static final long TIMEOUT_NANOS = 2_000_000_000L;
    /** The timeout covers this many statements; each further one adds a slow round trip between regions. */
    private static final int STATEMENTS_COVERED = 10;

    private static final long ROUND_TRIP_NANOS = 100_000_000L;
    private static final int POOL_MIN = 20;
    private static final int POOL_MAX = 10_000;

    private final Scenario source;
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
        StringBuilder first = new StringBuilder();
        StringBuilder second = new StringBuilder();
        workload.transactions().forEach(new TransactionText(first, 0)::transaction);
        workload.transactions().forEach(new TransactionText(second, 1)::transaction);
        if (first.length() != second.length()) {
            throw new IllegalArgumentException(
                    subject + "uses " + Script.CLIENT_ID + ", which needs its 'clients'; omit --load");
        }
    }

    /** The sum of the arrival rates, per second. */
    public double perSecond() {
        return load != null ? load : ownRate();
    }

    /** Returns the topology of the user's scenario. */
    Topology topology() {
        return source.topology();
    }

    private double ownRate() {
        double sum = 0;
        for (WorkloadSpec each : source.workloads()) {
            sum += each.arrivals() instanceof ArrivalsSpec.OpenLoop open ? open.ratePerSecond() : 0;
        }
        return sum;
    }

    /**
     * The sections {@code tables} and {@code workload}, and those that qualify them.
     *
     * @param pool the connections of one region for {@link #perSecond} short transactions
     * @param overrides settings that replace the scenario's own
     * @param client libraries that replace every workload's own client; empty to keep those
     */
    String sections(List<String> regions, int pool, Map<String, String> overrides, List<String> client) {
        StringBuilder text = new StringBuilder();
        List<TableSpec> tables = source.workloads().stream()
                .flatMap(each -> each.tables().stream())
                .distinct()
                .toList();
        section(text, "tables", tables.stream().map(TransactionText::table).toList());
        text.append("workload:\n");
        for (WorkloadSpec workload : source.workloads()) {
            for (int region = 0; region < regions.size(); region++) {
                workload(text, workload, regions, region, pool, client);
            }
        }
        if (source.isolation() != Scenario.Isolation.SNAPSHOT) {
            text.append("isolation: ").append(source.isolation().label()).append('\n');
        }
        Map<String, String> settings = new LinkedHashMap<>();
        source.settings().all().stream()
                .filter(each -> describesTransactions(each) || (client.isEmpty() && describesOwnDriver(each)))
                .forEach(each -> settings.put(each.assumption().id(), each.text()));
        settings.putAll(overrides);
        text.append(settingsSection(settings));
        section(
                text,
                "caveats",
                source.caveats().stream().map(each -> "- " + quoted(each)).toList());
        return text.toString();
    }

    /** The section {@code settings}; empty if there are none. */
    static String settingsSection(Map<String, String> settings) {
        List<String> lines = new ArrayList<>();
        settings.forEach((id, value) -> lines.add(id + ": " + quoted(value)));
        StringBuilder text = new StringBuilder();
        section(text, "settings", lines);
        return text.toString();
    }

    private static boolean describesTransactions(Setting setting) {
        String id = setting.assumption().id();
        return setting.overridden()
                && (id.equals("engine.isolation") || id.startsWith("limits.") || id.startsWith("cost."));
    }

    private boolean describesOwnDriver(Setting setting) {
        return setting.overridden()
                && setting.assumption().id().startsWith("aurora.driver")
                && source.workloads().stream()
                        .anyMatch(each -> !each.client().libraries().isEmpty());
    }

    private static void section(StringBuilder text, String name, List<String> lines) {
        if (!lines.isEmpty()) {
            text.append(name).append(":\n");
            lines.forEach(each -> text.append("  ").append(each).append('\n'));
        }
    }

    private void workload(
            StringBuilder text,
            WorkloadSpec workload,
            List<String> regions,
            int index,
            int regionPool,
            List<String> client) {
        String arrivals;
        long pool;
        int firstClient = 0;
        if (load == null && workload.arrivals() instanceof ArrivalsSpec.Closed closed) {
            firstClient = clientsBefore(closed.count(), index, regions.size());
            int clients = clientsBefore(closed.count(), index + 1, regions.size()) - firstClient;
            if (clients == 0) {
                return;
            }
            arrivals = "clients: {count: " + clients + ", think: " + quotedInBraces(closed.think()) + "}";
            pool = Math.min(clients, WorkloadSpec.ConnectionsSpec.POOL_MAX);
        } else {
            double share =
                    workload.arrivals() instanceof ArrivalsSpec.OpenLoop open ? open.ratePerSecond() / ownRate() : 1;
            double rate = perSecond() * share / regions.size();
            arrivals = "arrivals: " + number(rate) + "/s";
            double busy = rate * (timeoutNanos(workload) - TIMEOUT_NANOS) / 1e9;
            pool = (long) Math.min(POOL_MAX, Math.max(POOL_MIN, Math.ceil(Math.max(regionPool * share, busy))));
        }
        String region = regions.get(index);
        List<String> others =
                regions.stream().filter(each -> !each.equals(region)).toList();
        text.append("  - name: " + workload.name() + "-from-" + region + "\n    region: " + region + "\n");
        text.append("    " + arrivals + "\n    transactions:\n");
        workload.transactions().forEach(new TransactionText(text, firstClient)::transaction);
        if (workload.usesKeys()) {
            boolean whole = workload.tables().stream()
                    .anyMatch(each -> each.name().equals(workload.keys().table())
                            && each.rows() == workload.keys().space());
            text.append("    keys: " + TransactionText.keys(workload.keys(), whole) + "\n");
        }
        long timeout = workload.timeoutNanos() == WorkloadSpec.NONE ? timeoutNanos(workload) : workload.timeoutNanos();
        boolean ownClient = client.isEmpty() && !workload.client().libraries().isEmpty();
        text.append(ownClient ? DecisionClient.keys(workload, pool) : DecisionClient.keys(client, timeout, pool));
        text.append(workload.autocommit() ? "    autocommit: true\n" : "");
        text.append("    routing: {home: " + region + ", failover: [" + String.join(", ", others) + "]}\n");
    }

    /** The clients of the regions before one; earlier regions get the remainder. */
    private static int clientsBefore(int clients, int region, int regions) {
        return region * (clients / regions) + Math.min(region, clients % regions);
    }

    private static String quotedInBraces(Distribution distribution) {
        return "'" + distribution + "'";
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
