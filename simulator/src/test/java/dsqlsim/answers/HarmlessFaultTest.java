package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A harmless fault changes no verdict, whether its own objective is lax or strict. */
@Tag("long")
class HarmlessFaultTest implements AnswerProperty {
    @Test
    @Searched(SearchArea.ANSWERS)
    void holds() throws Exception {
        checkAll(UserSystem.sequence(6));
    }

    @Override
    public void check(UserSystem system) throws Exception {
        FeatureChoices choices = system.choices;
        String objectives = UserSystem.objectives(
                "rto: " + choices.any("3s", "10s", "45s") + ", rpo: " + choices.any("0s", "5s", "48h"));
        String harmless = harmless(system);
        RunResult without = new LoggedRun(system.withFault() + objectives).result;
        checkAdded(system, harmless, objectives, without);

        // The measurement moves the start of an outage back to a fault shortly before it.
        OptionalDouble delayedOutage = without.faults().stream()
                .flatMap(fault ->
                        fault.rto().stream().filter(each -> each.from() != null && each.from() > fault.at() + 3))
                .mapToDouble(RecoveryTime::from)
                .min();
        if (delayedOutage.isPresent()) {
            String at = "at: " + Math.round(1000 * (delayedOutage.getAsDouble() - 1.5)) + "ms";
            checkAdded(system, harmless.replaceFirst("at: \\d+s", at), objectives, without);
        }
    }

    private static void checkAdded(UserSystem system, String harmless, String objectives, RunResult without)
            throws Exception {
        for (String own : List.of("rto: 1h, rpo: 48h", "rto: 2s, rpo: 0s")) {
            String added = harmless + objectives.replace("}}", "}, failures: {extra: {" + own + "}}}");
            RunResult with = new LoggedRun(system.withFault() + added).result;

            assertThat(verdicts(with)).as(added).isEqualTo(verdicts(without));
            // Rare requests, or those that failed before it, can leave its own objective unverified.
            assertThat(with.faults().stream()
                            .filter(each -> each.id().equals("extra"))
                            .map(each -> each.objective().verdict()))
                    .as(added)
                    .hasSize(1)
                    .doesNotContain(Verdict.MISSED);
        }
    }

    /** Returns a fault that changes no request. It begins before, with, or after the system's own. */
    private static String harmless(UserSystem system) {
        FeatureChoices choices = system.choices;
        String other = system.twoRegions ? "us-east-1], [us-east-2" : "us-east-1a], [us-east-1b";
        return "  - {id: extra, at: %ss%s, %s}\n"
                .formatted(
                        choices.any("15", "19", "20", "21", "24", "33", "60"),
                        choices.any("", ", for: 3s", ", for: 25s"),
                        choices.any(
                                "load: {workload: app, factor: x1}" + choices.sometimes("disruption: region"),
                                "slow: {role: " + system.faults().servers().get(0) + ", factor: x1}",
                                "impair: {between: [[" + other + "]], delay: 0ms}"));
    }

    private static List<String> verdicts(RunResult result) {
        return result.faults().stream()
                .filter(each -> !each.id().equals("extra") && each.objective() != null)
                .map(each -> each.id() + ": RTO " + each.objective().rtoVerdict() + ", RPO "
                        + each.objective().rpoVerdict())
                .toList();
    }
}
