package dsqlsim.diagnosis;

import dsqlsim.report.RunResult.SystemEvent;
import dsqlsim.vocabulary.EventTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Successive elections of one DSQL shard that gave it no leader. An election has failed once a candidate seeks a higher epoch.
 *
 * @param fromSeconds the start of the first election
 * @param toSeconds the start of the election that followed the last one
 */
public record FailedElections(int shard, int count, double fromSeconds, double toSeconds) {
    /** A series that takes less of an outage does not explain it. */
    private static final double NOTABLE_SHARE = 0.2;

    /** Returns a clause if failed elections took a notable part of an outage. It has no figure, so that like outages share it. */
    public static Optional<String> causeOf(List<SystemEvent> events, double fromSeconds, double toSeconds) {
        return in(events, fromSeconds, toSeconds).stream()
                .filter(each -> each.toSeconds - each.fromSeconds >= NOTABLE_SHARE * (toSeconds - fromSeconds))
                .map(FailedElections::count)
                .max(Integer::compare)
                .map(count -> count == 1 ? "an election fails, and is repeated" : "elections fail repeatedly");
    }

    /** Returns the series that lie within a period. */
    public static List<FailedElections> in(List<SystemEvent> events, double fromSeconds, double toSeconds) {
        List<FailedElections> all = new ArrayList<>();
        Map<Integer, List<SystemEvent>> openByShard = new TreeMap<>();
        for (SystemEvent event : events) {
            if (event.at() < fromSeconds || event.at() > toSeconds || event.shard() == null || event.epoch() == null) {
                continue;
            }
            List<SystemEvent> open = openByShard.computeIfAbsent(event.shard(), _ -> new ArrayList<>());
            if (event.type().equals(EventTypes.CANDIDACY)
                    && (open.isEmpty() || event.epoch() > open.getLast().epoch())) {
                open.add(event);
            } else if (event.type().equals(EventTypes.LEADER_ELECTED)) {
                open.removeIf(each -> each.epoch() > event.epoch());
                close(open, all);
            }
        }
        openByShard.values().forEach(open -> close(open, all));
        return all;
    }

    /** Ends a series of candidacies with rising epochs. The last of them has won, or is undecided. */
    private static void close(List<SystemEvent> candidacies, List<FailedElections> all) {
        if (candidacies.size() > 1) {
            SystemEvent first = candidacies.getFirst();
            all.add(new FailedElections(
                    first.shard(),
                    candidacies.size() - 1,
                    first.at(),
                    candidacies.getLast().at()));
        }
        candidacies.clear();
    }

    /** Returns the series as a line of the timeline. */
    public String clause() {
        return count == 1
                ? "an election of shard " + shard + " fails, and is repeated"
                : count + " elections of shard " + shard + " fail in a row";
    }
}
