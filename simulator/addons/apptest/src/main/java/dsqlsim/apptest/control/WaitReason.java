package dsqlsim.apptest.control;

/** The reasons for which an actor gives up its turn. */
enum WaitReason {
    /** The actor can run, and its turn is scheduled or deferred. */
    READY("is ready to run", false),
    REPLY("waits for a reply", false),
    SLEEP("sleeps", true),
    /** The basis of all locks, queues and futures of {@code java.util.concurrent}. */
    PARK("waits", true),
    MONITOR_ENTRY("waits for a monitor", false),
    /** {@code Object.wait}, which is also the basis of {@code Thread.join} and {@code java.util.Timer}. */
    NOTIFICATION("waits for a notification", true);

    final String description;
    final boolean interruptible;

    WaitReason(String description, boolean interruptible) {
        this.description = description;
        this.interruptible = interruptible;
    }
}
