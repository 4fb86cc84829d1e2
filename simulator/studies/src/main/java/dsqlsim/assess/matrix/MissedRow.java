package dsqlsim.assess.matrix;

import dsqlsim.assess.matrix.CellMeasurement.ObjectivePart;
import dsqlsim.assess.matrix.MarginSearch.MarginInput;
import dsqlsim.evidence.CaseEvidence;
import dsqlsim.ledger.Assumption;
import dsqlsim.ledger.Kind;
import dsqlsim.ledger.Ledger;
import dsqlsim.report.Verdict;
import dsqlsim.run.conclude.MeasuredOutage;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.text.Figures;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;

/** Finds the unstated values on which the miss of a row rests. Such a value has a plausible minimum at which the runs that missed pass. */
record MissedRow(Trials trials, List<TargetTrial> targets) {
    /** The most runs of one target that are repeated for a value. */
    private static final int REPEATED_RUNS = 6;

    /** Returns the clause that says how the miss depends on an unstated fact; empty if it does not. */
    Optional<String> need(UserFact fact) {
        TargetTrial worst = CaseEvidence.worst(targets);
        Optional<String> least = Optional.empty();
        // No timer of a recovery changes the state that follows it.
        boolean statesPass = targets.stream()
                .flatMap(each -> each.measured().states().stream())
                .noneMatch(each -> each.verdict() == Verdict.MISSED);
        if (worst.measured().verdict() == Verdict.MISSED && statesPass) {
            least = fact.input() == null ? ofSwitch(worst, fact) : ofQuantity(worst, fact);
        }
        return least.map(each -> fact.name() + " (" + fact.value() + "): passes a screening at " + each);
    }

    private Optional<String> ofQuantity(TargetTrial worst, UserFact fact) {
        MarginInput input = fact.input();
        Assumption parameter = Ledger.find(input.id()).orElseThrow();
        // The input of a size is the time that its copy takes.
        boolean size = parameter.kind() == Kind.SIZE;
        double least = size
                ? 0
                : TimerMargins.seconds(worst.system().settings().with(input.id(), parameter.low()), input.id());
        MeasuredOutage outage = worst.measured().outage();
        double spent =
                Math.max(input.assumed(), size ? 0 : outage.phaseOf(input.id()).secondsIn(outage.parts()));
        boolean canPass = worst.measured().passes(ObjectivePart.RPO)
                ? worst.measured().rtoVerdict() == Verdict.MISSED
                        && outage.seconds() - spent + least <= worst.row().rtoSeconds()
                : input.part() == ObjectivePart.RPO && least < worst.row().rpoSeconds();
        if (!canPass
                || !passesWith(
                        size
                                ? Map.of(input.id(), parameter.low())
                                : input.settings().apply(least))) {
            return Optional.empty();
        }
        return Optional.of(
                size
                        ? parameter.low()
                        : fact.isTimer()
                                ? Figures.duration(least)
                                : fact.quantity().apply(least));
    }

    /** The timers of a traffic switch add up, so the miss can rest on several of them together. */
    private Optional<String> ofSwitch(TargetTrial worst, UserFact fact) {
        Map<String, String> least = new LinkedHashMap<>();
        for (TargetTrial trial : targets) {
            if (!trial.databasePasses() && trial.measured().effect() != null) {
                SwitchFacts.behind(trial).stream()
                        .filter(each -> !each.stated() && each.parameter() != null)
                        .forEach(each -> least.put(
                                each.parameter(),
                                Ledger.find(each.parameter()).orElseThrow().low()));
            }
        }
        String id = fact.parameter();
        if (!least.containsKey(id)
                || !worst.measured().passes(ObjectivePart.RPO)
                || worst.measured().effect().detail().permanent()
                || !passesWith(least)) {
            return Optional.empty();
        }
        String value = SwitchFacts.words(worst.system().settings().with(id, least.get(id)), id);
        if (passesWith(Map.of(id, least.get(id)))) {
            return Optional.of(value);
        }
        if (least.entrySet().stream().anyMatch(each -> passesWith(Map.of(each.getKey(), each.getValue())))) {
            return Optional.empty();
        }
        Map<String, String> needed = new LinkedHashMap<>(least);
        for (String each : least.keySet()) {
            needed.remove(each);
            if (!passesWith(needed)) {
                needed.put(each, least.get(each));
            }
        }
        return Optional.of(value + ", together with other timers of the switch").filter(_ -> needed.containsKey(id));
    }

    private boolean passesWith(Map<String, String> settings) {
        return targets.stream()
                .allMatch(trial -> trial.databasePasses()
                        || trial.place()
                                .with(settings)
                                .filter(changed -> passes(trial, changed))
                                .isPresent());
    }

    /** Repeats the runs that did not pass, each in the cheapest form in which it did not. Other seeds could pass without any change. */
    private boolean passes(TargetTrial trial, SystemTarget changed) {
        Map<Integer, RunFidelity> missed = new LinkedHashMap<>();
        trial.runs().stream()
                .filter(each -> each.verdict() != Verdict.MET)
                .forEach(each ->
                        missed.merge(each.number(), each.fidelity(), BinaryOperator.minBy(Comparator.naturalOrder())));
        return !missed.isEmpty()
                && missed.entrySet().stream()
                        .limit(REPEATED_RUNS)
                        .allMatch(each -> isWithinLimits(trials.firstLook(
                                changed,
                                changed.request(each.getKey()).unwatched().in(each.getValue()))));
    }

    /** A doubt about another missing fact can withhold the pass, but the miss is gone. */
    private static boolean isWithinLimits(TargetTrial trial) {
        CellMeasurement run = trial.measured();
        return trial.databasePasses()
                || (run.verdict() == Verdict.UNKNOWN
                        && run.possibleHarm(ObjectivePart.RTO) <= trial.row().rtoSeconds()
                        && run.possibleHarm(ObjectivePart.RPO) <= trial.row().rpoSeconds());
    }
}
