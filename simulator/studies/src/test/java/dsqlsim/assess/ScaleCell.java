package dsqlsim.assess;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** One large system and one of its failures, for {@code ScaleAgreementTest}. */
public final class ScaleCell {
    public static final String DSQL = "dsql-single-region";
    public static final String DSQL_REGIONS = "dsql-multi-region";
    public static final String AURORA = "aurora-multi-az";
    public static final String GLOBAL = "aurora-global";
    public static final String SELF_MANAGED = "self-managed";
    public static final String LWW = "active-active-lww";
    public static final String READ = "{name: read, weight: %s, steps: [{read: 'item(random(1, 2000000))'}]}";
    public static final String WRITE = "{name: write, weight: %s, steps: [{update: 'item(random(1, 2000000))'}]}";
    public static final String HOT = "{name: hot, weight: %s, steps: [{update: counter(1)}]}";
    public static final String LOG = "{name: log, weight: %s, steps: [{insert: event, batch: %s}]}";

    /** A type of which some percent make so many round trips that they time out in another region. */
    public static final String TAIL =
            "{name: tail, weight: %s, steps: [{read: item(1)}, {when: 'random(1, 100) <= %s', times: 200, read: 'item(random(1, 2000000))'}]}";

    private static final String TRANSFER =
            "{name: transfer, weight: %s, steps: [{update: 'account(random(1, %s))', times: 2}]}";

    private static final List<String> ARCHITECTURES = List.of(DSQL, DSQL_REGIONS, AURORA, GLOBAL, SELF_MANAGED, LWW);

    public final String name;
    public final String failure;
    private final String architecture;
    private final String objective;
    private final List<String> workloads = new ArrayList<>();
    private final List<String> settings = new ArrayList<>(List.of("compare.decision-time: 10s"));
    private String topology = "";
    private String faults = "";

    public ScaleCell(String name, String architecture, String failure, String objective) {
        this.name = name;
        this.architecture = architecture;
        this.failure = failure;
        this.objective = objective;
    }

    /** Returns a cell whose system has a tight pool, a quota, a busy writer, a rare hot row, a slow tail or a small busy table, or several of them. */
    public static ScaleCell generated(int number) {
        SplittableRandom random = new SplittableRandom(number);
        String architecture = ARCHITECTURES.get(number % ARCHITECTURES.size());
        boolean dsql = architecture.startsWith("dsql");
        List<String> failures = new ArrayList<>(List.of("instance", "restart", "slow", "zone", "surge"));
        if (hasRegions(architecture)) {
            failures.addAll(List.of("region", "region", "partition", "endpoint"));
        }
        String failure = failures.get(random.nextInt(failures.size()));
        int rto = (dsql || architecture.equals(LWW) ? 5 : 20) << random.nextInt(3);
        ScaleCell cell = new ScaleCell("generated " + number, architecture, failure, "rto: " + rto + "s");
        int rate = (int) (1_000 * Math.pow(5, random.nextDouble()));
        int writes = rate * random.nextInt(10, 50) / 100;
        List<String> mix = new ArrayList<>(List.of(READ.formatted(rate - writes), WRITE.formatted(writes)));
        if (random.nextInt(3) == 0) {
            mix.add(HOT.formatted(random.nextInt(1, 7)));
        }
        int pool = random.nextBoolean() ? rate / random.nextInt(25, 70) + 40 : rate / 4;
        if (random.nextInt(3) == 0) {
            cell.set(
                    dsql
                            ? "router.connect-burst: " + pool / 2 + ", router.connect-rate: " + pool / 10 + "/s"
                            : "engine.max-connections: " + pool * random.nextInt(6, 11) / 10);
        }
        if (random.nextInt(3) == 0) {
            int percent = random.nextInt(30, 90);
            cell.set(
                    dsql
                            ? "adjudicator.check-time: " + percent * 10_000 / writes + "us"
                            : "engine.capacity: 2, engine.statement-time: " + percent * 10_000 / rate + "us");
        }
        if (architecture.equals(SELF_MANAGED)) {
            cell.set("self-managed.standby: async, self-managed.failover: automatic");
        }
        if (random.nextInt(4) == 0) {
            mix.add(TAIL.formatted(random.nextInt(5, 30), random.nextInt(3, 12)));
        }
        if (random.nextInt(6) == 0) {
            mix.add(TRANSFER.formatted(random.nextInt(10, 60), random.nextInt(150, 2_000)));
        }
        return cell.load(rate, "connections: {pool: " + pool + "}", mix.toArray(String[]::new));
    }

    /**
     * Returns a system whose writers also use a table of one to eight hot rows. Most have several shards, so that a commit reserves its
     * rows. Every third one has enough reads for a smaller load. The first has two rows, and two regions.
     */
    public static ScaleCell withHotRows(int number) {
        SplittableRandom random = new SplittableRandom(number);
        String architecture =
                List.of(DSQL_REGIONS, DSQL, DSQL_REGIONS, DSQL, AURORA).get(number % 5);
        ScaleCell cell = new ScaleCell("hot rows " + number, architecture, "instance", "rto: 30s");
        if (!architecture.equals(AURORA)) {
            cell.shards(number == 0 ? 2 : random.nextInt(1, 5));
        }
        int rows = number == 0 ? 2 : random.nextInt(1, 9);
        int writes = number == 0 ? 30 : random.nextInt(10, 50);
        int reads = number % 3 == 2 ? 600 : 1;
        String hot =
                "{name: hot, weight: %s, steps: [{update: 'item(random(1, 2000000))'}, {update: 'account(random(1, %s))'}]}";
        return cell.load(
                writes + reads, "connections: {pool: 200}", hot.formatted(writes, rows), READ.formatted(reads));
    }

    private static boolean hasRegions(String architecture) {
        return List.of(DSQL_REGIONS, GLOBAL, LWW).contains(architecture);
    }

    /** Adds an open-loop workload in the first region. */
    public ScaleCell load(int perSecond, String keys, String... mix) {
        return workload("us-east-1", "arrivals: " + perSecond + "/s, " + keys, mix);
    }

    public ScaleCell workload(String region, String keys, String... mix) {
        String other = region.equals("us-east-1") ? "us-east-2" : "us-east-1";
        workloads.add("{name: w" + workloads.size() + ", region: " + region + ", application: external, " + keys
                + (keys.contains("timeout:") ? "" : ", timeout: 2s")
                + (keys.contains("retry:") ? "" : ", retry: {attempts: 4, base: 100ms, cap: 1s}")
                + (hasRegions(architecture) && !architecture.equals(GLOBAL)
                        ? ", routing: {failover: [" + other + "]}"
                        : "")
                + ", transactions: [" + String.join(", ", mix) + "]}");
        return this;
    }

    public ScaleCell set(String values) {
        settings.add(values);
        return this;
    }

    public ScaleCell shards(int count) {
        topology = ", shards: " + count;
        return this;
    }

    /** Adds the fault that {@link #failure} names. */
    public ScaleCell fault(String keys) {
        faults = "faults: [{id: " + failure + ", at: 15s, " + keys + "}]\n";
        return this;
    }

    public String text() {
        return """
                dsqlsim: 1
                name: large
                duration: 60s
                warmup: 5s
                topology: {architecture: %1$s, regions: [us-east-1%2$s]%3$s}
                tables: {item: {key: [1..2000000]}, account: {key: [1..2000]}, counter: {key: [1..1]}, event: {}}
                workload: [%4$s]
                settings: {%5$s}
                objectives: {infrastructure: {%6$s}, zone: {%6$s}, region: {%6$s}, application: {%6$s}}
                """.formatted(
                                architecture,
                                hasRegions(architecture) ? ", us-east-2" : "",
                                (architecture.equals(DSQL_REGIONS) ? ", witness: us-west-2" : "") + topology,
                                String.join(", ", workloads),
                                String.join(", ", settings),
                                objective)
                + faults;
    }
}
