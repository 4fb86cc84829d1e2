package dsqlsim.dsql.journal;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.dsql.Rows;
import dsqlsim.dsql.cluster.Layout;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.junit.jupiter.api.Test;

class EntryQueueTest {
    private final Layout layout = Rows.layout(Map.of());

    private Entry drawn(SplittableRandom random) {
        return layout.entries.create(
                random.nextInt(64),
                random.nextInt(1000),
                random.nextLong(),
                random.nextLong(),
                random.nextLong(),
                random.ints(random.nextInt(4), 0, 999).toArray(),
                random.ints(random.nextInt(2), 0, 999).toArray(),
                random.ints(random.nextInt(3), 0, 999).toArray(),
                random.nextLong());
    }

    @Test
    void anOldEntryIsNoObjectAndComesBackAsItWas() {
        SplittableRandom random = new SplittableRandom(1);
        EntryQueue queue = new EntryQueue();
        List<Entry> all = new ArrayList<>();
        for (int i = 0; i < 2000; i++) {
            all.add(drawn(random));
            queue.add(all.get(i));
        }
        for (int i = 0; i < 300; i++) {
            Entry again = queue.at(i + 1);
            assertThat(again)
                    .isNotSameAs(all.get(i))
                    .usingRecursiveComparison()
                    .ignoringFields("page", "alone", "unpackedWith")
                    .isEqualTo(all.get(i));
            assertThat(again.is(all.get(i))).isTrue();
            assertThat(queue.at(i + 1)).as("for the next who asks").isSameAs(again);
            assertThat(again.is(all.get(i + EntryPage.SIZE))).isFalse();
        }
    }

    @Property(tries = 60)
    @Tag("slow")
    void copiesGoTheirOwnWays(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<EntryQueue> queues = new ArrayList<>(List.of(new EntryQueue()));
        List<List<Long>> expected = new ArrayList<>(List.of(new ArrayList<>()));
        for (int step = 0; step < 60; step++) {
            int which = random.nextInt(queues.size());
            if (step % 15 == 14) {
                queues.add(queues.get(which).copy());
                expected.add(new ArrayList<>(expected.get(which)));
            } else {
                change(queues.get(which), expected.get(which), random);
            }
        }
        assertThat(queues.stream().map(EntryQueueTest::timestamps).toList()).isEqualTo(expected);
    }

    private static List<Long> timestamps(EntryQueue queue) {
        return LongStream.rangeClosed(queue.first(), queue.last())
                .map(queue::timestamp)
                .boxed()
                .toList();
    }

    /** Often just to the end of a part. */
    private void change(EntryQueue queue, List<Long> expected, SplittableRandom random) {
        int many = random.nextBoolean() ? 255 - (int) queue.last() % 256 + random.nextInt(2) : random.nextInt(700);
        int some = Math.min(many, expected.size());
        switch (random.nextInt(4)) {
            case 0 -> {
                for (int i = 0; i < some; i++) {
                    assertThat(queue.dropFirst()).isEqualTo(expected.remove(0));
                }
            }
            case 1 -> {
                queue.cutAfter(queue.last() - some);
                expected.subList(expected.size() - some, expected.size()).clear();
            }
            default -> {
                for (int i = 0; i < many; i++) {
                    Entry entry = drawn(random);
                    queue.add(entry);
                    expected.add(entry.timestamp);
                }
            }
        }
    }
}
