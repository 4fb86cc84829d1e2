package dsqlsim.measure.outage;

import static dsqlsim.measure.Run.MS;
import static dsqlsim.measure.outage.OutageOracle.NEVER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dsqlsim.measure.Run;
import dsqlsim.measure.counts.FaultWindows;
import dsqlsim.measure.counts.Phases;
import dsqlsim.measure.outage.OutageOracle.Op;
import dsqlsim.measure.outage.SeriesId.SeriesSource;
import dsqlsim.measure.outage.ServiceOutage.Detector;
import dsqlsim.measure.plan.MeasurePlan;
import dsqlsim.txn.Attempt;
import dsqlsim.txn.Outcome;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RecoverySeriesTest {
    private static final long END = 60_000 * MS;

    /** Medians have three digits, and several may add up. */
    private static final long DIGITS = 200_000;

    /** A fault whose latency limit is strict, as the oracle's is. */
    private static final MeasurePlan.FaultEntry STRICT = new MeasurePlan.FaultEntry(
            "boom", "crash", "a crash", "infrastructure", 1_000 * MS, false, 0.99, MeasurePlan.NONE, null);

    @Test
    @Tag("slow")
    void badWindowsAgreeWithTheirDefinition() {
        SplittableRandom random = new SplittableRandom(7);
        int away = 0;
        for (int i = 0; i < 200; i++) {
            Case drawn = new Case(random);
            OutageOracle oracle = new OutageOracle(drawn.ops, drawn.injections, 1_000 * MS, END);
            MeasuredSeries series = play(drawn.ops, drawn.injections);
            assertThat(series.known()).as("case %d", i).isEqualTo(oracle.known());
            if (series.known()) {
                long first = drawn.injections[0];
                List<OutageOracle.Outage> expected = oracle.badWindows().stream()
                        .filter(each -> each.to() > first)
                        .toList();
                List<ServiceOutage> found = series.profile().exact().stream()
                        .filter(each -> each.to() > first)
                        .toList();
                assertThat(found).as("case %d: %s", i, expected).hasSameSizeAs(expected);
                for (int j = 0; j < found.size(); j++) {
                    assertThat(Math.max(first, found.get(j).from()))
                            .as("case %d", i)
                            .isEqualTo(Math.max(first, expected.get(j).from()));
                    assertThat(found.get(j).to())
                            .as("case %d", i)
                            .isCloseTo(expected.get(j).to(), within(DIGITS));
                    away += expected.get(j).to() == NEVER ? 0 : 1;
                }
            }
        }
        assertThat(away).isGreaterThan(80);
    }

    @Test
    @Tag("slow")
    void lastingSharesAgreeWithTheirDefinition() {
        SplittableRandom random = new SplittableRandom(8);
        long[] fault = {10_000 * MS};
        int certain = 0;
        for (int i = 0; i < 100; i++) {
            long from = fault[0] + random.nextLong(10_000 * MS);
            long to = from + random.nextLong(35_000 * MS);
            int percent = 1 + random.nextInt(30);
            List<Op> ops = new ArrayList<>();
            for (long at = 0; at < END - 10 * MS; at += 1 + random.nextLong(60 * MS)) {
                ops.add(new Op(0, at, at + 5 * MS, at < from || at >= to || random.nextInt(100) >= percent));
            }
            OutageOracle oracle = new OutageOracle(ops, fault, 1_000 * MS, END);
            List<ServiceOutage> found = new LastingShares(play(ops, fault).profile()).find();
            for (OutageOracle.Outage each : oracle.partialOutages()) {
                assertThat(found).as("case %d", i).anyMatch(one -> one.from() <= each.from() && one.to() >= each.to());
                certain++;
            }
            for (ServiceOutage each : found) {
                long last = each.ended() ? each.to() : END;
                assertThat(last - each.from()).as("case %d", i).isGreaterThanOrEqualTo(10_000 * MS);
                assertThat(oracle.unservedShare(each.from(), last + 1))
                        .as("case %d", i)
                        .isGreaterThan(0.005)
                        .isCloseTo(each.unserved(), withinPercentage(40));
            }
        }
        assertThat(certain).isGreaterThan(40);
    }

    /** Requests take seconds in normal operation, so they are still on time after most of these stops. */
    @Test
    void stallsAgreeWithTheirDefinition() {
        SplittableRandom random = new SplittableRandom(9);
        long[] fault = {20_000 * MS};
        int stalls = 0;
        int onlyStalls = 0;
        for (int i = 0; i < 200; i++) {
            long usual = random.nextBoolean() ? 5 * MS : 2_000 * MS + random.nextLong(3_000 * MS);
            long from = fault[0] + random.nextInt(2) * random.nextLong(10_000 * MS);
            long to = from + random.nextLong(12_000 * MS);
            boolean hangs = random.nextBoolean();
            List<Op> ops = new ArrayList<>();
            for (long at = 0; at < END - usual; at += 1 + random.nextLong(200 * MS)) {
                boolean hit = at + usual >= from && at + usual < to;
                ops.add(new Op(0, at, hit && hangs ? to + ops.size() : at + usual, hangs || !hit));
            }
            MeasuredSeries series = fed(ops, fault, true).finish(STRICT, END, -1, List.of(), null, null);
            List<OutageOracle.Outage> expected = new OutageOracle(ops, fault, 1_000 * MS, END).stalls();
            for (OutageOracle.Outage each : expected) {
                assertThat(series.outages())
                        .as("case %d: %s", i, each)
                        .anyMatch(one -> Math.min(one.to(), each.to()) - Math.max(one.from(), each.from())
                                >= each.to() - each.from() - 1_000 * MS);
                stalls++;
            }
            for (ServiceOutage each : series.profile().exact()) {
                if (each.detectors().contains(Detector.STALL)) {
                    assertThat(expected).as("case %d", i).contains(new OutageOracle.Outage(each.from(), each.to()));
                    onlyStalls++;
                }
            }
        }
        assertThat(stalls).isGreaterThan(100);
        assertThat(onlyStalls).isGreaterThan(20);
    }

    @Test
    void aStallThatHangsAndOneThatRefusesLastEquallyLong() {
        List<Op> hanging = new ArrayList<>();
        List<Op> refused = new ArrayList<>();
        for (long at = 0; at < 60_000; at += 10) {
            boolean away = at >= 20_000 && at < 23_000;
            hanging.add(new Op(0, at * MS, (away ? 23_005 : at + 5) * MS, true));
            refused.add(new Op(0, at * MS, (at + 5) * MS, !away));
        }
        long[] fault = {20_000 * MS};
        assertThat(nanos(play(hanging, fault), fault[0])).isCloseTo(3_000 * MS, within(10 * MS));
        assertThat(nanos(play(refused, fault), fault[0])).isCloseTo(3_000 * MS, within(10 * MS));
    }

    @Test
    void slowServiceIsNoOutage() {
        List<Op> ops = new ArrayList<>();
        for (long at = 0; at < 60_000; at += 10) {
            ops.add(new Op(0, at * MS, (at + (at < 20_000 ? 2 : 40)) * MS, true));
        }
        long[] fault = {20_000 * MS};
        MeasuredSeries series = play(ops, fault);
        assertThat(nanos(series, fault[0])).isZero();
        assertThat(series.slower().get(0).before()).isCloseTo(0.002, within(1e-5));
        assertThat(series.slower().get(0).since()).isCloseTo(0.040, within(1e-4));
    }

    @Test
    void whatIsSlowInAnOutageIsNotCounted() {
        List<Op> ops = new ArrayList<>();
        for (long at = 0; at < 60_000; at += 10) {
            boolean away = at >= 20_000 && at < 25_000;
            ops.add(new Op(0, at * MS, (away ? 25_000 : at + 3) * MS, true));
        }
        long[] fault = {20_000 * MS};
        assertThat(play(ops, fault).slower().get(0).since()).isCloseTo(0.003, within(1e-5));
    }

    @Test
    void twoOperationsBeforeTheFaultTellNothing() {
        List<Op> ops =
                List.of(new Op(0, 0, MS, true), new Op(0, 5 * MS, 6 * MS, true), new Op(0, 30_000 * MS, NEVER, true));
        assertThat(play(ops, new long[] {20_000 * MS}).known()).isFalse();
    }

    @Test
    void keepsAFewSecondsOfOperations() {
        List<Op> ops = new ArrayList<>();
        for (long at = 0; at < 60_000; at += 2) {
            boolean away = at >= 20_000 && at < 50_000;
            ops.add(new Op(0, at * MS, away ? NEVER : (at + 1) * MS, true));
        }
        RecoverySeries series = fed(ops, new long[] {20_000 * MS}, false);
        assertThat(nanos(series.finish(STRICT, END, -1, List.of(), null, null), 20_000 * MS))
                .isCloseTo(30_000 * MS, within(10 * MS));
        assertThat(series.kept()).isLessThan(15 * 500);
    }

    private static long nanos(MeasuredSeries series, long at) {
        return series.profile().exact().stream()
                .filter(each -> each.to() > at)
                .mapToLong(ServiceOutage::nanos)
                .max()
                .orElse(0);
    }

    private static MeasuredSeries play(List<Op> ops, long[] injections) {
        return fed(ops, injections, false).finish(STRICT, END, -1, List.of(), null, null);
    }

    /** Tells a series what happened, in the order of time. With {@code attempts}, it also looks for stalls. */
    private static RecoverySeries fed(List<Op> ops, long[] injections, boolean attempts) {
        MeasurePlan usual = Run.plan(END / MS, 0, "boom");
        MeasurePlan plan =
                new MeasurePlan(END, 0, usual.regions(), usual.workloads(), List.of(STRICT), MeasurePlan.Engine.OTHER);
        FaultWindows windows = new FaultWindows(plan.faults());
        Phases phases = new Phases(plan);
        RecoverySeries series =
                new RecoverySeries(new SeriesId(0, SeriesSource.ENDPOINT, 0, "write", -1, null, 0), 1_000 * MS);
        WorkloadProgress progress = new WorkloadProgress(1_000 * MS);
        TreeMap<Long, List<Runnable>> agenda = new TreeMap<>();
        for (long at : injections) {
            at(agenda, at, () -> {
                phases.injected(0, at);
                windows.injected(0, at);
                if (at == injections[0]) {
                    series.follow(plan, windows, phases, new ReferenceRuns(plan, 0, null, time -> null), outage -> {});
                }
            });
        }
        for (Op op : ops) {
            long[] number = {-1};
            at(agenda, op.start(), () -> number[0] = series.begin(op.kind(), 0, op.start(), true));
            if (op.end() != NEVER) {
                at(
                        agenda,
                        op.end(),
                        () -> series.end(number[0], op.kind(), 0, op.start(), op.end(), op.end(), op.success(), true));
            }
            if (attempts) {
                Attempt attempt = new Attempt(0, Run.write(1), 1, 0, op.start(), op.start());
                attempt.beganAt = op.start();
                attempt.endedAt = op.end();
                attempt.outcome = op.success() ? Outcome.COMMITTED : Outcome.FAILED_UNAVAILABLE;
                at(agenda, op.end(), () -> series.stalls.ended(attempt, progress));
            }
        }
        agenda.headMap(END, true).values().forEach(all -> all.forEach(Runnable::run));
        return series;
    }

    private static void at(TreeMap<Long, List<Runnable>> agenda, long time, Runnable action) {
        agenda.computeIfAbsent(time, t -> new ArrayList<>()).add(action);
    }

    /** A drawn run: a rate, two kinds of operations, outages that may or may not coincide with faults, stragglers, failures. */
    private static final class Case {
        final long[] injections;
        final List<Op> ops = new ArrayList<>();

        Case(SplittableRandom random) {
            injections = new long[1 + random.nextInt(3)];
            long at = 12_000 * MS;
            for (int i = 0; i < injections.length; i++) {
                at += 1 + random.nextLong(12_000 * MS);
                injections[i] = at;
            }
            long gap = (long) (20 * MS * Math.pow(10, random.nextDouble() * 2));
            long[][] outages = new long[1 + random.nextInt(3)][];
            for (int i = 0; i < outages.length; i++) {
                long near = injections[random.nextInt(injections.length)];
                long from = random.nextInt(3) > 0 ? near : random.nextLong(END);
                outages[i] = new long[] {from, from + random.nextLong(9_000 * MS)};
            }
            int badPercent = random.nextInt(4) * 5;
            for (long start = random.nextLong(gap + 1); start < END; start += 1 + random.nextLong(2 * gap)) {
                ops.add(op(random, start, outages, badPercent));
            }
            ops.sort(Comparator.comparingLong(Op::start));
        }

        private static Op op(SplittableRandom random, long start, long[][] outages, int badPercent) {
            int kind = random.nextInt(2);
            long usual = (kind == 0 ? 2 : 30) * MS + random.nextLong(4 * MS);
            for (long[] outage : outages) {
                if (start >= outage[0] && start < outage[1] && random.nextInt(10) > 0) {
                    return random.nextBoolean() || outage[1] > END
                            ? new Op(kind, start, Math.min(END, start + random.nextLong(3_000 * MS)), false)
                            : new Op(kind, start, outage[1] + usual > END ? NEVER : outage[1] + usual, true);
                }
            }
            if (random.nextInt(100) < badPercent) {
                long late = start + random.nextLong(5_000 * MS);
                return new Op(kind, start, late > END ? NEVER : late, random.nextBoolean());
            }
            return new Op(kind, start, start + usual > END ? NEVER : start + usual, true);
        }
    }
}
