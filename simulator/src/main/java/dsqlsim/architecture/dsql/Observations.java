package dsqlsim.architecture.dsql;

import dsqlsim.kernel.LongMap;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The results of some probes. */
record Observations(List<ProbeResult> all) {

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
    }

    /** Two nodes between which a probe measures a round trip. A direct path starts at the control plane, and so tests one node. */
    record Path(DsqlNode near, DsqlNode far) {
        boolean isDirect() {
            return near instanceof ControlPlane;
        }

        boolean touches(ClusterPart part) {
            return part.contains(far) || (!isDirect() && part.contains(near));
        }
    }

    /** The result of one probe. The symptom of a good probe is null. */
    record ProbeResult(Path path, long sentAt, @Nullable ProbeFailure symptom, boolean busy) {}

    Observations where(Predicate<Path> which) {
        return select(each -> which.test(each.path()));
    }

    Observations on(ClusterPart part) {
        return select(each -> each.path().touches(part));
    }

    Observations bad() {
        return select(each -> each.symptom() != null);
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
        return all.isEmpty() ? 0 : (double) (all.size() - count(null)) / all.size();
    }

    /** Counts the probes with a symptom, or for null the good ones. */
    private int count(@Nullable ProbeFailure symptom) {
        int count = 0;
        for (ProbeResult each : all) {
            count += each.symptom() == symptom ? 1 : 0;
        }
        return count;
    }

    /** Returns each path once, in the order of its first sample. */
    List<Path> paths() {
        List<Path> paths = new ArrayList<>();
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
        ProbeFailure most = ProbeFailure.SILENT;
        int highest = 0;
        for (ProbeFailure symptom : ProbeFailure.values()) {
            int count = count(symptom);
            if (count > highest) {
                most = symptom;
                highest = count;
            }
        }
        return most;
    }
}
