package dsqlsim.assess.matrix;

import static dsqlsim.assess.ScaleCell.AURORA;
import static dsqlsim.assess.ScaleCell.DSQL;
import static dsqlsim.assess.ScaleCell.DSQL_REGIONS;
import static dsqlsim.assess.ScaleCell.GLOBAL;
import static dsqlsim.assess.ScaleCell.HOT;
import static dsqlsim.assess.ScaleCell.LOG;
import static dsqlsim.assess.ScaleCell.LWW;
import static dsqlsim.assess.ScaleCell.READ;
import static dsqlsim.assess.ScaleCell.SELF_MANAGED;
import static dsqlsim.assess.ScaleCell.TAIL;
import static dsqlsim.assess.ScaleCell.WRITE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import dsqlsim.assess.ScaleCell;
import dsqlsim.assess.advice.Assessments;
import dsqlsim.evidence.ShareTest.RunSample;
import dsqlsim.report.RunResult;
import dsqlsim.report.SettledState.StateFigures;
import dsqlsim.report.Verdict;
import dsqlsim.run.Runs;
import dsqlsim.run.play.Options;
import dsqlsim.run.scale.RunFidelity;
import dsqlsim.run.scale.ScaleModel;
import dsqlsim.scenario.Scenario;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.FullCheck;
import dsqlsim.testing.Rate;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares the verdicts and the contention of the scale model with those at full size. The designed cells aim at known
 * weak spots.
 */
class ScaleAgreementTest {
    /** The designed cell that the gate runs. */
    private static final int SAMPLE = 6;

    private static final String POOL = "connections: {pool: 200}";
    private static final String PATRONI = "self-managed.standby: async, self-managed.failover: automatic";
    private static final String LOCKING =
            "{name: locking, weight: %s, steps: [{update: counter(1)}, {read: 'item(random(1, 1000))', times: 4}]}";
    private static final String[] MIX = {READ.formatted(4), WRITE.formatted(1)};

    private static final List<ScaleCell> DESIGNED = List.of(
            // A real PostgreSQL spends processor time on each new connection. Neither size models that, so both are too
            // quick here.
            new ScaleCell("reconnection storm on a busy writer", AURORA, "restart", "rto: 2m")
                    .load(1_000, "connections: {pool: 2000}", MIX)
                    .set("engine.capacity: 2, engine.statement-time: 0.8ms"),
            new ScaleCell("connection rate shared with an idle pool", DSQL, "zone", "rto: 10s")
                    .load(1_000, "connections: {pool: 600}", "{name: think, reads: 2, work: 400ms}")
                    .load(5, "connections: {pool: 3000}", READ.formatted(1))
                    .set("router.connect-burst: 450, router.connect-rate: 3/s"),
            new ScaleCell("no data loss with an asynchronous standby", SELF_MANAGED, "instance", "rto: 90s, rpo: 0s")
                    .load(1_000, POOL, WRITE.formatted(1))
                    .set(PATRONI),
            new ScaleCell("folded keys on the last shard", DSQL, "last", "rto: 5s")
                    .shards(4)
                    .load(1_000, POOL, MIX)
                    .fault("slow: {role: adjudicator-leader, shard: 3, factor: x2000}"),
            new ScaleCell("failures just above the tolerated share", DSQL, "aborts", "rto: 10s")
                    .load(1_000, POOL + ", retry: none", WRITE.formatted(1))
                    .fault("conflict: {share: 1.4%}, for: 40s"),
            new ScaleCell("short outage of rare writes", DSQL, "instance", "rto: 1s")
                    .load(1_000, POOL, READ.formatted(998), WRITE.formatted(2))
                    .set("adjudicator.election-time: 3s"),
            new ScaleCell("one saturated stream", LWW, "region", "rto: 20s, rpo: 3s")
                    .load(1_000, POOL, LOG.formatted(1, 1))
                    .workload("us-east-2", "arrivals: 10/s", LOG.formatted(1, 50))
                    .set("limits.row-size: 1KiB, active-active-lww.bandwidth: 230KiB"),
            new ScaleCell("hot lock on a busy writer", AURORA, "busy", "rto: 10s")
                    .load(1_100, POOL, READ.formatted(1_050), LOCKING.formatted(50))
                    .set("engine.capacity: 2, engine.statement-time: 0.7ms")
                    .fault("slow: {role: writer, factor: x1.95}"),
            new ScaleCell("overwritten updates in a partition", LWW, "split", "rto: 20s, rpo: 0s")
                    .load(500, POOL, MIX)
                    .workload("us-east-2", "arrivals: 500/s, " + POOL, MIX)
                    .fault("partition: {between: [[us-east-1], [us-east-2]]}, for: 5s"),
            new ScaleCell("connection limit shared with an idle pool", AURORA, "slow", "rto: 10s")
                    .load(1_000, "connections: {pool: 400}", "{name: think, reads: 2, work: 100ms}")
                    .load(5, "connections: {pool: 2000}", READ.formatted(1))
                    .set("engine.max-connections: 125, engine.capacity: 64, engine.statement-time: 2ms"),
            new ScaleCell("rare hot row after a region loss", DSQL_REGIONS, "region", "rto: 20s")
                    .load(1_000, POOL, READ.formatted(994), HOT.formatted(6)),
            new ScaleCell("pool that fits only the home region", DSQL_REGIONS, "region", "rto: 20s")
                    .load(1_000, "connections: {pool: 50}", MIX),
            new ScaleCell("small retry budget", DSQL, "aborts", "rto: 10s")
                    .load(
                            1_000,
                            POOL + ", retry: {attempts: 4, delay: 10ms, token-bucket: {capacity: 50, refill: 35/s}}",
                            WRITE.formatted(1))
                    .fault("conflict: {share: 5%}, for: 40s"),
            new ScaleCell("closed loop on a slow writer", AURORA, "slow", "rto: 10s")
                    .workload("us-east-1", "clients: {count: 1000, think: 1s}, connections: {pool: 100}", MIX)
                    .set("engine.capacity: 1, engine.statement-time: 0.5ms"),
            new ScaleCell("reconnection storm", DSQL, "zone", "rto: 10s")
                    .load(1_000, "connections: {pool: 600}", "{name: think, reads: 2, work: 400ms}")
                    .set("router.connect-burst: 450, router.connect-rate: 3/s"),
            new ScaleCell("saturated global stream", GLOBAL, "region", "rto: 10m, rpo: 2s")
                    .load(1_000, POOL, WRITE.formatted(1))
                    .set("aurora-global.bandwidth: 400KiB"),
            new ScaleCell("lossy link without retries", DSQL, "lossy", "rto: 10s")
                    .load(1_000, POOL + ", timeout: 150ms, retry: none", MIX)
                    .fault("impair: {between: [[us-east-1a], [us-east-1b]], loss: 2%}, for: 40s"),
            new ScaleCell("schema change with a full pool", AURORA, "migration", "rto: 20s")
                    .load(1_000, "connections: {pool: 60}", MIX)
                    .set("engine.capacity: 1, engine.statement-time: 0.5ms, assess.long-transaction: 8s"),
            new ScaleCell("latency objective on a busy writer", AURORA, "busy", "rto: 10s, within: 20ms")
                    .load(1_000, POOL, READ.formatted(1))
                    .set("engine.capacity: 1, engine.statement-time: exponential(0.3ms)")
                    .fault("slow: {role: writer, factor: x2.9}"),
            new ScaleCell("timeouts on a busy writer", AURORA, "busy", "rto: 10s")
                    .load(1_000, POOL + ", timeout: 20ms, retry: none", READ.formatted(1))
                    .set("engine.capacity: 1, engine.statement-time: exponential(0.3ms)")
                    .fault("slow: {role: writer, factor: x2.8}"),
            new ScaleCell("rare timeouts after a region loss", DSQL_REGIONS, "region", "rto: 60s")
                    .load(1_000, POOL, READ.formatted(990), TAIL.formatted(10, 4)),
            new ScaleCell("rare timeouts until a region returns", DSQL_REGIONS, "own", "rto: 60s")
                    .load(1_000, POOL, READ.formatted(990), TAIL.formatted(10, 8))
                    .fault("region-outage: us-east-1, for: 150s"),
            new ScaleCell("rare type without timeouts in a failback", DSQL_REGIONS, "failback", "rto: 60s")
                    .load(1_000, POOL, READ.formatted(990), TAIL.formatted(10, 0)),
            new ScaleCell("small table on a slow shard", DSQL, "own", "rto: 20s")
                    .shards(8)
                    .load(
                            1_000,
                            POOL,
                            READ.formatted(995),
                            "{name: count, weight: 5, steps: [{update: 'account(random(1, 16))'}]}")
                    .fault("slow: {role: adjudicator, shard: 5, factor: x50000}, for: 60s"));

    @Test
    @Tag("sampled")
    void noCellPassesThatFailsAtFullSize() {
        List<String> different = new ArrayList<>();
        for (ScaleCell cell : DESIGNED) {
            if (FullCheck.includes(cell.equals(DESIGNED.get(SAMPLE))) && !hasOneVerdict(cell)) {
                different.add(cell.name);
            }
        }
        assertThat(different).hasSizeLessThanOrEqualTo(FullCheck.size(0, 2));
    }

    @Test
    @Tag("manual")
    @Searched(SearchArea.VERDICTS)
    void norDoesAGeneratedCell() {
        boolean agrees = hasOneVerdict(ScaleCell.generated(DESIGNED.size() + Campaign.firstSeed()));

        Rate.atMost(0.05, "cells with another verdict in the scale model", agrees ? 0 : 1, 1);
    }

    /** Returns whether both sizes give the same verdict. Fails if only the model passes. */
    private static boolean hasOneVerdict(ScaleCell cell) {
        Campaign.running(cell.name + ", " + cell.failure);
        String text = Campaign.input("scenario.yaml", cell.text());
        long began = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        SystemTarget place = place(cell, "on");
        TargetTrial model = Assessments.trials().target(place.system(), place.row(), place.target());
        Verdict verdict = model.measured().verdict();
        RunSample full = atFullSize(cell, verdict);
        String line = "%s, %s: %s in the model (%s, 1/%.0f, used %.2f), %s at full size (used %.2f), %.1f s"
                .formatted(
                        cell.name,
                        cell.failure,
                        verdict,
                        model.shown().run().request().fidelity(),
                        place.model().factor(RunFidelity.SCALED),
                        model.measured().sample().used(),
                        full.verdict(),
                        full.used(),
                        (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - began) / 1e9);
        System.out.println(line);
        assertThat(passes(verdict) && !full.passes())
                .as("a false pass of %s%n%s", line, text)
                .isFalse();
        return verdict == full.verdict();
    }

    /** Both runs have one seed. The bounds leave room for three standard errors, because the runs diverge. */
    @Test
    @Tag("long")
    @Searched(SearchArea.VERDICTS)
    void aFewHotRowsKeepTheirContention() {
        SoftAssertions softly = new SoftAssertions();
        for (int number : Campaign.seeds(1)) {
            Scenario real = Assessments.read(Campaign.input(
                    "scenario.yaml", ScaleCell.withHotRows(number).text()));
            StateFigures full = normalState(real);
            StateFigures model = normalState(ScaleModel.of(real).apply(real, RunFidelity.SCALED));
            double attempts = (double) full.attempts();
            double error =
                    3 * Math.sqrt(2 * Math.max(full.abortRate(), 1 / attempts) * (1 - full.abortRate()) / attempts);

            softly.assertThat(model.abortRate())
                    .as("aborts of system %d", number)
                    .isCloseTo(full.abortRate(), within(error));
            softly.assertThat(model.commitP99())
                    .as("commit p99 of system %d", number)
                    .isCloseTo(full.commitP99(), withinPercentage(20));
        }
        softly.assertAll();
    }

    /** Returns the figures that an assessment reports. They refer to the real load. */
    private static StateFigures normalState(Scenario scenario) {
        RunResult result =
                Runs.run(scenario.exact(), scenario.topology().design(), 1, Options.STANDARD.withoutChecks());
        return result.workloads().getFirst().periods().getLast().figures();
    }

    private static boolean passes(Verdict verdict) {
        return verdict == null || verdict == Verdict.MET;
    }

    /** One run is enough if it agrees with the model and is far from its limit. Otherwise the whole test runs. */
    private static RunSample atFullSize(ScaleCell cell, Verdict ofModel) {
        SystemTarget place = place(cell, "off");
        Trials trials = Assessments.trials();
        RunSample first =
                trials.run(place, place.request(0).atFullSize()).measured().sample();
        if (first.verdict() == ofModel && (first.used() < 0.7 || first.used() > 1.5)) {
            return first;
        }
        CellMeasurement all =
                trials.target(place.system(), place.row(), place.target()).measured();
        return new RunSample(all.verdict(), all.sample().used(), all.sample().cause(), false, false, null);
    }

    private static SystemTarget place(ScaleCell cell, String model) {
        SystemFile system = Assessments.system(cell.text(), Assessments.FEW_RUNS, ScaleModel.SETTING + "=" + model);
        FailureRow row = Assessments.row(system, cell.failure);
        return new SystemTarget(system, row, row.targets().get(0));
    }
}
