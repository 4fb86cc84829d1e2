package dsqlsim.answers;

import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Five oracles check the same runs. */
class SharedRunsTest implements AnswerProperty {
    @Test
    @Tag("long")
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(2));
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
