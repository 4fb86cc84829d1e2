package dsqlsim.dsql.controlplane;

import dsqlsim.dsql.cluster.DsqlNode;
import dsqlsim.ledger.Settings;
import dsqlsim.world.TcpSchedule;

/** The {@code health.*} parameters of the detector for degraded parts. Durations are in nanoseconds. */
public record HealthRules(
        boolean on,
        long interval,
        long window,
        long sustain,
        long late,
        long regionLate,
        double badShare,
        double harmShare,
        long harmLatency,
        double slowFactor,
        double regionSlowFactor,
        long falseSuspicionsUntil) {

    /** Light packet loss seldom hits this many consecutive packets. */
    private static final int OUTAGE_ROUNDS_MIN = 3;

    /** A packet that is lost twice holds up its connection for this time, because the timeout doubles. */
    private static final long TWO_RETRANSMISSIONS_NANOS = 3 * TcpSchedule.MIN_INTERVAL_NANOS;

    public static HealthRules of(Settings settings) {
        return new HealthRules(
                settings.on("health.detector"),
                settings.nanos("health.interval"),
                settings.nanos("health.window"),
                settings.nanos("health.sustain"),
                settings.nanos("health.late"),
                settings.nanos("health.region-late"),
                settings.number("health.bad-share"),
                settings.number("health.harm-share"),
                settings.nanos("health.harm-latency"),
                settings.number("health.slow-factor"),
                settings.number("health.region-slow-factor"),
                settings.nanos("health.false-suspicions-until"));
    }

    /** Returns the number of consecutive failed rounds that are an outage of a node, because light packet loss cannot explain them. */
    int outageRounds() {
        return (int) Math.max(OUTAGE_ROUNDS_MIN, TWO_RETRANSMISSIONS_NANOS / interval + 1);
    }

    /** Returns the extra delay, or the difference of clocks, that is still healthy between two nodes. */
    public long tolerance(DsqlNode one, DsqlNode other) {
        return one.region == other.region ? late : regionLate;
    }
}
