package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages that {@code run --out} writes. */
@Tag("slow")
class RunPagesTest {
    private static final String CALM = """
            dsqlsim: 1
            question: </code></pre><b>note</b>
            duration: 3s
            topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
            workload:
              - {name: hot, region: us-east-1, arrivals: 20/s, transactions: {writes: 2}, keys: {space: 10}}
              - {name: cold, region: us-east-2, arrivals: 3/s, transactions: {writes: 1}}
              - {name: reader, region: us-east-2, arrivals: 3/s, transactions: {reads: 1}}
            expect: [abort-rate < 100%]
            """;
    private static final String FAULTS = CALM.replace("3s", "30s") + """
            faults:
              - {at: 5s, for: 2s, zone-outage: us-east-1a}
              - {at: 10s, for: 2s, zone-outage: us-east-1b}
              - {at: 15s, region-outage: us-east-2}
            objectives: {region: {rto: 1s, rpo: 0s}}
            """;
    /** The anchors of such a page in release 0.6.0. */
    private static final String ANCHORS = """
            abort-peak abort-rate again again-title answer assumptions assumptions-title availability bound charts choice
            clipped contention contention-title def-abandoned def-abort-rate def-attempt def-availability def-clock-bound
            def-conflict-window def-cost def-gap def-latency def-phase def-retries def-rpo def-rto def-safety def-settled
            def-success def-transaction def-unknown def-watermark definitions definitions-title errors errors-title
            events events-title expectations expectations-title failover faults faults-title heat heat-choice lag lanes latency
            lens lens-choice lens-title limits limits-title main more-charts part-checks part-failover part-method part-recovery
            part-summary part-system part-timeline part-transactions picture places places-caption places-time places-title
            safety safety-title size size-title states states-title throughput time time-title workloads workloads-title zoom""";

    @TempDir
    private Path folder;

    private final StringWriter printed = new StringWriter();

    private String file(String name, String yaml) throws IOException {
        return Files.writeString(folder.resolve(name + ".yaml"), OneSeed.scenario(yaml))
                .toString();
    }

    private String run(String page, String... arguments) throws IOException {
        List<String> all = new ArrayList<>(List.of("run", "--out", folder.toString()));
        all.addAll(List.of(arguments));
        PrintWriter out = new PrintWriter(printed);
        assertThat(Main.commandLine(out, out).execute(all.toArray(String[]::new)))
                .as("%s", printed)
                .isLessThan(2);
        return Files.readString(folder.resolve(page)).replaceAll("(?s)<script.*?</script>", "");
    }

    private static List<String> found(String pattern, String page) {
        return Pattern.compile(pattern)
                .matcher(page)
                .results()
                .map(each -> each.group(1))
                .toList();
    }

    @Test
    @Tag("long")
    void severalFaultsAndWorkloadsKeepFewFoldsAndTheReleasedAnchors() throws IOException {
        String page = run("report.html", file("faults", FAULTS));
        assertThat(found("(<details)", page)).hasSizeLessThanOrEqualTo(12);
        assertThat(found(" id=\"([^\"]+)\"", page))
                .doesNotHaveDuplicates()
                .contains(ANCHORS.split("\\s+", -1))
                .containsAll(found("href=\"#([^\"]+)\"", page));
        String laterAborts = found("(?s)>hot\\s.*?data-column=\"Abort rate\">[^<]*→ ([0-9.]+ %)", page)
                .getFirst();
        assertThat(page.substring(page.indexOf("id=\"states\""), page.indexOf("id=\"part-recovery\"")))
                .contains(">" + laterAborts + " (");
    }

    @Test
    void theOpenPageHasTheInputsAndTheQuorumAndOneFoldHasTheScenario() throws IOException {
        String page = run("report.html", file("calm", CALM), "--set", "workload.hot.arrivals=21/s");
        assertThat(page.replaceAll("(?s)<details.*?</details>", ""))
                .contains(
                        "witness us-west-2", "21/s", "10 keys", "default", "2 of 3 journal replicas", "quorum reached")
                .containsPattern("for the replicas in us-east-[12] and us-east-[12]\\.");
        assertThat(found("(?s)id=\"scenario\"(.*?)</details>", page).get(0))
                .contains("&lt;b&gt;note", "arrivals: 20/s", "workload.hot.arrivals=21/s")
                .doesNotContain("<b>");
    }

    @Test
    @Tag("long")
    void theOverviewQuotesAndLinksEachScenario() throws IOException {
        String index = run("index.html", file("calm", CALM), file("faults", FAULTS));
        assertThat(index).contains("2 scenarios: 1 FAIL, 1 PASS", "objective 1 s, FAIL");
        assertThat(found("href=\"([^\"]+)\"", index)).containsExactly("calm/report.html", "faults/report.html");
        String page = Files.readString(folder.resolve("faults/report.html"));
        assertThat(found(">(?:RTO|RPO|Abort rate)[^<]*</a>\\s*</td>\\s*<td[^>]*><span class=\"strong\"(>[^<]+<)", page))
                .hasSizeGreaterThanOrEqualTo(3)
                .allMatch(index::contains);
    }

    @Test
    @Tag("long")
    void theOverviewListsTheScenariosOfTheLastCommand() throws IOException {
        String first = file("first", CALM);
        run("index.html", first, file("second", CALM));
        assertThat(run("index.html", first, file("third", CALM)))
                .contains("third/")
                .doesNotContain("second/");
    }
}
