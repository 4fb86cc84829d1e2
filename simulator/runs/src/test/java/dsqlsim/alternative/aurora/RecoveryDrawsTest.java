package dsqlsim.alternative.aurora;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.vocabulary.EventTypes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecoveryDrawsTest {
    private static double promotedAt(long seed, int decisionSeconds) {
        return Ran.of(seed, """
                duration: 6m
                topology: {architecture: aurora-global, regions: [us-east-1, us-west-2]}
                workload: [{name: web, region: us-east-1, arrivals: 1/s, transactions: {writes: 1}, timeout: 2s}]
                faults:
                  - {at: 20s, region-outage: us-east-1}
                  - {at: 20s, failover: {to: us-west-2, decision-time: %ds}}
                """.formatted(decisionSeconds)).at(EventTypes.WRITER_PROMOTED);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    @Tag("slow")
    void aSlowerOperatorDelaysTheFailoverByTheSameTime(long seed) {
        assertThat(promotedAt(seed, 30) - promotedAt(seed, 15)).isCloseTo(15, within(0.5));
    }
}
