package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.lab.LabEngine;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The laboratory's server answers its own page, and nobody else. */
@Isolated
class LabServerTest {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String TEXT = """
            dsqlsim: 1
            question: Does it run?
            duration: 10s
            topology: {regions: [us-east-1]}
            workload: [{name: w, region: us-east-1, arrivals: 20/s, transactions: [{name: t, writes: 1}]}]
            """;

    private static final StringWriter ERR = new StringWriter();
    private static LabServer server;

    @BeforeAll
    static void start() throws IOException {
        server = new LabServer(0, new PrintWriter(ERR));
    }

    @AfterAll
    static void stop() {
        server.close();
        assertThat(ERR.toString()).isEmpty();
    }

    @Test
    void thePageIsThere() throws IOException, InterruptedException {
        HttpResponse<String> page = send(HttpRequest.newBuilder(server.address()));
        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.headers().firstValue("Content-Security-Policy")).contains("frame-ancestors 'self'");
        assertThat(page.body()).contains("data-engine=\"server\"").doesNotContain("data-engine=\"worker\"");
        for (String file : List.of("lab.js", "lab.css", "page.css", "frame.html")) {
            assertThat(send(HttpRequest.newBuilder(at(file))).statusCode())
                    .as(file)
                    .isEqualTo(200);
        }
        for (String file : List.of("nothing.js", "../ledger/ledger.yaml", "%2e%2e/report/page.js", "LabEngine.class")) {
            assertThat(send(HttpRequest.newBuilder(at(file))).statusCode())
                    .as(file)
                    .isEqualTo(404);
        }
    }

    @Test
    void aTextIsCheckedAndRun() throws IOException, InterruptedException {
        List<JsonNode> checked = ask("check", TEXT + "x: 1\n");
        assertThat(checked).hasSize(1);
        assertThat(checked.get(0).at("/answer/problems/0/line").asInt()).isEqualTo(6);
        List<JsonNode> run = ask("run", TEXT);
        assertThat(run).hasSizeGreaterThan(10);
        assertThat(run)
                .filteredOn(line -> !line.at("/event/first").isMissingNode())
                .hasSize(1);
        assertThat(run.subList(0, run.size() - 1))
                .filteredOn(line -> !line.has("event"))
                .allSatisfy(line -> assertThat(line.get("progress").asDouble()).isBetween(0.0, 1.0));
        assertThat(run.get(run.size() - 1).at("/answer/report").asString()).startsWith("<!doctype html>");
        // Heartbeats can precede the answer.
        assertThat(ask("run", TEXT + "x: 1\n"))
                .last()
                .satisfies(line -> assertThat(line.path("error").asString()).contains("a.yaml:6:1: unknown field 'x'"));
    }

    @Test
    void pagesOfOtherSitesAreRefused() throws IOException, InterruptedException {
        HttpRequest.Builder run = HttpRequest.newBuilder(at("api/gallery")).POST(BodyPublishers.ofString("{}"));
        String own = server.address().toString().replaceFirst("/$", "");
        assertThat(send(run.copy().header("Origin", own)).statusCode()).isEqualTo(200);
        for (String origin : List.of("http://example.com", "null", own.replace("http", "https"), own + "0")) {
            assertThat(send(run.copy().header("Origin", origin)).statusCode())
                    .as(origin)
                    .isEqualTo(403);
        }
        // A name of another site that leads here.
        assertThat(raw("GET / HTTP/1.1\r\nHost: example.com\r\n\r\n", 1)).containsExactly("HTTP/1.1 403 Forbidden");
    }

    @Test
    void whatIsNoQuestionIsRefused() throws IOException, InterruptedException {
        assertThat(send(HttpRequest.newBuilder(at("api/gallery"))).statusCode()).isEqualTo(405);
        assertThat(send(HttpRequest.newBuilder(at("api/check")).POST(BodyPublishers.ofString("{")))
                        .statusCode())
                .isEqualTo(400);
        assertThat(send(HttpRequest.newBuilder(at("api/check")).POST(BodyPublishers.ofString(" ".repeat(9 << 20))))
                        .statusCode())
                .isEqualTo(413);
    }

    @Test
    void aRunEndsWithItsPage() throws IOException, InterruptedException {
        String body = question(TEXT.replace("10s", "24h"));
        List<String> lines = raw(
                "POST /api/run HTTP/1.1\r\nHost: " + server.address().getAuthority() + "\r\nContent-Length: "
                        + body.length() + "\r\n\r\n" + body,
                10);
        assertThat(lines).anyMatch(line -> line.startsWith("{\"progress\":"));
        // The limit is CPU time: with a long limit of real time, the run could end without being cancelled.
        Duration limit = cpuTime().plusMinutes(1);
        while (isRunning() && cpuTime().compareTo(limit) < 0) {
            Thread.sleep(100);
        }
        assertThat(isRunning()).isFalse();
    }

    private static Duration cpuTime() {
        return ProcessHandle.current().info().totalCpuDuration().orElseThrow();
    }

    private static boolean isRunning() {
        return Thread.getAllStackTraces().values().stream()
                .flatMap(Stream::of)
                .anyMatch(frame -> frame.getClassName().equals(LabEngine.class.getName()));
    }

    /** The first lines of an answer, after which the connection is closed. */
    private static List<String> raw(String request, int lines) throws IOException {
        try (Socket socket = new Socket("127.0.0.1", server.address().getPort())) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            BufferedReader answer =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            return Stream.generate(() -> line(answer)).limit(lines).toList();
        }
    }

    private static String line(BufferedReader reader) {
        try {
            return reader.readLine();
        } catch (IOException e) {
            throw new AssertionError(e);
        }
    }

    private static List<JsonNode> ask(String name, String text) throws IOException, InterruptedException {
        String answer = send(HttpRequest.newBuilder(at("api/" + name)).POST(BodyPublishers.ofString(question(text))))
                .body();
        return JSON.readerFor(JsonNode.class).<JsonNode>readValues(answer).readAll();
    }

    private static String question(String text) throws IOException {
        return JSON.writeValueAsString(
                JSON.createObjectNode().put("path", "a.yaml").put("text", text));
    }

    private static URI at(String path) {
        return URI.create(server.address() + path);
    }

    private static HttpResponse<String> send(HttpRequest.Builder request) throws IOException, InterruptedException {
        return HttpClient.newHttpClient().send(request.build(), BodyHandlers.ofString());
    }
}
