package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.report.ResultJson;
import dsqlsim.report.RunResult;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.OneSeed;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code rds-multi-az} is the same system as {@code aurora-multi-az} with {@code rds.multi-az-instance}. */
@Tag("slow")
class RdsShortFormTest {
    private static final String SYSTEM = OneSeed.scenario("""
            dsqlsim: 1
            duration: 60s
            topology: {architecture: %s, regions: [us-east-2]}
            settings: {measure.pass-share: 75%%, rds.promotion-time: 8s%s}
            workload: [{name: tool, arrivals: 5/s, transactions: {reads: 2, writes: 1}, timeout: 2s}]
            faults: [{at: 10s, zone-outage: us-east-2a}]
            objectives: {zone: {rto: 120s, rpo: 0s}}
            """);
    private static final String SHORT_FORM = SYSTEM.formatted("rds-multi-az", "");
    private static final String SETTING = SYSTEM.formatted("aurora-multi-az", ", rds.multi-az-instance: on");
    private static final String AURORA = SYSTEM.formatted("aurora-multi-az", "");

    private static RunResult run(String text, String... options) throws Exception {
        String[] all =
                Stream.concat(Stream.of(options), Stream.of("--json", "-")).toArray(String[]::new);
        return ResultJson.read(CommandAnswer.of(text, "run", all).text());
    }

    @Test
    void everySpellingRunsTheSameSystemAndKeepsItsId() throws Exception {
        RunResult bySetting = run(SETTING);
        assertThat(bySetting.run().architecture()).isEqualTo("aurora-multi-az");
        assertThat(bySetting.run().fingerprint()).isNotEqualTo(run(AURORA).run().fingerprint());
        for (RunResult each : List.of(
                run(SHORT_FORM),
                run(AURORA, "--as", "rds"),
                run(SETTING, "--set", "topology.architecture=rds-multi-az"))) {
            assertThat(each.run().architecture()).isEqualTo("rds-multi-az");
            assertThat(each.run().fingerprint()).isEqualTo(bySetting.run().fingerprint());
            assertThat(each.cost()).isEqualTo(bySetting.cost());
            assertThat(each.warnings()).isEqualTo(bySetting.warnings());
        }
    }

    @Test
    @Tag("long")
    void auroraIsAuroraBesideRds() throws Exception {
        String text = CommandAnswer.of(SETTING, "compare", "--architectures", "aurora-multi-az,rds")
                .text();
        assertThat(text)
                .containsPattern("(?m)^  aurora-multi-az +PASS")
                .containsPattern("(?m)^  rds-multi-az +PASS")
                .contains("--set topology.architecture=rds-multi-az");
        assertThat(run(SETTING, "--set", "topology.architecture=rds-multi-az", "--as", "aurora-multi-az")
                        .run()
                        .fingerprint())
                .isEqualTo(run(AURORA).run().fingerprint());
    }

    @Test
    @Tag("long")
    void theRowsOfAFileWithTheSettingSayRds() throws Exception {
        String markdown = CommandAnswer.of(SETTING, "compare", "--architectures", "aurora-multi-az", "--markdown", "-")
                .text();
        assertThat(markdown.lines().filter(each -> !each.contains("dsqlsim ")))
                .anyMatch(each -> each.contains("RDS Multi-AZ"))
                .noneMatch(each -> each.contains("aurora-multi-az"));
        for (String text : List.of(
                CommandAnswer.of(SETTING, "compare", "--architectures", "aurora-multi-az,dsql-single-region")
                        .text(),
                CommandAnswer.of(SETTING, "risk", "--architectures", "aurora-multi-az", "--runs", "10")
                        .text())) {
            assertThat(text)
                    .containsPattern("(?m)^  RDS Multi-AZ +(PASS|FAIL)")
                    .doesNotContain("rds.multi-az-instance = on");
            // Only a command names the architecture by its id.
            assertThat(text.replaceAll("--(as|architectures)[\\s\\\\]+\\S+", ""))
                    .doesNotContain("aurora-multi-az");
        }
    }

    @Test
    @Tag("long")
    void thePriceFollowsTheLoadOnlyWithoutASimulatedSize() throws Exception {
        assertThat(instances(run(SHORT_FORM))).startsWith("2 provisioned instances of 16 vCPUs");
        // 5 statements a second at 4.5 ACU each need 5.6 processors.
        assertThat(instances(
                        run(SHORT_FORM, "--set", "engine.capacity=unlimited", "--set", "cost.acu-per-statement=4.5")))
                .startsWith("2 provisioned instances of 8 vCPUs");
        assertThat(instances(run(SHORT_FORM, "--set", "engine.capacity=2")))
                .startsWith("2 provisioned instances of 2 vCPUs");
    }

    private static String instances(RunResult result) {
        return result.cost().items().get(0).from();
    }

    @Test
    void aSettingThatContradictsTheNameIsRefused() {
        for (String each : List.of("rds.multi-az-instance=off", "rds.deployment=cluster")) {
            assertThatThrownBy(() -> ScenarioReader.read("rds.yaml", SHORT_FORM, List.of(each)))
                    .isInstanceOf(InvalidScenario.class)
                    .hasMessageContaining("rds-multi-az is an RDS instance");
        }
    }
}
