package dsqlsim.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.report.RunResult;
import dsqlsim.report.RunStatus;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.Scenario;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A moved file with alarms and runbooks has the verdict and the downtime of the same design written by hand. */
@Tag("slow")
class MovedAlarmsTest {
    /** An architecture with the step that its own user would order. */
    private record Design(String architecture, String step) {}

    private static final Design SELF_MANAGED = new Design("self-managed", "restore: {}");

    private static final List<Design> AFTER_ZONE_LOSS =
            List.of(new Design("aurora-multi-az", "add-instance: {to: us-east-1}"), SELF_MANAGED);

    private static final List<Design> AFTER_REGION_LOSS = List.of(
            new Design("aurora-global", "failover: {to: us-east-2}"),
            new Design("aurora-multi-az", "restore: {to: us-east-2}"),
            SELF_MANAGED,
            new Design("dsql-single-region", "restore: {to: us-east-2}"));

    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 40m
            topology: {architecture: ARCHITECTURE, regions: [us-east-1, us-east-2]}
            settings:
              aurora.readers: 0
              backup.data-size: 1GB
              self-managed.standby: async
              self-managed.log-every: 1m
              backup.point-in-time: on
            """;

    @Test
    @Searched(SearchArea.VERDICTS)
    void aMovedFileEqualsTheDesignWrittenByHand() {
        for (int seed : Campaign.seeds(2)) {
            SplittableRandom random = new SplittableRandom(seed);
            boolean regional = random.nextInt(3) > 0;
            List<Design> designs = new ArrayList<>(regional ? AFTER_REGION_LOSS : AFTER_ZONE_LOSS);
            Design from = designs.remove(random.nextInt(designs.size()));
            // The heartbeats of DSQL make a long run expensive.
            designs.removeIf(each -> each.architecture.startsWith("dsql") && !Campaign.isSearch());
            Design to = designs.get(random.nextInt(designs.size()));
            String system = system(random, regional);

            RunResult moved = run(Campaign.input("moved.yaml", written(system, from)), to);
            RunResult byHand = run(Campaign.input("by-hand.yaml", written(system, to)), to);

            String which = "on " + to.architecture + ":\n" + written(system, from);
            assertThat(RunStatus.of(moved)).as(which).isEqualTo(RunStatus.of(byHand));
            assertThat(downtime(moved)).as(which).isCloseTo(downtime(byHand), within(15.0));
        }
    }

    private static String system(SplittableRandom random, boolean regional) {
        String period = any(random, "1m", "2m", "5m");
        String alarm = "monitoring: [{name: down, region: us-east-2, watches: us-east-1, probe: connect, every: "
                + period
                + ", alarm: {period: " + period + ", breaching: " + any(random, "1 of 1", "2 of 3", "3 of 3") + "}"
                + any(random, "", ", reaction: 30s", ", reaction: 4m") + ", action: ";
        String delay = any(random, "0s", "3m", "8m");
        return SYSTEM
                + (regional ? "  backup.copy-to: us-east-2\n" : "")
                + any(random, "", "", "  operator.decision-time: 45s\n")
                + "workload: [{name: web, region: us-east-2, arrivals: 0.5/s, timeout: 3s, transactions: {writes: 1}}]\n"
                + "faults: [{at: 1m, " + (regional ? "region-outage: us-east-1" : "zone-outage: us-east-1a") + "}]\n"
                + "objectives: {rto: " + any(random, "5m", "10m", "20m") + "}\n"
                + any(
                        random,
                        alarm + "{STEP}}]\n",
                        alarm + "{STEP}}]\noperations: [{after: down, take-out: us-east-1}]\n",
                        alarm + "{take-out: us-east-1}}]\noperations: [{after: down, delay: " + delay + ", STEP}]\n",
                        alarm + "{STEP}}]\noperations: [{at: 3m, STEP}]\n",
                        "operations: [{id: away, at: 2m, take-out: us-east-1}, {after: away, delay: " + delay
                                + ", STEP}]\n");
    }

    private static String any(SplittableRandom random, String... values) {
        return values[random.nextInt(values.length)];
    }

    private static String written(String system, Design design) {
        return system.replace("ARCHITECTURE", design.architecture).replace("STEP", design.step);
    }

    private static RunResult run(String text, Design design) {
        return run(StruckScenario.on(
                        Tiny.read(text), Architectures.find(design.architecture).orElseThrow())
                .orElseThrow());
    }

    static RunResult run(Scenario scenario) {
        return Runs.run(scenario, scenario.topology().design(), scenario.seed(), Options.STANDARD.withoutChecks());
    }

    static double downtime(RunResult result) {
        return result.faults().getFirst().downtime().seconds();
    }
}
