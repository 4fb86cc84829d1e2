package dsqlsim.compare;

import dsqlsim.architecture.Architecture;
import dsqlsim.fault.Disruption;
import dsqlsim.fault.Fault;
import dsqlsim.fault.FaultTrait;
import dsqlsim.fault.Operate;
import dsqlsim.fault.Target;
import dsqlsim.refit.OperatorPolicy;
import dsqlsim.refit.Port;
import dsqlsim.report.RunResult;
import dsqlsim.scenario.OrderTypes;
import dsqlsim.scenario.Scenario;
import dsqlsim.world.Geography;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A scenario whose faults strike one region of the database or of an application.
 *
 * @param region the first that a fault names; null if it makes no difference which is which
 * @param notes what people decide in it that the file does not say, a sentence each
 */
public record StruckScenario(String region, Scenario scenario, List<String> notes) {
    public StruckScenario {
        notes = List.copyOf(notes);
    }

    /**
     * The scenario of a design with each such region struck in turn, first as the file says; what comes out the same is there once.
     *
     * @param asWritten only as the file says
     */
    static List<StruckScenario> of(Port fit, boolean asWritten) {
        Scenario written = fit.scenario();
        List<StruckScenario> strikes = new ArrayList<>();
        List<List<Fault>> seen = new ArrayList<>();
        List<RegionMove> moves = moves(written);
        boolean matters = moves.stream().anyMatch(each -> !each.faults(written).equals(written.faults()));
        for (RegionMove move : asWritten || !matters ? moves.subList(0, 1) : moves) {
            List<Fault> faults = move.faults(written);
            if (!seen.contains(faults)) {
                seen.add(faults);
                // Expectations speak of what the file says.
                Scenario scenario = strikes.isEmpty()
                        ? written
                        : written.without(List.of()).facing(faults).answered(move.operations(written));
                OperatorPolicy decisions = OperatorPolicy.in(scenario, fit.architecture());
                strikes.add(new StruckScenario(
                        matters ? struck(faults, written) : null,
                        retyped(written, decisions.scenario()),
                        decisions.notes()));
            }
        }
        return strikes;
    }

    /**
     * Returns a port as a comparison runs it, with the operator's steps. Its caveats name the edits.
     *
     * @param region the region to which the faults move; null to keep them as written
     * @return empty if a comparison does not fail that region
     */
    public static Optional<Scenario> failing(Port port, String region) {
        return of(port, region == null).stream()
                .filter(each -> region == null || region.equalsIgnoreCase(each.region()))
                .findFirst()
                .map(strike -> {
                    List<String> caveats = new ArrayList<>(port.scenario().caveats());
                    caveats.addAll(port.sentences());
                    strike.notes()
                            .forEach(each -> caveats.add(port.architecture().name() + " " + each + "."));
                    return strike.scenario().toBuilder().caveats(caveats).build();
                });
    }

    /** Returns a scenario as {@code run --as} has it on an architecture; empty if it does not fit. */
    public static Optional<Scenario> on(Scenario written, Architecture architecture) {
        return Optional.of(Port.to(written, architecture)).filter(Port::fits).flatMap(port -> failing(port, null));
    }

    /** The same for as long as any of those that it is compared with. */
    StruckScenario lasting(long nanos) {
        return new StruckScenario(region, scenario.lasting(nanos), notes);
    }

    boolean failsSameRegion(StruckScenario other) {
        return Objects.equals(region, other.region);
    }

    /** A result of its scenario, with the region that it is about. */
    RunResult in(RunResult result) {
        return result.with(result.run().striking(region), result.verdict(), result.replications());
    }

    /** A failover within the primary region can leave it after a rotation, or become a failback after an added order. */
    private static Scenario retyped(Scenario written, Scenario struck) {
        OrderTypes types = new OrderTypes(written);
        List<String> local = written.faults().stream()
                .filter(each -> FaultTrait.ORDER.holdsFor(each)
                        && each.disruption() == Disruption.INFRASTRUCTURE
                        && types.of(each) == Disruption.INFRASTRUCTURE)
                .map(Fault::id)
                .toList();
        return new OrderTypes(struck).deriving(each -> local.contains(each.id()));
    }

    /** Returns the rotations of the full regions, the first of which changes nothing, and then the moves to and from the others. */
    private static List<RegionMove> moves(Scenario written) {
        Geography places = written.topology().places();
        List<RegionMove> moves = new ArrayList<>();
        for (int by = 0; by < places.fullRegions(); by++) {
            moves.add(RegionMove.rotation(places, by));
        }
        String first = struck(written.faults(), written);
        if (first != null && written.faults().stream().allMatch(StruckScenario::needsNoDatabase)) {
            written.serviceRegions().stream()
                    .filter(each -> !each.equals(first) && !(places.isFullRegion(each) && places.isFullRegion(first)))
                    .forEach(each -> moves.add(RegionMove.swap(places, first, each)));
        }
        return moves;
    }

    /** Returns true for a fault of whole zones or regions, and for an order, which a move leaves out. */
    private static boolean needsNoDatabase(Fault fault) {
        Disruption type = fault.action().disruption();
        return FaultTrait.ORDER.holdsFor(fault) || type == Disruption.ZONE || type == Disruption.REGION;
    }

    private static String struck(List<Fault> faults, Scenario written) {
        return faults.stream()
                .filter(each -> !(each.action() instanceof Operate))
                .flatMap(each -> each.action().targets().stream())
                .map(Target::region)
                .filter(each -> each != null && written.serviceRegions().contains(each))
                .findFirst()
                .orElse(null);
    }
}
