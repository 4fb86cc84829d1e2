package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.architecture.Architecture;
import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.FailureRow;
import dsqlsim.cli.CommandAnswer;
import dsqlsim.refit.FileFault;
import dsqlsim.report.PassStatus;
import dsqlsim.report.RunResult;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.testing.OneSeed;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.yaml.Document;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * {@code compare} and {@code assess} judge a failure as {@code run} does, if the runs are far from the objective. The objectives are
 * shorter than the time of the operator whom only those commands add. The exception is {@link UserSystem#quickRestore}, which the runs get too.
 * With longer objectives, the studies agree with each other, also on another architecture.
 */
@Tag("slow")
class CommandsAgreeTest implements AnswerProperty {
    private static final String FEW_RUNS = "measure.pass-share=75%";
    private static final String DEFAULT_RUNS = "measure.pass-share=95%";
    private static final int SEEDS = 4;

    @Test
    @Tag("long")
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(2));
    }

    @Test
    @Tag("long")
    @Searched(SearchArea.ANSWERS)
    void holdsWithAnOperatorAndAfterAPort() throws Exception {
        AnswerProperty property = CommandsAgreeTest::checkStudies;
        property.checkAll(UserSystem.sequence(1));
    }

    @Test
    void aMistakeThatAQuickOperatorRepairs() throws Exception {
        assertThat(StoredSystem.read("quick-operator").system().quickRestore()).isNotEmpty();
        checkStored("quick-operator");
    }

    @Test
    @Tag("long")
    void aPromotionThatInterruptsReads() throws Exception {
        checkStored("promotion-interrupts-reads");
    }

    @Test
    void aRowNamesTheOnlyRegionOrSaysWhyItCannot() throws Exception {
        String text = """
                dsqlsim: 1
                duration: 15s
                topology: {architecture: dsql-single-region, regions: [eu-west-1]}
                workload: [{arrivals: 5/s, transactions: {writes: 1}}]
                faults: [{at: 2s, zone-outage: eu-west-1a}]
                """;
        String witness = text.replace(
                        "single-region, regions: [", "multi-region, witness: eu-west-3, regions: [eu-west-2, ")
                .replace("zone-outage: eu-west-1a", "region-outage: eu-west-3");

        assertThat(CommandAnswer.of(text, "run", "--as=aurora-multi-az:EU-west-1")
                        .text())
                .contains("on aurora-multi-az (simulated)");
        assertThatThrownBy(() -> CommandAnswer.of(text, "run", "--as=aurora-multi-az:eu-west-2"))
                .hasMessageContaining("cannot move to 'eu-west-2' (its regions: eu-west-1)");
        assertThatThrownBy(() -> CommandAnswer.of(witness, "run", "--as=dsql-multi-region:eu-west-1"))
                .hasMessageContaining("they name no region that can move");
    }

    @Override
    public void check(UserSystem system) throws Exception {
        int limit = Integer.parseInt(system.choices.any("3", "10", "45"));
        try {
            check(system, limit, FEW_RUNS);
        } catch (AssertionError disagreement) {
            // One lucky run can pass the low share, so only the default confirms a disagreement.
            check(system, limit, DEFAULT_RUNS);
        }
    }

    private static void check(UserSystem system, int limit, String share) throws Exception {
        String objectives = UserSystem.objectives("rto: " + limit + "s");
        String text = system.withFault() + objectives;
        CommandAnswer comparison = CommandAnswer.of(
                text, "compare", "--as-written", "--architectures", system.architecture, "--set", share);
        if (comparison.text().contains("violated the safety check")) {
            return; // A faulty clock can do that, and the logged runs have no checks.
        }
        if (comparison.badge() == PassStatus.FAIL && operatorCausesTheMiss(system, text)) {
            return;
        }
        requireAgreement("compare", comparison.badge(), text, limit);
        String answered = system.withFault() + system.quickRestore() + objectives;
        requireAgreement("assess", Assessments.statusOfRow(text, "first", share), answered, limit);
    }

    /** The studies add an operator, and a promotion can interrupt reads that the fault spared. {@code run --as} adds that operator too. */
    private static boolean operatorCausesTheMiss(UserSystem system, String text) throws Exception {
        String longer = "duration=6m";
        return PassStatus.of(new LoggedRun(text, longer).result) == PassStatus.PASS
                && CommandAnswer.of(OneSeed.scenario(text), "run", "--as=" + system.architecture, "--set=" + longer)
                                .badge()
                        == PassStatus.FAIL;
    }

    /** A command's status for an RTO in seconds, and an override of the required share. */
    private interface StudyStatus {
        PassStatus of(int limit, String share) throws Exception;
    }

    private static void checkStudies(UserSystem system) throws Exception {
        FeatureChoices choices = new FeatureChoices(system.seed + 1, Map.of());
        YamlMap file = Document.editable(system.withFault());
        file.map("settings").put("operator.decision-time", choices.any("20s", "40s"));
        FileFault first = FileFault.of(Assessments.read(file.toString())).get(0);
        if (first.isMistake() && first.responses().isEmpty()) {
            // Only assess adds the restore after a mistake.
            file.list("faults").add(Map.of("at", (UserSystem.FAULT_AT + 1) + "s", "restore", Map.of()));
        }
        String text = file.toString();
        Scenario scenario = Assessments.read(text);
        int limit = Integer.parseInt(choices.any("150", "300"));
        for (Architecture each : List.of(scenario.topology().design(), PortedColumnTest.other(scenario, choices))) {
            String name = each.name();
            List<String> rows = Assessments.system(text).on(each).orElseThrow().failures().stream()
                    .map(FailureRow::name)
                    .toList();
            if (rows.contains("first")) {
                requireAgreement(
                        "compare and assess on " + name,
                        limit,
                        (rto, share) -> CommandAnswer.of(
                                        text + rto(rto),
                                        "compare",
                                        "--as-written",
                                        "--architectures",
                                        name,
                                        "--set",
                                        share)
                                .badge(),
                        (rto, share) -> assessed(text + rto(rto), each, "first", share));
            }
            if (system.twoRegions && scenario.workloads().stream().allMatch(load -> load.application() != null)) {
                requireAgreement(
                        "decide and assess on " + name,
                        limit,
                        (rto, share) -> CommandAnswer.of(
                                        text, "decide", "--rto", rto + "s", "--architectures", name, "--set", share)
                                .badge(),
                        (rto, share) -> assessed(text + rto(rto), each, "region", share));
            }
        }
    }

    private static String rto(int seconds) {
        return UserSystem.objectives("rto: " + seconds + "s");
    }

    private static PassStatus assessed(String text, Architecture architecture, String row, String share) {
        String ported =
                Assessments.system(text, share).on(architecture).orElseThrow().text();
        return Assessments.statusOfRow(ported, row, share);
    }

    /** Fails if one command passes two thirds of a limit, and the other misses one and a half times that limit. */
    private static void requireAgreement(String subject, int limit, StudyStatus one, StudyStatus other)
            throws Exception {
        List<PassStatus> statuses = List.of(one.of(limit, FEW_RUNS), other.of(limit, FEW_RUNS));
        if (statuses.containsAll(List.of(PassStatus.PASS, PassStatus.FAIL))) {
            boolean firstPasses = statuses.get(0) == PassStatus.PASS;
            boolean far = (firstPasses ? one : other).of(limit * 2 / 3, DEFAULT_RUNS) == PassStatus.PASS
                    && (firstPasses ? other : one).of(limit * 3 / 2, DEFAULT_RUNS) == PassStatus.FAIL;
            assertThat(far)
                    .as("%s: %s, far from an RTO of %d s", subject, statuses, limit)
                    .isFalse();
        }
    }

    /** Fails if every run clearly contradicts a status. */
    private static void requireAgreement(String subject, PassStatus status, String text, int limit)
            throws InvalidScenario {
        List<Double> downtimes = new ArrayList<>();
        for (int seed = 1; seed <= (status == PassStatus.FAIL ? 3 * SEEDS : SEEDS); seed++) {
            RunResult run =
                    new LoggedRun(text, "seed=" + seed, "duration=" + (status == PassStatus.FAIL ? "6m" : "2m")).result;
            double rto = run.faults().stream()
                    .mapToDouble(each -> LoggedRun.rto(each.rto()))
                    .max()
                    .orElse(0);
            boolean contradicts = status == PassStatus.FAIL
                    ? PassStatus.of(run) == PassStatus.PASS && rto < 0.5 * limit
                    : PassStatus.of(run) == PassStatus.FAIL && rto > 1.5 * limit;
            if (!contradicts) {
                return;
            }
            downtimes.add(rto);
        }
        throw new AssertionError(
                subject + ": " + status + " for an RTO of " + limit + " s, but run gives " + downtimes);
    }
}
