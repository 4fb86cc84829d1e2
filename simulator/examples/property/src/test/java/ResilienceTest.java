import dsqlsim.kit.AnyScenario;
import dsqlsim.kit.Dsqlsim;
import net.jqwik.api.*;
import net.jqwik.api.constraints.IntRange;

class ResilienceTest {
    @Provide
    Arbitrary<Dsqlsim> failures() {
        return AnyScenario.failuresExcept(Dsqlsim.scenario("mine.yaml").estimated(), "slow-link", "lossy-link");
    }

    @Property(tries = 50, seed = "1", shrinking = ShrinkingMode.FULL)
    void meetsItsObjectives(@ForAll("failures") Dsqlsim failure) {
        failure.run().hasNoViolation().meetsObjectives();
    }

    @Property(tries = 10, seed = "1", shrinking = ShrinkingMode.FULL)
    void abortsStayRare(@ForAll @IntRange(min = 5, max = 50) int rate) {
        Dsqlsim.scenario("mine.yaml")
                .set("workload.0.arrivals", rate + "/s")
                .set("repeat", "1")
                .run()
                .meets("abort-rate < 5%");
    }
}
