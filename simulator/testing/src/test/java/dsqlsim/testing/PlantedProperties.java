package dsqlsim.testing;

import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Properties with known results, for {@link SearchRunTest}. No check runs this class, because its name does not end in "Test". */
class PlantedProperties {
    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() {
        System.out.print("output without a line break");
        Campaign.input("scenario.yaml", "passing");
        Rate.atMost(0.5, "planted misses", 1, 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"first", "failing", "last"})
    @Searched(SearchArea.SAFETY)
    void fails(String text) {
        if (Campaign.input("scenario.yaml", text + " " + Campaign.firstSeed()).startsWith("failing")) {
            throw new AssertionError("planted\nfailure");
        }
    }

    @Test
    @Searched(SearchArea.OTHER)
    void crashes() {
        Campaign.input("scenario.yaml", "crashing");
        Runtime.getRuntime().halt(1);
    }

    @Test
    @Searched(SearchArea.OTHER)
    void hangs() {
        new Semaphore(0).acquireUninterruptibly();
    }

    @Test
    void isFixed() {}
}
