package dsqlsim.compare;

import dsqlsim.evidence.CaseEvidence;
import dsqlsim.report.CaseFindings;
import dsqlsim.report.Degradation;
import dsqlsim.report.FailureHarm;
import dsqlsim.report.FailureHarm.OutageEnd;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.MissedLimit;
import dsqlsim.report.ObservedOutages;
import dsqlsim.report.Outages;
import dsqlsim.report.RunAccount;
import dsqlsim.report.ServiceReturn;
import dsqlsim.report.SettledState;
import dsqlsim.report.StateRank;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.report.WorstCase;
import dsqlsim.report.WorstCase.CaseDetail;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/** Fills the headline row of an architecture from the evidence on it. */
final class WorstRow {
    private final CaseEvidence<DesignRun> evidence;

    /** The runs behind the figures, in the order of their replications. */
    final List<DesignRun> shown;

    private final DesignRun longest;
    private final FailureHarm harm;

    private final Map<String, List<MissedLimit>> missed = new LinkedHashMap<>();

    WorstRow(CaseEvidence<DesignRun> evidence, List<StrikeCase> cases) {
        cases.stream()
                .filter(each -> each.states() != null && each.states().verdict() == Verdict.MISSED)
                .forEach(each -> missed.put(
                        Objects.requireNonNullElse(each.first().strike().region(), ""),
                        MissedLimit.worst(each.states().missed())));
        this.evidence = evidence;
        shown = evidence.shown().stream()
                .sorted(Comparator.comparingInt(each -> each.task().replication()))
                .toList();
        longest = longest(shown);
        harm = CaseEvidence.extremes(shown);
    }

    private static DesignRun longest(List<DesignRun> runs) {
        List<DesignRun> affected =
                runs.stream().filter(each -> each.detail().affected()).toList();
        return CaseEvidence.longest(affected.isEmpty() ? runs : affected);
    }

    /** Returns the failed region of the most harmful run; null if no region fault affected the architecture. */
    static String struck(List<DesignRun> runs) {
        StrikeDetail detail = longest(runs).detail();
        return detail.affected() ? detail.region() : null;
    }

    WorstCase row(List<DesignRun> replications) {
        Double cost =
                values(each -> each.detail().costMonth()).reduce(Math::max).orElse(null);
        return WorstCase.builder()
                .architecture(longest.detail().architecture())
                .struck(struck(shown))
                .verdict(ifTested(evidence.verdict()))
                .lost(harm.commits().lost())
                .unavailable(harm.commits().unavailable())
                .allUnavailable(harm.commits().allUnavailable())
                .rpo(harm.lostSeconds())
                .rto(harm.rto())
                .recovered(harm.end() != OutageEnd.OPEN)
                .parts(Outages.longest(ObservedOutages.of(longest.detail().faults()))
                        .map(RecoveryTime::parts)
                        .orElse(Map.of()))
                .overwritten(harm.commits().overwritten())
                .commitP50(slowest(StrikeDetail::commitP50))
                .commitP50Struck(slowest(StrikeDetail::commitP50Struck))
                .costMonth(cost)
                .detail(detail())
                .findings(findings(ComparedRun.ofRow(cost, longest, replications)))
                .build();
    }

    /** Unless a fault hit the architecture in some run, meeting an objective proves nothing. */
    private Verdict ifTested(Verdict verdict) {
        return VerdictRules.ifTested(verdict, longest.detail().affected());
    }

    private CaseDetail detail() {
        List<FaultResult> supporting = evidence.supporting().stream()
                .flatMap(each -> each.detail().faults().stream())
                .toList();
        Map<String, FailureHarm> byRegion = new LinkedHashMap<>();
        shown.stream()
                .filter(each -> each.detail().region() != null && each.harm().end() != OutageEnd.UNKNOWN)
                .forEach(each -> byRegion.merge(each.detail().region(), each.harm(), FailureHarm::max));
        Map<String, Double> rtoByRegion = new LinkedHashMap<>();
        byRegion.forEach((region, its) -> rtoByRegion.put(region, its.rto()));
        return new CaseDetail(
                ifTested(VerdictRules.worst(supporting, VerdictRules::rtoVerdict)),
                ifTested(VerdictRules.worst(supporting, VerdictRules::rpoVerdict)),
                values(each -> each.scalars().get(DesignRun.AVAILABILITY_TIME))
                        .reduce(Math::min)
                        .orElse(null),
                rtoByRegion,
                shown.stream().anyMatch(each -> each.detail().extended()),
                shown.stream().anyMatch(each -> each.detail().fromBackup()),
                longest.detail().loadReducedAt(),
                harm.commits().damaged());
    }

    private CaseFindings findings(RunAccount own) {
        RunAccount account = own;
        if (evidence.share() != null
                && evidence.verdict() == Verdict.MISSED
                && !longest.sample().passes()) {
            account = account.withEffect(longest.testedEffect().get());
        }
        Map<StateKey, SettledState> pooled = pooledStates(shown, evidence.runs());
        for (Map.Entry<StateKey, SettledState> each : pooled.entrySet()) {
            if (Objects.equals(each.getKey().region, longest.detail().region())
                    && each.getKey().status.isSteady()) {
                account = account.pooling(each.getKey().fault, each.getValue());
            }
        }
        // A degradation without an end must show, whichever run had it.
        Degradation degradation = harm.service().degradation();
        boolean lasting = harm.end() == OutageEnd.OPEN || (degradation != null && !degradation.ended());
        ServiceReturn service = (lasting ? harm : longest.harm()).service();
        boolean hasFaults =
                shown.stream().anyMatch(each -> !each.detail().faults().isEmpty());
        return new CaseFindings(
                harm.exposure(),
                service.degradation() == null ? null : service,
                evidence.share(),
                hasFaults ? harm.downtime() : null,
                hasFaults ? harm.dataAtRisk() : null,
                pooled.values().stream().reduce(StateRank::worse).orElse(null),
                account,
                missed);
    }

    private Stream<Double> values(Function<DesignRun, Double> figure) {
        return shown.stream().map(figure).filter(Objects::nonNull);
    }

    private Map<String, Double> slowest(Function<StrikeDetail, Map<String, Double>> byRegion) {
        Map<String, Double> slowest = new LinkedHashMap<>();
        shown.forEach(run ->
                byRegion.apply(run.detail()).forEach((region, seconds) -> slowest.merge(region, seconds, Math::max)));
        return slowest;
    }

    /** Pools the abort rates of each failure, so that the worst state is not merely the unluckiest. */
    private static Map<StateKey, SettledState> pooledStates(List<DesignRun> shown, List<DesignRun> all) {
        Map<StateKey, List<SettledState>> ofAll = statesByFailure(all);
        Map<StateKey, SettledState> pooled = new LinkedHashMap<>();
        statesByFailure(shown).forEach((key, own) -> pooled.put(key, own.get(0).withAbortsOf(own, ofAll.get(key))));
        return pooled;
    }

    private record StateKey(String region, String fault, SettledState.SettledStatus status) {}

    private static Map<StateKey, List<SettledState>> statesByFailure(List<DesignRun> runs) {
        Map<StateKey, List<SettledState>> states = new LinkedHashMap<>();
        for (DesignRun run : runs) {
            SettledState.byFault(run.detail().faults()).forEach((fault, state) -> {
                StateKey key = new StateKey(run.detail().region(), fault, state.status());
                states.computeIfAbsent(key, absent -> new ArrayList<>()).add(state);
            });
        }
        return states;
    }
}
