package dsqlsim.world;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.kernel.Event.Deferred;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

@SuppressWarnings("deprecation")
class JoinTest {
    private static final long MS = Stand.MS;

    private final Stand stand = Stand.withDelay(1);
    private final Join join = new Join(stand.world);

    @Test
    void allButOneRunAheadAndThatOneComesWithTheLast() {
        stand.world.noFaultBefore(100 * MS);
        assertThat(heardAtOnce(7, 3, 5)).containsExactly(7, 3);
        assertThat(stand.b.at).containsExactly(7L, 3L, 7L);
    }

    @Test
    void noneRunsAheadUnlessFaultsAreForeseen() {
        assertThat(heardAtOnce(7, 3, 5)).isEmpty();
        assertThat(stand.b.at).containsExactly(3L, 5L, 7L);
    }

    @Test
    void noneRunsIntoAFault() {
        stand.world.noFaultBefore(7 * MS);
        assertThat(heardAtOnce(3, 7, 5, 6)).containsExactly(3);
    }

    @Test
    void noneRunsIntoTheTimeout() {
        stand.world.noFaultBefore(100 * MS);
        assertThat(heardAtOnce(9, 10, 11)).containsExactly(9);
    }

    @Test
    void aFaultThatWasNotForeseenEndsTheRun() {
        stand.world.noFaultBefore(100 * MS);
        stand.simulation.at(2 * MS, new Deferred(0, () -> stand.world.crash(stand.a)));
        assertThatThrownBy(() -> heardAtOnce(3, 5)).hasMessageContaining("had run ahead");
    }

    /** Sends answers that arrive after so many milliseconds, with a timeout of 10. */
    private List<Integer> heardAtOnce(int... arrivals) {
        List<Integer> heard = new ArrayList<>();
        stand.simulation.at(0, new Deferred(0, () -> {
            join.expect(arrivals.length, 10 * MS);
            for (int each : arrivals) {
                Stand.Note answer = new Stand.Note(each, false, false);
                answer.stamp(new Link(stand.world, stand.a, stand.b), stand.b, 0);
                join.schedule(answer, each * MS);
            }
            heard.addAll(stand.b.heard);
        }));
        stand.runTo(50);
        return heard;
    }
}
