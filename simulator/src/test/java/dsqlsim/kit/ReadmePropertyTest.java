package dsqlsim.kit;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/** The property that README.md shows. {@code DocumentationTest} checks that both have the same text. */
@Tag("slow")
class ReadmePropertyTest {
    @Property(tries = 5)
    void aLeaderCrashLosesNothing(@ForAll @IntRange(min = 10, max = 500) int millis) {
        Dsqlsim.scenario("adjudicator-leader-crash")
                .set("workload.0.arrivals", "50/s")
                .with("{at: 2s, for: " + millis + "ms, crash: {role: adjudicator-leader}}")
                .run()
                .hasNoViolation();
    }
}
