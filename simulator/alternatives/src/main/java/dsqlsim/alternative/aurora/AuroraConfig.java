package dsqlsim.alternative.aurora;

import dsqlsim.alternative.locking.EngineConfig;
import dsqlsim.kernel.Station;
import dsqlsim.kernel.TimerSetting;
import dsqlsim.ledger.AcuRange;
import dsqlsim.ledger.DnsCache;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.ledger.Settings;
import dsqlsim.random.Distribution;
import dsqlsim.vocabulary.RdsDeployment;

/** The constants of a run, read once from the assumption ledger. Durations are in nanoseconds. */
final class AuroraConfig {
    /** Limits the work of a run with an almost immediate detection. */
    private static final long MIN_HEARTBEAT_NANOS = 10_000_000L;

    static final String DETECTION = "aurora.failover-detect";

    /** Copies of storage, and how many of them a write and a read need. */
    static final int COPIES = 6;

    static final int WRITE_QUORUM = 4;
    static final int READ_QUORUM = 3;

    final EngineConfig engine;
    final RdsDeployment deployment;
    final boolean silentOldPrimary;
    final boolean readersAsked;

    /** Null if the instances have a fixed size. */
    final ServerlessCapacity.ScalingRules serverless;

    final int writerCapacity;

    final Distribution persist;
    final long storageResend;
    final TimerSetting segmentRepair;
    final int readers;
    final boolean standbyReads;
    final String readerTiers;
    final String readerSizes;
    final Distribution readerLag;
    final boolean lagPerRead;
    final long heartbeat;
    final long detect;

    /** The stall of commits after an RDS instance has lost its standby. It is unpublished, so it is 0 unless the scenario sets it. */
    final long standbyStallNanos;

    final TimerSetting promotionTime;
    final TimerSetting restartTime;

    /** The restart of a crashed writer. An RDS instance replays its log, as its promoted standby does. */
    final TimerSetting recoveryTime;

    final TimerSetting rebootTime;
    final long restartGrace;
    final TimerSetting demotionTime;
    final TimerSetting recreationTime;
    final boolean recreatesInSameZone;
    final boolean restartsOnDemotion;
    final boolean restartsLocalReaders;
    final boolean restartsSecondaryReaders;
    final boolean restartsOnRoleChange;
    final boolean stopsOnRoleChange;
    final TimerSetting instanceCreation;
    /** True if the driver, or RDS Proxy, follows the cluster's topology instead of DNS. */
    final boolean wrapper;

    /** True if the driver, or RDS Proxy, detects a silent instance by itself. */
    final boolean monitorsHosts;

    final boolean proxy;
    final boolean proxyNeedsReader;
    final long proxyDelay;
    final long proxyWait;
    final TimerSetting dnsUpdate;
    final TimerSetting plannedDnsUpdate;
    /** The longest time for which any client caches an address. */
    final long dnsTtl;
    /** The time for which a client that does not run on Java caches an address. */
    final long dnsTtlWithoutJavaNanos;

    final boolean agesDnsCache;
    final long topologyPoll;
    final long driverDetect;
    final boolean skipsGreenCatchUp;

    final Distribution lag;
    final long lagFor;
    final double bandwidth;
    final double recordSize;
    final long resend;
    final long applyInterval;
    final long dbRpo;
    final boolean dbRpoEverywhere;
    final boolean headless;
    final boolean regionalEndpoints;
    final TimerSetting failoverTime;
    final Distribution fenceTime;
    final long fenceWait;
    final boolean silentAfterFence;
    final TimerSetting switchoverTime;
    final Distribution completionTime;
    final long switchoverTimeout;
    final TimerSetting rebuildTime;
    final TimerSetting globalDnsUpdate;
    final String forwarding;
    final long forwardingIdle;
    final double forwardingShare;
    final TimerSetting repoint;

    AuroraConfig(
            Settings settings, boolean serializable, boolean readersAsked, boolean global, RdsDeployment deployment) {
        this.deployment = deployment;
        boolean rds = deployment.isInstance();
        silentOldPrimary = rds && settings.text("rds.old-primary").equals("silent");
        engine = new EngineConfig(settings, serializable);
        serverless = AcuRange.of(settings)
                .filter(each -> !deployment.isRds())
                .map(each -> ServerlessCapacity.ScalingRules.of(each, settings))
                .orElse(null);
        writerCapacity = serverless == null
                ? engine.capacity
                : (int) Math.ceil(serverless.range().max() / serverless.acuPerProcessor());
        this.readersAsked = readersAsked;
        persist = settings.distribution("aurora.persist");
        storageResend = settings.nanos("aurora.storage-resend");
        segmentRepair = settings.timer("aurora.segment-repair");
        readers = (int) Math.min(15, settings.number("aurora.readers"));
        standbyReads = !rds && settings.on("aurora.standby-reads");
        readerTiers = settings.text("aurora.reader-tiers");
        readerSizes = settings.text("aurora.reader-sizes");
        readerLag = settings.distribution("aurora.reader-lag");
        lagPerRead = settings.text("aurora.reader-lag-per").equals("read");
        long interval = Math.max(1, settings.nanos("aurora.heartbeat"));
        detect = settings.nanos(DETECTION);
        standbyStallNanos = deployment == RdsDeployment.MULTI_AZ && settings.overridden(DETECTION) ? detect : 0;
        // With rarer heartbeats, the control plane would replace every healthy writer.
        heartbeat = interval <= detect ? interval : Math.min(interval, Math.max(MIN_HEARTBEAT_NANOS, detect / 2));
        promotionTime = settings.timer(rds ? "rds.promotion-time" : "aurora.promotion-time");
        restartTime = settings.timer("aurora.restart-time");
        rebootTime = settings.timer("aurora.reboot-time");
        boolean replaysLog = rds && !settings.overridden("aurora.restart-time");
        recoveryTime = replaysLog ? promotionTime : restartTime;
        restartGrace = replaysLog && !settings.overridden("aurora.restart-grace")
                ? Long.MAX_VALUE
                : settings.nanos("aurora.restart-grace");
        demotionTime = settings.timer("aurora.demotion-time", "aurora.restart-time");
        recreationTime = settings.timer("aurora.recreation-time");
        recreatesInSameZone = settings.text("aurora.recreation-zone").equals("same");
        restartsOnDemotion = settings.text("aurora.demotion").equals("restart");
        restartsLocalReaders = settings.text("aurora.reader-restart").equals("all");
        restartsSecondaryReaders = !settings.text("aurora.reader-restart").equals("none");
        restartsOnRoleChange = !settings.text("aurora-global.role-change").equals("keep-running");
        stopsOnRoleChange = settings.text("aurora-global.role-change").equals("stop");
        instanceCreation = settings.timer("aurora.instance-creation");
        proxy = settings.text("aurora.driver").equals("proxy");
        monitorsHosts = !settings.text("aurora.driver").equals("dns");
        wrapper = proxy || (monitorsHosts && !rds); // The standby of an RDS instance has no address for a driver.
        proxyNeedsReader = proxy
                && (standbyReads || global || rds)
                && settings.text("aurora.proxy-reads").equals("readers");
        proxyDelay = proxy ? settings.nanos("aurora.proxy-delay") : 0;
        proxyWait = proxy ? settings.nanos("aurora.proxy-wait") : 0;
        dnsUpdate = settings.timer(rds ? "rds.dns-update" : "aurora.dns-update");
        plannedDnsUpdate = rds && !settings.overridden("aurora.planned-dns-update")
                ? dnsUpdate
                : settings.timer("aurora.planned-dns-update", "aurora.dns-update");
        dnsTtl = settings.nanos("aurora.dns-ttl");
        dnsTtlWithoutJavaNanos = DnsCache.nanos(settings, /* usesJava= */ false);
        agesDnsCache = settings.text("aurora.dns-cache-age").equals("random");
        topologyPoll = settings.nanos("aurora.topology-poll");
        driverDetect = settings.nanos("aurora.driver-detect");
        skipsGreenCatchUp = PlantedBug.of(settings.text("faults.planted-bug")) == PlantedBug.BLUE_GREEN_SKIPS_CATCH_UP;
        lag = settings.distribution("aurora-global.lag");
        lagFor = settings.nanos("aurora-global.lag-for");
        bandwidth = settings.number("aurora-global.bandwidth");
        recordSize = settings.number("aurora-global.record-size");
        resend = Math.max(1, settings.nanos("aurora-global.resend"));
        applyInterval = settings.nanos("aurora-global.apply-interval");
        dbRpo = settings.nanos("aurora-global.db-rpo");
        dbRpoEverywhere = settings.text("aurora-global.db-rpo-in").equals("all-regions");
        headless = settings.on("aurora-global.headless");
        regionalEndpoints = settings.text("aurora-global.endpoint").equals("regional");
        failoverTime = settings.timer("aurora-global.failover-time");
        fenceTime = settings.distribution("aurora-global.fence-time");
        silentAfterFence = settings.text("aurora-global.old-primary").equals("silent");
        fenceWait = settings.nanos("aurora-global.fence-wait");
        switchoverTime = settings.timer("aurora-global.switchover-time");
        completionTime = settings.distribution("aurora-global.completion-time");
        switchoverTimeout = settings.nanos("aurora-global.switchover-timeout");
        rebuildTime = settings.timer("aurora-global.rebuild-time");
        globalDnsUpdate = settings.timer("aurora-global.dns-update");
        forwarding = settings.text("aurora-global.write-forwarding");
        forwardingIdle = settings.nanos("aurora-global.forwarding-idle");
        forwardingShare = forwards() ? settings.number("aurora-global.forwarding-share") : 0;
        repoint = forwards() && regionalEndpoints
                ? settings.timer("aurora-global.repoint")
                : new TimerSetting("", Distribution.ZERO);
    }

    /** True if secondaries forward writes. */
    boolean forwards() {
        return !forwarding.equals("off");
    }

    /** The tier of a reader, from 0: the lowest is promoted first. */
    int tier(int reader) {
        return AcuRange.tier(readerTiers, reader, readers);
    }

    /** The processors of a reader, from 0. */
    int capacity(int reader) {
        if (serverless != null || engine.capacity == Station.UNLIMITED) {
            return writerCapacity;
        }
        int doublings = switch (readerSizes) {
            case "rising" -> reader + 1;
            case "falling" -> -(reader + 1);
            default -> 0;
        };
        return doublings >= 0
                ? (int) Math.min(1 << 20, (long) engine.capacity << doublings)
                : Math.max(1, engine.capacity >> -doublings);
    }
}
