package dsqlsim.evidence;

import dsqlsim.evidence.ShareTest.RunSample;
import dsqlsim.report.ExpectationResult;
import dsqlsim.report.RunResult;
import dsqlsim.report.RunResult.RunVerdict;
import dsqlsim.report.StatedLimit;
import dsqlsim.report.Verdict;
import dsqlsim.report.VerdictRules;
import dsqlsim.scenario.Scenario;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds a scenario's {@code duplicates == 0} to the verdict on a failure. Unlike other expectations, that line depends on no duration, so
 * an assessment and a search enforce it with the objectives. The run itself judges the line.
 */
public record DuplicateBan(Scenario scenario) {
    /** The cause of every miss of this line. */
    public static final String CAUSE =
            "Clients retry commits with an unknown outcome, so a transaction takes effect twice";

    /** Returns the limits of the ban. One run that misses them decides. */
    public List<StatedLimit> limits() {
        return scenario.duplicateBans().stream()
                .map(each -> StatedLimit.expectation(each.text()))
                .toList();
    }

    /** Returns true if a line of {@code expect} is part of the ban. */
    public boolean covers(String line) {
        return scenario.duplicateBans().stream().anyMatch(each -> each.text().equals(line));
    }

    /** Returns the verdict of one run on the ban; null if there is none, or no client can cause a duplicate. */
    public @Nullable Verdict verdictIn(RunResult result) {
        return isAtRisk()
                ? VerdictRules.worst(result.expectations().stream()
                        .filter(each -> covers(each.text()))
                        .map(ExpectationResult::verdict)
                        .toList())
                : null;
    }

    private boolean isAtRisk() {
        return !scenario.duplicateBans().isEmpty()
                && scenario.workloads().stream().anyMatch(each -> each.retry().repeatsUnknownCommits());
    }

    /** Returns true if a try had a duplicate. A longer try can lack one of the first, because it reduces its load. */
    public boolean isBrokenIn(FailureOutcome outcome) {
        return verdictIn(judged(outcome)) == Verdict.MISSED;
    }

    /** Returns the result that shows the verdict on the objectives and the ban. */
    public RunResult judged(FailureOutcome outcome) {
        RunResult last = outcome.judged();
        RunResult first = outcome.first().trial().result();
        return last.verdict() == RunVerdict.MET && verdictIn(first) == Verdict.MISSED ? first : last;
    }

    /** Returns the verdict on the objectives and the ban; null if no objective applies. */
    public @Nullable Verdict verdict(FailureOutcome outcome) {
        return outcome.verdict() == null ? null : VerdictRules.worst(outcome.verdict(), verdictIn(judged(outcome)));
    }

    /**
     * Returns the sample of an outcome. One duplicate decides, as a safety violation does. Duplicates grow with the commits in flight, so
     * a pass at a smaller load needs the real one. A pass with an unknown outcome may be luck, so its other seeds need the real load too.
     */
    public RunSample sample(FailureOutcome outcome, boolean isRealLoad) {
        RunSample plain = outcome.sample();
        if (!isAtRisk() || plain.verdict() == null) {
            return plain;
        }
        Verdict verdict = VerdictRules.worst(plain.verdict(), verdict(outcome));
        boolean exposed = !isRealLoad
                || outcome.result().workloads().stream()
                        .anyMatch(each -> each.attempts().unknown() > 0);
        return new RunSample(
                verdict,
                plain.used(),
                plain.cause(),
                plain.decisive() || isBrokenIn(outcome),
                plain.typesVerified(),
                plain.unknown() == null && verdict != plain.verdict() && verdict == Verdict.UNKNOWN
                        ? "the run could not verify that no transaction took effect twice"
                        : plain.unknown(),
                plain.needsFullSize() || (verdict == Verdict.MET && exposed));
    }
}
