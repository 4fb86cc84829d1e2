package dsqlsim.testing;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A running {@link SearchWorker}, as the search sees it. One thread uses it at a time, but any thread can close it. */
final class WorkerProcess implements AutoCloseable {
    /**
     * The result of one case.
     *
     * @param finding the first failure, in one line
     * @param output all that the case printed
     */
    record Outcome(Optional<String> finding, boolean hasJvmEnded, double cpuSeconds, List<Rate> rates, String output) {}

    private record Message(String kind, String content) {}

    private final Process process;
    private final BufferedReader messages;
    private final Writer cases;
    private final StringBuilder output = new StringBuilder();

    WorkerProcess(List<String> command) throws IOException {
        process = new ProcessBuilder(command).redirectErrorStream(true).start();
        messages = process.inputReader(StandardCharsets.UTF_8);
        cases = process.outputWriter(StandardCharsets.UTF_8);
    }

    /** Waits until the worker is ready, and returns its properties. Call it once, before the first case. */
    List<SearchProperty> awaitProperties(String module) throws IOException {
        List<SearchProperty> properties = new ArrayList<>();
        while (true) {
            Message message =
                    next().orElseThrow(() -> new IOException("the tests of " + module + " did not start:\n" + output));
            if (message.kind().equals(SearchWorker.READY)) {
                return properties;
            }
            String[] words = message.content().split(" ", 3);
            properties.add(new SearchProperty(module, SearchArea.valueOf(words[0]), words[1], words[2]));
        }
    }

    /** Runs one case, whose inputs go to the folder. If the JVM ends, the wall time stands in for the CPU time. */
    Outcome run(SearchProperty property, int seed, Path folder) {
        output.setLength(0);
        long began = System.nanoTime();
        List<Rate> rates = new ArrayList<>();
        try {
            cases.write(property.className() + "#" + property.method() + " " + seed + " " + folder.toAbsolutePath());
            cases.write('\n');
            cases.flush();
            for (Optional<Message> next = next(); next.isPresent(); next = next()) {
                Message message = next.get();
                if (!message.kind().equals(SearchWorker.RATE)) {
                    String[] words = message.content().split(" ", 2);
                    Optional<String> finding = Stream.of(words).skip(1).findFirst();
                    return new Outcome(finding, false, Double.parseDouble(words[0]), rates, output.toString());
                }
                rates.add(Rate.parse(message.content()));
            }
        } catch (IOException e) {
            output.append(e).append('\n');
        }
        return new Outcome(
                Optional.of("The JVM ended, or reached its time limit."),
                true,
                (System.nanoTime() - began) / 1e9,
                rates,
                output.toString());
    }

    /** Returns the next message, or nothing if the JVM has ended. Other lines are added to the output. */
    private Optional<Message> next() throws IOException {
        for (String line = messages.readLine(); line != null; line = messages.readLine()) {
            if (line.startsWith(SearchWorker.MARK)) {
                String[] words = line.substring(SearchWorker.MARK.length()).split(" ", 2);
                return Optional.of(new Message(words[0], words[1]));
            }
            output.append(line).append('\n');
        }
        return Optional.empty();
    }

    /** Ends the JVM and the processes that it started, such as a browser or a database. */
    @Override
    public void close() {
        List<ProcessHandle> descendants = process.descendants().toList();
        process.toHandle().destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }
}
