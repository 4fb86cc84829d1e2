package dsqlsim.scenario.parse;

import dsqlsim.scenario.Scenario.PointDesign;
import dsqlsim.scenario.Scenario.SweepSpec;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/** Reads {@code sweep}; every value of it is tried, so that a study does not fail at its last point. */
final class SweepParser {
    private static final int REPEAT_MAX = 1_000_000;

    /** A test if the scenario is sound with a value at a path; it gives the problem if not. */
    private final BiFunction<String, String, Optional<String>> trial;

    SweepParser(BiFunction<String, String, Optional<String>> trial) {
        this.trial = trial;
    }

    SweepSpec parse(Cursor yaml) {
        return yaml.record(fields -> {
            List<Runnable> trials = new ArrayList<>();
            Map<String, List<String>> vary = new LinkedHashMap<>();
            fields.field("vary", "Scenario paths or parameter ids, each with a list of values.")
                    .entries((key, values) ->
                            vary.put(key.value(Shape.TEXT), values(key.value(Shape.TEXT), values, trials)));
            if (trials.size() > SweepSpec.VALUES_MAX) {
                fields.refuse("expected at most " + SweepSpec.VALUES_MAX + " values in a sweep");
            } else {
                trials.forEach(Runnable::run);
            }
            int repeat = fields.optional(
                            "repeat",
                            "Number of runs at each point. Without it, one run is made, and further seeds confirm a pass. With 1, they do not.")
                    .or(0L, Shape.integer(1, REPEAT_MAX))
                    .intValue();
            return new SweepSpec(vary, design(fields), Math.max(1, repeat), repeat == 1);
        });
    }

    /** The fields are the options of the command line. */
    private static PointDesign design(Cursor fields) {
        PointDesign drawn = null;
        for (String kind : PointDesign.KINDS) {
            Cursor samples = fields.optional(
                    kind,
                    "Takes this many samples from the range of each path, instead of running every combination. A Sobol sample has two points, and one more for each path.");
            if (samples.present() && drawn != null) {
                samples.reject("expected either '" + drawn.kind() + "' or '" + kind + "', not both");
            }
            drawn = samples.or(
                    drawn,
                    each -> new PointDesign(
                            kind, each.value(Shape.integer(2, PointDesign.MOST)).intValue()));
        }
        return drawn;
    }

    private List<String> values(String path, Cursor yaml, List<Runnable> trials) {
        Shape<String> any = Shape.of("a value", Optional::of, "");
        List<String> values = new ArrayList<>();
        yaml.values(each -> {
            String value = each.value(any);
            if (!each.refused()) {
                trials.add(() -> trial.apply(path, value).ifPresent(each::refuse));
            }
            return values.add(value);
        });
        if (values.isEmpty()) {
            yaml.reject("expected at least one value");
        }
        return values;
    }
}
