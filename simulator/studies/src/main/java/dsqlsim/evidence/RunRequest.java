package dsqlsim.evidence;

import dsqlsim.run.conclude.MeasuredOutage;
import dsqlsim.run.play.Shortening;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.run.scale.ScaleModel;
import java.io.Serializable;
import org.jspecify.annotations.Nullable;

/**
 * The way in which one {@link FailureRun} is made. A command starts from the factory for its purpose, and passes the request on.
 *
 * @param number the replication, from which the command derives the seed
 * @param shortening that of the first try; null if the faults determine it
 * @param databaseFigure true to measure the database beside the service, which takes a control run
 * @param awaitsAlarms true to repeat a passing run until every alarm with an action could have been raised
 */
public record RunRequest(
        int number,
        ScaleModel model,
        RunFidelity fidelity,
        RunProof proof,
        @Nullable Shortening shortening,
        boolean databaseFigure,
        boolean awaitsAlarms)
        implements Serializable {
    /** The evidence for which a run is extended. */
    public enum RunProof {
        /** The end of every outage, without regard to objectives or budgets. */
        DOWNTIME,
        /** The verdict on the objectives, and the end of every outage that the budget reaches. */
        WHOLE_MISS,
        /** The steady states of one try, which keeps its load. Only this run measures the limits on aborts and latency. */
        STATES,
        /** The verdict on the objectives, without the long watch of transaction types. */
        OBJECTIVES,
        /** That verdict, without a watch of the types that only the scale model makes rare. */
        SUSPECT_TYPES,
        /** That verdict, and enough requests of every type that needs a watch. */
        ALL_TYPES
    }

    /** Gives requests that simulate the same form the same fidelity. */
    public RunRequest {
        fidelity = model.effective(fidelity);
    }

    /** Returns a judged run in the cheapest form. A screening keeps that form, and {@link FidelityLadder} raises it for a verdict. */
    public static RunRequest verdict(ScaleModel model) {
        return new RunRequest(0, model, RunFidelity.LIGHT, RunProof.ALL_TYPES, null, false, true);
    }

    /** Returns a run whose whole result is reported. It ends once it has settled. */
    public static RunRequest report(ScaleModel model) {
        return new RunRequest(0, model, model.reported(), RunProof.ALL_TYPES, Shortening.SETTLED, false, true);
    }

    /** Returns a run that follows a recovery to its end. */
    public static RunRequest recovery(ScaleModel model) {
        return new RunRequest(0, model, model.reported(), RunProof.DOWNTIME, null, false, true);
    }

    /** Returns a run that measures the downtime of failures with repairs. It may reduce its load while it waits for one. */
    public static RunRequest episode(ScaleModel model, boolean keepsLoad) {
        return recovery(model).ending(keepsLoad ? Shortening.SETTLED : Shortening.WAITS);
    }

    /** Returns this run with another seed. */
    public RunRequest numbered(int replication) {
        return new RunRequest(replication, model, fidelity, proof, shortening, databaseFigure, awaitsAlarms);
    }

    /** Returns this run in another form. */
    public RunRequest in(RunFidelity form) {
        return new RunRequest(number, model, form, proof, shortening, databaseFigure, awaitsAlarms);
    }

    /** Returns this run in the cheapest form that has the real utilizations. */
    public RunRequest loaded() {
        return in(RunFidelity.SCALED);
    }

    /** Returns this run in the cheapest form that can show the range of an outage. */
    public RunRequest forRangeOf(MeasuredOutage outage) {
        return in(outage.dependsOnLoad() ? RunFidelity.SCALED : RunFidelity.LIGHT);
    }

    /** Returns this run without the scale model. */
    public RunRequest atFullSize() {
        return in(RunFidelity.FULL);
    }

    /** Returns this run at full size, and for at least the scenario's duration. */
    public RunRequest whole() {
        return atFullSize().ending(Shortening.NONE);
    }

    /** Treats the scenario's duration as the time that an operator's steps need. The first try then ends as soon as service is back. */
    public RunRequest awaitingOperator() {
        return ending(Shortening.UNTIL_RECOVERED);
    }

    /** Returns this run without the long watch of transaction types. */
    public RunRequest unwatched() {
        return new RunRequest(number, model, fidelity, RunProof.OBJECTIVES, shortening, databaseFigure, awaitsAlarms);
    }

    /** Returns this run followed beyond its verdict, in a form no heavier than the scaled one. */
    public RunRequest followed() {
        RunFidelity form = isFullSize() ? RunFidelity.SCALED : fidelity;
        return new RunRequest(number, model, form, RunProof.WHOLE_MISS, shortening, databaseFigure, awaitsAlarms);
    }

    /** Returns this run in the cheapest form, for an outage that waits for a timer far longer than any election. */
    public RunRequest forLongWait() {
        return new RunRequest(
                number, model.withSlowLeaders(), RunFidelity.LIGHT, proof, shortening, databaseFigure, awaitsAlarms);
    }

    /** Returns this run for such a wait, with the scenario's whole duration. */
    public RunRequest throughLongWait() {
        return forLongWait().ending(Shortening.WHILE_DOWN);
    }

    /** Returns this run without an early end, in a form with the real utilizations. It measures the state after a recovery. */
    public RunRequest measuringStates() {
        RunFidelity form = isFullSize() ? fidelity : RunFidelity.SCALED;
        return new RunRequest(number, model, form, RunProof.STATES, Shortening.WHILE_DOWN, false, false);
    }

    /** Returns this run with a shorter watch. Its pass is no verdict. */
    public RunRequest forScreening() {
        RunProof less = model.factor(fidelity) > 1 ? RunProof.SUSPECT_TYPES : proof;
        return new RunRequest(number, model, fidelity, less, shortening, databaseFigure, awaitsAlarms);
    }

    /** Returns this run without the watch if another seed has made it. */
    public RunRequest after(ShareTest.RunSample other) {
        return other.typesVerified() ? unwatched() : this;
    }

    /** Returns this run with the figure of the database. */
    public RunRequest withDatabaseFigure() {
        return new RunRequest(number, model, fidelity, proof, shortening, true, awaitsAlarms);
    }

    /** Returns this run with or without the wait for alarms. Without it, a pass is no verdict. */
    public RunRequest awaitingAlarms(boolean waits) {
        return new RunRequest(number, model, fidelity, proof, shortening, databaseFigure, waits);
    }

    private RunRequest ending(Shortening how) {
        return new RunRequest(number, model, fidelity, proof, how, databaseFigure, awaitsAlarms);
    }

    /** Returns true if this run has the seed of another, and at least its fidelity. */
    public boolean covers(RunRequest other) {
        return number == other.number && fidelity.compareTo(other.fidelity) >= 0;
    }

    public boolean isFollowed() {
        return proof == RunProof.WHOLE_MISS;
    }

    public boolean isFullSize() {
        return fidelity == RunFidelity.FULL;
    }

    /** Returns true if the run's pools and servers have more room than the real ones. */
    public boolean hasSpareCapacity() {
        return fidelity == RunFidelity.LIGHT && model.factor(fidelity) != 1;
    }

    /** Returns a name under which the result can be stored, together with the scenario and the seed. */
    public String key() {
        return fidelity + " " + proof + " " + shortening + " " + databaseFigure + (awaitsAlarms ? "" : " no-alarms");
    }
}
