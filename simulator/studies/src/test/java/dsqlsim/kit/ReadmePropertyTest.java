package dsqlsim.kit;

import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.Tag;
import net.jqwik.api.constraints.IntRange;

/** The properties of README.md and java-api.md. {@code DocumentationTest} checks that they have the same text. */
@Tag("long")
class ReadmePropertyTest {
    private static final String MINE = "src/test/resources/dsqlsim/kit/mine.yaml";

    @Provide
    Arbitrary<Dsqlsim> failures() {
        return AnyScenario.failuresOf(Dsqlsim.scenario(MINE).estimated());
    }

    @Property(tries = 50, seed = "1")
    void meetsItsObjectives(@ForAll("failures") Dsqlsim failure) {
        failure.run().hasNoViolation().meetsObjectives();
    }

    @Property(tries = 10, shrinking = ShrinkingMode.FULL)
    void abortsStayRare(@ForAll @IntRange(min = 5, max = 50) int rate) {
        Dsqlsim.scenario(MINE)
                .set("workload.0.arrivals", rate + "/s")
                .set("repeat", "1")
                .run()
                .meets("abort-rate < 5%");
    }
}
