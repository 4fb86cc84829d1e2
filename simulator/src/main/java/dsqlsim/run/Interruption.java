package dsqlsim.run;

import java.util.concurrent.CancellationException;

/** Ends a run whose thread was interrupted. The event loop polls by event count, so a run stops promptly at any arrival rate. */
final class Interruption {
    private Interruption() {}

    static void check() {
        if (Thread.currentThread().isInterrupted()) {
            throw new CancellationException("the run was interrupted");
        }
    }
}
