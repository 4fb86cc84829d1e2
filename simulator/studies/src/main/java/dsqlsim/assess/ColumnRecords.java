package dsqlsim.assess;

import dsqlsim.architecture.Architecture.Family;
import dsqlsim.assess.matrix.CellMeasurement.FailedWork;
import dsqlsim.assess.matrix.CellMeasurement.NormalOperation;
import dsqlsim.assess.matrix.CellScenario;
import dsqlsim.assess.matrix.RowTrial;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.TargetTrial;
import dsqlsim.assess.matrix.TargetTrial.TargetRun;
import dsqlsim.assess.matrix.Trials;
import dsqlsim.diagnosis.BilledInstances;
import dsqlsim.evidence.CaseEvidence;
import dsqlsim.refit.InputLines;
import dsqlsim.report.AssessmentResult.AssessedArchitecture;
import dsqlsim.report.AssessmentResult.ClientGroup;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.AssessmentResult.RetriedOutcomes;
import dsqlsim.report.AssessmentResult.TransactionType;
import dsqlsim.report.CostEstimate;
import dsqlsim.report.EffectDetail;
import dsqlsim.report.EffectDetail.RareMiss;
import dsqlsim.report.EffectDetail.RunExtremes;
import dsqlsim.report.EffectDetail.TransactionToll;
import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FailureHarm;
import dsqlsim.report.FailureHarm.OutageEnd;
import dsqlsim.report.MissedLimit;
import dsqlsim.report.RunShare;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.workload.PoolDivision;
import dsqlsim.workload.RetrySpec;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import dsqlsim.world.Geography;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Converts the runs of one system to the records of its column in the result. */
record ColumnRecords(Trials trials) {
    /** Returns the cell of a row. {@code paths} gives the path of a trial's scenario: first the worst one's, and then a rare miss's. */
    MatrixCell cell(RowTrial row, Function<TargetTrial, String> paths) {
        TargetTrial worst = row.worst();
        // In a passing row, the target with the longest passing run need not be the one with misses.
        RunShare share = worst.verdict() == Verdict.MET ? row.evidence().share() : worst.share();
        String scenarioPath = paths.apply(worst);
        RareMiss miss = row.rareMiss()
                .map(each -> new RareMiss(
                        each.target().label(),
                        paths.apply(each),
                        each.measured().effect().downtime(),
                        each.measured().effect().rpo()))
                .orElse(null);
        return new MatrixCell(
                worst.row().name(),
                worst.system().architecture().name(),
                worst.row().disruption().label(),
                worst.measured().verdict(),
                scenarioPath,
                worst.target().label(),
                row.targets().stream().map(each -> each.target().label()).toList(),
                counted(row, miss),
                share.runs(),
                share.met(),
                worst.measured().verdict() == null ? null : share,
                row.range(),
                row.needs());
    }

    /** Returns the effect of a row, with each figure's worst over all targets. */
    private FailureEffect counted(RowTrial row, @Nullable RareMiss miss) {
        FailureEffect effect = row.effect();
        if (effect == null) {
            return null;
        }
        RunExtremes extremes = extremes(row, miss);
        EffectDetail own = effect.detail();
        Map<String, Extent> workloads = new LinkedHashMap<>();
        row.targets().stream()
                .flatMap(target -> target.runs().stream())
                .map(TargetRun::measured)
                .filter(run -> run.effect() != null && (miss == null || run.verdict() != Verdict.MISSED))
                .map(run -> run.effect().detail().workloads())
                .filter(Objects::nonNull)
                .forEach(run -> run.forEach((name, downtime) -> workloads.merge(name, downtime, Extent::max)));
        return effect.with(
                effect.rpo(),
                effect.unknown(),
                new EffectDetail(
                        own.permanent(),
                        row.application(),
                        own.failback(),
                        toll(row, effect, extremes == null ? effect.rpo() : extremes.rpo()),
                        own.scale(),
                        abortRate(row.worst()),
                        own.afterMistake(),
                        extremes,
                        own.downtime(),
                        own.dataLoss(),
                        trials.normal(row.worst().system()).before(row.state()),
                        workloads.isEmpty() ? null : workloads,
                        MissedLimit.worst(row.targets().stream()
                                .filter(each -> each.verdict() == Verdict.MISSED)
                                .flatMap(each -> Stream.concat(
                                        each.details(),
                                        Stream.of(each.measured().effect().detail())))
                                .flatMap(each -> each.missed().stream())
                                .toList()),
                        own.states(),
                        own.waitedFor()));
    }

    /** Returns the transactions that a row costs at the real load. */
    private TransactionToll toll(RowTrial row, FailureEffect effect, Double rpo) {
        SystemFile system = row.worst().system();
        Iterator<TransactionType> measured = trials.normal(system).types().iterator();
        List<WorkloadSpec> workloads = CellScenario.baseline(system).read().workloads();
        double[] rates = new double[workloads.size()];
        double writes = 0;
        for (int i = 0; i < rates.length; i++) {
            for (TransactionSpec type : workloads.get(i).transactions()) {
                double rate = measured.next().rate();
                rates[i] += rate;
                writes += type.writes() > 0 ? rate : 0;
            }
        }
        long failed = 0;
        for (TargetTrial target : row.targets()) {
            if (target.measured().effect() != null) {
                FailedWork work = target.measured().evidence().failed();
                double own = 0;
                for (int i = 0; i < rates.length; i++) {
                    own += rates[i] * work.seconds().get(i);
                }
                failed = Math.max(failed, own > 0 ? Math.round(own) : work.errors());
            }
        }
        return new TransactionToll(
                Double.isInfinite(downtime(effect)) ? null : (Long) failed,
                rpo == null || !effect.dataLoss().is(ExtentKind.MEASURED)
                        ? null
                        : (Long) (long) Math.ceil(writes * rpo),
                most(row, FailedWork::inDoubt),
                most(row, FailedWork::duplicates));
    }

    /** Returns the highest count in any run of a row. */
    private static long most(RowTrial row, ToLongFunction<FailedWork> count) {
        return row.targets().stream()
                .flatMap(each -> each.runs().stream())
                .map(each -> each.measured().evidence())
                .filter(Objects::nonNull)
                .mapToLong(each -> count.applyAsLong(each.failed()))
                .max()
                .orElse(0);
    }

    private static Double abortRate(TargetTrial trial) {
        OptionalDouble mean = trial.detailsInShownForm()
                .filter(each -> each.abortRate() != null)
                .mapToDouble(EffectDetail::abortRate)
                .average();
        return mean.isEmpty() ? null : (Double) mean.getAsDouble();
    }

    /** Returns the largest figures of all runs; null if the row's effect has them. */
    private static RunExtremes extremes(RowTrial row, @Nullable RareMiss miss) {
        List<TargetRun> runs = row.evidence().runs();
        FailureHarm all = CaseEvidence.extremes(runs);
        FailureEffect shown = row.effect();
        Double rpo = shown.rpo() == null
                        || (all.dataAtRisk().is(ExtentKind.UNTIL_REPAIR)
                                && (all.commits().allUnavailable()
                                        || all.commits().damaged()))
                ? null
                : (Double) Math.max(shown.rpo(), all.dataAtRisk().seconds());
        // Every run that lasts until the repair is as long as any other.
        boolean shownIsLongest =
                shown.downtime().is(ExtentKind.UNTIL_REPAIR) || all.downtime().equals(shown.downtime());
        Extent longest = shownIsLongest ? shown.downtime() : all.downtime();
        double rto = runs.stream()
                .map(each -> each.measured().effect())
                .filter(Objects::nonNull)
                .map(each -> each.rto() == null ? each.back() : each.rto())
                .filter(Objects::nonNull)
                .reduce(Math.max(downtime(shown), shownIsLongest ? 0 : longest.seconds()), Math::max);
        boolean shownIsWorst = shownIsLongest && (shown.rto() == null || shown.rto() >= rto);
        if (miss == null && shownIsWorst && Objects.equals(rpo, shown.rpo())) {
            return null;
        }
        boolean ends = Double.isFinite(rto) && (shownIsLongest || all.end() != OutageEnd.OPEN);
        long missed =
                runs.stream().filter(each -> each.verdict() == Verdict.MISSED).count();
        return new RunExtremes(ends ? (Double) rto : null, rpo, runs.size(), (int) missed, longest, miss);
    }

    /** Returns the length of an outage; infinite if it did not end. */
    private static double downtime(FailureEffect effect) {
        if (effect.rto() != null) {
            return effect.rto();
        }
        return effect.back() == null || effect.degradation() != null ? Double.POSITIVE_INFINITY : effect.back();
    }

    AssessedArchitecture architecture(
            SystemFile system,
            List<RowTrial> rows,
            List<String> changes,
            List<MatrixCell> column,
            List<MatrixCell> cases) {
        NormalOperation normal = trials.normal(system);
        return new AssessedArchitecture(
                system.architecture().name(),
                worst(column),
                system.servingRegions(),
                system.witness(),
                changes,
                system.scenario().workloads().stream()
                        .map(each -> clients(each, system.scenario().topology().places()))
                        .toList(),
                normal.types(),
                normal.cost(),
                normal.commitP50(),
                null,
                RowTrial.facts(rows),
                RecoveryDesign.of(system),
                InputLines.of(system.scenario()),
                List.of(),
                system.is(Family.ACTIVE_ACTIVE),
                BilledInstances.assumedProcessors(normal.bill()).orElse(null),
                BilledInstances.of(normal.bill()).orElse(null),
                FurtherKeys.of(system.scenario()),
                CostEstimate.priceRegion(normal.bill()).orElse(null),
                normal.leastCost(),
                cases);
    }

    static Verdict worst(List<MatrixCell> column) {
        return VerdictRules.worst(column.stream()
                .map(MatrixCell::verdict)
                .filter(Objects::nonNull)
                .toList());
    }

    private static ClientGroup clients(WorkloadSpec workload, Geography places) {
        List<String> endpoints = new ArrayList<>(List.of(workload.routing().home()));
        endpoints.addAll(workload.routing().failover());
        RetrySpec retry = workload.retry();
        boolean retries = retry.attempts() > 1;
        boolean writes = workload.transactions().stream().anyMatch(each -> each.writes() > 0);
        return new ClientGroup(
                workload.name(),
                workload.region(),
                endpoints,
                workload.client().libraries(),
                workload.timeoutNanos() == WorkloadSpec.NONE ? null : (Double) (workload.timeoutNanos() / 1e9),
                retry.attempts(),
                workload.connections().pool(),
                PoolDivision.byZone(workload, places),
                new RetriedOutcomes(retries && !retry.conflictsOnly(), retry.repeatsUnknownCommits() && writes));
    }
}
