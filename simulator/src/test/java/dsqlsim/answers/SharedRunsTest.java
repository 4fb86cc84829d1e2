package dsqlsim.answers;

import dsqlsim.testing.FullOnly;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Five oracles check the same runs. In {@code .ci/full}, this campaign replaces the first systems of their own campaigns. */
class SharedRunsTest implements AnswerProperty {
    static final int SYSTEMS = 300;

    @Test
    @FullOnly
    void holds() throws Exception {
        checkAll(UserSystem.sequence(SYSTEMS));
    }

    @Override
    public void check(UserSystem system) throws Exception {
        LoggedRun single = LogBoundsRtoTest.checkedRun(system);
        OneFigurePerStateTest.check(single.result);
        new RecordedFacts(single, new TreeMap<>()).check();
        HeadlineAgreesTest.check(single, "one fault: ");
        TimelineRecordsTest.check(single.result);

        String added = TimelineRecordsTest.laterFaults(system)
                + UserSystem.objectives("rto: " + system.choices.any("5s", "30s", "5m"));
        LoggedRun several = new LoggedRun(system.withFault() + added);
        HeadlineAgreesTest.check(several, added);
        TimelineRecordsTest.check(several.result);

        new RecordedFacts(RecordedFactsTest.withPermanentFault(system), new TreeMap<>()).check();
    }
}
