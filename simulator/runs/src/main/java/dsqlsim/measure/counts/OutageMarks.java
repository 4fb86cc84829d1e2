package dsqlsim.measure.counts;

import dsqlsim.measure.counts.NotedEvents.Mark;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.measure.plan.ScenarioTraits.ClientTraits;
import dsqlsim.vocabulary.EventTypes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/** The events during an outage of a region's users that may have ended it. Times are {@link #NONE} for what did not happen. */
public final class OutageMarks {
    public static final long NONE = -1;
    /**
     * The tolerance between notes: a server is noted with the first answer, a little after service was back; what stops it comes a
     * little before somebody is not served.
     */
    private static final long NOTED_NANOS = 100_000_000L;
    /** An outage is over when most are served of those who begin in the next second: it may end so long before the reason for it. */
    private static final long SECOND_NANOS = 1_000_000_000L;

    /** The usual limit of the wait for a connection. */
    private static final long POOL_WAIT_NANOS = 30_000_000_000L;

    static final List<String> RESTORE_STEPS = List.of(
            EventTypes.MISTAKE_NOTICED,
            EventTypes.RESTORE_ORDERED,
            EventTypes.CLUSTER_RESTORED,
            EventTypes.CLIENTS_REPOINTED);

    private static final List<String> HEALTH_CHANGES =
            List.of(EventTypes.APPLICATION_HEALTHY, EventTypes.APPLICATION_UNHEALTHY);
    private static final List<String> TAKEOVERS = List.of(EventTypes.FAILOVER_DONE, EventTypes.SWITCHOVER_DONE);

    private final MeasurePlan plan;
    private final IntUnaryOperator regionOfNode;
    private final int region;
    private final Period outage;
    private final NotedEvents events;
    /** The injections and repairs of the faults that caused the outage, at any time. */
    private final List<Mark> ofCauses;

    private final List<Mark> marks;

    /** Injections and repairs of faults that are not among the {@code causes} are left out. */
    public OutageMarks(
            MeasurePlan plan,
            NotedEvents events,
            List<Integer> causes,
            IntUnaryOperator regionOfNode,
            int region,
            Period outage) {
        this.plan = plan;
        this.regionOfNode = regionOfNode;
        this.region = region;
        this.outage = outage;
        this.events = events;
        this.ofCauses = events.ofFaults(causes);
        this.marks = during(NOTED_NANOS);
    }

    private OutageMarks(OutageMarks same, Period outage, long afterNanos) {
        this.plan = same.plan;
        this.regionOfNode = same.regionOfNode;
        this.region = same.region;
        this.outage = outage;
        this.events = same.events;
        this.ofCauses = same.ofCauses;
        this.marks = during(afterNanos);
    }

    private List<Mark> during(long afterNanos) {
        return events.all().touching(outage.from() - NOTED_NANOS, outage.to() + afterNanos).stream()
                .filter(mark -> mark.fault() < 0 || ofCauses.stream().anyMatch(each -> each.fault() == mark.fault()))
                .toList();
    }

    /** Adds the events for which the first served request can have waited. The outage ends at the start of that request. */
    public OutageMarks withLateSteps() {
        return new OutageMarks(this, outage, 2 * SECOND_NANOS);
    }

    /** The same marks, for what is left of the outage after a time. */
    public OutageMarks since(long time) {
        return new OutageMarks(this, new Period(time, outage.to()), NOTED_NANOS);
    }

    /** The same marks, for the part of the outage before a time. */
    public OutageMarks until(long time) {
        return new OutageMarks(this, new Period(outage.from(), time), NOTED_NANOS);
    }

    /** Returns true if the operators' repair that was under way at a time came to nothing, because the primary returned first. */
    public boolean isAbandoned(long time) {
        List<String> ends = List.of(EventTypes.REPAIR_ABANDONED, EventTypes.STANDBY_PROMOTED, EventTypes.RESTORED);
        return events.has(EventTypes.REPAIR_ABANDONED)
                && events.all()
                        .first(time, Long.MAX_VALUE, mark -> ends.contains(mark.type()))
                        .filter(mark -> mark.type().equals(EventTypes.REPAIR_ABANDONED))
                        .isPresent();
    }

    /** True if a fault lasted at a time. */
    public boolean struck(long time) {
        return lastingKind(time) != null;
    }

    /** The kind of the latest fault that lasted at a time; null without one. */
    public String lastingKind(long time) {
        List<Integer> lasting = lasting(time);
        return lasting.isEmpty()
                ? null
                : plan.faults().get(lasting.get(lasting.size() - 1)).kind();
    }

    /** Returns true if a shard elected three leaders while one of the selected faults lasted. Such elections are symptoms, and no recovery. */
    public boolean electsRepeatedly(IntPredicate faults) {
        List<Integer> shards = marks.stream()
                .filter(each -> each.type().equals(EventTypes.LEADER_ELECTED))
                .filter(each -> lasting(each.at()).stream().anyMatch(faults::test))
                .map(Mark::shard)
                .toList();
        return shards.stream()
                .anyMatch(each -> shards.stream().filter(each::equals).count() > 2);
    }

    /** The period around a time in which no fault began or ended. */
    public Period unchangedAround(long time) {
        long from = 0;
        long to = FaultWindows.NEVER;
        for (Mark mark : ofCauses) {
            if (mark.at() <= time) {
                from = Math.max(from, mark.at());
            } else {
                to = Math.min(to, mark.at());
            }
        }
        return new Period(from, to);
    }

    /** The last time at which the cluster grew while a surge lasted. */
    public long grewUnderLoad(long end) {
        long grew = lastUpTo(end, EventTypes.SPLIT_DONE, EventTypes.REPLICA_ADDED);
        boolean surge = grew != NONE
                && lasting(grew).stream()
                        .anyMatch(each -> plan.faults().get(each).kind().equals("load"));
        return surge ? grew : NONE;
    }

    private List<Integer> lasting(long time) {
        List<Integer> lasting = new ArrayList<>();
        for (Mark mark : ofCauses) {
            if (mark.at() <= time && !isAnswer(mark)) {
                if (mark.type().equals(EventTypes.FAULT_INJECTED)) {
                    lasting.add(mark.fault());
                } else {
                    lasting.remove(Integer.valueOf(mark.fault()));
                }
            }
        }
        return lasting;
    }

    /** True for operator actions and maintenance, whose end is not the end of a failure. */
    private boolean isAnswer(Mark mark) {
        MeasurePlan.FaultEntry fault = plan.faults().get(mark.fault());
        return FaultWindows.isAnswer(fault) || MaintenancePhases.isMaintenance(fault);
    }

    /** The phases of maintenance that overlap the outage. */
    public List<MaintenancePhases.MaintenancePhase> maintenance() {
        return MaintenancePhases.within(events, outage.from(), outage.to());
    }

    /** Returns true if an accelerator found an application unhealthy. */
    public boolean byAccelerator() {
        return marks.stream()
                .anyMatch(mark -> mark.type().equals(EventTypes.APPLICATION_UNHEALTHY)
                        && mark.detail().endsWith("accelerator"));
    }

    /** The first of some types. */
    public long first(String... types) {
        return first(mark -> Arrays.asList(types).contains(mark.type()));
    }

    private long first(Predicate<Mark> which) {
        return marks.stream().filter(which).findFirst().map(this::at).orElse(NONE);
    }

    /** The last of some types up to a time. */
    public long lastUpTo(long end, String... types) {
        return last(mark -> at(mark) <= end && Arrays.asList(types).contains(mark.type()));
    }

    private long last(Predicate<Mark> which) {
        long at = NONE;
        for (Mark mark : marks) {
            at = which.test(mark) ? at(mark) : at;
        }
        return at;
    }

    /** The last event from the start of the outage until some time after its end. */
    private long lastWithin(long afterNanos, Predicate<Mark> which) {
        return events.all()
                .last(outage.from(), outage.to() + afterNanos, which)
                .map(this::at)
                .orElse(NONE);
    }

    private long at(Mark mark) {
        return Math.min(mark.at(), outage.to());
    }

    /** When the last fault ended that was over by a time. */
    public long healedUpTo(long end) {
        return last(mark -> mark.at() <= end && isHealing(mark));
    }

    /** When the last fault ended that may be why users were served again at a time: it may be told a little later. */
    public long healedAbout(long end) {
        long at = NONE;
        for (Mark mark : ofCauses) {
            boolean meant = isHealing(mark) && mark.at() >= outage.from() && mark.at() <= end + SECOND_NANOS;
            at = meant ? Math.min(mark.at(), end) : at;
        }
        return at;
    }

    private boolean isHealing(Mark mark) {
        return mark.type().equals(EventTypes.FAULT_HEALED) && !isAnswer(mark);
    }

    /** True if a fault was over about when the outage was. */
    public boolean healedAtItsEnd() {
        return ofCauses.stream().anyMatch(mark -> isHealing(mark) && Math.abs(mark.at() - outage.to()) <= SECOND_NANOS);
    }

    /** The last event of a type at a node of the clients' own region. */
    public long lastInRegion(String type) {
        return last(mark -> mark.type().equals(type) && regionOfNode.applyAsInt(mark.node()) == region);
    }

    /**
     * When the last of the shards that lost their leader together had the first successor. Who is elected later, or takes over from
     * a leader that serves, has nothing to do with it.
     */
    public long elected() {
        int first = firstElection();
        long at = NONE;
        for (int i = first < 0 ? marks.size() : first; i < marks.size(); i++) {
            Mark mark = marks.get(i);
            boolean successor =
                    mark.type().equals(EventTypes.LEADER_ELECTED) && !has(mark.shard(), i, EventTypes.LEADER_ELECTED);
            if (successor
                    && (i == first || has(mark.shard(), first, EventTypes.LEADER_LOST, EventTypes.STEPPED_DOWN))) {
                at = at(mark);
            }
        }
        return at;
    }

    private int firstElection() {
        for (int i = 0; i < marks.size(); i++) {
            if (marks.get(i).type().equals(EventTypes.LEADER_ELECTED)
                    && !has(marks.get(i).shard(), i, EventTypes.HAND_OVER)) {
                return i;
            }
        }
        return -1;
    }

    /** True if one of some types happened to a shard before the mark of an index. */
    private boolean has(int shard, int index, String... types) {
        return marks.subList(0, index).stream()
                .anyMatch(mark -> mark.shard() == shard && Arrays.asList(types).contains(mark.type()));
    }

    /** The time at which the failure was detected. After a takeover, failed candidacies in the old leader's region do not count. */
    public long detected() {
        if (!tookOver()) {
            return first(EventTypes.CANDIDACY, EventTypes.FAILURE_DETECTED);
        }
        int successor = regionOfNode.applyAsInt(marks.get(firstElection()).node());
        return first(mark -> mark.type().equals(EventTypes.FAILURE_DETECTED)
                || (mark.type().equals(EventTypes.CANDIDACY) && regionOfNode.applyAsInt(mark.node()) == successor));
    }

    /** The time at which a region was evicted, if the new leaders were elected after it. */
    public long evicted() {
        return tookOver() ? NONE : first(EventTypes.EVICTION_DECIDED);
    }

    /**
     * The last time at which the detector drained a part or gave up a region, if the outage then ended soon enough to have waited for it.
     * A stopped part is drained too, but other steps usually replace it.
     */
    public long removedAsDegraded() {
        long at = NONE;
        for (Mark mark : events.all().touching(outage.from(), outage.to() + SECOND_NANOS)) {
            boolean removal = mark.type().equals(EventTypes.PART_DRAINED)
                    || (mark.type().equals(EventTypes.REGION_DEGRADED) && evictsAfter(mark));
            if (removal && mark.at() > outage.from()) {
                String kind = lastingKind(mark.at());
                boolean stopped = "crash".equals(kind) || "zone-outage".equals(kind) || "region-outage".equals(kind);
                long soon =
                        stopped ? SECOND_NANOS : Math.max(OutageRules.RULES.lastingNanos(), mark.at() - outage.from());
                if (outage.to() - mark.at() <= soon) {
                    at = at(mark);
                }
            }
        }
        return at;
    }

    private boolean evictsAfter(Mark suspicion) {
        return events.all().touching(suspicion.at(), outage.to() + 2 * SECOND_NANOS).stream()
                .anyMatch(mark -> mark.type().equals(EventTypes.EVICTION_DECIDED));
    }

    /** True if a standby in another region replaced the leader without waiting for the eviction of the leader's region. */
    public boolean tookOver() {
        int election = firstElection();
        long evicted = first(EventTypes.EVICTION_DECIDED);
        if (election < 0 || (evicted != NONE && evicted <= marks.get(election).at())) {
            return false;
        }
        Mark successor = marks.get(election);
        Predicate<Mark> led = mark -> mark.shard() == successor.shard()
                && (mark.type().equals(EventTypes.LEADER_ELECTED) || mark.type().startsWith(EventTypes.LEADER_LOST));
        Mark before = events.all().last(Long.MIN_VALUE, successor.at() - 1, led).orElse(successor);
        return regionOfNode.applyAsInt(before.node()) != regionOfNode.applyAsInt(successor.node());
    }

    /**
     * The time at which the health check failed, if the region's clients follow DNS and the fault outlasts the outage. Weighted answers can
     * end an outage earlier by chance.
     */
    public long unhealthyDuringFault() {
        if (!followsDns() || !events.has(EventTypes.ENDPOINT_UNHEALTHY)) {
            return NONE;
        }
        return events.all()
                .first(outage.from(), Long.MAX_VALUE, mark -> mark.type().equals(EventTypes.ENDPOINT_UNHEALTHY))
                .filter(mark -> healedUpTo(outage.to()) == NONE && !healedAtItsEnd() && struck(outage.to()))
                .map(this::at)
                .orElse(NONE);
    }

    /** Returns true if health checks failed for several endpoints, so that clients may have had none to move to. */
    public boolean lostSeveralEndpoints() {
        return marks.stream()
                        .filter(mark -> mark.type().equals(EventTypes.ENDPOINT_UNHEALTHY))
                        .map(Mark::subject)
                        .distinct()
                        .count()
                > 1;
    }

    /**
     * Returns the time at which the region's clients were served by another endpoint, which they found by name or by trying. The first
     * answer can follow the end of the outage, because requests are counted by their start.
     */
    public long rerouted(boolean byName) {
        Predicate<Mark> moved = mark -> mark.type().equals(EventTypes.REROUTED)
                && plan.workloads().stream()
                        .anyMatch(load -> load.name().equals(mark.subject())
                                && load.region() == region
                                && load.byName() == byName);
        return byName && !healedAtItsEnd() && !healedBeforeDnsReacted()
                ? lastWithin(OutageRules.RULES.lastingNanos(), moved)
                : last(moved);
    }

    /** Returns true if a fault ended, and DNS had withdrawn no endpoint by the end of the outage. A later move did not end it then. */
    private boolean healedBeforeDnsReacted() {
        List<String> withdrawals = List.of(EventTypes.ENDPOINT_UNHEALTHY, EventTypes.ENDPOINT_TAKEN_OUT);
        return healedUpTo(outage.to()) != NONE
                && events.ofTypes(withdrawals).stream().noneMatch(mark -> mark.at() <= outage.to());
    }

    /**
     * Returns true if the home of all the region's workloads was evicted during the outage, and none has moved since.
     *
     * @param homes the index of the region whose endpoint a workload uses, by the workload's index
     */
    public boolean isStranded(IntUnaryOperator homes) {
        long evicted = first(mark -> mark.type().equals(EventTypes.EVICTION_DECIDED)
                && IntStream.range(0, plan.workloads().size())
                        .filter(each -> plan.workloads().get(each).region() == region)
                        .allMatch(each -> homes.applyAsInt(each) == regionOfNode.applyAsInt(mark.node())));
        return evicted > first(EventTypes.READMITTED)
                && first(mark -> isOfOwnWorkload(mark, EventTypes.REROUTED)) == NONE
                && trafficSwitched() == NONE;
    }

    /** Returns true if a workload of the region chooses its endpoint by DNS. */
    public boolean followsDns() {
        return plan.workloads().stream().anyMatch(load -> load.region() == region && load.byName());
    }

    /**
     * The last time at which clients of the region closed a stale connection, of an event type. The event can follow the end of the
     * outage, because requests are counted by their start and may wait for the connection that replaces it.
     */
    public long closedStale(String type) {
        return lastWithin(POOL_WAIT_NANOS, mark -> isOfOwnWorkload(mark, type));
    }

    /** The time at which users stopped going to failed instances. The last of them can move after the end of the outage. */
    public long trafficSwitched() {
        boolean moving = false;
        boolean moved = false;
        for (Mark mark : events.ofTypes(List.of(EventTypes.TRAFFIC_SWITCH_STARTED, EventTypes.TRAFFIC_SWITCHED))) {
            if (mark.at() <= outage.to()) {
                moving = isOfOwnWorkload(mark, EventTypes.TRAFFIC_SWITCH_STARTED)
                        || (moving && !isOfOwnWorkload(mark, EventTypes.TRAFFIC_SWITCHED));
                moved |= moving;
            }
        }
        // The zones of a standby matter only after users have moved to it.
        String usedZones = moved ? "" : plan.regions().get(region);
        return moving
                ? outage.to()
                : Math.max(
                        applicationStep(EventTypes.TRAFFIC_SWITCHED),
                        applicationStep(
                                EventTypes.ZONE_REMOVED, mark -> mark.detail().startsWith(usedZones)));
    }

    /**
     * Returns the time at which the region's users were sent back to a home that had lost its primary. That can precede the outage, unless a
     * fault began or ended between the two.
     */
    public long returnedToSecondary(List<ClientTraits> clients) {
        long returned = IntStream.range(0, clients.size())
                .filter(each -> clients.get(each).needsPrimaryAtHome()
                        && plan.workloads().get(each).region() == region)
                .mapToLong(each -> returnedToSecondary(each, clients.get(each).home()))
                .reduce(NONE, Math::max);
        return returned != NONE && unchangedAround(outage.from()).from() <= returned ? returned : NONE;
    }

    private long returnedToSecondary(int workload, int home) {
        String name = plan.workloads().get(workload).name();
        String own = plan.regions().get(region);
        String endpoint =
                plan.workloads().get(workload).byName() ? plan.regions().get(home) : "";
        return lastBefore(outage.to(), mark -> switch (mark.type()) {
                    case EventTypes.TRAFFIC_SWITCH_STARTED ->
                        name.equals(mark.subject()) && mark.detail().endsWith(own);
                    case EventTypes.ENDPOINT_HEALTHY, EventTypes.ENDPOINT_PUT_BACK -> endpoint.equals(mark.subject());
                    default -> false;
                })
                // DNS also names the home region if no region is healthy.
                .filter(back -> lastBefore(
                                back.at(),
                                mark -> HEALTH_CHANGES.contains(mark.type())
                                        && name.equals(mark.subject())
                                        && mark.detail().contains(own))
                        .filter(mark -> mark.type().equals(EventTypes.APPLICATION_UNHEALTHY))
                        .isEmpty())
                .filter(back -> lastBefore(Math.max(back.at(), outage.from()), mark -> TAKEOVERS.contains(mark.type()))
                        .filter(mark -> mark.at() <= back.at() && regionOfNode.applyAsInt(mark.node()) != home)
                        .isPresent())
                .map(Mark::at)
                .orElse(NONE);
    }

    private Optional<Mark> lastBefore(long time, Predicate<Mark> which) {
        return events.all().last(Long.MIN_VALUE, time, which);
    }

    /** The last step of a type in the region's application. It can follow the last failed request, with which a partial outage ends. */
    public long applicationStep(String type) {
        return applicationStep(type, mark -> true);
    }

    private long applicationStep(String type, Predicate<Mark> relevant) {
        return lastWithin(OutageRules.RULES.lastingNanos(), mark -> isOfOwnWorkload(mark, type) && relevant.test(mark));
    }

    private boolean isOfOwnWorkload(Mark mark, String type) {
        return mark.type().equals(type)
                && plan.workloads().stream()
                        .anyMatch(load -> load.name().equals(mark.subject()) && load.region() == region);
    }

    /** The steps of the restores during the outage, which must have repointed the clients unless the outage is open. */
    public List<Mark> restoreSteps(boolean open) {
        List<Mark> steps = new ArrayList<>();
        int complete = 0;
        for (Mark mark : marks) {
            if (RESTORE_STEPS.contains(mark.type())) {
                steps.add(mark);
                boolean repointed = mark.type().equals(EventTypes.CLIENTS_REPOINTED);
                complete = repointed && mark.at() > outage.from() + NOTED_NANOS ? steps.size() : complete;
            }
        }
        return open ? steps : steps.subList(0, complete);
    }

    /** When the name of the database came to mean another machine. */
    public long renamed() {
        return last(mark -> mark.type().equals(EventTypes.REROUTED) && mark.subject() == null);
    }

    /** The last expiry of a stale DNS answer. Clients notice it only with their next connection, which can follow the outage. */
    public long cacheExpired() {
        return lastWithin(
                3 * SECOND_NANOS,
                mark -> mark.type().equals(EventTypes.DNS_CACHE_EXPIRED) && mark.at() > outage.from());
    }
}
