package dsqlsim.significance;

import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.Outages;
import dsqlsim.report.RunInputs;
import dsqlsim.report.RunInputs.WorkloadInputs;
import dsqlsim.report.RunResult;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/** The part of the difference between the outages of two results that chance explains. */
public record OutageDrift(RunResult before, RunResult now) {
    /** The phases of an outage whose length depends on when the requests arrive. */
    private static final List<String> CLIENT_PHASES =
            List.of("retry", "idle", "catch-up", "contention", "saturation", "unexplained");

    /** Unless a random timer explains it, chance lengthens an outage by at most this share. A doubled outage thus counts. */
    private static final double DRIFT_MAX = 0.75;

    /** With another seed, a fault meets periodic checks and cached answers at another point of their interval. */
    private static final double SEED_DRIFT = 0.25;

    /** Returns the largest share by which the random phases of an outage differ between the first runs. */
    public double share(boolean paired) {
        boolean excusesClients = !paired || !clientsChanged();
        double drift = 0;
        for (int i = 0; i < now.faults().size(); i++) {
            RecoveryTime a = counterpart(i).flatMap(Outages::longest).orElse(null);
            RecoveryTime b = Outages.longest(now.faults().get(i)).orElse(null);
            double shorter = a == null || b == null || a.seconds() == null || b.seconds() == null
                    ? 0
                    : Math.min(a.seconds(), b.seconds());
            if (shorter == 0) {
                continue;
            }
            double clients = 0;
            double timers = 0;
            for (RecoveryPhase phase : RecoveryPhase.values()) {
                double moved = (phase.secondsIn(b.parts()) - phase.secondsIn(a.parts())) / shorter;
                if (CLIENT_PHASES.contains(phase.id())) {
                    clients += excusesClients ? moved : 0;
                } else if (!paired && movedByChance(phase, a, b)) {
                    timers += Math.abs(moved);
                }
            }
            drift = Math.max(drift, timers + Math.min(DRIFT_MAX, Math.abs(clients) + (paired ? 0 : SEED_DRIFT)));
        }
        return drift;
    }

    /** Finds the earlier version of a fault by its id, because a random fault can be absent. A renamed fault keeps its place. */
    private Optional<FaultResult> counterpart(int index) {
        String id = now.faults().get(index).id();
        return before.faults().stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .or(() -> before.faults().stream().skip(index).findFirst());
    }

    /** Returns true if chance explains all differences between the outages of two seeds, once their backlogs are left out. */
    boolean differsOnlyInBacklogs() {
        List<RecoveryTime> earlier = outages(before);
        List<RecoveryTime> later = outages(now);
        return earlier.size() == later.size()
                && IntStream.range(0, later.size()).allMatch(i -> differsOnlyInBacklog(earlier.get(i), later.get(i)));
    }

    private static List<RecoveryTime> outages(RunResult result) {
        return result.faults().stream().flatMap(each -> each.rto().stream()).toList();
    }

    private boolean differsOnlyInBacklog(RecoveryTime a, RecoveryTime b) {
        // An outage that is open without a backlog has another cause.
        if (a.recovered() != b.recovered() && backlogSeconds(a.recovered() ? b : a) == 0) {
            return false;
        }
        double restA = seconds(a) - backlogSeconds(a);
        double restB = seconds(b) - backlogSeconds(b);
        double chance = Math.max(Significance.UNNOTICED_SECONDS, SEED_DRIFT * Math.min(restA, restB));
        for (RecoveryPhase phase : RecoveryPhase.values()) {
            double moved = phase.secondsIn(Outages.parts(b)) - phase.secondsIn(Outages.parts(a));
            chance += movedByChance(phase, a, b) ? Math.abs(moved) : 0;
        }
        return Math.abs(restB - restA) <= chance;
    }

    /** An open outage counts up to the end of its run. */
    private static double seconds(RecoveryTime time) {
        return time.seconds() != null
                ? time.seconds()
                : Outages.parts(time).values().stream()
                        .mapToDouble(each -> each)
                        .sum();
    }

    private static double backlogSeconds(RecoveryTime time) {
        Map<String, Double> parts = Outages.parts(time);
        return RecoveryPhase.CATCH_UP.secondsIn(parts) + RecoveryPhase.SATURATION.secondsIn(parts);
    }

    /** Returns true if the same requests meet other client settings. A longer client phase is then their effect. */
    private boolean clientsChanged() {
        return Objects.equals(before.run().workloadFingerprint(), now.run().workloadFingerprint())
                && !clients(before).equals(clients(now));
    }

    private static List<List<String>> clients(RunResult result) {
        RunInputs inputs = result.scenario().inputs();
        return inputs == null
                ? List.of()
                : inputs.workloads().stream().map(WorkloadInputs::stated).toList();
    }

    /** A phase that only one outage has is an effect of changed faults, whichever length its timer drew. */
    private boolean movedByChance(RecoveryPhase phase, RecoveryTime a, RecoveryTime b) {
        boolean inBoth = phase.isIn(Outages.parts(a)) && phase.isIn(Outages.parts(b));
        return isRandom(phase, b) && (inBoth || faults(before).equals(faults(now)));
    }

    /** Returns the kind and the length of each fault. */
    private static List<Map.Entry<String, Long>> faults(RunResult result) {
        return result.faults().stream()
                .map(each -> Map.entry(
                        each.kind(), each.healed() == null ? -1 : Math.round(1e3 * (each.healed() - each.at()))))
                .toList();
    }

    /** Returns true if both results draw a phase from one distribution. A changed parameter of the same component is no chance. */
    private boolean isRandom(RecoveryPhase phase, RecoveryTime time) {
        String timer = time.downtime() == null ? null : time.downtime().timers().get(phase.id());
        List<String> ids = timer == null ? phase.parameters() : List.of(timer);
        return now.assumptions().stream()
                .filter(each -> ids.contains(each.id()) && each.value().matches(".*(\\(|\\.\\.).*"))
                .map(each -> each.id().substring(0, each.id().indexOf('.') + 1))
                .anyMatch(group -> overrides(before, group).equals(overrides(now, group)));
    }

    private static List<String> overrides(RunResult result, String group) {
        return result.assumptions().stream()
                .filter(each -> each.overridden() && each.id().startsWith(group))
                .map(each -> each.id() + each.value())
                .toList();
    }
}
