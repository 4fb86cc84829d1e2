package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An alarm or a health check that cannot detect an outage does not import as a working one, from either format. */
@Tag("slow")
class ImportedAlarmsTest {
    private static final String PLAN = """
            {'format_version': '1.2', 'planned_values': {'root_module': {'resources': [
              {'type': 'aws_rds_cluster', 'name': 'a', 'values': {'cluster_identifier': 'a', 'engine': 'aurora-postgresql',
                'global_cluster_identifier': 'g', 'master_username': 'app'}},
              {'type': 'aws_rds_cluster', 'name': 'b', 'values': {'cluster_identifier': 'b', 'engine': 'aurora-postgresql',
                'global_cluster_identifier': 'g', 'region': 'eu-west-2'}},
              {'type': 'aws_rds_cluster_instance', 'name': 'a', 'values': {'cluster_identifier': 'a',
                'instance_class': 'db.r6g.large', 'publicly_accessible': <public>}},
              {'type': 'aws_route53_record', 'name': 'a', 'values': {'name': 'db', 'set_identifier': '<region>', 'ttl': 30,
                'failover_routing_policy': [{'type': 'PRIMARY'}], 'health_check_id': 'h'}},
              {'type': 'aws_route53_record', 'name': 'b', 'values': {'name': 'db', 'set_identifier': 'eu-west-2',
                'failover_routing_policy': [{'type': 'SECONDARY'}], 'alias': [{'name': 'b', 'evaluate_target_health': true}]}},
              {'type': 'aws_route53_health_check', 'name': 'h', 'values': {'id': 'h', <check>}},
              {'type': 'aws_cloudwatch_metric_alarm', 'name': 'alarm', 'values': {'alarm_name': 'alarm', 'namespace': '<namespace>',
                'metric_name': '<metric>', 'comparison_operator': '<comparison>ThanThreshold', 'treat_missing_data': '<missing>',
                'period': 60, 'evaluation_periods': 2, 'dimensions': {'HealthCheckId': 'h'}}}]}}}
            """;

    private static final String TEMPLATE = """
            Conditions: {First: !Equals [!Ref AWS::Region, <region>]}
            Resources:
              Cluster:
                Type: AWS::RDS::DBCluster
                Properties: {Engine: aurora-postgresql, GlobalClusterIdentifier: g, MasterUsername: !If [First, app, !Ref AWS::NoValue]}
              Instance:
                Type: AWS::RDS::DBInstance
                Properties: {DBClusterIdentifier: !Ref Cluster, DBInstanceClass: db.r6g.large, PubliclyAccessible: <public>}
              Record:
                Type: AWS::Route53::RecordSet
                Properties: {Name: db, TTL: 30, SetIdentifier: !Ref AWS::Region, Failover: !If [First, PRIMARY, SECONDARY],
                  HealthCheckId: !If [First, !Ref Check, !Ref AWS::NoValue]}
              Check: {Type: AWS::Route53::HealthCheck, Condition: First, Properties: {HealthCheckConfig: {<check>}}}
              Alarm:
                Type: AWS::CloudWatch::Alarm
                Condition: First
                Properties: {Namespace: <namespace>, MetricName: <metric>, ComparisonOperator: <comparison>ThanThreshold,
                  TreatMissingData: <missing>, Period: 60, EvaluationPeriods: 2, Dimensions: [{Name: HealthCheckId, Value: !Ref Check}]}
            """;

    @TempDir
    Path folder;

    /** {@code alarm} has a namespace, a metric, a comparison and the treatment of missing data. */
    private List<InfrastructureRun> imports(
            String region, String alarm, boolean isPublic, String planCheck, String templateCheck) throws IOException {
        Path plan = Files.writeString(
                folder.resolve("plan.json"),
                filled(PLAN, region, alarm, isPublic, planCheck).replace('\'', '"'));
        Path template = Files.writeString(
                folder.resolve("stack.yaml"), filled(TEMPLATE, region, alarm, isPublic, templateCheck));
        List<InfrastructureRun> runs = List.of(
                InfrastructureRun.of("terraform", plan, "--region=" + region),
                InfrastructureRun.of("cloudformation", template + "@" + region + ",eu-west-2"));
        runs.forEach(each -> assertThat(each.status()).as(each.messages()).isZero());
        return runs;
    }

    private static String filled(String text, String region, String alarm, boolean isPublic, String check) {
        String[] words = alarm.split(" ", -1);
        return text.replace("<check>", check)
                .replace("<region>", region)
                .replace("<public>", String.valueOf(isPublic))
                .replace("<namespace>", words[0])
                .replace("<metric>", words[1])
                .replace("<comparison>", words[2])
                .replace("<missing>", words[3]);
    }

    @ParameterizedTest
    @CsvSource({
        "AWS/EC2 CPUUtilization Greater missing, Healthy, blind",
        "AWS/RDS FreeableMemory Less missing, LastKnownStatus, blind",
        "AWS/RDS AuroraGlobalDBProgressLag Greater notBreaching, Healthy, blind",
        "AWS/Route53 HealthCheckStatus Less missing, Healthy, blind",
        "AWS/EC2 CPUUtilization Greater missing, Unhealthy, unverified",
        "AWS/EC2 CPUUtilization Greater breaching, Healthy, unverified",
        "AWS/ApplicationELB HTTPCode_Target_5XX_Count Greater missing, Healthy, unverified",
        "AWS/Kafka MaxOffsetLag Greater missing, Healthy, unverified",
        "Shop MemoryDbAndDsqlReachable Less missing, Healthy, unverified",
        "Shop OutOfMemoryErrors Greater missing, Healthy, unverified",
        "AWS/RDS DatabaseConnections Less missing, Healthy, unverified",
        "AWS/RDS DatabaseConnections Less missing, Unhealthy, none",
        "AWS/RDS CPUUtilization Greater breaching, Unhealthy, none"
    })
    void aCheckIsBlindOnlyIfItsAlarmIsKnownToMissAnOutage(String alarm, String withoutData, String finding)
            throws IOException {
        for (InfrastructureRun run : imports(
                "eu-west-1",
                alarm,
                false,
                "'type': 'CLOUDWATCH_METRIC', 'cloudwatch_alarm_name': 'alarm', 'insufficient_data_health_status': '"
                        + withoutData + "'",
                "Type: CLOUDWATCH_METRIC, AlarmIdentifier: {Name: !Ref Alarm}, InsufficientDataHealthStatus: "
                        + withoutData)) {
            assertThat(run.settings())
                    .contains(finding.equals("blind") ? "route53.checkers: 0" : "route53.interval: 60s");
            assertThat(List.of("blind", "unverified"))
                    .allMatch(
                            each -> run.messages().contains("(" + each + "-health-check)") == each.equals(finding),
                            run.messages());
        }
    }

    @ParameterizedTest
    @CsvSource({"!Ref Open, Healthy", "missing, !Ref Open"})
    void anOpenParameterMakesNoCheckBlind(String missing, String withoutData) throws IOException {
        String check = "Type: CLOUDWATCH_METRIC, AlarmIdentifier: {Name: !Ref Alarm}, InsufficientDataHealthStatus: ";
        String text =
                filled(TEMPLATE, "eu-west-1", "AWS/EC2 CPUUtilization Greater <open>", false, check + withoutData);
        Path template = Files.writeString(
                folder.resolve("stack.yaml"), "Parameters: {Open: {Type: String}}\n" + text.replace("<open>", missing));
        InfrastructureRun run = InfrastructureRun.of("cloudformation", template + "@eu-west-1,eu-west-2");
        assertThat(run.settings()).contains("route53.interval: 60s");
        assertThat(run.messages()).contains("(unverified-health-check)");
    }

    @ParameterizedTest
    @CsvSource({"us-east-1, true", "eu-west-1, false"})
    void anAlarmOnAHealthCheckHasDataInOneRegion(String region, boolean works) throws IOException {
        for (InfrastructureRun run : imports(
                region, "AWS/Route53 HealthCheckStatus Less missing", false, "'type': 'HTTPS'", "Type: HTTPS")) {
            assertThat(run.scenario().around().monitors()).hasSize(works ? 1 : 0);
            assertThat(run.messages().contains("exist only in us-east-1")).isEqualTo(!works);
        }
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aCheckReachesOnlyAPublicDatabase(boolean isPublic) throws IOException {
        for (InfrastructureRun run : imports(
                "eu-west-1",
                "AWS/EC2 CPUUtilization Greater missing",
                isPublic,
                "'type': 'TCP', 'fqdn': 'a.cluster-x1.eu-west-1.rds.amazonaws.com'",
                "Type: TCP, FullyQualifiedDomainName: !GetAtt Cluster.Endpoint.Address")) {
            assertThat(run.messages().contains("(unreachable-health-check)")).isEqualTo(!isPublic);
        }
    }

    @ParameterizedTest
    @CsvSource({"SlidingWindow, false", "WallClockWindow, true"})
    void aMonitorOfAWallClockAlarmIsOpen(String window, boolean isOpen) throws IOException {
        String text = filled(TEMPLATE, "us-east-1", "AWS/Route53 HealthCheckStatus Less missing", false, "Type: HTTPS")
                .replace("Period: 60,", "Period: 60, EvaluationWindow: {" + window + ": {}},");
        InfrastructureRun run = InfrastructureRun.of(
                "cloudformation", Files.writeString(folder.resolve("stack.yaml"), text) + "@us-east-1,eu-west-2");
        assertThat(run.scenario().around().monitors()).hasSize(1);
        assertThat(run.text().contains("finding: unverified-alarm")).isEqualTo(isOpen);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Period: 10 | period=60",
                "Period: 60, ExtendedStatistic: p99 | extended_statistic=none",
                "Metrics: [{Id: m}] | metric_query=none",
                "Period: 60, DatapointsToAlarm: 1 | datapoints_to_alarm=2"
            })
    void route53RefusesAnAlarmAlsoForAnInvertedCheck(String properties, String answer) throws IOException {
        for (boolean isInverted : List.of(false, true)) {
            String check = "Type: CLOUDWATCH_METRIC, AlarmIdentifier: {Name: !Ref Alarm}, Inverted: " + isInverted;
            String text = filled(TEMPLATE, "eu-west-1", "Shop Baskets Less breaching", false, check)
                    .replace("Period: 60", properties);
            Path template = Files.writeString(folder.resolve("stack.yaml"), text);
            assertThat(InfrastructureRun.of("cloudformation", template + "@eu-west-1,eu-west-2")
                            .refusal())
                    .contains("unsupported-alarm", "Alarm@eu-west-1." + answer);
        }
    }

    @Test
    void theCheckOfAStandbysAliasDoesNotDenyTheSettings() throws IOException {
        InfrastructureRun run = imports(
                        "eu-west-1", "AWS/EC2 CPUUtilization Greater missing", false, "'type': 'HTTPS'", "Type: HTTPS")
                .get(0);
        assertThat(run.text()).contains("route53.interval: 30s", "route53.failure-threshold: 3");
    }
}
