package dsqlsim.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.render.text.TerminalReport;
import dsqlsim.report.AssessmentReport;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.Verdict;
import java.util.List;

/** Checks that an assessment gives one answer. */
public final class AnswerChecks {

    /** Starts the summary of an option that changes the database. */
    public static final String MIGRATE = "Migrate";

    private AnswerChecks() {}

    public static void check(AssessmentResult result) {
        String html = AssessmentReport.html(result);
        String markdown = AssessmentReport.markdown(result);
        String terminal = TerminalReport.render(AssessmentReport.summary(result), false, 100);
        assertThat(List.of(
                        "title-block",
                        "matrix",
                        "downtime",
                        "assumed",
                        "system",
                        "findings",
                        "assumptions",
                        "again",
                        "not-tested"))
                .allMatch(id -> html.contains("id=\"" + id + "\""));
        assertThat(html.contains("id=\"margins-title\"") || result.stage() != AssessmentStage.END)
                .isTrue();
        assertThat(markdown).doesNotContainIgnoringCase("option 2");
        if (result.stage() != AssessmentStage.END) {
            assertThat(result.advice().options()).hasSizeLessThanOrEqualTo(1);
        }
        if (result.advice().options().stream()
                .anyMatch(each -> each.changed().verdict() != Verdict.MISSED
                        && each.summary().stream().noneMatch(change -> change.startsWith(MIGRATE)))) {
            assertThat(markdown + terminal).as("the present database passes").doesNotContainIgnoringCase(MIGRATE);
        }
    }

    /** Returns the text outside the folds of a page or of Markdown. */
    static String open(String document) {
        return document.replaceAll("(?s)</summary>.*?</details>", " ").replaceAll("<[^>]*>", " ");
    }
}
