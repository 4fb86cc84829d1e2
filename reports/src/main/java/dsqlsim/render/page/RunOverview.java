package dsqlsim.render.page;

import dsqlsim.render.document.Headline;
import dsqlsim.render.summary.Summary;
import dsqlsim.report.Requirement;
import dsqlsim.report.RunResult;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The row of one scenario in the overview of a folder. It quotes the first screen of the scenario's page. */
public record RunOverview(String name, Summary summary) {
    /** The markup that distinguishes an overview from a user's own page. */
    public static final String MARKER = "<meta name=\"generator\" content=\"dsqlsim overview\">";

    /** Returns the row of a result in the subfolder {@code name}. */
    public static RunOverview of(String name, RunResult result, List<Requirement> requirements) {
        return new RunOverview(name, RunReport.summary(result, requirements));
    }

    /** Returns the relative address of the scenario's page. */
    public String link() {
        return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20") + "/" + HtmlReport.FILE_NAME;
    }

    /** Returns the cards of one measure. There are several if the faults have different objectives. */
    public List<Headline> cards(String definition) {
        return summary.screen().keyFigures().stream()
                .filter(each -> each.definition().equals(definition))
                .toList();
    }
}
