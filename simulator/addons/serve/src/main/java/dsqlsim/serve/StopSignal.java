package dsqlsim.serve;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandleProxies;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.function.Consumer;

/** A signal that asks a process to stop. */
enum StopSignal {
    HUP(1),
    INT(2),
    TERM(15);

    private static final int SIGNALLED_STATUS = 128;

    private final int number;

    StopSignal(int number) {
        this.number = number;
    }

    /** The status that a shell reports for a process that this signal has ended. */
    int exitStatus() {
        return SIGNALLED_STATUS + number;
    }

    /**
     * Passes these signals to a handler, because a shutdown hook cannot tell them apart. It uses {@code sun.misc.Signal} by reflection,
     * since the compiler's warning about that class cannot be suppressed.
     */
    static void handleAll(Consumer<StopSignal> handler) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> signalHandler = Class.forName("sun.misc.SignalHandler");
            MethodHandle run =
                    MethodHandles.publicLookup().findVirtual(Runnable.class, "run", MethodType.methodType(void.class));
            for (StopSignal each : values()) {
                Runnable action = () -> handler.accept(each);
                Object proxy = MethodHandleProxies.asInterfaceInstance(
                        signalHandler, MethodHandles.dropArguments(run.bindTo(action), 0, signal));
                signal.getMethod("handle", signal, signalHandler)
                        .invoke(null, signal.getConstructor(String.class).newInstance(each.name()), proxy);
            }
        } catch (ReflectiveOperationException e) {
            // The shutdown hook then treats every signal as SIGTERM.
        }
    }
}
