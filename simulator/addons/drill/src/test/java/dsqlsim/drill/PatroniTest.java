package dsqlsim.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.drill.PatroniCluster.Replication;
import dsqlsim.drill.PatroniCluster.Timers;
import dsqlsim.report.RunResult;
import dsqlsim.scenario.Scenario;
import dsqlsim.testing.Rate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Drills a real Patroni cluster, and compares each downtime with the simulation. It prints the rows of the accuracy page. Each fault is
 * caused early, halfway and late in the agent's loop, because that position decides most of the downtime.
 */
@Tag("external")
@Tag("long")
class PatroniTest {
    private static final String CLUSTER = """
            dsqlsim: 1
            duration: 150s
            topology: {architecture: self-managed, regions: [us-east-1]}
            settings: {self-managed.standby: async, self-managed.failover: automatic}
            workload:
              - {name: app, arrivals: 20/s, transactions: {inserts: 1}, autocommit: true, retry: none, timeout: 2s,
                 connections: {pool: 10}}
            """;

    private static final double[] LOOP_POSITIONS = {1 / 6.0, 3 / 6.0, 5 / 6.0};
    private static final int SEEDS = 200;

    /** The probability that a drill lies outside the range of the simulations although the model is exact. */
    private static final double OUTLIER_SHARE = 2.0 / (SEEDS + 1);
    /** The seconds of service that a drill sees before its fault, and after it. */
    private static final int HEALTHY_SECONDS = 5;

    private static final int RECOVERED_SECONDS = 12;

    private static final int FAULT_SECONDS = 15;
    private static final int RETURN_SECONDS = 35;

    /** The seconds between two crashes. The first machine returns after the second crash, and before that machine's lease expires. */
    private static final int SECOND_CRASH_SECONDS = 33;

    private static final Timers DEFAULT = new Timers(30, 10, 10, 3, 3, 2);
    private static final Timers SHORT = new Timers(20, 4, 5, 1, 2, 2);

    private enum RealFault {
        STANDBY_LOSS("crash: {role: standby, pick: 0}"),
        STANDBY_PAUSE("pause: {role: standby, pick: 0}"),
        MACHINE_RETURN("for: " + RETURN_SECONDS + "s, crash: {role: database}"),
        TWO_CRASHES(MACHINE_RETURN.simulated + "}, {at: " + (FAULT_SECONDS + SECOND_CRASH_SECONDS)
                + "s, crash: {role: database, zone: us-east-1b}"),
        MACHINE_LOSS("crash: {role: database}"),
        PROCESS_CRASH("for: 1ms, crash: {role: database}"),
        PAUSE("pause: {role: database}"),
        SWITCHOVER("switchover: {to: us-east-1}");

        final String simulated;

        RealFault(String simulated) {
            this.simulated = simulated;
        }

        boolean machineReturns() {
            return this == MACHINE_RETURN || this == TWO_CRASHES;
        }
    }

    @Test
    void theSimulationPredictsEachDowntime() throws Exception {
        List<Callable<List<Drilled>>> clusters = new ArrayList<>();
        for (Timers timers : List.of(DEFAULT, SHORT)) {
            clusters.add(() -> drill(timers, Replication.ASYNC, RealFault.MACHINE_LOSS, RealFault.PROCESS_CRASH));
            clusters.add(() -> drill(timers, Replication.ASYNC, RealFault.PAUSE, RealFault.SWITCHOVER));
        }
        clusters.add(PatroniTest::drillTwoCrashes);
        compareAll(clusters);
    }

    @Test
    void theSimulationPredictsEachSynchronousMode() throws Exception {
        compareAll(List.of(
                () -> drill(SHORT, Replication.SYNC, RealFault.STANDBY_LOSS, RealFault.STANDBY_PAUSE),
                () -> drill(SHORT, Replication.SYNC, RealFault.MACHINE_LOSS),
                () -> drill(SHORT, Replication.STRICT, RealFault.MACHINE_RETURN),
                () -> drill(
                        SHORT, Replication.STRICT_WITH_TWO_STANDBYS, RealFault.STANDBY_LOSS, RealFault.MACHINE_LOSS)));
    }

    /** The drills mostly wait, so the clusters run at once. The simulations follow, so that they do not disturb the drills. */
    private static void compareAll(List<Callable<List<Drilled>>> clusters) throws Exception {
        PatroniCluster.requirePrograms();
        ExecutorService threads = Executors.newCachedThreadPool();
        SoftAssertions softly = new SoftAssertions();
        List<Boolean> inRange = new ArrayList<>();
        try {
            for (Future<List<Drilled>> cluster : threads.invokeAll(clusters)) {
                for (Drilled each : cluster.get()) {
                    inRange.addAll(compare(each, softly));
                }
            }
        } finally {
            threads.shutdown();
        }
        limitOutliers("all figures", inRange, softly);
        softly.assertAll();
    }

    /** One outlier among the three drills of a fault passes, and two fail. Outliers of several faults fail together. */
    private static void limitOutliers(String name, List<Boolean> inRange, SoftAssertions softly) {
        int outliers = Collections.frequency(inRange, false);
        softly.check(() ->
                Rate.atMost(OUTLIER_SHARE, "drills outside the simulated range, " + name, outliers, inRange.size()));
    }

    /** The drills of one fault. {@code restarts} holds the seconds that each restart of a crashed database took. */
    private record Drilled(
            Timers timers, Replication replication, RealFault fault, List<RunResult> results, List<Double> restarts) {}

    private static List<Drilled> drill(Timers timers, Replication replication, RealFault... faults) throws Exception {
        List<Drilled> drilled = new ArrayList<>();
        try (Sandbox sandbox = new Sandbox()) {
            PatroniCluster cluster = new PatroniCluster(sandbox, timers, replication);
            for (RealFault fault : faults) {
                List<RunResult> results = new ArrayList<>();
                List<Double> restarts = new ArrayList<>();
                for (double position : LOOP_POSITIONS) {
                    results.add(measure(cluster, fault, position * timers.loopWait(), restarts));
                    cluster.heal();
                }
                drilled.add(new Drilled(timers, replication, fault, results, restarts));
            }
        }
        return drilled;
    }

    /** Each drill needs a new cluster. Both promotions choose the same timeline number, so the second machine cannot be rewound. */
    private static List<Drilled> drillTwoCrashes() throws Exception {
        List<RunResult> results = new ArrayList<>();
        List<Double> restarts = new ArrayList<>();
        for (double position : LOOP_POSITIONS) {
            try (Sandbox sandbox = new Sandbox()) {
                PatroniCluster cluster = new PatroniCluster(sandbox, SHORT, Replication.ASYNC);
                results.add(measure(cluster, RealFault.TWO_CRASHES, position * SHORT.loopWait(), restarts));
            }
        }
        return List.of(new Drilled(SHORT, Replication.ASYNC, RealFault.TWO_CRASHES, results, restarts));
    }

    /** Returns for each compared figure of each drill whether it lies in the simulated range. */
    private static List<Boolean> compare(Drilled drilled, SoftAssertions softly) throws Exception {
        List<RunResult> simulated = simulate(drilled);
        if (drilled.fault != RealFault.TWO_CRASHES) {
            return compare(drilled, simulated, "downtime", PatroniTest::longestDowntime, softly);
        }
        List<Boolean> inRange = new ArrayList<>();
        inRange.addAll(compare(drilled, simulated, "second downtime", PatroniTest::lastDowntime, softly));
        inRange.addAll(compare(drilled, simulated, "lost commits", PatroniTest::lostCommits, softly));
        return inRange;
    }

    private static double longestDowntime(RunResult result) {
        return result.faults().stream().mapToDouble(Drills::writeRto).max().orElse(0);
    }

    private static double lastDowntime(RunResult result) {
        return Drills.writeRto(result.faults().get(result.faults().size() - 1));
    }

    private static double lostCommits(RunResult result) {
        return result.faults().stream().mapToDouble(each -> each.rpo().lost()).sum();
    }

    private static List<Boolean> compare(
            Drilled drilled,
            List<RunResult> simulations,
            String name,
            ToDoubleFunction<RunResult> figure,
            SoftAssertions softly) {
        double[] measured =
                drilled.results.stream().mapToDouble(figure).sorted().toArray();
        double[] simulated = simulations.stream().mapToDouble(figure).sorted().toArray();
        double median = simulated[SEEDS / 2];
        String row = String.format(
                Locale.ROOT,
                "| %d s | %s, %s, %s | %.1f, %.1f, %.1f | %.1f (%.1f to %.1f) |",
                drilled.timers.ttl(),
                drilled.replication,
                drilled.fault,
                name,
                measured[0],
                measured[1],
                measured[2],
                median,
                simulated[0],
                simulated[SEEDS - 1]);
        System.out.println(row);
        if (!drilled.results.stream().allMatch(Drills::isComparable)) {
            return List.of();
        }
        List<Boolean> inRange = Arrays.stream(measured)
                .mapToObj(each -> each >= simulated[0] && each <= simulated[SEEDS - 1])
                .toList();
        limitOutliers(row, inRange, softly);
        softly.assertThat(measured[2]).as("the largest figure in %s", row).isFinite();
        softly.assertThat(Math.abs(median - measured[1]))
                .as("error of the median in %s", row)
                .isLessThanOrEqualTo(Math.max(3, measured[1] / 4));
        return inRange;
    }

    private static List<RunResult> simulate(Drilled drilled) throws Exception {
        Timers timers = drilled.timers;
        Scenario stated = Drills.scenario(
                CLUSTER,
                "faults=[{at: " + FAULT_SECONDS + "s, " + drilled.fault.simulated + "}]",
                "duration=" + (timers.ttl() + 40 + (drilled.fault.machineReturns() ? RETURN_SECONDS : 0)) + "s",
                "self-managed.standby=" + (drilled.replication.synchronous ? "sync" : "async"),
                "self-managed.sync-strict=" + (drilled.replication.strict ? "on" : "off"),
                "self-managed.standbys=" + drilled.replication.standbys,
                "self-managed.failover-after=" + timers.ttl() + "s",
                "self-managed.loop-wait=" + timers.loopWait() + "s",
                "self-managed.retry-timeout=" + timers.retryTimeout() + "s",
                "self-managed.proxy-interval=" + timers.inter() + "s",
                "self-managed.proxy-fall=" + timers.fall(),
                "self-managed.proxy-rise=" + timers.rise());
        // Crash recovery depends on the disk and the load of this machine, so its time is an input.
        List<Scenario> scenarios = drilled.restarts.isEmpty()
                ? List.of(stated)
                : drilled.restarts.stream()
                        .map(each -> stated.assuming("self-managed.agent-restart-time", Math.round(1000 * each) + "ms"))
                        .toList();
        return IntStream.range(0, SEEDS)
                .mapToObj(seed -> Drills.simulate(scenarios.get(seed % scenarios.size()), seed + 1))
                .toList();
    }

    /** Drills without {@code --inject}, so that the drill must find the outage. It ends once service has been back for a while. */
    private static RunResult measure(
            PatroniCluster cluster, RealFault fault, double secondsIntoLoop, List<Double> restarts) throws Exception {
        boolean ofStandby = fault == RealFault.STANDBY_LOSS || fault == RealFault.STANDBY_PAUSE;
        AtomicInteger goodSeconds = new AtomicInteger();
        List<ProcessHandle> paused = new ArrayList<>();
        FutureTask<Void> cause = new FutureTask<>(() -> {
            Sandbox.await("the load runs", () -> goodSeconds.get() >= HEALTHY_SECONDS);
            cluster.awaitLoop();
            Thread.sleep(Math.round(secondsIntoLoop * 1000));
            goodSeconds.set(0);
            switch (fault) {
                case SWITCHOVER -> cluster.switchOver();
                case PAUSE, STANDBY_PAUSE -> {
                    paused.addAll(cluster.processes(ofStandby, true));
                    stop(paused);
                }
                case PROCESS_CRASH -> {
                    cluster.processes(false, false).forEach(ProcessHandle::destroyForcibly);
                    restarts.add(cluster.awaitRestart());
                }
                case MACHINE_RETURN -> {
                    cluster.processes(false, true).forEach(ProcessHandle::destroyForcibly);
                    Thread.sleep(RETURN_SECONDS * 1000L);
                    restarts.add(cluster.restartKilledPrimary());
                }
                case TWO_CRASHES -> {
                    cluster.processes(false, true).forEach(ProcessHandle::destroyForcibly);
                    Thread.sleep(SECOND_CRASH_SECONDS * 1000L);
                    cluster.processes(true, true).forEach(ProcessHandle::destroyForcibly);
                    Thread.sleep((RETURN_SECONDS - SECOND_CRASH_SECONDS) * 1000L);
                    restarts.add(cluster.restartKilledPrimary());
                }
                default -> cluster.processes(ofStandby, true).forEach(ProcessHandle::destroyForcibly);
            }
            return null;
        });
        new Thread(cause).start();
        RunResult result = new JdbcDriller()
                .prepare(Drills.request(Drills.scenario(CLUSTER), List.of(Sandbox.url(cluster.proxyPort))))
                .run(
                        line -> {
                            if (line.matches(" *\\d+ s +\\d+ +[1-9]\\d* +0 +0 .*")) {
                                goodSeconds.incrementAndGet();
                            } else if (line.matches(" *\\d+ s .*")) {
                                goodSeconds.set(0);
                            }
                        },
                        () -> cause.isDone() && goodSeconds.get() >= RECOVERED_SECONDS);
        cause.get();
        for (ProcessHandle each : paused) {
            each.destroyForcibly();
        }
        if (ofStandby || fault == RealFault.PAUSE || fault == RealFault.MACHINE_LOSS) {
            cluster.awaitKilledAgent(ofStandby);
        }
        assertThat(result.run().measured().audit()).isNotNull();
        System.out.println(fault + ": " + result.run().measured() + "; restart times: " + restarts);
        if (fault != RealFault.STANDBY_LOSS) { // A stall until the next loop can be too short to count.
            assertThat(result.faults()).as("outages that were seen").isNotEmpty();
        }
        return result;
    }

    private static void stop(List<ProcessHandle> processes) throws Exception {
        List<String> command = new ArrayList<>(List.of("/bin/sh", "-c", "kill -STOP \"$@\"", "sh"));
        processes.forEach(each -> command.add(Long.toString(each.pid())));
        new ProcessBuilder(command).start().waitFor();
    }
}
