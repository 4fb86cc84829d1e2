package dsqlsim.validate;

import com.fasterxml.jackson.annotation.JsonProperty;
import dsqlsim.files.JsonFormat;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.PropertyNamingStrategies;

/**
 * One result from theory or from a publication, and how the simulator is asked for it: by runs of a scenario, whose numbers are read from
 * the result file, or by a bench that drives the simulator's own parts.
 *
 * @param kind where the expected numbers come from
 * @param scenario a file of the laboratory, or null
 * @param runs named lists of what is set beside the scenario; one run with nothing set if left out
 * @param bench a bench by name, or null
 * @param with what the bench is told
 * @param n how much at full size; of scenarios the file says it
 * @param small how much less in the small run
 */
public record Case(
        @JsonProperty(required = true) String id,
        @JsonProperty(required = true) String title,
        @JsonProperty(required = true) String source,
        NumberOrigin kind,
        String scenario,
        Map<String, List<String>> runs,
        String bench,
        Map<String, String> with,
        long n,
        Small small,
        @JsonProperty(required = true) List<Measure> measures) {
    private static final String RESOURCE = "/dsqlsim/validation.json";

    /** All cases that the simulator is held to, in the order of the report. */
    public static List<Case> all() {
        try (InputStream resource = Case.class.getResourceAsStream(RESOURCE)) {
            return JsonFormat.mapper()
                    .propertyNamingStrategy(PropertyNamingStrategies.KEBAB_CASE)
                    .build()
                    .readValue(resource, new TypeReference<>() {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** True if a name selects this case: its id in any letter case, or {@code field} or {@code etcd} for all such measurements. */
    public boolean isNamed(String name) {
        boolean ofField = kind == NumberOrigin.FIELD || kind == NumberOrigin.FIELD_FITTED;
        return id.equalsIgnoreCase(name)
                || (ofField && name.equalsIgnoreCase("field"))
                || (kind == NumberOrigin.ETCD && name.equalsIgnoreCase("etcd"));
    }

    /** The origins of expected numbers, which the model may have seen before. */
    public enum NumberOrigin {
        /** Mathematics. */
        @JsonProperty("theory")
        THEORY,
        /** Published numbers of other programs or systems. */
        @JsonProperty("publication")
        PUBLICATION,
        /** Published numbers of Aurora DSQL that constants of the preset were fitted to. */
        @JsonProperty("calibration")
        CALIBRATION,
        /** Published numbers of Aurora DSQL that nothing was fitted to. */
        @JsonProperty("prediction")
        PREDICTION,
        /** A user's measurement of a real service that nothing was fitted to. */
        @JsonProperty("field")
        FIELD,
        /** A user's measurement that a default was fitted to. Agreement proves nothing. */
        @JsonProperty("field-fitted")
        FIELD_FITTED,
        /** This project's measurement of etcd, a real quorum log that is not DSQL. Nothing was fitted to it. */
        @JsonProperty("etcd")
        ETCD;

        String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /**
     * The way in which a case is made small enough to be run with every change.
     *
     * @param shrink by how much there are fewer samples; what is within so many standard errors widens with its square root
     * @param set what is set beside the scenario
     */
    public record Small(double shrink, List<String> set) {
        public Small {
            set = set == null ? List.of() : List.copyOf(set);
        }
    }

    public Case {
        kind = kind == null ? NumberOrigin.THEORY : kind;
        runs = runs == null ? Map.of("", List.of()) : runs;
        with = with == null ? Map.of() : with;
        small = small == null ? new Small(1, List.of()) : small;
        measures = List.copyOf(measures);
    }

    /**
     * One number of a case, where it is found, and what it has to be: within a tolerance of the expected one, or between two bounds.
     *
     * @param run which run of the case; the only one if left out
     * @param at where the number is: names down the result file, with slashes; of a bench its own name for it
     * @param over where the number is that this one is divided by, or null
     * @param overRun the run whose number at the same place this one is divided by, or null
     * @param above of a list the share that is above this, or null
     * @param minus what is taken off it first
     * @param within the tolerance at full size, wider by the square root when there are fewer samples
     * @param exactly the tolerance whatever the size
     * @param shown the expected value in words, where it is no number
     */
    public record Measure(
            @JsonProperty(required = true) String what,
            String unit,
            String run,
            @JsonProperty(required = true) String at,
            String over,
            String overRun,
            Double above,
            double minus,
            Double expected,
            Double within,
            Double exactly,
            Double from,
            Double to,
            String shown) {
        public Measure {
            run = run == null ? "" : run;
            unit = unit == null ? "" : unit;
        }

        /** True if it is found below something of this name. */
        boolean names(String part) {
            return ("/" + at + "/").contains("/" + part + "/");
        }

        /** True if a value will do when there are so many times fewer samples than at full size. */
        boolean holds(double value, double shrink) {
            return value >= least(shrink) && value <= most(shrink);
        }

        private double tolerance(double shrink) {
            return exactly != null ? exactly : within == null ? 0 : within * Math.sqrt(shrink);
        }

        private double least(double shrink) {
            return from != null ? from : to != null ? Double.NEGATIVE_INFINITY : expected - tolerance(shrink);
        }

        private double most(double shrink) {
            return to != null ? to : from != null ? Double.POSITIVE_INFINITY : expected + tolerance(shrink);
        }

        /**
         * How much of the tolerance a value uses up, 0 and more; more than 1 is out. Not a number where it is exact or bounded to
         * one side.
         */
        double used(double value, double shrink) {
            double half = (most(shrink) - least(shrink)) / 2;
            return half > 0 && half < Double.POSITIVE_INFINITY
                    ? Math.abs(value - least(shrink) - half) / half
                    : Double.NaN;
        }

        /** Its expected value, in words. */
        public String expectation() {
            return shown != null ? shown : expected == null ? allowance(1) : Digits.of(expected, unit);
        }

        /** How far off it may be, in words. */
        public String allowance(double shrink) {
            if (from != null && to != null) {
                return Digits.of(from, unit) + " to " + Digits.of(to, unit);
            }
            if (from != null || to != null) {
                return from != null ? "at least " + Digits.of(from, unit) : "at most " + Digits.of(to, unit);
            }
            double tolerance = tolerance(shrink);
            return tolerance == 0 ? "exact" : "±" + Digits.of(tolerance, unit).toLowerCase(Locale.ROOT);
        }
    }

    /** The outcome of a case: its numbers in the order of its measures, each with whether it will do. */
    public record CaseOutcome(Case of, double shrink, List<MeasuredNumber> found) {
        /** A number that was measured; null when there was none. */
        public record MeasuredNumber(Measure measure, Double value, boolean holds) {
            /** The number in words. */
            public String shown() {
                return Digits.of(value, measure.unit());
            }
        }

        public CaseOutcome {
            found = List.copyOf(found);
        }

        /** True if all of them will do. */
        public boolean holds() {
            return found.stream().allMatch(MeasuredNumber::holds);
        }
    }

    /** Numbers as the tables show them: five digits, with their unit. */
    static final class Digits {
        private static final MathContext FIVE = new MathContext(5);

        private Digits() {}

        static String of(Double value, String unit) {
            if (value == null || !Double.isFinite(value)) {
                return "-";
            }
            BigDecimal rounded = new BigDecimal(value).round(FIVE);
            String text = rounded.signum() == 0 ? "0" : plain(rounded.stripTrailingZeros());
            return unit.isEmpty() ? text : text + " " + unit;
        }

        private static String plain(BigDecimal value) {
            boolean tiny = value.abs().compareTo(new BigDecimal("0.0001")) < 0;
            return tiny ? value.toString() : value.toPlainString();
        }
    }
}
