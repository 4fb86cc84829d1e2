package dsqlsim.alternative.selfmanaged;

import dsqlsim.alternative.locking.EngineConfig;
import dsqlsim.architecture.Outlook.BackupAge;
import dsqlsim.kernel.TimerSetting;
import dsqlsim.ledger.BackupPeriod;
import dsqlsim.ledger.Settings;
import dsqlsim.random.Distribution;

/** The constants of a run, read once from the assumption ledger. Durations are in nanoseconds. */
final class SelfManagedConfig {
    private static final double YEAR_SECONDS = 365 * 86_400.0;
    private static final int DURATION_QUANTILES = 16;

    final EngineConfig engine;
    final Distribution persist;
    final TimerSetting restartTime;

    // standby
    final int standbys;
    final boolean synchronous;

    /** True if synchronous commits wait while no standby is left. */
    final boolean strict;

    final long resend;
    final long followTime;
    /** Null unless failover is automatic. */
    final AgentConfig agents;

    final TimerSetting promoteTime;

    // backups
    final long backupEvery;
    final Distribution backupPhase;
    final Distribution backupDuration;
    final double backupFailure;
    final boolean backupElsewhere;
    final int backupsKept;
    final long logEvery;

    // people
    final long checkEvery;
    final TimerSetting detect;
    final TimerSetting decide;
    final TimerSetting provision;
    final TimerSetting validate;
    final TimerSetting repoint;
    final double dataSize;
    final double restoreBytesPerSecond;

    SelfManagedConfig(Settings settings, boolean serializable) {
        boolean general = settings.overridden("engine.keepalive") && !settings.overridden("self-managed.keepalive");
        engine = new EngineConfig(settings, serializable, general ? "engine.keepalive" : "self-managed.keepalive");
        persist = settings.distribution("self-managed.persist");
        boolean standby = !settings.text("self-managed.standby").equals("none");
        standbys = standby ? (int) settings.number("self-managed.standbys") : 0;
        synchronous = settings.text("self-managed.standby").equals("sync");
        followTime = settings.nanos("self-managed.follow-time");
        resend = settings.nanos("self-managed.resend-after");
        boolean automatic = settings.text("self-managed.failover").equals("automatic") && standby;
        strict = synchronous && (!automatic || settings.on("self-managed.sync-strict"));
        agents = automatic ? new AgentConfig(settings) : null;
        restartTime = automatic ? agents.restartTime : settings.timer("self-managed.restart-time");
        promoteTime = automatic ? agents.promoteTime : settings.timer("self-managed.promote-time");
        backupEvery = settings.nanos("self-managed.backup-every");
        backupPhase = settings.distribution("self-managed.backup-phase");
        backupDuration = settings.distribution("self-managed.backup-duration");
        backupFailure = settings.number("self-managed.backup-failure");
        backupElsewhere = settings.text("self-managed.backup-place").equals("other-region");
        backupsKept = (int) Math.max(1, settings.number("self-managed.backups-kept"));
        logEvery = settings.nanos("self-managed.log-every");
        checkEvery = settings.nanos("self-managed.check-every");
        // A stated operator's time holds for every architecture, unless the scenario also states this one's own times.
        boolean stated = settings.overridden("compare.decision-time")
                && !settings.overridden("self-managed.detect")
                && !settings.overridden("self-managed.decide");
        // An alarm or a timed order of the scenario replaces the default detection time.
        detect = stated && settings.hasLedgerDefault("self-managed.detect")
                ? new TimerSetting("self-managed.detect", Distribution.ZERO)
                : settings.timer("self-managed.detect");
        decide = stated ? settings.timer("compare.decision-time") : settings.timer("self-managed.decide");
        provision = settings.timer("self-managed.provision");
        validate = settings.timer("self-managed.validate");
        repoint = settings.timer("self-managed.repoint");
        dataSize = settings.number("self-managed.data-size");
        restoreBytesPerSecond = settings.number("self-managed.restore-bandwidth");
    }

    /**
     * Returns the age of the newest restorable state in a system that has been in service. A backup holds the data as of its start, and each
     * unreadable backup adds one period. Without backups the age counts as one year.
     */
    BackupAge backupAge() {
        double duration = backupDuration.mean() / 1e9;
        BackupPeriod periods = new BackupPeriod(backupEvery, backupDuration);
        double period = 0;
        double squares = 0;
        for (int i = 0; i < DURATION_QUANTILES; i++) {
            double seconds = periods.seconds((i + 0.5) / DURATION_QUANTILES);
            period += seconds / DURATION_QUANTILES;
            squares += seconds * seconds / DURATION_QUANTILES;
        }
        double unreadable = Math.min(backupsKept - 1.0, backupFailure / (1 - backupFailure));
        double mean = Math.min(YEAR_SECONDS, squares / period / 2 + duration + unreadable * period);
        double longest = periods.seconds(BackupPeriod.LONGEST) + backupDuration.quantile(BackupPeriod.LONGEST) / 1e9;
        double max = Math.max(mean, Math.min(YEAR_SECONDS, longest));
        double log = logEvery / 1e9;
        return new BackupAge(Math.min(mean, log / 2), Math.min(max, log));
    }

    /** How long the data take over the wire, in nanoseconds. */
    long copyNanos() {
        return (long) (dataSize / restoreBytesPerSecond * 1e9);
    }
}
