package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.internal.CellMeasurement;
import dsqlsim.report.Verdict;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Generated systems on which a long campaign found a wrong answer. */
@Tag("slow")
class FoundSystemsTest {
    @Test
    void aConnectionBreaksDuringACacheLookup() throws Exception {
        new NoSuccessWithoutPathTest().check(system(11002342));
    }

    @Test
    void aPartitionDropsTheCloseOfAForwardedSession() throws Exception {
        new ArchitecturesHealTest().check(system(12007448));
    }

    @Test
    void hungClientsSendNoReadsDuringAMiss() throws Exception {
        new ObjectiveOnlyJudgesTest().check(system(12004925));
        new HeadlineAgreesTest().check(system(12014416));
    }

    @Test
    void theOutageOfARepeatingFaultOutlastsTheFirstRun() {
        new ObjectiveOnlyJudgesRowTest().check(system(12002316));
    }

    @Test
    void aFaultFallsBetweenTwoBursts() throws Exception {
        new CommandsAgreeTest().check(system(11008822));
    }

    @Test
    void aStandardFailureMeetsABurst() throws Exception {
        new StandardRowsTest().check(system(21005281));
    }

    @Test
    void anOverloadBecomesAnOutageAfterTwoFaults() throws Exception {
        new HarmlessFaultTest().check(system(21002810));
    }

    @Test
    void conflictsFailTwoPercentOfALightLoad() {
        new ObjectiveOnlyJudgesRowTest().check(system(21002989));
    }

    @Test
    void connectionsAreDroppedWhileOneOpens() throws Exception {
        new FaultStrikesTest().check(system(22000560));
    }

    @Test
    void aHarmlessFaultStartsInThePauseOfAnOutage() throws Exception {
        new HarmlessFaultTest().check(system(22008941));
    }

    @Test
    void aRunEndsJustAfterServiceHasReturned() throws Exception {
        new LongerRunTest().check(system(23012180));
        new LongerRunTest().check(system(23014576));
        new LongerRunTest().check(system(33014658));
    }

    @Test
    void aControlRunHasOnlyAnOperation() throws Exception {
        new CommandsAgreeTest().check(system(23002342));
    }

    @Test
    void aSlowWriterCausesManyShortOutages() {
        new ObjectiveOnlyJudgesRowTest().check(system(23004758));

        // The first run is longer than this limit, but its outages add up to less.
        CellMeasurement row = ObjectiveOnlyJudgesRowTest.row(system(23004758), "rto: 1m");
        assertThat(row.rtoVerdict()).isEqualTo(Verdict.MISSED);
        assertThat(row.evidence().cause()).isEqualTo("slow");
        assertThat(row.evidence().outage()).startsWith("Outages recur until the repair.");
        assertThat(row.effect().degradation()).endsWith("stall at times");
    }

    @Test
    void theOutageOfALastingDegradationPausesByChance() {
        new ObjectiveOnlyJudgesRowTest().check(system(25000578));
        new ObjectiveOnlyJudgesRowTest().check(system(48001145));
        new ObjectiveOnlyJudgesRowTest().check(system(32004681));
        new ObjectiveOnlyJudgesRowTest().check(system(71001445));
    }

    @Test
    void anIdleStandbyRemovesAZone() {
        new ObjectiveOnlyJudgesRowTest().check(system(25004543));
    }

    @Test
    void aDemotedWriterHasCommitsWithoutClients() {
        new ObjectiveOnlyJudgesRowTest().check(system(31000424));
    }

    @Test
    void aRunEndsEarlyInASecondOutage() throws Exception {
        new ObjectiveOnlyJudgesTest().check(system(31007510));
        new ObjectiveOnlyJudgesTest().check(system(31008125));
    }

    @Test
    void theShownRunOfARowIsOpenAndAnotherIsLonger() throws Exception {
        new DocumentAgreesTest().check(system(31001022));
    }

    @Test
    void aPoolQueuesDuringAFaultWithoutEffect() throws Exception {
        new HarmlessFaultTest().check(system(32007289));
    }

    @Test
    void anOutageIsPartialOnlyInAControlRun() throws Exception {
        new HeadlineAgreesTest().check(system(32010261));
    }

    @Test
    void aPoolShrinksWhileConnectionsAreRefused() {
        new ObjectiveOnlyJudgesRowTest().check(system(33004213));
    }

    /** A known limitation: a shorter run does not have this outage, so these systems violate the property of rows. */
    @Test
    void aQueueLongAfterTheFaultHasAWarning() {
        for (long seed : new long[] {25001423, 44004155}) {
            CellMeasurement row = ObjectiveOnlyJudgesRowTest.row(system(seed), "rto: 10m");
            assertThat(row.evidence().outage()).contains("A busy pool also queues without a fault.");
        }
    }

    private static UserSystem system(long seed) {
        return new UserSystem(seed, Map.of());
    }
}
