import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsqlsim.kit.Dsqlsim;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentStage;
import dsqlsim.report.ResultJson;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Report;
import net.jqwik.api.Reporting;
import org.junit.jupiter.api.Test;

/** Calls the kit in a project that has its own version of Jackson. */
class HostTest {
    static final Dsqlsim SMALL = Dsqlsim.yaml("""
            dsqlsim: 1
            name: small
            duration: 10s
            topology: {architecture: dsql-single-region, regions: [us-east-1]}
            workload: [{name: app, region: us-east-1, arrivals: 5/s, transactions: {reads: 1, writes: 1}}]
            objectives: {rto: 1h, rpo: 1h}
            settings: {measure.pass-share: 75%}
            """);

    static AssessmentResult assessed() {
        return SMALL.assess(AssessmentStage.MATRIX, List.of("zone")).result();
    }

    /** Frameworks switch to Jackson 3 if they find it, so the kit must not bring it. */
    @Test
    void theProjectKeepsItsOwnJackson() throws Exception {
        String version = Class.forName("com.fasterxml.jackson.annotation.JsonProperty")
                .getPackage()
                .getImplementationVersion();
        assertTrue(version.startsWith(System.getProperty("annotations")), version);
        assertThrows(ClassNotFoundException.class, () -> Class.forName("tools.jackson.databind.ObjectMapper"));
    }

    @Test
    void runs() throws Exception {
        String json = ResultJson.write(SMALL.run().hasNoViolation().result());
        assertTrue(json.startsWith("{\n  \"dsqlsim-result\": 1,"), json);
        assertEquals(json, ResultJson.write(ResultJson.read(json)));
    }

    @Test
    void assesses() throws Exception {
        String json = ResultJson.text(assessed());
        assertEquals(json, ResultJson.text(ResultJson.readAssessment(json)));
    }

    @Test
    void explores() throws Exception {
        String json = ResultJson.text(SMALL.explore(1, 1, "zone").result());
        assertEquals(json, ResultJson.text(ResultJson.readSearch(json)));
    }

    @Property(tries = 1)
    @Report(Reporting.GENERATED)
    void runsAnySeed(@ForAll long chosenSeed) {
        SMALL.seed(chosenSeed).run().hasNoViolation();
    }
}
