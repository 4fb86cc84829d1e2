package dsqlsim.dsql.controlplane;

import dsqlsim.dsql.cluster.DsqlNode;
import dsqlsim.dsql.controlplane.HealthDiagnosis.Suspect;
import dsqlsim.dsql.controlplane.Observations.Path;
import dsqlsim.dsql.controlplane.Observations.ProbeFailure;
import dsqlsim.dsql.controlplane.Observations.ProbeResult;
import dsqlsim.kernel.TimerLog;
import dsqlsim.vocabulary.EventTypes;
import java.util.List;

/** A control plane's record of one part. Evidence is remembered for a stable time, so that the episodes of a flapping part add up. */
final class Suspicion {
    /** A part is removed only after this many rounds with a bad probe. Two brief stalls are not enough. */
    private static final int BAD_ROUNDS_MIN = 8;

    /** This many of a drained part's bad paths are probed until it returns. */
    private static final int WATCHED_PATHS_MAX = 6;

    final ClusterPart part;
    final Probation probation;
    boolean drained;

    /** True if this is a region whose eviction was considered and rejected. */
    boolean kept;

    /** The paths that were bad when the part was last suspected. */
    List<Path> paths = List.of();

    /** The departure of the latest bad probe. */
    long lastBadAt = Long.MIN_VALUE / 2;

    /** The same, without the mild network trouble of a region that was evicted only for its silence. */
    long lastSeriousAt = lastBadAt;

    /** True from the detector's proposal to evict this region until its readmission. */
    boolean degraded;

    private final ControlPlane self;
    private final HealthRules rules;
    private long since;
    private int badRounds;
    private boolean reported;
    private String reason = "";
    private ProbeFailure symptom = ProbeFailure.SILENT;

    /** The time at which the part last returned because the rest was overloaded, or -1. */
    private long overloadAt = -1;

    Suspicion(ControlPlane self, ClusterPart part) {
        this.self = self;
        this.part = part;
        this.rules = self.config().health;
        this.probation = new Probation(self);
    }

    void add(Suspect finding) {
        Observations bad = finding.samples().bad();
        long[] times = bad.all().stream()
                .mapToLong(ProbeResult::sentAt)
                .filter(at -> at > lastBadAt)
                .sorted()
                .toArray();
        if (!isRemembered()) {
            forget();
        }
        for (long at : times) {
            if (at > lastBadAt) {
                since = badRounds++ == 0 ? at : since;
                lastBadAt = at;
            }
        }
        symptom = bad.symptom();
        boolean mild = !degraded
                && (symptom == ProbeFailure.LATE
                        || (symptom == ProbeFailure.SILENT && self.health.peers.isOnlyDelayed(part.region()))
                        || (symptom == ProbeFailure.LOSS
                                && finding.samples().badShare() < HealthDiagnosis.NODE_SHARE_MIN));
        long before = lastSeriousAt;
        lastSeriousAt = mild ? before : lastBadAt;
        self.rule(!mild || lastSeriousAt == before, "mild-trouble-delays-no-return");
        List<Path> all = bad.paths();
        paths = List.copyOf(all.subList(0, Math.min(all.size(), WATCHED_PATHS_MAX)));
        if (!reported) {
            reason = symptom.text + link(bad) + " (" + bad.size() + " of "
                    + finding.samples().size() + ")";
        }
    }

    /** Adds enough evidence for a removal, without any probe. */
    void invent(long sustain) {
        lastBadAt = self.world().now();
        lastSeriousAt = lastBadAt;
        since = lastBadAt - sustain;
        badRounds = BAD_ROUNDS_MIN;
        reason = "a false suspicion was injected";
    }

    boolean isRemembered() {
        return (self.world().now() - lastBadAt - rules.window()) <= Math.max(self.config().stableTime, rules.window());
    }

    /** Discards the evidence. Probes that are already counted do not count again. */
    void forget() {
        badRounds = 0;
        reported = false;
        kept = false;
    }

    /** Returns true if bad probes have kept coming for a time. */
    boolean hasLasted(long nanos) {
        return badRounds >= BAD_ROUNDS_MIN && lastBadAt - since >= nanos;
    }

    /** Returns the total length of the rounds with a bad probe. */
    long badNanos() {
        return badRounds * rules.interval();
    }

    boolean blamesNetwork() {
        return symptom.isOfNetwork();
    }

    boolean failsDirectProbes() {
        return reported
                && self.world().now() - lastBadAt <= rules.window()
                && paths.stream().anyMatch(Path::isDirect);
    }

    /** Returns the time of the first bad probe that is remembered, or the present time. */
    long since() {
        return badRounds > 0 && isRemembered() ? since : self.world().now();
    }

    /** Returns true if the part answers most probes, although late. */
    boolean stillServes() {
        return symptom.stillServes();
    }

    void onOverload() {
        overloadAt = self.world().now();
        probation.onReturned();
    }

    boolean overloadedTheRest() {
        return overloadAt >= 0 && self.world().now() - overloadAt < probation.nanos();
    }

    void report() {
        if (!reported) {
            reported = true;
            note(EventTypes.PART_SUSPECTED, reason);
        }
    }

    /** Reports the removal of the part, and the time for which its evidence had to last. */
    void noteRemoval(String event, String detail) {
        long now = self.world().now();
        self.world()
                .timers()
                .waited("health.sustain", "detection of a degraded part", TimerLog.CLUSTER, now - rules.sustain(), now);
        note(event, detail);
    }

    void note(String event, String detail) {
        self.world()
                .observer()
                .noted(event, part.name(self.layout()), detail, self.world().now());
    }

    /** Returns the zone of this region at the other end of all bad paths, or -1. */
    int farZone() {
        ClusterPart far = farEnd(paths);
        return far.isZone() && far.region() == part.region() ? far.zone() : -1;
    }

    private String link(Observations bad) {
        ClusterPart far = farEnd(bad.paths());
        return far.equals(part) ? "" : " on its link to " + far.name(self.layout());
    }

    /** Returns the zone or region at the other end of all paths. Returns the part itself if there is none. */
    private ClusterPart farEnd(List<Path> bad) {
        ClusterPart common = part;
        for (Path path : bad) {
            DsqlNode end = part.contains(path.far()) ? path.near() : path.far();
            ClusterPart place = end.region == part.region()
                    ? ClusterPart.ofZone(end.region, end.zone)
                    : ClusterPart.ofRegion(end.region);
            if (path.isDirect() || (!common.equals(part) && !common.equals(place))) {
                return part;
            }
            common = place;
        }
        return common;
    }
}
