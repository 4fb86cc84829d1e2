package dsqlsim.explore.check;

import dsqlsim.explore.generator.RegionChoice;
import dsqlsim.ledger.Settings;
import dsqlsim.scenario.Scenario;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Outcome;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.world.Geography;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The workloads that the database serves in a part of a run: of each some writers and readers must get a definite
 * answer. An abort is one, for whether there was a reason for it is checked elsewhere; that the database can't serve now is
 * none.
 */
final class ServedWorkloads {
    /** Fewer attempts may be unlucky. */
    private static final int ENOUGH = 5;

    /** A commit over slow links between regions takes so long. */
    private static final long PATIENT_NANOS = 400_000_000L;
    /** And one on slow disks within a region. */
    private static final long PATIENT_IN_A_REGION_NANOS = 30_000_000L;

    /** A commit across shards needs round trips for its votes, the quorum and the stream that shows it. */
    private static final int COMMIT_ROUND_TRIPS = 4;

    private final List<WorkloadSpec> workloads;

    /** The regions that have clients but no endpoint. */
    private final List<String> clientRegions;

    private final boolean severalRegions;
    /** The time that a commit may take in normal operation. */
    private final long commitNanos;

    private final long fromNanos;
    private final long toNanos;
    private final long begunBeforeNanos;
    private final double rowsMax;
    private final long roundTripNanos;
    /** The time that each statement takes in addition if the client uses another region's endpoint. */
    private final long remoteRoundTripNanos;
    /** Whether one workload may hold all connections that another needs. */
    private final boolean crowded;

    private final int[] writersTried;
    private final int[] writersServed;
    private final int[] readersTried;
    private final int[] readersServed;

    ServedWorkloads(Scenario scenario, long fromNanos, long toNanos) {
        workloads = scenario.workloads();
        clientRegions = scenario.topology().places().clientRegions();
        severalRegions = scenario.topology().places().fullRegions() > 1;
        commitNanos = commitNanos(scenario.topology().places());
        this.fromNanos = fromNanos;
        this.toNanos = toNanos;
        begunBeforeNanos = toNanos - (toNanos - fromNanos) / 3;
        Settings settings = scenario.settings();
        roundTripNanos = 2 * (settings.nanos("network.clients") + settings.nanos("network.client-delay"));
        remoteRoundTripNanos =
                RegionChoice.longestRoundTripNanos(scenario.topology().places().hostRegionNames());
        rowsMax = Math.min(
                settings.number("limits.rows"), settings.number("limits.bytes") / settings.number("limits.row-size"));
        crowded = workloads.stream().mapToInt(each -> each.connections().pool()).sum()
                > settings.number("router.max-connections");
        writersTried = new int[workloads.size()];
        writersServed = new int[workloads.size()];
        readersTried = new int[workloads.size()];
        readersServed = new int[workloads.size()];
    }

    /** The time that a healthy commit may take in a topology. It allows for a quorum without the nearest replica. */
    static long commitNanos(Geography places) {
        return places.fullRegions() > 1
                ? PATIENT_NANOS + COMMIT_ROUND_TRIPS * RegionChoice.extraRoundTripNanos(places)
                : PATIENT_IN_A_REGION_NANOS;
    }

    /** An attempt is tried in this part when it is open then, and has time to end. */
    void started(Attempt attempt) {
        if (attempt.startedAt < begunBeforeNanos) {
            note(attempt, 1);
        }
    }

    void ended(Attempt attempt) {
        if (attempt.endedAt < fromNanos) {
            note(attempt, -1);
        } else if (attempt.endedAt > toNanos) {
            return; // Too late to say anything of this part.
        } else if (attempt.outcome == Outcome.COMMITTED || attempt.outcome.aborted()) {
            (writes(attempt) ? writersServed : readersServed)[attempt.plan.workload]++;
        }
    }

    private void note(Attempt attempt, int by) {
        if (!writes(attempt)) {
            readersTried[attempt.plan.workload] += by;
        } else if (attempt.plan.limitedWrites() <= rowsMax) {
            writersTried[attempt.plan.workload] += by;
        }
    }

    /** Who was served nothing although nobody else was either, in a few words; null when somebody was, or hardly anybody tried. */
    String nobody() {
        String when = " between " + fromNanos / 1e9 + " s and " + toNanos / 1e9 + " s";
        for (int i = 0; i < workloads.size(); i++) {
            if (workloads.get(i).timeoutNanos() < patience(workloads.get(i))) {
                return null;
            }
        }
        if (triedEverywhere(writersTried) && sum(writersServed) == 0) {
            return "none of " + sum(writersTried) + " write attempts was served" + when;
        }
        return triedEverywhere(readersTried) && sum(readersServed) == 0
                ? "none of " + sum(readersTried) + " read attempts was served" + when
                : null;
    }

    /** Whether enough was tried in two regions, if there are two: one may be what is gone. */
    private boolean triedEverywhere(int[] tried) {
        long regions = IntStream.range(0, tried.length)
                .filter(i -> tried[i] >= ENOUGH)
                .mapToObj(workloads::get)
                .map(each -> isRemote(each) ? each.routing().home() : each.region())
                .distinct()
                .count();
        return regions >= (severalRegions ? 2 : 1);
    }

    private boolean isRemote(WorkloadSpec workload) {
        return clientRegions.contains(workload.region());
    }

    private static int sum(int[] counts) {
        return Arrays.stream(counts).sum();
    }

    static boolean writes(Attempt attempt) {
        return attempt.plan.claimsRows();
    }

    /** How long a client must wait at least to be served on a good day, in nanoseconds. */
    private long patience(WorkloadSpec workload) {
        long roundTrip = roundTripNanos + (isRemote(workload) ? remoteRoundTripNanos : 0);
        long work = workload.transactions().stream()
                .mapToLong(each -> each.work().median() + (each.statements() + 2) * roundTrip)
                .max()
                .orElse(0);
        return work + commitNanos;
    }

    /** True if a healthy database would answer an attempt within its client's timeout and before a deadline. */
    boolean canBeServed(Attempt attempt, long deadlineNanos) {
        boolean remote = attempt.endpoint >= 0 && attempt.endpoint != attempt.region;
        long roundTrip = roundTripNanos + (remote ? remoteRoundTripNanos : 0);
        long needed = attempt.plan.workNanos + (attempt.plan.statements + 2) * roundTrip + commitNanos;
        for (int statement = 0; statement < attempt.plan.statements; statement++) {
            needed += attempt.plan.pauseBefore(statement);
        }
        return !crowded
                && needed <= workloads.get(attempt.plan.workload).timeoutNanos()
                && needed <= deadlineNanos - attempt.startedAt;
    }

    /** The workloads that were served nothing, in a few words; null when nobody was left out. */
    String leftOut() {
        for (int i = 0; i < workloads.size(); i++) {
            if (crowded || workloads.get(i).timeoutNanos() < patience(workloads.get(i))) {
                continue;
            }
            String name = workloads.get(i).name();
            if (writersTried[i] >= ENOUGH && writersServed[i] == 0) {
                return "none of " + writersTried[i] + " write attempts of workload " + name + " was served";
            }
            if (readersTried[i] >= ENOUGH && readersServed[i] == 0) {
                return "none of " + readersTried[i] + " read attempts of workload " + name + " was served";
            }
        }
        return null;
    }
}
