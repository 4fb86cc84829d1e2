package dsqlsim.run;

import static dsqlsim.run.Told.ONE_REGION;
import static dsqlsim.run.Told.run;
import static dsqlsim.run.Told.safe;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.report.RunResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Transactions that are too large or too old are refused, by whoever notices. */
class LimitsTest {
    @Test
    @Tag("long")
    void aTransactionThatGrewTooOldOnItsWayIsRefusedByTheLeader() {
        RunResult result = safe(run(
                ONE_REGION,
                "settings.limits.transaction-age=300ms",
                "faults=[{id: still, at: 3s, for: 400ms, pause: {role: adjudicator}}]"));
        assertThat(result.workloads().get(0).attempts().aborted().limit()).isPositive();
    }

    @ParameterizedTest
    @CsvSource({"990ms, false", "1010ms, true"})
    void theAgeLimitAlsoEndsAReadOnlyTransaction(String work, boolean tooOld) {
        RunResult result = run(
                ONE_REGION,
                "duration=4s",
                "limits.transaction-age=1s",
                "workload.orders.arrivals=5/s",
                "workload.orders.timeout=5s",
                "workload.orders.transactions={reads: 1, work: " + work + "}");
        var attempts = result.workloads().get(0).attempts();
        assertThat(attempts.aborted().limit() > 0).isEqualTo(tooOld);
        assertThat(attempts.committed() == 0).isEqualTo(tooOld);
        assertThat(result.warnings().stream().anyMatch(each -> each.contains("spends too long in 'work'")))
                .isEqualTo(tooOld);
    }

    @Test
    void nobodyIsRefusedOtherwise() {
        RunResult result = safe(run(ONE_REGION, "settings.limits.transaction-age=300ms"));
        assertThat(result.workloads().get(0).attempts().aborted().limit()).isZero();
    }
}
