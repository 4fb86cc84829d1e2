package dsqlsim.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.parallel.Parallel;
import dsqlsim.parallel.Tasks;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class LabPlannedChangeTest {
    private static final String MAINTENANCE = "{at: 10s, blue-green: {}}, {at: 60s, upgrade: minor}";

    @Test
    void theStepViewStopsAtMaintenanceAlthoughNoTransactionGetsAConnection() throws Exception {
        JsonNode steps =
                json(LabEngine.step("a.yaml", text("{at: 10s, upgrade: major}"), "fault", 0, "", false, share -> {}));

        assertThat(steps.get("found").asBoolean()).isTrue();
        assertThat(steps.get("views")).isNotEmpty();
    }

    @Test
    @Tag("long")
    void theRangeOfAnUpgradeIgnoresRunsThatRejectedIt() throws Exception {
        JsonNode run = json(LabEngine.ranges(
                "a.yaml",
                text(MAINTENANCE) + "settings: {aurora.minor-upgrade-time: 50s}",
                Parallel.on(1),
                share -> {}));

        assertThat(run.get("sure").asString())
                .contains("no assumed parameter changes it")
                .containsPattern("ranges from 5\\d[.\\d]* s to ");
    }

    @Test
    @Tag("long")
    void aComparisonShowsEachFaultAndThoseWithoutEffect() throws Exception {
        JsonNode comparison = json(
                LabEngine.compare("a.yaml", text(MAINTENANCE).replace("150s", "80s"), Parallel.on(1), share -> {}));

        assertThat(comparison.get("rows").findValuesAsString("title"))
                .contains("RTO, fault blue-green-1", "RTO, fault upgrade-1");
        assertThat(comparison.get("untested").toString()).contains("upgrade does not apply to dsql-single-region");
    }

    @Test
    @Tag("slow")
    void aRunExplainsAMistakeThatIsNotRestored() throws Exception {
        JsonNode run = json(LabEngine.run("a.yaml", text("{at: 10s, bad-write: {}}"), Tasks.IN_TURN, share -> {}));

        assertThat(run.get("restores").get(0).asString()).startsWith("Recovery from bad-write-1");
    }

    private static JsonNode json(String text) throws Exception {
        return new ObjectMapper().readTree(text);
    }

    private static String text(String faults) {
        return """
                dsqlsim: 1
                duration: 150s
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload:
                  - {name: app, arrivals: 5/s, transactions: {writes: 1}}
                faults: [%s]
                """.formatted(faults);
    }
}
