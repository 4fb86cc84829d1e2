package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ObjectArrays;
import dsqlsim.diagnosis.OutageCause;
import dsqlsim.render.narrative.OutageParts;
import dsqlsim.report.FaultResult.RecoveryTime;
import dsqlsim.report.OpenQuestions.PendingChange;
import dsqlsim.report.OutageEvidence.DecidingWait;
import dsqlsim.report.RunResult;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import dsqlsim.vocabulary.RecoveryPhase;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every outage of the grid has a specific cause, and the timer that it names matters. */
@Tag("slow")
class NamedWaitTest implements AnswerProperty {
    private static final Pattern TIME = Pattern.compile("([\\d.]+)(ms|s|m|h|d)\\b");

    @TestFactory
    @Searched(SearchArea.OTHER)
    Stream<DynamicTest> holds() {
        return GridCell.every(41).map(cell -> DynamicTest.dynamicTest(cell.toString(), () -> check(cell)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AURORA | aurora.major-upgrade-time | upgrade: {version: major} | duration=300s
            AURORA | retry.delay               | crash: {role: writer}     | workload=[{name: app, clients: {count: 3, think: 200ms}, transactions: {writes: 1}, retry: {attempts: 5, delay: 70s}}]
            LWW    | application.decision-time | region-outage: eu-west-1  | workload.app.application={standby: eu-west-2, switch: operator, decision-time: 4m}
            LWW    | routing.dns-ttl           | region-outage: eu-west-1  | workload.app.application={standby: eu-west-2}; routing.dns-ttl=4m
            LWW    | application.scale-up      | region-outage: eu-west-1  | workload.app.application={standby: eu-west-2, capacity: 30%, scale-up: 5m}
            GLOBAL | monitoring.0.alarm.period | region-outage: eu-west-1  | monitoring=[{name: east, region: eu-west-2, watches: eu-west-1, action: {failover: {to: eu-west-2}}}]
            """)
    @Tag("long")
    void holdsForOtherClientsAndOperators(GridCell.GridSystem system, String setting, String fault, String override)
            throws InvalidScenario {
        GridCell cell = new GridCell(system, fault);
        String[] overrides = ("duration=450s; " + override).split("; ", -1);

        assertThat(OutageCause.waitOf(writes(cell.run(overrides))).setting()).endsWith(setting);
        check(cell, overrides);
    }

    @ParameterizedTest
    @CsvSource({"full", "on-demand"})
    void aPoolWithoutUsersProlongsNoOutage(String fill) throws InvalidScenario {
        RunResult result = new GridCell(
                        GridCell.GridSystem.LWW, "connection-failure: {target: eu-west-1, share: 100%, mode: drop}")
                .run(
                        "duration=300s",
                        "application.keep-alive=10s",
                        "workload.app.application={standby: eu-west-2, switch: accelerator}",
                        "workload.app.connections={pool: 6, fill: " + fill + "}");
        assertThat(result.faults().get(0).downtime().seconds())
                .isLessThan(writes(result).seconds() + 10);
    }

    @Test
    void anEvictedRegionIsNotCalledUp() throws InvalidScenario {
        RunResult result = new GridCell(GridCell.GridSystem.DSQL_PEERS, "for: 20s, partition: {isolate: [eu-west-1]}")
                .run("router.connect-rate=2/s");

        assertThat(OutageCause.of(result, writes(result)).clause()).contains("eu-west-1 was evicted");
        assertThat(result.warnings())
                .satisfiesExactly(
                        each -> assertThat(each).contains("journal.peer-confirmation"),
                        each -> assertThat(each).contains("'application'"));
    }

    @Override
    public void check(UserSystem system) throws InvalidScenario {
        check(GridCell.of(system));
    }

    private static void check(GridCell lasting) throws InvalidScenario {
        if (!check(lasting, new String[0])) {
            return;
        }
        boolean repairable = !lasting.fault().matches("(bad-write|drop-table|schema-change).*");
        GridCell repaired = new GridCell(lasting.system(), (repairable ? "for: 20s, " : "") + lasting.fault());
        check(repaired, new String[0]);
        if (lasting.system().hasPeer()) {
            String[] failover = {"workload.app.routing={failover: [eu-west-2]}"};
            check(lasting, failover);
            check(repaired, failover);
        }
    }

    /** Returns true if the run has an outage. */
    private static boolean check(GridCell cell, String[] overrides) throws InvalidScenario {
        RunResult result = cell.run(overrides);
        RecoveryTime outage = writes(result);
        if (outage == null) {
            return false;
        }
        String cause = OutageCause.of(result, outage).clause();
        String context = cell + " " + List.of(overrides) + ": " + cause + " after " + OutageParts.sum(outage);
        System.out.println(context);
        assertThat(OutageCause.of(result, outage).phase()).as(context).isNotEqualTo(RecoveryPhase.UNEXPLAINED);
        assertThat(cause).as(context).doesNotContain("the remaining components");
        assertThat(OutageParts.sum(outage)).as(context).isNotEmpty();

        DecidingWait wait = outage.downtime().evidence().waitedFor();
        if (wait.setting() != null && TIME.matcher(wait.value()).find()) {

            String quarter = TIME.matcher(wait.value())
                    .replaceAll(each -> Double.parseDouble(each.group(1)) / 4 + each.group(2));
            RunResult cut = cell.run(ObjectArrays.concat(overrides, wait.setting() + "=" + quarter));
            RecoveryTime shorter = writes(cut);
            if (shorter != null
                    && wait.setting()
                            .equals(shorter.downtime().evidence().waitedFor().setting())) {
                assertThat(end(cut, shorter)).as(context).isLessThan(end(result, outage) - 0.05);
            }
        }
        return true;
    }

    private static RecoveryTime writes(RunResult result) {
        return result.faults().get(0).rto().stream()
                .filter(each -> each.operation().equals("write") && each.downtime() != null)
                .findFirst()
                .orElse(null);
    }

    /** Returns the end of an outage. An open one ends no earlier than its next step. */
    private static double end(RunResult result, RecoveryTime outage) {
        return outage.seconds() != null
                ? outage.from() + outage.seconds()
                : result.faults().get(0).findings().questions().pending().stream()
                        .map(PendingChange::due)
                        .filter(Objects::nonNull)
                        .findFirst()
                        .orElse(result.run().simulated());
    }
}
