package dsqlsim.workload;

import dsqlsim.random.Randomness;
import dsqlsim.vocabulary.Doubt;
import dsqlsim.vocabulary.MetricKind;
import dsqlsim.vocabulary.WarningKind;
import dsqlsim.workload.Clients.NameResolver;
import java.util.ArrayList;
import java.util.List;

/**
 * Clients that use weighted DNS records. Each slot of the pool stands for a process with its own cached answer, so the load divides by
 * the weights over time. The workload as a whole counts as rerouted when its first endpoint leaves or rejoins the records.
 */
final class WeightedName implements Router {
    /** The cached answer of one slot. */
    private static final class SlotAnswer {
        int endpoint;
        long untilNanos;
    }

    /** With fewer caches, one lucky or unlucky answer changes a result much. */
    private static final int FEW_CACHES = 5;

    private final NameResolver name;
    private final long ttlNanos;
    private final long key;
    private final Router preferred;
    private final List<SlotAnswer> answers = new ArrayList<>();

    WeightedName(NameResolver name, long ttlNanos, long key) {
        this.name = name;
        this.ttlNanos = ttlNanos;
        this.key = key;
        this.preferred = new CachedName(name, ttlNanos, key, endpoint -> {});
    }

    /** The endpoint for the connection in one slot of the pool. */
    int endpointOf(int slot, long now) {
        while (answers.size() <= slot) {
            answers.add(new SlotAnswer());
        }
        SlotAnswer answer = answers.get(slot);
        if (now >= answer.untilNanos) {
            long bits = Randomness.key(Randomness.key(key, slot), now);
            boolean first = answer.untilNanos == 0;
            answer.endpoint = name.weightedAnswer(Randomness.uniform(bits));
            // The first answer has a random age, so that the answers of the slots do not expire together.
            answer.untilNanos =
                    now + (first ? 1 + (long) (Randomness.uniform(Randomness.key(bits, 1)) * ttlNanos) : ttlNanos);
        }
        return answer.endpoint;
    }

    /** Returns doubts if the pool has used so few slots that the seed decides how the load divides. A cached answer can last for its TTL. */
    List<Doubt> doubts(String workload) {
        if (answers.isEmpty() || answers.size() >= FEW_CACHES) {
            return List.of();
        }
        String reason = workload + ": the result rests on " + answers.size() + " DNS cache"
                + (answers.size() == 1 ? "" : "s") + ", one for each connection in use, so it varies much by seed";
        Doubt doubt = Doubt.of(WarningKind.RANDOM_CHOICE, reason, "add --repeat 20");
        return List.of(
                doubt.about(MetricKind.AVAILABILITY, MetricKind.LATENCY),
                doubt.about(MetricKind.DOWNTIME).within(ttlNanos / 1e9));
    }

    @Override
    public int home() {
        return preferred.home();
    }

    @Override
    public int endpoint(long now) {
        return preferred.endpoint(now);
    }

    @Override
    public void served(int endpoint, boolean trial) {}

    @Override
    public void failed(int endpoint, long now) {}

    @Override
    public boolean triesHome(long now) {
        return false;
    }
}
