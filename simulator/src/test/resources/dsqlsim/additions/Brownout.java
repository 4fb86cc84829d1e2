package dsqlsim.fault;

import dsqlsim.fault.Action.Healing;
import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.yaml.Cursor;
import java.util.List;

/** A place where everything takes three times as long. */
record Brownout(Target place) implements Action {
    static final FaultKind KIND = FaultKind.of(
                    "brownout",
                    "everything in a place takes three times as long",
                    "brownout: us-east-1a",
                    Brownout::parse)
            .everywhere("all that stands there answers late");

    static Action parse(Cursor yaml, FaultScope scope) {
        return new Brownout(Targets.place(yaml, scope));
    }

    @Override
    public Healing begin(RunningSystem system) {
        return system.slow(targets(), 3, false);
    }

    @Override
    public Disruption disruption() {
        return Disruption.ZONE;
    }

    @Override
    public List<Target> targets() {
        return List.of(place);
    }
}
