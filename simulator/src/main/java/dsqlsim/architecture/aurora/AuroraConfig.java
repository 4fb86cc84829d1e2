package dsqlsim.architecture.aurora;

import dsqlsim.engine.EngineConfig;
import dsqlsim.kernel.Distribution;
import dsqlsim.kernel.Station;
import dsqlsim.ledger.PlantedBug;
import dsqlsim.ledger.Settings;
import dsqlsim.ledger.internal.AcuRange;
import dsqlsim.report.internal.RdsDeployment;

/** The constants of a run, read once from the assumption ledger. Durations are in nanoseconds. */
final class AuroraConfig {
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
    final Distribution segmentRepair;
    final int readers;
    final boolean standbyReads;
    final String readerTiers;
    final String readerSizes;
    final Distribution readerLag;
    final boolean lagPerRead;
    final long heartbeat;
    final long detect;
    final Distribution promotionTime;
    final Distribution restartTime;
    final Distribution rebootTime;
    final long restartGrace;
    final Distribution demotionTime;
    final Distribution recreationTime;
    final boolean recreatesInSameZone;
    final boolean restartsOnDemotion;
    final boolean restartsLocalReaders;
    final boolean restartsSecondaryReaders;
    final boolean restartsOnRoleChange;
    final boolean stopsOnRoleChange;
    final Distribution instanceCreation;
    /** True if the driver, or RDS Proxy, follows the cluster's topology instead of DNS. */
    final boolean wrapper;

    /** True if the driver, or RDS Proxy, detects a silent instance by itself. */
    final boolean monitorsHosts;

    final boolean proxy;
    final boolean proxyNeedsReader;
    final long proxyDelay;
    final long proxyWait;
    final Distribution dnsUpdate;
    final Distribution plannedDnsUpdate;
    final long dnsTtl;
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
    final Distribution failoverTime;
    final Distribution fenceTime;
    final long fenceWait;
    final Distribution switchoverTime;
    final Distribution completionTime;
    final long switchoverTimeout;
    final Distribution rebuildTime;
    final Distribution globalDnsUpdate;
    final String forwarding;
    final long forwardingIdle;
    final double forwardingShare;
    final Distribution repoint;

    AuroraConfig(Settings settings, boolean serializable, boolean readersAsked, boolean global) {
        deployment = global ? RdsDeployment.NONE : RdsDeployment.of(RdsDeployment.ARCHITECTURE, settings::text);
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
        segmentRepair = settings.distribution("aurora.segment-repair");
        readers = (int) Math.min(15, settings.number("aurora.readers"));
        standbyReads = !rds && settings.on("aurora.standby-reads");
        readerTiers = settings.text("aurora.reader-tiers");
        readerSizes = settings.text("aurora.reader-sizes");
        readerLag = settings.distribution("aurora.reader-lag");
        lagPerRead = settings.text("aurora.reader-lag-per").equals("read");
        heartbeat = Math.max(1, settings.nanos("aurora.heartbeat"));
        detect = settings.nanos("aurora.failover-detect");
        promotionTime = settings.distribution(rds ? "rds.promotion-time" : "aurora.promotion-time");
        restartTime = settings.distribution("aurora.restart-time");
        rebootTime = settings.distribution("aurora.reboot-time");
        restartGrace = settings.nanos("aurora.restart-grace");
        demotionTime = specific(settings, "aurora.demotion-time", "aurora.restart-time");
        recreationTime = settings.distribution("aurora.recreation-time");
        recreatesInSameZone = settings.text("aurora.recreation-zone").equals("same");
        restartsOnDemotion = settings.text("aurora.demotion").equals("restart");
        restartsLocalReaders = settings.text("aurora.reader-restart").equals("all");
        restartsSecondaryReaders = !settings.text("aurora.reader-restart").equals("none");
        restartsOnRoleChange = !settings.text("aurora-global.role-change").equals("keep-running");
        stopsOnRoleChange = settings.text("aurora-global.role-change").equals("stop");
        instanceCreation = settings.distribution("aurora.instance-creation");
        proxy = settings.text("aurora.driver").equals("proxy");
        monitorsHosts = !settings.text("aurora.driver").equals("dns");
        wrapper = proxy || (monitorsHosts && !rds); // The standby of an RDS instance has no address for a driver.
        proxyNeedsReader = proxy
                && (standbyReads || global || rds)
                && settings.text("aurora.proxy-reads").equals("readers");
        proxyDelay = proxy ? settings.nanos("aurora.proxy-delay") : 0;
        proxyWait = proxy ? settings.nanos("aurora.proxy-wait") : 0;
        dnsUpdate = settings.distribution(rds ? "rds.dns-update" : "aurora.dns-update");
        plannedDnsUpdate = rds && !settings.overridden("aurora.planned-dns-update")
                ? dnsUpdate
                : specific(settings, "aurora.planned-dns-update", "aurora.dns-update");
        dnsTtl = settings.nanos("aurora.dns-ttl");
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
        failoverTime = settings.distribution("aurora-global.failover-time");
        fenceTime = settings.distribution("aurora-global.fence-time");
        fenceWait = settings.nanos("aurora-global.fence-wait");
        switchoverTime = settings.distribution("aurora-global.switchover-time");
        completionTime = settings.distribution("aurora-global.completion-time");
        switchoverTimeout = settings.nanos("aurora-global.switchover-timeout");
        rebuildTime = settings.distribution("aurora-global.rebuild-time");
        globalDnsUpdate = settings.distribution("aurora-global.dns-update");
        forwarding = settings.text("aurora-global.write-forwarding");
        forwardingIdle = settings.nanos("aurora-global.forwarding-idle");
        forwardingShare = forwards() ? settings.number("aurora-global.forwarding-share") : 0;
        repoint = forwards() && regionalEndpoints ? settings.distribution("aurora-global.repoint") : Distribution.ZERO;
    }

    /** Returns the parameter for a special case, unless the scenario sets only the general one. */
    private static Distribution specific(Settings settings, String id, String generalId) {
        return settings.distribution(settings.overridden(generalId) && !settings.overridden(id) ? generalId : id);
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
