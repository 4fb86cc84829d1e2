package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.ledger.Ledger;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.OutageParts;
import dsqlsim.report.ParameterWait;
import dsqlsim.report.RunResult;
import dsqlsim.report.internal.Outages;
import dsqlsim.report.internal.RecoveryPhase;
import dsqlsim.run.internal.Variation;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.ScenarioReader;
import dsqlsim.testing.Campaign;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Lengthening the wait of an outage's longest phase lengthens the outage. That wait is a timer, or the fault itself. If a phase names a
 * saturated component, unlimited capacity also shortens the outage.
 */
@Tag("slow")
class LongestPhaseTest implements AnswerProperty {
    private static final Pattern AMOUNT = Pattern.compile("(\\d+(?:\\.\\d+)?)(?=(us|ms|s|m|h|d)\\b)");
    private static final Pattern FAULT_LENGTH = Pattern.compile("id: first, at: \\w+, for: (\\d+)s");

    /** The key {@code for} of random faults limits only the period in which they begin. */
    private static final Pattern RANDOM_REPAIR = Pattern.compile("mttr: (\\d+)s");

    /** A cached answer or a periodic check is met at a random point of its period, so twice the period can give a shorter wait. */
    private static final int FACTOR = 3;

    /** A change counts if it moves the outage by this share of the phase. */
    private static final double EFFECT_SHARE = 0.1;

    private static final String PEERS = """
            dsqlsim: 1
            duration: %ds
            topology: {architecture: dsql-multi-region, regions: [eu-central-1, eu-west-1], witness: eu-west-2, shards: 2}
            settings: {adjudicator.promise-interval: 200ms, %s}
            workload:
              - {name: app, region: eu-west-1, arrivals: 10/s, transactions: {reads: 2, writes: 1}, timeout: 2s%s}
            %sfaults: [{id: first, at: 5s, for: %ds, partition: {isolate: [eu-west-1]}}]
            """;

    /** The result of the property for one system. {@code miss} is empty if it holds. */
    private record Finding(RecoveryPhase phase, String miss) {}

    @Test
    @Tag("campaign")
    void holdsForNineSystemsInTen() throws Exception {
        Map<String, Integer> tested = new TreeMap<>();
        List<String> misses = new ArrayList<>();
        int count = 0;
        for (UserSystem system :
                UserSystem.sequence(Integer.getInteger("dsqlsim.phase.systems", Campaign.size(4, 300)))) {
            Campaign.running("-Ddsqlsim.answers.only=" + system.seed);
            Optional<Finding> finding = test(system);
            if (finding.isPresent()) {
                count++;
                tested.merge(system.architecture, 1, Integer::sum);
                tested.merge("phase " + finding.get().phase().id(), 1, Integer::sum);
                if (!finding.get().miss().isEmpty()) {
                    misses.add(AnswerProperty.write(system) + " " + system.architecture + ": "
                            + finding.get().miss());
                }
            }
        }
        System.out.println((count - misses.size()) + " of " + count + " hold: " + tested);
        misses.forEach(System.out::println);
        assertThat(count).isPositive();
        assertThat(misses).hasSizeLessThanOrEqualTo(count / 10);
    }

    /** The fault ends during the health checks, or while clients still have the old answer. */
    @ParameterizedTest
    @ValueSource(ints = {20, 36})
    void aDnsFailoverDoesNotWaitForTheRepair(int faultSeconds) throws InvalidScenario {
        String text = PEERS.formatted(
                70,
                "route53.interval: 10s, routing.dns-ttl: 20s",
                ", routing: {by: dns, failover: [eu-central-1]}",
                "",
                faultSeconds);

        assertThat(test(text))
                .hasValueSatisfying(each -> assertThat(each.miss()).isEmpty());
        RecoveryTime outage = worst(run(text, List.of())).orElseThrow();
        assertThat(outage.parts()).containsOnlyKeys("detect", "dns");
        double justBefore = Math.floor(outage.from() + outage.seconds() - 0.5);
        assertThat(Outages.parts(rerun(text, justBefore, List.of())).keySet())
                .as("the phases of the open outage")
                .isSubsetOf("detect", "dns");
    }

    @Test
    void anEvictedRegionDoesNotWaitForItsPeer() throws InvalidScenario {
        String text = PEERS.formatted(
                20,
                "membership.stable-time: 10s, storage.capacity: 1, storage.read-time: 40ms",
                "",
                "  - {name: other, region: eu-central-1, arrivals: 20/s, transactions: {reads: 8}}\n",
                12);

        assertThat(test(text))
                .hasValueSatisfying(each -> assertThat(each.miss()).isEmpty());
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
        assertThat(test(system).map(Finding::miss).orElse("")).isEmpty();
    }

    /** Many faults cause no outage that ends. Such a system gets a fault that stops servers instead. */
    private static Optional<Finding> test(UserSystem system) throws InvalidScenario {
        Optional<Finding> own = test(system.withFault());
        return own.isPresent()
                ? own
                : test(system.withoutFaults() + "faults:\n"
                        + system.faults()
                                .another(
                                        "first",
                                        1000 * UserSystem.FAULT_AT,
                                        "crash",
                                        "zone-outage",
                                        "region-outage",
                                        "partition"));
    }

    /** Returns nothing if the system has no outage that ends, or if neither a time nor a repair ends its longest phase. */
    private static Optional<Finding> test(String text) throws InvalidScenario {
        RunResult result = run(text, List.of());
        RecoveryTime outage = worst(result).orElse(null);
        if (outage == null) {
            return Optional.empty();
        }
        Map<String, Double> parts = Outages.parts(outage);
        RecoveryPhase phase = Outages.phase(outage);
        List<String> longer = lengthened(text, outage, phase);
        String capacity = Outages.subject(outage, RecoveryPhase.SATURATION) + ".capacity";
        boolean saturated = Ledger.find(capacity).isPresent();
        if (longer.isEmpty() && !saturated) {
            return Optional.empty();
        }
        RecoveryTime whole =
                outage.seconds() != null ? outage : rerun(text, 2 * result.run().simulated(), List.of());
        if (whole == null || whole.seconds() == null) {
            return Optional.empty();
        }
        // A run of this length shows whether the outage has grown.
        double end = whole.from() + 1.5 * whole.seconds() + 15;
        String context =
                result.faults().get(0).kind() + ": " + OutageParts.sum(outage) + "; " + whole.seconds() + " s in all, ";
        if (!longer.isEmpty()) {
            double grown = length(rerun(text, end, longer), end) - whole.seconds();
            if (grown < EFFECT_SHARE * phase.secondsIn(parts)) {
                return Optional.of(new Finding(phase, context + grown + " s more with " + longer));
            }
        }
        if (saturated) {
            double saved = whole.seconds() - length(rerun(text, end, List.of(capacity + "=unlimited")), end);
            if (saved < EFFECT_SHARE * RecoveryPhase.SATURATION.secondsIn(parts)) {
                return Optional.of(new Finding(phase, context + saved + " s less with an unlimited " + capacity));
            }
        }
        return Optional.of(new Finding(phase, ""));
    }

    /** Returns the overrides that lengthen the wait of a phase; none if it has no such wait. */
    private static List<String> lengthened(String text, RecoveryTime outage, RecoveryPhase phase)
            throws InvalidScenario {
        DecidingWait wait = Outages.evidence(outage).waitedFor();
        if (RecoveryPhase.lastsWithFault(phase.id()) || phase == RecoveryPhase.DNS_FAILURE) {
            Matcher repair = RANDOM_REPAIR.matcher(text);
            if (repair.find()) {
                return List.of("faults.first.random.mttr=" + FACTOR * Integer.parseInt(repair.group(1)) + "s");
            }
            Matcher length = FAULT_LENGTH.matcher(text);
            return length.find()
                    ? List.of("faults.first.for=" + FACTOR * Integer.parseInt(length.group(1)) + "s")
                    : List.of();
        }
        boolean deciding = wait != null && phase.is(wait.phase());
        String setting = deciding
                ? wait.setting()
                : Outages.evidence(outage).waits().stream()
                        .filter(each -> phase.is(each.phase()))
                        .map(ParameterWait::setting)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(null);
        Scenario scenario = ScenarioReader.read("generated.yaml", text, List.of());
        List<String> overrides = new ArrayList<>();
        for (String id : setting == null ? List.<String>of() : Variation.coupled(setting)) {
            String value = deciding && id.equals(setting) ? wait.value() : valueOf(scenario, id);
            String more = AMOUNT.matcher(value)
                    .replaceAll(each -> new BigDecimal(each.group())
                            .multiply(BigDecimal.valueOf(FACTOR))
                            .toPlainString());
            if (!more.equals(value)) {
                overrides.add(id + "=" + more);
            }
        }
        return overrides;
    }

    /** Returns the value of a model parameter; empty for a key of a workload. */
    private static String valueOf(Scenario scenario, String id) {
        return scenario.settings().all().stream()
                .filter(each -> each.assumption().id().equals(id))
                .map(each -> each.text())
                .findFirst()
                .orElse("");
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

    private static double length(RecoveryTime outage, double runEnd) {
        return outage == null ? 0 : outage.seconds() == null ? runEnd - outage.from() : outage.seconds();
    }

    private static RunResult run(String text, List<String> overrides) throws InvalidScenario {
        return new LoggedRun(text, overrides.toArray(String[]::new)).result;
    }
}
