package dsqlsim.testing;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The search divides its time, and loses no finding. */
class SearchRunTest {
    private static final String MODULE = "planted";
    private static final String PLANTED = PlantedProperties.class.getName();

    @TempDir
    private Path folder;

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void aWorkerListsItsPropertiesAndKeepsTheInputOfAFailureOrACrash() throws Exception {
        try (WorkerPool workers = workers()) {
            assertThat(workers.discover())
                    .extracting(SearchProperty::method)
                    .containsExactlyInAnyOrder("holds", "fails", "crashes", "hangs");
            WorkerProcess worker = workers.take(MODULE);

            WorkerProcess.Outcome failed = worker.run(planted("fails"), 7, folder.resolve("failed"));
            assertThat(failed.finding()).contains("java.lang.AssertionError: planted failure");
            assertThat(folder.resolve("failed/scenario.yaml")).hasContent("failing 7");

            WorkerProcess.Outcome passed = worker.run(planted("holds"), 8, folder.resolve("passed"));
            assertThat(passed.finding()).isEmpty();
            assertThat(passed.rates()).containsExactly(new Rate("planted misses", true, 0.5, 1, 1));

            WorkerProcess.Outcome crashed = worker.run(planted("crashes"), 9, folder.resolve("crashed"));
            assertThat(crashed.finding()).isPresent();
            assertThat(folder.resolve("crashed/scenario.yaml")).hasContent("crashing");
        }
    }

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void eachFindingIsSavedWithItsSeedAndItsCommand() throws Exception {
        String summary = search("fails", Duration.ofHours(1));

        assertThat(summary).containsPattern("safety +3 +[0-9.]+ +3  PlantedProperties#fails");
        try (Stream<Path> findings = Files.list(folder).filter(Files::isDirectory)) {
            assertThat(findings).hasSize(SearchTally.MAX_FINDINGS).allSatisfy(finding -> {
                String seed = finding.getFileName().toString().replace("PlantedProperties-fails-", "");
                String command = ".ci/test '" + PLANTED + "#fails' -Ddsqlsim.campaign-seed=" + seed;
                assertThat(finding.resolve("scenario.yaml")).hasContent("failing " + seed);
                assertThat(finding.resolve("finding.txt")).content().startsWith(command);
                assertThat(summary).contains("again: " + command);
            });
        }
    }

    @Test
    @Tag("slow")
    @EnabledOnOs(OS.LINUX)
    void aCaseThatOutlastsTheSearchIsNamedButIsNoFinding() throws Exception {
        assertThat(search("hangs", Duration.ofSeconds(1)))
                .containsPattern("Total +0 +0.0 +0  0 of 1 properties ran")
                .containsPattern("Unfinished after .*#hangs' -D");
    }

    @Test
    void eachAreaGetsItsShareOfTheCpuTimeWhateverItsCasesCost() {
        Map<String, Double> costs = Map.of("cheap", 0.5, "costly", 5.0, "rare", 1.0);
        SearchTally tally = new SearchTally(
                List.of(
                        new SearchProperty(MODULE, SearchArea.ANSWERS, "A", "cheap"),
                        new SearchProperty(MODULE, SearchArea.ANSWERS, "B", "costly"),
                        new SearchProperty(MODULE, SearchArea.OTHER, "C", "rare")),
                new Random(1));
        Map<String, Double> seconds = new TreeMap<>();
        while (seconds.values().stream().mapToDouble(each -> each).sum() < 550) {
            SearchProperty next = tally.start().orElseThrow();
            seconds.merge(next.method(), costs.get(next.method()), Double::sum);
            tally.finish(next, passed(costs.get(next.method()), List.of()));
        }
        assertThat(seconds.get("cheap")).isBetween(245.0, 255.0);
        assertThat(seconds.get("costly")).isBetween(245.0, 255.0);
        assertThat(seconds.get("rare")).isBetween(49.0, 51.0);
    }

    @Test
    void theSumOfARateBecomesAFindingWhenItsIntervalMissesTheTarget() {
        SearchTally tally = new SearchTally(List.of(planted("holds")), new Random(1));
        List<Rate> oneMiss = List.of(new Rate("misses", true, 0.5, 1, 1));
        for (int i = 0; i < 7; i++) {
            tally.finish(tally.start().orElseThrow(), passed(1, oneMiss));
        }
        assertThat(tally.summary()).contains("\nRate of PlantedProperties#holds, misses: 7 of 7");
        tally.finish(tally.start().orElseThrow(), passed(1, oneMiss));
        assertThat(tally.summary()).contains("\nFINDING, rate of PlantedProperties#holds, misses: 8 of 8");
    }

    @Test
    void aSelectorNamesAnAreaAClassOrAMethod() {
        assertThat(List.of("safety", "PlantedProperties", PLANTED, "Planted*", "testing.*", "*#fail*"))
                .allMatch(planted("fails")::matches);
        assertThat(List.of("answers", "Properties", "Planted", "*#fail", "fails"))
                .noneMatch(planted("fails")::matches);
    }

    private String search(String method, Duration time) throws Exception {
        try (WorkerPool workers = workers()) {
            workers.discover();
            PrintStream ignored = new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
            new Search(workers, List.of(planted(method)), folder, ignored).run(time);
        }
        return Files.readString(folder.resolve("summary.txt"));
    }

    private static WorkerProcess.Outcome passed(double cpuSeconds, List<Rate> rates) {
        return new WorkerProcess.Outcome(Optional.empty(), false, cpuSeconds, rates, "");
    }

    private static SearchProperty planted(String method) {
        return new SearchProperty(MODULE, SearchArea.SAFETY, PLANTED, method);
    }

    private static WorkerPool workers() {
        return new WorkerPool(Map.of(
                MODULE,
                List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        SearchWorker.class.getName(),
                        PLANTED)));
    }
}
