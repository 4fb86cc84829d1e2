package dsqlsim.confirm;

import dsqlsim.parallel.Tasks;
import dsqlsim.report.Confirmation;
import java.util.function.DoubleConsumer;
import org.jspecify.annotations.Nullable;

/** Divides one budget of events among several tests. Each gets an equal part of what the earlier ones have left. */
public final class SharedBudget {
    private final int count;
    private final Tasks tasks;
    private final @Nullable DoubleConsumer progress;
    private long leftEvents;
    private int finished;

    /** {@code progress} receives the finished share of all {@code count} tests, and may be null. */
    public SharedBudget(long events, int count, Tasks tasks, @Nullable DoubleConsumer progress) {
        this.leftEvents = events;
        this.count = count;
        this.tasks = tasks;
        this.progress = progress;
    }

    /** Runs the next test. */
    public Confirmation run(SeedTest test) throws InterruptedException {
        int earlier = finished++;
        Confirmation found = test.run(
                leftEvents / (count - earlier),
                tasks,
                progress == null
                        ? SeedProgress.NONE
                        : (done, all) -> progress.accept((earlier + (double) done / all) / count));
        leftEvents -= test.spentEvents();
        return found;
    }
}
