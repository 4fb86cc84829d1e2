package dsqlsim.assess.internal;

import dsqlsim.assess.internal.CellMeasurement.FailedWork;
import dsqlsim.assess.internal.CellMeasurement.NormalOperation;
import dsqlsim.assess.internal.MarginSearch.FoundMargin;
import dsqlsim.assess.internal.RemedyCombination.ChangeSet;
import dsqlsim.compare.Objectives;
import dsqlsim.report.AssessmentAdvice;
import dsqlsim.report.AssessmentAdvice.OptionMerit;
import dsqlsim.report.AssessmentAdvice.RemedyOption;
import dsqlsim.report.AssessmentResult;
import dsqlsim.report.AssessmentResult.AssessedArchitecture;
import dsqlsim.report.AssessmentResult.AssessmentFinding;
import dsqlsim.report.AssessmentResult.ClientGroup;
import dsqlsim.report.AssessmentResult.FailureEffect;
import dsqlsim.report.AssessmentResult.MatrixCell;
import dsqlsim.report.AssessmentResult.ParameterMargin;
import dsqlsim.report.AssessmentResult.RecommendedChanges;
import dsqlsim.report.AssessmentResult.TestedRemedy;
import dsqlsim.report.AssessmentResult.TransactionType;
import dsqlsim.report.EffectDetail.TransactionToll;
import dsqlsim.report.Judge;
import dsqlsim.report.RunResult.ScenarioSource;
import dsqlsim.report.Verdict;
import dsqlsim.run.ModelId;
import dsqlsim.run.ProgramVersion;
import dsqlsim.run.Reproduction;
import dsqlsim.scenario.Scenario;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.workload.WorkloadSpec.TransactionSpec;
import dsqlsim.yaml.Document;
import dsqlsim.yaml.internal.YamlMap;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Converts the runs of one system to the records of its column in the result. */
record ColumnRecords(Trials trials) {
    MatrixCell cell(RowTrial row, String scenarioPath) {
        TargetTrial worst = row.worst();
        return new MatrixCell(
                worst.row().name(),
                worst.system().architecture().name(),
                worst.row().disruption().label(),
                worst.measured().verdict(),
                scenarioPath,
                worst.target().label(),
                row.targets().stream().map(each -> each.target().label()).toList(),
                counted(row),
                worst.share().runs(),
                worst.share().met(),
                worst.measured().verdict() == null ? null : worst.share(),
                row.range(),
                row.needs());
    }

    /** Returns the effect of a row with its transactions at the real load. */
    private FailureEffect counted(RowTrial row) {
        FailureEffect effect = row.effect();
        if (effect == null) {
            return null;
        }
        SystemFile system = row.worst().system();
        FailedWork work = row.worst().measured().evidence().failed();
        Iterator<TransactionType> measured = trials.normal(system).types().iterator();
        double failed = 0;
        double writes = 0;
        int index = 0;
        for (WorkloadSpec workload : CellScenario.baseline(system).read().workloads()) {
            for (TransactionSpec type : workload.transactions()) {
                double rate = measured.next().rate();
                failed += rate * work.seconds().get(index);
                writes += type.writes() > 0 ? rate : 0;
            }
            index++;
        }
        boolean open = effect.rto() == null && (effect.back() == null || effect.degradation() != null);
        TransactionToll toll = new TransactionToll(
                open ? null : (Long) (failed > 0 ? Math.round(failed) : work.errors()),
                effect.rpo() == null ? null : (Long) (long) Math.ceil(writes * effect.rpo()),
                work.inDoubt());
        return effect.with(effect.rpo(), effect.unknown(), effect.detail().ofCell(row.application(), toll));
    }

    AssessedArchitecture architecture(
            SystemFile system, List<RowTrial> rows, List<String> changes, List<MatrixCell> column) {
        NormalOperation normal = trials.normal(system);
        return new AssessedArchitecture(
                system.architecture().name(),
                ImportedFacts.verdict(system, worst(column)),
                system.servingRegions(),
                system.witness(),
                changes,
                system.scenario().workloads().stream()
                        .map(ColumnRecords::clients)
                        .toList(),
                normal.types(),
                normal.cost(),
                normal.commitP50(),
                null,
                RowTrial.facts(rows));
    }

    static Verdict worst(List<MatrixCell> column) {
        return Judge.worst(column.stream()
                .map(MatrixCell::verdict)
                .filter(Objects::nonNull)
                .toList());
    }

    private static ClientGroup clients(WorkloadSpec workload) {
        List<String> endpoints = new ArrayList<>(List.of(workload.routing().home()));
        endpoints.addAll(workload.routing().failover());
        return new ClientGroup(
                workload.name(),
                workload.region(),
                endpoints,
                workload.client().libraries(),
                workload.timeoutNanos() == WorkloadSpec.NONE ? null : (Double) (workload.timeoutNanos() / 1e9),
                workload.retry().attempts(),
                workload.connections().pool());
    }
}
