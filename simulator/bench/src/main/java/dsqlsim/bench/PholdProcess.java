package dsqlsim.bench;

import dsqlsim.bench.QueueBenchmark.PholdModel;
import dsqlsim.bench.QueueBenchmark.SsjPhold;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongUnaryOperator;
import umontreal.ssj.simevents.eventlist.BinaryTree;
import umontreal.ssj.simevents.eventlist.EventList;
import umontreal.ssj.simevents.eventlist.Henriksen;
import umontreal.ssj.simevents.eventlist.RedblackTree;
import umontreal.ssj.simevents.eventlist.SplayTree;

/** Measures PHOLD on one event queue by CPU time, in a process of its own so that no queue affects another's compiled code. */
final class PholdProcess {
    static final String KERNEL = "kernel";

    /** The kernel and every event list of SSJ that is faster than linear. */
    static final List<String> QUEUES = List.of(KERNEL, "splay", "binary", "henriksen", "red-black");

    static final List<Integer> SIZES = List.of(64, 1_000, 10_000, 100_000);

    private static final int WARM_UP_SEGMENTS = 20;
    private static final int WARM_UP_EVENTS = 100_000;
    private static final int SEGMENTS = 5;
    private static final int SEGMENT_EVENTS = 500_000;

    private PholdProcess() {}

    static double nanosPerEvent(String queue, int pending) throws IOException, InterruptedException {
        return MeasuredProcess.of(PholdProcess.class, List.of(), queue, String.valueOf(pending))
                .amount();
    }

    /** Takes a queue and a number of pending events. Prints the median CPU nanoseconds per event after a warm-up. */
    public static void main(String[] arguments) {
        int pending = Integer.parseInt(arguments[1]);
        LongUnaryOperator model = arguments[0].equals(KERNEL)
                ? new PholdModel(pending)::run
                : new SsjPhold(list(arguments[0]), pending)::run;
        for (int i = 0; i < WARM_UP_SEGMENTS; i++) {
            long unused = model.applyAsLong(WARM_UP_EVENTS);
        }
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        double[] nanos = new double[SEGMENTS];
        for (int i = 0; i < SEGMENTS; i++) {
            long before = threads.getCurrentThreadCpuTime();
            long events = model.applyAsLong(SEGMENT_EVENTS);
            nanos[i] = (double) (threads.getCurrentThreadCpuTime() - before) / events;
        }
        Arrays.sort(nanos);
        MeasuredProcess.print(nanos[SEGMENTS / 2]);
    }

    private static EventList list(String name) {
        return switch (name) {
            case "splay" -> new SplayTree();
            case "binary" -> new BinaryTree();
            case "henriksen" -> new Henriksen();
            case "red-black" -> new RedblackTree();
            default -> throw new IllegalArgumentException("no event list " + name);
        };
    }
}
