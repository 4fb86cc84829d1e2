package dsqlsim.assess;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.evidence.FailureOutcome;
import dsqlsim.scenario.ExcessiveDefaults;
import dsqlsim.scenario.ExcessiveDefaults.Excess;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.ScenarioReader;
import java.util.ArrayList;
import java.util.List;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A default is listed if a failure waits for it, and if it can outlast that failure's objective. */
class ExcessiveDefaultsTest {
    private static final String TEXT = """
            dsqlsim: 1
            duration: 10s
            topology: {architecture: dsql-single-region}
            workload: [{name: app, arrivals: 3/s, transactions: {writes: 1}, timeout: 2s}]
            """;

    private static Scenario read(String overrides) throws InvalidScenario {
        String expanded = overrides
                .replace("architecture=", "topology.architecture=")
                .replace("two regions", "topology.regions=[us-east-1, us-east-2]")
                .replace("application=", "workload.app.application=");
        return ScenarioReader.read("system.yaml", TEXT, List.of(expanded.split(";", -1)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            application={standby: none};objectives.zone.rto=60s                                        | application.health-check
            application={standby: none};objectives.zone.rto=65s                                        |
            application={standby: none};objectives.zone.rto=60s;application.health-check=70s           |
            application={standby: none};objectives.region.rto=60s                                      |
            application={standby: none};objectives={zone: {rto: 5m}, failures: {zone: {rto: 60s}}}     | application.health-check
            application={standby: none};faults=[{id: a, at: 1s, zone-outage: us-east-1a}];objectives.failures.a.rto=60s | application.health-check
            objectives.zone.rto=10s                                                                    |
            objectives.zone.rto=10s;workload.app.timeout=never                                         | network.connection-timeout
            architecture=dsql-multi-region;workload.app.routing={by: dns, failover: [us-east-2]};objectives.region.rto=70s | route53.interval
            architecture=aurora-multi-az;objectives.zone.rto=15s                                       | aurora.dns-update
            architecture=aurora-multi-az;objectives.zone.rto=15s;aurora.driver=wrapper                 |
            architecture=aurora-multi-az;objectives.zone.rto=25s;workload.app.client=hikaricp          | aurora.dns-ttl
            architecture=rds-multi-az;objectives.zone.rto=15s                                          | rds.promotion-time
            architecture=rds-multi-az;objectives.zone.rto=15s;aurora.promotion-time=5s                 |
            architecture=aurora-global;objectives.region.rto=50s                                       | aurora-global.failover-time operator.decision-time
            architecture=aurora-global;objectives.region.rto=50s;compare.decision-time=5s              | aurora-global.failover-time
            architecture=self-managed;objectives.zone.rpo=1h                                           | self-managed.backup-every
            architecture=self-managed;objectives.zone.rpo=1h;backup.every=2h                           |
            objectives.application.rpo=1h                                                              | backup.every
            objectives.application.rpo=1h;backup.point-in-time=on                                      |
            objectives.application.rto=2m;backup.restore-time=1m                                       | backup.repoint
            """)
    void listsOnlyTheDefaultsThatReachPastAnObjective(String overrides, String settings) throws InvalidScenario {
        assertThat(ExcessiveDefaults.of(read(overrides)))
                .extracting(Excess::setting)
                .containsExactly(settings == null ? new String[0] : settings.split(" ", -1));
    }

    /** A restore copies 100 MB per second. */
    private static String lasting(String setting, int seconds) {
        return setting.endsWith("size") ? 100 * seconds + "MB" : seconds + "s";
    }

    /** Each listed default gets 100 s in turn, and the others 1 s. The row's downtime must then show that wait. */
    @ParameterizedTest
    @Tag("long")
    @CsvSource(delimiter = '|', textBlock = """
            zone     | application={standby: none}
            zone     | workload.app={name: app, clients: {count: 3, think: 1s}, transactions: {writes: 1}}
            region   | two regions;backup.copy-to=us-east-2
            mistake  | seed=1
            region   | architecture=dsql-multi-region;application={standby: us-east-2};adjudicator.takeover-timeout=never
            region   | architecture=dsql-multi-region;application={standby: us-east-2, switch: accelerator};membership.detect=3s
            endpoint | architecture=dsql-multi-region;application={standby: us-east-2};routing.dns-ttl=1s;route53.interval=1s
            zone     | architecture=aurora-multi-az
            instance | architecture=aurora-multi-az;aurora.readers=0
            zone     | architecture=aurora-multi-az;aurora.readers=0
            mistake  | architecture=aurora-multi-az
            instance | architecture=rds-multi-az
            region   | architecture=aurora-global;aurora-global.headless=on
            instance | architecture=self-managed;self-managed.check-every=1s
            zone     | architecture=self-managed;self-managed.standby=sync;self-managed.check-every=1s
            zone     | architecture=self-managed;self-managed.standby=sync;self-managed.failover=automatic;self-managed.check-every=1s
            mistake  | architecture=self-managed
            region   | architecture=self-managed;two regions;self-managed.check-every=1s
            """)
    void theSimulatedFailureWaitsForEachListedDefault(String row, String overrides) throws InvalidScenario {
        String system = overrides + ";objectives.failures." + row + ".rto=";
        List<String> listed = ExcessiveDefaults.of(read(system + "999ms")).stream()
                .map(Excess::setting)
                .toList();
        assertThat(listed).isNotEmpty();

        SoftAssertions softly = new SoftAssertions();
        for (String slow : listed) {
            List<String> changed = new ArrayList<>(List.of(system + "1h"));
            listed.forEach(each -> changed.add(each + "=" + lasting(each, each.equals(slow) ? 100 : 1)));
            FailureCell cell = FailureCell.standard(read(String.join(";", changed))).stream()
                    .filter(each -> each.kind().equals(row))
                    .findFirst()
                    .orElseThrow();
            FailureOutcome outcome = FailureCell.simulate(
                    ScenarioReader.read("cell.yaml", cell.text(), List.of()), cell.awaitsOperator());
            softly.assertThat(outcome.downtimeAfter(0)).as(slow).isBetween(50.0, 1000.0);
        }
        softly.assertAll();
    }
}
