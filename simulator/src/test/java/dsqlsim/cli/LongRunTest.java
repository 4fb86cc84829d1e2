package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.Library;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

@Isolated
class LongRunTest {
    private static List<Scenario> regionLoss(String... overrides) throws Exception {
        return List.of(Library.load("region-loss", List.of(overrides)));
    }

    @Test
    void hoursAndManyRepetitionsAreLong() throws Exception {
        assertThat(LongRun.isLong(regionLoss())).isFalse();
        assertThat(LongRun.isLong(regionLoss("duration=2h"))).isTrue();
        assertThat(LongRun.isLong(regionLoss("repeat=100"))).isTrue();
    }

    @Test
    @Tag("slow")
    void aRunOfOverAMinuteIsAnnounced() throws Exception {
        assertThat(notice("arrivals: 2000/s", "off")).contains("add --estimate");
        assertThat(notice("arrivals: 2000/s", "on")).isEmpty();
        assertThat(notice("clients: {count: 2000, think: 1s}", "on"))
                .startsWith("about")
                .contains("closed loop");
    }

    private static String notice(String load, String estimate) throws Exception {
        String workload = "workload=[{name: api, " + load + ", transactions: {writes: 1}}]";
        List<Scenario> run = regionLoss("duration=6h", workload, "expect=[]", Scenario.ESTIMATE + "=" + estimate);
        return LongRun.expectedTime(run.get(0), 1).orElse("");
    }

    @Test
    void heartbeatsMakeAQuietHourLong() throws Exception {
        String quiet = "workload=[{name: api, region: us-east-1, arrivals: 5/s, transactions: {writes: 1}}]";
        assertThat(LongRun.isLong(regionLoss("duration=1h", quiet, "expect=[]")))
                .isTrue();
        assertThat(LongRun.isLong(regionLoss("duration=1h", quiet, "expect=[]", "adjudicator.promise-interval=0ms")))
                .isFalse();
    }

    /** The checks would refuse all three commands. Before the checks, the estimate must accept their inputs. */
    @Test
    @Tag("slow")
    @DisabledOnOs(OS.WINDOWS)
    void aLongAssessmentIsHandedOnBeforeItsChecks(@TempDir Path folder) throws Exception {
        Path scheduled = Files.writeString(folder.resolve("scheduled.yaml"), """
                dsqlsim: 1
                duration: 1s
                topology: {architecture: dsql-single-region, regions: [us-east-1]}
                workload: [{name: app, schedule: [{at: 10ms, writes: [0]}]}]
                """);
        System.setProperty(
                "dsqlsim.launcher",
                Files.writeString(folder.resolve("launcher"), "exit 9").toString());
        try {
            assertThat(status("assess", "shop", "shop", "--until", "end")).isEqualTo(9);
            assertThat(status("assess", "shop", "--only", "no-such-row")).isIn(2, 9);
            assertThat(status("assess", scheduled.toString())).isIn(2, 9);
        } finally {
            System.clearProperty("dsqlsim.launcher");
        }
    }

    private static int status(String... arguments) {
        PrintWriter unused = new PrintWriter(new StringWriter());
        return Main.commandLine(unused, unused).execute(arguments);
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void theLauncherIsCalledAgainUnlessAStreamWouldBeLost(@TempDir Path folder) throws Exception {
        Path launcher = Files.writeString(
                folder.resolve("launcher"), "[ \"$DSQLSIM_COMPILER/$2\" = 'optimising/a b' ] && exit 3");
        List<Scenario> hours = regionLoss("duration=2h");
        assertThat(LongRun.handOn(hours, List.of("run", "a b"))).isEmpty();
        System.setProperty("dsqlsim.launcher", launcher.toString());
        try {
            assertThat(LongRun.handOn(hours, List.of("run", "a b"))).hasValue(3);
            assertThat(LongRun.handOn(hours, List.of("run", "/dev/stdin"))).isEmpty();
            assertThat(LongRun.handOn(hours, List.of("run", "a b", "--json=/dev/fd/63")))
                    .isEmpty();
        } finally {
            System.clearProperty("dsqlsim.launcher");
        }
    }
}
