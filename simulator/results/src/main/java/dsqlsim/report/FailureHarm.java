package dsqlsim.report;

import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult.RecoveryPoint;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/**
 * The downtime and the data loss that some faults caused. Every study reads, merges and ranks its runs with this record.
 *
 * @param end whether the runs show the end of every outage
 * @param dataAtRisk the greater of the loss and the exposure
 * @param lostSeconds the time span of the commits that are lost, overwritten or still unavailable
 * @param exposure null if commits are safe when they are acknowledged
 */
public record FailureHarm(
        Extent downtime,
        OutageEnd end,
        ServiceReturn service,
        Extent dataAtRisk,
        double lostSeconds,
        RpoExposure exposure,
        CommitToll commits) {
    /** The harm of a run without a fault. */
    public static final FailureHarm NONE = of(0, 0);

    /** Orders runs from harmless to harmful: by downtime, and then by data at risk. */
    public static final Comparator<FailureHarm> ORDER = Comparator.comparing(FailureHarm::rank)
            .thenComparingDouble(FailureHarm::outageSize)
            .thenComparing(FailureHarm::losesWithoutBound)
            .thenComparingDouble(FailureHarm::secondsAtRisk)
            .thenComparingLong(each -> each.commits.destroyed() + each.commits.unavailable);

    /** The evidence on the end of the outages, from best to worst. */
    public enum OutageEnd {
        /** Every outage ended, and has a length. */
        MEASURED,
        /** The run cannot determine the RTO. */
        UNKNOWN,
        /** An outage had not ended when the run did. */
        OPEN
    }

    /**
     * The acknowledged commits that faults cost.
     *
     * @param unavailable those that only a component holds that is still down
     * @param overwritten the writes that conflict resolution discarded, or will discard, because a fault delayed replication
     * @param allUnavailable true if no working copy of the data was left
     * @param damaged true if no restore undid a mistake
     */
    public record CommitToll(long lost, long unavailable, long overwritten, boolean allUnavailable, boolean damaged) {
        private static final CommitToll NONE = new CommitToll(0, 0, 0, false, false);

        /** Returns the data loss as a count. A silently overwritten write is as lost as one that no component holds. */
        public long destroyed() {
            return lost + overwritten;
        }

        private CommitToll max(CommitToll other) {
            return new CommitToll(
                    Math.max(lost, other.lost),
                    Math.max(unavailable, other.unavailable),
                    Math.max(overwritten, other.overwritten),
                    allUnavailable || other.allUnavailable,
                    damaged || other.damaged);
        }
    }

    /** Returns the harm of figures that were derived from a run, and not measured in it. */
    public static FailureHarm of(double downtimeSeconds, double secondsAtRisk) {
        return new FailureHarm(
                Extent.of(downtimeSeconds, true),
                OutageEnd.MEASURED,
                new ServiceReturn(downtimeSeconds, null),
                Extent.of(secondsAtRisk, true),
                secondsAtRisk,
                null,
                CommitToll.NONE);
    }

    /** Returns the harm of a stored run, of which only the downtime is known. */
    static FailureHarm of(Extent downtime) {
        return new FailureHarm(
                downtime,
                OutageEnd.MEASURED,
                new ServiceReturn(downtime.seconds(), null),
                NONE.dataAtRisk,
                0,
                null,
                CommitToll.NONE);
    }

    /** Returns the harm of the faults of one run. Their lost and overwritten commits add up. */
    public static FailureHarm of(List<FaultResult> faults) {
        FailureHarm worst = faults.stream().map(FailureHarm::of).reduce(NONE, FailureHarm::max);
        CommitToll commits = new CommitToll(
                faults.stream().mapToLong(each -> each.rpo().lost()).sum(),
                worst.commits.unavailable,
                faults.stream().mapToLong(each -> each.rpo().overwritten()).sum(),
                worst.commits.allUnavailable,
                worst.commits.damaged);
        ServiceReturn service =
                ServiceReturn.worst(faults.stream().map(ServiceReturn::of).toList());
        return new FailureHarm(
                worst.downtime, worst.end, service, worst.dataAtRisk, worst.lostSeconds, worst.exposure, commits);
    }

    /** Returns the harm of one fault. Its downtime is a lower bound if service can still stop after the run. */
    public static FailureHarm of(FaultResult fault) {
        Verdict verdict = VerdictRules.worst(List.of(fault), VerdictRules::rtoVerdict);
        boolean threatened = fault.findings().questions().threat().isPresent()
                && (verdict == Verdict.UNKNOWN || verdict == Verdict.MISSED);
        boolean open = fault.rto().stream().anyMatch(each -> each.seconds() == null);
        boolean acted = fault.noEffect() == null;
        RecoveryPoint rpo = fault.rpo();
        return new FailureHarm(
                acted ? fault.downtime().max(Extent.of(0, !threatened)) : NONE.downtime,
                open ? OutageEnd.OPEN : fault.rtoUnknown() == null ? OutageEnd.MEASURED : OutageEnd.UNKNOWN,
                ServiceReturn.of(fault),
                acted ? fault.dataLoss() : NONE.dataAtRisk,
                Objects.requireNonNullElse(rpo.seconds(), 0.0),
                fault.findings().exposure(),
                new CommitToll(
                        rpo.lost(),
                        rpo.stillUnavailable(),
                        rpo.overwritten(),
                        rpo.allUnavailable(),
                        fault.leavesDamage()));
    }

    /** Returns the worse value of each figure. */
    public FailureHarm max(FailureHarm other) {
        return new FailureHarm(
                downtime.max(other.downtime),
                end.compareTo(other.end) >= 0 ? end : other.end,
                ServiceReturn.worst(List.of(service, other.service)),
                dataAtRisk.max(other.dataAtRisk),
                Math.max(lostSeconds, other.lostSeconds),
                RpoExposure.greater(exposure, other.exposure),
                commits.max(other.commits));
    }

    /** Returns this harm with other evidence on the end of its outages. */
    public FailureHarm ending(OutageEnd other) {
        return new FailureHarm(downtime, other, service, dataAtRisk, lostSeconds, exposure, commits);
    }

    /** Returns the RTO in seconds; null if an outage has no end, or an unknown length. */
    public Double rto() {
        return end == OutageEnd.MEASURED ? (Double) downtime.seconds() : null;
    }

    /** Returns the span of the commits that were lost or could have been lost. */
    public double secondsAtRisk() {
        return exposure == null ? lostSeconds : Math.max(lostSeconds, exposure.seconds());
    }

    /** Returns true if no span of time bounds the loss. */
    public boolean losesWithoutBound() {
        return commits.allUnavailable || commits.damaged || dataAtRisk.is(ExtentKind.UNTIL_REPAIR);
    }

    private OutageEnd rank() {
        return downtime.is(ExtentKind.UNTIL_REPAIR) ? OutageEnd.OPEN : end;
    }

    /** The length of an open outage is only that of its run, so the share of its unserved requests ranks it. */
    private double outageSize() {
        if (rank() != OutageEnd.OPEN) {
            return downtime.seconds();
        }
        if (service.after() == null) {
            return Double.POSITIVE_INFINITY;
        }
        return service.degradation() == null
                ? 0
                : service.degradation().shares().unserved();
    }
}
