package dsqlsim.study;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sampled range stays continuous however its ends are spelled. */
class ValueRangeSpellingTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1,000   | 3,000   | 2000
            1M      | 3M      | 2000000
            500 tps | 1.5k/s  | 1000/s
            0.1     | 30 %    | 20%
            1 sec   | PT3S    | 2s
            x2      | 4x      | x3
            1 kB    | 3000B   | 2000B
            1MiB    | 3MiB    | 2MiB
            """)
    void theMiddleIsBetweenTheEnds(String low, String high, String middle) {
        assertThat(new ValueRange(List.of(low, high)).at(0.5)).isEqualTo(middle);
    }
}
