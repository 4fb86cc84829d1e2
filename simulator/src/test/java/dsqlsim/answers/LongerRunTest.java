package dsqlsim.answers;

import static dsqlsim.answers.UserSystem.DURATION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dsqlsim.answers.LoggedRun.LoggedRequest;
import dsqlsim.report.Extent;
import dsqlsim.report.Extent.ExtentKind;
import dsqlsim.report.FailureHarm;
import dsqlsim.report.FaultResult;
import dsqlsim.report.FaultResult.ObjectiveResult;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.vocabulary.WarningKind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A longer run changes no settled figure. A figure is settled if the longer run serves every further request. The pass of a single fault never becomes a failure. */
@Tag("long")
class LongerRunTest implements AnswerProperty {
    /** The kinds of doubt that a longer run can end. */
    private static final List<WarningKind> ENDED_BY_TIME =
            List.of(WarningKind.UNFINISHED_OPERATION, WarningKind.PARTLY_TESTED_FAULT, WarningKind.SAMPLING_ERROR);

    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(6));
    }

    @Override
    public void check(UserSystem system) throws Exception {
        String text = system.withFault() + UserSystem.objectives("rto: 30s, rpo: 10s")
                + "expect: [read-wait.max < 1s, lock-wait.max < 1s, quorum-wait.max < 1s, commit-wait.max < 1s]\n";
        RunResult usual = new LoggedRun(text).result;
        List<FaultResult> faults = usual.faults();
        LoggedRun run = new LoggedRun(text, "duration=" + (DURATION + 80) + "s");
        LoggedRun shorter = new LoggedRun(text, "duration=" + system.choices.between(60, 85) + "s");
        List<FaultResult> cut = shorter.result.faults();
        requireSameMisses(shorter, run);
        if (run.scenario.faults().size() == 1
                && run.scenario.faults().get(0).count() == 1
                && run.scenario.around().operations().isEmpty()) {
            LoggedRun brief = new LoggedRun(
                    text, "duration=" + (run.scenario.faults().get(0).atNanos() / 1_000_000 + 1_800) + "ms");
            requireSameMisses(brief, run);
            List.of(brief.result, shorter.result, usual).forEach(each -> requireLastingPasses(each, run.result));
        }
        if (faults.size() == 1 && run.result.faults().size() == 1) {
            requireSameCloseMiss(
                    system, faults.get(0).downtime(), run.result.faults().get(0).downtime());
        }
        if (cut.size() == 1 && run.result.faults().size() == 1) {
            requireLowerBound(cut.get(0).downtime(), run.result.faults().get(0).downtime());
        }
        for (int i = 0; i < faults.size(); i++) {
            requireSettled(faults.get(i), run.result.faults().get(i), run, isTooShort(usual, faults.get(i)));
        }
    }

    /** A wait that is open at the end of a short run must count in a longer run, however it ends. */
    private static void requireSameMisses(LoggedRun shorter, LoggedRun longer) {
        for (int i = 0; i < shorter.result.expectations().size(); i++) {
            var limit = longer.result.expectations().get(i);
            if (shorter.result.expectations().get(i).verdict() == Verdict.MISSED) {
                assertThat(limit.verdict()).as(limit.text()).isEqualTo(Verdict.MISSED);
            }
        }
    }

    /** If a longer run measures less downtime, the shorter one must not miss an objective between the two figures. */
    private static void requireSameCloseMiss(UserSystem system, Extent shorter, Extent longer) throws Exception {
        // A limit below a second would lower the latency margin.
        if (shorter.is(ExtentKind.MEASURED)
                && longer.is(ExtentKind.MEASURED)
                && longer.seconds() > 1
                && shorter.seconds() > longer.seconds() + 0.002) {
            long millis = Math.round(500 * (shorter.seconds() + longer.seconds()));
            LoggedRun run = new LoggedRun(system.withFault() + UserSystem.objectives("rto: " + millis + "ms"));
            assertThat(run.result.faults().get(0).objective().rtoVerdict())
                    .as("the verdict on %d ms, which a longer run meets", millis)
                    .isNotEqualTo(Verdict.MISSED);
        }
    }

    /** A pass claims that the recovery is over, so it must hold whatever the longer run still meets. */
    private static void requireLastingPasses(RunResult shorter, RunResult longer) {
        for (FaultResult fault : shorter.faults()) {
            ObjectiveResult before = fault.objective();
            ObjectiveResult after = longer.faults().stream()
                    .filter(each -> each.id().equals(fault.id()))
                    .findFirst()
                    .orElseThrow()
                    .objective();
            if (before != null && before.verdict() == Verdict.MET) {
                assertThat(after.verdict())
                        .as("an objective that passes in %s s", shorter.run().simulated())
                        .isNotEqualTo(Verdict.MISSED);
            }
        }
    }

    /** A run that ends in or just after an outage states no more than a longer run measures, within the latency margin. */
    private static void requireLowerBound(Extent cut, Extent whole) {
        if (cut.is(ExtentKind.AT_LEAST) && whole.is(ExtentKind.MEASURED)) {
            assertThat(cut.seconds()).as("a lower bound").isLessThanOrEqualTo(whole.seconds() + 1);
        }
    }

    /** Returns the reason for an unknown RTO. It omits an undecided share, which every further request changes. */
    private static Optional<String> doubtOf(FaultResult fault) {
        return Optional.ofNullable(fault.rtoUnknown())
                .map(each -> each.replaceFirst("^[\\d.]+ % (?=of .* too short)", ""));
    }

    private static double rtoOfTransactions(FaultResult fault) {
        return LoggedRun.rto(fault.rto().stream()
                .filter(each -> !each.operation().equals("connect"))
                .toList());
    }

    /** Returns true if a run withholds a pass, and asks for a longer run. */
    private static boolean isTooShort(RunResult result, FaultResult fault) {
        return fault.findings().questions().threat().isPresent()
                || result.doubts().stream()
                        .anyMatch(each ->
                                each.withheld() && ENDED_BY_TIME.stream().anyMatch(each::hasKind));
    }

    private static void requireSettled(FaultResult shorter, FaultResult longer, LoggedRun run, boolean tooShort) {
        if (shorter.objective() != null && shorter.objective().rtoVerdict() == Verdict.MISSED) {
            assertThat(longer.objective().rtoVerdict()).as("a missed RTO").isEqualTo(Verdict.MISSED);
        }
        List<LoggedRequest> further = run.requests().stream()
                .filter(each -> each.end() > DURATION - 25 && each.start() < run.duration - 1)
                .toList();
        if (!further.stream().allMatch(LoggedRequest::isPrompt) || run.badConnectionsAfter(DURATION - 25) > 0) {
            return;
        }
        if (shorter.at() > DURATION - 10 && shorter.rtoUnknown() != null) {
            return; // An alarm acted just before the end, so the shorter run claims no figure.
        }
        assertThat(doubtOf(longer)).isEqualTo(doubtOf(shorter));
        if (shorter.objective() != null) {
            Verdict before = shorter.objective().rtoVerdict();
            assertThat(longer.objective().rtoVerdict())
                    .as("the verdict on a settled RTO")
                    .isIn(before, tooShort && before == Verdict.UNKNOWN ? Verdict.MET : before);
        }
        assertThat(rtoOfTransactions(longer)).as("RTO").isCloseTo(rtoOfTransactions(shorter), within(0.01));
        // The window that ends an outage of new connections has ten attempts, and no time limit. Later ones can
        // complete it.
        boolean connects = run.lastConnectionSeconds > DURATION - 1;
        assertThat(LoggedRun.rto(longer.rto()))
                .as("RTO with new connections")
                .isCloseTo(LoggedRun.rto(shorter.rto()), within(connects ? 1 : 0.01));

        if (shorter.dataLoss().is(ExtentKind.MEASURED)) {
            assertThat(FailureHarm.of(longer).secondsAtRisk())
                    .as("data at risk")
                    .isCloseTo(FailureHarm.of(shorter).secondsAtRisk(), within(0.01));
        } else if (shorter.dataLoss().seconds() > 0 && longer.dataLoss().is(ExtentKind.AT_LEAST)) {
            assertThat(longer.dataLoss().seconds())
                    .as("a growing loss")
                    .isGreaterThan(shorter.dataLoss().seconds());
        }
    }
}
