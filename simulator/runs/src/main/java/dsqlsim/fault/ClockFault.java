package dsqlsim.fault;

import dsqlsim.fault.Action.Healing;
import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.text.Durations;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Clocks of nodes go wrong. A lie or a large drift can put true time outside their bound. */
public record ClockFault(List<Target> targets, ClockTrouble wrong) implements Action {
    static final FaultKind KIND = FaultKind.of(
                    "clock",
                    "Clocks misbehave: `bound: 20ms` (a wide but correct error bound), `lose-sync: true` (the bound grows), `drift: 40ppm`, `step: 5ms`, `disrupt: true` (no bound), or `lie: -10ms` (the clock is outside its bound). A drift above `clock.drift-bound` can also leave the bound.",
                    "clock: {role: query-processor, region: us-east-1, lie: -10ms}",
                    ClockFault::parse)
            .dsql(
                    "Query processor: affects start timestamps. Commits or reads wait longer with a wider bound, and no transaction starts without one. Adjudicator: affects commit timestamps and closed timestamps. It steps down without a bound. A clock outside its bound can break linearizability, but never durability or isolation. A leader or query processor whose clock differs from the others by more than `health.late` beyond its error bound is drained after `health.sustain`.")
            .lww(
                    "Replica: with a fast clock its writes win over later ones, and with a slow clock they lose. An update can be replaced by the version that it was based on.");

    /** The ways in which a clock goes wrong. */
    public sealed interface ClockTrouble {
        /** In a few words. */
        String describe();
    }

    /** Not synchronised any more: the bound widens. */
    public record LoseSync() implements ClockTrouble {
        @Override
        public String describe() {
            return "synchronisation lost";
        }
    }

    /** Drifts by so many parts per million more. */
    public record Drift(double ppm) implements ClockTrouble {
        @Override
        public String describe() {
            return "drift " + ppm + "ppm";
        }
    }

    /** Jumps once. */
    public record ClockStep(long nanos) implements ClockTrouble {
        @Override
        public String describe() {
            return "step " + Durations.format((double) nanos);
        }
    }

    /** Gives no usable bound, as after a live migration. */
    public record Disrupt() implements ClockTrouble {
        @Override
        public String describe() {
            return "disrupted";
        }
    }

    /** Off by so many nanoseconds, and its bound does not say so. */
    public record Lie(long nanos) implements ClockTrouble {
        @Override
        public String describe() {
            return "outside its error bound, offset " + Durations.format((double) nanos);
        }
    }

    static Action parse(Cursor yaml, FaultScope scope) {
        return yaml.record(fields -> fields.exactlyOne("kind of clock fault", actions(Targets.among(fields, scope))));
    }

    private static Map<String, Cursor.Alternative<Action>> actions(List<Target> targets) {
        Map<String, Cursor.Alternative<Action>> actions = new LinkedHashMap<>();
        wrongs().forEach((name, wrong) -> actions.put(
                name,
                new Cursor.Alternative<>(
                        wrong.meaning(),
                        yaml -> new ClockFault(targets, wrong.parser().apply(yaml)))));
        actions.put(
                "bound",
                new Cursor.Alternative<>(
                        "Widens the error bound to this value. On DSQL, adjudicator.lease must cover it.",
                        yaml -> new HeldClockBound(targets, yaml.value(Shape.TIME_SPAN))));
        return actions;
    }

    private static Map<String, Cursor.Alternative<ClockTrouble>> wrongs() {
        Map<String, Cursor.Alternative<ClockTrouble>> wrongs = new LinkedHashMap<>();
        wrongs.put("lose-sync", flag("Stops synchronisation, so the error bound grows.", new LoseSync()));
        wrongs.put(
                "drift",
                new Cursor.Alternative<>(
                        "Additional drift rate. Above clock.drift-bound, the clock can leave its error bound.",
                        yaml -> new Drift(yaml.value(Shape.PPM))));
        wrongs.put(
                "step",
                new Cursor.Alternative<>("Size of a single jump.", yaml -> new ClockStep(yaml.value(Shape.OFFSET))));
        wrongs.put(
                "disrupt",
                flag("Leaves the clock without a usable error bound, as after a live migration.", new Disrupt()));
        wrongs.put(
                "lie",
                new Cursor.Alternative<>(
                        "An offset that the error bound does not cover.", yaml -> new Lie(yaml.value(Shape.OFFSET))));
        return wrongs;
    }

    private static Cursor.Alternative<ClockTrouble> flag(String meaning, ClockTrouble wrong) {
        return new Cursor.Alternative<>(meaning, yaml -> {
            if (!yaml.value(Shape.SWITCH)) {
                yaml.reject("expected 'true'");
            }
            return wrong;
        });
    }

    @Override
    public Healing begin(RunningSystem system) {
        return switch (wrong) {
            case LoseSync _ -> system.each(targets, node -> node.clock.loseSync(), node -> node.clock.regainSync());
            case Drift drift ->
                system.each(targets, node -> node.clock.drift(drift.ppm), node -> node.clock.drift(-drift.ppm));
            // The next synchronisation corrects a step, not the end of the fault.
            case ClockStep step -> system.once(targets, node -> node.clock.step(step.nanos));
            case Lie lie -> system.each(targets, node -> node.clock.lie(lie.nanos), node -> node.clock.lie(-lie.nanos));
            case Disrupt _ -> system.each(targets, node -> node.clock.disrupt(), node -> node.clock.undisrupt());
        };
    }

    @Override
    public Optional<String> whyDurationIsIgnored() {
        return wrong instanceof ClockStep
                ? Optional.of("the next synchronisation corrects a step. To hold an offset, use 'lie'")
                : Optional.empty();
    }

    @Override
    public Action moved(UnaryOperator<Target> places) {
        return new ClockFault(Target.moved(targets, places), wrong);
    }

    @Override
    public Disruption disruption() {
        return Disruption.INFRASTRUCTURE;
    }

    @Override
    public String describe() {
        return Target.list(targets) + ": " + wrong.describe();
    }
}
