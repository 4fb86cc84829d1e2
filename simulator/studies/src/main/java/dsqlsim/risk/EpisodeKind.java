package dsqlsim.risk;

import dsqlsim.random.Randomness;
import dsqlsim.risk.EpisodeOutcome.TimesAway;
import dsqlsim.risk.StratifiedSums.Stratum;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Episodes with failures of the same sources: of one source, short ones or long ones, or of two that meet. */
final class EpisodeKind {
    private static final int NONE = -1;
    /** So many episodes of two failures stand for all of them. */
    private static final int DRAWN = 200;
    /** The golden ratio: multiples of it fill a range evenly, however many there are. */
    private static final double EVENLY = 0.6180339887498949;

    final int one;
    final int other;
    private final boolean lasting;
    private final long key;
    final List<Observed> observed = new ArrayList<>();
    /** The further runs of a single failure that judged its objective. */
    List<Observed> judged = List.of();

    private List<Episode> sample;
    private Episodes sampledFrom;

    private EpisodeKind(int one, int other, boolean lasting, long seed) {
        this.one = one;
        this.other = other;
        this.lasting = lasting;
        this.key = Randomness.key(Randomness.key(Randomness.key(seed, one), other + 1L), lasting ? 1 : 0);
    }

    private EpisodeKind(EpisodeKind like) {
        this.one = like.one;
        this.other = like.other;
        this.lasting = like.lasting;
        this.key = like.key;
    }

    /** One failure that is repaired before long, or lasts for longer than it takes until nothing changes any more. */
    static EpisodeKind alone(int hazard, boolean lasting, long seed) {
        return new EpisodeKind(hazard, NONE, lasting, seed);
    }

    /** Two that meet, and whatever follows. */
    static EpisodeKind meeting(int one, int other, long seed) {
        return new EpisodeKind(one, other, true, seed);
    }

    boolean single() {
        return other == NONE;
    }

    /** Returns all runs that count towards the annual figures. */
    List<Observed> runs() {
        return Stream.concat(observed.stream(), judged.stream()).toList();
    }

    long key(int run) {
        return Randomness.key(key, run);
    }

    /** How many there are a year, for each length that a single failure may have. */
    private double[] yearly(Episodes episodes, double settled) {
        return episodes.alone(one, seconds -> lasting == seconds > settled);
    }

    /** How many there are a year. */
    double number(Episodes episodes, double settled) {
        return single() ? sum(yearly(episodes, settled)) : episodes.meeting(one, other);
    }

    /** For how many seconds a year something is failed in them. */
    double seconds(Episodes episodes, double settled) {
        if (!single()) {
            return episodes.meeting(one, other) * (episodes.mean(one) + episodes.mean(other));
        }
        double[] yearly = yearly(episodes, settled);
        double seconds = 0;
        for (int k = 0; k < yearly.length; k++) {
            seconds += yearly[k] * episodes.lengths(one).seconds[k];
        }
        return seconds;
    }

    /** The episode of a run. Single failures of all runs together fill the law of their lengths evenly. */
    Episode drawn(int run, Episodes episodes, double settled) {
        if (!single()) {
            return episodes.drawn(one, other, key(run));
        }
        double share = Randomness.uniform(key(NONE)) + run * EVENLY;
        int length = LengthLaw.pick(LengthLaw.cumulated(yearly(episodes, settled)), share - Math.floor(share));
        return Episode.of(one, episodes.lengths(one).seconds[length]);
    }

    /** The same with one other run in place of all. */
    EpisodeKind showing(Observed only) {
        EpisodeKind same = new EpisodeKind(this);
        same.observed.add(only);
        return same;
    }

    // ---- what they come to

    /**
     * The stratum that they are, with the figures of runs if there are any.
     *
     * @param watched for so many seconds after the last repair users may be away, too
     * @param longer episodes of several failures last so many times as long as those that were drawn
     */
    Stratum stratum(Episodes episodes, double settled, double watched, double longer, double[] longerThan) {
        double weight = number(episodes, settled);
        EpisodeFigures worst = new EpisodeFigures(longerThan);
        if (weight == 0) {
            return new Stratum(0, List.of(), worst.values, worst.values);
        }
        double[] yearly = single() ? yearly(episodes, settled) : null;
        List<Episode> drawn = single() ? List.of() : sample(episodes);
        double[] lengths = single()
                ? episodes.lengths(one).seconds
                : drawn.stream().mapToDouble(Episode::length).toArray();
        for (int i = 0; i < lengths.length; i++) {
            double seconds = lengths[i] + watched;
            worst.add(single() ? yearly[i] / weight : 1.0 / DRAWN, new TimesAway(seconds, seconds, seconds));
        }
        List<double[]> samples = new ArrayList<>();
        List<Observed> runs = runs();
        double[] failed = new double[runs.size()];
        for (int i = 0; i < failed.length; i++) {
            Observed each = runs.get(i);
            EpisodeFigures figures = new EpisodeFigures(longerThan);
            if (single() && (lasting || i >= observed.size())) {
                ofAllLengths(figures, each, yearly, lengths);
                failed[i] = seconds(episodes, settled) / weight;
            } else {
                List<Episode> all = single() ? List.of(each.episode()) : each.like(drawn);
                for (Episode like : all) {
                    figures.add(1.0 / all.size(), each.outcome().in(like));
                    figures.lose(1.0 / all.size(), each.outcome().destroyedIn(like.length()));
                    failed[i] += like.length() / all.size();
                }
            }
            samples.add(figures.values);
            worst.values[EpisodeFigures.LOST] = Math.max(worst.values[EpisodeFigures.LOST], (double) each.mostLost());
        }
        worst.values[EpisodeFigures.ANY_LOST] = 1;
        for (int f = EpisodeFigures.LONGER; f < worst.values.length && !single(); f++) {
            // What none of those that were drawn has may be in three of as many (the rule of three).
            worst.values[f] = Math.max(worst.values[f], 3.0 / DRAWN);
        }
        if (!single()) {
            double mean = meanLength(episodes);
            worst.values[EpisodeFigures.AWAY] += (longer - 1) * mean;
            balance(samples, failed, longer * mean);
        } else if (!lasting) {
            balance(samples, failed, seconds(episodes, settled) / weight);
        }
        for (double[] each : samples) {
            for (int f = 0; f < each.length; f++) {
                worst.values[f] = Math.max(worst.values[f], each[f]);
            }
        }
        // Most of the possible harm of a short failure follows its repair, which the runs of an objective can lack.
        return new Stratum(weight, samples, worst.values, null, lasting ? runs.size() : observed.size());
    }

    /**
     * How long something is failed is known on average, so that runs in which it was by chance for longer don't count as more: what is uncertain is the
     * share of that time for which users are away (a ratio estimator).
     */
    private static void balance(List<double[]> samples, double[] failed, double meanFailed) {
        double away = 0;
        for (double[] each : samples) {
            away += each[EpisodeFigures.AWAY];
        }
        double share = away / Math.max(Double.MIN_NORMAL, sum(failed));
        for (int i = 0; i < failed.length; i++) {
            samples.get(i)[EpisodeFigures.AWAY] += share * (meanFailed - failed[i]);
        }
    }

    private List<Episode> sample(Episodes episodes) {
        if (sampledFrom != episodes) {
            sample = new ArrayList<>();
            sampledFrom = episodes;
            for (int i = 0; i < DRAWN; i++) {
                sample.add(episodes.drawn(one, other, Randomness.key(key(NONE), i)));
            }
        }
        return sample;
    }

    /** For how many seconds a year something is failed in episodes of two failures and more, by those that were drawn. */
    double sampledSeconds(Episodes episodes) {
        return single() ? 0 : episodes.meeting(one, other) * meanLength(episodes);
    }

    private double meanLength(Episodes episodes) {
        return sample(episodes).stream().mapToDouble(Episode::length).average().orElse(0);
    }

    private static void ofAllLengths(EpisodeFigures figures, Observed observed, double[] yearly, double[] lengths) {
        double weight = sum(yearly);
        for (int k = 0; k < lengths.length; k++) {
            if (yearly[k] > 0) {
                figures.add(yearly[k] / weight, observed.awayIfLasting(lengths[k]));
                figures.lose(yearly[k] / weight, observed.destroyedIfLasting(lengths[k]));
            }
        }
    }

    private static double sum(double[] all) {
        double sum = 0;
        for (double each : all) {
            sum += each;
        }
        return sum;
    }

    /** The figures of an episode, or their means over many: seconds away, commits lost, whether any was, and whether a time away was longer than some. */
    static final class EpisodeFigures {
        static final int AWAY = 0;
        static final int LOST = 1;
        static final int ANY_LOST = 2;
        static final int LONGER = 3;

        final double[] values;
        private final double[] longerThan;

        EpisodeFigures(double[] longerThan) {
            this.longerThan = longerThan;
            this.values = new double[LONGER + longerThan.length];
        }

        /** Adds times away that have a weight. */
        void add(double weight, TimesAway away) {
            values[AWAY] += weight * away.all();
            for (int i = 0; i < longerThan.length; i++) {
                values[LONGER + i] += away.longest() > longerThan[i] ? weight : 0;
            }
        }

        void lose(double weight, long commits) {
            values[LOST] += weight * commits;
            values[ANY_LOST] = Math.min(1, values[ANY_LOST] + (commits > 0 ? weight : 0));
        }
    }
}
