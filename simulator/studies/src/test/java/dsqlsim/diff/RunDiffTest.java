package dsqlsim.diff;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.compare.Tiny;
import dsqlsim.render.page.RunReport;
import dsqlsim.render.text.TerminalReport;
import dsqlsim.report.Diff;
import dsqlsim.report.Diff.TransactionChanges;
import dsqlsim.report.MetricDifference;
import dsqlsim.report.ResultJson;
import dsqlsim.report.RunResult;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Scenario;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RunDiffTest {
    @Test
    @Tag("slow")
    void aTwinIsAskedTheSameAndFaresTheSameUntilTheFault() throws InterruptedException {
        RunDiff difference = twin(Tiny.scenario(), "crash", 1);
        assertThat(difference.second().run().workloadFingerprint())
                .isEqualTo(difference.first().run().workloadFingerprint());
        assertThat(difference.diff().firstEvent().at()).isEqualTo(2.0);
        TransactionChanges changes = difference.diff().transactions();
        assertThat(changes.onlyA() + changes.onlyB()).isZero();
        assertThat(changes.worst())
                .isNotEmpty()
                .allSatisfy(each ->
                        assertThat(each.offered()).as("nobody suffers before").isGreaterThan(1.0));
    }

    @Test
    @Tag("long")
    void repeatedRunsWithAFaultShowAvailabilityByTime() throws InterruptedException {
        RunResult repeated = twin(Tiny.scenario(), "crash", 2).first();
        assertThat(TerminalReport.render(RunReport.brief(repeated, List.of()), false, 100))
                .contains("\navailability-time ")
                .doesNotContain("\navailability ");
    }

    @Test
    @Tag("slow")
    void everyTransactionIsCountedOnce() throws InterruptedException {
        TransactionChanges changes = twin(Tiny.scenario(), "crash", 1).diff().transactions();
        assertThat(changes.gaveUp()
                        + changes.rescued()
                        + changes.aborted()
                        + changes.failed()
                        + changes.delayed()
                        + changes.hastened()
                        + changes.same())
                .isEqualTo(changes.matched());
    }

    /** Another fault's draws do not depend on the one that is left out. */
    @Test
    @Tag("slow")
    void otherFaultsDrawTheSame() throws InterruptedException {
        Scenario impaired = Tiny.scenario(
                "faults.crash={id: crash, at: 2s, for: 100ms, impair: {between: [[us-east-1], [us-east-2]], delay: 0ms,"
                        + " share: 50%}}");
        RunDiff difference = twin(impaired, "crash", 1);
        assertThat(difference.second().faults()).hasSize(1);
        assertThat(difference.diff().transactions().gaveUp()).isZero();
    }

    @Test
    @Tag("slow")
    void surgesAreOfferedInOneAlone() throws InterruptedException {
        TransactionChanges changes = twin(Tiny.scenario(), "storm", 1).diff().transactions();
        assertThat(changes.onlyA()).isPositive();
    }

    @Test
    @Tag("long")
    void replicationsArePaired() throws InterruptedException {
        Diff diff = twin(Tiny.scenario(), "crash", 3).diff();
        assertThat(diff.a().replications()).isEqualTo(3);
        MetricDifference latency = diff.metrics().stream()
                .filter(each -> each.name().equals("latency.commit.max"))
                .findFirst()
                .orElseThrow();
        assertThat(latency.interval().low()).isNotNull();
        assertThat(latency.difference()).isNegative();
    }

    @Test
    @Tag("long")
    void theSameTwiceAndOnAnyNumberOfThreads() throws InterruptedException {
        Scenario scenario = Tiny.scenario();
        String once = ResultJson.text(twin(scenario, "crash", 2).diff());
        RunDiff again = RunDiff.ofTwin(entry(scenario), List.of("crash"), 2, Options.STANDARD, 1, null);
        assertThat(ResultJson.text(again.diff())).isEqualTo(once);
    }

    private static RunDiff twin(Scenario scenario, String without, int repeat) throws InterruptedException {
        return RunDiff.ofTwin(entry(scenario), List.of(without), repeat, Options.STANDARD, 2, null);
    }

    private static RunDiff.SeededScenario entry(Scenario scenario) {
        return new RunDiff.SeededScenario(scenario.name(), scenario, scenario.seed());
    }
}
