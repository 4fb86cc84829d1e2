package dsqlsim.assess;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.assess.matrix.CellMeasurement;
import dsqlsim.assess.matrix.CellRun;
import dsqlsim.files.JsonFormat;
import dsqlsim.parallel.RunPermits;
import dsqlsim.parallel.Workers;
import dsqlsim.study.StudyStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;

/** Makes the measurements of an assessment on a limited number of threads or on workers, and keeps them in a store. */
public final class SharedRunner implements Function<CellRun, CellMeasurement> {
    private static final ObjectMapper JSON = JsonFormat.mapper().build();

    private final Workers workers;
    private final StudyStore store;
    private final RunPermits permits;

    /** A batch of the store: one measurement, and the hash of its run. */
    record StoredMeasurement(String run, CellMeasurement measurement) {}

    /** A run for a worker, which answers with the bytes of its batch. */
    private record RemoteCellRun(CellRun run) implements Workers.RemoteTask<byte[]> {
        @Override
        public byte[] answer() {
            return JSON.writeValueAsBytes(new StoredMeasurement(hash(run).toString(), run.simulate()));
        }
    }

    /** Creates a runner. With {@code workers} null, it simulates on {@code threads} threads of this process. */
    public SharedRunner(int threads, Workers workers, StudyStore store) {
        this.workers = workers;
        this.store = store;
        this.permits = new RunPermits(workers == null ? threads : workers.tasksAtOnce());
    }

    /** Runs an assessment. An {@link IOException} means that the store failed. */
    public AssessmentFiles assess(AssessmentRequest request, AssessmentListener listener)
            throws IOException, InterruptedException {
        try {
            return new Assessor(request, this, permits.nested(), listener).run();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        } catch (CancellationException e) {
            if (Thread.interrupted()) {
                throw new InterruptedException(e.getMessage());
            }
            throw e;
        }
    }

    private static HashCode hash(CellRun run) {
        return Hashing.sha256()
                .hashString(
                        run.seed() + " " + run.style() + " " + run.request().key() + "\n" + run.text(),
                        StandardCharsets.UTF_8);
    }

    /** The batch number of a run is part of its hash, so it does not depend on the order of the runs. */
    @Override
    public CellMeasurement apply(CellRun run) {
        HashCode hash = hash(run);
        int batch = hash.asInt() & Integer.MAX_VALUE;
        try {
            StoredMeasurement stored = store.has(batch) ? parsed(store.read(batch)) : null;
            if (stored != null && hash.toString().equals(stored.run) && stored.measurement != null) {
                return stored.measurement;
            }
            byte[] answer = simulate(new RemoteCellRun(run));
            store.write(batch, answer);
            return JSON.readValue(answer, StoredMeasurement.class).measurement;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (JacksonException e) {
            throw new UncheckedIOException(new IOException(e.getMessage(), e));
        }
    }

    /** Returns a stored batch, or null if it is damaged. Its run is then simulated again. */
    private static StoredMeasurement parsed(byte[] batch) {
        try {
            return JSON.readValue(batch, StoredMeasurement.class);
        } catch (JacksonException e) {
            return null;
        }
    }

    private byte[] simulate(RemoteCellRun task) {
        return permits.simulate(() -> workers == null ? task.answer() : workers.answer(task));
    }
}
