package released;

import dsqlsim.kit.AnyScenario;
import dsqlsim.kit.Dsqlsim;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

/** The screened tries of 0.8.0. Only the package, the tag and the path differ from the released file. */
@Tag("slow")
class FrozenScreenTest {
    @Provide
    Arbitrary<Dsqlsim> zones() {
        return AnyScenario.failuresOf(
                Dsqlsim.scenario("src/test/resources/dsqlsim/released/screen.yaml")
                        .estimated(),
                "zone");
    }

    @Property(tries = 2, seed = "7")
    void screenedTriesPass(@ForAll("zones") Dsqlsim failure) {
        failure.run().hasNoViolation().meetsObjectives();
    }

    @Property(tries = 1, seed = "7")
    void theResultOfAScreenedTryIsExact(@ForAll("zones") Dsqlsim failure) {
        if (failure.run().meetsObjectives().result().run().estimate() != null) {
            throw new AssertionError("expected an exact run");
        }
    }
}
