package dsqlsim.dsql.controlplane;

import dsqlsim.collect.LongMap;
import dsqlsim.dsql.cluster.DsqlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The results of some probes. They must not change while this is in use, because the bad ones and the paths are found only once. */
public final class Observations {
    private final List<ProbeResult> all;
    private @Nullable Observations bad;
    private @Nullable List<Path> paths;

    Observations(List<ProbeResult> all) {
        this.all = all;
    }

    List<ProbeResult> all() {
        return all;
    }

    /** The ways in which a probe can fail. */
    enum ProbeFailure {
        SILENT("probes get no answer in time"),
        LATE("probes are late"),
        LOSS("packets are lost"),
        SLOW("work is slow"),
        CLOCK("clocks disagree or have no error bound");

        final String text;

        ProbeFailure(String text) {
            this.text = text;
        }

        boolean isOfNetwork() {
            return this != SLOW && this != CLOCK;
        }

        /** Returns true if the node works and has answered, although late. */
        boolean stillServes() {
            return this == LATE || this == LOSS;
        }
    }

    /** Two nodes between which a probe measures a round trip. A direct path starts at the control plane, and so tests one node. */
    public record Path(DsqlNode near, DsqlNode far) {
        boolean isDirect() {
            return near instanceof ControlPlane;
        }

        boolean touches(ClusterPart part) {
            return part.contains(far) || (!isDirect() && part.contains(near));
        }
    }

    /**
     * The result of one probe. The symptom of a good probe is null.
     *
     * @param failedRounds the consecutive rounds, up to this probe's, in which the node did not serve. Only direct probes within the
     *     control plane's region count them.
     */
    record ProbeResult(Path path, long sentAt, @Nullable ProbeFailure symptom, boolean busy, int failedRounds) {
        /** Returns an entry that only names a path to probe. */
        static ProbeResult request(Path path, long at) {
            return new ProbeResult(path, at, null, false, 0);
        }
    }

    Observations where(Predicate<Path> which) {
        return select(each -> which.test(each.path()));
    }

    Observations on(ClusterPart part) {
        return select(each -> each.path().touches(part));
    }

    Observations bad() {
        if (bad == null) {
            bad = select(each -> each.symptom() != null);
        }
        return bad;
    }

    private Observations select(Predicate<ProbeResult> which) {
        List<ProbeResult> selected = new ArrayList<>(all.size());
        for (ProbeResult each : all) {
            if (which.test(each)) {
                selected.add(each);
            }
        }
        return new Observations(selected);
    }

    int size() {
        return all.size();
    }

    double badShare() {
        return all.isEmpty() ? 0 : (double) bad().size() / all.size();
    }

    /** Returns the direct paths to the nodes that did not serve in at least so many consecutive rounds. */
    List<Path> failedFor(int rounds) {
        return bad().select(each -> each.failedRounds() >= rounds).paths();
    }

    /** Returns each path once, in the order of its first sample. */
    List<Path> paths() {
        if (paths != null) {
            return paths;
        }
        paths = new ArrayList<>();
        LongMap seen = new LongMap();
        for (ProbeResult each : all) {
            long ends =
                    ((long) each.path().near().id << Integer.SIZE) | each.path().far().id;
            if (!seen.contains(ends)) {
                seen.put(ends, 1);
                paths.add(each.path());
            }
        }
        return paths;
    }

    /** Returns the most frequent symptom. */
    ProbeFailure symptom() {
        int[] counts = new int[ProbeFailure.values().length];
        bad().all.forEach(each -> counts[each.symptom().ordinal()]++);
        ProbeFailure most = ProbeFailure.SILENT;
        for (ProbeFailure symptom : ProbeFailure.values()) {
            if (counts[symptom.ordinal()] > counts[most.ordinal()]) {
                most = symptom;
            }
        }
        return most;
    }
}
