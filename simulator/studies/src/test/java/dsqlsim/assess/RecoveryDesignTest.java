package dsqlsim.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.CellScenario;
import dsqlsim.assess.matrix.DrillMethod;
import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.assess.matrix.FailureTarget;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.report.AssessmentResult.DesignPart;
import dsqlsim.scenario.parse.Library;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveryDesignTest {
    @Test
    void namesTheStandbyTheSwitchAndTheBackups() {
        assertThat(RecoveryDesign.of(Assessments.system(Library.bundled("shop"), "backup.every=never")))
                .extracting(DesignPart::text)
                .contains(
                        "'web' has a standby in us-east-2 with 100 % of its capacity.",
                        "The users of 'web' are moved by Global Accelerator.",
                        "No backups are scheduled. Point-in-time recovery is off.");
    }

    @Test
    void theZoneOfAnApplicationOnDsqlHasADrill() {
        String shop = Library.bundled("shop") + "faults: [{at: 10s, zone-outage: %s}]\n";

        assertThat(DrillMethod.of(Assessments.read(shop.replace("%s", "us-east-1a")))
                        .text("zone"))
                .contains("the application's subnets in us-east-1a");
        assertThat(DrillMethod.of(Assessments.read(shop.replace("%s", "us-east-2a")))
                        .text("zone"))
                .startsWith("No drill exists");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rds.multi-az-instance=on", "aurora.standby-reads=off"})
    @Tag("slow")
    void theDrillsOfAnRdsInstanceAreThoseOfRds(String setting) {
        SystemFile system = Assessments.system(Assessments.resource("no-copy"), setting);
        for (FailureRow row : system.failures()) {
            for (FailureTarget target : row.targets()) {
                DrillMethod method =
                        DrillMethod.of(CellScenario.of(system, row, target, 0).read());

                assertThat(method.text(row.name()) + method.template(row.name()))
                        .doesNotContainIgnoringCase("aurora", "cluster");
                if (row.name().equals("zone")
                        || target.label().matches("writer (crashed|restarted)")
                        || target.fault().kind().equals("failover")) {
                    assertThat(method.template(row.name()))
                            .as(target.label())
                            .contains("reboot-db-instances", "forceFailover");
                }
            }
        }
    }
}
