package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dsqlsim.answers.CauseOracle.Grade;
import dsqlsim.answers.OrdinarySystem.Fault;
import dsqlsim.answers.OrdinarySystem.Scope;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.Outages;
import dsqlsim.report.RunResult;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.Rate;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Scores the causes of generated outages with a {@link CauseOracle}. */
@Tag("slow")
class LongestPhaseTest implements AnswerProperty {
    private static final String PEERS = """
            dsqlsim: 1
            duration: %ds
            topology: {architecture: dsql-multi-region, regions: [eu-central-1, eu-west-1], witness: eu-west-2, shards: 2}
            settings: {adjudicator.promise-interval: 200ms, %s}
            workload:
              - {name: app, region: eu-west-1, arrivals: 10/s, transactions: {reads: 2, writes: 1}, timeout: 2s%s}
            %sfaults: [{id: first, at: 5s, for: %ds, partition: {isolate: [eu-west-1]}}]
            """;

    @Test
    @Searched(SearchArea.ANSWERS)
    void noPrintedCauseOfAGeneratedSystemIsWrong() throws Exception {
        List<Grade> grades = new ArrayList<>();
        AnswerProperty property = system -> CauseOracle.of(system).ifPresent(each -> grades.add(gradeNotWrong(each)));
        property.checkAll(UserSystem.sequence(4));
        rateWithheld("generated", grades, 0.2);
    }

    /** Every fourth outage is that of a lost zone. */
    @Test
    @Searched(SearchArea.ANSWERS)
    void nineOfTenOrdinaryOutagesHaveACauseAndNoneIsWrong() throws Exception {
        int outages = 2;
        List<Grade> grades = new ArrayList<>();
        for (OrdinarySystem system : OrdinarySystems.sequence(50 * outages)) {
            int scored = grades.size() - Collections.frequency(grades, Grade.NO_TIME);
            // Half of the outages are of DSQL, where few faults cause one.
            if (scored < outages && system.isDsql() == (scored < outages / 2)) {
                Fault first = system.faults().get(0);
                Fault zone = new Fault(Scope.ZONE, first.atSeconds(), first.forSeconds(), "zone-outage: us-east-1a");
                boolean losesZone = (Campaign.firstSeed() + scored) % 4 == 0;
                String text = (losesZone ? system.withFaults(List.of(zone)) : system).text();
                CauseOracle.of(Campaign.input("scenario.yaml", text))
                        .ifPresent(each -> grades.add(gradeNotWrong(each)));
            }
        }
        rateWithheld("ordinary", grades, 0.1);
    }

    @CanIgnoreReturnValue
    private static Grade gradeNotWrong(CauseOracle oracle) {
        Grade grade = oracle.gradePrinted();
        assertThat(grade).as("the printed cause").isNotEqualTo(Grade.WRONG);
        return grade;
    }

    private static void rateWithheld(String kind, List<Grade> grades, double target) {
        int scored = grades.size() - Collections.frequency(grades, Grade.NO_TIME);
        if (!Campaign.isSearch()) {
            assertThat(scored).isPositive();
        }
        Rate.atMost(
                target,
                kind + " outages whose cause is withheld",
                Collections.frequency(grades, Grade.WITHHELD),
                scored);
    }

    /** The fault ends during the health checks, or while clients still have the old answer. */
    @ParameterizedTest
    @ValueSource(ints = {20, 36})
    @Tag("long")
    void aDnsFailoverDoesNotWaitForTheRepair(int faultSeconds) throws InvalidScenario {
        String text = PEERS.formatted(
                70,
                "route53.interval: 10s, routing.dns-ttl: 20s",
                ", routing: {by: dns, failover: [eu-central-1]}",
                "",
                faultSeconds);

        assertCauseHolds(text);
        RecoveryTime outage = worst(run(text, List.of())).orElseThrow();
        assertThat(outage.parts()).containsOnlyKeys("detect", "dns");
        double justBefore = Math.floor(outage.from() + outage.seconds() - 0.5);
        assertThat(Outages.parts(rerun(text, justBefore, List.of())).keySet())
                .as("the phases of the open outage")
                .isSubsetOf("detect", "dns");
    }

    @Test
    @Tag("long")
    void anEvictedRegionDoesNotWaitForItsPeer() throws InvalidScenario {
        String text = PEERS.formatted(
                20,
                "membership.stable-time: 10s, storage.capacity: 1, storage.read-time: 40ms",
                "",
                "  - {name: other, region: eu-central-1, arrivals: 20/s, transactions: {reads: 8}}\n",
                12);

        assertCauseHolds(text);
        assertThat(Outages.parts(worst(run(text, List.of())).orElseThrow()))
                .containsOnlyKeys("detect", "evict", "fault", "readmit");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "aurora-global.dns-update: 9s",
                "aurora-global.repoint: 9s, aurora-global.write-forwarding: session, aurora-global.endpoint: regional"
            })
    void redirectedClientsDoNotWaitForTheRebuildOfTheFormerPrimary(String redirection) throws InvalidScenario {
        String text = """
                dsqlsim: 1
                duration: 60s
                topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
                settings: {aurora-global.failover-time: 5s, aurora-global.rebuild-time: 5s, %s}
                workload: [{name: app, region: us-east-1, arrivals: 5/s, transactions: {writes: 1}, timeout: 2s}]
                faults: [{id: first, at: 5s, failover: {to: us-east-2}}]
                """.formatted(redirection);

        assertThat(Outages.parts(worst(run(text, List.of())).orElseThrow()))
                .containsKey(redirection.contains("repoint") ? "repoint" : "dns")
                .doesNotContainKey("rebuild");
    }

    /** The region is readmitted long before its instances start or its users have moved. */
    @ParameterizedTest
    @CsvSource({"none, rebuild", "us-east-2, traffic-switch"})
    @Tag("long")
    void usersCanWaitForTheirApplicationAfterAReadmission(String standby, String phase) throws InvalidScenario {
        String text = """
                dsqlsim: 1
                duration: 70s
                topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
                settings:
                  {membership.stable-time: 5s, application.start-time: 40s, route53.interval: 10s, routing.dns-ttl: 5s}
                workload:
                  - {name: app, arrivals: 5/s, transactions: {writes: 1}, timeout: 2s, application: {standby: %s}}
                faults: [{id: first, at: 5s, for: 5s, region-outage: us-east-1}]
                """.formatted(standby);

        assertThat(Outages.parts(worst(run(text, List.of())).orElseThrow()))
                .containsKey("readmit")
                .hasEntrySatisfying(phase, each -> assertThat(each).isGreaterThan(10))
                .doesNotContainKey("unexplained");
    }

    @Test
    void anAbandonedRepairIsNoPhase() throws InvalidScenario {
        String text = """
                dsqlsim: 1
                duration: 70s
                topology: {architecture: self-managed, regions: [us-east-1]}
                settings: {self-managed.detect: 10s, self-managed.decide: 5s, self-managed.provision: 8s}
                workload: [{name: app, arrivals: 5/s, transactions: {writes: 1}, timeout: 2s}]
                faults: [{id: first, at: 5s, for: 22s, region-outage: us-east-1}]
                """;

        assertThat(Outages.parts(worst(run(text, List.of())).orElseThrow()))
                .hasEntrySatisfying("fault", each -> assertThat(each).isGreaterThan(21))
                .doesNotContainKey("decide");
    }

    @Override
    public void check(UserSystem system) throws InvalidScenario {
        CauseOracle.of(system).ifPresent(LongestPhaseTest::gradeNotWrong);
    }

    /** Judges the cause of an outage, which can be open, in a run that shows its end. */
    private static void assertCauseHolds(String text) throws InvalidScenario {
        DecidingWait cause =
                Outages.evidence(worst(run(text, List.of())).orElseThrow()).waitedFor();
        assertThat(CauseOracle.of(text.replaceFirst("duration: \\d+s", "duration: 70s"))
                        .orElseThrow()
                        .grade(cause))
                .isIn(Grade.RIGHT, Grade.NO_GAIN);
    }

    private static Optional<RecoveryTime> worst(RunResult result) {
        return Outages.longest(result.faults())
                .filter(each -> !Outages.parts(each).isEmpty());
    }

    /** Returns the longest outage of a changed run; null if it has none. */
    private static RecoveryTime rerun(String text, double seconds, List<String> overrides) throws InvalidScenario {
        List<String> all = new ArrayList<>(overrides);
        all.add("duration=" + (long) Math.ceil(seconds) + "s");
        return worst(run(text, all)).orElse(null);
    }

    private static RunResult run(String text, List<String> overrides) throws InvalidScenario {
        return new LoggedRun(text, overrides.toArray(String[]::new)).result;
    }
}
