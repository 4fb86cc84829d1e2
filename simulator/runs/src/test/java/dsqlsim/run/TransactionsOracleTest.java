package dsqlsim.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.RunResult;
import dsqlsim.run.TransactionsOracle.Gap;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Scenario;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The report agrees with the transaction log on generated scenarios. Set {@code dsqlsim.oracle.runs} for a longer campaign. */
class TransactionsOracleTest {
    private static final int RUNS = Integer.getInteger("dsqlsim.oracle.runs", 12);
    private static final int FAULT_AT = 8;
    private static final List<String> ARCHITECTURES = List.of("dsql-single-region", "aurora-multi-az", "self-managed");

    @Test
    @Tag("long")
    void theReportedOutagesAreThoseOfTheTransactionLog() throws IOException {
        int outages = 0;
        for (int seed = 1; seed <= RUNS; seed++) {
            String text = generate(seed);
            Scenario scenario = Told.scenario(text);
            TransactionLog log = new TransactionLog(scenario);
            RunResult result = Small.trial(
                            scenario, seed, Options.STANDARD.withoutChecks().observing(log))
                    .result();
            ByteArrayOutputStream csv = new ByteArrayOutputStream();
            log.writeTo(csv);
            List<RecoveryTime> reported = result.faults().get(0).workloadRto();
            assertThat(reported).as(text).hasSize(2);
            for (RecoveryTime time : reported) {
                double duration = result.run().simulated();
                List<Gap> gaps = TransactionsOracle.outages(
                        csv.toString(StandardCharsets.UTF_8), time.workload(), time.operation(), FAULT_AT, duration);
                compare("seed " + seed + ": " + time + " against " + gaps + " in\n" + text, time, gaps, duration);
                outages += gaps.size();
            }
        }
        assertThat(outages).isGreaterThan(RUNS);
    }

    private static void compare(String description, RecoveryTime time, List<Gap> gaps, double duration) {
        if (gaps.isEmpty()) {
            assertThat(time.seconds()).as(description).isLessThan(1.5);
            return;
        }
        Gap longest =
                gaps.stream().max(Comparator.comparingDouble(Gap::seconds)).orElseThrow();
        // The two differ by the gaps between unserved requests at either end.
        double tolerance = 1 + 0.5 / longest.share();
        assertThat(time.downtime()).as(description).isNotNull();
        assertThat(time.downtime().count()).as(description).isEqualTo(gaps.size());
        assertThat(time.downtime().first())
                .as(description)
                .isCloseTo(gaps.get(0).from(), within(tolerance));
        assertThat(time.downtime().total())
                .as(description)
                .isCloseTo(gaps.stream().mapToDouble(Gap::seconds).sum(), within(tolerance * gaps.size()));
        Gap same = gaps.stream()
                .min(Comparator.comparingDouble(each -> Math.abs(each.from() - time.from())))
                .orElseThrow();
        assertThat(time.downtime().unserved()).as(description).isCloseTo(same.share(), within(0.15));
        if (time.recovered()) {
            assertThat(time.seconds()).as(description).isCloseTo(longest.seconds(), within(tolerance));
        } else {
            assertThat(gaps.get(gaps.size() - 1).to()).as(description).isGreaterThan(duration - 1 - tolerance);
        }
    }

    private static String generate(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        int length = 14 + random.nextInt(8);
        String lasting = "for: " + length + "s, ";
        String fault = switch (seed % 6) {
            case 0 -> lasting + "region-outage: us-east-1";
            case 1 -> lasting + "conflict: {share: " + (10 + random.nextInt(60)) + "%, code: OC001}";
            case 2 -> "for: 4s, every: 20s, count: 2, partition: {isolate: [us-east-1], clients: true}";
            case 3 -> "region-outage: us-east-1";
            case 4 -> lasting + "crash: {role: storage}";
            default -> lasting + "load: {workload: orders, factor: x1.5}";
        };
        boolean anyArchitecture = seed % 3 == 0;
        String architecture = ARCHITECTURES.get(anyArchitecture ? random.nextInt(ARCHITECTURES.size()) : 0);
        String retry =
                seed % 6 == 1 || random.nextBoolean() ? "none" : "{attempts: 3, base: 50ms, cap: 1s, jitter: full}";
        return """
                dsqlsim: 1
                duration: 48s
                topology: {architecture: %s, regions: [us-east-1], shards: 1, partitions: 1}
                workload:
                  - {name: orders, region: us-east-1, arrivals: %d/s, transactions: {reads: 1, writes: 1}, timeout: 2s, retry: %s}
                  - {name: pages, region: us-east-1, arrivals: %d/s, transactions: {reads: 2}, timeout: 2s, retry: %s}
                faults:
                  - {id: fault, at: %ds, %s}
                """.formatted(
                        architecture, 15 + random.nextInt(15), retry, 10 + random.nextInt(10), retry, FAULT_AT, fault);
    }
}
