package dsqlsim.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.remedy.FileEdits;
import dsqlsim.render.text.TerminalReport;
import dsqlsim.report.AssessmentAdvice.LineEdit;
import dsqlsim.report.AssessmentReport;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentStage;
import dsqlsim.yaml.Document;
import dsqlsim.yaml.YamlMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The fix follows from the finding, and its printed lines give the changed system. */
class PastedFixTest {

    private static final Pattern PLACE = Pattern.compile("# (Add after|Replace|Delete) lines? (\\d+)(?: to (\\d+))?.*");

    private static final String BLOCK = """
            # The shop.
            dsqlsim: 1
            workload:
              - timeout: 9s  # too long
                name: api
                client: [hikaricp]

              # The second one.
              - name: jobs
                connections:
                  pool: 3
            settings:
              backup.every: 24h
            """;

    private static final List<String> STYLES = List.of(
            BLOCK,
            BLOCK.replace("\n", "\r\n"),
            "---\n" + BLOCK.strip(),
            BLOCK.replace("\n  ", "\n      "),
            BLOCK.replace("\n  ", "\n").replace("backup", "  backup"),
            "dsqlsim: 1\nworkload:\n  - {name: 'a: #1', client: [pgx]}\nsettings: {backup.every: 24h}\n",
            "dsqlsim: 1\nworkload: [{name: a},\n  {name: b,\n   timeout: 9s}]\n",
            "dsqlsim: 1\nworkload:\n  -\n    name: a\n  - {name: b,\n     timeout: 9s}\nsettings:\n",
            "dsqlsim: 1\nworkload:\n  - &a\n    name: a\n  - <<: *a\n    name: b\n",
            "dsqlsim: 1\nquestion: |\n  Why: this?\nworkload:\n  - name: a\n",
            "{\n\"dsqlsim\": 1,\n\"workload\": [{\"name\": \"a\"}]\n}\n");

    private static final List<Consumer<YamlMap>> CHANGES = List.of(
            file -> file.list("workload").maps().get(0).put("timeout", "2s"),
            file -> file.list("workload")
                    .maps()
                    .forEach(each -> each.map("connections").put("pool", 40)),
            file -> file.list("workload").maps().forEach(each -> each.remove("client")),
            file -> file.map("settings").put("backup.point-in-time", "on"),
            file -> file.map("settings").remove("backup.every"),
            file -> file.list("monitoring").add(Map.of("name", "a, b")));

    /** Follows the printed instructions from top to bottom. */
    static String pasted(String text, List<LineEdit> patch) {
        List<String> lines = new ArrayList<>(text.lines().toList());
        int at = 0;
        for (String printed :
                patch.stream().flatMap(each -> each.printed().stream()).toList()) {
            Matcher place = PLACE.matcher(printed);
            if (place.matches()) {
                int last = Integer.parseInt(place.group(place.group(3) == null ? 2 : 3));
                at = place.group(1).equals("Add after") ? last : Integer.parseInt(place.group(2)) - 1;
                lines.subList(at, last).clear();
            } else {
                lines.add(at++, printed);
            }
        }
        return String.join("\n", lines) + "\n";
    }

    @Test
    @Tag("slow")
    void everyCombinationOfChangesPastesIntoEveryStyle() {
        for (String text : STYLES) {
            for (int chosen = 0; chosen < 1 << CHANGES.size(); chosen++) {
                YamlMap after = Document.editable(text);
                for (int i = 0; i < CHANGES.size(); i++) {
                    if (((chosen >> i) & 1) == 1) {
                        CHANGES.get(i).accept(after);
                    }
                }
                List<LineEdit> patch = LineEdits.of(text, Document.editable(text), after);

                assertThat(FileEdits.between(after, Document.editable(pasted(text, patch))))
                        .as(text)
                        .isEmpty();
                if (!text.startsWith("{")) {
                    String untouched = text.contains("jobs") ? "name: jobs" : "dsqlsim";
                    assertThat(patch.toString()).as(text).doesNotContain(untouched);
                }
            }
        }
    }

    @Test
    void anOptionOfTheCommandIsNoEdit() {
        YamlMap before = Document.editable(BLOCK).put("seed", 7);
        before.map("settings").put("measure.pass-share", "75%");
        YamlMap after = before.copy();
        after.map("settings").put("backup.every", "1h");

        assertThat(LineEdits.of(BLOCK, before, after))
                .containsExactly(new LineEdit(12, 1, List.of("  backup.every: 1h")));
    }

    @Test
    @Tag("long")
    void onlyTheWorkloadThatMissesIsChanged() {
        String text = """
                dsqlsim: 1
                duration: 60s
                topology: {architecture: dsql-single-region, regions: [us-west-2]}
                workload:
                  - {name: api, arrivals: 4/s, timeout: 3s, client: [hikaricp], transactions: {writes: 1}}
                  - {name: jobs, clients: {count: 6, think: 300ms}, client: [hikaricp], transactions: {writes: 1, work: 200ms}}
                faults: [{id: f, at: 15s, zone-outage: us-west-2a}]
                objectives: {zone: {rto: 40s}}
                """;

        AssessmentResult result = AdviceChecks.check(text, List.of("f"), AssessmentStage.ADVICE);

        assertThat(result.advice().options().get(0).edits()).containsExactly("workload.jobs.timeout: 2s");
        assertThat(terminal(result))
                .contains("only for 'jobs'", "\n" + text.lines().toList().get(5).replace("}}", "}, timeout: 2s}\n"));
    }

    @Test
    @Tag("long")
    void aRemedyThatLacksOnlyAKeyIsShownWithThatKey() {
        AssessmentResult result = AdviceChecks.check("""
                dsqlsim: 1
                duration: 60s
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
                workload: [{name: web, arrivals: 4/s, timeout: 2s, transactions: {writes: 1}}]
                faults: [{id: f, at: 15s, region-outage: us-east-1}]
                objectives: {region: {rto: 10s}}
                """, List.of("f"), AssessmentStage.ADVICE);

        assertThat(result.recommendation()).isNull();
        assertThat(terminal(result).replaceAll("\\s+", " "))
                .contains("routing: {failover: [us-east-2]}")
                .containsOnlyOnce("application: external")
                .contains(
                        "objective: RTO 10 s). With the fix, the database met them in a first test, but a pass needs the key 'application'. This assessment",
                        "Fix: Give the clients a failover endpoint in another region. # Replace");
    }

    private static String terminal(AssessmentResult result) {
        return TerminalReport.render(AssessmentReport.summary(result), false, 100);
    }
}
