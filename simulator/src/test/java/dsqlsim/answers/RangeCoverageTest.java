package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.evidence.FailureRun;
import dsqlsim.evidence.RunRequest;
import dsqlsim.parallel.Tasks;
import dsqlsim.report.FaultResult.RecoveryRange;
import dsqlsim.run.conclude.MeasuredOutage;
import dsqlsim.run.conclude.Variation;
import dsqlsim.run.play.Experiment;
import dsqlsim.run.play.Options;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.sensitivity.RangeStudy;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.Rate;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A range holds nine in ten of the model's own runs, and names only parameters that moved it. */
@Tag("slow")
class RangeCoverageTest implements AnswerProperty {
    private static final int RUNS = 30;

    /** A range that holds 90 % leaves out more of the runs once in 130 samples. */
    private static final int MAX_OUTSIDE = 7;

    private int runs;

    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(1));
        if (!Campaign.isSearch()) {
            assertThat(runs).isPositive();
        }
    }

    @Override
    public void check(UserSystem system) throws Exception {
        // Most other faults cause no outage, or one that no timer ends.
        String fault = system.choices.draw(() -> new UserSystem(system.seed, Map.of())
                .faults()
                .another("first", 1000 * UserSystem.FAULT_AT, "crash", "zone-outage", "region-outage"));
        Scenario scenario = ScenarioReader.read("system.yaml", system.withoutFaults() + "faults:\n" + fault, List.of());
        Map<List<Object>, MeasuredOutage> known = new LinkedHashMap<>();
        RangeStudy.Rerun rerun = (variation, replication) -> known.computeIfAbsent(
                List.of(variation, replication), key -> outage(variation.applyTo(scenario), replication));
        MeasuredOutage first = rerun.run(Variation.NONE, 0);
        if (Double.isInfinite(first.seconds())) {
            return;
        }

        RecoveryRange range = RangeStudy.of(scenario, first, List.of(first.seconds()), rerun, Tasks.IN_TURN);

        List<Double> missed = IntStream.range(100, 100 + RUNS)
                .mapToObj(replication -> outage(scenario, replication).seconds())
                .filter(each ->
                        (each < range.low() && !range.orLess()) || (range.high() != null && each > range.high()))
                .toList();
        runs += RUNS;
        Rate.atMost(0.1, "runs outside their range", missed.size(), RUNS);
        assertThat(missed).as("runs of %s outside %s", fault, range.text()).hasSizeLessThanOrEqualTo(MAX_OUTSIDE);
        assertThat(range.restsOn().stream().filter(id -> !moves(id, scenario, range, rerun)))
                .as("parameters without an effect on %s", fault)
                .isEmpty();
    }

    /** A parameter may have its effect alone, or only while the DNS update is slow too. */
    private static boolean moves(String id, Scenario scenario, RecoveryRange range, RangeStudy.Rerun rerun) {
        for (List<String> others : List.of(List.<String>of(), RecoveryPhase.DNS.parameters())) {
            List<String> without = range.varied().stream()
                    .filter(each -> others.contains(each) && !each.equals(id))
                    .toList();
            List<String> with = Stream.concat(without.stream(), Variation.coupled(id).stream())
                    .toList();
            for (int replication = 0; replication < range.seeds(); replication++) {
                for (boolean slow : List.of(true, false)) {
                    double before = rerun.run(Variation.toEnd(scenario, without, slow), replication)
                            .seconds();
                    double after = rerun.run(Variation.toEnd(scenario, with, slow), replication)
                            .seconds();
                    if (Math.min(before, after) < 0.95 * Math.max(before, after)) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    static MeasuredOutage outage(Scenario scenario, int replication) {
        return new FailureRun(
                        scenario,
                        Experiment.seedOf(scenario.seed(), replication),
                        Options.STANDARD.withoutChecks(),
                        RunRequest.recovery(ScaleModel.NONE))
                .simulate().result().faults().stream()
                        .flatMap(each -> each.rto().stream())
                        .map(MeasuredOutage::of)
                        .max(Comparator.comparingDouble(MeasuredOutage::seconds))
                        .orElse(MeasuredOutage.NONE);
    }
}
