package dsqlsim.evidence;

import static dsqlsim.evidence.FailureRun.CONFIRMATION_NANOS;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.diagnosis.FaultCategory;
import dsqlsim.evidence.RunRequest.RunProof;
import dsqlsim.fault.RandomFaults;
import dsqlsim.refit.FileFault;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.OpenQuestions.RtoDoubt;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunRole;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.estimate.LongestOutage;
import dsqlsim.run.estimate.ShortRun;
import dsqlsim.run.play.Options;
import dsqlsim.run.play.Shortening;
import dsqlsim.run.scale.LoadEstimate;
import dsqlsim.scenario.Scenario;
import dsqlsim.txn.Deadline;
import dsqlsim.txn.Deadline.DeadlineKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Makes the tries of one {@link FailureRun}. All have the same seed. It repeats a try with a later end while an outage is open. */
final class RunExtension {
    private static final long SECOND = 1_000_000_000L;

    /** The upper limit of a run. */
    static final long MAX_NANOS = 60 * 86_400 * SECOND;

    /** A run that is too short is repeated with this many times its length since the last fault change. */
    static final int GROWTH = 4;

    /** If only the downtime is measured, an outage that outlasts the last repair is watched for this long. */
    private static final long AFTER_REPAIR_NANOS = 3_000 * SECOND;

    /** The transactions that a run may spend on measuring an outage whose verdict is already known. */
    private static final double MEASURING_TRANSACTIONS = 200_000;

    /** The transactions that a run may spend on reaching a verdict. */
    static final double JUDGING_TRANSACTIONS = 5_000_000;

    /** The heartbeats of an idle DSQL cluster cost as much as this many transactions per second. */
    private static final double HEARTBEAT_TRANSACTIONS = 200;

    /** After this long, {@link Shortening#UNTIL_RECOVERED} follows a restore at less than one transaction per second and workload. */
    private static final double RESTORE_FULL_LOAD_SECONDS = 7_200;

    /** A random fault is taken to be repaired after this many times its mean time to repair. */
    private static final int RANDOM_REPAIR_TIMES = 10;

    /** One try, with the observer that counted its transaction types. */
    record Try(ShortRun run, Optional<TypeEvidence> types, RunResult result, double seconds) {
        long endNanos() {
            return (long) (result.run().simulated() * 1e9);
        }

        /** Returns the time by which every pending change of a kind is due; 0 without one. */
        long dueNanos(DeadlineKind kind) {
            return run.trial().pending().stream()
                    .filter(each -> each.kind() == kind)
                    .mapToLong(Deadline::dueNanos)
                    .reduce(0, Math::max);
        }

        boolean awaits(DeadlineKind kind) {
            return dueNanos(kind) > 0;
        }

        boolean meetsObjectives() {
            return verdict() == Verdict.MET;
        }

        /** Returns null if no objective applies. */
        Verdict verdict() {
            return VerdictRules.objectives(result.faults(), result.workloads());
        }
    }

    private final Scenario scenario;
    private final long seed;
    private final Options options;
    private final boolean judging;
    private final boolean following;
    private final Supplier<Optional<TypeEvidence>> evidence;

    /** {@code evidence} gives the observer of each try. For {@link RunProof#DOWNTIME}, no objective or budget limits a try. */
    RunExtension(
            Scenario scenario, long seed, Options options, RunProof proof, Supplier<Optional<TypeEvidence>> evidence) {
        this.scenario = scenario;
        this.seed = seed;
        this.options = options;
        this.judging = proof != RunProof.DOWNTIME;
        this.following = proof == RunProof.WHOLE_MISS;
        this.evidence = evidence;
    }

    /** Makes the first try, which alone has the given options. */
    Try first(long limit, Shortening shortening) {
        return attempt(scenario.lasting(limit), options, shortening);
    }

    private Try attempt(Scenario tried, Options with, Shortening shortening) {
        Optional<TypeEvidence> types = evidence.get();
        ShortRun run = ShortRun.of(
                tried,
                scenario.topology().design(),
                seed,
                types.map(with::observing).orElse(with),
                shortening);
        RunResult result = run.trial().result();
        return new Try(run, types, result, result.run().simulated());
    }

    private Try again(long limit, Shortening shortening) {
        Options with = FailureRun.checkedIfUnsafe(scenario).listening(options.listener());
        return attempt(
                scenario.toBuilder()
                        .expectations(scenario.duplicateBans())
                        .build()
                        .lasting(limit),
                options.controlRuns() ? with : with.withoutControlRuns(),
                shortening);
    }

    /** Makes a try with a later end, and follows an outage that is open at that end. */
    Try longer(long limit, Shortening shortening) {
        return followed(again(limit, shortening), limit, shortening);
    }

    /** Returns true if a try ended before its outage did, or too soon to confirm the recovery. */
    boolean isOpen(Try tried) {
        if (!judging) {
            return tried.run.trial().away().stream().anyMatch(each -> Double.isInfinite(each.to()));
        }
        return tried.result.faults().stream().anyMatch(RunExtension::isOpen);
    }

    static boolean isOpen(FaultResult fault) {
        return fault.noEffect() == null
                && (Double.isInfinite(LongestOutage.downtimeSeconds(fault))
                        || fault.rtoUnknown() != null && !FaultCategory.wasRejected(fault));
    }

    /** Repeats a try with a later end while its outage is open, and a later end can show more. */
    Try followed(Try first, long firstLimit, Shortening firstShortening) {
        Try tried = untilVerdict(first, firstLimit, firstShortening);
        return judging ? untilEnd(marked(tried)) : tried;
    }

    /** Follows a miss if that was requested. It always follows a growing loss that has not missed, because that can end in an outage. */
    private Try untilEnd(Try tried) {
        List<FaultResult> faults = tried.result.faults();
        Verdict verdict = tried.verdict();
        boolean loses = faults.stream().anyMatch(Permanence::lossGrows);
        boolean wanted = following
                ? loses || faults.stream().anyMatch(Permanence::continues)
                : loses && verdict != null && verdict != Verdict.MISSED;
        long lastChange = lastChangeNanos();
        long grown = lastChange
                + Math.max(Permanence.LONG_WATCH_NANOS + CONFIRMATION_NANOS, GROWTH * (tried.endNanos() - lastChange));
        double budget = affordableNanos(tried.run, FailureRun.FOLLOWING_TRANSACTIONS);
        // Every try starts from the beginning, so a step that uses half of the budget takes all of it.
        long limit = (long) Math.min((double) MAX_NANOS, grown > budget / 2 ? budget : (double) grown);
        // Whether unavailable data is lost shows only after a planned repair.
        wanted |= tried.endNanos() < lastChange
                && faults.stream().anyMatch(each -> each.rpo().allUnavailable());
        if (!wanted || limit < tried.endNanos() + CONFIRMATION_NANOS) {
            return tried;
        }
        // A run may settle while it loses data, between two recurring outages, or before the last users have moved.
        Shortening shortening =
                loses || !isOpen(tried) || permanence(tried).awaitsClients() ? Shortening.WHILE_DOWN : Shortening.WAITS;
        Try next = untilVerdict(again(limit, shortening), limit, shortening);
        return next.endNanos() > tried.endNanos() ? untilEnd(marked(next)) : tried;
    }

    /** Marks each open outage and growing loss that lasts until the repair. */
    private Try marked(Try tried) {
        Permanence permanence = permanence(tried);
        List<FaultResult> faults = new ArrayList<>();
        double seconds = tried.seconds;
        for (FaultResult fault : tried.result.faults()) {
            ObjectiveResult objective = fault.objective();
            boolean down =
                    !Permanence.isUndecided(fault) && Permanence.continues(fault) && permanence.outageLasts(fault);
            boolean grows = Permanence.lossGrows(fault) && permanence.lossLasts(fault);
            if (grows && objective != null && objective.rpoVerdict() == Verdict.UNKNOWN) {
                seconds = Math.max(seconds, fault.at() + objective.rpo() + CONFIRMATION_NANOS / 1e9);
            }
            faults.add(fault.withExtents(
                    down ? fault.downtime().untilRepair() : fault.downtime(),
                    grows || (down && fault.rpo().allUnavailable())
                            ? fault.dataLoss().untilRepair()
                            : fault.dataLoss()));
        }
        return faults.equals(tried.result.faults()) ? tried : judgedAgain(tried, faults, seconds);
    }

    /** Returns a try whose faults have further facts. */
    private static Try judgedAgain(Try tried, List<FaultResult> facts, double seconds) {
        RunResult result = tried.result.with(VerdictRules.faults(facts, RunRole.TRY_OF_STUDY));
        return new Try(tried.run, tried.types, result, seconds);
    }

    /** The database stays down. That decides the outage of a fault whose run was too short to reach its RTO objective. */
    private static FaultResult withoutRecovery(FaultResult fault) {
        boolean open = Permanence.isUndecided(fault) && (fault.rtoUnknown() != null || fault.leavesDamage());
        return open ? fault.withEndlessOutage() : fault;
    }

    private Permanence permanence(Try tried) {
        return new Permanence(scenario, tried, tried.endNanos() - lastChangeNanos());
    }

    private Try untilVerdict(Try first, long firstLimit, Shortening firstShortening) {
        Try tried = first;
        long limit = firstLimit;
        Shortening shortening = firstShortening;
        // A watch of the transaction types finds outages after quiet periods. A try that ends in such a period would
        // hide them.
        boolean watching = firstShortening == Shortening.WHILE_DOWN;
        Shortening waiting = watching ? firstShortening : Shortening.WAITS;
        while (isOpen(tried)) {
            ShortRun run = tried.run;
            long lastChange = lastChangeNanos();
            long watched = tried.endNanos() - lastChange;
            boolean early = tried.endNanos() < objectiveEndNanos(tried) - SECOND;
            long objectiveEnd = early ? objectiveEndNanos(tried) : recurringEndNanos(tried);
            boolean undecided = tried.endNanos() < objectiveEnd - SECOND;
            long grown = Math.min(MAX_NANOS, lastChange + GROWTH * Math.max(limit - lastChange, CONFIRMATION_NANOS));
            double affordable = affordableNanos(run, early ? JUDGING_TRANSACTIONS : MEASURING_TRANSACTIONS);
            // Only a run with a fault ends when it has recovered.
            boolean endsEarly = !watching
                    && !scenario.faults().isEmpty()
                    && scenario.around().monitors().isEmpty();
            long recovered = endsEarly && run.down() ? MAX_NANOS : grown;
            boolean reachedLimit = tried.endNanos() >= limit - SECOND && limit < MAX_NANOS;
            long restoreLimit = watching ? 0 : restoreLimitNanos(tried);
            if (restoreLimit > limit) {
                limit = restoreLimit;
                shortening = Shortening.UNTIL_RECOVERED;
            } else if (run.recovering() && reachedLimit && recovered <= affordable) {
                limit = recovered;
                shortening = watching ? waiting : Shortening.UNTIL_RECOVERED;
            } else if (!judging && reachedLimit && watched < AFTER_REPAIR_NANOS) {
                limit = Math.min(grown, lastChange + AFTER_REPAIR_NANOS + SECOND);
                shortening = Shortening.WAITS;
            } else if (hasUndecidedShare(tried) && grown <= affordableNanos(run, MEASURING_TRANSACTIONS)) {
                limit = grown;
                shortening = Shortening.WHILE_DOWN;
            } else if (undecided
                    && tried.result.faults().stream()
                            .filter(RunExtension::isOpen)
                            .anyMatch(permanence(tried)::missesEveryLimit)) {
                List<FaultResult> facts = tried.result.faults().stream()
                        .map(RunExtension::withoutRecovery)
                        .toList();
                return judgedAgain(tried, facts, objectiveEnd / 1e9);
            } else if (undecided
                    && (objectiveEnd <= affordable
                            || watched < Permanence.MIN_WATCH_NANOS
                            || (grown <= affordable
                                    && (!early || permanence(tried).awaitsClients())))
                    && !(shortening == waiting && limit >= objectiveEnd)) {
                limit = shortening == Shortening.UNTIL_RECOVERED ? objectiveEnd : Math.min(objectiveEnd, grown);
                shortening = waiting;
            } else {
                return tried;
            }
            Try next = again(limit, shortening);
            if (isOpen(next) && next.seconds <= tried.seconds) {
                return tried; // The longer try gave up earlier.
            }
            tried = next;
        }
        return tried;
    }

    private boolean hasUndecidedShare(Try tried) {
        return judging
                && tried.result.faults().stream()
                        .anyMatch(each -> each.healed() == null
                                && Permanence.isUndecided(each)
                                && each.findings().questions().doubt() == RtoDoubt.UNDECIDED_SHARE);
    }

    /** Returns the time up to which a restore after a mistake is followed; 0 if none is pending. Only its end shows the data loss. */
    private long restoreLimitNanos(Try tried) {
        if (!tried.run.recovering() || tried.result.faults().stream().noneMatch(FaultResult::leavesDamage)) {
            return 0;
        }
        boolean undecided = tried.verdict() == Verdict.UNKNOWN;
        double transactions = undecided ? JUDGING_TRANSACTIONS : MEASURING_TRANSACTIONS;
        double left = transactions - LoadEstimate.rate(scenario) * RESTORE_FULL_LOAD_SECONDS;
        double reduced = left / (scenario.workloads().size() + heartbeatRate()) * 1e9;
        return (long) Math.min((double) MAX_NANOS, Math.max(reduced, affordableNanos(tried.run, transactions)));
    }

    private double heartbeatRate() {
        return scenario.topology().design().family() == Family.DSQL ? HEARTBEAT_TRANSACTIONS : 0;
    }

    /** Returns the time at which the last fault begins or ends. */
    private long lastChangeNanos() {
        return scenario.faults().stream()
                .mapToLong(each -> FileFault.endNanos(each)
                        + (each.action() instanceof RandomFaults random ? RANDOM_REPAIR_TIMES * random.mttrNanos() : 0))
                .max()
                .orElse(0);
    }

    /** Returns the longest try that a verdict may cost. */
    double affordableNanos(Try tried) {
        return affordableNanos(tried.run, JUDGING_TRANSACTIONS);
    }

    /** Returns the simulated time that a budget buys. A database that is down gets almost no load. */
    private double affordableNanos(ShortRun run, double transactions) {
        double perSecond = LoadEstimate.rate(scenario) + heartbeatRate();
        return run.down() || !judging ? Double.POSITIVE_INFINITY : transactions / perSecond * 1e9;
    }

    /** Returns the time by which a run shows whether its open outages meet their RTO objectives; 0 if no such verdict is missing. */
    private long objectiveEndNanos(Try tried) {
        long end = 0;
        for (FaultResult fault : tried.result.faults()) {
            if (judging && isOpen(fault) && Permanence.isUndecided(fault)) {
                // An outage can begin long after its fault.
                double began = fault.rto().stream()
                        .filter(each -> each.seconds() == null && each.from() != null)
                        .mapToDouble(each -> Math.floor(each.from()))
                        .min()
                        .orElse(0);
                double nanos =
                        (Math.max(fault.rtoStart(), began) + fault.objective().rto()) * 1e9 + 3 * CONFIRMATION_NANOS;
                end = Math.max(end, (long) Math.min(nanos, (double) MAX_NANOS));
            }
        }
        return end;
    }

    /** Returns the time by which recurring outages add up to twice their objective, at their rate so far; 0 if no such verdict is missing. */
    private long recurringEndNanos(Try tried) {
        double end = 0;
        for (FaultResult fault : tried.result.faults()) {
            double share = fault.downtime().seconds() / (tried.seconds - fault.rtoStart());
            if (judging && share > 0 && permanence(tried).mayRecur(fault) && Permanence.isUndecided(fault)) {
                end = Math.max(
                        end, Math.ceil(fault.rtoStart() + 2 * fault.objective().rto() / share));
            }
        }
        return (long) Math.min(end * 1e9, (double) MAX_NANOS);
    }

    /** Returns the whole second by which every outage of a try had ended. */
    long recoveredNanos(Try tried) {
        double end = tried.result.faults().stream()
                .mapToDouble(each -> each.at() + LongestOutage.downtimeSeconds(each))
                .max()
                .orElse(0);
        return Math.max(lastChangeNanos(), (long) Math.ceil(Math.min(end, tried.seconds)) * SECOND);
    }
}
