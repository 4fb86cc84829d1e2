package dsqlsim.compare;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.architecture.Architectures;
import dsqlsim.architecture.Topology;
import dsqlsim.ledger.RegionSet;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The scenario that {@code decide} runs, as editable text: one region fails permanently.
 *
 * @param perSecond transactions of all regions together, split equally
 * @param rto the objective, in the scenario language; null for no objective
 * @param rpo likewise
 * @param client the libraries of all clients; empty for the default client, or for the clients that the user's workloads name
 */
public record DecisionFile(List<String> regions, double perSecond, String rto, String rpo, List<String> client) {
    /** The name by which results and problems call it. */
    public static final String PATH = "decision.yaml";

    /** Connections of all pools together: 80 % of the default {@code engine.max-connections}. */
    private static final double ALL_POOLS = 4_000;

    /** A generous transaction time for sizing the pools. */
    private static final double TRANSACTION_SECONDS = 0.25;

    /** The default number of zones in a region. */
    private static final int ZONES = 3;

    public DecisionFile {
        regions = List.copyOf(regions);
        client = List.copyOf(client);
    }

    public DecisionFile(List<String> regions, double perSecond, String rto, String rpo) {
        this(regions, perSecond, rto, rpo, List.of());
    }

    /** The text of the file. */
    public String text() {
        return text(null, null);
    }

    /** The text of the file with the user's own tables and transactions. */
    public String text(OwnWorkload own) {
        return text(own, null);
    }

    /**
     * The text of the file.
     *
     * @param own the user's tables and transactions; null for the built-in mix
     * @param rowSize the row size for the cost estimate, in the scenario language; null for the default
     */
    public String text(OwnWorkload own, String rowSize) {
        Map<String, String> settings = BackupPlan.settings(regions, rto, rpo);
        if (rowSize != null) {
            settings.put("cost.row-size", rowSize);
        }
        return file(
                topology(own == null ? null : own.topology()),
                own == null
                        ? "workload:\n" + workloads() + OwnWorkload.settingsSection(settings)
                        : own.sections(regions, pool(), settings, client));
    }

    private String file(String topology, String workload) {
        return """
                # `dsqlsim compare` runs this against every architecture and fails each region in turn.
                dsqlsim: 1
                name: decision
                question: What are the downtime and data loss of each architecture when %s is lost?
                duration: 5m            # long enough for an operator to decide and fail over
                warmup: 10s
                repeat: 3               # client timeouts vary the RTO by seconds between runs

                topology:
                %s
                %s
                faults:
                  - id: dark
                    at: 40s
                    region-outage: %s
                %s""".formatted(String.join(" or ", regions), topology, workload, regions.get(0), objectives());
    }

    /** Uses Aurora as the base architecture if the regions cannot form a DSQL cluster. {@code own} is the user's topology, or null. */
    private String topology(Topology own) {
        Optional<String> witness = witness(own);
        boolean threePeers = regions.size() == 3 && regions.stream().allMatch(RegionSet::canPeer);
        Architecture design = Architectures.of(threePeers || witness.isPresent() ? Family.DSQL : Family.AURORA, true);
        return "  architecture: " + design.name() + "\n"
                + "  regions: " + places(own) + "\n"
                + witness.map(each -> "  witness: " + each + "\n").orElse("")
                + (own == null || own.shards() == 1 ? "" : "  shards: " + own.shards() + "\n")
                + (own == null || own.partitions() == 1 ? "" : "  partitions: " + own.partitions() + "\n");
    }

    /** Returns the regions as a list, or as a mapping if the user's topology gives one of them an unusual number of zones. */
    private String places(Topology own) {
        if (regions.stream().allMatch(each -> zones(own, each) == ZONES)) {
            return "[" + String.join(", ", regions) + "]";
        }
        return regions.stream()
                .map(each -> each + ": {zones: " + zones(own, each) + "}")
                .collect(Collectors.joining(", ", "{", "}"));
    }

    private static int zones(Topology own, String region) {
        return own != null && own.places().isFullRegion(region)
                ? own.places().zoneNames(region).size()
                : ZONES;
    }

    /** The user's witness is kept if it belongs to the same two regions. */
    private Optional<String> witness(Topology own) {
        if (regions.size() != 2) {
            return Optional.empty();
        }
        boolean same = own != null && regions.stream().allMatch(own.places()::isFullRegion);
        return same && own.places().witnessName() != null
                ? Optional.of(own.places().witnessName())
                : RegionSet.witnessOf(regions);
    }

    private String workloads() {
        String each = new BigDecimal(perSecond / regions.size(), new MathContext(6))
                .stripTrailingZeros()
                .toPlainString();
        return regions.stream().map(region -> workload(region, each)).collect(Collectors.joining());
    }

    private String workload(String region, String rate) {
        List<String> others =
                regions.stream().filter(each -> !each.equals(region)).toList();
        return """
                  - name: from-%s
                    region: %s
                    arrivals: %s/s
                    transactions:
                      - {name: change, weight: 8, reads: 2, writes: 2, statements: 3}
                      - {name: lookup, weight: 2, reads: 4}
                    keys: {space: 100000}
                %s    routing: {home: %s, failover: [%s]}
                """.formatted(
                        region,
                        region,
                        rate,
                        DecisionClient.keys(client, OwnWorkload.TIMEOUT_NANOS, pool()),
                        region,
                        String.join(", ", others));
    }

    /**
     * Returns the pool size of one region: room for one second of all arrivals. The pools together stay below the connection limit of a
     * single instance, unless the load needs more connections in normal operation.
     */
    private int pool() {
        double limit = Math.max(ALL_POOLS, perSecond * TRANSACTION_SECONDS) / regions.size();
        return (int) Math.min(10_000, Math.max(20, Math.ceil(Math.min(perSecond, limit))));
    }

    /** Quotes a value that would end a YAML flow mapping's entry, such as {@code 1,000 ms}. */
    private static String scalar(String text) {
        return text.contains(",") || text.contains(":") ? "'" + text + "'" : text;
    }

    private String objectives() {
        if (rto == null && rpo == null) {
            return "";
        }
        String both = rto == null || rpo == null ? "" : ", ";
        return "\nobjectives:\n  region: {" + (rto == null ? "" : "rto: " + scalar(rto)) + both
                + (rpo == null ? "" : "rpo: " + scalar(rpo)) + "}\n";
    }
}
