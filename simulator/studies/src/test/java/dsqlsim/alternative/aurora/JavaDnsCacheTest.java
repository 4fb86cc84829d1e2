package dsqlsim.alternative.aurora;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.TargetTrial;
import dsqlsim.assess.remedy.RealSetting;
import dsqlsim.assess.remedy.Remedies;
import dsqlsim.diagnosis.EventPhrases;
import dsqlsim.report.Outages;
import dsqlsim.scenario.ClientLibraries;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** JDBC clients keep an address of Aurora or RDS for Java's 30 s. */
@Tag("slow")
class JavaDnsCacheTest {
    private static final String TTL = "aurora.dns-ttl";
    private static final String SYSTEM = """
            duration: 100s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            objectives: {zone: {rto: 30s}}
            workload:
              - {name: api, arrivals: 10/s, timeout: 5s, client: hikaricp, transactions: {writes: 1}}
            """;
    private static final String FAULT = "faults: [{id: lost, at: 20s, zone-outage: us-east-1a}]\n";

    private static double rto(Ran ran, String workload) {
        return ran.fault("lost").workloadRto().stream()
                .filter(each ->
                        workload.equals(each.workload()) && each.operation().equals("write"))
                .findFirst()
                .orElseThrow()
                .seconds();
    }

    @Test
    @Tag("long")
    void onlyTheJdbcPresetsHaveIt() {
        for (String library : ClientLibraries.names()) {
            String client = "workload.api.client=" + library;
            String expected = List.of("hikaricp", "dsql-jdbc").contains(library) ? "30s" : "5s";
            assertThat(Ran.of(SYSTEM + FAULT, client).result().run().fingerprint())
                    .as(library)
                    .isEqualTo(Ran.of(SYSTEM + FAULT, client, TTL + "=" + expected)
                            .result()
                            .run()
                            .fingerprint());
            assertThat(Ran.read(SYSTEM, client).workloads().get(0).routing().dnsTtlNanos())
                    .isEqualTo(60_000_000_000L);
        }
    }

    @Test
    void aStatedValueWinsAndOtherWorkloadsKeepTheirCache() {
        String mixed = SYSTEM + "  - {name: jobs, arrivals: 10/s, timeout: 2s, transactions: {writes: 1}}\n" + FAULT;
        Ran usual = Ran.of(mixed);
        Ran brief = Ran.of(mixed, TTL + "=5s");
        Ran lasting = Ran.of(mixed, TTL + "=30s");
        assertThat(rto(usual, "api")).isGreaterThan(rto(brief, "api"));
        assertThat(rto(usual, "jobs"))
                .isCloseTo(rto(brief, "jobs"), within(1.0))
                .isLessThan(rto(lasting, "jobs") - 1);
        assertThat(rto(Ran.of(SYSTEM + FAULT), "api")).isGreaterThan(30);
        assertThat(rto(Ran.of(SYSTEM + FAULT, TTL + "=5s"), "api")).isLessThan(30);
    }

    @Test
    void theResultNamesTheCacheOnlyIfItWaitedForIt() {
        for (int seed = 1; seed <= 5; seed++) {
            Ran ran = Ran.of(seed, SYSTEM + FAULT);
            assertThat(ran.result().events())
                    .anyMatch(
                            each -> EventPhrases.isShown(each) && each.timers().contains(TTL));
            assertThat(ran.fault("lost").rto())
                    .filteredOn(each -> each.operation().equals("write"))
                    .flatExtracting(each -> Outages.evidence(each).waits())
                    .anyMatch(each -> TTL.equals(each.setting()));
            assertThat(Outages.longest(ran.result().faults()))
                    .map(each -> Outages.evidence(each).waitedFor().setting())
                    .hasValue(TTL);
        }
        for (String other :
                List.of("aurora.driver=wrapper", "aurora.driver=proxy", "faults.lost.zone-outage=us-east-1c")) {
            assertThat(Ran.of(SYSTEM + FAULT, other).result().events())
                    .noneMatch(each -> each.timers().contains(TTL));
        }
    }

    @Test
    void assessOffersTheSettingOfJava() {
        TargetTrial trial =
                Assessments.firstTarget(Assessments.system("dsqlsim: 1\n" + SYSTEM, Assessments.FEW_RUNS), "zone");
        assertThat(Symptom.of(trial).stream()
                        .flatMap(each -> Remedies.of(each).stream().flatMap(remedy -> remedy.propose(each).stream()))
                        .flatMap(each -> RealSetting.names(trial.system(), List.of(each)).stream()))
                .anyMatch(each -> each.contains("networkaddress.cache.ttl"));
    }
}
