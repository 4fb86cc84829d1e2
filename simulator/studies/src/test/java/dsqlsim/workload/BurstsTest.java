package dsqlsim.workload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.report.Contention.TransactionAborts;
import java.util.List;
import org.junit.jupiter.api.Test;

class BurstsTest {
    @Test
    void allButOneOfEachBurstAbortAndTheMixStaysTheSame() {
        List<TransactionAborts> types =
                Dsqlsim.yaml("""
                dsqlsim: 1
                duration: 10s
                topology: {architecture: dsql-single-region}
                tables: {cart: {key: [1..100000000]}}
                workload:
                  - arrivals: 150/s
                    retry: none
                    transactions:
                      - {name: alone, steps: &steps [{update: "cart(random(1, 100000000))"}, {work: 50ms}]}
                      - {name: bursty, burst: {size: 2.5, gap: 5ms}, steps: *steps}
                      - {name: spaced, burst: {size: 2, gap: 90ms}, steps: *steps}
                """).run().result().contention().transactions();

        assertThat(types).hasSize(3).allSatisfy(type -> {
            assertThat(type.attempts()).isBetween(430L, 570L);
            assertThat(type.abortRate()).isCloseTo(type.name().equals("bursty") ? 0.6 : 0, within(0.03));
        });
    }
}
