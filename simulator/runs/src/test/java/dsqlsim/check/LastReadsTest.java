package dsqlsim.check;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LastReadsTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void knowsEveryRecentReadAfterItsRingHasTurnedAndGrown() {
        LastReads reads = new LastReads();
        for (int row = 1; row <= 100; row++) {
            reads.read(row, row * SECOND, 5);
        }
        for (int row = 101; row <= 1_000; row++) {
            reads.read(row, 100 * SECOND, 5);
        }
        for (int row = 70; row <= 1_000; row++) {
            assertThat(reads.missed(row, 6)).as("row %d", row).isTrue();
            assertThat(reads.missed(row, 5)).isFalse();
        }
        assertThat(reads.missed(80, 80 * SECOND + 1)).isFalse();
        assertThat(reads.at(1)).isZero();
    }
}
