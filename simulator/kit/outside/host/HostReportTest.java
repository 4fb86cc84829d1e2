import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsqlsim.pgbench.LogImport;
import dsqlsim.pgbench.PgbenchImport.SqlFile;
import dsqlsim.report.AssessmentReport;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Calls the code whose libraries only dsqlsim-simulator brings. */
class HostReportTest {
    @Test
    void rendersAndImports() throws Exception {
        assertTrue(AssessmentReport.html(HostTest.assessed()).contains("</html>"));

        String line = """
                {"timestamp":"2026-01-01 00:00:0%d.000 UTC","pid":7,"session_id":"a.7","error_severity":"LOG",\
                "message":"duration: 1.0 ms  statement: update t set v = 1 where id = 2"}
                """;
        SqlFile schema = new SqlFile("schema.sql", "create table t (id int primary key, v int);", 1);
        LogImport log = new LogImport(List.of(schema), null);
        String text = line.formatted(1) + line.formatted(2);
        log.read("log.json", new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)));
        assertFalse(log.isEmpty());
    }
}
