package dsqlsim.kit;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.testing.Campaign;
import dsqlsim.testing.OneSeed;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;

/** The laws that hold of every scenario. */
@Tag("long")
class AnyScenarioTest {
    @Provide
    Arbitrary<Dsqlsim> scenarios() {
        return AnyScenario.ofDsql();
    }

    @Property(tries = 10)
    void nothingThatMustHoldBreaks(@ForAll("scenarios") Dsqlsim scenario) {
        recorded(scenario).run().hasNoViolation();
    }

    @Property(tries = 5)
    void theSameScenarioRunsTheSameTwice(@ForAll("scenarios") Dsqlsim scenario) {
        Dsqlsim once = recorded(scenario);
        assertThat(once.run().result()).isEqualTo(once.run().result());
    }

    private static Dsqlsim recorded(Dsqlsim scenario) {
        return Dsqlsim.yaml(Campaign.input("scenario.yaml", OneSeed.scenario(scenario.toString())));
    }
}
