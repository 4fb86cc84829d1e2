package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.CommandAnswer;
import dsqlsim.diagnosis.BilledInstances;
import dsqlsim.files.JsonFormat;
import dsqlsim.render.narrative.DatabaseName;
import dsqlsim.render.page.ReportPage;
import dsqlsim.render.study.ComparisonReport;
import dsqlsim.render.text.MarkdownReport;
import dsqlsim.report.Comparison;
import dsqlsim.report.Comparison.ComparisonRow;
import dsqlsim.report.Comparison.PromiseResult;
import dsqlsim.report.Comparison.PromiseVerdict;
import dsqlsim.report.Verdict;
import dsqlsim.report.WorstCase;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.text.Figures;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.DeserializationFeature;

/** The counterpart of {@link DocumentAgreesTest} for {@code compare} and {@code decide}: terminal, page and JSON agree. */
@Tag("slow")
class ComparisonAgreesTest {
    private static final String FEW_RUNS = "--set=measure.pass-share=75%";
    private static final Pattern COST = Pattern.compile("\\$\\d+([,.]\\d+)*");

    private static final String REGION_LOSS = """
            dsqlsim: 1
            duration: 30s
            topology: {architecture: active-active-lww, regions: [us-east-1, us-east-2]}
            workload: [{arrivals: 5/s, timeout: 2s, transactions: {writes: 1}, routing: {failover: [us-east-2]}}]
            settings: {self-managed.provision: 1m, self-managed.validate: 1s, self-managed.data-size: 1GB, operator.decision-time: 5s}
            faults: [{at: 10s, region-outage: us-east-1}]
            objectives: {region: {rto: 1s, rpo: 0s}}
            """;

    @TempDir
    private Path folder;

    @Test
    @Tag("long")
    void aComparisonAgreesWithTheRunsThatItsVerdictsAdd() throws Exception {
        Comparison comparison =
                check(REGION_LOSS, "compare", "--architectures=active-active-lww,self-managed,aurora-multi-az");

        WorstCase restored = comparison.worst().get(1);
        assertThat(restored.lost()).isPositive();
        assertThat(restored.findings().share().runs()).isGreaterThan(comparison.repeat());
    }

    @Test
    @Tag("long")
    void aDecisionAgreesWithTheRunsThatItsVerdictsAdd() throws Exception {
        check(REGION_LOSS, "decide", "--architectures=active-active-lww,aurora-multi-az", "--repeat=1", "--rto=1s");
    }

    @Test
    @Tag("manual")
    @Searched(SearchArea.ANSWERS)
    void generatedComparisonsAgree() throws Exception {
        AnswerProperty property = system -> check(
                system.withFault() + UserSystem.objectives("rto: " + system.choices.any("3s", "45s") + ", rpo: 0s"),
                "compare",
                FEW_RUNS);
        property.checkAll(UserSystem.sequence(1));
    }

    @Test
    @Tag("manual")
    @Searched(SearchArea.ANSWERS)
    void generatedDecisionsAgree() throws Exception {
        AnswerProperty property = system -> check(
                system.withoutFaults(),
                "decide",
                "--repeat=1",
                "--rto=" + system.choices.any("60s", "8h"),
                "--rpo=" + system.choices.any("0s", "30h"),
                FEW_RUNS);
        property.checkAll(UserSystem.sequence(1, Map.of("loop", "open")));
    }

    private Comparison check(String scenario, String command, String... options) throws Exception {
        Path json = folder.resolve("out.json");
        String terminal = CommandAnswer.of(
                        scenario,
                        command,
                        Stream.concat(Stream.of(options), Stream.of("--json=" + json))
                                .toArray(String[]::new))
                .text()
                .replaceFirst("\nwrote .*", "");
        Comparison comparison = JsonFormat.mapper()
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                .build()
                .readValue(json.toFile(), Comparison.class);
        String markdown = MarkdownReport.render(ComparisonReport.of(comparison));
        String page = ReportPage.render(ComparisonReport.of(comparison), comparison.version());

        assertThat(terminal.lines()).allMatch(each -> each.length() <= 100 || each.contains("dsqlsim run "));
        assertThat(terminal).containsOnlyOnce("  Result ").contains("--html");
        List<String> costs = comparison.worst().stream()
                .flatMap(each -> Stream.of(comparison.costOf(each).least(), each.costMonth()))
                .map(each -> Figures.value(each, "USD"))
                .toList();
        for (String document : List.of(terminal, markdown, page)) {
            comparison.hardest().stream()
                    .flatMap(each -> BilledInstances.of(each.cost().items()).stream())
                    .forEach(size -> assertThat(document).containsIgnoringWhitespaces(size));
            String unlabelled = document.replaceFirst("(?s)ifferences from [^\\n<]+ in run.*", "");
            assertThat(COST.matcher(unlabelled).results().map(MatchResult::group))
                    .hasSameElementsAs(costs);
        }
        if (comparison.table().stream().anyMatch(each -> each.name().equals("gave-up"))) {
            assertThat(markdown).doesNotContain("not counted");
        }
        for (int i = 0; i < comparison.worst().size(); i++) {
            WorstCase design = comparison.worst().get(i);
            checkRows(comparison, i);
            checkGuarantees(comparison, design);
            if (design.verdict() != null && design.verdict() != Verdict.MET) {
                assertThat(terminal).containsPattern("\nCauses(.+\n)*.*" + DatabaseName.of(design) + "[,:]");
            }
        }
        return comparison;
    }

    /** A row repeats the summary, or names other runs. */
    private static void checkRows(Comparison comparison, int column) {
        WorstCase design = comparison.worst().get(column);
        // Outside an outage, a failed transaction weighs more in its own region than among the transactions of all
        // regions.
        long regions = comparison.table().stream()
                .filter(each -> each.name().startsWith("availability-time"))
                .count();
        double tolerance = regions > 1 ? 0.005 : 1e-9;
        double longest = 0;
        for (ComparisonRow row : comparison.table()) {
            Double value = row.cells().get(column).value();
            if (value == null) {
                continue;
            }
            switch (row.name().replaceFirst("\\(.*", "")) {
                case "cost" -> assertThat(value).isEqualTo(design.costMonth());
                case "lost" -> assertThat(value.longValue()).isEqualTo(design.lost());
                case "rpo" -> assertThat(value).isEqualTo(design.rpo());
                case "rto" -> longest = Math.max(longest, value);
                case "availability-time" ->
                    assertThat(value).isGreaterThan(design.detail().availabilityTime() - tolerance);
                default -> assertThat(row.basis()).as(row.name()).contains("run");
            }
        }
        if (design.rto() != null) {
            assertThat(longest).as("RTO of %s", design.architecture()).isEqualTo(design.rto());
        }
    }

    private static void checkGuarantees(Comparison comparison, WorstCase design) {
        List<PromiseResult> own = comparison.promises().stream()
                .filter(each -> each.architecture().equals(design.architecture()))
                .toList();
        boolean oneDisruption =
                own.stream().filter(each -> each.promise().startsWith("rpo")).count() == 1;
        long missing = design.lost() > 0 ? design.lost() : design.unavailable();
        for (PromiseResult each : own) {
            boolean ofData = each.promise().equals("durability")
                    || (oneDisruption && each.promise().startsWith("rpo"));
            if (ofData && missing > 0 && each.verdict() != PromiseVerdict.VIOLATED) {
                assertThat(each.verdict()).as("%s", each).isNotEqualTo(PromiseVerdict.HOLDS);
                assertThat(each.found())
                        .startsWith(
                                design.lost() == 0 && design.allUnavailable()
                                        ? "all data"
                                        : Figures.count(missing) + " commit");
            }
            if (oneDisruption && each.promise().startsWith("rto") && design.rto() != null) {
                assertThat(each.found()).isEqualTo("RTO " + Figures.duration(design.rto()));
            }
        }
    }
}
