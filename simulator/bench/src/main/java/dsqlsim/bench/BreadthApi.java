package dsqlsim.bench;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.pgbench.LogImport;
import dsqlsim.pgbench.PgbenchImport.SqlFile;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.Judge;
import dsqlsim.report.ResultJson;
import dsqlsim.report.RunResult;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.ObjectMapper;

/** Calls one entry point of the Java API for {@link Breadth}. Its arguments are the entry point and the size of its work. */
final class BreadthApi {
    private static final int FAILED = 70;

    private BreadthApi() {}

    public static void main(String[] arguments) {
        try {
            call(arguments[0], Integer.parseInt(arguments[1]));
        } catch (Exception | Error e) {
            e.printStackTrace();
            System.exit(FAILED);
        }
    }

    private static void call(String entry, int size) throws Exception {
        switch (entry) {
            case "run" -> {
                for (int seed = 1; seed <= size; seed++) {
                    Dsqlsim.scenario("s.yaml").seed(seed).run().hasNoViolation();
                }
            }
            case "with" -> {
                Dsqlsim system = Dsqlsim.scenario("s.yaml");
                for (int i = 0; i < size; i++) {
                    system = system.with(BreadthRows.harmlessFault(i));
                }
                system.run();
            }
            case "assess" -> Dsqlsim.scenario("s.yaml").assess(AssessmentStage.MATRIX, List.of("zone"));
            case "explore" -> Dsqlsim.scenario("s.yaml").explore(size, 1);
            case "result" -> {
                RunResult result = ResultJson.read(Files.readString(Path.of("a.json")));
                System.out.println(
                        Judge.of(result) + " " + ResultJson.write(result).length());
            }
            case "log" -> {
                SqlFile schema = new SqlFile("schema.sql", Files.readString(Path.of("schema.sql")), 1);
                LogImport log = new LogImport(List.of(schema), null);
                try (InputStream file = Files.newInputStream(Path.of("log.csv"))) {
                    log.read("log.csv", file);
                }
                log.report();
            }
            case "lab" -> runInLab();
            default -> throw new IllegalArgumentException("unknown entry point " + entry);
        }
    }

    /** Starts the web UI, and asks it for one run, as its page does. */
    private static void runInLab() throws IOException, InterruptedException {
        Process lab = new ProcessBuilder(System.getenv("DSQLSIM"), "lab", "--port", "0")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try (BufferedReader lines = lab.inputReader(StandardCharsets.UTF_8)) {
            String address = lines.readLine().replaceFirst(".*(http://\\S+).*", "$1");
            String question = new ObjectMapper()
                    .writeValueAsString(Map.of("path", "s.yaml", "text", Files.readString(Path.of("s.yaml"))));
            HttpRequest request = HttpRequest.newBuilder(URI.create(address + "api/run"))
                    .POST(BodyPublishers.ofString(question))
                    .build();
            String reply = HttpClient.newHttpClient()
                    .send(request, BodyHandlers.ofString())
                    .body();
            if (!reply.contains("{\"answer\":")) {
                throw new IllegalStateException(reply);
            }
        } finally {
            lab.destroy();
            lab.waitFor(); // The time of a child counts only once it has been awaited.
        }
    }
}
