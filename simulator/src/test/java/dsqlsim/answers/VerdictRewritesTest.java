package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.answers.LoggedRun.LoggedRequest;
import dsqlsim.answers.VerdictRewrites.Relation;
import dsqlsim.answers.VerdictRewrites.Rewrite;
import dsqlsim.report.ObservedOutages;
import dsqlsim.report.PassStatus;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.Rate;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A worse failure never gets a better verdict, and a looser objective never gets a worse one. */
@Tag("long")
class VerdictRewritesTest {
    /** Two runs with other random numbers can differ by this much at the edges of an outage. */
    private static final double CHANCE_SECONDS = 2.5;

    /** The start of an outage can move to the injection, by up to the latency margin. */
    private static final double EDGE_SECONDS = 1;

    private static final double LASTING_SECONDS = 10;

    /**
     * The result of one run.
     *
     * @param rtoSeconds the longest outage of the run as written, up to the end of the run
     * @param troubleSeconds the time in which the log has failed or late requests, including pauses of under 10 s
     * @param mayExcuseSlowness true if the log has late successes for 10 s, and no fault injected slowness at that time
     */
    private record Answer(PassStatus status, double rtoSeconds, double troubleSeconds, boolean mayExcuseSlowness) {}

    /** The answers for one system, by scenario text and seed. */
    private final Map<String, Answer> answers = new HashMap<>();

    @Test
    @Searched(SearchArea.VERDICTS)
    void atMostOnePairInAHundredDiffers() throws Exception {
        int seed = Campaign.firstSeed();
        // Every second system has a gray failure.
        OrdinarySystem system = seed % 2 == 0 ? OrdinarySystems.withGrayFailure(seed) : OrdinarySystems.generate(seed);
        List<Rewrite> rewrites = new VerdictRewrites(system).all();
        int differing = 0;
        for (Rewrite rewrite : rewrites) {
            if (differs(rewrite, seed)) {
                differing++;
                String name = seed + "-" + rewrite.name();
                FailingInput.save(name + "-original", rewrite.original());
                System.out.println(FailingInput.save(name, rewrite.rewritten()) + " gives\n  "
                        + answer(rewrite.rewritten(), seed) + " instead of\n  " + answer(rewrite.original(), seed));
            }
        }
        Rate.atMost(0.01, "rewrites whose verdicts differ", differing, rewrites.size());
    }

    /** Two objectives judge the same log, so one seed decides. Two logs can differ by chance, so a second of three seeds must agree. */
    private boolean differs(Rewrite rewrite, long seed) throws InvalidScenario {
        return isWrong(rewrite, seed)
                && (rewrite.relation().hasSameLog() || isWrong(rewrite, seed + 1) || isWrong(rewrite, seed + 2));
    }

    private boolean isWrong(Rewrite rewrite, long seed) throws InvalidScenario {
        Answer original = answer(rewrite.original(), seed);
        Answer rewritten = answer(rewrite.rewritten(), seed);
        return switch (rewrite.relation()) {
            case SAME -> isBetter(original, rewritten, CHANCE_SECONDS) || isBetter(rewritten, original, CHANCE_SECONDS);
            case SAME_LOG ->
                isBetter(original, rewritten, EDGE_SECONDS)
                        || isBetter(rewritten, original, EDGE_SECONDS)
                        || (original.status != PassStatus.PASS && rewritten.status == PassStatus.PASS);
            case SAME_BY_CHANCE ->
                isBetterWithoutReason(original, rewritten) || isBetterWithoutReason(rewritten, original);
            case WORSE -> isBetterWithoutReason(rewritten, original);
            case LOOSER, LOOSER_THAN_DEFAULT ->
                isBetter(original, rewritten, EDGE_SECONDS)
                        && !(rewrite.relation() == Relation.LOOSER_THAN_DEFAULT && original.mayExcuseSlowness);
        };
    }

    private static boolean isBetter(Answer one, Answer other, double toleranceSeconds) {
        return other.rtoSeconds - one.rtoSeconds > toleranceSeconds
                || (one.status == PassStatus.PASS && other.status == PassStatus.FAIL);
    }

    /** Returns true if an answer is better, and its log does not explain at least half of the difference. */
    private static boolean isBetterWithoutReason(Answer one, Answer other) {
        return isBetter(one, other, CHANCE_SECONDS)
                && 2 * (other.troubleSeconds - one.troubleSeconds) < other.rtoSeconds - one.rtoSeconds;
    }

    private Answer answer(String text, long seed) throws InvalidScenario {
        String key = text + seed;
        if (!answers.containsKey(key)) {
            LoggedRun run = new LoggedRun(text, "seed=" + seed);
            assertThat(run.violated).as(text).isEmpty();
            Answer answer =
                    new Answer(PassStatus.of(run.result), rtoSeconds(run), troubleSeconds(run), mayExcuseSlowness(run));
            double allowedSeconds = run.scenario.faults().stream()
                    .mapToDouble(
                            each -> run.scenario.objectiveOf(each).orElseThrow().rtoNanos() / 1e9)
                    .reduce(0, Math::max);
            if (answer.status == PassStatus.PASS) {
                assertThat(answer.rtoSeconds)
                        .as("the outage of a pass with seed %d of%n%s", seed, text)
                        .isLessThanOrEqualTo(allowedSeconds);
            }
            answers.put(key, answer);
        }
        return answers.get(key);
    }

    private static double rtoSeconds(LoggedRun run) {
        return ObservedOutages.of(run.result.faults()).stream()
                .flatMap(each -> each.workloadRto().stream())
                .mapToDouble(each -> StatisticalRewritesTest.seconds(each, run))
                .reduce(0, Math::max);
    }

    private static double troubleSeconds(LoggedRun run) {
        return spansSeconds(run.requests().stream()
                        .filter(each -> !each.isPrompt() && each.start() < run.duration - 1)
                        .toList())
                .stream()
                .mapToDouble(Double::doubleValue)
                .sum();
    }

    private static boolean mayExcuseSlowness(LoggedRun run) {
        List<LoggedRequest> late = run.requests().stream()
                .filter(each -> each.succeeded() && !each.isPrompt())
                .filter(each -> run.result.faults().stream()
                        .filter(fault ->
                                List.of("slow", "impair", "disk", "conflict").contains(fault.kind()))
                        .flatMap(fault -> fault.windows().stream())
                        .noneMatch(fault ->
                                fault.at() < each.end() && (fault.healed() == null || fault.healed() > each.start())))
                .toList();
        return spansSeconds(late).stream().anyMatch(each -> each >= LASTING_SECONDS);
    }

    /** Returns the lengths of the periods that some requests cover. A pause of under 10 s ends no period. */
    private static List<Double> spansSeconds(List<LoggedRequest> requests) {
        List<Double> spans = new ArrayList<>();
        double from = 0;
        double to = Double.NEGATIVE_INFINITY;
        for (LoggedRequest each : requests) {
            if (each.start() - to >= LASTING_SECONDS) {
                from = each.start();
                spans.add(0.0);
            }
            to = Math.max(to, each.end());
            spans.set(spans.size() - 1, to - from);
        }
        return spans;
    }
}
