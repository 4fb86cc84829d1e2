package dsqlsim.study;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.Library;
import dsqlsim.testing.ExternalTool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The SQL of docs/studies.md finds something in a study. */
@Tag("external")
@Tag("long")
class StudiesPageTest {
    private static final Path PAGE = Path.of("../../docs/studies.md");
    private static final Pattern QUERY = Pattern.compile("```sql\n(.*?)```", Pattern.DOTALL);

    @TempDir
    private Path folder;

    @Test
    void everyQueryFindsSomething() throws Exception {
        ExternalTool.DUCKDB.require(DriverManager.drivers()
                .anyMatch(each -> each.getClass().getName().contains("DuckDB")));
        Scenario scenario = Library.load("detection-time", List.of("duration=30s"));
        Study study = new Study(Study.plan(scenario, Map.of("membership.detect", List.of("1500ms", "3s")), 2, 1, true));
        new StudyWork(study, StudyFolder.open(folder, study.plan()), 0, study.batches() - 1, null).run(2);
        int queries = 0;
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = connection.createStatement()) {
            Matcher query = QUERY.matcher(Files.readString(PAGE));
            while (query.find()) {
                String text = query.group(1).replace("'study/", "'" + folder + "/");
                if (statement.execute(text)) {
                    try (ResultSet found = statement.getResultSet()) {
                        assertThat(found.next()).as(text).isTrue();
                        queries++;
                    }
                }
            }
        }
        assertThat(queries).isEqualTo(3);
    }
}
