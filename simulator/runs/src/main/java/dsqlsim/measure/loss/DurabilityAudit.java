package dsqlsim.measure.loss;

import dsqlsim.collect.LongMap;
import dsqlsim.collect.LongQueue;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Observer;
import dsqlsim.txn.Outcome;
import dsqlsim.txn.RestoredCluster;
import dsqlsim.txn.Survivors;
import dsqlsim.txn.Survivors.Found;
import dsqlsim.vocabulary.EventTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Looks every acknowledged commit up in what the surviving parts can still produce: at the end of the run, when the writes of
 * some region have first recovered from a fault, and when a commit leaves what the journals retain (it is then forgotten).
 *
 * <p>A lost commit is charged to one fault that was injected after its acknowledgement: the one whose recovery is being audited, else
 * the first. If there is none, it is charged to the fault being audited, else to the last one injected.
 */
public final class DurabilityAudit {
    /** Entries looked at for having left the journals, with every commit that is added. */
    private static final int STEPS = 2;

    private final Survivors survivors;
    private final List<AcknowledgedCommits> journals = new ArrayList<>();
    private final Loss[] byFault;
    /** Losses that no fault explains. */
    private final Loss unexplained = new Loss();

    private final boolean[] lasts;
    /** Attempts that are known to be lost: charged once. */
    private final LongMap charged = new LongMap();

    /** Null unless the run can restore older data. */
    private RollbackAudit rollbacks;

    private LongConsumer listener = attempt -> {};
    private Loss current = unexplained;
    private Loss previous = unexplained;
    private long previousInjection;
    /** The fault whose recovery is being audited; null at other times. */
    private Loss recovering;

    /** The time since which the writer has blocked all commits; {@code Long.MAX_VALUE} while it does not. */
    private long blockedSince = Long.MAX_VALUE;

    /** The last fault that began while a working copy of the data existed, unless it is mild; -1 if there is none. */
    private int lastWithCopy = -1;

    /** For each fault, the last audit of its recovery before another fault began; null without one. */
    private final Audited[] atRecovery;

    private long examined;
    private long acknowledged;

    public DurabilityAudit(int faults, Survivors survivors) {
        this.survivors = survivors;
        byFault = new Loss[faults];
        lasts = new boolean[faults];
        atRecovery = new Audited[faults];
        for (int i = 0; i < faults; i++) {
            byFault[i] = new Loss();
        }
    }

    /** Makes each commit count as so many real ones. */
    public void weighWith(double commits) {
        losses().forEach(each -> each.weight = commits);
    }

    /** Sets the listener that is told of each lost commit. */
    public void tell(LongConsumer who) {
        listener = who;
    }

    /** Also audits the commits against the restores of a run. Every commit is then kept until the run ends. */
    public void watch(RestoredCluster data) {
        rollbacks = new RollbackAudit(data);
    }

    public void ended(Attempt attempt) {
        if (attempt.outcome == Outcome.COMMITTED && !attempt.plan.readOnly()) {
            AcknowledgedCommits journal = journal(attempt.journal);
            journal.add(attempt);
            acknowledged++;
            if (rollbacks != null) {
                rollbacks.acknowledged(attempt);
            }
            expire(journal, attempt.journal);
        }
    }

    public void happened(String type, long now) {
        if (type.equals(EventTypes.COMMITS_BLOCKED)) {
            blockedSince = now;
        } else if (type.equals(EventTypes.COMMITS_UNBLOCKED) || type.equals(EventTypes.LEADER_ELECTED)) {
            blockedSince = Long.MAX_VALUE;
        }
    }

    public void injected(int fault, long now) {
        previous = current;
        previousInjection = byFault[fault].injectedAt();
        byFault[fault].injected(now);
        byFault[fault].blockedSince(blockedSince);
        lasts[fault] = !byFault[fault].isMild();
        current = lasts[fault] || current.isMild() || current.injectedAt() < 0 ? byFault[fault] : current;
        if (lasts[fault] && survivors.hasWorkingCopy().orElse(false)) {
            lastWithCopy = fault;
        }
    }

    /** Undoes the last injection: an operation that was refused. */
    public void retract(int fault) {
        byFault[fault].injected(previousInjection);
        lasts[fault] = previousInjection >= 0;
        current = previous;
    }

    public void healed(int fault) {
        lasts[fault] = false;
    }

    /** Audits all that is kept, now. */
    public void recovered(int fault) {
        recovering = byFault[fault].isMild() ? current : byFault[fault];
        Audited audited = auditAll(recovering);
        recovering.unavailable(audited.unavailable);
        if (current == byFault[fault]) {
            atRecovery[fault] = audited;
        }
        recovering = null;
    }

    /** Reports the commit time of each acknowledged write that will be overwritten once replication catches up. */
    public void diverged(LongConsumer committedAt) {
        survivors.diverged(committedAt);
    }

    /**
     * Ends the run. Unavailable data is charged to the fault that took the last working copy, if it lasts. Otherwise it is charged to the
     * first lasting fault at whose recovery it was already unavailable, else to the fault {@code unrecovered}, or to the last that lasts if that is -1.
     */
    public void finish(int unrecovered) {
        Audited audited = auditAll(current);
        Loss lasting = current;
        long latest = -1;
        for (int fault = 0; fault < byFault.length; fault++) {
            if (lasts[fault] && byFault[fault].injectedAt() >= latest) {
                lasting = byFault[fault];
                latest = lasting.injectedAt();
            }
        }
        lasting = unrecovered < 0 ? lasting : byFault[unrecovered];
        boolean working = survivors.hasWorkingCopy().orElse(audited.present > 0 || audited.unavailable == 0);
        for (int fault = 0; working && fault < byFault.length; fault++) {
            if (lasts[fault]
                    && atRecovery[fault] != null
                    && atRecovery[fault].lacksTheSame(audited)
                    && byFault[fault].injectedAt() < lasting.injectedAt()) {
                lasting = byFault[fault];
            }
        }
        if (!working && lastWithCopy >= 0 && lasts[lastWithCopy]) {
            lasting = byFault[lastWithCopy];
        }
        lasting.missing(audited.unavailable, !working, audited.earliestUnavailable);
        if (rollbacks != null) {
            rollbacks.finish(byFault, acknowledgedAt -> next(acknowledgedAt, current));
        }
        examined = acknowledged;
    }

    /** The counts of commits that an audit found and that were out of reach, and when the first of those was acknowledged. */
    private static final class Audited {
        long present;
        long unavailable;
        long earliestUnavailable = Long.MAX_VALUE;

        boolean lacksTheSame(Audited other) {
            return unavailable > 0
                    && unavailable == other.unavailable
                    && earliestUnavailable == other.earliestUnavailable;
        }

        void add(Found found, long acknowledgedAt) {
            if (found == Found.PRESENT) {
                present++;
            } else if (found == Found.UNAVAILABLE) {
                unavailable++;
                earliestUnavailable = Math.min(earliestUnavailable, acknowledgedAt);
            }
        }
    }

    public Loss loss(int fault) {
        return byFault[fault];
    }

    /** The losses of all faults, and those that no fault explains. */
    public List<Loss> losses() {
        List<Loss> all = new ArrayList<>(List.of(byFault));
        all.add(unexplained);
        return all;
    }

    /** Commits lost by any fault or none, apart from those that a restore was meant to discard. */
    public long lost() {
        return losses().stream().mapToLong(Loss::unintended).sum();
    }

    /** Recent acknowledged commits that no working component could produce at the end of the run. */
    public long stillUnavailable() {
        return losses().stream().mapToLong(Loss::stillUnavailable).sum();
    }

    /** Acknowledged commits that have been looked up. */
    public long examined() {
        return examined;
    }

    /** One sentence on a commit that was lost; null when none is. */
    public String evidence() {
        String evidence = unexplained.evidence();
        for (Loss loss : byFault) {
            evidence = evidence == null ? loss.evidence() : evidence;
        }
        return evidence;
    }

    /** Commits that are kept for later look-ups. */
    long kept() {
        return journals.stream().mapToLong(AcknowledgedCommits::size).sum();
    }

    private void expire(AcknowledgedCommits journal, int number) {
        for (int i = 0; i < STEPS && journal.size() > 0; i++) {
            if (survivors.retains(number, journal.sequence(0))) {
                return;
            }
            lookUp(journal, number, 0, current);
            charged.remove(journal.attempt(0));
            examined++;
            journal.remove();
        }
    }

    private Audited auditAll(Loss loss) {
        Audited audited = new Audited();
        for (int j = 0; j < journals.size(); j++) {
            AcknowledgedCommits journal = journals.get(j);
            for (int i = 0; i < journal.size(); i++) {
                audited.add(lookUp(journal, j - 1, i, loss), journal.acknowledgedAt(i));
            }
        }
        return audited;
    }

    private Found lookUp(AcknowledgedCommits journal, int number, int index, Loss loss) {
        long attempt = journal.attempt(index);
        Found found = survivors.find(attempt, number, journal.sequence(index), journal.commit(index));
        if (found == Found.LOST && !charged.contains(attempt)) {
            charged.put(attempt, 1);
            listener.accept(attempt);
            if (rollbacks != null) {
                rollbacks.lostByArchitecture(attempt);
            }
            long acknowledgedAt = journal.acknowledgedAt(index);
            next(acknowledgedAt, loss).lost(attempt, acknowledgedAt, journal.workload(index), journal.rows(index));
        }
        return found;
    }

    /** The fault that a lost commit is charged to. */
    private Loss next(long acknowledgedAt, Loss otherwise) {
        if (recovering != null && recovering.injectedAt() >= acknowledgedAt) {
            return recovering;
        }
        Loss first = null;
        for (Loss each : byFault) {
            boolean since = !each.isMild() && each.injectedAt() >= acknowledgedAt;
            first = since && (first == null || each.injectedAt() < first.injectedAt()) ? each : first;
        }
        return first == null ? otherwise : first;
    }

    /** Journal -1 (none named) comes first. */
    private AcknowledgedCommits journal(int number) {
        while (journals.size() <= number + 1) {
            journals.add(new AcknowledgedCommits());
        }
        return journals.get(number + 1);
    }

    /** The acknowledged commits of one journal, oldest acknowledgement first. */
    static final class AcknowledgedCommits {
        // The fields of a commit; the first is its attempt.
        private static final int SEQUENCE = 1;
        private static final int COMMIT = 2;
        private static final int ACKNOWLEDGED_AT = 3;
        private static final int ROWS_FROM = 4;
        private static final int FIELDS = 5;

        private final LongQueue commits = new LongQueue();
        /** The rows written, one commit's after the other's; the upper half of each is its workload. */
        private final LongQueue rows = new LongQueue();

        int size() {
            return (int) ((commits.end() - commits.first()) / FIELDS);
        }

        void add(Attempt attempt) {
            commits.add(attempt.id);
            commits.add(attempt.sequence);
            commits.add(attempt.commit);
            commits.add(attempt.endedAt);
            commits.add(rows.end());
            for (int i = attempt.plan.reads; i < attempt.plan.rows.length; i++) {
                rows.add((long) attempt.plan.workload << Integer.SIZE | attempt.plan.rows[i]);
            }
        }

        /** Forgets the oldest. */
        void remove() {
            rows.dropFirst(writes(0));
            commits.dropFirst(FIELDS);
        }

        long attempt(int index) {
            return field(index, 0);
        }

        long sequence(int index) {
            return field(index, SEQUENCE);
        }

        long commit(int index) {
            return field(index, COMMIT);
        }

        long acknowledgedAt(int index) {
            return field(index, ACKNOWLEDGED_AT);
        }

        int workload(int index) {
            return (int) (rows.get(field(index, ROWS_FROM)) >>> Integer.SIZE);
        }

        /** The rows that a commit wrote. */
        int[] rows(int index) {
            int[] written = new int[writes(index)];
            for (int i = 0; i < written.length; i++) {
                written[i] = (int) rows.get(field(index, ROWS_FROM) + i);
            }
            return written;
        }

        private int writes(int index) {
            return (int) ((index + 1 < size() ? field(index + 1, ROWS_FROM) : rows.end()) - field(index, ROWS_FROM));
        }

        private long field(int index, int which) {
            return commits.get(commits.first() + (long) index * FIELDS + which);
        }
    }

    /** Audits what was acknowledged and measures nothing: for runs of which only the verdicts of the checks are wanted. */
    public static final class AuditAlone implements Observer {
        private final DurabilityAudit audit;

        public AuditAlone(int faults, Survivors survivors) {
            audit = new DurabilityAudit(faults, survivors);
        }

        public DurabilityAudit audit() {
            return audit;
        }

        /** The run is over: everything is looked up, while the architecture can still be asked. */
        public void finish() {
            audit.finish(-1);
        }

        @Override
        public void ended(Attempt attempt) {
            audit.ended(attempt);
        }

        @Override
        public void injected(int fault, long now) {
            audit.injected(fault, now);
        }
    }
}
