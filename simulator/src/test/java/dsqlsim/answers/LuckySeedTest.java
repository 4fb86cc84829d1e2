package dsqlsim.answers;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.metric.Metric;
import dsqlsim.metric.MetricCatalog;
import dsqlsim.parallel.Parallel;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.Judge;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.run.play.SeedSeries;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.OneSeed;
import dsqlsim.testing.Rate;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Measures the verdicts of a default run against 100 other seeds. A limit that many seeds miss must not pass with a lucky seed, and a
 * limit that no seed misses must pass.
 */
@Tag("manual")
class LuckySeedTest {
    private static final int SEEDS = 100;
    private static final int MISSING_SEEDS = 30;

    /** The metrics that each system tests if they vary. It also tests {@link #FURTHER_METRICS} others. */
    private static final List<String> USUAL_METRICS =
            List.of("rto", "availability", "gave-up", "unknown", "lost", "failover-gap", "latency.transaction.p99");

    private static final int FURTHER_METRICS = 3;

    /** The figure of one seed. {@code harm} rises as the figure gets worse. */
    private record SeedFigure(long seed, double value, double harm) {}

    private final Map<PassStatus, List<String>> lucky = new TreeMap<>();
    private final Map<Verdict, List<String>> sound = new TreeMap<>();

    /** The lucky seeds whose own run verifies nothing, for a reason other than chance. No further seed is tried for them. */
    private final List<String> unverified = new ArrayList<>();

    @Test
    @Searched(SearchArea.OTHER)
    void aVerdictIsThatOfMostSeeds() throws InvalidScenario, InterruptedException {
        for (int number : Campaign.seeds(1)) {
            OrdinarySystem system = OrdinarySystems.generate(number);
            String text = Campaign.input("scenario.yaml", system.text().replaceFirst("seed: \\d+\n", ""));
            List<Map<String, Double>> runs = figures(text, number);
            Random random = new Random(number);
            List<String> roomy = new ArrayList<>();
            for (Metric metric : metrics(runs, random)) {
                List<SeedFigure> figures = sorted(metric, runs, number);
                if (figures.size() == SEEDS) {
                    tryLuckySeed(text, system, metric, figures, random);
                    roomy.add(limit(metric, figures.getLast().value(), 1.05 + 2 * random.nextDouble()));
                }
            }
            trySoundLimits(text, number, roomy);
        }
        System.out.println(unverified.size() + " lucky runs verify nothing: " + unverified + "\nLucky passes: "
                + lucky.get(PassStatus.PASS) + "\nLucky and unknown: "
                + lucky.get(PassStatus.UNKNOWN) + "\nSound and unknown: " + sound.get(Verdict.UNKNOWN)
                + "\nSound and missed: " + sound.get(Verdict.MISSED));
        Rate.atMost(0.02, "lucky seeds that pass", count(lucky, PassStatus.PASS), total(lucky));
        Rate.atMost(0.10, "lucky seeds that are UNKNOWN", count(lucky, PassStatus.UNKNOWN), total(lucky));
        Rate.atLeast(0.95, "sound limits that pass", count(sound, Verdict.MET), total(sound));
    }

    private static long seed(int system, int run) {
        return 1_000L * system + run;
    }

    /** Returns the metrics of each seed. */
    private static List<Map<String, Double>> figures(String text, int system)
            throws InvalidScenario, InterruptedException {
        Scenario scenario = ScenarioReader.read("system.yaml", text, List.of());
        Options options = Options.STANDARD.withoutChecks().among(SeedSeries.OF_STUDY);
        return Parallel.map(
                SEEDS,
                Runtime.getRuntime().availableProcessors(),
                run -> Runs.trial(scenario, scenario.topology().design(), seed(system, run), options)
                        .scalars(),
                null);
    }

    private static List<Metric> metrics(List<Map<String, Double>> runs, Random random) {
        List<Metric> others = new ArrayList<>(MetricCatalog.all());
        others.removeIf(each -> USUAL_METRICS.contains(each.name())
                || each.needsArgument()
                || runs.stream().map(run -> run.get(each.name())).distinct().count() < 2
                || each.name().equals("cost"));
        Collections.shuffle(others, random);
        List<Metric> all = new ArrayList<>(others.subList(0, Math.min(FURTHER_METRICS, others.size())));
        USUAL_METRICS.forEach(each -> all.add(MetricCatalog.find(each).orElseThrow()));
        return all;
    }

    /** Returns the seeds that have a figure, from the best to the worst. */
    private static List<SeedFigure> sorted(Metric metric, List<Map<String, Double>> runs, int system) {
        return IntStream.range(0, SEEDS)
                .filter(run -> runs.get(run).get(metric.name()) != null)
                .mapToObj(run -> {
                    double value = runs.get(run).get(metric.name());
                    return new SeedFigure(seed(system, run), value, isHigherBetter(metric) ? -value : value);
                })
                .sorted(Comparator.comparingDouble(SeedFigure::harm))
                .toList();
    }

    /** Takes the loosest limit that enough seeds miss, and runs it with a random seed that meets it. */
    private void tryLuckySeed(
            String text, OrdinarySystem system, Metric metric, List<SeedFigure> figures, Random random) {
        SeedFigure firstMiss = figures.get(SEEDS - MISSING_SEEDS);
        double margin = metric.unit() == Metric.Unit.COUNT ? 1 : 1e-5 * Math.abs(firstMiss.value()) + 1e-6;
        double allowed = firstMiss.value() + (isHigherBetter(metric) ? margin : -margin);
        List<SeedFigure> meeting = figures.stream()
                .filter(each -> each.harm() <= firstMiss.harm() - 2 * margin
                        || (metric.unit() == Metric.Unit.COUNT && each.harm() < firstMiss.harm()))
                .toList();
        if (meeting.isEmpty()) {
            return;
        }
        long seed = meeting.get(random.nextInt(meeting.size())).seed();
        List<String> limits = new ArrayList<>(List.of("expect: ['" + limit(metric, allowed, 1) + "']"));
        if (metric.name().equals("rto") && system.faults().size() == 1) {
            limits.add("objectives: {rto: " + number(allowed) + "s}");
        }
        for (String limit : limits) {
            RunResult result =
                    Dsqlsim.yaml(text + limit + "\nseed: " + seed).run().result();
            String name = system.seed() + " " + limit + " seed " + seed;
            if (PassStatus.of(result) == PassStatus.UNKNOWN && result.confirmation() == null) {
                unverified.add(name + ": " + Judge.of(result).reasons());
            } else {
                lucky.computeIfAbsent(PassStatus.of(result), _ -> new ArrayList<>())
                        .add(name + (PassStatus.of(result) == PassStatus.FAIL ? "" : ": " + result.confirmation()));
            }
        }
    }

    /** Counts the limits whose first run shows nothing but chance against them. A limit can also miss by its open waits, which the figures omit. */
    private void trySoundLimits(String text, int system, List<String> limits) {
        RunResult once = run(OneSeed.scenario(text), system, limits);
        List<String> verifiable = once.expectations().stream()
                .filter(each -> each.verdict() == Verdict.MET || isDoubtedByChance(each, once))
                .map(ExpectationResult::text)
                .toList();
        if (!verifiable.isEmpty() && !VerdictRules.isViolated(once)) {
            run(text, system, verifiable)
                    .expectations()
                    .forEach(each -> sound.computeIfAbsent(each.verdict(), _ -> new ArrayList<>())
                            .add(system + " " + each.text() + ": " + each.found()));
        }
    }

    private static boolean isDoubtedByChance(ExpectationResult expectation, RunResult result) {
        return OrdinaryVerdictsTest.isDoubted(expectation, result)
                && result.doubts().stream()
                        .filter(each -> each.withheld())
                        .allMatch(each -> each.kind().matches("random-timers|sampling-error|random-choice"));
    }

    private static RunResult run(String text, int system, List<String> limits) {
        return Dsqlsim.yaml(text + "expect: ['" + String.join("', '", limits) + "']\nseed: " + seed(system, 0))
                .run()
                .result();
    }

    /** Returns a line of {@code expect} that allows a multiple of the harm of a value. */
    private static String limit(Metric metric, double value, double room) {
        boolean higher = isHigherBetter(metric);
        double allowed = metric.unit() == Metric.Unit.SHARE
                ? Math.clamp(higher ? 1 - room * (1 - value) : room * value, 0, 1)
                : higher ? value / room : value * room;
        return metric.name()
                + (higher ? " >= " : " <= ")
                + switch (metric.unit()) {
                    case DURATION -> number(allowed) + "s";
                    case RATE -> number(allowed) + "/s";
                    case COUNT -> Long.toString((long) allowed);
                    case SHARE, RATIO, MONEY, VERDICT -> number(allowed);
                };
    }

    private static String number(double value) {
        return BigDecimal.valueOf(value).setScale(9, RoundingMode.HALF_EVEN).toPlainString();
    }

    private static boolean isHigherBetter(Metric metric) {
        return metric.better() == Metric.Better.HIGHER;
    }

    private static <K> int count(Map<K, List<String>> cases, K key) {
        return cases.getOrDefault(key, List.of()).size();
    }

    private static int total(Map<?, List<String>> cases) {
        return cases.values().stream().mapToInt(List::size).sum();
    }
}
