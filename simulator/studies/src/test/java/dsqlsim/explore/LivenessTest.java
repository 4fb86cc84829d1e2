package dsqlsim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.explore.check.CheckedRun;
import dsqlsim.explore.check.Violation;
import dsqlsim.explore.generator.Budget;
import dsqlsim.explore.generator.JudgedPeriod;
import dsqlsim.explore.generator.LastingFault;
import dsqlsim.fault.Fault;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The liveness property of DSQL. In the {@link JudgedPeriod} of one lasting fault, each zone that is not excused gets 98 % of its requests
 * served within 1.5 s. A shard has at most three elections, plus one for each crash or pause of its leader. After the fault ends, the
 * recovery bounds of {@code explore} apply.
 *
 * <p>The protocol keeps a suspected region while its clients are served, which causes two exceptions. If the
 * detector kept a region, the share is not judged where chance decides on the eviction. The elections are then not
 * judged where an eviction would harm clients.
 */
@Tag("long")
class LivenessTest {
    private static final String DETECTOR_OFF = "settings: {health.detector: off}\n";
    private static final int ELECTIONS_MAX = 3;

    /** The kinds of fault that crash or pause a leader. One that is only cut off earns its shard no further election. */
    private static final Set<String> STOPS = Set.of("crash", "pause", "zone-outage", "region-outage");

    @Test
    @Searched(SearchArea.SAFETY)
    void everyZoneIsServedDespiteOneLastingFault() throws Exception {
        for (int seed : Campaign.seeds(1)) {
            LastingFault fault = new LastingFault(seed);
            assertThat(problems(Campaign.input("scenario.yaml", fault.text), fault.excusable))
                    .as(fault.text)
                    .isEmpty();
        }
    }

    /** If every zone is served with the detector off, every zone is served with it on. */
    @Test
    @Searched(SearchArea.SAFETY)
    void theDetectorDoesNoHarm() throws Exception {
        for (int seed : Campaign.seeds(1)) {
            String text = Campaign.input("scenario.yaml", new LastingFault(seed).withMildFaults());
            ServedZones on = service(text, LastingFault.STEADY_PERIOD);
            if (!on.unservedRegions().isEmpty()) {
                ServedZones off = service(text + DETECTOR_OFF, LastingFault.STEADY_PERIOD);
                assertThat(!off.unservedRegions().isEmpty() || (on.soughtEviction && off.isInBand()))
                        .as("%s in%n%s", on.counts(), text)
                        .isTrue();
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"crash-loop, us-east-1", "quick-crash-loop, us-east-1", "rare-stall,", "paused-hosts,"})
    void aStoredSystemIsLive(String name, String faultyRegion) throws Exception {
        assertThat(problems(stored(name), faultyRegion == null ? List.of() : List.of(faultyRegion)))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"crash-loop, us-east-1", "rare-stall,", "paused-hosts,"})
    void thePropertyFailsWithoutTheDetector(String name, String faultyRegion) throws Exception {
        assertThat(problems(stored(name) + DETECTOR_OFF, faultyRegion == null ? List.of() : List.of(faultyRegion)))
                .isNotEmpty();
    }

    private static String stored(String name) throws IOException {
        return Files.readString(Path.of("src/test/resources/dsqlsim/liveness", name + ".yaml"));
    }

    /**
     * Returns the violations of the property in a scenario with one fault.
     *
     * @param excusable the regions of which one may go unserved
     */
    static List<String> problems(String text, List<String> excusable) throws InvalidScenario {
        Scenario scenario = CheckedRun.read(text);
        Fault fault = scenario.faults().getFirst();
        JudgedPeriod period = JudgedPeriod.of(fault.atNanos(), fault.forNanos(), fault.everyNanos());
        ServedZones service = new ServedZones(scenario, period);
        CheckedRun.Result result = CheckedRun.run(scenario, budget(text), service);
        if (!result.violations().isEmpty()) {
            // Control runs tell a stall from a slow recovery, such as the wait for a readmission.
            result = CheckedRun.known(text, scenario, budget(text), result);
        }
        List<String> problems = new ArrayList<>();
        result.violations().forEach(each -> problems.add(each.check() + ": " + each.anomaly() + " " + each.evidence()));
        List<String> unserved = service.unservedRegions();
        boolean live = unserved.size() <= 1 && excusable.containsAll(unserved);
        if (!live
                && !(service.keptRegion && service(text + DETECTOR_OFF, period).isInBand())) {
            problems.add(service.counts());
        }
        for (Map.Entry<Integer, Integer> shard : service.elections.entrySet()) {
            int allowed = ELECTIONS_MAX + (STOPS.contains(fault.kind()) ? service.lostLeaders(shard.getKey()) : 0);
            if (shard.getValue() > allowed && !(service.keptRegion && evictionWouldHarm(text, period))) {
                problems.add(shard.getValue() + " elections in shard " + shard.getKey() + ", above " + allowed);
            }
        }
        return problems;
    }

    /** Only an eviction stops the elections that each drop causes. The two properties conflict if the clients are served without it. */
    private static boolean evictionWouldHarm(String text, JudgedPeriod period) throws InvalidScenario {
        ServedZones off = service(text + DETECTOR_OFF, period);
        return off.unservedRegions().isEmpty() || off.isInBand();
    }

    private static ServedZones service(String text, JudgedPeriod period) throws InvalidScenario {
        Scenario scenario = CheckedRun.read(text);
        ServedZones service = new ServedZones(scenario, period);
        assertThat(CheckedRun.run(scenario, budget(text), service).violations())
                .as(text)
                .allMatch(each -> each.check().equals(Violation.STUCK));
        return service;
    }

    private static Budget budget(String text) {
        return text.contains("lie:") ? Budget.LIES : Budget.ANY;
    }
}
