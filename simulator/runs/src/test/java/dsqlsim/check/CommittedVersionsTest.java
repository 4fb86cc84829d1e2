package dsqlsim.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

class CommittedVersionsTest {
    private record Expected(int version, long timestamp, long start, long toldAt, long toldTo) {}

    @Property(tries = 100)
    void keepsWhatIsKnownOfEachVersion(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        CommittedVersions versions = new CommittedVersions();
        List<Expected> all = new ArrayList<>();
        for (int i = 0; i < 3000; i++) {
            if (!all.isEmpty() && random.nextInt(3) == 0) {
                versions.giveBack(all.remove(random.nextInt(all.size())).version);
            } else {
                all.add(add(versions, random, i));
            }
        }
        assertThat(versions.size()).isEqualTo(all.size());
        for (Expected each : all) {
            assertThat(new Expected(
                            each.version,
                            versions.timestamp(each.version),
                            versions.start(each.version),
                            versions.toldAt(each.version),
                            versions.toldTo(each.version)))
                    .isEqualTo(each);
            assertThat(versions.older(each.version)).isEqualTo(-1);
            assertThat(versions.newer(each.version)).isEqualTo(each.version);
        }
    }

    private static Expected add(CommittedVersions versions, SplittableRandom random, int writer) {
        long timestamp = random.nextLong(1L << 50);
        int version = versions.take(timestamp, writer);
        versions.older(version, -1);
        versions.newer(version, version);
        long start = CommittedVersions.UNKNOWN;
        if (random.nextBoolean()) {
            start = near(timestamp, random);
            versions.start(version, start);
        }
        if (random.nextBoolean()) {
            return new Expected(version, timestamp, start, CommittedVersions.UNKNOWN, writer);
        }
        long toldTo = random.nextBoolean() ? writer : 1L << 40;
        long toldAt = near(timestamp, random);
        versions.told(version, toldAt, toldTo);
        return new Expected(version, timestamp, start, toldAt, toldTo);
    }

    private static long near(long timestamp, SplittableRandom random) {
        return random.nextBoolean() ? random.nextLong(1L << 50) : timestamp + random.nextInt();
    }
}
