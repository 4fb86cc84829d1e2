package dsqlsim.run.conclude;

import dsqlsim.scenario.Scenario;
import dsqlsim.vocabulary.Doubt;
import java.util.List;
import java.util.stream.Stream;

/** The doubts about the model that a scenario shows before any run. */
public final class KnownDoubts {
    private KnownDoubts() {}

    public static List<Doubt> of(Scenario scenario) {
        return Stream.concat(ImportDoubts.possible(scenario).stream(), ConnectionWarnings.pause(scenario).stream())
                .toList();
    }
}
