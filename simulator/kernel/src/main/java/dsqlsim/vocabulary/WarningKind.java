package dsqlsim.vocabulary;

import static dsqlsim.vocabulary.WarningKind.WarningSort.ASSUMPTION;
import static dsqlsim.vocabulary.WarningKind.WarningSort.DOUBT;
import static dsqlsim.vocabulary.WarningKind.WarningSort.DOUBT_ABOUT_CHANCE;
import static dsqlsim.vocabulary.WarningKind.WarningSort.DOUBT_ABOUT_MODEL;
import static dsqlsim.vocabulary.WarningKind.WarningSort.OBSERVATION;

import java.util.Locale;

/**
 * The catalogue of all warnings. An assumption or an observation is a {@link Warning}, and changes no verdict. Anything which says that a
 * pass may be wrong is a {@link Doubt}, and withholds that pass.
 */
public enum WarningKind {
    /** A limit of the scenario that its author or an import wrote down. */
    STATED_CAVEAT(ASSUMPTION),
    /** A value or a rule that AWS has not published, or that the scenario leaves out. */
    ASSUMED_INPUT(ASSUMPTION),
    /** A stated value that the system replaces with another one. */
    ADJUSTED_INPUT(ASSUMPTION),
    /** The behaviour that is assumed of a driver or a pool. */
    ASSUMED_CLIENT(ASSUMPTION),
    /** A part of the system that the figures do not cover. */
    SCOPE(ASSUMPTION),
    /** The figures come from an estimate, a scale model or a shortened run. */
    REDUCED_RUN(ASSUMPTION),

    /** A stated key or setting has no effect. */
    UNUSED_INPUT(OBSERVATION),
    /** A stated input probably does not do what its author meant. */
    SUSPECT_INPUT(OBSERVATION),
    /** A stated limit is outside the question that the command answers. */
    UNJUDGED_LIMIT(OBSERVATION),
    /** A quota or a limit of the service refused work, or will do so. */
    SERVICE_LIMIT(OBSERVATION),
    /** The database or the application had too little capacity. */
    SATURATION(OBSERVATION),
    /** Requests waited for a pool, or failed on its connections. */
    POOL_PROBLEM(OBSERVATION),
    /** Conflicts aborted many attempts. */
    CONTENTION(OBSERVATION),
    /** Service had not recovered when the run ended. */
    NO_RECOVERY(OBSERVATION),
    /** An operation was rejected, was rolled back, or never began. */
    FAILED_OPERATION(OBSERVATION),
    /** A fault did nothing, or no client noticed it. */
    IDLE_FAULT(OBSERVATION),
    /** Another run of the same series did not pass, or ended with an error. */
    OTHER_RUNS(OBSERVATION),
    /** A test of an application behaved differently when it ran again. */
    UNREPEATABLE_TEST(OBSERVATION),
    /** The result omits events, pictures or points. */
    TRUNCATED_RESULT(OBSERVATION),
    /** Results that are shown together differ in their model, length or load. */
    UNEQUAL_RUNS(OBSERVATION),
    /** A summary of several runs repeats a doubt that the verdicts of those runs include. */
    REPEATED_DOUBT(OBSERVATION),
    /** Something happened to the server or the machine of a drill. */
    DRILL_CONDITION(OBSERVATION),
    /** An import's scenario differs from its source. */
    IMPORT_DIFFERENCE(OBSERVATION),
    /** A stored file was kept, is missing or is damaged. */
    STORED_FILE(OBSERVATION),
    /** Something happened to a served cluster or to its clients. */
    SERVER_CONDITION(OBSERVATION),

    /** The real service does not offer the system. */
    IMPOSSIBLE_SYSTEM(DOUBT),
    /** The scenario models too little of the imported traffic. */
    PARTIAL_IMPORT(DOUBT_ABOUT_MODEL),
    /** The run depends on a weakness of the imported infrastructure that is not simulated. */
    OPEN_FINDING(DOUBT_ABOUT_MODEL),
    /** The real service can be slower than the model by more than the margin of a limit. */
    LATENCY_ERROR(DOUBT_ABOUT_MODEL),
    /** The model omits waits and aborts that a large clock error causes. */
    UNCOVERED_CLOCK_ERROR(DOUBT_ABOUT_MODEL),
    /** The model omits a behaviour of the service or of a client library, and the run reached the situation in which it matters. */
    OMITTED_BEHAVIOUR(DOUBT_ABOUT_MODEL),
    /** An idle serverless instance would pause. */
    PAUSED_INSTANCE(DOUBT_ABOUT_MODEL),
    /** A fault came before the first connection. */
    FAULT_AT_START(DOUBT),
    /** A part of a fault did not happen. */
    PARTLY_TESTED_FAULT(DOUBT),
    /** An operation or a recovery that can stop service or discard commits was still to come. */
    UNFINISHED_OPERATION(DOUBT),
    /** A pool had no connection in a degraded zone. */
    UNUSED_ZONE(DOUBT),
    /** An outage may belong to an objective of another type. */
    UNCERTAIN_OBJECTIVE(DOUBT),
    /** A transaction type sent no request during a fault. */
    SILENT_TYPE(DOUBT),

    /** The random timers of a recovery can miss the limit with another seed. */
    RANDOM_TIMERS(DOUBT_ABOUT_CHANCE),
    /** The limit lies within the sampling error of a share. */
    SAMPLING_ERROR(DOUBT_ABOUT_CHANCE),
    /** A few random choices decided the result, such as the winner of a race. */
    RANDOM_CHOICE(DOUBT_ABOUT_CHANCE);

    /** The effect of a kind on a verdict. */
    public enum WarningSort {
        /** States an input. */
        ASSUMPTION,
        /** States what happened. */
        OBSERVATION,
        /** Says that a pass may be wrong. */
        DOUBT,
        /** Says that the real figure may be worse than the simulated one. A result gives the range of such a doubt. */
        DOUBT_ABOUT_MODEL,
        /** Says that a pass may depend on its seed. Enough runs end such a doubt. */
        DOUBT_ABOUT_CHANCE
    }

    private final WarningSort sort;

    WarningKind(WarningSort sort) {
        this.sort = sort;
    }

    public boolean isDoubt() {
        return sort == DOUBT || isAboutModel() || isAboutChance();
    }

    public boolean isAboutModel() {
        return sort == DOUBT_ABOUT_MODEL;
    }

    public boolean isAboutChance() {
        return sort == DOUBT_ABOUT_CHANCE;
    }

    /** Returns the name in result files and in the manual. */
    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
