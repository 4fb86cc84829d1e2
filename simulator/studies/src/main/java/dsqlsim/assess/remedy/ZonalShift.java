package dsqlsim.assess.remedy;

import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.TargetWriter;
import dsqlsim.assess.remedy.SystemChange.ChangeEffort;
import dsqlsim.fault.Disruption;
import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultTrait;
import dsqlsim.ledger.AssumedValue;
import dsqlsim.scenario.Scenario;
import java.util.List;

/** Moves traffic away from an application zone that passes its health checks although its links are faulty. */
final class ZonalShift implements Remedy {
    static final String ID = "application.zonal-shift";
    private static final long SECONDS = 60;
    private static final String TEXT =
            "Let an alarm of your own shift traffic away from a degraded zone (" + ID + ": " + SECONDS + "s";

    @Override
    public List<SystemChange> propose(Symptom symptom) {
        Scenario scenario = symptom.system().scenario();
        boolean applies = !symptom.losesData()
                && scenario.workloads().stream().anyMatch(each -> each.hosted() && each.zone() == null)
                && scenario.faults().stream()
                        .filter(each -> each.id().equals(symptom.trial().row().name()))
                        .map(Fault::action)
                        .anyMatch(
                                each -> FaultTrait.AFFECTS_LINKS.holdsFor(each) && each.disruption() == Disruption.ZONE)
                && symptom.system().settings().nanos(ID) > SECONDS * TargetWriter.SECOND;
        if (!applies) {
            return List.of();
        }
        SystemChange shift = SystemChange.ofFile(
                        TEXT + ")",
                        ChangeEffort.PROCESS,
                        (file, _) -> file.map("settings").put(ID, AssumedValue.of(SECONDS + "s")))
                .withCaveat("AWS shifts one zone at a time, and its autoshift starts only when AWS decides.");
        return List.of(
                ShorterKeepAlive.isLong(symptom)
                        ? SystemChange.bundle(
                                TEXT + ", " + ShorterKeepAlive.ID + ": " + ShorterKeepAlive.SECONDS + "s)",
                                List.of(shift, ShorterKeepAlive.CHANGE))
                        : shift);
    }
}
