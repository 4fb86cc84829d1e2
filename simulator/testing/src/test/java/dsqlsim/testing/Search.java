package dsqlsim.testing;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The program behind {@code .ci/search}. Two threads run properties with new seeds until the time ends, and save each finding. */
public final class Search {
    private static final int THREADS = 2;
    private static final int FIRST_SEED = 1_000_000;
    private static final int SEED_LIMIT = 2_000_000_000;
    private static final int MESSAGE_LENGTH = 300;
    private static final String SOURCES = "/src/test/java/";

    private final WorkerPool workers;
    private final Path folder;
    private final PrintStream out;
    private final Random random = new Random();
    private final SearchTally tally;

    /** The findings and the unfinished cases, as the summary prints them. */
    private final List<String> notes = Collections.synchronizedList(new ArrayList<>());

    private volatile boolean hasEnded;

    Search(WorkerPool workers, List<SearchProperty> properties, Path folder, PrintStream out) {
        this.workers = workers;
        this.folder = folder;
        this.out = out;
        tally = new SearchTally(properties, random);
    }

    /** Takes {@code MINUTES SELECTOR... -- TEST_FILE...}. With 0 minutes, it lists the properties. */
    public static void main(String[] words) throws IOException, InterruptedException, ExecutionException {
        List<String> arguments = List.of(words);
        Duration time = Duration.ofMillis(Math.round(60_000 * Double.parseDouble(words[0])));
        List<String> selectors = arguments.subList(1, arguments.indexOf("--"));
        WorkerPool workers = new WorkerPool(commands(arguments.subList(selectors.size() + 2, words.length)));
        Runtime.getRuntime().addShutdownHook(new Thread(workers::close));
        List<SearchProperty> all = workers.discover();
        for (String selector : selectors) {
            if (all.stream().noneMatch(each -> each.matches(selector))) {
                System.err.println("error: no property matches '" + selector + "'");
                System.exit(2);
            }
        }
        List<SearchProperty> chosen = all.stream()
                .filter(each -> selectors.isEmpty() || selectors.stream().anyMatch(each::matches))
                .toList();
        if (time.isZero()) {
            chosen.forEach(each -> System.out.printf("%-9s %s#%s%n", each.areaName(), each.className(), each.method()));
            return;
        }
        String start = DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss")
                .withZone(ZoneOffset.UTC)
                .format(Instant.now());
        Search search = new Search(workers, chosen, Path.of("target/search", start), System.out);
        search.run(time);
    }

    /** Returns the command that starts a worker for each module of the test files. */
    private static Map<String, List<String>> commands(List<String> files) {
        Map<String, List<String>> commands = new TreeMap<>();
        for (String file : files) {
            int end = file.indexOf(SOURCES);
            commands.computeIfAbsent(
                            file.substring(0, end),
                            module -> new ArrayList<>(List.of(".ci/test", "--search-worker", module)))
                    .add(file.substring(end + SOURCES.length(), file.lastIndexOf('.'))
                            .replace('/', '.'));
        }
        return commands;
    }

    /** Searches for the given time, or until every property has reached its limit of findings. Then it prints and saves the summary. */
    void run(Duration time) throws IOException, InterruptedException, ExecutionException {
        Files.createDirectories(folder);
        out.println("== search, in " + folder);
        CountDownLatch active = new CountDownLatch(THREADS);
        List<Future<?>> threads = new ArrayList<>();
        try (ExecutorService executor = Executors.newFixedThreadPool(THREADS)) {
            for (int i = 0; i < THREADS; i++) {
                threads.add(executor.submit(() -> {
                    try {
                        drawCases();
                        return null;
                    } finally {
                        active.countDown();
                    }
                }));
            }
            hasEnded = !active.await(time.toMillis(), TimeUnit.MILLISECONDS);
            workers.close();
        }
        String summary = tally.summary() + String.join("", notes);
        out.print(summary);
        Files.writeString(folder.resolve("summary.txt"), summary);
        for (Future<?> thread : threads) {
            thread.get();
        }
    }

    private void drawCases() throws IOException {
        for (Optional<SearchProperty> next = tally.start(); next.isPresent() && !hasEnded; next = tally.start()) {
            try {
                runCase(next.get(), random.nextInt(FIRST_SEED, SEED_LIMIT));
            } catch (IOException e) {
                if (!hasEnded) {
                    throw e;
                }
            }
        }
    }

    private void runCase(SearchProperty property, int seed) throws IOException {
        Path caseFolder = folder.resolve(property.name().replace('#', '-') + "-" + seed);
        WorkerProcess worker = workers.take(property.module());
        long began = System.nanoTime();
        WorkerProcess.Outcome outcome = worker.run(property, seed, caseFolder);
        if (hasEnded && outcome.hasJvmEnded()) {
            long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
            notes.add("Unfinished after " + seconds + " s, when the time ended: " + property.command(seed) + "\n");
            deleteInputs(caseFolder);
            return;
        }
        tally.finish(property, outcome);
        if (outcome.finding().isPresent()) {
            // A failed test can leave threads or processes behind, so the next case gets a new JVM.
            worker.close();
            saveFinding(property.command(seed), outcome, caseFolder);
        } else {
            workers.release(property.module(), worker);
            deleteInputs(caseFolder);
            outcome.rates().stream()
                    .filter(Rate::hasAdverseTrial)
                    .forEach(rate -> notes.add("Counts against '%s' (%d of %d): %s\n"
                            .formatted(rate.name(), rate.hits(), rate.trials(), property.command(seed))));
        }
    }

    private void saveFinding(String command, WorkerProcess.Outcome outcome, Path caseFolder) throws IOException {
        String message = outcome.finding().orElseThrow();
        Files.writeString(
                Files.createDirectories(caseFolder).resolve("finding.txt"),
                command + "\n\n" + message + "\n\n" + outcome.output());
        String note = "FINDING in %s\n  %s\n  again: %s\n"
                .formatted(caseFolder, message.substring(0, Math.min(MESSAGE_LENGTH, message.length())), command);
        notes.add(note);
        out.print(note);
    }

    private static void deleteInputs(Path caseFolder) throws IOException {
        if (Files.exists(caseFolder)) {
            try (Stream<Path> inputs = Files.list(caseFolder)) {
                for (Path input : inputs.toList()) {
                    Files.delete(input);
                }
            }
            Files.delete(caseFolder);
        }
    }
}
