package dsqlsim.apptest;

/** Tells the caller of an {@link AppInstance} that the instance crashed during the call. The call may or may not have had an effect. */
public final class InstanceCrashedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    InstanceCrashedException(String instance) {
        super("the instance '" + instance + "' crashed during this call");
    }
}
