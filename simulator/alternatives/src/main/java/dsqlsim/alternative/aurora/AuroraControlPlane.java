package dsqlsim.alternative.aurora;

import dsqlsim.alternative.aurora.ClusterMessages.Beat;
import dsqlsim.alternative.aurora.ClusterMessages.DemotionOrder;
import dsqlsim.alternative.aurora.ClusterMessages.PromotionOrder;
import dsqlsim.alternative.aurora.GlobalMessages.SwitchoverMessage;
import dsqlsim.alternative.aurora.Takeover.Closing;
import dsqlsim.kernel.Occurrences;
import dsqlsim.kernel.TimerSetting;
import dsqlsim.random.Randomness;
import dsqlsim.txn.Deadline;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.world.Message;
import dsqlsim.world.Node;
import dsqlsim.world.Timer;
import dsqlsim.world.World;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A region's control plane: it listens to the instances, and when the writer is silent makes the best reader the writer, or creates
 * one. Whatever of that is interrupted goes on when there are signs of life again.
 */
final class AuroraControlPlane extends Node {
    /** How much longer than its usual work a promotion may take before another reader is tried. */
    private static final long PATIENCE = 30_000_000_000L;

    /** The time within which the instances of a restored cluster start, and its writer claims the volume. */
    private static final long RESTORED_START_NANOS = 1_000_000_000L;

    private final AuroraCluster cluster;
    private final Occurrences occurrences = new Occurrences();
    private final AuroraConfig config;
    private final Endpoints endpoints;
    private final long[] heardAt;
    private final boolean[] missed;
    private final Timer check;
    private final Timer creation;
    private final Timer naming;
    private final Closing closing;
    private final InstanceCreation additions;

    // durable: the service's own tables
    private boolean primary;
    private DbInstance writer;
    private long epoch = 1;
    private DbInstance promoting;
    private long promotingSince;
    private boolean creating;
    private DbInstance toName;

    /** True from an operator's failover within the region until DNS names the new writer or the promotion fails. */
    private boolean planned;
    /** True from a takeover by this region until the global endpoint names its writer. */
    private boolean changesRegion;

    /** True while the creation of a writer is retried because no zone can host it. */
    private boolean waitsForPlace;

    /** The end of the start of a restored cluster; 0 without a restore. */
    private long restoredUntilNanos;

    AuroraControlPlane(World world, AuroraCluster cluster, String name, Endpoints endpoints, boolean primary) {
        super(world, "control-plane", name, cluster.region, -1, -1);
        this.cluster = cluster;
        this.config = cluster.config;
        this.endpoints = endpoints;
        this.primary = primary;
        heardAt = new long[64];
        missed = new boolean[64];
        check = new Timer(this, AuroraKinds.TIMER, this::check);
        creation = new Timer(this, AuroraKinds.TIMER, this::created);
        naming = new Timer(this, AuroraKinds.TIMER, this::name);
        closing = new Closing(this, cluster);
        additions = new InstanceCreation(this);
    }

    void begin(DbInstance first) {
        writer = first;
        check.set(Randomness.below(draw(4), config.heartbeat));
    }

    /** The part of a switchover in which this region gives up. */
    Closing closing() {
        return closing;
    }

    InstanceCreation additions() {
        return additions;
    }

    AuroraConfig config() {
        return config;
    }

    Endpoints endpoints() {
        return endpoints;
    }

    boolean primary() {
        return primary;
    }

    /** The writer as it knows it; null where there is none. */
    DbInstance writer() {
        return writer;
    }

    /** True while a reader is being promoted or a writer recreated. */
    boolean replacesWriter() {
        return promoting != null || creating;
    }

    boolean promotesOtherThan(DbInstance instance) {
        return promoting != null && promoting != instance;
    }

    /** True if an instance gives signs of life, as far as it knows. */
    boolean hears(DbInstance instance) {
        return world.now() - heardAt[index(instance)] <= config.detect
                && instance.state() != DbInstance.InstanceState.ABSENT;
    }

    /** True if clients that read are sent to a reader; tells when they no longer are. */
    boolean offers(DbInstance reader) {
        int index = index(reader);
        boolean heard = hears(reader);
        if (!heard && !missed[index]) {
            happened(EventTypes.READER_MISSED, reader);
        }
        missed[index] = !heard;
        return heard;
    }

    private int index(DbInstance instance) {
        return cluster.instances.indexOf(instance);
    }

    /** Returns the time of the next step of a failover, or {@code Long.MAX_VALUE} if none is in progress or can complete. */
    long deadlineNanos() {
        long next = Math.min(naming.dueNanos(), additions.creation.dueNanos());
        return waitsForPlace ? next : Math.min(next, creation.dueNanos());
    }

    void addDeadlines(List<Deadline> all) {
        Deadline.addStep(
                all,
                "DNS names the new writer",
                dnsUpdate(changesRegion, planned).id(),
                naming.dueNanos());
        Deadline.addStep(all, "the new instance is ready", config.instanceCreation.id(), additions.creation.dueNanos());
        if (promoting != null) {
            Deadline.addStep(all, "the standby is promoted", config.promotionTime.id(), promoting.bootsAtNanos());
        } else if (!creating && writer != null && writer.bootsAtNanos() != Long.MAX_VALUE) {
            Deadline.addStep(all, "the writer has restarted", writer.bootSetting(), writer.bootsAtNanos());
        } else if (!creating && writer != null && up() && world.now() - writerHeardAtNanos() > 2 * config.heartbeat) {
            long due = (long) ((double) writerHeardAtNanos() + config.detect + config.heartbeat);
            Deadline.addStep(all, "the failure is detected", "aurora.failover-detect", due);
        } else if (!waitsForPlace) {
            Deadline.addStep(all, "the writer is recreated", config.recreationTime.id(), creation.dueNanos());
        }
    }

    // ---- listening

    void onBeat(Beat m) {
        heardAt[index(m.from)] = world.now();
        if (m.state == DbInstance.InstanceState.WRITER && m.epoch >= epoch) {
            boolean news = m.epoch > epoch;
            epoch = m.epoch;
            if (news || promoting == m.from) {
                serves(m.from);
            }
        } else if (m.state == DbInstance.InstanceState.WRITER && needsDemotion(m.from)) {
            m.from.stepDown();
        }
    }

    /** A replaced writer that gets no write is never fenced. A read-only proxy endpoint and RDS need it back as a reader or standby. */
    private boolean needsDemotion(DbInstance former) {
        boolean needed = config.silentOldPrimary || (config.proxyNeedsReader && config.readersAsked);
        boolean replaced = writer != null && former != writer && former != promoting;
        return needed && replaced && former.up() && former.state() == DbInstance.InstanceState.WRITER;
    }

    private void check() {
        check.set(config.heartbeat);
        promoteIfStranded();
        if (!primary || creating) {
            return;
        }
        if (promoting != null) {
            // The crash recovery of an RDS standby has a long tail, and no other instance would be faster.
            boolean recovers = config.deployment.isInstance() && promoting.bootsAtNanos() != Long.MAX_VALUE;
            boolean late = !recovers
                    && world.now() - promotingSince
                            > PATIENCE + config.promotionTime.length().median();
            if (late || !hears(promoting) && world.now() - promotingSince > config.detect) {
                promoting = null;
                planned = false;
                replace();
            }
        } else if (writer == null || world.now() - heardAt[index(writer)] > config.detect) {
            happened(EventTypes.FAILURE_DETECTED, writer);
            planned = false;
            replace();
        }
    }

    // ---- replacing the writer

    private void replace() {
        DbInstance best = null;
        for (DbInstance each : cluster.instances) {
            if (hears(each) && each.state() == DbInstance.InstanceState.READER && better(each, best)) {
                best = each;
            }
        }
        if (best != null) {
            promote(best);
        } else {
            creating = true;
            waitsForPlace = false;
            creation.set(world.timers().start(config.recreationTime, draw(1)));
        }
    }

    private static boolean better(DbInstance one, DbInstance other) {
        return other == null || one.tier < other.tier || one.tier == other.tier && one.capacity > other.capacity;
    }

    private void promote(DbInstance target) {
        cluster.attachVolume(target);
        promoting = target;
        promotingSince = world.now();
        happened(EventTypes.FAILOVER_STARTED, target);
        world.send(this, target, new PromotionOrder(epoch + 1));
    }

    /** A new instance is ready: where there is power, and unless the old writer came back meanwhile. */
    private void created() {
        creating = false;
        if (writer != null && hears(writer) && writer.state() == DbInstance.InstanceState.WRITER) {
            return;
        }
        DbInstance instance = writerZoneIsDown() ? null : create(config.recreatesInSameZone ? writer : null);
        waitsForPlace = instance == null;
        if (instance == null) {
            creating = true;
            creation.set(PATIENCE);
        } else {
            promote(instance);
        }
    }

    /** True if the writer must be recreated in its own zone, and no instance there can be reached. */
    private boolean writerZoneIsDown() {
        if (!config.recreatesInSameZone || writer == null) {
            return false;
        }
        boolean hasSpare = false;
        for (DbInstance each : cluster.instances) {
            if (each.zone == writer.zone && world.reachable(this, each)) {
                return false;
            }
            hasSpare |= each.zone == writer.zone && each.state() == DbInstance.InstanceState.ABSENT;
        }
        return hasSpare || writer.lostPower();
    }

    /** True if the writer has failed, no reader can replace it, and its zone cannot host a new one. */
    boolean stranded() {
        return up() && creating && writerZoneIsDown() && !hasReader();
    }

    long writerHeardAtNanos() {
        return heardAt[index(writer)];
    }

    /** Notes that the instances now stand for a restored cluster. The restore has included their start and the DNS record. */
    void noteRestored() {
        restoredUntilNanos = world.now() + RESTORED_START_NANOS;
    }

    /** Returns true while the instances of a restored cluster start, which takes no time. */
    boolean startsRestored() {
        return world.now() < restoredUntilNanos;
    }

    /** Starts a restored instance in another zone. Its restore has included the time to create it. */
    void startRestored() {
        noteRestored();
        create(null);
        promoteIfStranded();
    }

    /** A reader that appears in another zone is promoted if the writer cannot be recreated. */
    private void promoteIfStranded() {
        if (creating && writerZoneIsDown() && hasReader()) {
            creating = false;
            creation.cancel();
            replace();
        }
    }

    /** Creates an instance in a reachable zone, preferably that of {@code beside}. Returns null if no zone can host it. */
    private DbInstance create(DbInstance beside) {
        DbInstance chosen = null;
        for (DbInstance each : cluster.instances) {
            boolean free = each.state() == DbInstance.InstanceState.ABSENT && world.reachable(this, each);
            if (free && (chosen == null || (beside != null && each.zone == beside.zone))) {
                chosen = each;
            }
        }
        if (chosen != null) {
            chosen.create();
            heardAt[index(chosen)] = world.now();
        }
        return chosen;
    }

    /** An instance writes under a new epoch. */
    private void serves(DbInstance instance) {
        writer = instance;
        promoting = null;
        creating = false;
        creation.cancel();
        happened(EventTypes.WRITER_PROMOTED, instance);
        endpoints.learn(instance);
        toName = instance;
        naming.set(startsRestored() ? 0 : world.timers().start(dnsUpdate(changesRegion, planned), draw(2)));
        if (cluster.global != null) {
            cluster.global.promoted(cluster);
        }
    }

    /** The time until DNS names a new writer. A failover within a region takes equally long with and without a global database. */
    TimerSetting dnsUpdate(boolean acrossRegions, boolean plannedChange) {
        if (acrossRegions) {
            return config.globalDnsUpdate;
        }
        return plannedChange ? config.plannedDnsUpdate : config.dnsUpdate;
    }

    private void name() {
        changesRegion = false;
        planned = false;
        boolean awaited = endpoints.needsDns(toName);
        endpoints.name(toName);
        if (awaited) {
            happened(EventTypes.REROUTED, toName);
        }
        toName = null;
    }

    // ---- operators

    /** Replaces the writer by a reader, as in a failover. */
    Optional<String> failover() {
        if (!up()) {
            return Optional.of("the control plane is unavailable");
        }
        if (!primary) {
            return Optional.of("the region is not the primary");
        }
        if (replacesWriter()) {
            return Optional.of("a failover is in progress");
        }
        for (DbInstance each : cluster.instances) {
            if (each != writer && hears(each) && each.state() == DbInstance.InstanceState.READER) {
                planned = true;
                replace();
                if (writer != null && config.restartsOnDemotion) {
                    world.send(this, writer, new DemotionOrder(epoch));
                }
                return Optional.empty();
            }
        }
        return Optional.of(
                "there is no " + (config.deployment.isInstance() ? "standby" : "reader") + " to fail over to");
    }

    // ---- regions

    /** The cluster is the primary from now on: one of its instances is to write, under an epoch above. */
    void takeOver(long above) {
        changesRegion = true;
        primary = true;
        epoch = Math.max(epoch, above);
        writer = null;
        replace();
    }

    /** Another region writes. */
    void becomeSecondary() {
        primary = false;
        closing.done();
        promoting = null;
        creating = false;
        creation.cancel();
        naming.cancel();
        for (DbInstance each : cluster.instances) {
            if (each.state() == DbInstance.InstanceState.WRITER
                    || each.state() == DbInstance.InstanceState.RECOVERING) {
                each.retire();
            }
        }
        writer = null;
    }

    void happened(String type, Node about) {
        world.observer().happened(type, about == null ? id : about.id, 0, epoch, world.now());
    }

    long draw(long purpose) {
        return occurrences.next(randomKey, purpose);
    }

    void onWord(SwitchoverMessage word) {
        cluster.global.onWord(this, cluster, word);
    }

    /** True if some instance could become the writer. */
    boolean hasReader() {
        for (DbInstance each : cluster.instances) {
            if (hears(each) && each.state() == DbInstance.InstanceState.READER) {
                return true;
            }
        }
        return false;
    }

    boolean reaches(Node other) {
        return world.reachable(this, other);
    }

    <N extends Node> void tell(N to, Message<N> message) {
        world.send(this, to, message);
    }

    @Override
    protected void onCrash() {}

    @Override
    protected void onRestart() {
        Arrays.fill(heardAt, world.now());
        check.set(config.heartbeat);
        if (creating) {
            creation.set(world.timers().start(config.recreationTime, draw(1)));
        }
        if (toName != null) {
            naming.set(world.timers().start(dnsUpdate(changesRegion, planned), draw(2)));
        }
        additions.resume();
        if (cluster.global != null) {
            cluster.global.resume(this);
        }
    }

    /** Instances that a region is to have beside those that it has, one after the other. */
    static final class InstanceCreation {
        private final AuroraControlPlane self;
        private final Timer creation;
        /** Durable: whether one is being created. */
        private boolean underWay;
        /** The key of the next draw. An earlier order then takes equally long, so runs with equal seeds stay comparable. */
        private int created;

        InstanceCreation(AuroraControlPlane self) {
            this.self = self;
            this.creation = new Timer(self, AuroraKinds.TIMER, this::done);
        }

        /** An operator wants one. Empty when it is under way, else why it is refused. */
        Optional<String> order() {
            if (!self.up()) {
                return Optional.of("the control plane is unavailable");
            }
            if (underWay) {
                return Optional.of("an instance is being created");
            }
            ensure();
            return Optional.empty();
        }

        /** Creates an instance, if none is being created. */
        void ensure() {
            if (!underWay) {
                underWay = true;
                set();
            }
        }

        private void set() {
            creation.set(self.world
                    .timers()
                    .start(self.config().instanceCreation, Randomness.key(Randomness.key(self.randomKey, 3), created)));
        }

        private void done() {
            underWay = false;
            created++;
            self.create(null);
            self.promoteIfStranded();
        }

        /** The control plane is back, and begins again what it was about to do. */
        void resume() {
            if (underWay) {
                set();
            }
        }
    }
}
