package dsqlsim.explore.check;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.architecture.Deployment.Waiting;
import dsqlsim.explore.check.Coverage.Phase;
import dsqlsim.explore.check.ExtendedControlRun.ReducedLoadControlRun;
import dsqlsim.explore.generator.OtherArchitectureGenerator.LwwGenerator;
import dsqlsim.explore.generator.RunLength;
import dsqlsim.fault.Action.InjectionStep;
import dsqlsim.fault.Fault;
import dsqlsim.fault.RollingRestart;
import dsqlsim.scenario.Scenario;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Incident;
import dsqlsim.txn.Observer;
import dsqlsim.txn.Operation;
import dsqlsim.txn.Outcome;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Watches one run: how often interesting things happen, what faults hit, and whether the system comes back in the end. */
public final class LivenessWatch implements Observer {
    public static final String SHARD_SPLITS = "shard-split";
    public static final String PARTITION_SPLITS = "partition-split";

    private final Scenario scenario;
    private final Map<String, Long> events = new TreeMap<>();
    private final Coverage coverage = new Coverage();
    private final PartStates states = new PartStates(coverage);
    private final AttemptPhases open;
    private final ServedWorkloads served;
    /** The same while something is lost that the system survives. */
    private final List<ServedWorkloads> meanwhile;

    private final List<ServedShare> shares;

    private final long lastNanos;
    private final long comeBackNanos;

    /** The end of the latest downtime of a rolling restart. Splits can extend a rolling restart beyond its plan. */
    private long restartedAt;

    private long started;
    private long unnoticed;
    private long firstUnnoticedAt;

    public LivenessWatch(Scenario scenario) {
        this.scenario = scenario;
        boolean multi = scenario.topology().places().fullRegions() > 1;
        boolean calm = scenario.faults().stream().anyMatch(ReducedLoadControlRun::isOne);
        lastNanos = RunLength.servedMs(multi, RunLength.isLong(scenario))
                * 1_000_000L
                * (calm ? ReducedLoadControlRun.FEWER : 1);
        comeBackNanos = RunLength.comeBackMs(multi, RunLength.isLong(scenario)) * 1_000_000L;
        open = new AttemptPhases(
                this::severalShards, scenario.topology().places().fullRegions());
        served = new ServedWorkloads(scenario, scenario.durationNanos() - lastNanos, scenario.durationNanos());
        List<LossSpan> spans = LossSpan.of(scenario, comeBackNanos);
        // Clients soon abandon connections that do not work, so the first symptoms count too.
        shares = spans.stream()
                .map(each -> new ServedShare(scenario, each, each.fromNanos() - comeBackNanos))
                .toList();
        meanwhile = spans.stream()
                .map(each -> new ServedWorkloads(scenario, each.fromNanos(), each.toNanos()))
                .toList();
    }

    /** Counts by type of event. */
    public Map<String, Long> events() {
        return events;
    }

    public Coverage coverage() {
        return coverage;
    }

    @Override
    public void happened(String type, int node, int shard, long epoch, long now) {
        count(type);
    }

    /** Counts finished splits of shards and of partitions separately. */
    @Override
    public void noted(String type, String subject, String detail, long now) {
        if (type.equals(EventTypes.SPLIT_DONE)) {
            count(subject.startsWith("shard") ? SHARD_SPLITS : PARTITION_SPLITS);
        } else if (type.equals(EventTypes.REPLICA_ADDED)) {
            count(type);
        }
    }

    @Override
    public void counted(Incident what, int region, long now) {
        if (what == Incident.UNNOTICED_CONFLICTS && unnoticed++ == 0) {
            firstUnnoticedAt = now;
        }
    }

    /** With version vectors every conflict is noticed. */
    Optional<Violation> unnoticed() {
        boolean notices = scenario.topology().design().family() == Family.ACTIVE_ACTIVE
                && scenario.settings().text(LwwGenerator.RESOLVER).equals("vector-clock");
        if (!notices || unnoticed == 0) {
            return Optional.empty();
        }
        String evidence =
                unnoticed + " concurrent updates were ordered instead of being reported as conflicts, the first at "
                        + firstUnnoticedAt / 1e9 + " s";
        return Optional.of(new Violation("conflicts-noticed", "unnoticed-conflict", List.of(evidence)));
    }

    @Override
    public void injected(int fault, long now) {
        Fault what = scenario.faults().get(fault);
        if (what.action() instanceof RollingRestart restart) {
            restartedAt = Math.max(restartedAt, now + restart.downNanos());
        }
        for (String row : Coverage.rowsOf(what, scenario.topology().places().witnessName())) {
            open.count(coverage.cell(row));
            states.struck(row);
        }
    }

    @Override
    public void became(String part, String from, String to, String why, int node, long now) {
        states.became(part, from, to, node);
    }

    @Override
    public void leads(int shard, int node, long epoch, long now) {
        states.leads(node);
    }

    @Override
    public void abandoned(long attempt, int workload, long now) {
        count("abandoned");
    }

    /** How many attempts were begun. */
    public long started() {
        return started;
    }

    @Override
    public void started(Attempt attempt) {
        started++;
        open.started(attempt);
        served.started(attempt);
        meanwhile.forEach(each -> each.started(attempt));
        shares.forEach(each -> each.started(attempt));
    }

    @Override
    public void answered(Attempt attempt, Operation operation, long from, long now) {
        open.answered(attempt, operation);
    }

    @Override
    public void appended(int shard, long epoch, long sequence, long timestamp, long attempt, int[] rows, long now) {
        open.appended(attempt);
    }

    @Override
    public void delivered(int place, int shard, long sequence, long timestamp, long attempt, int[] rows, long now) {
        open.delivered(attempt);
    }

    @Override
    public void ended(Attempt attempt) {
        open.ended(attempt);
        served.ended(attempt);
        meanwhile.forEach(each -> each.ended(attempt));
        count(name(attempt));
    }

    private static String name(Attempt attempt) {
        if (attempt.outcome == Outcome.UNKNOWN) {
            return "unknown-outcome";
        }
        if (attempt.outcome == Outcome.COMMITTED) {
            return attempt.plan.readOnly() ? "read" : "committed";
        }
        return attempt.outcome.aborted() ? "aborted" : "failed";
    }

    private boolean severalShards(Attempt attempt) {
        TransactionSpec spec =
                scenario.workloads().get(attempt.plan.workload).transactions().get(attempt.plan.kind);
        return spec.shards() > 1;
    }

    private void count(String type) {
        events.merge(type, 1L, Long::sum);
    }

    // ---- safety, then liveness

    /** All is healed for long enough, and somebody is still served nothing, or a copy of the data is behind. */
    public Optional<Violation> stuck(Waiting waiting) {
        if (scenario.topology().design().family() != Family.DSQL) {
            return Optional.empty(); // Others wait for people, restores and name servers, longer than such a run.
        }
        long healed = Math.max(healedAt(scenario), restartedAt);
        if (healed == Long.MAX_VALUE) {
            return stalled(waiting);
        }
        if (healed + comeBackNanos > scenario.durationNanos() - lastNanos) {
            return Optional.empty();
        }
        String leftOut = served.leftOut();
        if (leftOut == null && waiting.lagging().isEmpty()) {
            return Optional.empty();
        }
        List<String> evidence = new ArrayList<>();
        evidence.add("all faults had ended by " + healed / 1e9 + " s, but "
                + (leftOut == null
                        ? "these replicas still lag at the end of the run: " + String.join(", ", waiting.lagging())
                        : leftOut + " in the last " + lastNanos / 1e9 + " s"));
        evidence.addAll(waiting.sentences());
        return Optional.of(new Violation(Violation.STUCK, leftOut == null ? "lags" : "no-progress", evidence));
    }

    /** All is healed for long enough but for one loss that the design survives, and the rest does not go on. */
    private Optional<Violation> stalled(Waiting waiting) {
        List<Fault> lasting = scenario.faults().stream().filter(Fault::lasts).toList();
        long changed = Math.max(lastChange(scenario), restartedAt);
        boolean survived = lasting.size() == 1
                && LossSpan.takesOneAway(
                        lasting.get(0).action(), scenario.topology().multiRegion())
                && scenario.settings().nanos("adjudicator.takeover-timeout") <= scenario.durationNanos();
        if (!survived || !waiting.stalled() || changed + comeBackNanos > scenario.durationNanos() - lastNanos) {
            return Optional.empty();
        }
        List<String> evidence = new ArrayList<>();
        evidence.add(lasting.get(0).id() + " has been the only fault since " + changed / 1e9
                + " s, but no region is up to date");
        evidence.addAll(waiting.sentences());
        return Optional.of(new Violation(Violation.STUCK, "no-service-by-the-rest", evidence));
    }

    /** True if the application can fail too, so that users may go unserved during a fault that the database survives. */
    boolean hasApplication() {
        return scenario.workloads().stream().anyMatch(WorkloadSpec::hosted);
    }

    /** True if nothing but one fault and its repetitions can have gone wrong. The reduced load of a control run is no fault. */
    boolean hasOneFault() {
        return scenario.faults().stream()
                        .filter(each -> !ReducedLoadControlRun.isOne(each))
                        .count()
                == 1;
    }

    /** One failure domain is gone for long, and nobody at all is served by the others. */
    Optional<Violation> unserved() {
        return meanwhile.stream()
                .map(ServedWorkloads::nobody)
                .filter(Objects::nonNull)
                .findFirst()
                .map(each -> new Violation(Violation.STUCK, Violation.NO_SERVICE_MEANWHILE, List.of(each)));
    }

    /** The spans in which a survivable fault left some clients unserved. {@link PartialServiceCheck} must confirm them. */
    public List<LossSpan> partlyServed() {
        return shares.stream()
                .filter(ServedShare::hasUnserved)
                .map(ServedShare::span)
                .toList();
    }

    /** When the last fault has healed, in nanoseconds; the end of time if one never does. */
    static long healedAt(Scenario scenario) {
        return scenario.faults().stream().anyMatch(Fault::lasts) ? Long.MAX_VALUE : lastChange(scenario);
    }

    /** When the last fault has healed, or has begun if it never does. */
    static long lastChange(Scenario scenario) {
        long healed = 0;
        for (Fault each : scenario.faults()) {
            if (each.lasts()) {
                healed = Math.max(healed, each.atNanos());
                continue;
            }
            long lasts = each.forNanos();
            for (InjectionStep step :
                    each.action().steps(scenario.topology(), scenario.settings(), 0, each.forNanos())) {
                lasts = Math.max(lasts, step.afterNanos() + step.lastsNanos()); // A rolling restart goes on after it.
            }
            long end = each.atNanos() + (each.count() - 1) * each.everyNanos() + lasts;
            healed = ReducedLoadControlRun.isOne(each) ? healed : Math.max(healed, end);
        }
        return healed;
    }

    /** In which phase the attempts of a run are at the moment. */
    static final class AttemptPhases {
        private static final class OpenAttempt {
            private final Attempt attempt;
            private boolean begun;
            private boolean appended;
            private boolean ended;
            private int places;

            OpenAttempt(Attempt attempt) {
                this.attempt = attempt;
            }
        }

        private final Map<Long, OpenAttempt> open = new LinkedHashMap<>();
        private final Predicate<Attempt> severalShards;
        private final int places;

        /** {@code places}: how many show a commit in the end. */
        AttemptPhases(Predicate<Attempt> severalShards, int places) {
            this.severalShards = severalShards;
            this.places = places;
        }

        void started(Attempt attempt) {
            open.put(attempt.id, new OpenAttempt(attempt));
        }

        void answered(Attempt attempt, Operation operation) {
            OpenAttempt one = open.get(attempt.id);
            if (one != null && operation == Operation.BEGIN) {
                one.begun = true;
            }
        }

        void appended(long attempt) {
            OpenAttempt one = open.get(attempt);
            if (one != null) {
                one.appended = true;
            }
        }

        void delivered(long attempt) {
            OpenAttempt one = open.get(attempt);
            if (one != null && ++one.places >= places && one.ended) {
                open.remove(attempt);
            }
        }

        void ended(Attempt attempt) {
            OpenAttempt one = open.get(attempt.id);
            if (one == null) {
                return;
            }
            one.ended = true;
            if (!one.appended || one.places >= places) {
                open.remove(attempt.id);
            }
        }

        /** Adds one for each attempt at its phase. */
        void count(long[] byPhase) {
            open.values().forEach(one -> byPhase[phase(one).ordinal()]++);
        }

        private Phase phase(OpenAttempt one) {
            if (one.ended) {
                return Phase.APPLYING;
            }
            if (one.appended) {
                return Phase.REPLICATING;
            }
            if (one.attempt.commitSentAt >= 0) {
                return severalShards.test(one.attempt) ? Phase.PROMISING : Phase.DECIDING;
            }
            return one.begun ? Phase.EXECUTING : Phase.BEFORE_SNAPSHOT;
        }
    }
}
