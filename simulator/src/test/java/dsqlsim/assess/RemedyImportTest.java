package dsqlsim.assess;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import dsqlsim.assess.advice.Assessments;
import dsqlsim.assess.matrix.CellMeasurement;
import dsqlsim.assess.matrix.Symptom;
import dsqlsim.assess.matrix.SystemFile;
import dsqlsim.assess.matrix.Trials;
import dsqlsim.assess.remedy.RealSetting;
import dsqlsim.assess.remedy.Remedies;
import dsqlsim.assess.remedy.SystemChange;
import dsqlsim.cli.ImportedText;
import dsqlsim.evidence.CaseEvidence;
import dsqlsim.report.Verdict;
import dsqlsim.testing.FullCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A user who makes a remedy's named change in a template, and imports it again, gets the promised verdict and cost. */
class RemedyImportTest {
    /** The columns: template values, row and objective, the remedy's first words, changed values, its real setting, overrides. */
    private static final String CASES = """
            Rds MultiAZ=false | instance rto=3m | Add a standby | MultiAZ=true | RDS: MultiAZ |
            Rds MultiAZ=false | zone rpo=0s | Add a standby | MultiAZ=true | RDS: MultiAZ |
            Rds | region rto=8h rpo=1h | Replicate | AutomaticBackupReplicationRegion=us-east-2 | RDS: Automatic |
            Rds Backup CopyActions | region rpo=1h | Replicate | AutomaticBackupReplicationRegion=us-east-2 | RDS: Automatic |
            Rds BackupRetentionPeriod=0 | mistake rto=8h | Turn on | BackupRetentionPeriod=7 | RDS: BackupRetention |
            Rds | surge rto=3s | Use larger | DBInstanceClass=db.r6g.xlarge | The instance size | engine.statement-time=50ms; workload.app.arrivals=30/s; workload.app.timeout=10m; workload.app.connections.pool=500; assess.surge-factor=x2
            Aurora instance DBInstanceClass=db.serverless | surge rto=3s | Raise the maximum | MaxCapacity=16 | The cluster's Serverless | engine.statement-time=50ms; workload.app.arrivals=30/s; workload.app.timeout=10m; workload.app.connections.pool=500; assess.surge-factor=x2
            Aurora instance | instance rto=60s | Add a reader | second | Aurora: a second |
            Aurora instance second Proxy TargetRole=READ_ONLY | instance rto=60s | Add a second | third | Aurora: a third |
            Aurora instance second Proxy TargetRole=READ_ONLY | zone rto=60s | Add a second | third | Aurora: a third |
            Aurora instance second | instance rto=20s | Connect through | Proxy | RDS Proxy |
            Aurora instance | region rto=8h rpo=26h | Copy | Backup CopyActions StartWindowMinutes=60 DeleteAfterDays=2 | AWS Backup: Delete |
            Aurora instance Backup | region rto=8h rpo=26h | Copy | CopyActions StartWindowMinutes=60 | AWS Backup: Copy |
            Aurora instance Backup CopyActions | region rpo=14h | Back up every 12 | ScheduleExpression=0/12 StartWindowMinutes=60 | AWS Backup: Schedule |
            Dsql Backup | mistake rpo=3h | Back up every hour | ScheduleExpression=* StartWindowMinutes=60 | AWS Backup: Schedule |
            Dsql | mistake rpo=6h | Back up every 4 | Backup ScheduleExpression=0/4 StartWindowMinutes=60 | AWS Backup: Schedule |
            Aurora instance second application | zone rto=50s | Let the load | FAST_CHECKS | The target group | application.lost-node-time=30s
            GLOBAL instance=Home | region rto=5m | Run an instance | instance=Always | Aurora: a DB instance |
            GLOBAL rds.global_db_rpo=20 | region rto=5m | Remove the lag | rds.global_db_rpo=-1 | Aurora: rds.global |
            GLOBAL application | region rto=10m | Run a full | application=Always Route=Always | A second deployment |
            STANDBY MinSize=0 | region rto=10m | Keep the standby | MinSize=4 | The standby's minimum |
            STANDBY TTL=900 | app-outage rto=5m | Lower the TTL | TTL=60 | Route 53: TTL | application.keep-alive=0s
            STANDBY FailureThreshold=10 | app-outage rto=4m | Fail over after | FailureThreshold=3 | Route 53: FailureThreshold | application.keep-alive=0s
            STANDBY | app-outage rto=115s | Check the | RequestInterval=10 | Route 53: RequestInterval | application.keep-alive=0s
            STANDBY checks=RECOVERY_CONTROL | app-outage rto=4m | Switch users automatically, by DNS | checks=HTTPS | Route 53: failover | operator.decision-time=5m; application.keep-alive=0s
            STANDBY | app-outage rto=80s | Switch users automatically, by an | Accelerator=Always Route=Never FAST_CHECKS | Global Accelerator | application.keep-alive=0s
            STANDBY | failback rto=10m | Let the load balancer end | client_keep_alive.seconds=60 | Application Load Balancer | aurora-global.endpoint=regional
            GLOBAL alarm=Away Period=300 EvaluationPeriods=3 | region rto=10m | Shorten the probe | Period=60 EvaluationPeriods=1 | CloudWatch: Period | RUNBOOK
            GLOBAL alarm | region rto=10m | Run the monitor outside | alarm=Away | The region of the probe | RUNBOOK
            """.replace("STANDBY", "GLOBAL application=Always Route=Always")
            .replace("GLOBAL", "Global Aurora=Always instance=Always second")
            .replace(
                    "FAST_CHECKS", "HealthCheckIntervalSeconds=5 HealthCheckTimeoutSeconds=2 UnhealthyThresholdCount=2")
            .replace(
                    "RUNBOOK",
                    "monitoring.0.action={failover: {to: us-east-2}}; monitoring.0.probe=read; monitoring.0.every=1m");

    /** Settings of clients, of servers outside AWS's services, and of the user's code or runbook. */
    private static final Pattern OUTSIDE_TEMPLATES = Pattern.compile(
            "Patroni|PostgreSQL|HAProxy|pgBackRest|pg_basebackup|Prometheus|The pool's|driver|silent server|lifetime|DNS cache|retry policy"
                    + "|runbook|code|data source|The connection string|primary key|StartZonalShift|CreateBlueGreenDeployment"
                    + "|whose action|Dimensions|Point-in-time recovery of the cluster");

    /** The import always spreads an application over all zones, so it never shows the flaw that this setting removes. */
    private static final String NOT_IMPORTED = "The subnets";

    private static final String WORKLOAD = """
            dsqlsim: 1
            duration: 60s
            settings: {operator.decision-time: 30s, backup.data-size: 20GB, measure.pass-share: 75%%}
            workload:
              - {name: app, arrivals: 3/s, timeout: 2s, transactions: [{name: get, reads: 1}, {name: put, inserts: 1}]%s}
            """;

    @TempDir
    Path folder;

    static Stream<List<String>> cases() {
        return CASES.lines()
                .map(line -> Stream.of(line.split("\\|", -1)).map(String::strip).toList());
    }

    @Test
    void everySettingThatATemplateCanExpressHasACase() {
        assertThat(RealSetting.ALL.stream().map(RealSetting::name))
                .filteredOn(name -> !OUTSIDE_TEMPLATES.matcher(name).find() && !name.startsWith(NOT_IMPORTED))
                .allMatch(name -> cases().anyMatch(each -> name.startsWith(each.get(4))));
    }

    static Stream<List<String>> sample() {
        return cases().filter(each -> FullCheck.includes(each.get(1).equals("zone rpo=0s")));
    }

    @ParameterizedTest
    @MethodSource("sample")
    @Tag("slow")
    @Tag("sampled")
    void aRemedySurvivesItsImport(List<String> columns) throws IOException {
        String[] objective = columns.get(1).split(" ", 2);
        String row = objective[0];
        List<String> overrides = new ArrayList<>(List.of(columns.get(5).split("; ", -1)));
        overrides.remove("");
        overrides.add("objectives={failures: {" + row + ": {"
                + objective[1].replace(" ", ", ").replace("=", ": ") + "}}}");
        SystemFile flawed = imported(columns.get(0), overrides);
        Trials trials = Assessments.trials();
        List<SystemChange> proposed = remedies(trials, flawed, row)
                .filter(each -> each.text().startsWith(columns.get(2)))
                .limit(1)
                .toList();
        assertThat(proposed).as("the remedy for %s", columns).isNotEmpty();

        List<String> named = RealSetting.names(flawed, proposed);
        assertThat(named).anyMatch(each -> each.startsWith(columns.get(4)));
        values(columns.get(3)).forEach((name, value) -> {
            if (!value.equals("Never")) {
                assertThat(named).anyMatch(each -> each.contains(name));
            }
        });
        SystemFile promised = SystemChange.apply(flawed, proposed).orElseThrow();
        SystemFile actual = imported(columns.get(0) + " " + columns.get(3), overrides);
        List<CellMeasurement> both = Stream.of(promised, actual)
                .map(each -> CaseEvidence.worst(trials.row(each, Assessments.row(each, row)))
                        .measured())
                .toList();

        assertThat(both).as("%s", columns).extracting(CellMeasurement::verdict).containsOnly(Verdict.MET);
        assertThat(both.get(1).effect().rpo()).isEqualTo(both.get(0).effect().rpo());
        assertThat(trials.normal(actual).cost())
                .as("the cost of %s", columns)
                .isCloseTo(trials.normal(promised).cost(), withinPercentage(2));
    }

    @ParameterizedTest
    @CsvSource({"region, backup.copy-to", "maintenance, blue-green"})
    @Tag("long")
    void aMultiAzClusterGetsNoRemedyThatRdsLacks(String row, String key) throws IOException {
        for (String deployment : List.of("none", "cluster")) {
            SystemFile system = imported(
                    "Aurora instance second third",
                    List.of("rds.deployment=" + deployment, "objectives={failures: {" + row + ": {rto: 1m}}}"));

            assertThat(remedies(Assessments.trials(), system, row)
                            .anyMatch(each -> each.text().contains(key)))
                    .isEqualTo(deployment.equals("none"));
        }
    }

    private static Stream<SystemChange> remedies(Trials trials, SystemFile flawed, String row) {
        return trials.row(flawed, Assessments.row(flawed, row)).stream()
                .flatMap(each -> Symptom.of(trials.followed(each)).stream())
                .flatMap(symptom -> Remedies.of(symptom).stream().flatMap(each -> each.propose(symptom).stream()));
    }

    /** A name without a value creates its resource in the first region. */
    private static Map<String, String> values(String words) {
        Map<String, String> values = new TreeMap<>();
        for (String each : words.split(" ", -1)) {
            String[] parts = (each + "=Home").split("=", -1);
            values.put(parts[0], parts[1]);
        }
        return values;
    }

    private SystemFile imported(String words, List<String> overrides) throws IOException {
        Map<String, String> values = values(words);
        String template = Pattern.compile("<([\\w.]+)=([^>]+)>")
                .matcher(Assessments.resource("remedy-template"))
                .replaceAll(each -> values.getOrDefault(each.group(1), each.group(2)));
        Path stack = Files.writeString(folder.resolve("stack.yaml"), template);
        Path workload = Files.writeString(
                folder.resolve("app.yaml"),
                WORKLOAD.formatted(values.containsKey("application") ? "" : ", application: external"));
        List<Object> arguments =
                new ArrayList<>(List.of("cloudformation", stack + "@us-east-1,us-east-2", "--into", workload));
        if (values.containsKey("Global") && values.containsKey("application")) {
            // The import reads neither the servers' endpoint nor the network.
            arguments.add("--value=Aurora@us-east-1.linked=true");
            arguments.add("--value=Servers@us-east-1.endpoint=global");
            if (values.get("application").equals("Always")) {
                arguments.add("--value=Servers@us-east-2.endpoint=global");
            }
        } else if (values.containsKey("application")) {
            arguments.add("--value=Servers@us-east-1.endpoint=us-east-1");
        }
        if (values.containsKey("alarm")) {
            // No template shows what a custom metric describes.
            String region = values.get("alarm").equals("Away") ? "us-east-2" : "us-east-1";
            arguments.addAll(List.of("--value", "Alarm@" + region + ".watches=us-east-1"));
        }
        return Assessments.system(ImportedText.of(arguments.toArray()), overrides.toArray(String[]::new));
    }
}
