package dsqlsim.explore.generator;

import dsqlsim.ledger.PlantedBug;

/**
 * The situations towards which a generated scenario can be biased. Some interleavings need several rare events close together, which
 * independent sampling seldom produces. Five scenarios in six therefore have a bias.
 */
enum Bias {
    /** Towards nothing. */
    NONE(16),
    /** Leaders that pause and come back while a successor stands, and replicas that restart in the middle of it. */
    ELECTIONS(10),
    /** Transactions over several shards, whose votes take long. */
    VOTES(10),
    /** As elections, with requests over several shards that overtake each other on the way. */
    OVERTAKING(8),
    /** Places that lose the others in turn, so that leaders append what no quorum holds, one after the other. */
    TURNS(10),
    /** Few writes, and parts that are away or cut off for longer than journals and storage keep anything. */
    RETENTION(9),
    /** A replica is behind while another loses its disk, perhaps twice, and the third is away. */
    LEARNERS(8),
    /** A region that was voted out comes back, and its shards are handed over, while more goes wrong. */
    RETURNS(7),
    /** Regions lose each other by pairs, again and again, and their control planes fail while they vote. */
    EVICTIONS(5),
    /** Answers to commits get lost for longer than limits last, while leaders and query processors change. */
    RESENDS(5),
    /** All that a quorum needs is dark at once: a whole region, or one after the other. */
    DARKNESS(4),
    /** One place is gone for long, or a role in it, and nothing else happens: the others have to serve. */
    LOSS(6),
    /** Clocks near either edge of their bounds, which are wide, while leaders change. */
    CLOCKS(4),
    /** Many minutes with the usual limits: little load, and faults that last for one to fifteen minutes. */
    MINUTES(1),
    /** A {@link RepeatedRecovery}. It has no weight, because it needs a duration of its own, which a varied scenario cannot give it. */
    REPEATS(0);

    private final int weight;

    Bias(int weight) {
        this.weight = weight;
    }

    /** With a planted bug most scenarios lean towards what its entry says it needs; the others are drawn like all. */
    static Bias drawn(KeyedRandom random, PlantedBug bug) {
        Bias needed = needed(bug);
        return needed != NONE && random.chance("focused", 0.75) ? needed : drawn(random);
    }

    private static Bias drawn(KeyedRandom random) {
        int all = 0;
        for (Bias each : values()) {
            all += each.weight;
        }
        int left = random.between("lean", 0, all - 1);
        for (Bias each : values()) {
            left -= each.weight;
            if (left < 0) {
                return each;
            }
        }
        throw new AssertionError("the weights are less than their sum");
    }

    static Bias needed(PlantedBug bug) {
        return switch (bug) {
            case VOLATILE_GRANTS, FLOOR_IGNORES_LEASE, EPOCH_GRANTED_TWICE, NO_FENCING, ENTRYWISE_ADOPTION -> ELECTIONS;
            case NO_RECHECK,
                    NO_TAU_MAX,
                    FORGET_PROMISE,
                    VOTE_PAST_LEASE,
                    NO_FLOOR_IN_VOTE,
                    REPLAY_OWN_JOURNAL_ONLY,
                    PARTIAL_REPLAY -> VOTES;
            case BELIEVE_OLD_ABORT, TWO_WRITERS, ANSWER_THE_UNAWARE -> OVERTAKING;
            case ADOPTS_THE_LONGEST_LOG -> TURNS;
            case REFUSES_WHAT_IT_FORGOT -> RESENDS;
            case CROSSBAR_RESTARTS_BY_THE_CLOCK -> DARKNESS;
            case LEARNER_VOTES, COUNTS_VOID_GRANTS -> LEARNERS;
            case CROSSBAR_TRUSTS_ONE_REPLICA, STORAGE_SKIPS_REPLAYS, RELEASES_OVER_A_GAP, LAGGARD_NOT_REPLACED ->
                RETENTION;
            case SNAPSHOT_THROUGH_A_CUT -> RETURNS;
            case SHOWS_WHAT_IS_TO_COME, BELIEVES_A_DISRUPTED_CLOCK -> CLOCKS;
            default -> NONE;
        };
    }

    /** True if leaders come and go. */
    boolean elects() {
        return this == ELECTIONS || this == OVERTAKING || this == CLOCKS;
    }

    /** True if faults follow each other in an order that matters. */
    boolean follows() {
        return this == TURNS
                || this == RETENTION
                || this == LEARNERS
                || this == RETURNS
                || this == DARKNESS
                || this == EVICTIONS
                || this == RESENDS;
    }

    /** True if one fault lasts so long that clients must be served during it. */
    boolean outlastsFailover() {
        return this == LOSS || this == REPEATS;
    }

    /** True if most transactions touch several shards. */
    boolean spreads() {
        return this == VOTES || this == OVERTAKING || this == RETURNS;
    }

    /** True if it means something in one region, or in two. */
    boolean fits(boolean multi) {
        return multi || this != RETURNS && this != EVICTIONS;
    }
}
