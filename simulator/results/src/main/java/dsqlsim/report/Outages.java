package dsqlsim.report;

import dsqlsim.report.Degradation.DegradationCause;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Chooses the outage that stands for a fault. Every command reads open and finished outages through this class. */
public final class Outages {
    /** Orders outages by length. An open one is longer than any that ended. Ties go to full outages of transactions, and then to writes. */
    public static final Comparator<RecoveryTime> BY_LENGTH = Comparator.comparingDouble(
                    (RecoveryTime each) -> each.seconds() == null ? Double.POSITIVE_INFINITY : each.seconds())
            .thenComparing(each -> each.downtime() != null)
            .thenComparing(each -> !each.operation().equals("connect"))
            .thenComparing(each -> ServiceReturn.of(each).after() == null)
            .thenComparing(each -> each.operation().equals("write"));

    /** A downtime is close to its objective within these seconds, plus this share of the objective. */
    private static final double CLOSE_SECONDS = 1.5;

    private static final double CLOSE_SHARE = 0.1;

    private Outages() {}

    /** Returns true if a downtime is so near its RTO objective that another seed, or a run at full size, can reverse the verdict. */
    public static boolean isCloseCall(FaultResult fault) {
        Double limit = fault.objective() == null ? null : fault.objective().rto();
        double seconds = longest(fault)
                .map(each -> each.seconds() == null ? Double.POSITIVE_INFINITY : each.seconds())
                .orElse(0.0);
        double counted = Double.isFinite(seconds) && fault.findings().rtoFrom() != null
                ? fault.downtime().seconds()
                : seconds;
        return limit != null && Math.abs(counted - limit) <= CLOSE_SECONDS + CLOSE_SHARE * limit;
    }

    /** Returns the longest outage of a fault, which can have length 0; empty if the fault has no recovery time. */
    public static Optional<RecoveryTime> longest(FaultResult fault) {
        return longest(List.of(fault));
    }

    public static Optional<RecoveryTime> longest(List<FaultResult> faults) {
        return faults.stream().flatMap(each -> each.rto().stream()).max(BY_LENGTH);
    }

    /** Returns true if a recovery time is only a lower bound: an outage did not end, or the run does not confirm its end. */
    public static boolean isOpen(FaultResult fault, RecoveryTime time) {
        if (isOpen(time)) {
            return true;
        }
        // Any other doubt about the RTO concerns the longest outage, unless another is still under way.
        return fault.downtime().is(ExtentKind.AT_LEAST)
                && time.seconds() >= fault.downtime().seconds()
                && fault.rto().stream().allMatch(each -> each.seconds() != null);
    }

    /** Returns true if the series' own record is open. Unlike a doubt about the whole fault, this does not depend on an objective. */
    public static boolean isOpen(RecoveryTime time) {
        return time.seconds() == null || spans(time).stream().anyMatch(OutageSpan::open);
    }

    /** Returns true for the last outage of an open recovery time. */
    public static boolean isOpen(FaultResult fault, RecoveryTime time, OutageSpan outage) {
        List<OutageSpan> all = spans(time);
        return (all.isEmpty() || all.get(all.size() - 1).equals(outage)) && isOpen(fault, time);
    }

    /** Returns an open outage of a workload that began after all outages of a finished recovery time. */
    public static Optional<OutageSpan> later(FaultResult fault, RecoveryTime time) {
        return fault.workloadRto().stream()
                .flatMap(each -> spans(each).stream())
                .filter(each -> each.open() && fault.downtime().is(ExtentKind.AT_LEAST))
                .filter(each -> !spans(time).isEmpty()
                        && spans(time).stream().allMatch(own -> !own.open() && own.to() <= each.from()))
                .min(Comparator.comparingDouble(OutageSpan::from));
    }

    /** Returns the outages of a recovery time; empty up to 0.9.0. */
    public static List<OutageSpan> spans(RecoveryTime time) {
        return time.downtime() == null ? List.of() : time.downtime().outages();
    }

    /** Returns the seconds of the {@link #phase}, with the steps that ran during it. */
    public static double phaseSeconds(RecoveryTime time) {
        return RecoveryPhase.weights(parts(time))
                .getOrDefault(phase(time), phase(time).secondsIn(parts(time)));
    }

    /** Returns the seconds by phase. Those of an open outage count up to the end of the run. */
    public static Map<String, Double> parts(RecoveryTime time) {
        return time.parts().isEmpty() ? evidence(time).soFar() : time.parts();
    }

    /** Returns the main phase of an outage. Drills and older files store no wait, so theirs comes from the phases. */
    public static RecoveryPhase phase(RecoveryTime time) {
        OutageEvidence evidence = evidence(time);
        return RecoveryPhase.of(
                        evidence.waitedFor() == null
                                ? null
                                : evidence.waitedFor().phase())
                .or(() -> lastingDegradation(time).flatMap(each -> RecoveryPhase.of(each.kind())))
                .or(() -> RecoveryPhase.of(evidence.cause()))
                .orElseGet(() -> RecoveryPhase.longest(time.parts()));
    }

    /** Returns the contended row or saturated resource of a phase; null if there is none. */
    public static String subject(RecoveryTime time, RecoveryPhase phase) {
        return lastingDegradation(time)
                .filter(each -> phase.is(each.kind()))
                .map(DegradationCause::subject)
                .orElse(evidence(time).subjects().get(phase.id()));
    }

    /** Returns the cause of a degradation that remained until the run ended, although service had returned. */
    public static Optional<DegradationCause> lastingDegradation(RecoveryTime time) {
        ServiceReturn service = ServiceReturn.of(time);
        return Optional.ofNullable(service.degradation())
                .filter(each -> service.after() != null && !each.ended())
                .map(Degradation::cause);
    }

    /** Returns the findings about an outage. They are empty without an outage, and in older files. */
    public static OutageEvidence evidence(RecoveryTime time) {
        return time.downtime() == null || time.downtime().evidence() == null
                ? new OutageEvidence(Map.of(), List.of(), List.of(), null, Map.of(), null, List.of(), null)
                : time.downtime().evidence();
    }

    /** The length of an outage; infinite if it did not end. */
    public static double secondsOrInfinity(RecoveryTime time) {
        return time.seconds() == null ? Double.POSITIVE_INFINITY : time.seconds();
    }
}
