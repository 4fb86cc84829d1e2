package dsqlsim.metric;

import dsqlsim.report.MeasuredRange;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricName;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * One figure of a run that expectations, studies and comparisons can name: its words, its unit, and how it is found in a run that is
 * over. An entry of {@link MetricCatalog} is all that a new one takes: results, references and comparisons go by the catalogue.
 */
public final class Metric {
    private final MetricKey key;
    private final Unit unit;
    private final String description;
    private final Function<RunPart, Double> value;
    private Function<RunPart, MeasuredRange> bounds = part -> null;
    private BiFunction<RunPart, Double, Optional<BadSamples>> badSamples = (_, _) -> Optional.empty();
    private boolean countedByChecks;
    private List<Argument> arguments = List.of();
    private Restriction restriction = Restriction.ANY;
    private Better better;
    private Topic topic = Topic.NONE;
    private String title = "";

    private Metric(MetricKey key, Unit unit, String description, Function<RunPart, Double> value) {
        this.key = key;
        this.better = key.name().isHigherBetter() ? Better.HIGHER : Better.LOWER;
        this.unit = unit;
        this.description = description;
        this.value = value;
    }

    /** A metric without arguments, of any phase; its value is null when there was no sample, infinite for what never came. */
    static Metric of(MetricName name, Unit unit, String description, Function<RunPart, Double> value) {
        return new Metric(MetricKey.of(name), unit, description, value);
    }

    /** One statistic of a series of times. */
    static Metric ofTimes(MetricKey key, String description, Function<RunPart, Double> value) {
        return new Metric(key, Unit.DURATION, description, value);
    }

    Metric by(Argument... kinds) {
        arguments = List.of(kinds);
        return this;
    }

    Metric restrictedTo(Restriction phases) {
        restriction = phases;
        return this;
    }

    /** Marks a metric that says nothing of better or worse, or that varies too much in one run. */
    Metric neutral() {
        better = Better.NEITHER;
        return this;
    }

    /** Gives it a row in comparisons of designs, whose differences are explained by what it is about. */
    Metric compared(String rowTitle, Topic about) {
        title = rowTitle;
        topic = about;
        return this;
    }

    /** Sets the values that the metric can have if its figure is not final. The function returns null for a final figure. */
    Metric bounded(Function<RunPart, MeasuredRange> range) {
        bounds = range;
        return this;
    }

    /** Marks a share or a percentile. The function finds the samples that count against a limit, and is empty without samples. */
    Metric sampled(BiFunction<RunPart, Double, Optional<BadSamples>> againstLimit) {
        badSamples = againstLimit;
        return this;
    }

    Optional<BadSamples> badSamples(RunPart part, double limit) {
        return badSamples.apply(part, limit);
    }

    Metric countedByChecks() {
        countedByChecks = true;
        return this;
    }

    /** Returns true for a count of anomalies that only a run with safety checks has. */
    public boolean isCountedByChecks() {
        return countedByChecks;
    }

    /** Returns the values that the run leaves possible; null without a sample. */
    MeasuredRange range(RunPart part) {
        MeasuredRange range = bounds.apply(part);
        Double figure = value(part);
        return range != null || figure == null ? range : MeasuredRange.exactly(figure);
    }

    Double value(RunPart part) {
        return value.apply(part);
    }

    /** As expectations and results name it. */
    public String name() {
        return key.label();
    }

    /** Returns its key for all clients and the whole run. */
    public MetricKey key() {
        return key;
    }

    public Unit unit() {
        return unit;
    }

    public String description() {
        return description;
    }

    /** The kinds of argument it takes, in order; all may be left out, except a check, an event and a table. */
    public List<Argument> arguments() {
        return arguments;
    }

    /** The phases after {@code during} that have a meaning for it. */
    public Restriction restriction() {
        return restriction;
    }

    public Better better() {
        return better;
    }

    public Topic topic() {
        return topic;
    }

    /** The title of its row in comparisons; empty where it has none. */
    public String title() {
        return title;
    }

    public boolean takes(Argument argument) {
        return arguments.contains(argument);
    }

    /** True if it means nothing without its first argument. */
    public boolean needsArgument() {
        return takes(Argument.CHECK) || takes(Argument.EVENT) || takes(Argument.TABLE);
    }

    /** How it is written with all its arguments, such as {@code rto(region, operation)}. */
    public String usage() {
        if (arguments.isEmpty()) {
            return name();
        }
        StringBuilder text = new StringBuilder(name()).append('(');
        for (int i = 0; i < arguments.size(); i++) {
            String word = arguments.get(i).name().toLowerCase(Locale.ROOT);
            text.append(i == 0 ? "" : ", ").append(word.replace('_', ' '));
        }
        return text.append(')').toString();
    }

    /** The kinds of arguments in the brackets after a metric's name. */
    public enum Argument {
        /** A region: of origin, or for {@code endpoint-rto} the endpoint's own. */
        REGION,
        /** A region of origin or a workload. */
        REGION_OR_WORKLOAD,
        /** {@code read}, {@code write} or {@code connect}. */
        OPERATION,
        /** The id of a safety check. */
        CHECK,
        /** A type of event. */
        EVENT,
        /** A table. */
        TABLE
    }

    /** The phases that a metric can be restricted to. */
    public enum Restriction {
        ANY,
        /** Only a fault's id. */
        FAULTS,
        NONE
    }

    /** The direction in which a metric is better. */
    public enum Better {
        LOWER,
        HIGHER,
        /** It says nothing of better or worse, or is too much of a chance in one run. */
        NEITHER
    }

    /** The subject of a metric in comparisons, which says why designs differ in it. */
    public enum Topic {
        NONE,
        LOSS,
        RECOVERY,
        AVAILABILITY,
        CONFLICTS,
        ANOMALIES,
        FAILURES,
        READS,
        COMMITS,
        TRANSACTIONS,
        COST
    }

    /** The units of metrics, by which a bound is written in a scenario. */
    public enum Unit {
        /** Seconds in results, a duration with its unit in scenarios. */
        DURATION("s"),
        /** 0 to 1, or a percentage in scenarios. */
        SHARE("share"),
        /** A whole number of things. */
        COUNT("count"),
        /** A plain number without a unit. */
        RATIO("count"),
        /** Per second. */
        RATE("1/s"),
        /** US dollars. */
        MONEY("USD"),
        /** The verdict of a safety check. */
        VERDICT(null);

        private final String symbol;

        Unit(String symbol) {
            this.symbol = symbol;
        }

        /** As results write it; null for verdicts. */
        public String symbol() {
            return symbol;
        }

        public String label() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
