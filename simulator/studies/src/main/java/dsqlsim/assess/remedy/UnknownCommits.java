package dsqlsim.assess.remedy;

import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.words.Words;
import dsqlsim.workload.WorkloadSpec;
import java.util.List;
import java.util.Optional;

/** Keeps advice from committing a transaction twice for clients that already retry commits with an unknown outcome. */
public final class UnknownCommits {
    /** The only change that rules out duplicates. Any other can lack them by chance. */
    static final SystemChange STOP = SystemChange.ofWorkloads(
            "Stop retrying commits with an unknown outcome (retry.unknown: stop)",
            SystemChange.ChangeEffort.CLIENT,
            UnknownCommits::areRepeatedBy,
            workload -> SystemFile.section(workload, "retry").put("unknown", "stop"));

    private UnknownCommits() {}

    /**
     * Returns the condition of any change to a system with such clients; empty without one. Even a faster failover can let a retry succeed
     * that used to give up.
     */
    public static Optional<String> caveat(SystemFile changed) {
        List<String> names = changed.scenario().workloads().stream()
                .filter(UnknownCommits::areRepeatedBy)
                .map(each -> "'" + each.name() + "'")
                .toList();
        return names.isEmpty()
                ? Optional.empty()
                : Optional.of("The clients of " + Words.listed(names)
                        + " retry commits with an unknown outcome, so a transaction can take effect twice."
                        + " Make their transactions idempotent, or stop those retries (retry.unknown: stop).");
    }

    /** Returns changes that cause more unknown outcomes. If the system has such clients, each change also ends their retries. */
    static List<SystemChange> notRepeated(SystemFile system, List<SystemChange> changes) {
        if (caveat(system).isEmpty()) {
            return changes;
        }
        return changes.stream()
                .map(each -> new SystemChange(
                        each.words() + ", and stop retrying commits with an unknown outcome"
                                + each.text()
                                        .substring(
                                                each.words().length(),
                                                each.text().length() - 1)
                                + ", retry.unknown: stop)",
                        each.effort(),
                        each.caveat(),
                        changed -> SystemChange.apply(changed, List.of(each, STOP))))
                .toList();
    }

    private static boolean areRepeatedBy(WorkloadSpec workload) {
        return workload.retry().repeatsUnknownCommits()
                && workload.transactions().stream().anyMatch(each -> each.writes() > 0);
    }
}
