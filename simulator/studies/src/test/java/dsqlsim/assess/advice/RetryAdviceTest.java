package dsqlsim.assess.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.assess.matrix.RowTrial;
import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.Trials;
import dsqlsim.assess.remedy.RealSetting;
import dsqlsim.assess.remedy.Remedies;
import dsqlsim.assess.remedy.SystemChange;
import dsqlsim.assess.remedy.UnknownCommits;
import dsqlsim.workload.RetrySpec;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Advice retries as little as it can, says what it simulated, and never repeats a commit with an unknown outcome. */
@Tag("long")
class RetryAdviceTest {
    private static final String HOT_ROWS = """
            dsqlsim: 1
            duration: 30s
            topology: {architecture: dsql-single-region, regions: [eu-west-1]}
            workload:
              - {name: app, arrivals: 20/s, keys: {space: 3}, transactions: {writes: 1}, application: external, %s}
            objectives: {zone: {rto: 60s}}
            """;

    private final Trials trials = Assessments.trials();

    private List<Symptom> symptoms(SystemFile system) {
        return Symptom.ofColumn(List.of(RowTrial.plain(trials, system, Assessments.row(system, "zone"))));
    }

    private static RetrySpec retry(SystemFile system) {
        return system.scenario().workloads().get(0).retry();
    }

    @Test
    void theSmallestRetryThatPassesIsChosen() {
        SystemFile system = Assessments.system(HOT_ROWS.formatted("client: hikaricp"), Assessments.FEW_RUNS);
        List<Symptom> symptoms = symptoms(system);

        List<SystemChange> changes = new RemedyCombination(trials.screening(symptoms), system, symptoms, List.of())
                .search(key -> true)
                .changes();

        assertThat(changes).singleElement().satisfies(each -> {
            assertThat(each.words()).isEqualTo("Retry only conflicts, with up to 4 attempts");
            assertThat(each.caveat()).contains("idempotent", "a backoff of 200 ms to 5 s");
        });
        assertThat(RealSetting.names(system, changes))
                .singleElement()
                .asString()
                .contains("only SQLSTATE 40001");
    }

    @Test
    void aRetryThatPassesComesBeforeANewSchema() {
        SystemFile system = Assessments.system(HOT_ROWS.formatted("client: hikaricp"), Assessments.FEW_RUNS);
        List<Symptom> symptoms = symptoms(system);
        List<SystemChange> spread = Remedies.of(symptoms.get(0)).stream()
                .flatMap(each -> each.propose(symptoms.get(0)).stream())
                .filter(each -> each.effort() == SystemChange.ChangeEffort.SCHEMA)
                .toList();
        List<SystemChange> widest = List.of(spread.get(spread.size() - 1));

        OptionSearch.OptionChoice choice =
                new OptionSearch(trials, system, symptoms, List.of(widest), widest).choose(false);

        assertThat(choice.options().keySet())
                .flatExtracting(each -> each.set().changes())
                .extracting(SystemChange::words)
                .containsExactly("Retry only conflicts, with up to 4 attempts");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "client: hikaricp",
                "retry: none",
                "retry: {attempts: 1, unknown: retry}",
                "retry: {attempts: 2, delay: 1ms, errors: conflicts, unknown: retry}",
                "retry: {attempts: 2, delay: 1ms, unknown: retry}"
            })
    void noChangeRepeatsMoreCommitsWithAnUnknownOutcome(String client) {
        SystemFile failing = Assessments.system(
                HOT_ROWS.formatted(client)
                        .replace("{space: 3}", "{space: 1}")
                        .replace("{writes: 1}", "{writes: 1, work: 20ms}"),
                Assessments.FEW_RUNS);
        Symptom symptom = symptoms(failing).get(0).undiagnosed();
        List<SystemChange> changes = Remedies.of(symptom).stream()
                .flatMap(each -> each.propose(symptom).stream())
                .toList();

        assertThat(changes).anyMatch(each -> each.text().contains("retry.attempts"));
        assertThat(changes).anyMatch(each -> each.text().contains("timeout: "));
        for (SystemChange change : changes) {
            SystemChange.changed(failing, List.of(change)).ifPresent(after -> check(failing, change, after));
        }
    }

    private static void check(SystemFile before, SystemChange change, SystemFile after) {
        RetrySpec retry = retry(after);
        boolean retriesMore = retry.attempts() != retry(before).attempts()
                || retry.conflictsOnly() != retry(before).conflictsOnly();
        boolean waitsLess = after.scenario().workloads().get(0).timeoutNanos()
                < before.scenario().workloads().get(0).timeoutNanos();
        if (retriesMore || waitsLess) {
            assertThat(retry.repeatsUnknownCommits()).as(change.text()).isFalse();
        }
        if (retriesMore) {
            assertThat(change.words())
                    .contains("up to " + retry.attempts() + " attempts")
                    .contains(retry.conflictsOnly() ? "only conflicts" : "except commits with an unknown outcome");
            assertThat(RealSetting.names(before, List.of(change)))
                    .singleElement()
                    .asString()
                    .contains(retry.conflictsOnly() ? "only SQLSTATE 40001" : "during COMMIT");
        }
        assertThat(UnknownCommits.caveat(after).isPresent()).as(change.text()).isEqualTo(retry.repeatsUnknownCommits());
    }
}
