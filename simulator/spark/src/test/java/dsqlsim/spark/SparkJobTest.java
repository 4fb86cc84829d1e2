package dsqlsim.spark;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class SparkJobTest {
    @Test
    void aJobWithoutADistributedCommandIsRefusedBeforeItNeedsACluster() {
        for (String[] arguments : new String[][] {{}, {"lab"}}) {
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> SparkJob.main(arguments))
                    .withMessageContaining("[sweep, run, risk, explore, assess]");
        }
    }
}
