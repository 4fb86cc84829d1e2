package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.render.page.HtmlReport;
import dsqlsim.scenario.parse.Library;
import dsqlsim.testing.OneSeed;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pictures of simulated failovers, and the noise that a page leaves out. */
class FailoverPageTest {
    private static final String PENDING = "pending";

    private static final String DSQL =
            "dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2, shards: 2";

    private static String page(int seconds, String topology, String load, String fault) {
        return HtmlReport.render(Dsqlsim.yaml("""
                dsqlsim: 1
                duration: %ds
                topology: {architecture: %s}
                workload: [{name: orders, region: us-east-1, transactions: {reads: 1, writes: 1}, %s}]
                faults: [{at: 5s, %s}]
                """.formatted(seconds, topology, load, fault))
                .set("self-managed.standby", "async")
                .set("self-managed.failover", "automatic")
                .run()
                .result());
    }

    private static List<String> scenes(String page) {
        int start = page.indexOf("id=\"failover\"");
        return List.of(page.substring(start, page.indexOf("<h2>", start)).split("</figure>", -1));
    }

    private static String timeline(String page) {
        return page.substring(page.indexOf("id=\"happened\""), page.indexOf("id=\"time\""));
    }

    @Test
    @Tag("slow")
    void aRegionLossIsToldInThreeScenesWithoutNoise() {
        String page = page(20, DSQL, "arrivals: 100/s, keys: {space: 300}", "region-outage: us-east-2");
        List<String> scenes = scenes(page);
        assertThat(scenes.get(0))
                .contains("node leads\" data-of=\"adjudicator in us-east-2a")
                .doesNotContain("node down");
        assertThat(scenes.get(1))
                .contains("node down\" data-of=\"journal in us-east-2\"")
                .doesNotContain("evicted");
        assertThat(scenes.get(2)).contains("us-east-2 down", "place evicted");
        assertThat(scenes.get(3)).contains("waits for the witness");
        assertThat(timeline(page)).containsSubsequence("is evicted", "membership.detect", "elect", "recovers");
        assertThat(page)
                .contains("<span id=\"contention\">")
                .doesNotContain("id=\"hottest-rows\"", "loses to", "largest share");
        assertThat(page.split("<section ", -1)).hasSize(1 + 10);
        for (String anchor : List.of(
                "answer",
                "errors",
                "time",
                "faults",
                "contention",
                "size",
                "events",
                "workloads",
                "safety",
                "places",
                "assumptions",
                "limits",
                "definitions",
                "again")) {
            assertThat(page).containsOnlyOnce(" id=\"" + anchor + "\"");
        }
    }

    @Test
    @Tag("long")
    void aRepairIsToldUpToTheReadmission() {
        String fault = "for: 20s, partition: {isolate: [us-east-2]}";
        String page = page(100, DSQL, "arrivals: 10/s", fault);
        List<String> whole = scenes(page);
        assertThat(whole.get(1)).contains("us-east-2 cut off", "link cut", "place evicted");
        assertThat(whole.get(2)).contains("After the repair").doesNotContain("link cut", "place evicted");
        assertThat(timeline(page))
                .containsSubsequence("is evicted", "recovers", "fault ends", "is readmitted")
                .doesNotContain(PENDING);
        assertThat(timeline(page(35, DSQL, "arrivals: 10/s", fault)))
                .contains(PENDING + " when the run ends: us-east-2 is readmitted (due by");
    }

    @Test
    @Tag("slow")
    void anOpenOutageHasItsBar() {
        assertThat(page(20, DSQL, "arrivals: 10/s", "region-outage: us-east-1"))
                .containsPattern("Downtime so far[^<]*<span class=\"bar\"");
    }

    @Test
    void aClockFaultHasItsChartOnPaperAndNoEmptyScenes() {
        String page = page(10, DSQL, "arrivals: 10/s", "clock: {region: us-east-1, lose-sync: true}");
        assertThat(page).contains("id=\"part-effect\"", "largest in each region</text>");
        assertThat(scenes(page)).hasSize(1);
    }

    @Test
    @Tag("long")
    void aHotRowIsNamed() {
        assertThat(page(6, DSQL, "arrivals: 50/s, keys: {space: 2}", "region-outage: us-west-2"))
                .containsPattern("main/[01] causes [5-9][0-9] % of aborts");
    }

    @Test
    @Tag("long")
    void aLossyLinkIsVisible() {
        String page = HtmlReport.render(Dsqlsim.yaml(OneSeed.scenario(Library.bundled("lossy-peer")))
                .set("duration", "28s")
                .run()
                .result());
        assertThat(scenes(page).get(1)).contains("link lossy\" data-of=\"us-east-1 and us-east-2");
        assertThat(timeline(page)).containsSubsequence("is evicted", "elects a leader in us-east-1");
    }

    @Test
    @Tag("slow")
    void theWriterMovesToAnotherZone() {
        for (String architecture : List.of("aurora-multi-az", "self-managed")) {
            List<String> scenes = scenes(
                    page(120, architecture + ", regions: [us-east-1]", "arrivals: 5/s", "zone-outage: us-east-1a"));
            assertThat(scenes.get(0))
                    .contains("leads\" data-of=\"instance in us-east-1a", "absent\" data-of=\"instance in us-east-1c");
            assertThat(scenes.get(1)).doesNotContain("node leads");
            assertThat(scenes.get(2)).contains("leads\" data-of=\"instance in us-east-1b");
        }
    }
}
