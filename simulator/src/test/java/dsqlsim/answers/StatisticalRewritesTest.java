package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.answers.OrdinarySystem.Load;
import dsqlsim.answers.OrdinarySystem.Scope;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.Rate;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.txn.Outcome;
import dsqlsim.workload.ArrivalsSpec.OpenLoop;
import dsqlsim.workload.WorkloadSpec;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two descriptions of one system have the same RTO, unserved share and abort rate, apart from chance. */
@Tag("long")
class StatisticalRewritesTest {
    private static final int SEEDS = 5;
    private static final String NEIGHBOUR = "neighbour";

    /**
     * The figures of the original workloads, from the first fault on.
     *
     * @param runRtoSeconds the metric of the whole run; NaN, which differs from nothing, if it includes a neighbour
     */
    private record Answer(double rtoSeconds, double runRtoSeconds, double unservedShare, double abortRate) {}

    @Test
    @Searched(SearchArea.VERDICTS)
    void atMostOnePairInFiftyDiffers() throws Exception {
        OrdinarySystem system = system();
        Map<String, OrdinarySystem> rewrites = rewrites(system);
        List<Answer> original = new ArrayList<>();
        int differing = 0;
        for (Map.Entry<String, OrdinarySystem> rewrite : rewrites.entrySet()) {
            List<Answer> rewritten = new ArrayList<>();
            // Further seeds only widen the ranges, so they cannot separate a pair that agrees.
            do {
                if (original.size() == rewritten.size()) {
                    original.add(answer(system, original.size()));
                }
                rewritten.add(answer(rewrite.getValue(), rewritten.size()));
            } while (differ(original, rewritten) && rewritten.size() < SEEDS);
            if (differ(original, rewritten)) {
                differing++;
                String name = system.seed() + "-" + rewrite.getKey();
                FailingInput.save(name + "-original", system.text());
                Path file = FailingInput.save(name, rewrite.getValue().text());
                System.out.println(file + " gives\n  " + rewritten + " instead of\n  " + original);
            }
        }
        Rate.atMost(0.02, "rewrites whose figures differ", differing, rewrites.size());
    }

    /** The sample is one cheap system whose leader loses a link. All rewrites apply to it. */
    private static OrdinarySystem system() {
        if (Campaign.isSearch()) {
            return OrdinarySystems.generate(Campaign.firstSeed());
        }
        return OrdinarySystems.sequence(600).stream()
                .filter(each -> each.isDsql() && !each.hasTwoRegions() && each.shards() == 1)
                .filter(each ->
                        each.workloads().get(0).has("arrivals") && each.faults().size() == 1)
                .filter(each -> each.faults().get(0).action().startsWith("partition: {between: [us-east-1a"))
                .map(each -> each.withDuration(each.faults().get(0).atSeconds() + 14))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the rewrites that apply to a system, by name. */
    private static Map<String, OrdinarySystem> rewrites(OrdinarySystem system) throws InvalidScenario {
        Map<String, OrdinarySystem> all = new TreeMap<>();
        Load first = system.workloads().get(0);
        List<Scope> scopes = system.faults().stream().map(each -> each.scope()).toList();
        if (first.has("arrivals") && !scopes.contains(Scope.ZONE)) {
            all.put("by-zone", replaceFirst(system, byZone(system)));
            if (system.isDsql()
                    && !first.has("routing")
                    && List.of(Scope.LINK, Scope.ROLE).containsAll(scopes)) {
                all.put("hosted", replaceFirst(system, List.of(first.with("application", "{standby: none}"))));
            }
        }
        all.put(
                "later",
                system.withDuration(system.durationSeconds() + 60)
                        .withFaults(system.faults().stream()
                                .map(each -> each.later(60))
                                .toList()));
        Load neighbour = new Load(
                        Map.of("name", NEIGHBOUR, "arrivals", "10/s", "keys", "{table: other, space: 100000}"))
                .with("region", system.hasTwoRegions() ? UserSystem.OTHER : UserSystem.HOME)
                .with("transactions", "{reads: 1, writes: 1}");
        all.put(NEIGHBOUR, replaceFirst(system, List.of(first, neighbour)));
        return all;
    }

    /** Splits the first workload. Each zone's rate follows its share of the pool. */
    private static List<Load> byZone(OrdinarySystem system) throws InvalidScenario {
        WorkloadSpec whole = ScenarioReader.read("generated.yaml", system.text(), List.of())
                .workloads()
                .get(0);
        int pool = whole.connections().pool();
        List<Load> parts = new ArrayList<>();
        for (int zone = 0; zone < 3; zone++) {
            int share = (pool + 2 - zone) / 3;
            parts.add(system.workloads()
                    .get(0)
                    .with("name", whole.name() + zone)
                    .with("zone", whole.region() + "abc".charAt(zone))
                    .with("arrivals", ((OpenLoop) whole.arrivals()).ratePerSecond() * share / pool + "/s")
                    .with("connections", "{pool: " + share + "}"));
        }
        return parts;
    }

    private static OrdinarySystem replaceFirst(OrdinarySystem system, List<Load> replacement) {
        List<Load> all = new ArrayList<>(replacement);
        all.addAll(system.workloads().subList(1, system.workloads().size()));
        return system.withWorkloads(all);
    }

    private static boolean differ(List<Answer> one, List<Answer> other) {
        return gap(one, other, Answer::rtoSeconds) > 2.5
                || gap(one, other, Answer::runRtoSeconds) > 2.5
                || gap(one, other, Answer::unservedShare) > 0.06
                || gap(one, other, Answer::abortRate) > 0.03;
    }

    /** Returns the distance between the two ranges of a figure. It is negative if they overlap. */
    private static double gap(List<Answer> one, List<Answer> other, ToDoubleFunction<Answer> figure) {
        DoubleSummaryStatistics first = one.stream().mapToDouble(figure).summaryStatistics();
        DoubleSummaryStatistics second = other.stream().mapToDouble(figure).summaryStatistics();
        return Math.max(first.getMin() - second.getMax(), second.getMin() - first.getMax());
    }

    private static Answer answer(OrdinarySystem system, int repetition) throws InvalidScenario {
        LoggedRun run = new LoggedRun(system.text(), "seed=" + (system.seed() + repetition));
        assertThat(run.violated).as(system.text()).isEmpty();
        int faultSeconds = system.faults().get(0).atSeconds();
        IntPredicate counts =
                workload -> !system.workloads().get(workload).get("name").equals(NEIGHBOUR);
        double rto = run.result.faults().stream()
                .flatMap(each -> each.workloadRto().stream())
                .filter(each -> !NEIGHBOUR.equals(each.workload()))
                .mapToDouble(each -> seconds(each, run))
                .max()
                .orElse(0);
        double unserved = run.requests().stream()
                .filter(each ->
                        counts.test(each.workload()) && each.start() >= faultSeconds && each.start() < run.duration - 1)
                .mapToInt(each -> each.isPrompt() ? 0 : 1)
                .average()
                .orElse(1);
        double aborted = run.attempts.stream()
                .filter(each -> counts.test(each.plan.workload) && each.startedAt / 1e9 >= faultSeconds)
                .filter(each -> each.outcome == Outcome.COMMITTED || each.outcome.aborted())
                .mapToInt(each -> each.outcome.aborted() ? 1 : 0)
                .average()
                .orElse(0);
        // The metric is null if an outage is open or undetermined.
        double runRto = Objects.requireNonNullElse(run.result.metrics().get("rto"), rto);
        boolean alone = IntStream.range(0, system.workloads().size()).allMatch(counts);
        return new Answer(rto, alone ? runRto : Double.NaN, unserved, aborted);
    }

    /** An open outage counts until the end of the run. */
    static double seconds(RecoveryTime time, LoggedRun run) {
        if (time.seconds() != null) {
            return time.seconds();
        }
        return time.from() == null ? 0 : run.duration - time.from();
    }
}
