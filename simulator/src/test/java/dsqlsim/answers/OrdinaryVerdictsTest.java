package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.answers.OrdinarySystem.Fault;
import dsqlsim.answers.OrdinarySystem.Scope;
import dsqlsim.cli.CommandAnswer;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.FaultResult;
import dsqlsim.report.PassStatus;
import dsqlsim.report.ResultJson;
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
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On generated systems, every doubt reaches the status, and few doubts withhold a sound pass. */
@Tag("slow")
@Tag("campaign")
class OrdinaryVerdictsTest {
    private static final int SEEDS = 20;
    private static final double MOST_UNKNOWN = 0.05;

    /** If none of this many systems is UNKNOWN, their share is below the limit with 95 % confidence. */
    private static final int CLEAN_SAMPLE = 60;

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

    /** {@code -Ddsqlsim.ordinary.systems=N} limits the number of sound systems. */
    @Test
    void systemsThatPassEverySeedKeepTheirVerdicts() throws InvalidScenario {
        int wanted = Integer.getInteger("dsqlsim.ordinary.systems", Campaign.size(1, 200));
        int enough = Campaign.isLarge() ? wanted : CLEAN_SAMPLE;
        int sound = 0;
        int unknown = 0;
        int unknownRuns = 0;
        Map<String, List<Long>> byDoubt = new TreeMap<>();
        for (long seed = Campaign.firstSeed(); sound < wanted && (sound < enough || unknown > 0); seed++) {
            Campaign.running("system " + seed);
            List<RunResult> runs = passingRuns(withLimits(OrdinarySystems.generate(seed)));
            if (runs.size() == SEEDS) {
                sound++;
                unknown += withheld(runs.get(0)).isEmpty() ? 0 : 1;
                unknownRuns += (int)
                        runs.stream().filter(each -> !withheld(each).isEmpty()).count();
                for (String kind : withheld(runs.get(0)).stream()
                        .map(RunDoubt::kind)
                        .distinct()
                        .toList()) {
                    byDoubt.computeIfAbsent(kind, each -> new ArrayList<>()).add(seed);
                }
                if (sound % 10 == 0) {
                    System.out.println(unknown + " of " + sound + " systems, and " + unknownRuns + " of "
                            + SEEDS * sound + " runs, are UNKNOWN: " + byDoubt);
                }
            }
        }
        assertThat(unknown).as("UNKNOWN systems: %s", byDoubt).isLessThanOrEqualTo((int) (MOST_UNKNOWN * sound));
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

    @Test
    void noPassHasADoubtAndOnlyAPassExitsWithZero(@TempDir Path folder) throws Exception {
        Path json = folder.resolve("result.json");
        for (int number : Campaign.seeds(Campaign.size(3, 100, 1_000))) {
            OrdinarySystem system = OrdinarySystems.generate(number);
            String plain = withLimits(system);
            for (String text : List.of(plain, withPlantedDoubt(system, number))) {
                CommandAnswer answer = CommandAnswer.of(text, "run", "--json=" + json);
                RunResult result = ResultJson.read(Files.readString(json));
                boolean passes = !List.of(PassStatus.FAIL, PassStatus.UNKNOWN).contains(answer.badge());

                assertThat(answer.status() == 0).as(text).isEqualTo(passes);
                assertThat(answer.junit().contains("<failure")).as(text).isEqualTo(!passes);
                assertThat(passes && !withheld(result).isEmpty()).as(text).isFalse();
                assertThat(passes && !text.equals(plain))
                        .as("a planted doubt passes:%n%s", text)
                        .isFalse();
            }
        }
    }

    /** Few systems meet an RTO of 1 ms, and most meet one of an hour, so the sample has both statuses. */
    @ParameterizedTest
    @ValueSource(strings = {"sweep", "risk"})
    void aStudyExitsWithZeroOnlyIfItPasses(String command) throws Exception {
        for (int number : Campaign.seeds(Campaign.size(1, 10, 50))) {
            OrdinarySystem system = OrdinarySystems.generate(number);
            String risk = "risk: [{zone-outage: us-east-1a, per-year: 1, for: 5s}]\n";
            for (String text : List.of(
                    system.text() + "objectives: {rto: 1ms}\n",
                    system.text() + "objectives: {rto: 1h}\n",
                    withPlantedDoubt(system, number))) {
                CommandAnswer answer = command.equals("sweep")
                        ? CommandAnswer.of(text, command, "--vary=workload.app.timeout=4s", "--repeat=1")
                        : CommandAnswer.of(
                                text + risk, command, "--architectures=" + system.architecture(), "--runs=2");
                // A sweep has a status for each point, and no badge.
                boolean misses = command.equals("sweep")
                        ? answer.text().matches("(?s).*\\b(FAIL|UNKNOWN)\\b.*")
                        : List.of(PassStatus.FAIL, PassStatus.UNKNOWN).contains(answer.badge());

                assertThat(answer.status() != 0)
                        .as("%s%n%s", text, answer.text())
                        .isEqualTo(misses);
            }
        }
    }

    /** Returns the system with a change after which no run can prove its limits. */
    private static String withPlantedDoubt(OrdinarySystem system, int number) {
        String limits = "objectives: {rto: 3s}\nexpect: [throughput > 0/s]\n";
        if (number % 3 == 0) {
            String types = "[{name: often, weight: 1000000, reads: 1}, {name: rare, writes: 1}]";
            return system.withWorkloads(List.of(system.workloads().get(0).with("transactions", types)))
                            .text()
                    + limits;
        }
        if (number % 3 == 1 && system.isDsql()) {
            return system.text() + limits + "isolation: serializable\n";
        }
        return system.withFaults(List.of(new Fault(Scope.ZONE, 0, 0, "zone-outage: us-east-1b")))
                        .text()
                + limits;
    }
}
