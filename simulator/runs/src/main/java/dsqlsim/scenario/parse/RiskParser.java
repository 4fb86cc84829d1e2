package dsqlsim.scenario.parse;

import dsqlsim.architecture.Topology;
import dsqlsim.fault.Action;
import dsqlsim.fault.FaultKind;
import dsqlsim.fault.FaultNotes;
import dsqlsim.fault.Faults;
import dsqlsim.fault.Targets.FaultScope;
import dsqlsim.ledger.Settings;
import dsqlsim.ledger.Shapes;
import dsqlsim.random.Distribution;
import dsqlsim.scenario.FailureRate;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Reads {@code risk}. What fails together is one entry with several places; {@code any} fails at each place for itself. */
final class RiskParser {
    private static final String ANY = "any";
    private static final double MOST_PER_YEAR = 1_000_000;

    private record Failing(String kind, List<Action> actions) {}

    private final Topology topology;
    private final Settings settings;
    private final List<WorkloadSpec> workloads;
    private final FaultScope scope;

    RiskParser(Topology topology, Settings settings, List<WorkloadSpec> workloads) {
        this.topology = topology;
        this.settings = settings;
        this.workloads = workloads;
        this.scope = new FaultScope(
                topology, workloads.stream().map(WorkloadSpec::name).toList());
    }

    List<FailureRate> parse(Cursor yaml) {
        List<List<FailureRate>> entries = yaml.list(each -> each.record(this::entry));
        if (entries.isEmpty()) {
            yaml.reject("expected at least one kind of failure");
        }
        return entries.stream().flatMap(List::stream).toList();
    }

    /** Returns a warning for each key without effect in the entries that were read. */
    List<String> warnings() {
        FaultNotes notes = scope.notes().take();
        List<String> warnings = new ArrayList<>(notes.warnings());
        if (notes.noEffect() != null) {
            warnings.add("a failure has no effect: " + notes.noEffect() + ".");
        }
        return warnings.stream().map(each -> "risk: " + each).toList();
    }

    private List<FailureRate> entry(Cursor fields) {
        Cursor rateField = fields.optional(
                "per-year",
                "Failures per year of each target. Default for zones, regions and links: the risk.* settings.");
        Cursor timeField = fields.optional(
                "for",
                "Duration of a failure, usually a distribution. Default for zones, regions and links: the risk.* settings.");
        Failing what = fields.exactlyOne("fault kind", alternatives());
        what.actions.forEach(each -> each.withoutDuration()
                .ifPresent(reason -> fields.refuse(what.kind + " cannot have an annual rate: " + reason)));
        boolean known = FailureRate.OF_PLACES.contains(what.kind);
        if (!known && !(rateField.present() && timeField.present())) {
            fields.reject("expected 'per-year' and 'for': defaults exist only for zones, regions and links");
        }
        double usual = known ? settings.number(FailureRate.rate(what.kind)) : 0;
        double perYear = rateField.or(usual, Shape.number(0, MOST_PER_YEAR));
        Distribution time = known ? settings.distribution(FailureRate.time(what.kind)) : Distribution.ZERO;
        Distribution lasts = timeField.or(time, Shapes.DISTRIBUTION);
        if (timeField.present() && !(lasts.mean() > 0 && lasts.mean() < Double.POSITIVE_INFINITY)) {
            timeField.reject("expected a duration above 0 with a finite mean, not '" + lasts + "'");
        }
        int line = fields.line();
        boolean statesRate = rateField.present() || (known && settings.stated(FailureRate.rate(what.kind)));
        boolean statesTime = timeField.present() || (known && settings.stated(FailureRate.time(what.kind)));
        return what.actions.stream()
                .filter(each -> perYear > 0)
                .map(each -> new FailureRate(what.kind, each, perYear, lasts, line, !statesRate || !statesTime))
                .toList();
    }

    private Map<String, Cursor.Alternative<Failing>> alternatives() {
        Map<String, Cursor.Alternative<Failing>> alternatives = new LinkedHashMap<>();
        for (FaultKind kind : Faults.all()) {
            alternatives.put(
                    kind.name(),
                    new Cursor.Alternative<>(kind.summary(), yaml -> new Failing(kind.name(), actions(kind, yaml))));
        }
        return alternatives;
    }

    private List<Action> actions(FaultKind kind, Cursor yaml) {
        if (!FailureRate.OF_PLACES.contains(kind.name())) {
            return List.of(kind.parser().apply(yaml, scope));
        }
        Function<Cursor, List<Action>> own = each -> List.of(kind.parser().apply(each, scope));
        boolean named = !kind.name().equals(FailureRate.LINK);
        return yaml.byForm(
                "'any' or a target of " + kind.name(),
                each -> each.value(named ? Shape.TEXT : Shape.word(List.of(ANY)))
                                        .equalsIgnoreCase(ANY)
                                || !named
                        ? FailureRate.everywhere(kind.name(), topology, workloads)
                        : own.apply(each),
                own,
                own);
    }
}
