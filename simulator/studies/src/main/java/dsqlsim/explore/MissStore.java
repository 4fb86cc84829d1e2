package dsqlsim.explore;

import dsqlsim.explore.GeneratedFailure.FailureTry;
import org.jspecify.annotations.Nullable;

/** Receives the scenarios of a search's findings. A finding has the number of the try that found it. */
public interface MissStore {
    /** Receives the smallest scenario of a finding so far, which replaces any earlier one. */
    default void keep(int finding, String text) {}

    /** Forgets a finding that has shrunk to the cause of an earlier one. */
    default void discard(int finding) {}

    /** Receives the final try of a finding, and returns the command that repeats it. */
    String command(int finding, FailureTry tried);

    /** Returns the command that copies the file of a finding into a folder; null if the file could not be written. */
    @Nullable
    String keepCommand(int finding, KeptFolder kept);
}
