package dsqlsim.report;

import dsqlsim.report.FaultDetail.FailingLoad;
import dsqlsim.report.FaultDetail.OperationOutcome;
import java.util.Map;

/** Builds a changed copy of a {@link FaultDetail}. Each method sets the record component of the same name. */
public final class FaultDetailBuilder {
    private RpoExposure exposure;
    private String notCompleted;
    private FailingLoad failingLoad;
    private ServiceRecovery application;
    private SettledState settled;
    private Extent downtime;
    private Extent dataLoss;
    private OpenQuestions open;
    private Map<String, String> detector;
    private ObservedOutages observed;
    private Double plannedEnd;
    private OperationOutcome operation;
    private FaultEvidence evidence;
    private Double rtoFrom;

    FaultDetailBuilder(FaultDetail original) {
        exposure = original.exposure();
        notCompleted = original.notCompleted();
        failingLoad = original.failingLoad();
        application = original.application();
        settled = original.settled();
        downtime = original.downtime();
        dataLoss = original.dataLoss();
        open = original.open();
        detector = original.detector();
        observed = original.observed();
        plannedEnd = original.plannedEnd();
        operation = original.operation();
        evidence = original.evidence();
        rtoFrom = original.rtoFrom();
    }

    public FaultDetailBuilder exposure(RpoExposure value) {
        exposure = value;
        return this;
    }

    public FaultDetailBuilder notCompleted(String value) {
        notCompleted = value;
        return this;
    }

    public FaultDetailBuilder failingLoad(FailingLoad value) {
        failingLoad = value;
        return this;
    }

    public FaultDetailBuilder application(ServiceRecovery value) {
        application = value;
        return this;
    }

    public FaultDetailBuilder settled(SettledState value) {
        settled = value;
        return this;
    }

    public FaultDetailBuilder downtime(Extent value) {
        downtime = value;
        return this;
    }

    public FaultDetailBuilder dataLoss(Extent value) {
        dataLoss = value;
        return this;
    }

    public FaultDetailBuilder open(OpenQuestions value) {
        open = value;
        return this;
    }

    public FaultDetailBuilder detector(Map<String, String> value) {
        detector = value;
        return this;
    }

    public FaultDetailBuilder observed(ObservedOutages value) {
        observed = value;
        return this;
    }

    public FaultDetailBuilder plannedEnd(Double value) {
        plannedEnd = value;
        return this;
    }

    public FaultDetailBuilder operation(OperationOutcome value) {
        operation = value;
        return this;
    }

    public FaultDetailBuilder evidence(FaultEvidence value) {
        evidence = value;
        return this;
    }

    public FaultDetailBuilder rtoFrom(Double value) {
        rtoFrom = value;
        return this;
    }

    public FaultDetail build() {
        return new FaultDetail(
                exposure,
                notCompleted,
                failingLoad,
                application,
                settled,
                downtime,
                dataLoss,
                open,
                detector,
                observed,
                plannedEnd,
                operation,
                evidence,
                rtoFrom);
    }
}
