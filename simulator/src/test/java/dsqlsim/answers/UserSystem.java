package dsqlsim.answers;

import dsqlsim.testing.Campaign;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A generated system as a user would describe it: an architecture, a light load, and a fault. Recovery procedures take seconds, so that
 * they complete within a short run.
 */
public final class UserSystem {
    public static final int FAULT_AT = 20;
    public static final int DURATION = 120;
    static final String HOME = "us-east-1";
    static final String OTHER = "us-east-2";

    /** The number of systems of a {@link #sequence} that covers each valid pair of features. */
    static final int PAIRWISE = 240;

    private static final int CANDIDATES = 60;
    private static final List<String> TWO_REGIONS = List.of("dsql-multi-region", "aurora-global", "active-active-lww");

    private static final String QUICK_RECOVERY = """
            adjudicator.promise-interval: 200ms, membership.stable-time: 10s, lifecycle.peer-time: 0s, routing.dns-ttl: 10s,
              route53.interval: 10s, application.accelerator-delay: 30s,
              aurora.instance-creation: 5s, aurora.blue-green-time: 4s, aurora-global.blue-green-time: 4s,
              aurora-global.failover-time: 5s, aurora-global.switchover-time: 2s, aurora-global.rebuild-time: 5s, aurora-global.repoint: 3s,
              backup.duration: 1s, backup.restore-time: 2s, backup.repoint: 1s, backup.copy-time: 0s,
              self-managed.backup-phase: 0s, self-managed.backup-duration: 1s, self-managed.backup-failure: 0%,
              self-managed.check-every: 1s, self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 1s,
              self-managed.promote-time: 1s, self-managed.validate: 1s, self-managed.repoint: 1s""";

    public final long seed;
    public final String architecture;
    public final boolean twoRegions;
    final FeatureChoices choices;
    private final String withoutFaults;
    private final String fault;

    /** {@code fixed} sets some features, such as {@code loop} to {@code open}. */
    public UserSystem(long seed, Map<String, String> fixed) {
        this.seed = seed;
        choices = new FeatureChoices(seed, fixed);
        architecture = choices.feature(
                "architecture",
                "dsql-single-region",
                "dsql-multi-region",
                "aurora-multi-az",
                "aurora-global",
                "self-managed",
                "active-active-lww");
        twoRegions = TWO_REGIONS.contains(architecture);
        String text = """
                dsqlsim: 1
                duration: %ds
                warmup: %s
                seed: %d
                isolation: %s
                topology: {architecture: %s, regions: [%s], shards: 1, partitions: %s}
                settings: {%s,
                  %s}
                tables: {orders: {key: [1..2000]}, audit: {}}
                workload:
                %s""".formatted(
                        DURATION,
                        choices.any("0s", "1s", "8s"),
                        seed,
                        architecture.equals("active-active-lww")
                                ? "snapshot"
                                : choices.any("snapshot", "snapshot", "snapshot", "serializable"),
                        architecture,
                        twoRegions ? HOME + ", " + OTHER : HOME,
                        choices.any("1", "2"),
                        QUICK_RECOVERY,
                        design() + choices.any("", ", application.keep-alive: 10s"),
                        withRemoteJobs(new UserWorkloads(choices, architecture, twoRegions).text()));
        if (choices.get("forwarding").equals("session")) { // AWS does not forward serializable transactions.
            text = text.replace("isolation: serializable", "isolation: snapshot");
        }
        withoutFaults = withWorkingReads(
                (seed % 3 == 2 ? variant(text) : text).replace("\nsettings: {", "\nsettings: {" + runbook()));
        fault = idleMonitor(faults().featured());
        choices.takeDraws(); // The text already holds their results.
    }

    /** Restores a stored system, without the generator. */
    UserSystem(StoredSystem stored) {
        seed = stored.seed();
        choices = new FeatureChoices(stored.features(), stored.draws());
        architecture = choices.get("architecture");
        twoRegions = TWO_REGIONS.contains(architecture);
        withoutFaults = stored.withoutFaults();
        fault = stored.fault();
    }

    /** Returns this system with the draws that a property has made. */
    StoredSystem store() {
        return new StoredSystem(seed, choices.features(), choices.takeDraws(), withoutFaults, fault);
    }

    /**
     * Returns settings of the operator, of restores and of connections, from a random stream of their own. The operator takes longer than the objectives
     * of the properties allow.
     */
    private String runbook() {
        FeatureChoices own = new FeatureChoices(~seed, Map.of());
        return own.any("", "", "backup.stop-writes: on, ")
                + own.any("", "", "", "backup.assumed-size: 200MB, ")
                + (seed % 7 < 5 ? "" : "operator.decision-time: " + own.any("70s, ", "3m, "))
                + own.any("", "", "", "network.connect-round-trips: 7, ", "aurora-global.forwarding-share: 10%, ")
                + own.any("", "", "application.zonal-shift: 15s, ")
                + own.any("", "", "backup.start-window: 1h, ")
                + (architecture.equals("aurora-multi-az") ? rds(own) : "")
                + (architecture.startsWith("aurora")
                        ? own.any("", "", "aurora.acu-range: 0.5..16, ", "aurora.acu-range: 8..64, ")
                                + own.any("", "", "", "aurora.dns-ttl: 2s, ")
                        : "");
    }

    /** Sometimes moves the second workload to a region without an endpoint. The first of the two is DSQL's witness. */
    private String withRemoteJobs(String workloads) {
        String region = seed % 2 == 0 ? "us-west-2" : "ca-central-1";
        return seed % 9 < 7 ? workloads : workloads.replaceFirst("jobs, region: [^,]+", "jobs, region: " + region);
    }

    /** Sometimes adds a monitor to a failover drill. It could move the primary, but the drill is too short to raise its alarm. */
    private String idleMonitor(String sections) {
        return architecture.equals("aurora-global") && choices.get("fault").equals("failover") && seed % 2 == 0
                ? "monitoring: [{region: %s, watches: %s, action: {failover: {to: %s}}}]\n"
                                .formatted(OTHER, HOME, OTHER)
                        + sections
                : sections;
    }

    private static String rds(FeatureChoices own) {
        String instance = "rds.deployment: instance, rds.promotion-time: 4s, rds.minor-upgrade-time: 10s, ";
        return own.any("", "", "", "rds.deployment: cluster, ", instance, instance + "rds.old-primary: resets, ");
    }

    /** The read-only endpoint of a proxy fails without a reader, even in normal operation. Such an application uses the writer too. */
    private static String withWorkingReads(String text) {
        boolean canLackReader = text.contains("aurora.readers: 0")
                || text.contains("rds.deployment: instance")
                || text.contains("architecture: aurora-global");
        return canLackReader ? text.replace("driver: proxy", "driver: proxy, aurora.proxy-reads: any") : text;
    }

    /** Moves DSQL's peers further apart than the witness, or gives a global database a rebuild that outlasts its failover,
     * or regional endpoints that do not forward. */
    private String variant(String text) {
        if (architecture.equals("dsql-multi-region")) {
            return text.replace(
                    "\nsettings: {",
                    "\nnetwork: {%s - %s: 35ms}\nsettings: {journal.peer-confirmation: %s, "
                            .formatted(HOME, OTHER, seed % 4 == 0 ? "off" : "on"));
        }
        if (architecture.equals("aurora-global") && choices.get("reads").equals("reader") && seed % 2 == 0) {
            return text.replace("rebuild-time: 5s", "rebuild-time: 40s");
        }
        // Clients in the secondary region could never write.
        boolean atHome = choices.get("users").equals("home")
                && choices.get("routing").equals("own")
                && !text.contains("jobs, region: " + OTHER);
        return atHome ? text.replace("forwarding: off", "forwarding: off, aurora-global.endpoint: regional") : text;
    }

    /**
     * Returns the systems of a property. With the seed 0, each is the candidate with the most new pairs of features. The search takes
     * consecutive seeds, because that choice begins every short sequence with the architecture that has the most features.
     *
     * <p>{@code -Ddsqlsim.answers.only=SEED,...} repeats single systems. The name of a {@link StoredSystem} can replace a seed.
     */
    public static List<UserSystem> sequence(int count, Map<String, String> fixed) {
        String only = System.getProperty("dsqlsim.answers.only");
        if (only != null) {
            return Stream.of(only.split(",", -1))
                    .map(each -> each.matches("-?\\d+")
                            ? new UserSystem(Long.parseLong(each), fixed)
                            : StoredSystem.read(each).system())
                    .toList();
        }
        long next = Campaign.firstSeed();
        Set<String> covered = new HashSet<>(); // Looked up, never iterated.
        List<UserSystem> systems = new ArrayList<>();
        while (systems.size() < count) {
            UserSystem best = null;
            long most = -1;
            int candidates = Campaign.isSearch() || systems.size() >= PAIRWISE ? 1 : CANDIDATES;
            for (int i = 0; i < candidates; i++) {
                UserSystem candidate = new UserSystem(next++, fixed);
                long added = candidate.choices.pairs().stream()
                        .filter(each -> !covered.contains(each))
                        .count();
                if (added > most) {
                    best = candidate;
                    most = added;
                }
            }
            covered.addAll(best.choices.pairs());
            systems.add(best);
        }
        return systems;
    }

    public static List<UserSystem> sequence(int count) {
        return sequence(count, Map.of());
    }

    /** Returns an {@code objectives} section with the same limits for every type of disruption. */
    public static String objectives(String limits) {
        return "objectives: {application: %s, infrastructure: %<s, zone: %<s, region: %<s}\n"
                .formatted("{" + limits + "}");
    }

    public String withoutFaults() {
        return withoutFaults;
    }

    /** Returns the text with the fault {@code first} and the operator's response. Further faults or top-level keys can follow. */
    public String withFault() {
        return withoutFaults + fault;
    }

    /**
     * Returns the entry of {@code faults} that {@code assess} adds and that completes within a minute; empty if there is none. A self-managed
     * system states an operator of 15 s, whom only {@code assess} also sends to restore after a mistake.
     */
    String quickRestore() {
        boolean added = architecture.equals("self-managed")
                && List.of("bad-write", "drop-table").contains(choices.get("fault"))
                && !fault.contains("first-response")
                && !withoutFaults.contains("operator.decision-time");
        return added ? "  - {id: first-response, at: " + (FAULT_AT + 15) + "s, restore: {decision-time: 0s}}\n" : "";
    }

    /** Returns objectives for some types of disruption, sometimes an expectation, and sometimes replications. */
    public String questions() {
        List<String> objectives = new ArrayList<>();
        for (String type : List.of("application", "infrastructure", "zone", "region")) {
            if (choices.between(0, 2) > 0) {
                objectives.add(type + ": {"
                        + choices.any(
                                "rto: 2s, rpo: 0s", "rto: 20s, rpo: 0s", "rto: 1h, rpo: 48h", "rto: 25s", "rpo: 5s")
                        + "}");
            }
        }
        if (seed % 11 == 10) {
            objectives.add("rto: 25s, rpo: 48h");
        } else if (seed % 11 == 9) {
            objectives.add("rpo: 48h");
        }
        if (seed % 5 == 4) {
            objectives.add("failures: {zone: {rto: 30s}, mistake: {rpo: 48h}}");
        }
        return (objectives.isEmpty() ? "" : "objectives: {" + String.join(", ", objectives) + "}\n")
                + choices.any(
                        "",
                        "",
                        "",
                        "",
                        "expect: [rto < 15s]\n",
                        "expect: [lost == 0]\n",
                        "expect: [availability > 90%]\n")
                + choices.any("", "", "", "", "repeat: 2\n");
    }

    /** Returns the source of further faults for this system. */
    public UserFaults faults() {
        return new UserFaults(choices, architecture, twoRegions);
    }

    private String design() {
        if (architecture.equals("self-managed")) {
            String standby = choices.feature("standby", "none", "async", "sync");
            return "self-managed.data-size: 1MB, self-managed.standby: " + standby
                    + choices.any("", ", self-managed.standbys: 2") + choices.any("", ", self-managed.sync-strict: off")
                    + choices.sometimes(
                            "self-managed.timer-limits: off",
                            "self-managed.sender-timeout: 10s",
                            "self-managed.follow-time: 1s")
                    + (standby.equals("none")
                            ? ""
                            : choices.any(
                                    "",
                                    ", self-managed.failover: automatic",
                                    ", self-managed.failover: automatic, self-managed.proxy: off"));
        }
        String settings = "backup.data-size: 1MB";
        if (architecture.startsWith("aurora")) {
            settings += ", aurora.driver: " + choices.feature("driver", "dns", "wrapper", "proxy")
                    + choices.sometimes(
                            "aurora.readers: 0",
                            "aurora.readers: 2",
                            "aurora.standby-reads: off",
                            "engine.connect-cpu: 20ms");
        }
        if (architecture.equals("aurora-global")) {
            settings += ", aurora-global.write-forwarding: " + choices.feature("forwarding", "off", "session");
            settings += choices.get("forwarding").equals("off")
                    ? ""
                    : choices.sometimes("aurora-global.endpoint: regional");
        }
        if (architecture.equals("active-active-lww")) {
            settings += ", active-active-lww.write-quorum: " + choices.any("1", "2");
        }
        return settings;
    }
}
