package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImportCloudFormationTest {
    private static final String VIRGINIA = "arn:aws:dsql:us-east-1:111122223333:cluster/abc";
    private static final String PEERS = "Peers=" + VIRGINIA + ",arn:aws:dsql:us-east-2:111122223333:cluster/def";

    @TempDir
    Path folder;

    private static Path template(String name) {
        return InfrastructureRun.fixture("cloudformation/" + name + ".yaml");
    }

    private static InfrastructureRun run(Object... arguments) {
        return InfrastructureRun.of(
                Stream.concat(Stream.of("cloudformation"), Stream.of(arguments)).toArray());
    }

    private Path write(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    @Test
    void oneTemplateInTwoRegionsWithBackupsAndADrill() {
        InfrastructureRun run = run(
                template("dsql-peer") + "@us-east-1,us-east-2",
                template("backup") + "@us-east-1",
                "--parameter=" + PEERS,
                "--parameter=us-east-1:Drill=on",
                "--parameter=Cluster=" + VIRGINIA,
                "--parameter=backup:CopyVault=arn:aws:backup:us-east-2:111122223333:backup-vault:daily");
        assertThat(run.topology()).isEqualTo("dsql-multi-region us-east-1 us-east-2 us-west-2");
        assertThat(run.settings())
                .containsExactly(
                        "backup.every: 32h",
                        "backup.start-window: 8h",
                        "backup.retention: 21d",
                        "backup.copy-to: us-east-2");
        assertThat(run.text()).contains("for: 120s", "connection-failure: {target: us-east-1, share: 100%}");
        assertThat(run.messages().lines())
                .as("findings follow the counts")
                .last()
                .asString()
                .startsWith("Read 9 resources: ");
    }

    @Test
    void aSuggestedArgumentIsQuotedForTheShell(@TempDir Path directory) throws IOException {
        String text = Files.readString(template("aurora")).replaceAll("Flavour\\b", "It's");
        Path file = Files.writeString(directory.resolve("quote.yaml"), text);
        assertThat(run(file.toString(), "--region=eu-west-1").refusal()).contains("--parameter 'It'\\''s=VALUE'");
    }

    @Test
    void whatATemplateDoesNotStateIsAskedFor() {
        assertThat(run(template("aurora")).refusal()).contains("add --region REGION");
        assertThat(run(template("aurora"), "--region=eu-west-1").refusal())
                .contains("aurora.yaml:17:1: Cluster@eu-west-1", "--parameter Flavour=VALUE");
        assertThat(run(template("aurora"), "--region=eu-west-1", "--parameter=Flavor=pg16")
                        .refusal())
                .contains("did you mean 'Flavour'");
        assertThat(run(template("aurora"), "--region=eu-west-1", "--parameter=Flavour=SECRET")
                        .refusal())
                .contains("must be one of pg16, my8");
        assertThat(run(template("dsql-peer"), "--region=us-east-1").refusal())
                .contains("(never-peered)", "--value Db@us-east-1.clusters=REGION");
        assertThat(run(template("dsql-peer"), "--region=us-east-1", "--value=Db@us-east-1.clusters=us-east-2")
                        .topology())
                .isEqualTo("dsql-multi-region us-east-1 us-east-2 us-west-2");
        assertThat(run(template("dsql-peer"), template("backup"), "--region=us-east-1", "--parameter=" + PEERS)
                        .refusal())
                .contains("--parameter Cluster=VALUE");
    }

    @Test
    void aPeerOutsideTheFilesAndAWitnessWithoutDsql() {
        String available = "Db@us-east-2.dsql_available=true";
        assertThat(run(
                                template("dsql-peer"),
                                "--region=us-east-2",
                                "--parameter=" + PEERS,
                                "--parameter=Witness=us-west-1")
                        .refusal())
                .contains("not available in the witness region us-west-1", available);
        InfrastructureRun run = run(
                template("dsql-peer"),
                "--region=us-east-2",
                "--parameter=" + PEERS,
                "--parameter=Witness=us-west-1",
                "--value=" + available);
        assertThat(run.topology()).isEqualTo("dsql-multi-region us-east-2 us-east-1 us-west-1");
        assertThat(run.text()).contains("finding: unverified-peer");
    }

    @Test
    void mappingsConditionsAndParameterFiles() throws IOException {
        InfrastructureRun run = run(template("aurora"), "--region=us-east-1", "--parameter=Flavour=pg16");
        assertThat(run.topology()).isEqualTo("aurora-multi-az us-east-1");
        assertThat(run.settings())
                .contains(
                        "aurora.readers: 1",
                        "backup.point-in-time-window: 30d",
                        "cost.aurora-instance-price: assumed 0.073");
        assertThat(run.text()).doesNotContain("MySQL");
        Path file = write("values.json", """
                [{"ParameterKey": "Flavour", "ParameterValue": "my8"}, {"ParameterKey": "Reader", "ParameterValue": "no"},
                 {"ParameterKey": "Password", "ParameterValue": "SECRET-given"}]
                """);
        InfrastructureRun alone = run(template("aurora"), "--region=us-east-1", "--parameters", file + "@us-east-1");
        assertThat(alone.settings()).contains("aurora.readers: 0");
        assertThat(alone.messages()).contains("(no-reader)", "Aurora MySQL");
    }

    @Test
    @Tag("slow")
    void aCopyOfASingleRegionBackupAddsItsRegion() {
        InfrastructureRun run = run(
                template("aurora"),
                template("backup"),
                "--region=us-east-1",
                "--parameter=Flavour=pg16",
                "--parameter=Cluster=arn:aws:rds:*:*:cluster:*",
                "--parameter=CopyVault=arn:aws:backup:us-west-2:111122223333:backup-vault:daily");
        assertThat(run.topology()).isEqualTo("aurora-multi-az us-east-1 us-west-2");
        assertThat(run.settings()).contains("backup.copy-to: us-west-2", "backup.retention: 21d");
        assertThat(run(
                                template("aurora"),
                                template("backup"),
                                "--region=us-east-1",
                                "--parameter=Flavour=pg16",
                                "--parameter=Cluster=arn:aws:dynamodb:*:*:table/*")
                        .messages())
                .contains("(no-backup-plan)");
    }

    @Test
    void aLiteralArnCannotNameAClusterOfItsOwnStack() throws IOException {
        Path both = write("both.yaml", Files.readString(template("backup")) + "  Db: {Type: 'AWS::DSQL::Cluster'}\n");
        assertThat(run(both, "--region=us-east-1", "--parameter=Cluster=" + VIRGINIA)
                        .settings())
                .containsExactly("backup.every: never");
    }

    @Test
    void misplacedKeysAndUndefinedConditionsAreLocated() throws IOException {
        String cluster = "Resources:\n  Db:\n    Type: AWS::DSQL::Cluster\n";
        assertThat(run(write("a.yaml", cluster + "    MultiRegionProperties: {}\n"), "--region=us-east-1")
                        .messages())
                .contains("'MultiRegionProperties' is outside 'Properties'");
        assertThat(run(write("a.yaml", cluster + "    Condition: Live\n"), "--region=us-east-1")
                        .refusal())
                .contains("a.yaml:2:1: Db@us-east-1: the condition 'Live' is not defined");
    }

    @Test
    void aPlanWithoutACopyRemovesTheCopiesOfTheScenario() {
        InfrastructureRun run = run(
                template("aurora"),
                template("backup"),
                "--region=us-east-1",
                "--parameter=Flavour=pg16",
                "--parameter=Cluster=*",
                "--into=backup-to-another-region");
        assertThat(run.topology()).isEqualTo("aurora-multi-az us-east-1");
        assertThat(run.messages())
                .contains(
                        "backup.every changed from 1h to 24h",
                        "backup.copy-to was us-east-2",
                        "'operations' do not fit");
    }

    @Test
    void aGlobalDatabaseWithWeightedDnsAndAnExperiment() {
        String answer = "--value GameDay@us-west-2.action.3.applies=false";
        assertThat(run(template("aurora-global"), "--region=us-east-2,us-west-2")
                        .refusal())
                .contains("aws:ssm:start-automation-execution is not modelled", answer);
        InfrastructureRun run =
                run(template("aurora-global"), "--region=us-east-2,us-west-2", answer.replace(' ', '='));
        assertThat(run.topology()).isEqualTo("aurora-global us-west-2 us-east-2");
        assertThat(run.settings())
                .contains("aurora.readers: 2", "engine.capacity: 4", "routing.dns-ttl: 15s")
                .contains("route53.interval: 30s", "route53.failure-threshold: 5", "route53.probe: connect");
        assertThat(run.text().replaceAll("\\s+", " "))
                .contains(
                        "weights: {us-east-2: 10, us-west-2: 90}",
                        "alarm: {period: 120s, breaching: 2 of 2, missing: not-breaching, statistic: maximum}",
                        "id: fis-block at: 25s for: 120s partition: {isolate: [us-west-2b], clients: only}",
                        "id: fis-fail-over at: 145s failover: {to: us-west-2, decision-time: 0s}",
                        "duration: 205s",
                        "the FIS action script is left out");
        String everywhere = "--value=GameDay@us-west-2.action.0.zone=all";
        assertThat(run(template("aurora-global"), "--region=us-east-2,us-west-2", answer.replace(' ', '='), everywhere)
                        .text())
                .contains("isolate: [us-west-2, us-west-2a, us-west-2b, us-west-2c]");
    }

    @Test
    void loopsMakeConditionsAndPropertiesAndListsHaveALength() throws IOException {
        Path loops = write("loops.yaml", """
                Parameters: {Zones: {Type: CommaDelimitedList, Default: 'a,b,c'}}
                Conditions:
                  Fn::ForEach::Counts: [N, ['2', '3'], {'Has${N}': !Equals [{Fn::Length: !Ref Zones}, !Ref N]}]
                Resources:
                  Two: {Type: 'AWS::DSQL::Cluster', Condition: Has2}
                  Three:
                    Type: AWS::RDS::DBCluster
                    Condition: Has3
                    Properties:
                      Engine: aurora-postgresql
                      Fn::ForEach::Periods: [P, [Period], {'BackupRetention${P}': 9}]
                """);
        assertThat(run(loops, "--region=us-east-1").settings()).contains("backup.point-in-time-window: 9d");
        assertThat(run(loops, "--region=us-east-1", "--parameter=Zones=a,b").topology())
                .startsWith("dsql");
    }

    @Test
    void aGlobalIdentifierThatCannotBeEvaluatedIsAskedFor() throws IOException {
        Path member = write("member.yaml", """
                Resources:
                  Db:
                    Type: AWS::RDS::DBCluster
                    Properties: {Engine: aurora-postgresql, GlobalClusterIdentifier: !ImportValue GlobalName}
                """);
        String regions = "--region=us-east-1,us-west-2";
        assertThat(run(member, regions).refusal()).contains("Db@us-east-1.global_cluster_identifier=NAME|none");
        assertThat(run(
                                member,
                                regions,
                                "--primary=us-west-2",
                                "--value=Db@us-east-1.global_cluster_identifier=g",
                                "--value=Db@us-west-2.global_cluster_identifier=g")
                        .topology())
                .isEqualTo("aurora-global us-west-2 us-east-1");
    }

    @Test
    void aCloudAssemblyGivesRegionsAndExports() throws IOException {
        write("manifest.json", """
                {"artifacts": {
                  "Tree": {"type": "cdk:tree"},
                  "Data": {"type": "aws:cloudformation:stack", "environment": "aws://111122223333/eu-west-1",
                           "properties": {"templateFile": "Data.template.json"}},
                  "Ops": {"type": "aws:cloudformation:stack", "environment": "aws://unknown-account/unknown-region",
                          "properties": {"templateFile": "Ops.template.json"}}}}
                """);
        write("Data.template.json", """
                {"Resources": {
                \t"CDKMetadata": {"Type": "AWS::CDK::Metadata"},
                \t"Db": {"Type": "AWS::DSQL::Cluster", "Properties": {"DeletionProtection": true}}},
                 "Outputs": {"Arn": {"Value": {"Fn::GetAtt": ["Db", "ResourceArn"]}, "Export": {"Name": "Data:Arn"}}}}
                """);
        write("Ops.template.json", """
                {"Resources": {
                  "CDKMetadata": {"Type": "AWS::CDK::Metadata"},
                  "Plan": {"Type": "AWS::Backup::BackupPlan", "Properties": {"BackupPlan": {"BackupPlanRule": [
                    {"ScheduleExpression": "rate(2 hours)", "Lifecycle": {"DeleteAfterDay": 3}}]}}},
                  "Selection": {"Type": "AWS::Backup::BackupSelection", "Properties": {"BackupPlanId": {"Ref": "Plan"},
                    "BackupSelection": {"Resources": [{"Fn::ImportValue": "Data:Arn"}]}}}}}
                """);
        assertThat(run(folder).refusal()).contains("Ops.template.json", "--region");
        InfrastructureRun run = run(folder, "--region=eu-west-1");
        assertThat(run.topology()).isEqualTo("dsql-single-region eu-west-1");
        assertThat(run.settings()).contains("backup.every: 10h");
        assertThat(run.messages())
                .contains("(unknown-property): Db@eu-west-1", "'DeletionProtection'", "nearest is 'DeleteAfterDays'");
    }

    @Test
    void aSecretParameterOrABrokenFileIsNeverQuoted() throws IOException {
        String aurora = Files.readString(template("aurora"));
        Path secretClass = write("class.yaml", aurora.replace("Class: !Ref Size", "Class: !Ref Password"));
        assertThat(run(secretClass, "--region=us-east-1", "--parameter=Flavour=pg16")
                        .refusal())
                .contains("instance_class is marked as sensitive");
        for (String broken : List.of(
                "Resources:\n  A: {Password: SECRET\n",
                "Resources:\n  A: *SECRET\n",
                "Resources:\n\tA: SECRET\n",
                "Resources:\n  A: SECRET\n  A: SECRET\n",
                "{\"Resources\": {\"A\": SECRET}}",
                "Resources: " + "[".repeat(500))) {
            assertThat(run(write("broken.yaml", broken), "--region=us-east-1").refusal())
                    .containsPattern("broken.yaml:\\d+:\\d+: ");
        }
        Path cycle = write("cycle.yaml", """
                Conditions: {A: !Not [!Condition A]}
                Resources: {Db: {Type: 'AWS::DSQL::Cluster', Condition: A}}
                """);
        assertThat(run(cycle, "--region=us-east-1").refusal()).contains("cycle");
    }

    @Test
    void aDefaultThatCannotBeEvaluatedIsAskedFor() throws IOException {
        Path file = write("member.yaml", """
                Parameters:
                  Global: {Type: String, Default: !Sub "${Stage}-global"}
                Resources:
                  Db:
                    Type: AWS::RDS::DBCluster
                    Properties: {Engine: aurora-postgresql, GlobalClusterIdentifier: !Ref Global}
                """);
        assertThat(run(file + "@us-east-1,us-west-2").refusal()).contains("--parameter us-east-1:Global=VALUE");
    }

    @Test
    void aDsqlClusterCanHaveASource() throws IOException {
        String template =
                "Resources: {Db: {Type: 'AWS::DSQL::Cluster', Properties: {Source: {%s: {SourceClusterIdentifier: a, Target: {Timestamp: b}}}}}}";
        assertThat(run(write("a.yaml", template.formatted("PointInTime")), "--region=us-east-1")
                        .messages())
                .contains("backup.point-in-time")
                .doesNotContain("Source");
        assertThat(run(write("b.yaml", template.formatted("Snapshot")), "--region=us-east-1")
                        .messages())
                .contains("no property 'Snapshot' in AWS's schemas of December 2026");
    }
}
