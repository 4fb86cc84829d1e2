package dsqlsim.scenario.parse;

import dsqlsim.architecture.Topology;
import dsqlsim.check.Checkers;
import dsqlsim.fault.Fault;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.metric.Metric;
import dsqlsim.metric.Metric.Restriction;
import dsqlsim.metric.Metric.Unit;
import dsqlsim.metric.MetricCatalog;
import dsqlsim.report.Limit;
import dsqlsim.report.LimitComparator;
import dsqlsim.report.StatedLimit;
import dsqlsim.text.Keywords;
import dsqlsim.text.Numeral;
import dsqlsim.text.Suggestion;
import dsqlsim.text.UserText;
import dsqlsim.vocabulary.EventTypes;
import dsqlsim.vocabulary.MetricKey;
import dsqlsim.vocabulary.MetricName;
import dsqlsim.vocabulary.MetricPeriod;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Diagnosis;
import dsqlsim.yaml.Quantity;
import dsqlsim.yaml.Shape;
import dsqlsim.yaml.ShapeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads {@code metric [(arguments)] comparator value [during phase]}. */
final class ExpectationParser {
    private static final Pattern GRAMMAR = Pattern.compile(
            "([a-z0-9._-]{1,60}) ?(?:\\(([^()]{0,200})\\))? ?(<=|>=|==|!=|<>|<|>|=) ?([^<>=].{0,59}?)(?: during (.{1,120}))?",
            Pattern.CASE_INSENSITIVE);
    private static final Pattern WRITE_LATENCY = Pattern.compile("latency\\.writes?\\.?(.*)");
    /** A latency as reports label it, such as {@code commit-mean}. */
    private static final Pattern LATENCY_LABEL = Pattern.compile("(commit|read|write|transaction)s?[-_.](.+)");

    private static final Shape<String> TEXT = Shape.of(
            "an expectation such as 'rto(us-east-1, write) < 15s'",
            text -> Optional.of(text).filter(t -> !t.isBlank()),
            "");

    private final List<String> regions;
    private final List<String> workloads;
    private final List<WorkloadSpec> specs;
    private final List<String> phases = new ArrayList<>(List.of("before", "after", MetricPeriod.WHOLE.text()));

    ExpectationParser(Topology topology, List<WorkloadSpec> workloads, List<Fault> faults) {
        this.regions = topology.places().hostRegionNames();
        this.specs = workloads;
        this.workloads = workloads.stream().map(WorkloadSpec::name).toList();
        for (Fault fault : faults) {
            phases.add(fault.id());
            phases.add("recovery " + fault.id());
            phases.add("settled " + fault.id());
        }
    }

    /** Nothing if it is none; that is then a problem of the scenario. */
    Optional<Limit> parse(Cursor yaml) {
        String text = yaml.value(TEXT).strip().replaceAll("\\s+", " ");
        if (text.isEmpty()) {
            return Optional.empty();
        }
        Matcher matcher = GRAMMAR.matcher(withAsciiSymbols(text));
        if (!matcher.matches()) {
            yaml.refuse("expected 'metric(arguments) comparator value during phase', not " + UserText.quoted(text)
                    + cause(text));
            return Optional.empty();
        }
        Optional<Metric> metric =
                MetricCatalog.find(matcher.group(1)).or(() -> MetricCatalog.find(Keywords.fold(matcher.group(1))));
        if (metric.isEmpty()) {
            yaml.refuse("unknown metric '" + matcher.group(1) + "'" + suggestion(matcher.group(1)));
            return Optional.empty();
        }
        return Optional.of(expectation(yaml, text, metric.get(), matcher));
    }

    private static String withAsciiSymbols(String text) {
        return Numeral.ascii(text)
                .replaceAll("[≥⩾≧]|=>", ">=")
                .replaceAll("[≤⩽≦]|=<", "<=")
                .replace("≠", "!=");
    }

    private static String cause(String text) {
        String cause = Diagnosis.of(ShapeKind.OTHER, text);
        return cause.isEmpty() && text.contains("(") != text.contains(")") ? "; a parenthesis is missing" : cause;
    }

    /** Suggests the nearest metric. A statistic alone gets that of commits, and one of writes gets that of transactions. */
    private static String suggestion(String given) {
        Matcher label = LATENCY_LABEL.matcher(Keywords.fold(given));
        if (label.matches() && MetricCatalog.STATISTICS.contains(label.group(2))) {
            return "; did you mean 'latency." + label.group(1).replace("write", "transaction") + "." + label.group(2)
                    + "'?";
        }
        Matcher write = WRITE_LATENCY.matcher(Keywords.fold(given));
        if (write.matches()) {
            String statistic = MetricCatalog.STATISTICS.contains(write.group(1)) ? write.group(1) : "p99";
            return "; did you mean 'latency.transaction." + statistic + "'?";
        }
        return MetricCatalog.STATISTICS.contains(given)
                ? "; did you mean 'latency.commit." + given + "'?"
                : Suggestion.of(given, MetricCatalog.names());
    }

    private Limit expectation(Cursor yaml, String text, Metric metric, Matcher matcher) {
        List<String> arguments = arguments(yaml, metric, matcher.group(2));
        LimitComparator comparator = comparator(matcher.group(3));
        boolean verdict = metric.unit() == Unit.VERDICT;
        String value = verdict ? spelled(matcher.group(4), MetricCatalog.VERDICTS) : matcher.group(4);
        if (verdict) {
            verdict(yaml, comparator, value);
        }
        double number = verdict ? 1 : number(yaml, metric, value);
        String phase = phase(yaml, metric, matcher.group(5));
        MetricKey key = metric.key().about(arguments).in(MetricPeriod.parse(phase));
        return new Limit(
                StatedLimit.expectation(text),
                key,
                comparator,
                number,
                metric.unit().symbol(),
                verdict ? value : null,
                yaml.line(),
                false);
    }

    private List<String> arguments(Cursor yaml, Metric metric, String given) {
        List<String> arguments = new ArrayList<>();
        if (given != null) {
            for (String each : given.split(",", -1)) {
                arguments.add(each.strip());
            }
        }
        if (arguments.size() > metric.arguments().size()) {
            yaml.refuse("expected " + metric.usage() + ", not " + arguments.size() + " arguments");
            return List.of();
        }
        if (arguments.isEmpty() && metric.needsArgument()) {
            yaml.refuse("expected " + metric.usage());
        }
        for (int i = 0; i < arguments.size(); i++) {
            List<String> known = new ArrayList<>(known(metric.arguments().get(i)));
            if (metric.key().name() == MetricName.ABORT_RATE) {
                known.addAll(WorkloadRules.transactionNames(specs));
            }
            arguments.set(i, spelled(arguments.get(i), known));
            if (metric.arguments().get(i) == Metric.Argument.EVENT
                    && arguments.get(i).equals(EventTypes.ENDPOINT_SWITCHED)) {
                yaml.refuse("expectations cannot count the event '" + EventTypes.ENDPOINT_SWITCHED
                        + "', because it is added to the finished result");
            } else if (!known.contains(arguments.get(i))) {
                String kind = metric.arguments()
                        .get(i)
                        .name()
                        .toLowerCase(Locale.ROOT)
                        .replace('_', ' ');
                yaml.refuseReference("unknown " + kind + " '" + arguments.get(i) + "'"
                        + Suggestion.of(arguments.get(i), known) + " (known: " + String.join(", ", known) + ")");
            }
        }
        return arguments;
    }

    private List<String> known(Metric.Argument argument) {
        List<String> both = new ArrayList<>(regions);
        both.addAll(workloads);
        return switch (argument) {
            case REGION -> regions;
            case REGION_OR_WORKLOAD -> both;
            case OPERATION -> MeasurePlan.OPERATIONS;
            case CHECK -> Checkers.ids();
            // Switches are added to a finished result, so a metric would count none.
            case EVENT ->
                EventTypes.ALL.stream()
                        .filter(each -> !each.equals(EventTypes.ENDPOINT_SWITCHED))
                        .toList();
            case TABLE -> WorkloadRules.tableNames(specs);
        };
    }

    private static void verdict(Cursor yaml, LimitComparator comparator, String value) {
        if (comparator != LimitComparator.EQUAL && comparator != LimitComparator.NOT_EQUAL) {
            yaml.refuse("expected == or != before a verdict");
        }
        if (!MetricCatalog.VERDICTS.contains(value)) {
            yaml.refuse("expected one of " + String.join(", ", MetricCatalog.VERDICTS) + ", not '" + value + "'"
                    + Suggestion.of(value, MetricCatalog.VERDICTS));
        }
    }

    private static double number(Cursor yaml, Metric metric, String text) {
        OptionalDouble value = parse(metric.unit(), text);
        if (value.isEmpty()) {
            yaml.refuse("expected " + example(metric.unit()) + " as the value of " + metric.name() + ", not "
                    + UserText.quoted(text) + Diagnosis.of(shape(metric.unit()), text));
        }
        return value.orElse(0);
    }

    private static OptionalDouble parse(Unit unit, String text) {
        return switch (unit) {
            case DURATION -> seconds(Quantity.duration(text));
            case SHARE -> Quantity.share(text);
            case RATE -> Quantity.rate(text);
            case COUNT, RATIO -> Quantity.number(text);
            case MONEY -> Quantity.dollars(text);
            case VERDICT -> OptionalDouble.empty();
        };
    }

    private static OptionalDouble seconds(OptionalLong nanos) {
        return nanos.isPresent() ? OptionalDouble.of(nanos.getAsLong() / 1e9) : OptionalDouble.empty();
    }

    private static ShapeKind shape(Unit unit) {
        return switch (unit) {
            case DURATION -> ShapeKind.DURATION;
            case SHARE -> ShapeKind.SHARE;
            case RATE -> ShapeKind.RATE;
            case COUNT, RATIO -> ShapeKind.NUMBER;
            case MONEY, VERDICT -> ShapeKind.OTHER;
        };
    }

    private static String example(Unit unit) {
        return switch (unit) {
            case DURATION -> "a duration such as '15s'";
            case SHARE -> "a share such as '99%'";
            case RATE -> "a rate such as '300/s'";
            case COUNT, RATIO -> "a number such as '0'";
            case MONEY -> "an amount of US dollars such as '500'";
            case VERDICT -> "a verdict";
        };
    }

    private String phase(Cursor yaml, Metric metric, String given) {
        String phase = given == null ? MetricPeriod.WHOLE.text() : spelled(given.strip(), phases);
        if (!phases.contains(phase)) {
            yaml.refuseReference("unknown phase '" + phase + "'" + Suggestion.of(phase, phases) + " (known: "
                    + String.join(", ", phases) + ")");
        } else if (given != null && metric.restriction() == Restriction.NONE) {
            yaml.refuse(metric.name() + " covers the whole run and cannot be restricted to a phase");
        } else if (given != null && metric.restriction() == Restriction.FAULTS && !isFault(phase)) {
            yaml.refuse(metric.name() + " can only be restricted to a fault, not to '" + phase + "'");
        }
        return phase;
    }

    private boolean isFault(String phase) {
        return phases.contains("recovery " + phase);
    }

    /** The known word that a text spells, or else the text. */
    private static String spelled(String text, List<String> known) {
        return Keywords.match(text, known).orElse(text);
    }

    private static LimitComparator comparator(String given) {
        String symbol = given.equals("=") ? "==" : given.equals("<>") ? "!=" : given;
        for (LimitComparator each : LimitComparator.values()) {
            if (each.symbol().equals(symbol)) {
                return each;
            }
        }
        throw new AssertionError(symbol);
    }
}
