package dsqlsim.answers;

import static dsqlsim.answers.Gate.assertFails;
import static dsqlsim.answers.Gate.assertFailsOrNames;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.answers.PlantedMiss.MissKind;
import dsqlsim.assess.Assessor;
import dsqlsim.assess.matrix.AssessmentRequest;
import dsqlsim.assess.matrix.CellRun;
import dsqlsim.cli.CommandAnswer;
import dsqlsim.kit.Dsqlsim;
import dsqlsim.lab.LabAssessment;
import dsqlsim.lab.LabEngine;
import dsqlsim.parallel.Tasks;
import dsqlsim.report.PassStatus;
import dsqlsim.report.UnjudgedExpectations;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The ways to a verdict of the command line and of the web UI's engine. */
final class CommandGates {
    private static final Pattern SAVED = Pattern.compile("dsqlsim (run|replay[-a-z ]*) '?(\\S*miss-[^\\s']+[.]yaml)");

    static final List<Gate> COMMANDS = List.of(
            Gate.of("run", (miss, folder) -> run(miss), "run"),
            Gate.of("run --repeat", (miss, folder) -> run(miss, "--repeat", "2")),
            Gate.of("run --estimate", (miss, folder) -> run(miss, "--estimate")),
            Gate.of("run --repeat --estimate", (miss, folder) -> run(miss, "--repeat", "2", "--estimate")),
            Gate.of("sweep", CommandGates::sweep, "sweep"),
            Gate.of("diff", CommandGates::diff, "diff"),
            Gate.of("compare", CommandGates::compare, "compare"),
            Gate.of("compare's added runs", CommandGates::compareAddedRuns),
            Gate.of("replay", CommandGates::replay, "replay"));

    static final List<Gate> STUDIES = List.of(
            Gate.of("assess", CommandGates::assess, "assess"),
            Gate.of("assess with several files", CommandGates::review),
            Gate.of("explore --objectives", CommandGates::explore, "explore"),
            Gate.of("decide --workload", CommandGates::decide, "decide"),
            Gate.of("risk", CommandGates::risk, "risk"));

    static final List<Gate> WEB_UI = List.of(
            Gate.of("web run", CommandGates::webRun, "lab", "LabEngine.run"),
            Gate.of("web ranges", CommandGates::webRanges, "LabEngine.ranges"),
            Gate.of("web diff", CommandGates::webDiff, "LabEngine.diff"),
            Gate.of("web compare", CommandGates::webCompare, "LabEngine.compare"),
            Gate.of("web assessment", CommandGates::webAssessment, "LabAssessment.run", "LabAssessment.answer"));

    private CommandGates() {}

    private static void run(PlantedMiss miss, String... options) throws IOException {
        CommandAnswer answer = CommandAnswer.of(miss.text(), "run", options);
        assertFails(miss, passes(answer), answer.text());
        assertFails(miss, !answer.junit().contains("<failure"), answer.junit());
    }

    private static boolean passes(CommandAnswer answer) {
        return answer.status() == 0 || answer.badge() == PassStatus.PASS;
    }

    private static void sweep(PlantedMiss miss, Path folder) throws IOException {
        CommandAnswer answer =
                CommandAnswer.of(OneSeed.scenario(miss.text()), "sweep", "--vary", "workload.app.timeout=4s");
        String text = answer.text();
        assertFails(
                miss, answer.status() == 0 || text.startsWith("PASS") || !text.matches("(?s).*(FAIL|UNKNOWN).*"), text);
    }

    private static void diff(PlantedMiss miss, Path folder) throws IOException {
        Path passing = Files.writeString(folder.resolve("passing.yaml"), miss.passing());
        String text = CommandAnswer.of(OneSeed.scenario(miss.text()), "diff", passing.toString())
                .text();
        assertFails(miss, !text.matches("(?s).*(FAIL|UNKNOWN).*"), text);
    }

    private static void compare(PlantedMiss miss, Path folder) throws IOException {
        CommandAnswer answer = CommandAnswer.of(
                miss.text(), "compare", "--architectures", miss.system().architecture(), "--as-written");
        assertFails(miss, passes(answer), answer.text());
    }

    /** Plants a limit that the first run just meets. A comparison must not pass it beside a longer RTO of a further run. */
    private static void compareAddedRuns(PlantedMiss miss, Path folder) throws IOException {
        if (miss.kind() != MissKind.OBJECTIVE) {
            return; // Only these systems are known to have downtime.
        }
        double first = PlantedMiss.downtime(Dsqlsim.yaml(miss.passing()).run().result());
        long limitMillis = Math.round(1_000 * first) + 1;
        Path json = folder.resolve("comparison.json");
        CommandAnswer answer = CommandAnswer.of(
                miss.passing() + "expect: [rto <= " + limitMillis + "ms]\n",
                "compare",
                "--architectures=" + miss.system().architecture(),
                "--as-written",
                "--set=measure.pass-share=90%",
                "--json=" + json);
        double shown = json(Files.readString(json)).at("/worst/0/rto").asDouble();
        assertThat(passes(answer) && shown > limitMillis / 1e3)
                .as("it passes beside an RTO of %s s:%n%s", shown, answer.text())
                .isFalse();
    }

    private static void replay(PlantedMiss miss, Path folder) throws IOException {
        String file =
                Files.writeString(folder.resolve("system.yaml"), miss.text()).toString();
        CommandAnswer answer = CommandAnswer.ofArguments(List.of("replay", "--objectives", file));
        boolean named = miss.kind() == MissKind.EXPECTATION && UnjudgedExpectations.isIn(answer.text());
        assertFails(miss, passes(answer) && !named, answer.text());
    }

    private static void assess(PlantedMiss miss, Path folder) throws Exception {
        List<String> formats = List.of("html", "json", "markdown", "junit");
        CommandAnswer answer = study(miss.text(), "assess", formats, folder, "--until=matrix", "--only=" + miss.row());
        assertFailsOrNames(miss, answer.status() == 0, outputs(answer, formats, folder));
    }

    /** The first design lacks a planted expectation or fault, so it must not hide that of the second. Objectives must be equal. */
    private static void review(PlantedMiss miss, Path folder) throws Exception {
        List<String> formats = List.of("html", "json", "markdown", "junit");
        String first = miss.kind() == MissKind.OBJECTIVE ? miss.text() : miss.passing();
        CommandAnswer answer = study(
                first,
                "assess",
                formats,
                folder,
                Files.writeString(folder.resolve("planted.yaml"), miss.text()).toString(),
                "--only=" + miss.row() + (miss.kind() == MissKind.FAULT ? ",instance" : ""));
        List<String> outputs = outputs(answer, formats, folder);
        boolean recommended = json(outputs.get(2)).get("recommended").asString().equals("planted");
        assertFailsOrNames(miss, answer.status() == 0 || recommended, outputs);
    }

    private static void explore(PlantedMiss miss, Path folder) throws Exception {
        List<String> formats = List.of("html", "json", "junit");
        CommandAnswer answer = study(
                miss.text(),
                "explore",
                formats,
                folder,
                "--objectives",
                "--kinds=" + miss.row(),
                "--runs=1",
                "--out=" + folder);
        List<String> outputs = outputs(answer, formats, folder);
        assertFailsOrNames(miss, answer.status() == 0, outputs);
        for (JsonNode finding : json(outputs.get(2)).get("findings")) {
            assertSavedFileFails(finding.get("reproduce").asString());
        }
    }

    /** Executes the first command of a message that names a saved counterexample. */
    static void assertSavedFileFails(String message) {
        Matcher saved = SAVED.matcher(message);
        assertThat(saved.find()).as("a saved file in %s", message).isTrue();
        List<String> arguments = new ArrayList<>(List.of(saved.group(1).split(" ", -1)));
        arguments.add(saved.group(2));
        CommandAnswer answer = CommandAnswer.ofArguments(arguments);
        assertThat(answer.status())
                .as("the counterexample passes:%n%s", answer.text())
                .isNotZero();
    }

    /** The command takes its failure and its objectives from its options, so only an expectation can be planted. */
    private static void decide(PlantedMiss miss, Path folder) throws IOException {
        if (miss.kind() == MissKind.EXPECTATION) {
            List<String> formats = List.of("html", "json", "markdown");
            CommandAnswer answer =
                    study(miss.text(), "decide", formats, folder, "--architectures=active-active-lww", "--repeat=1");
            assertFailsOrNames(miss, answer.status() == 0, outputs(answer, formats, folder));
        }
    }

    private static void risk(PlantedMiss miss, Path folder) throws IOException {
        List<String> formats = List.of("html", "json", "markdown");
        String architecture = "--architectures=" + miss.system().architecture();
        CommandAnswer answer = study(miss.textForRisk(), "risk", formats, folder, architecture, "--runs=2");
        assertFailsOrNames(miss, passes(answer), outputs(answer, formats, folder));
    }

    private static CommandAnswer study(
            String scenario, String command, List<String> formats, Path folder, String... options) throws IOException {
        List<String> all = new ArrayList<>(List.of(options));
        formats.forEach(each -> all.add("--" + each + "=" + folder.resolve("result." + each)));
        return CommandAnswer.of(scenario, command, all.toArray(String[]::new));
    }

    private static List<String> outputs(CommandAnswer answer, List<String> formats, Path folder) throws IOException {
        List<String> outputs = new ArrayList<>(List.of(answer.text()));
        for (String each : formats) {
            outputs.add(Files.readString(folder.resolve("result." + each)));
        }
        return outputs;
    }

    private static void webRun(PlantedMiss miss, Path folder) throws Exception {
        JsonNode answer = json(LabEngine.run("system.yaml", miss.text(), Tasks.IN_TURN, share -> {}));
        assertFails(miss, passes(answer), answer.get("failures").toString());
    }

    private static void webRanges(PlantedMiss miss, Path folder) throws Exception {
        JsonNode answer = json(LabEngine.ranges("system.yaml", miss.text(), Tasks.IN_TURN, share -> {}));
        assertFails(miss, passes(answer), answer.get("failures").toString());
    }

    private static void webDiff(PlantedMiss miss, Path folder) throws Exception {
        JsonNode answer = json(LabEngine.diff(
                ScenarioReader.read("passing.yaml", miss.passing(), List.of()),
                ScenarioReader.read("system.yaml", miss.text(), List.of()),
                share -> {}));
        String report = answer.get("report").asString();
        assertFails(miss, !report.matches("(?s).*(FAIL|UNKNOWN).*"), report);
    }

    private static void webCompare(PlantedMiss miss, Path folder) throws Exception {
        JsonNode answer = json(LabEngine.compare("system.yaml", miss.text(), Tasks.IN_TURN, share -> {}));
        assertFails(miss, passes(answer), answer.get("failures").toString());
    }

    private static void webAssessment(PlantedMiss miss, Path folder) throws Exception {
        LabAssessment lab = new LabAssessment("system.yaml", miss.text(), "", "matrix", share -> {}, event -> {});
        // The web UI assesses all rows. The others would take most of this test's time.
        AssessmentRequest all = lab.request();
        AssessmentRequest oneRow = new AssessmentRequest(
                all.scenario(),
                all.seed(),
                all.alternatives(),
                all.rtoNanos(),
                all.rpoNanos(),
                all.until(),
                List.of(miss.row()));
        JsonNode answer = json(lab.answer(new Assessor(oneRow, CellRun::simulate, Tasks.IN_TURN, lab).run()));
        assertFailsOrNames(miss, passes(answer), List.of(answer.get("report").asString()));
    }

    private static boolean passes(JsonNode answer) {
        return !List.of("FAIL", "UNKNOWN").contains(answer.at("/status/text").asString());
    }

    private static JsonNode json(String text) throws IOException {
        return new ObjectMapper().readTree(text);
    }
}
