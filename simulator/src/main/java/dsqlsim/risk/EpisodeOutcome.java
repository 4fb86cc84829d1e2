package dsqlsim.risk;

import java.io.Serializable;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The downtime and data loss in one simulated episode.
 *
 * @param run the episode as it was simulated, with its long stretches shortened
 * @param away the outages, in order and without overlap, in seconds since the episode began
 * @param lost acknowledged commits that are lost
 * @param acknowledged all commits of the run at full length and load
 * @param parts the phases of the longest outage, in seconds; empty if they are unknown
 * @param rpo the RPO in seconds; after a restore from backup, the greatest age of a backup
 * @param overwrites true if any update was silently overwritten
 * @param interrupted the stretches, numbered from 0, that ended while a recovery was in progress
 */
public record EpisodeOutcome(
        Episode run,
        List<AwayTime> away,
        long lost,
        long acknowledged,
        Map<String, Double> parts,
        double rpo,
        boolean overwrites,
        List<Integer> interrupted)
        implements Serializable {
    /** Who is served again in the last seconds before a repair is so by the repair: nothing is measured finer. */
    private static final double CLOSE = 1;
    /** Times are rounded to nanoseconds in a run: who is away from a failure on is not so before it. */
    private static final double AT_ONCE = 1e-3;

    /** The part of a time away that only the end of the failure ends. */
    private static final String FAULT = "fault";

    /**
     * An outage.
     *
     * @param unserved the share of requests that were not served, by which it counts towards downtime
     */
    public record AwayTime(double from, double to, double unserved) implements Serializable {
        /** Creates a total outage. */
        public AwayTime(double from, double to) {
            this(from, to, 1);
        }
    }

    /** For how many seconds users are away in an episode: all together, and at a time. */
    record TimesAway(double all, double longest) {}

    public EpisodeOutcome {
        away = List.copyOf(away);
        interrupted = List.copyOf(interrupted);
    }

    /** Creates an outcome without RPO, overwritten updates or interrupted recoveries. */
    public EpisodeOutcome(Episode run, List<AwayTime> away, long lost, long acknowledged, Map<String, Double> parts) {
        this(run, away, lost, acknowledged, parts, 0, false, List.of());
    }

    /** Returns the end of the last outage if that was before the last repair; otherwise infinity. */
    double recoveredAt() {
        double end = away.isEmpty() ? 0 : away.get(away.size() - 1).to;
        return end < run.length() - CLOSE ? end : Double.POSITIVE_INFINITY;
    }

    /** The same in an episode of the same order: what users have at the end of a stretch is taken to last for as long as it does. */
    TimesAway in(Episode real) {
        return in(run.changes(), real.changes());
    }

    /** The same for one who knows the changes of both already. */
    TimesAway in(double[] simulated, double[] real) {
        double all = 0;
        double longest = 0;
        for (AwayTime each : away) {
            double seconds = moved(each.to, simulated, real, CLOSE) - moved(each.from, simulated, real, AT_ONCE);
            all += seconds * each.unserved;
            longest = Math.max(longest, seconds);
        }
        return new TimesAway(all, longest);
    }

    /** True if users are away for longer in the real episode than they were in the run: their state when a stretch was cut short counts on. */
    boolean goesOnIn(Episode real) {
        return in(real).all > in(run).all + CLOSE;
    }

    /** The shares of each part in a time away that may be longer than in the run: then nothing but the failure's own end could end it. */
    Map<String, Double> shares(double secondsAway) {
        double known = Math.min(1, in(run).all / secondsAway);
        double sum = parts.values().stream().mapToDouble(Double::doubleValue).sum();
        Map<String, Double> shares = new LinkedHashMap<>();
        if (sum > 0) {
            parts.forEach((part, seconds) -> shares.put(part, known * seconds / sum));
        }
        shares.merge(FAULT, sum > 0 ? 1 - known : 1, Double::sum);
        return shares;
    }

    private static double moved(double time, double[] simulated, double[] real, double close) {
        int stretch = 0;
        while (stretch < simulated.length - 1 && simulated[stretch + 1] <= time + close) {
            stretch++;
        }
        double since = Math.max(0, time - simulated[stretch]);
        boolean last = stretch == simulated.length - 1;
        return real[stretch] + (last ? since : Math.min(since, real[stretch + 1] - real[stretch]));
    }
}
