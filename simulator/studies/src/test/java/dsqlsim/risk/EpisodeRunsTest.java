package dsqlsim.risk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.parallel.Workers;
import dsqlsim.random.DistributionParser;
import dsqlsim.random.Randomness;
import dsqlsim.refit.Port;
import dsqlsim.report.ResultJson;
import dsqlsim.report.RiskResult;
import dsqlsim.report.RiskResult.UnrecoveredFailure;
import dsqlsim.risk.DesignRisk.Effort;
import dsqlsim.risk.DesignRisk.FailingSystem;
import dsqlsim.risk.EpisodeOutcome.AwayTime;
import dsqlsim.risk.EpisodeOutcome.LastingOutage;
import dsqlsim.risk.Episodes.Hazard;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.io.Serializable;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A risk study makes no run twice, and replays only the worst run of an outage that lasts until the repair. */
class EpisodeRunsTest {
    private static final List<Hazard> SIX_A_YEAR =
            List.of(new Hazard("part", "part", 6, DistributionParser.parse("1h")));

    private final List<EpisodeRun> made = new ArrayList<>();
    private final List<EpisodeRun> replayed = new ArrayList<>();

    private static EpisodeOutcome downFor(Episode episode, double seconds) {
        return new EpisodeOutcome(episode, List.of(new AwayTime(0, seconds, 1)), 0, 1000, Map.of());
    }

    private static double share(long key) {
        return 0.8 + 0.2 * Randomness.uniform(key);
    }

    @Test
    void theTestOfASavingRepeatsNoRun() throws InterruptedException {
        FailingSystem system = (episode, watched, key) -> {
            made.add(new EpisodeRun(episode, watched, key, false));
            return downFor(episode, 20 * share(key));
        };
        DesignRisk risk = new DesignRisk(SIX_A_YEAR, system, 1, new Effort(20, 120, 120, Map.of())).run(1, null);
        int before = made.size();

        double saved = risk.saved((episode, watched, key) -> downFor(episode, 20 * share(key) - 10), 1);

        assertThat(saved).as("10 s, six times a year").isCloseTo(1, within(0.01));
        assertThat(made).doesNotHaveDuplicates();
        assertThat(made.size() - before).as("only the pilot had other inputs").isEqualTo(1);
    }

    @Test
    @Tag("long")
    void aParameterOfAMechanismThatIsOffGetsNoRun() throws Exception {
        Scenario scenario = ScenarioReader.read("a.yaml", """
                dsqlsim: 1
                duration: 1m
                topology: {architecture: self-managed, regions: [us-east-1]}
                settings: {self-managed.restart-time: 20s}
                workload: [{name: app, arrivals: 2/s, transactions: {writes: 1}, timeout: 2s}]
                risk: [{crash: {role: database}, per-year: 1, for: 1s}]
                """, List.of());
        Port fit = Port.to(scenario, scenario.topology().design());
        List<String> tasks = new ArrayList<>();
        Workers listing = new Workers() {
            @Override
            public int tasksAtOnce() {
                return 1;
            }

            @Override
            public <T extends Serializable> T answer(RemoteTask<T> task) {
                tasks.add(task.toString());
                return task.answer();
            }
        };

        RiskResult result = new RiskStudy(scenario, 1, 1, List.of()).by(listing).run(List.of(fit), "", 1, null);

        assertThat(result.designs().get(0).changes().get(0).setting()).isEqualTo("self-managed.restart-time");
        assertThat(tasks).noneMatch(each -> each.contains("self-managed.agent-restart-time"));
        Episode crash = Episode.of(0, 1);
        assertThat(new SimulatedSystem(fit.assuming("self-managed.agent-restart-time", "1s"), scenario.failures(), true)
                        .suffer(crash, 60, 7))
                .isEqualTo(new SimulatedSystem(fit, scenario.failures(), true).suffer(crash, 60, 7));
    }

    private List<UnrecoveredFailure> unrecovered(boolean replayable) throws InterruptedException {
        FailingSystem system = new FailingSystem() {
            @Override
            public EpisodeOutcome suffer(Episode episode, double watched, long key) {
                made.add(new EpisodeRun(episode, watched, key, false));
                List<AwayTime> away = List.of(new AwayTime(0, episode.length(), share(key)));
                LastingOutage lasting = new LastingOutage(EpisodeOutcome.FAULT, "observed", replayable);
                return new EpisodeOutcome(
                        episode, away, 0, 1000, Map.of(), 0, 0, false, false, List.of(), lasting, false, false);
            }

            @Override
            public LastingOutage testCause(EpisodeRun run) {
                replayed.add(run);
                return new LastingOutage(EpisodeOutcome.FAULT, "tested", false);
            }
        };
        return new DesignRisk(SIX_A_YEAR, system, 1, new Effort(8, 20, 120, Map.of()))
                .run(1, null)
                .findings()
                .unrecovered();
    }

    @Test
    void onlyTheWorstRunIsReplayed() throws InterruptedException {
        assertThat(unrecovered(true)).extracting(UnrecoveredFailure::reason).containsExactly("tested");
        EpisodeRun worst = made.stream()
                .filter(each -> each.episode().failures().size() == 1)
                .max(Comparator.comparingDouble(each -> share(each.key())))
                .orElseThrow();
        assertThat(worst).isNotEqualTo(made.get(0));
        assertThat(replayed).containsExactly(worst);
    }

    @Test
    void aCauseThatNoReplayCanTestCostsNoRun() throws InterruptedException {
        assertThat(unrecovered(false)).extracting(UnrecoveredFailure::reason).containsExactly("observed");
        assertThat(replayed).isEmpty();
    }

    @Test
    @Tag("slow")
    void aReplayConfirmsTheMissingFailoverAndAFolderKeepsIt(@TempDir Path path) throws Exception {
        Scenario scenario = ScenarioReader.read("a.yaml", """
                dsqlsim: 1
                duration: 1m
                topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2]}
                workload: [{name: app, region: us-east-2, arrivals: 5/s, transactions: {writes: 1}, timeout: 2s, routing: {home: us-east-1}}]
                risk: [{region-outage: us-east-1, per-year: 1, for: 8h}]
                """, List.of());
        List<Port> fits = List.of(Port.to(scenario, scenario.topology().design()));
        RiskStudy study = new RiskStudy(scenario, 1, 1, List.of());
        RiskFolder folder = RiskFolder.open(path, study.plan(fits));

        RiskResult first = study.storedIn(folder).run(fits, "", 1, null);
        long stored = folder.storedRuns();

        assertThat(first.designs().get(0).unrecovered())
                .singleElement()
                .satisfies(each -> assertThat(each.reason()).endsWith("(workload.app.routing.failover = [])"));
        assertThat(ResultJson.text(study.run(fits, "", 1, null))).isEqualTo(ResultJson.text(first));
        assertThat(folder.storedRuns()).isEqualTo(stored);
    }
}
