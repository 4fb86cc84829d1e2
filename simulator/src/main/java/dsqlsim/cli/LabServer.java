package dsqlsim.cli;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dsqlsim.assess.Assessor;
import dsqlsim.files.JsonFormat;
import dsqlsim.json.JsonObject;
import dsqlsim.lab.LabAssessment;
import dsqlsim.lab.LabEngine;
import dsqlsim.lab.StarterForm;
import dsqlsim.parallel.Parallel;
import dsqlsim.parallel.Tasks;
import dsqlsim.run.conclude.ProgramVersion;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * The laboratory's page with the simulator behind it, for this machine alone. A question is a POST of JSON, and its answer is a JSON value a
 * line: how much is done, and at last the answer or an error. No answer depends on an earlier question.
 */
final class LabServer implements AutoCloseable {
    /** A scenario has at most 1 MiB, and in JSON a character may take six. */
    private static final int BODY_MAX = 8 << 20;

    private static final String FILE = "[a-z-]+\\.(html|css|js|svg)";
    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "svg", "image/svg+xml");
    private static final Set<String> SIMULATING = Set.of("run", "ranges", "diff", "compare", "assess", "step");
    private static final ObjectMapper JSON = JsonFormat.mapper().build();
    private static final int CORES = Runtime.getRuntime().availableProcessors();
    private static final Tasks ALL_CORES = Parallel.on(CORES);

    private final HttpServer server;
    private final ExecutorService threads;
    private final List<String> hosts;
    private final PrintWriter err;

    /** Begins to answer; port 0 stands for any that is free. */
    LabServer(int port, PrintWriter err) throws IOException {
        this.err = err;
        // Otherwise each small answer waits about 40 ms for the browser's delayed acknowledgement.
        System.setProperty("sun.net.httpserver.nodelay", "true");
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), 0);
        int own = server.getAddress().getPort();
        hosts = List.of("127.0.0.1:" + own, "localhost:" + own, "[::1]:" + own);
        threads = Executors.newCachedThreadPool();
        server.setExecutor(threads);
        server.createContext("/", this::answer);
        server.start();
    }

    /** Where the page is. */
    URI address() {
        return URI.create("http://" + hosts.get(0) + "/");
    }

    /** Ends at once, with every run. */
    @Override
    public void close() {
        server.stop(0);
        threads.shutdownNow();
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            String path = exchange.getRequestURI().getPath();
            if (isForeign(exchange.getRequestHeaders())) {
                send(exchange, 403, "text/plain", "cross-origin requests are not allowed");
            } else if (path.startsWith("/api/")) {
                api(exchange, path.substring("/api/".length()));
            } else {
                file(exchange, path.equals("/") ? "index.html" : path.substring(1));
            }
        }
    }

    /** Pages of other sites can reach this port, also under a name of their own; none may start a run. */
    private boolean isForeign(Headers headers) {
        String origin = headers.getFirst("Origin");
        return !hosts.contains(headers.getFirst("Host"))
                || origin != null && hosts.stream().noneMatch(host -> origin.equals("http://" + host));
    }

    private static void file(HttpExchange exchange, String name) throws IOException {
        // The colours and letters are those of reports.
        String folder = name.equals("page.css") ? "/dsqlsim/report/" : "/dsqlsim/lab/";
        try (InputStream file = name.matches(FILE) ? LabServer.class.getResourceAsStream(folder + name) : null) {
            if (file == null) {
                send(exchange, 404, "text/plain", "not found");
                return;
            }
            String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            // The same files on any other host bring the simulator along, as WebAssembly.
            text = text.replace("data-engine=\"worker\"", "data-engine=\"server\"");
            String address = LabAddress.set(System.getenv(LabAddress.SETTING));
            if (address != null) {
                text = text.replace("data-address=\"\"", "data-address=\"" + address.replaceAll("[\"<>&]", "") + "\"");
            }
            send(exchange, 200, TYPES.get(name.substring(name.lastIndexOf('.') + 1)), text);
        }
    }

    private void api(HttpExchange exchange, String name) throws IOException {
        if (!exchange.getRequestMethod().equals("POST")) {
            send(exchange, 405, "text/plain", "use POST for API requests");
            return;
        }
        byte[] body = exchange.getRequestBody().readNBytes(BODY_MAX + 1);
        if (body.length > BODY_MAX) {
            // Closing a socket with unread input resets the connection, and the client can lose the reply.
            exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
            send(exchange, 413, "text/plain", "expected a scenario of at most 1 MiB");
            return;
        }
        try {
            JsonNode question = JSON.readTree(body);
            headers(exchange, "application/x-ndjson");
            exchange.sendResponseHeaders(200, 0);
            LabProgress progress = new LabProgress(exchange.getResponseBody());
            progress.await(threads.submit(() -> answer(name, question, progress)), SIMULATING.contains(name));
        } catch (JacksonException e) {
            send(exchange, 400, "text/plain", "expected JSON: " + e.getOriginalMessage());
        } catch (UncheckedIOException e) {
            // The browser disconnected, and the run has been cancelled.
        }
    }

    /** The last line of what a question is answered. */
    private String answer(String name, JsonNode question, LabProgress progress) {
        try {
            return "{\"answer\":" + ask(name, question, progress) + "}";
        } catch (InvalidScenario e) {
            return error(e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return error("The run was cancelled.");
        } catch (CancellationException e) {
            return error("The run was cancelled.");
        } catch (UncheckedIOException e) {
            throw e;
        } catch (OutOfMemoryError | StackOverflowError e) {
            return error("The simulator ran out of memory. Reduce the load or the duration of the scenario.");
        } catch (RuntimeException | AssertionError | LinkageError e) {
            err.print("internal error in dsqlsim " + ProgramVersion.NUMBER + "\n");
            e.printStackTrace(err);
            err.flush();
            return error("internal error: " + e);
        }
    }

    private static String error(String message) {
        return new JsonObject().with("error", message).toString();
    }

    private static String ask(String name, JsonNode question, LabProgress progress)
            throws InvalidScenario, InterruptedException {
        String path = JsonFormat.text(question.path("path"));
        String text = JsonFormat.text(question.path("text"));
        String original = JsonFormat.text(question.path("original"));
        return switch (name) {
            case "gallery" -> LabEngine.gallery();
            case "check" -> LabEngine.check(path, text, original);
            case "run" -> LabEngine.run(path, text, ALL_CORES, progress);
            case "ranges" -> LabEngine.ranges(path, text, ALL_CORES, progress);
            case "diff" -> LabEngine.diff(scenario(question.path("previous")), scenario(question), progress);
            case "compare" -> LabEngine.compare(path, text, ALL_CORES, progress);
            case "assess" ->
                assess(new LabAssessment(
                        path,
                        text,
                        JsonFormat.text(question.path("alternative")),
                        JsonFormat.text(question.path("until")),
                        progress,
                        progress::event));
            case "step" ->
                LabEngine.step(
                        path,
                        text,
                        JsonFormat.text(question.path("breakpoint")),
                        question.path("event").asDouble(0),
                        JsonFormat.text(question.path("transaction")),
                        question.path("every").asBoolean(false),
                        progress);
            case "breakpoints" -> LabEngine.breakpoints();
            case "override" -> LabEngine.override(path, text, texts(question.path("overrides")));
            case "set" ->
                LabEngine.set(
                        path,
                        text,
                        JsonFormat.text(question.path("id")),
                        JsonFormat.text(question.path("value")),
                        original);
            case "pull" ->
                LabEngine.pull(
                        path,
                        text,
                        JsonFormat.text(question.path("fault")),
                        question.path("nanos").asDouble(0));
            case "starter" ->
                StarterForm.submit(
                        texts(question.path("regions")),
                        JsonFormat.text(question.path("load")),
                        JsonFormat.text(question.path("failure")),
                        JsonFormat.text(question.path("rto")),
                        JsonFormat.text(question.path("rpo")));
            case "model" -> LabEngine.model();
            case "schema" -> LabEngine.schema();
            case "regions" -> LabEngine.regions();
            default -> throw new IllegalArgumentException("unknown API route " + name);
        };
    }

    private static List<String> texts(JsonNode list) {
        return list.valueStream().map(JsonFormat::text).toList();
    }

    private static Scenario scenario(JsonNode question) throws InvalidScenario {
        return ScenarioReader.read(
                JsonFormat.text(question.path("path")), JsonFormat.text(question.path("text")), List.of());
    }

    private static String assess(LabAssessment assessment) throws InterruptedException {
        try {
            return assessment.answer(Assessor.assess(assessment.request(), CORES, null, null, assessment));
        } catch (IOException e) {
            throw new UncheckedIOException(e); // A store in memory cannot fail, so the browser has disconnected.
        }
    }

    private static void send(HttpExchange exchange, int status, String type, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        headers(exchange, type);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
    }

    private static void headers(HttpExchange exchange, String type) {
        Headers headers = exchange.getResponseHeaders();
        headers.set("Content-Type", type);
        headers.set("Cache-Control", "no-cache"); // The next version of the program has the same address.
        headers.set("X-Content-Type-Options", "nosniff");
        headers.set(
                "Content-Security-Policy",
                "frame-ancestors 'self'"); // A page of another site can't start runs by links, either.
    }
}
