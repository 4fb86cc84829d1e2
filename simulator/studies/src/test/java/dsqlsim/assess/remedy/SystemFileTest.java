package dsqlsim.assess.remedy;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.architecture.Architecture;
import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.assess.matrix.CellScenario;
import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.assess.matrix.FailureTarget;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.refit.Port;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Architectures;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.Library;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.Campaign;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SystemFileTest {
    private static final String SHOP = Library.bundled("shop");

    private static String fingerprint(Scenario scenario) {
        Scenario brief = scenario.without(List.of()).lasting(scenario.warmupNanos() + 1_000_000_000L);
        return Runs.run(brief, brief.topology().design(), brief.seed(), Options.STANDARD)
                .run()
                .fingerprint();
    }

    @Test
    @Tag("long")
    void overridesInTheFileActLikeTheOptions() {
        String[] overrides = {
            "workload.web.arrivals=70/s",
            "workload.0.transactions.redeem.steps.0={read: promotion(1)}",
            "workload.web.connections.pool=3",
            "network={zone: 1ms}",
            "network.zone=2ms",
            "faults+={at: 5s, crash: {role: adjudicator-leader}}"
        };
        Scenario written = Assessments.read(Assessments.system(SHOP, overrides).text());
        assertThat(fingerprint(written))
                .isEqualTo(fingerprint(Assessments.read(SHOP, overrides)))
                .isNotEqualTo(fingerprint(Assessments.read(SHOP)));
    }

    @Test
    void aFaultOfTheFileKeepsItsResponseAndItsDelay() {
        SystemFile system = Assessments.system(Assessments.resource("slow-operator"), "faults.drill.id=region");
        assertThat(system.failures())
                .extracting(FailureRow::name)
                .containsExactly(
                        "instance",
                        "restart",
                        "slow",
                        "zone",
                        "partition",
                        "region",
                        "failback",
                        "endpoint",
                        "surge",
                        "migration",
                        "mistake",
                        "maintenance",
                        "region-in-file");
        for (String row : List.of("region", "region-in-file")) {
            FailureTarget target = Assessments.row(system, row).targets().get(0);
            assertThat(target.lastEventNanos() - target.atNanos()).isEqualTo(20 * 60_000_000_000L);
        }
    }

    /** Every bundled scenario, on every architecture that fits it, gives valid scenarios for all targets. */
    @Test
    @Tag("long")
    void everyCellScenarioIsValid() {
        for (String name : Library.NAMES) {
            Campaign.running(name);
            AssessmentRequest request = AssessmentRequest.of(Assessments.read(Library.bundled(name)));
            if (request.refusal().isPresent()) {
                continue;
            }
            SystemFile own = SystemFile.of(request);
            for (Architecture architecture : Architectures.all()) {
                Optional<SystemFile> system =
                        architecture.equals(own.architecture()) ? Optional.of(own) : own.on(architecture);
                assertThat(system.isPresent())
                        .as("%s on %s", name, architecture.name())
                        .isEqualTo(Port.to(own.scenario(), architecture).fits());
                system.ifPresent(SystemFileTest::readEveryCell);
            }
        }
    }

    private static void readEveryCell(SystemFile system) {
        for (FailureRow row : system.failures()) {
            for (FailureTarget target : row.targets()) {
                String text = CellScenario.of(system, row, target, 0).text();
                try {
                    assertThat(ScenarioReader.readPoint("cell.yaml", text, List.of())
                                    .faults())
                            .isNotEmpty();
                } catch (InvalidScenario e) {
                    throw new AssertionError(e.getMessage() + "\n" + text, e);
                }
            }
        }
    }

    @Test
    void aSpreadRowIsWrittenInOneSlotAndReadInAll() {
        String text = """
            dsqlsim: 1
            duration: 10s
            tables: {total: {key: [1..2]}, total.log: {key: [1..9]}}
            workload:
              - arrivals: 5/s
                transactions:
                  - {name: add, steps: [{read: total(1)}, {update: "total.log(3), total(least(1, 2))"}]}
                  - {name: sum, steps: [{read: total(2)}, {insert: total.log(1), references: total(2)}]}
            """;
        SystemFile system = Assessments.system(text);
        assertThat(system.edited(file -> SpreadHotRow.spread(file, system, "total", 32))
                        .orElseThrow()
                        .text())
                .contains(
                        "[1..2, 1..32]",
                        "total_slot: 'random(1, 32)'",
                        "total(1, total_slot)",
                        "total.log(3), total(least(1, 2), total_slot)",
                        "total(2, 1..32)",
                        "total(2, 1)");
    }
}
