package org.teavm.classlib.java.util.stream.impl;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.teavm.classlib.java.util.stream.TStream;

/** The browser's {@code distinct()} gives the same elements in the same order as the JDK's. */
class DistinctStreamTest {
    @Test
    void agreesWithTheJdk() {
        Random random = new Random(1);
        for (int i = 0; i < 200; i++) {
            Integer[] first = numbers(random);
            Integer[] second = numbers(random);
            List<Integer> expected = Stream.concat(Stream.of(first), Stream.of(second))
                    .distinct()
                    .toList();

            assertThat(distinct(TStream.concat(TStream.of(first), TStream.of(second))))
                    .isEqualTo(expected);
            assertThat(distinct(TStream.of(first, second).flatMap(each -> TStream.of(each))))
                    .isEqualTo(expected);
        }
    }

    private static Integer[] numbers(Random random) {
        return random.ints(random.nextInt(6), 0, 5).boxed().toArray(Integer[]::new);
    }

    private static List<Object> distinct(TStream<Integer> stream) {
        return List.of(stream.distinct().toArray());
    }
}
