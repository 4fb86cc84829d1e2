package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands name a stated setting that has no effect, with its place in the user's file. */
@Tag("slow")
class UnusedSettingsTest {
    @TempDir
    Path folder;

    private String file;
    private String warning;

    @BeforeEach
    void write() throws IOException {
        file = Files.writeString(folder.resolve("timer.yaml"), """
                # rds.promotion-time: measured in a drill
                dsqlsim: 1
                duration: 60s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                settings: {rds.promotion-time: 150s, aurora.dns-ttl: 5s, self-managed.standby: sync, measure.pass-share: 75%}
                workload: [{name: web, arrivals: 2/s, timeout: 2s, transactions: {writes: 1}, application: external}]
                """).toString();
        warning = "rds.promotion-time has no effect (timer.yaml:5:12). Set rds.multi-az-instance to on";
    }

    private static String printed(String... arguments) {
        StringWriter out = new StringWriter();
        Main.commandLine(new PrintWriter(out, true), new PrintWriter(out, true)).execute(arguments);
        return out.toString().replaceAll("\\s+", " ");
    }

    @Test
    @Tag("long")
    void onlyARunObjectsToTheSettingsOfOtherArchitectures() {
        assertThat(printed("run", file)).contains(warning, "self-managed.standby has no effect");
        assertThat(printed("check", file)).contains(warning).containsOnlyOnce("has no effect");
        assertThat(printed("compare", file, "--architectures=aurora-multi-az,self-managed", "--set=backup.repoint=1s"))
                .contains(warning)
                .containsOnlyOnce("has no effect");
        assertThat(printed("check", file, "--set=rds.multi-az-instance=on"))
                .contains(": ok ")
                .hasLineCount(1);
    }

    @Test
    @Tag("long")
    void anAssessmentWarnsAndItsRemediedFileDoesNot() throws IOException {
        Path out = folder.resolve("out");

        assertThat(printed("assess", file, "--rto=20s", "--only=instance", "--until=advice", "--out=" + out))
                .contains(warning);
        assertThat(Files.readString(out.resolve("assessment.json"))).containsOnlyOnce(warning);
        assertThat(printed(OneSeed.arguments("run", out.resolve("remedied.yaml").toString())))
                .contains("on aurora-multi-az")
                .doesNotContain("has no effect");
    }

    @Test
    void aFlatPriceChangesNoBillAndGetsOneNotice() throws IOException {
        Files.writeString(Path.of(file), """
                dsqlsim: 1
                duration: 20s
                topology: {architecture: dsql-single-region}
                settings: {cost.row-size: 50KiB, cost.dpu-per-row: 0.0076}
                workload: [{name: app, arrivals: 10/s, transactions: {writes: 1}}]
                expect: [cost < 50]
                """);

        assertThat(printed("run", file))
                .contains("FAIL", "$555", "cost.dpu-per-row has no effect", "Delete it")
                .containsOnlyOnce("cost.dpu-per-row");
        assertThat(printed("check", file, "--set=cost.dpu-per-transaction=0.03"))
                .contains("cost.dpu-per-transaction and cost.dpu-per-row have no effect", "Delete them")
                .containsOnlyOnce("no effect");
    }

    @Test
    void aSweepOverAFlatPriceGetsOneNotice() {
        assertThat(printed("sweep", file, "--set=duration=5s", "--vary=cost.dpu-per-row=1,2"))
                .containsOnlyOnce("cost.dpu-per-row has no effect");
    }

    @Test
    void aSettingInsideTheApplicationPointsToSettings() {
        assertThat(printed("check", file, "--set=workload.web.application={zonal-shift: 30s}"))
                .contains("set application.zonal-shift under 'settings'");
    }

    @Test
    void repointingDoesNotDelayAFailoverBehindTheProxy() throws IOException {
        Files.writeString(
                Path.of(file),
                Files.readString(Path.of(file))
                        .replace("aurora-multi-az", "self-managed")
                        .replace("rds.promotion-time: 150s", "self-managed.repoint: 10m"));
        String automatic = "--set=self-managed.failover=automatic";

        assertThat(printed("check", file, automatic))
                .contains("self-managed.repoint has no effect on an automatic failover (timer.yaml:5:12)");
        assertThat(printed("check", file, automatic, "--set=self-managed.proxy=off"))
                .doesNotContain("repoint");
        assertThat(printed("check", file)).doesNotContain("repoint");
    }
}
