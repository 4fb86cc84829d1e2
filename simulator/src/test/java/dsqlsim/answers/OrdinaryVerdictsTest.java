package dsqlsim.answers;

import dsqlsim.report.ExpectationResult;
import dsqlsim.report.FaultResult;
import dsqlsim.report.RunDoubt;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunRole;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Experiment;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.Rate;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** On generated systems, few doubts withhold a sound pass. */
@Tag("manual")
class OrdinaryVerdictsTest {
    private static final int SEEDS = 20;

    /** Returns an ordinary system with round limits, which are chosen without a look at its figures. */
    private static String withLimits(OrdinarySystem system) {
        FeatureChoices choices = new FeatureChoices(~system.seed(), Map.of());
        String rto = system.isDsql() ? choices.any("5s", "10s", "30s", "1m") : choices.any("30s", "1m", "2m", "5m");
        return system.text() + "objectives: {rto: " + rto + choices.any("", ", rpo: 0s", ", rpo: 1m") + "}\n"
                + choices.any(
                        "",
                        "",
                        "expect: [availability > 90%]\n",
                        "expect: [abort-rate < 5%]\n",
                        "expect: [latency.transaction.p50 < 200ms]\n");
    }

    /** Counts the first system that passes every seed without its doubts. */
    @Test
    @Searched(SearchArea.OTHER)
    void systemsThatPassEverySeedKeepTheirVerdicts() throws InvalidScenario, IOException {
        for (int seed : Campaign.seeds(1_000)) {
            String text = Campaign.input("scenario.yaml", withLimits(OrdinarySystems.generate(seed)));
            List<RunResult> runs = passingRuns(text);
            if (runs.size() == SEEDS) {
                List<String> doubts =
                        withheld(runs.getFirst()).stream().map(RunDoubt::kind).toList();
                if (!doubts.isEmpty()) {
                    System.out.println(FailingInput.save("doubted-" + seed, text) + " is UNKNOWN: " + doubts);
                }
                Rate.atMost(0.05, "sound systems that are UNKNOWN", doubts.isEmpty() ? 0 : 1, 1);
                return;
            }
        }
        throw new AssertionError("no system passes every seed");
    }

    /** Returns the single runs of twenty seeds, up to the first that does not pass even without its doubts. */
    private static List<RunResult> passingRuns(String text) throws InvalidScenario {
        Scenario scenario = ScenarioReader.read("system.yaml", text, List.of());
        return IntStream.range(0, SEEDS)
                .mapToObj(each -> Runs.run(
                        scenario,
                        scenario.topology().design(),
                        Experiment.seedOf(scenario.seed(), each),
                        Options.STANDARD.withoutChecks()))
                .takeWhile(OrdinaryVerdictsTest::passesWithoutDoubts)
                .toList();
    }

    private static boolean passesWithoutDoubts(RunResult result) {
        List<FaultResult> undoubted = result.faults().stream()
                .map(fault -> fault.findings().doubt().isEmpty()
                        ? fault
                        : fault.withDetail(each ->
                                each.evidence(fault.findings().evidence().withDoubts(null, null))))
                .toList();
        return VerdictRules.objectives(VerdictRules.faults(undoubted, RunRole.ALONE), result.workloads()) == Verdict.MET
                && result.expectations().stream()
                        .allMatch(each -> each.verdict() == Verdict.MET || isDoubted(each, result));
    }

    static boolean isDoubted(ExpectationResult expectation, RunResult result) {
        return expectation.verdict() == Verdict.UNKNOWN
                && expectation.found() != null
                && withheld(result).stream()
                        // Each limit has its own range between the reason and the step.
                        .anyMatch(each -> expectation.found().contains(each.reason())
                                && expectation.found().endsWith(each.step()));
    }

    private static List<RunDoubt> withheld(RunResult result) {
        return result.doubts().stream().filter(RunDoubt::withheld).toList();
    }
}
