package dsqlsim.world;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class DeparturesTest {
    @Test
    void aMessageWaitsExactlyForThoseThatDepartNoLater() {
        Random random = new Random(1);
        for (int horizon = 1; horizon < 50; horizon++) {
            Sequence sequence = new Sequence();
            TreeMap<Long, Long> latestArrivalByDeparture = new TreeMap<>();
            for (long now = 0; now < 100; now += random.nextInt(3)) {
                long departs = now + random.nextInt(horizon);
                long arrives = departs + random.nextInt(10);
                latestArrivalByDeparture.merge(departs, arrives, Math::max);
                assertThat(sequence.arrival(now, departs, arrives))
                        .isEqualTo(Collections.max(
                                latestArrivalByDeparture.headMap(departs, true).values()));
            }
        }
    }

    @Test
    void aBacklogBehindOneMessageIsNotStored() {
        Departures departures = new Departures();
        departures.add(0, 1_000);
        for (long departs = 0; departs < 100; departs++) {
            assertThat(departures.add(departs, departs + 5)).isEqualTo(1_000);
        }
        assertThat(departures.removeFirst()).isEqualTo(1_000);
        assertThat(departures.isEmpty()).isTrue();
    }
}
