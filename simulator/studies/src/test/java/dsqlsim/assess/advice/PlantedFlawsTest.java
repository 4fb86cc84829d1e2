package dsqlsim.assess.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.assess.AnswerChecks;
import dsqlsim.assess.AssessmentFiles;
import dsqlsim.assess.AssessmentListener;
import dsqlsim.assess.Assessor;
import dsqlsim.assess.PlantedFlaw;
import dsqlsim.assess.RecordChecks;
import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.assess.matrix.CellRun;
import dsqlsim.assess.matrix.RowTrial;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.Trials;
import dsqlsim.parallel.Tasks;
import dsqlsim.report.AssessmentAdvice.RemedyOption;
import dsqlsim.report.AssessmentReport;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.AssessmentFinding;
import dsqlsim.report.AssessmentStage;
import dsqlsim.scenario.Scenario;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A flaw that is planted in a system is its only finding, and the advice removes it. Two flaws give two findings. */
@Tag("slow")
class PlantedFlawsTest {
    @Test
    @Tag("long")
    void aServerWithoutBackupsNeedsThemBeforeALogArchive() {
        SystemFile system = Assessments.system("""
                dsqlsim: 1
                topology: {architecture: self-managed, regions: [us-east-1]}
                workload: [{arrivals: 2/s, timeout: 2s, transactions: {writes: 1}}]
                settings: {backup.every: never}
                objectives: {zone: {rpo: 26h}}
                """, Assessments.FEW_RUNS);
        Trials trials = Assessments.trials();
        List<SymptomGroup> findings = Assessments.findings(trials, system);

        assertThat(findings).extracting(each -> each.cause().kind()).containsExactly("no-backup");
        assertThat(RemedyTrial.text(
                        Assessments.lightChanges(trials, system, findings).changes()))
                .startsWith("Back up");
    }

    @Test
    @Tag("long")
    void aStandbyFixesBothDowntimeAndDataLoss() {
        assertThat(findings("instance", """
                dsqlsim: 1
                topology: {architecture: self-managed, regions: [eu-west-1]}
                workload: [{arrivals: 2/s, timeout: 2s, transactions: {writes: 1}}]
                objectives: {infrastructure: {rto: 5m, rpo: 1m}}
                """))
                .satisfiesExactly(
                        loss -> assertThat(loss.mechanism()).contains("archive the log", "the data at risk falls"),
                        downtime -> assertThat(downtime.mechanism()).contains("standby", "service is back"))
                .allSatisfy(each -> assertThat(each.remedies())
                        .anyMatch(remedy -> remedy.fixes() && remedy.change().contains("standby")));
    }

    @Test
    @Tag("long")
    void twoFlawsInOneRowAreTwoFindingsWithOneFix() {
        assertThat(findings("app-outage", """
                dsqlsim: 1
                topology: {architecture: active-active-lww, regions: [eu-west-1, eu-west-2]}
                workload:
                  - {arrivals: 2/s, timeout: 2s, transactions: {writes: 1},
                     application: {standby: eu-west-2, capacity: 25%, scale-up: 8m}}
                settings: {routing.dns-ttl: 10m, application.keep-alive: 0s}
                objectives: {failures: {app-outage: {rto: 4m}}}
                """)).hasSize(2).allSatisfy(each -> {
            assertThat(each.mechanism())
                    .matches(
                            "(This cause shows once the longest wait is shorter\\. )?If you.*Without the first change.*");
            assertThat(each.remedies())
                    .filteredOn(remedy -> remedy.fixes() && !remedy.change().startsWith("Migrate"))
                    .hasSize(1);
        });
    }

    @Test
    @Tag("long")
    void aDelayOfTheServiceIsACauseWithoutARemedy() {
        assertThat(findings("app-outage", """
                dsqlsim: 1
                topology: {architecture: active-active-lww, regions: [eu-west-1, eu-west-2]}
                workload:
                  - {arrivals: 2/s, timeout: 2s, transactions: {writes: 1}, application: {standby: eu-west-2, switch: accelerator}}
                settings: {application.health-check: 10s, application.keep-alive: 0s}
                objectives: {failures: {app-outage: {rto: 35s}}}
                """)).singleElement().satisfies(each -> {
            assertThat(each.kind()).isEqualTo("traffic-switch");
            assertThat(each.mechanism()).contains("shortest plausible time");
            assertThat(each.remedies()).noneMatch(remedy -> remedy.fixes());
        });
    }

    @Test
    @Tag("long")
    void aMonitorWithThreeFlawsIsRepairedBeforeAMigration() {
        AssessmentResult result = assess(Assessments.read("""
   dsqlsim: 1
   topology: {architecture: aurora-global, regions: [eu-west-1, eu-west-2]}
   workload: [{arrivals: 2/s, timeout: 2s, transactions: {writes: 1}, application: {standby: eu-west-2}}]
   monitoring:
     - {region: eu-west-2, watches: eu-west-1, probe: control-plane, every: 2m, reaction: 1m,
        alarm: {period: 5m, breaching: 3 of 3, missing: breaching}, action: {failover: {to: eu-west-2}}}
   objectives: {region: {rto: 10m, rpo: 1m}}
   """, Assessments.FEW_RUNS), List.of("partition", "endpoint"))
                .result();

        assertThat(result.findings()).hasSize(3);
        assertThat(String.join(" ", result.advice().options().get(0).summary()))
                .contains("third region", "read from the database", "the alarm");
    }

    @Test
    @Tag("long")
    void aMonitorMovesOnceAndCostsNoReplica() {
        AssessmentResult result = assess(Assessments.read("""
                dsqlsim: 1
                topology: {architecture: aurora-global, regions: [eu-west-1, eu-west-2]}
                workload: [{arrivals: 2/s, timeout: 2s, transactions: {writes: 1}, application: {standby: eu-west-2}}]
                monitoring:
                  - {region: eu-west-1, watches: eu-west-1, probe: read, every: 1m, reaction: 1m,
                     alarm: {period: 1m, breaching: 1 of 1, missing: breaching}, action: {failover: {to: eu-west-2}}}
                objectives: {region: {rto: 10m, rpo: 1m}}
                """, Assessments.FEW_RUNS), List.of("partition"))
                .result();

        assertThat(result.recommendation().changes()).singleElement().asString().contains("third region");
        assertThat(result.recommendation().system().cost())
                .isCloseTo(result.own().cost(), within(1.0));
        assertThat(AssessmentReport.brief(result.cells().get(0))).isEqualTo("down until the repair");
    }

    @Test
    void aFixOfAnRdsSystemHasOneFigure() {
        AssessmentResult result = assess(Assessments.read("""
                dsqlsim: 1
                topology: {architecture: aurora-multi-az, regions: [us-east-1]}
                workload: [{arrivals: 2/s, zone: us-east-1c, timeout: 2s, transactions: {writes: 1}, application: {standby: none}}]
                settings: {rds.multi-az-instance: on, rds.promotion-time: 70s, backup.data-size: 1000GB}
                objectives: {zone: {rto: 5m}}
                """, Assessments.FEW_RUNS), List.of("zone"))
                .result();
        String back =
                AssessmentReport.brief(result.recommendation().cells().get(0)).replaceFirst("[:;].*|\\. .*", "");

        assertThat(AssessmentReport.markdown(result))
                .contains("on RDS Multi-AZ", "**met:** " + back.replace("back in ", ""), "$230.00 for storage")
                .containsOnlyOnce("fixes it")
                .contains("| fixes it in a first test |")
                .doesNotContain("no reader");
    }

    @Test
    @Tag("long")
    void rowsThatOneBundleFixesKeepTheirOwnCauses() {
        Scenario scenario = Assessments.read("""
                dsqlsim: 1
                topology: {architecture: active-active-lww, regions: [eu-west-1, eu-west-2]}
                workload: [{arrivals: 2/s, timeout: 2s, transactions: {writes: 1}, application: {standby: eu-west-2, switch: dns}}]
                objectives: {zone: {rto: 25s}, region: {rto: 60s}}
                """, Assessments.FEW_RUNS);
        AssessmentFiles files = assess(scenario, List.of("zone", "app-outage"));

        RecordChecks.check(scenario, files);
        // The zone also needs a shorter TTL, because users cache the address of the load balancer's lost node.
        assertThat(files.result().findings())
                .extracting(each -> each.kind() + each.failures())
                .containsExactly("traffic-switch[app-outage]", "traffic-switch[zone]", "load-balancer[zone]");
    }

    private static List<AssessmentFinding> findings(String row, String text) {
        return assess(Assessments.read(text, Assessments.FEW_RUNS), List.of(row))
                .result()
                .findings();
    }

    /** One seed in six plants two flaws. */
    @Test
    @Tag("long")
    @Searched(SearchArea.OTHER)
    void eachFlawIsOneFindingWithARemedyThatPasses() {
        long seed = 1L + Campaign.firstSeed();
        List<PlantedFlaw> flaws = new ArrayList<>(PlantedFlaw.all());
        List<List<PlantedFlaw>> pairs = new ArrayList<>();
        flaws.forEach(one -> flaws.stream()
                .skip(flaws.indexOf(one))
                .filter(one::isIndependentOf)
                .forEach(other -> pairs.add(List.of(one, other))));
        Collections.shuffle(flaws, new Random(seed));
        Collections.shuffle(pairs, new Random(seed));
        check(seed % 6 == 0 ? pairs.getFirst() : List.of(flaws.getFirst()), seed);
    }

    private static void check(List<PlantedFlaw> flaws, long seed) {
        String sound = flaws.get(0)
                .soundSystem(new SplittableRandom(31 * seed + flaws.toString().hashCode()));
        List<String> rows = flaws.stream().map(PlantedFlaw::row).toList();
        Campaign.running(flaws.toString());
        Scenario flawed = PlantedFlaw.plant(Campaign.input("sound.yaml", sound), flaws);
        Campaign.input(
                "flawed.yaml", SystemFile.of(AssessmentRequest.of(flawed)).text());
        assertThat(unmet(sound, rows)).as("the sound system").isEmpty();

        AssessmentFiles files = assess(flawed, rows);
        AnswerChecks.check(files.result());
        RecordChecks.check(flawed, files);
        List<AssessmentFinding> findings = files.result().findings();

        for (PlantedFlaw flaw : flaws) {
            assertThat(findings)
                    .extracting(AssessmentFinding::title)
                    .hasSameSizeAs(flaws)
                    .anyMatch(each -> each.contains(flaw.title()));
        }
        assertThat(findings).extracting(AssessmentFinding::mechanism).doesNotContainNull();
        assertThat(findings)
                .filteredOn(each -> each.title().contains("pool is too small"))
                .extracting(AssessmentFinding::mechanism)
                .allSatisfy(PlantedFlawsTest::statesThePoolsDemand);
        RemedyOption option = files.result().advice().options().get(0);
        assertThat(option.summary()).hasSameSizeAs(flaws);
        assertThat(option.changed().system().name()).isEqualTo(flaws.get(0).architecture());
        assertThat(option.settings()).isNotEmpty();
        assertThat(unmet(files.scenarios().get(AssessmentFiles.REMEDIED), rows))
                .as("the remedied system")
                .isEmpty();
    }

    /** By Little's law, the commits of 20 requests a second give a lower bound. The pool that works gives an upper bound. */
    private static void statesThePoolsDemand(String mechanism) {
        Matcher stated = Pattern.compile(
                        "commits take longer \\((\\S+) ms.*needs (\\d+) connections and has 1\\..* pool to (\\d+)")
                .matcher(mechanism);
        assertThat(stated.find()).as(mechanism).isTrue();
        assertThat(Double.parseDouble(stated.group(2)))
                .isGreaterThan(1)
                .isBetween(20 * Double.parseDouble(stated.group(1)) / 1000, Double.parseDouble(stated.group(3)));
    }

    private static List<String> unmet(String text, List<String> rows) {
        SystemFile system = Assessments.system(text);
        return rows.stream()
                .filter(row -> !RowTrial.plain(Assessments.trials(), system, Assessments.row(system, row))
                        .passes())
                .toList();
    }

    private static AssessmentFiles assess(Scenario scenario, List<String> rows) {
        AssessmentRequest request =
                new AssessmentRequest(scenario, scenario.seed(), List.of(), -1, -1, AssessmentStage.ADVICE, rows);
        return new Assessor(request, CellRun::simulate, Tasks.IN_TURN, new AssessmentListener() {}).run();
    }
}
