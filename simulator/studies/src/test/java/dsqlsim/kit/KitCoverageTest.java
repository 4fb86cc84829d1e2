package dsqlsim.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Random;
import net.jqwik.api.Example;
import net.jqwik.api.Shrinkable;
import net.jqwik.api.Tag;

/** The kit does not let a test pass without checking anything. */
class KitCoverageTest {
    private static final Dsqlsim BARE = Dsqlsim.yaml("""
            dsqlsim: 1
            duration: 3s
            warmup: 200ms
            workload: [{name: orders, arrivals: 5/s, transactions: {reads: 1, writes: 1}}]
            faults: []
            """);

    @Example
    void meetsExpectationsFailsIfThereAreNone() {
        assertThatThrownBy(() -> BARE.run().meetsExpectations())
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("no expectations or objectives");
    }

    @Example
    @Tag("long")
    void generatedFaultsIncludeTheLossOfARegion() {
        String loss = AnyScenario.fault().generator(1_000).stream(new Random(1))
                .map(Shrinkable::value)
                .limit(2_000)
                .filter(each -> each.contains("region-outage"))
                .findFirst()
                .orElseThrow();
        assertThat(BARE.with(loss).run().hasNoViolation().result().run().reproduce())
                .contains("region-outage");
    }
}
