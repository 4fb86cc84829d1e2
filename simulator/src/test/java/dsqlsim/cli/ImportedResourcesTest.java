package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** The import of the resources around a database: proxies, scaling, alarms, health checks and experiments. */
class ImportedResourcesTest {
    private static final String ASSUMED_REFERENCE = "assumed to mean";

    private static final String AURORA = """
            Resources:
              Db:
                Type: AWS::RDS::DBCluster
                Properties: {Engine: aurora-postgresql, Tags: [{Key: chaos, Value: ready}]}
              Writer:
                Type: AWS::RDS::DBInstance
                Properties: {DBClusterIdentifier: !Ref Db, DBInstanceClass: db.r6g.large}
            """;
    private static final String PEER = """
            Parameters: {Children: {Type: CommaDelimitedList}}
            Conditions: {First: !Equals [!Ref AWS::Region, us-east-1]}
            Resources:
              Db:
                Type: AWS::DSQL::Cluster
                Properties: {MultiRegionProperties: {WitnessRegion: us-west-2, Clusters: [us-east-1, us-east-2]}}
              Record:
                Type: AWS::Route53::RecordSet
                Properties: {Name: a.example.com, TTL: 5, Failover: !If [First, PRIMARY, SECONDARY], HealthCheckId: !Ref Check}
              Fast:
                Type: AWS::Route53::HealthCheck
                Properties: {HealthCheckConfig: {Type: TCP, RequestInterval: 10}}
              Slow:
                Type: AWS::Route53::HealthCheck
                Properties: {HealthCheckConfig: {Type: TCP, FailureThreshold: 4}}
              Check:
                Type: AWS::Route53::HealthCheck
                Properties: {HealthCheckConfig: {%s}}
            """;

    @TempDir
    Path folder;

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private InfrastructureRun aurora(String resources, Object... more) throws IOException {
        Path template = write("db.yaml", AURORA + resources.indent(2));
        return InfrastructureRun.of(
                Stream.concat(Stream.of("cloudformation", template, "--region=us-east-1"), Stream.of(more))
                        .toArray());
    }

    private InfrastructureRun checked(String config) throws IOException {
        return InfrastructureRun.of(
                "cloudformation", write("peer.yaml", PEER.formatted(config)), "--region=us-east-1,us-east-2");
    }

    @Test
    void aProxyAndTheMinimumOfScaledReaders() throws IOException {
        InfrastructureRun run = aurora("""
                Proxy: {Type: 'AWS::RDS::DBProxy'}
                Pool:
                  Type: AWS::RDS::DBProxyTargetGroup
                  Properties:
                    DBProxyName: !Ref Proxy
                    DBClusterIdentifiers: [!Ref Db]
                    ConnectionPoolConfigurationInfo: {ConnectionBorrowTimeout: 25}
                OtherPool:
                  Type: AWS::RDS::DBProxyTargetGroup
                  Properties:
                    DBProxyName: other
                    DBClusterIdentifiers: [other]
                    ConnectionPoolConfigurationInfo: {ConnectionBorrowTimeout: 7}
                Readers:
                  Type: AWS::ApplicationAutoScaling::ScalableTarget
                  Properties: {ScalableDimension: 'rds:cluster:ReadReplicaCount', ResourceId: !Sub 'cluster:${Db}', MinCapacity: 3}
                OtherReaders:
                  Type: AWS::ApplicationAutoScaling::ScalableTarget
                  Properties: {ScalableDimension: 'rds:cluster:ReadReplicaCount', ResourceId: 'cluster:other', MinCapacity: 9}
                """);
        assertThat(run.settings())
                .contains("aurora.driver: assumed proxy", "aurora.proxy-wait: 25s", "aurora.readers: 3");
        assertThat(run.messages()).doesNotContain("no-reader", "Other", ASSUMED_REFERENCE);
    }

    @Test
    void aCustomMetricMustNameTheDatabase() throws IOException {
        String alarm = """
                %s:
                  Type: AWS::CloudWatch::Alarm
                  Properties: {Namespace: Shop/%1$s, MetricName: Success, ComparisonOperator: LessThanThreshold,
                               Period: 60, EvaluationPeriods: 2}
                """;
        InfrastructureRun run =
                aurora(alarm.formatted("DBProbe") + alarm.formatted("Feedback") + alarm.formatted("Cards"));
        assertThat(run.text()).contains("name: alarm-dbprobe").doesNotContain("alarm-feedback", "alarm-cards");
        assertThat(run.messages()).contains("because of its name", "--value Cards@us-east-1.watches=REGION");
    }

    @Test
    void calculatedAndInvertedHealthChecks() throws IOException {
        assertThat(checked("Type: CALCULATED, ChildHealthChecks: [!Ref Fast, !Ref Slow]")
                        .settings())
                .contains("route53.interval: 30s", "route53.failure-threshold: 4");
        assertThat(checked("Type: CALCULATED, ChildHealthChecks: !Ref Children").refusal())
                .contains("Children=VALUE");
        assertThat(checked("Type: CALCULATED, ChildHealthChecks: [abc]").messages())
                .contains("(unverified-health-check): Check@us-east-1: a child is not in the files");
        assertThat(checked("Type: HTTPS, Inverted: true").settings()).contains("route53.checkers: 0");
    }

    @Test
    void aReferenceThatIsResolvedByEliminationIsReportedUntilItIsStated() throws IOException {
        Path reader = write("reader.yaml", """
                Resources:
                  Reader:
                    Type: AWS::RDS::DBInstance
                    Properties: {DBClusterIdentifier: db-1a2b3c, DBInstanceClass: db.r6g.large}
                """);
        InfrastructureRun assumed = aurora("", reader);
        assertThat(assumed.settings()).contains("aurora.readers: 1");
        assertThat(assumed.messages())
                .contains("Reader@us-east-1: cluster_identifier is " + ASSUMED_REFERENCE + " Db@us-east-1");
        assertThat(assumed.text()).contains("is " + ASSUMED_REFERENCE + " Db@us-east-1");
        InfrastructureRun stated = aurora("", reader, "--value=Reader@us-east-1.cluster_identifier=Db@us-east-1");
        assertThat(stated.settings()).contains("aurora.readers: 1");
        assertThat(stated.scenario().caveats())
                .hasSize(assumed.scenario().caveats().size() - 1);
        assertThat(InfrastructureRun.of("terraform", InfrastructureRun.fixture("terraform/dsql-for-each.json"))
                        .messages())
                .contains("clusters is " + ASSUMED_REFERENCE + " aws_dsql_cluster.");
    }

    @Test
    void anExperimentInTheFormatOfTheFisApi() throws IOException {
        String experiment = """
                {"roleArn": "SECRET-role",
                 "targets": {"db": {"resourceType": "aws:rds:cluster", "resourceTags": {"chaos": "ready"}},
                             "net": {"filters": [{"path": "AvailabilityZone", "values": ["us-east-1b"]}]}},
                 "actions": {
                   "stop": {"actionId": "aws:ec2:stop-instances", "parameters": {"startInstancesAfterDuration": "PT2M"}},
                   "cut": {"actionId": "aws:network:disrupt-connectivity", "targets": {"Subnets": "net"},
                           "parameters": {"duration": "PT1M", "scope": "all"}},
                   "fail": {"actionId": "aws:rds:failover-db-cluster", "startAfter": ["stop"], "targets": {"Clusters": "db"}}}}
                """;
        for (String text : List.of(experiment, "{\"experimentTemplate\": " + experiment + "}")) {
            InfrastructureRun run = aurora("", write("drill.json", text));
            assertThat(run.text().replaceAll("\\s+", " "))
                    .contains("at: 25s for: 60s partition: {isolate: [us-east-1b]", "id: fis-fail at: 145s failover:");
            assertThat(run.messages())
                    .contains("stop-instances is not modelled")
                    .doesNotContain("unknown-property");
        }
    }

    @Test
    void theOrderOfKeysDoesNotChangeTheResult() throws IOException {
        JsonNode template = new ObjectMapper().readTree("""
                {"Resources": {
                  "Db": {"Type": "AWS::RDS::DBCluster", "Properties": {"Engine": "aurora-postgresql", "Ab": 1, "Cd": 2}},
                  "A": {"Type": "AWS::RDS::DBInstance",
                        "Properties": {"DBClusterIdentifier": {"Ref": "Db"}, "DBInstanceClass": "db.r6g.large"}},
                  "B": {"Type": "AWS::RDS::DBInstance",
                        "Properties": {"DBClusterIdentifier": {"Ref": "Db"}, "DBInstanceClass": "db.r5.large"}}}}
                """);
        JsonNode plan = JsonKeys.read(InfrastructureRun.fixture("terraform/aurora-modules.json"));
        assertThat(imported("cloudformation", reversed(template))).isEqualTo(imported("cloudformation", template));
        assertThat(imported("terraform", reversed(plan))).isEqualTo(imported("terraform", plan));
    }

    private InfrastructureRun imported(String format, JsonNode root) throws IOException {
        InfrastructureRun run =
                InfrastructureRun.of(format, write("input.json", root.toString()), "--region=us-east-1");
        assertThat(run.status()).as(run.messages()).isZero();
        return run;
    }

    private static JsonNode reversed(JsonNode original) {
        JsonNode copy = original.deepCopy();
        reverseKeys(copy);
        return copy;
    }

    private static void reverseKeys(JsonNode node) {
        node.forEach(ImportedResourcesTest::reverseKeys);
        if (node instanceof ObjectNode object) {
            List<Map.Entry<String, JsonNode>> entries = object.properties().stream()
                    .map(each -> Map.entry(each.getKey(), each.getValue()))
                    .toList();
            object.removeAll();
            Lists.reverse(entries).forEach(each -> object.set(each.getKey(), each.getValue()));
        }
    }
}
