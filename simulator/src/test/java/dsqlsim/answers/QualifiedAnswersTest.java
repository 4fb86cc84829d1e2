package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.CommandAnswer;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A report says when chance or a gap in the model decides its answer, and claims no cause that the run does not show. */
@Tag("long")
class QualifiedAnswersTest {
    @Test
    void failedElectionsAreNotBlamedOnMissingComponents() throws IOException {
        assertThat(run("""
                dsqlsim: 1
                duration: 55s
                topology: {architecture: dsql-single-region, regions: [us-west-2]}
                workload: [{name: app, arrivals: 20/s, timeout: 10s, transactions: {reads: 2, writes: 1}}]
                faults: [{id: f, at: 10s, for: 40s, disk: {role: journal, slow: x200}}]
                """)).containsIgnoringWhitespaces("Cause Elections fail repeatedly. Longest phase");
    }

    /** About 600 requests meet the fault, so 1 % of them are 6. */
    @ParameterizedTest
    @CsvSource({"0%, PASS, false", "0.2%, UNKNOWN, true", "1.8%, FAIL, true", "50%, FAIL, false"})
    void aVerdictWithinChanceOfItsShareRecommendsMoreRuns(String share, String verdict, boolean advised)
            throws IOException {
        String report = run("""
                dsqlsim: 1
                duration: 55s
                repeat: 1
                topology: {architecture: dsql-single-region}
                workload: [{name: app, arrivals: 20/s, retry: none, transactions: {writes: 1}}]
                faults: [{at: 10s, for: 30s, conflict: {share: %s}}]
                objectives: {rto: 5s}
                """.formatted(share));

        assertThat(report.contains("--repeat 20.")).as(report).isEqualTo(advised);
        assertThat(report).startsWith(verdict);
    }

    private static String run(String scenario) throws IOException {
        return CommandAnswer.of(scenario, "run", "--no-checks").text().replaceAll("\\s+", " ");
    }
}
