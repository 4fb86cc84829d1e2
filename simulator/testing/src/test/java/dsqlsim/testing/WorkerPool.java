package dsqlsim.testing;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The JVMs of a search. Each serves one module, and is kept between cases so that its code stays compiled. */
final class WorkerPool implements AutoCloseable {
    private final Map<String, List<String>> commandsByModule;
    private final Map<String, Deque<WorkerProcess>> idleByModule = new TreeMap<>();
    private final List<WorkerProcess> started = new ArrayList<>();
    private boolean isClosed;

    /** Takes the command that starts a {@link SearchWorker} for each module. */
    WorkerPool(Map<String, List<String>> commandsByModule) {
        this.commandsByModule = new TreeMap<>(commandsByModule);
        commandsByModule.keySet().forEach(module -> idleByModule.put(module, new ArrayDeque<>()));
    }

    /** Starts a JVM for each module, and returns the properties of all. */
    List<SearchProperty> discover() throws IOException {
        List<SearchProperty> properties = new ArrayList<>();
        for (String module : commandsByModule.keySet()) {
            WorkerProcess worker = start(module);
            properties.addAll(worker.awaitProperties(module));
            release(module, worker);
        }
        return properties;
    }

    WorkerProcess take(String module) throws IOException {
        synchronized (this) {
            if (!idleByModule.get(module).isEmpty()) {
                return idleByModule.get(module).pop();
            }
        }
        WorkerProcess worker = start(module);
        worker.awaitProperties(module);
        return worker;
    }

    synchronized void release(String module, WorkerProcess worker) {
        idleByModule.get(module).push(worker);
    }

    private synchronized WorkerProcess start(String module) throws IOException {
        if (isClosed) {
            throw new IOException("the search has ended");
        }
        started.add(new WorkerProcess(commandsByModule.get(module)));
        return started.getLast();
    }

    /** Ends every JVM, including those that are running a case. */
    @Override
    public synchronized void close() {
        isClosed = true;
        started.forEach(WorkerProcess::close);
    }
}
