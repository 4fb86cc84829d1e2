package dsqlsim.confirm;

/** Receives the progress of a confirmation. Several threads can call it. */
@FunctionalInterface
public interface SeedProgress {
    SeedProgress NONE = (_, _) -> {};

    /** Both numbers include the stated runs. They can fall, because discarded copies no longer count. */
    void accept(int finishedRuns, int plannedRuns);

    /** Returns the line that precedes the further runs of a scenario or an architecture. {@code outcome} has sentences on its stated runs. */
    static String announcement(String name, String outcome) {
        return "Unconfirmed, before further seeds (" + name + "): " + outcome;
    }
}
