package dsqlsim.dsql.controlplane;

import dsqlsim.dsql.adjudicator.Adjudicator;
import dsqlsim.dsql.cluster.DsqlNode;
import dsqlsim.dsql.cluster.Kinds;
import dsqlsim.dsql.cluster.Layout;
import dsqlsim.dsql.controlplane.Drains.DrainedPart;
import dsqlsim.dsql.controlplane.HealthDiagnosis.Suspect;
import dsqlsim.dsql.controlplane.HealthMessages.DrainNews;
import dsqlsim.dsql.controlplane.Observations.Path;
import dsqlsim.dsql.journal.Journal;
import dsqlsim.dsql.queryprocessor.QueryProcessor;
import dsqlsim.random.Randomness;
import dsqlsim.text.Durations;
import dsqlsim.txn.Deadline;
import dsqlsim.txn.Deadline.DeadlineKind;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.world.Timer;
import java.util.ArrayList;
import java.util.List;

/**
 * A control plane's detector for degraded parts. It sleeps until a node complains, and then runs one round per interval: a
 * {@link Survey} sends probes, a {@link HealthDiagnosis} names the suspects, and a {@link Suspicion} adds up the evidence against each. A lasting
 * suspect is drained, or proposed for eviction, if a {@link TakeoverCheck} finds that the rest of the cluster can do its work.
 *
 * <p>No guarantee depends on this class. It only starts leadership transfers, elections and votes, which are safe at any time.
 */
public final class HealthMonitor {
    /** The drained parts are announced again after this many rounds. An announcement lapses after three such periods. */
    private static final int ROUNDS_PER_ANNOUNCEMENT = 8;

    private static final long NEVER = Long.MIN_VALUE / 2;

    final Survey survey;
    public final ServiceMeter service;

    private final ControlPlane self;
    final Peers peers;
    private final Layout layout;
    private final HealthRules rules;
    private final Timer timer;
    private final List<Suspicion> suspicions = new ArrayList<>();

    /** The last time at which there was a reason to probe the whole cluster. */
    private long alertAt = NEVER;

    /** The last time at which this region's own evidence pointed to another region. */
    private long foreignAlertAt = NEVER;

    private long roundAt = NEVER;
    private long announcedAt = NEVER;
    private int announcements;
    private int degradedPeer = -1;
    private long degradedAt = NEVER;

    HealthMonitor(ControlPlane self, Peers peers) {
        this.peers = peers;
        this.self = self;
        this.layout = self.layout();
        this.rules = self.config().health;
        this.survey = new Survey(self);
        this.service = new ServiceMeter(self.world(), rules);
        this.timer = rules.falseSuspicionsUntil() > 0
                ? new Timer(self, Kinds.TIMER, this::round)
                : Timer.routine(self, Kinds.TIMER, this::round);
    }

    /** Starts without any knowledge. The drains of an earlier incarnation lapse. */
    void begin() {
        for (Suspicion each : suspicions) {
            if (each.drained) {
                each.note(EventTypes.PART_RETURNED, "the control plane restarted");
            }
        }
        suspicions.clear();
        survey.discardResults();
        degradedAt = NEVER;
        if (now() < rules.falseSuspicionsUntil()) {
            alert();
        }
    }

    void onComplaint(Path path) {
        if (path.far().region != self.region) {
            foreignAlertAt = now();
        }
        survey.onComplaint(path);
        alert();
    }

    /** Probes the whole cluster for the next window. */
    void alert() {
        alertAt = now();
        wake();
    }

    /** Returns true while a complaint or a removable suspect keeps the whole cluster under probes. */
    public boolean isAlert() {
        return rules.on() && now() - alertAt < rules.window();
    }

    /** Returns true if the other control planes should probe too. */
    boolean alertsOthers() {
        return now() - foreignAlertAt < self.config().heartbeat * 2;
    }

    /** Adds the end of each drain whose part answers its probes again. */
    public void addDrainEnds(List<Deadline> all) {
        for (Suspicion each : drained()) {
            if (now() - each.lastBadAt > rules.window() && each.probation.nanos() < Long.MAX_VALUE / 2) {
                all.add(Deadline.at(
                        DeadlineKind.DRAIN,
                        each.part.name(layout),
                        "membership.stable-time",
                        each.lastBadAt + each.probation.nanos() + rules.interval()));
            }
        }
    }

    public boolean keepsSuspectedPeer() {
        return suspicions.stream().anyMatch(each -> each.kept && each.isRemembered());
    }

    /** Returns the zones and nodes of this region that fail direct probes, and are clearly worse than the rest. */
    List<ClusterPart> faultyParts() {
        List<ClusterPart> parts = new ArrayList<>();
        for (Suspicion each : suspicions) {
            if (each.part.region() == self.region && each.failsDirectProbes()) {
                parts.add(each.part);
            }
        }
        return parts;
    }

    /** Returns the peer that should be evicted although its heartbeats may arrive, or -1. */
    int degradedPeer() {
        return now() - degradedAt < self.config().detect ? degradedPeer : -1;
    }

    /** Returns the start of the evidence against a region, or the present time if there is none. */
    long suspectedSince(int region) {
        return suspicionOf(ClusterPart.ofRegion(region)).since();
    }

    /** Returns the time of the last probe that speaks against the return of a region. */
    long suspectedAt(int region) {
        return suspicionOf(ClusterPart.ofRegion(region)).lastSeriousAt;
    }

    /** Returns true if this region's probes fail more often in one region than in another, and not only at a single node. */
    boolean hearsWorse(int region, int other) {
        HealthDiagnosis diagnosis = diagnose();
        TakeoverCheck rest = new TakeoverCheck(self, diagnosis);
        Observations direct = diagnosis.direct.where(path -> !rest.hasZonalCause(path));
        Observations samples = direct.on(ClusterPart.ofRegion(region));
        return samples.bad().paths().size() > 1
                && samples.badShare() > direct.on(ClusterPart.ofRegion(other)).badShare();
    }

    /** Evidence against a region does not outlast a change of the membership.  */
    void onMembership() {
        degradedAt = NEVER;
        for (Suspicion each : suspicions) {
            if (each.part.isRegion()) {
                each.forget();
                each.degraded &= self.membership().evicted() == each.part.region();
            }
        }
    }

    /** Starts the rounds. They continue for as long as there is something to probe. */
    void wake() {
        if (rules.on() && !timer.isSet()) {
            timer.set(0);
        }
    }

    private void round() {
        if (now() - roundAt > 2 * rules.interval()) {
            survey.discardResults(); // After a pause, every probe would seem late.
            drained().forEach(each -> each.lastBadAt = now()); // The time without probes proves nothing.
        }
        roundAt = now();
        if (self.region < layout.fullRegions) {
            decide(diagnose());
        } else {
            survey.results(); // A witness needs a diagnosis only when it votes.
        }
        if (probe()) {
            timer.set(rules.interval());
        }
    }

    private HealthDiagnosis diagnose() {
        List<ClusterPart> known = suspicions.stream()
                .filter(Suspicion::isRemembered)
                .map(each -> each.part)
                .toList();
        return new HealthDiagnosis(
                layout, self.region, survey.results(), known, survey::leadersIn, peers::hasLocalFault);
    }

    /** Sends the probes of one round, and returns false if none is needed. */
    private boolean probe() {
        boolean alerted = now() - alertAt < rules.window();
        List<Path> watched = new ArrayList<>();
        drained().forEach(each -> watched.addAll(each.paths));
        boolean any = false;
        for (int region = 0; region < layout.controlPlanes.length; region++) {
            if (isWorthProbing(region, alerted)) {
                if (!any) {
                    survey.repeat(watched);
                }
                any = true;
                survey.probeNodes(region);
            }
        }
        if (alerted && self.region < layout.fullRegions) {
            survey.probePaths();
        }
        return any;
    }

    private boolean isWorthProbing(int region, boolean alerted) {
        if (region == self.region) {
            return alerted || !drained().isEmpty() || survey.expectsRelapse();
        }
        if (!self.membership().counts(region)) {
            return self.awaitsReturn(region);
        }
        return alerted && self.membership().counts(self.region);
    }

    private List<Suspicion> drained() {
        return suspicions.stream().filter(each -> each.drained).toList();
    }

    private void decide(HealthDiagnosis diagnosis) {
        TakeoverCheck rest = new TakeoverCheck(self, diagnosis);
        List<Suspicion> before = drained();
        before.forEach(each -> rest.exclude(each.part));
        List<Suspect> suspects = new ArrayList<>();
        for (Suspect each : diagnosis.findings) {
            Suspicion suspicion = suspicionOf(each.part());
            // Unspecific trouble delays the return of a drained part, but cannot drain that part again.
            boolean unspecific = rest.isUniform(each) || rest.isChance(each) || isHarmless(each);
            if (suspicion.drained || !unspecific) {
                suspicion.add(each);
            }
            if (!unspecific) {
                suspects.add(each);
            }
        }
        before.forEach(each -> considerReturn(each, rest));
        suspects.forEach(each -> considerRemoval(each, rest));
        if (now() < rules.falseSuspicionsUntil()) {
            suspectAtRandom(rest);
        }
        boolean due = !before.isEmpty() && now() - announcedAt >= ROUNDS_PER_ANNOUNCEMENT * rules.interval();
        if (due || !before.equals(drained())) {
            announce(rest);
        }
    }

    private boolean isHarmless(Suspect suspect) {
        return suspect.hasOnlyLightLoss(rules) && !service.isHarmed();
    }

    private Suspicion suspicionOf(ClusterPart part) {
        for (Suspicion each : suspicions) {
            if (each.part.equals(part)) {
                return each;
            }
        }
        suspicions.add(new Suspicion(self, part));
        return suspicions.get(suspicions.size() - 1);
    }

    private void considerRemoval(Suspect finding, TakeoverCheck rest) {
        Suspicion suspicion = suspicionOf(finding.part());
        if (!isRemovable(suspicion)) {
            return;
        }
        alertAt = now();
        if (suspicion.part.isRegion()) {
            foreignAlertAt = now();
        }
        // A part that has just recovered is still in the window.
        boolean current = now() - suspicion.lastBadAt <= survey.limit(suspicion.paths.get(0)) + 2 * rules.interval();
        long sustain = sustain(suspicion.part);
        if (current && suspicion.hasLasted(Math.min(rules.window(), sustain)) && rest.isHealthierThan(finding)) {
            suspicion.report();
            if (suspicion.hasLasted(sustain)) {
                self.rule(rest.isHealthierThan(finding), "removes-only-what-is-worse-than-the-rest");
                self.rule(!rest.isUniform(finding), "uniform-trouble-drains-nothing");
                self.rule(!isHarmless(finding), "light-loss-drains-nothing");
                if (suspicion.part.isRegion()) {
                    considerEviction(suspicion, rest);
                } else {
                    remove(suspicion, rest);
                }
            }
        }
    }

    /** An eviction stops all service in a region. A bad network justifies that only if it persists, and clients go unserved. */
    private void considerEviction(Suspicion suspicion, TakeoverCheck rest) {
        boolean harmful = !suspicion.blamesNetwork() || service.isHarmed() || peers.anyIsHarmed();
        boolean persistent = suspicion.badNanos() >= rules.sustain() / 2;
        if (harmful && persistent) {
            self.rule(harmful, "keeps-a-region-that-serves");
            self.rule(persistent, "brief-drops-evict-no-region");
            self.rule(
                    suspicion.paths.stream().noneMatch(each -> peers.hasLocalFault(each.far())),
                    "local-faults-evict-no-region");
            remove(suspicion, rest);
        } else if (!suspicion.kept) {
            suspicion.kept = true;
            suspicion.note(
                    EventTypes.REGION_KEPT,
                    harmful ? "its failures were brief" : "the harm counted so far is below health.harm-share");
        }
    }

    private boolean isRemovable(Suspicion suspicion) {
        ClusterPart part = suspicion.part;
        if (part.isRegion()) {
            return part.region() < layout.fullRegions
                    && part.region() != self.region
                    && self.membership().evicted() < 0
                    && self.config().eviction;
        }
        boolean inDrainedZone = part.node() != null && self.drains().covers(part.node());
        return part.region() == self.region && part.isDrainable() && !suspicion.drained && !inDrainedZone;
    }

    /** A region that is completely silent is left to the heartbeats, whose detection time therefore comes first. */
    private long sustain(ClusterPart part) {
        long heartbeats = Math.min(self.config().detect, Long.MAX_VALUE / 4) + rules.window();
        return part.isRegion() ? Math.max(rules.sustain(), heartbeats) : rules.sustain();
    }

    private void remove(Suspicion suspicion, TakeoverCheck rest) {
        self.rule(suspicion.hasLasted(rules.sustain()), "removes-only-a-lasting-suspect");
        if (suspicion.part.isRegion()) {
            if (degradedPeer() != suspicion.part.region()) {
                suspicion.noteRemoval(EventTypes.REGION_DEGRADED, "its eviction is proposed");
            }
            suspicion.degraded = true;
            degradedPeer = suspicion.part.region();
            degradedAt = now();
            self.onDegradedPeer();
        } else if (rest.canReplace(suspicion.part) && !isNeededForLoad(suspicion, rest)) {
            suspicion.drained = true;
            suspicion.probation.onRemoved(suspicion.since());
            rest.exclude(suspicion.part);
            suspicion.noteRemoval(EventTypes.PART_DRAINED, workOf(suspicion.part));
        }
    }

    /** A part that is only late does less harm than an overload of the rest. After such an overload, it stays for its probation. */
    private static boolean isNeededForLoad(Suspicion suspicion, TakeoverCheck rest) {
        return suspicion.stillServes() && (rest.isOverloadedWithout(suspicion.part) || suspicion.overloadedTheRest());
    }

    private static String workOf(ClusterPart part) {
        if (part.isZone()) {
            return "its shards, sessions and reads move to other zones";
        }
        if (part.node() instanceof Adjudicator) {
            return "another adjudicator leads its shard";
        }
        return part.node() instanceof QueryProcessor
                ? "its sessions move to other hosts"
                : "its reads move to other replicas";
    }

    private void considerReturn(Suspicion suspicion, TakeoverCheck rest) {
        long healthyFor = now() - suspicion.lastBadAt;
        boolean recovered = healthyFor > rules.window();
        if (!rest.canReplace(suspicion.part)) {
            restore(suspicion, "the remaining parts are no longer a healthy quorum");
        } else if ((recovered || suspicion.stillServes()) && rest.isOverloadedWithout(suspicion.part)) {
            suspicion.onOverload();
            restore(suspicion, "the remaining parts are overloaded");
        } else if (recovered && healthyFor >= suspicion.probation.nanos()) {
            self.atLeast(healthyFor, self.config().stableTime, "returns-after-the-stable-time");
            suspicion.probation.onReturned();
            suspicion.forget();
            restore(
                    suspicion,
                    "its probes were good for "
                            + Durations.format((double) Math.max(suspicion.probation.nanos(), rules.window())));
        }
    }

    private static void restore(Suspicion suspicion, String reason) {
        suspicion.drained = false;
        suspicion.note(EventTypes.PART_RETURNED, reason);
    }

    /** Tests that suspicion is never unsafe. */
    private void suspectAtRandom(TakeoverCheck rest) {
        alertAt = now();
        long bits = self.draw(17, now());
        List<DsqlNode> nodes = survey.nodesOf(self.region);
        DsqlNode node = nodes.get((int) Randomness.below(Randomness.mix(bits + 1), nodes.size()));
        ClusterPart part = switch ((int) Randomness.below(bits, 8)) {
            case 0 -> ClusterPart.ofRegion((int) Randomness.below(Randomness.mix(bits + 2), layout.fullRegions));
            case 1 -> ClusterPart.ofZone(self.region, node.zone);
            case 2, 3 ->
                ClusterPart.of(survey.leaderOf((int) Randomness.below(Randomness.mix(bits + 2), layout.shards)));
            default -> ClusterPart.of(node);
        };
        Suspicion suspicion = suspicionOf(part);
        if (isRemovable(suspicion)) {
            suspicion.invent(rules.sustain());
            suspicion.report();
            remove(suspicion, rest);
        }
    }

    private void announce(TakeoverCheck rest) {
        announcedAt = now();
        announcements++;
        List<DrainedPart> all = drained().stream()
                .map(each -> new DrainedPart(each.part, each.farZone()))
                .toList();
        Drains drains = new Drains(all, now() + 3 * ROUNDS_PER_ANNOUNCEMENT * rules.interval());
        long zones = all.stream().filter(each -> each.part().isZone()).count();
        self.rule(2 * zones < layout.geography.zones(self.region), "drains-a-minority-of-zones");
        self.onDrains(drains);
        self.send(layout.routers[self.region], new DrainNews(drains));
        for (DsqlNode each : survey.nodesOf(self.region)) {
            if (each instanceof Journal || each instanceof QueryProcessor) {
                self.send(each, new DrainNews(drains));
            }
        }
        for (int shard = 0; shard < layout.shards; shard++) {
            tellSuccessor(shard, drains, rest);
        }
    }

    /** Chooses a standby to replace a drained leader. Each announcement chooses another, in case the last one could not win. */
    private void tellSuccessor(int shard, Drains drains, TakeoverCheck rest) {
        List<Adjudicator> fit = new ArrayList<>(List.of(layout.adjudicators[shard]));
        if (fit.stream().noneMatch(drains::covers)) {
            return;
        }
        fit.removeIf(each -> !rest.isFit(each));
        if (fit.stream().anyMatch(each -> each.region == self.region)) {
            fit.removeIf(each -> each.region != self.region);
            if (fit.stream().anyMatch(each -> !drains.isFarZone(each.zone))) {
                fit.removeIf(each -> drains.isFarZone(each.zone));
            }
        }
        if (!fit.isEmpty()) {
            self.send(fit.get((shard + announcements) % fit.size()), new DrainNews(drains));
        }
    }

    private long now() {
        return self.world().now();
    }
}
