package dsqlsim.compare;

import dsqlsim.compare.DesignRun.Task;
import dsqlsim.confirm.StateFindings;
import dsqlsim.confirm.StateRun;
import dsqlsim.confirm.StateTest;
import dsqlsim.evidence.CaseEvidence;
import dsqlsim.evidence.CaseRunner;
import dsqlsim.evidence.FailureRun;
import dsqlsim.evidence.FidelityLadder;
import dsqlsim.evidence.FidelityLadder.LadderPurpose;
import dsqlsim.evidence.RunRequest;
import dsqlsim.evidence.ShareTest;
import dsqlsim.evidence.ShareTest.ShareVerdict;
import dsqlsim.parallel.Tasks;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FaultResult;
import dsqlsim.report.Limit;
import dsqlsim.report.OccurredFaults;
import dsqlsim.report.RunShare;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.run.play.Options;
import dsqlsim.scenario.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One architecture with one failed region, and the runs that test its objectives.
 *
 * @param first the task of its first replication
 * @param added the further runs, as the expectations count them
 * @param states the verdicts on aborts and latency; null if no objective limits them
 * @param failed a further run whose simulation failed, or null
 */
record StrikeCase(
        Task first,
        CaseEvidence<DesignRun> tested,
        List<DesignRun> added,
        @Nullable StateFindings states,
        DesignRun failed) {
    /** Counts the replications that are among {@code all}, and adds runs until the verdict is settled. */
    static StrikeCase of(
            Task first,
            List<DesignRun> all,
            boolean shorten,
            Tasks tasks,
            BiFunction<Task, Options, DesignRun> simulate) {
        List<DesignRun> made = all.stream().filter(each -> covers(first, each)).toList();
        Scenario scenario = first.strike().scenario();
        Options options = FailureRun.checkedIfUnsafe(scenario);
        UnaryOperator<RunRequest> raise = request ->
                reusable(made, request).map(each -> request.in(each.fidelity())).orElse(request);
        Function<RunRequest, DesignRun> execute = request -> reusable(made, request)
                .orElseGet(() -> simulate.apply(new Task(first.fit(), first.strike(), request), options)
                        .figuresOnly());
        RunRequest report = RunRequest.report(first.request().model());
        RunRequest start = shorten ? report.loaded() : report.whole();
        FidelityLadder ladder =
                new FidelityLadder(LadderPurpose.VERDICT, start, ShareTest.required(scenario.settings()), made.size());
        CaseEvidence<DesignRun> tested = ifAllFaultsOccurred(scenario, CaseRunner.test(ladder, tasks, execute, raise));
        List<DesignRun> added = ComparedExpectations.added(made, tested.runs(), execute);
        StateFindings states = null;
        if (!scenario.stateLimits().isEmpty() && tested.runs().stream().noneMatch(DesignRun::failed)) {
            states = states(first, start, tested, tasks, simulate);
            // A failed recovery already explains why a state is unknown.
            if (states.verdict() != Verdict.UNKNOWN || tested.verdict() != Verdict.MISSED) {
                RunShare share = states.share(ShareTest.required(scenario.settings()));
                tested = tested.and(CaseEvidence.of(new ShareVerdict<>(states.verdict(), List.of(), List.of(), share)));
            }
        }
        return new StrikeCase(
                first,
                tested,
                added,
                states,
                Stream.concat(tested.runs().stream(), added.stream())
                        .filter(DesignRun::failed)
                        .findFirst()
                        .orElse(null));
    }

    /** Withholds a pass if no run injected one of the faults that have an objective. */
    private static CaseEvidence<DesignRun> ifAllFaultsOccurred(Scenario scenario, CaseEvidence<DesignRun> tested) {
        if (tested.verdict() != Verdict.MET) {
            return tested;
        }
        List<FaultResult> occurred = tested.runs().stream()
                .filter(each -> !each.failed())
                .flatMap(each -> each.detail().faults().stream())
                .toList();
        return scenario.limits().stream()
                .map(Limit::id)
                .filter(new OccurredFaults(occurred)::lacks)
                .findFirst()
                .map(each -> tested.unverified("the fault " + each.subject() + " did not occur; raise 'duration'"))
                .orElse(tested);
    }

    private static StateFindings states(
            Task first,
            RunRequest start,
            CaseEvidence<DesignRun> tested,
            Tasks tasks,
            BiFunction<Task, Options, DesignRun> simulate) {
        Scenario scenario = first.strike().scenario();
        double recovered = tested.runs().stream()
                .flatMap(each -> each.detail().faults().stream())
                .filter(each -> each.downtime().is(ExtentKind.MEASURED))
                .mapToDouble(each -> each.at() + each.downtime().seconds())
                .reduce(0, Math::max);
        CaseRunner<Map.Entry<RunRequest, Double>, StateRun> runner = new CaseRunner<>(asked -> {
            StruckScenario strike = new StruckScenario(
                    first.strike().region(),
                    scenario.lasting(Math.round(asked.getValue() * 1e9)),
                    first.strike().notes());
            DesignRun run =
                    simulate.apply(new Task(first.fit(), strike, asked.getKey()), FailureRun.checkedIfUnsafe(scenario));
            if (run.failed()) {
                throw run.thrown();
            }
            return run.detail().states();
        });
        return new StateTest(scenario, tasks, (request, seconds) -> runner.run(Map.entry(request, seconds)))
                .judge(start, recovered);
    }

    /** Returns the evidence on an architecture. The worst replication decides a strike that has no share test. */
    static CaseEvidence<DesignRun> evidence(List<DesignRun> replications, List<StrikeCase> cases) {
        List<DesignRun> untested = new ArrayList<>(replications);
        untested.removeIf(run -> cases.stream().anyMatch(each -> covers(each.first, run)));
        Verdict verdict = VerdictRules.worst(untested.stream()
                .map(each -> VerdictRules.objectives(
                        each.detail().faults(), each.detail().workloads()))
                .toList());
        return cases.stream()
                .map(StrikeCase::tested)
                .reduce(CaseEvidence.uncounted(untested, verdict), CaseEvidence::and);
    }

    private static Optional<DesignRun> reusable(List<DesignRun> made, RunRequest request) {
        return made.stream()
                .filter(each -> each.task().request().covers(request))
                .findFirst();
    }

    private static boolean covers(Task first, DesignRun run) {
        return run.task().isOf(first.fit()) && run.task().strike().failsSameRegion(first.strike());
    }
}
