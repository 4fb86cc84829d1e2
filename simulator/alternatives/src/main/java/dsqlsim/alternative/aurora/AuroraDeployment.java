package dsqlsim.alternative.aurora;

import dsqlsim.alternative.locking.SqlGateway;
import dsqlsim.architecture.Deployment;
import dsqlsim.architecture.Deployment.Footprint;
import dsqlsim.architecture.Deployment.UnsafeCommits.LossCondition;
import dsqlsim.architecture.Deployment.UnsafeCommits.SafetyGap;
import dsqlsim.architecture.Gateway;
import dsqlsim.architecture.Injections;
import dsqlsim.architecture.Maintenance;
import dsqlsim.architecture.Outlook;
import dsqlsim.txn.Deadline;
import dsqlsim.txn.Deadline.DeadlineSource;
import dsqlsim.txn.OpenWaits;
import dsqlsim.txn.OpenWaits.WaitSource;
import dsqlsim.txn.Survivors;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.RdsDeployment;
import dsqlsim.world.Node;
import dsqlsim.world.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** A deployment at work. */
final class AuroraDeployment implements Deployment, WaitSource, DeadlineSource, Survivors {
    /** Operations that are rejected during an upgrade or a blue/green switchover. */
    private static final List<String> WAIT_FOR_MAINTENANCE = List.of("failover", "switchover", "promote-reader");

    private final World world;
    private final AuroraConfig config;
    private final Endpoints endpoints;
    private final GlobalDatabase global;
    private final AuroraMaintenance maintenance;
    private final Injections injections = new Injections();
    private final Gateway gateway;
    private List<AuroraCluster> clusters = List.of();

    AuroraDeployment(
            World world,
            AuroraConfig config,
            Endpoints endpoints,
            GlobalDatabase global,
            AuroraMaintenance maintenance) {
        this.maintenance = maintenance;
        this.world = world;
        this.config = config;
        this.endpoints = endpoints;
        this.global = global;
        Gateway direct = new SqlGateway(world, endpoints, injections);
        this.gateway = config.proxy ? new RdsProxy(world, config, endpoints, injections, direct) : direct;
        if (gateway instanceof RdsProxy proxy) {
            maintenance.onSwitchover(proxy::disconnectClients);
        }
    }

    void begin(List<AuroraCluster> all) {
        clusters = all;
        maintenance.begin(all);
        DbInstance writer = all.get(0).instances.get(0);
        endpoints.begin(all, writer);
        writer.writeFromStart();
        for (AuroraCluster each : all) {
            each.control.begin(each.region == 0 ? writer : null);
            each.instances.forEach(DbInstance::begin);
        }
        if (global != null) {
            global.begin(all);
        }
    }

    @Override
    public Gateway gateway() {
        return gateway;
    }

    @Override
    public Survivors survivors() {
        return this;
    }

    @Override
    public Footprint footprint() {
        int secondaries = clusters.size() - 1;
        int machines = 1 + config.readers + (config.headless ? 0 : secondaries);
        return new Footprint(Footprint.Compute.CAPACITY, machines, clusters.size(), clusters.size(), secondaries);
    }

    @Override
    public List<String> stoppedForGood() {
        List<String> warnings = new ArrayList<>(endpoints.forwarding.warnings);
        if (volumeLostAtNanos().isPresent()) {
            warnings.add("RDS has no standby left, and the zone of its volume is down. Add a standby (aurora.readers),"
                    + " or the operation 'restore: {point: latest}'.");
        } else if (primary().control.stranded()) {
            warnings.add(config.deployment.titleOr("Aurora")
                    + " recreates a writer without a reader only in its own zone, which is down."
                    + " Set aurora.readers to 1 or more, or add an 'add-instance' operation.");
        }
        if (config.proxyNeedsReader
                && config.readersAsked
                && clusters.stream().noneMatch(each -> each.readersServe() && each.control.hasReader())) {
            warnings.add(
                    "The read-only endpoint of RDS Proxy has no reader at the end of the run, and never uses the writer. "
                            + (config.deployment.isInstance() ? "Set" : "Raise aurora.readers, or set")
                            + " routing.reads to writer.");
        }
        if (global != null && global.rpo.blocks()) {
            warnings.add(
                    "aurora-global.db-rpo blocks commits at the end of the run, because no secondary is up to date."
                            + " To keep a promoted region writable, set aurora-global.db-rpo-in to first-region.");
        }
        return warnings;
    }

    @Override
    public List<Long> standbyLossesNanos() {
        return List.copyOf(primary().standbyLossesNanos);
    }

    @Override
    public void faultsChanged() {
        if (config.standbyStallNanos > 0 && primary().hasWorkingWriter()) {
            primary().control.writer().readerQuorum().watchStandby();
        }
    }

    @Override
    public boolean waitsForStandby() {
        return primary().hasWorkingWriter()
                && primary().control.writer().readerQuorum().isMissing();
    }

    @Override
    public Outlook outlook(long lastFaultChangeNanos) {
        boolean writerUp = false;
        boolean busy =
                config.dbRpo != Long.MAX_VALUE && global != null; // Replication lag can block commits at any time.
        long deadline = global == null ? Outlook.NONE : global.deadlineNanos();
        deadline = Math.min(deadline, endpoints.forwarding.deadlineNanos());
        if (maintenance.canEnd() || endpoints.movesToGreen() || isGrowing()) {
            deadline = world.now();
        }
        for (AuroraCluster cluster : clusters) {
            busy |= !cluster.serves();
            deadline = Math.min(deadline, cluster.control.deadlineNanos());
            for (DbInstance each : cluster.instances) {
                writerUp |= each.up() && each.state() == DbInstance.InstanceState.WRITER;
                deadline = Math.min(deadline, each.bootsAtNanos());
                busy |= each.serverless != null && each.serverless.isShrinking(world.now());
            }
            deadline = Math.min(deadline, cluster.volume.replacementDueNanos());
        }
        if (clusters.stream().anyMatch(each -> each.control.up())) {
            long timeouts = Outlook.whileRunning(
                    world.now(),
                    lastFaultChangeNanos,
                    config.detect + config.heartbeat,
                    config.wrapper ? config.driverDetect : config.dnsTtl,
                    config.monitorsHosts && !config.wrapper ? config.driverDetect : 0,
                    config.proxy ? config.dnsTtl : 0,
                    config.forwards() ? config.forwardingIdle : 0);
            deadline = Math.min(deadline, timeouts);
        }
        return new Outlook(!writerUp, busy, deadline);
    }

    @Override
    public void addDeadlines(List<Deadline> all) {
        if (global != null) {
            LagLimit.deadline(world, global).ifPresent(all::add);
            global.addDeadlines(all);
        }
        primary().control.addDeadlines(all);
        primary().instances.forEach(each -> each.readerQuorum().addDeadline(all));
        for (StorageCopy each : primary().volume.copies) {
            Deadline.addStep(all, "a storage copy is rebuilt", config.segmentRepair.id(), each.repairDueNanos());
        }
        if (isGrowing()) {
            Deadline.addStep(all, "the serverless instance grows", "aurora.acu-doubling-time", world.now());
        }
    }

    private boolean isGrowing() {
        return config.serverless != null
                && clusters.stream()
                        .anyMatch(cluster ->
                                cluster.instances.stream().anyMatch(each -> each.serverless.isGrowing(world.now())));
    }

    @Override
    public OptionalLong volumeLostAtNanos() {
        AuroraControlPlane control = primary().control;
        return config.deployment == RdsDeployment.SINGLE_AZ && control.stranded()
                ? OptionalLong.of(control.writerHeardAtNanos())
                : OptionalLong.empty();
    }

    @Override
    public void onRestored() {
        if (volumeLostAtNanos().isPresent()) {
            primary().control.startRestored();
        }
    }

    @Override
    public void onRestoredElsewhere() {
        primary().control.noteRestored();
    }

    // ---- audit

    @Override
    public Found find(long attempt, int journal, long sequence, long commit) {
        if ((global != null && !global.timelines.holds(journal, sequence)) || maintenance.lost(journal, sequence)) {
            return Found.LOST;
        }
        boolean later = false;
        for (AuroraCluster each : clusters) {
            if (each.volume.holds(sequence, false)) {
                return Found.PRESENT;
            }
            later |= each.volume.holds(sequence, true);
        }
        return later ? Found.UNAVAILABLE : Found.LOST;
    }

    @Override
    public Optional<Boolean> hasWorkingCopy() {
        boolean readable = false;
        for (AuroraCluster each : clusters) {
            readable |= each.volume.holds(0, false);
        }
        return Optional.of(readable);
    }

    /** Until every region has it, it can still get lost. */
    @Override
    public boolean retains(int journal, long sequence) {
        for (AuroraCluster each : clusters) {
            if (each.control.primary() && each.volume.timeline() == journal) {
                return each.volume.retains(sequence);
            }
        }
        return false;
    }

    @Override
    public Optional<UnsafeCommits> unsafeCommits() {
        if (global == null) {
            return Optional.empty();
        }
        AuroraCluster primary = global.primary();
        boolean readable = primary.volume.holds(0, false);
        LossCondition lostIf = readable ? LossCondition.TAKEOVER : LossCondition.TAKEOVER_OR_STILL_DOWN;
        long usualNanos = config.lag.quantile(UnsafeCommits.LAG_QUANTILE);
        long lagNanos = usualNanos;
        for (AuroraCluster each : clusters) {
            if (each != primary) {
                long ownNanos = Math.max(usualNanos, world.nominalDelay(primary.server, each.agent));
                lagNanos = Math.max(lagNanos, ownNanos + world.addedDelay(primary.server, each.agent));
                if (primary.control.closing().underWay() || (readable && replicates(primary.server, each.agent))) {
                    lostIf = LossCondition.FORCED_FAILOVER;
                }
            }
        }
        return Optional.of(new UnsafeCommits(SafetyGap.REPLICATION_LAG, lagNanos / 1e9, "aurora-global.lag", lostIf));
    }

    @Override
    public long backlogLimitNanos() {
        return config.dbRpo;
    }

    private boolean replicates(Node from, Node to) {
        return from.up() && !from.paused() && to.up() && !to.paused() && world.reachable(from, to);
    }

    @Override
    public long takeovers() {
        return global == null ? 0 : global.forcedFailovers;
    }

    // ---- faults

    @Override
    public boolean plays(Node node, String role) {
        if (node instanceof DbInstance instance) {
            return switch (instance.state()) {
                case WRITER, RECOVERING -> role.equals("writer");
                case READER -> role.equals("reader") && !instance.isCrashedWriter();
                default -> false;
            };
        }
        return node.role.equals(role) && !(node instanceof StorageCopy copy && copy.isRetired());
    }

    @Override
    public void loseDisk(Node node) {
        if (node instanceof StorageCopy copy) {
            copy.loseDisk();
        }
    }

    @Override
    public void announceReboot(Node node) {
        if (node instanceof DbInstance instance) {
            instance.announceReboot();
        }
    }

    @Override
    public void noteLostLeaders() {
        for (AuroraCluster cluster : clusters) {
            for (DbInstance each : cluster.instances) {
                boolean writes = each.up() && each.state() == DbInstance.InstanceState.WRITER;
                if (writes && (each.paused() || cluster.volume.reachable(each) < AuroraConfig.WRITE_QUORUM)) {
                    world.observer().happened(EventTypes.LEADER_LOST, each.id, 0, each.epoch(), world.now());
                }
            }
        }
    }

    @Override
    public void reportWaits(OpenWaits waits) {
        for (AuroraCluster cluster : clusters) {
            cluster.instances.stream().filter(Node::up).forEach(each -> each.reportWaits(waits));
            if (cluster != primary()) {
                cluster.agent.reportWaits(primary(), waits);
            }
        }
    }

    @Override
    public boolean hasLeader(int shard) {
        return primary().hasWorkingWriter();
    }

    @Override
    public Injections injections() {
        return injections;
    }

    @Override
    public void dropConnections(boolean[] endpoints, double share, long key) {
        clusters.forEach(cluster -> cluster.instances.forEach(each -> each.drop(share, key, endpoints)));
    }

    // ---- operators

    @Override
    public Optional<String> operate(String action, Map<String, String> parameters) {
        int region = parameters.containsKey("to") ? world.geography().regionIndex(parameters.get("to")) : -1;
        if (region >= clusters.size()) {
            return Optional.of("the database has no cluster in " + parameters.get("to"));
        }
        AuroraCluster to = region < 0 ? null : clusters.get(region);
        if (maintenance.running() && action.equals("failover") && to != null && to != primary()) {
            return failoverDuringMaintenance(to);
        }
        if (maintenance.running() && WAIT_FOR_MAINTENANCE.contains(action)) {
            return Optional.of("maintenance is in progress");
        }
        return switch (action) {
            case "failover" -> failover(to);
            case "switchover" ->
                global == null || to == null
                        ? Optional.of("a switchover needs a global database and a target region")
                        : global.switchover(to);
            case "promote-reader" -> (to == null ? primary() : to).control.failover();
            case "add-instance" ->
                volumeLostAtNanos().isPresent()
                        ? Optional.of(
                                "no other zone has the volume of a Single-AZ instance; use 'restore: {point: latest}'")
                        : (to == null ? primary() : to).control.additions().order();
            default -> Optional.of(NO_SUCH_ACTION);
        };
    }

    @Override
    public Optional<Maintenance> maintenance() {
        return Optional.of(maintenance);
    }

    private Optional<String> failoverDuringMaintenance(AuroraCluster to) {
        Optional<String> refusal = global.failover(to);
        if (refusal.isEmpty()) {
            maintenance.rollBack(
                    "an operator failed over to " + world.geography().regionName(to.region));
        }
        return refusal;
    }

    /** Within the region that writes, or to another. */
    private Optional<String> failover(AuroraCluster to) {
        boolean within = to == null || global == null || to == global.primary();
        return within ? primary().control.failover() : global.failover(to);
    }

    @Override
    public OptionalInt primaryRegion() {
        return OptionalInt.of(primary().region);
    }

    private AuroraCluster primary() {
        return global == null ? clusters.get(0) : global.primary();
    }
}
