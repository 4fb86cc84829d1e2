package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.render.summary.Summarizer;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.text.Figures;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** If a miss rests on leaders in a region without clients, the Cause gives the RTO with all leaders in the active region. */
@Tag("slow")
class IdleLeadersTest {
    private static final String SYSTEM = """
            dsqlsim: 1
            duration: 12s
            topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
            settings: {adjudicator.promise-interval: 20ms}
            workload: [{name: app, region: us-east-1, arrivals: 10/s, transactions: {reads: 1, writes: 1}}]
            faults: [{at: 2s, region-outage: us-east-2}]
            objectives: {rto: 2s}
            """;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "seed=1",
                "topology={architecture: dsql-multi-region, regions: [us-east-2, us-east-1, us-west-2]}",
                "faults=[{at: 2s, partition: {isolate: [us-east-2]}}]",
                "faults=[{at: 2s, crash: {role: adjudicator, region: us-east-2}}]"
            })
    void theCauseGivesTheFigureThatTheSettingReproduces(String variant) throws InvalidScenario {
        double seconds = new LoggedRun(SYSTEM, variant, "adjudicator.leader-placement=us-east-1")
                .result
                .faults()
                .getFirst()
                .downtime()
                .seconds();

        assertThat(cause(variant))
                .contains("adjudicator.leader-placement = us-east-1), the RTO is " + Figures.duration(seconds) + ".");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "objectives.rto=8s",
                "adjudicator.leader-placement=us-east-2",
                "workload.app.region=us-east-2",
                "workload=[{name: a, region: us-east-1, arrivals: 5/s, transactions: {writes: 1}},"
                        + " {name: b, region: us-east-2, arrivals: 5/s, transactions: {writes: 1}}]"
            })
    void otherOutagesHaveNoSuchFigure(String variant) throws InvalidScenario {
        assertThat(cause(variant)).doesNotContain("all leaders");
    }

    private static String cause(String variant) throws InvalidScenario {
        return Summarizer.summaryOf(new LoggedRun(SYSTEM, variant).replayed())
                .cause()
                .getFirst();
    }
}
