package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.scenario.OpenFinding;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The import reads the features of AWS that decide a recovery, and refuses or lists what it cannot simulate. */
@Tag("slow")
class ImportedFindingsTest {
    private static final String CLUSTER = "Resources:\n  Cluster: {Type: AWS::DSQL::Cluster}\n";
    private static final String POLICY = """
              Policy:
                Type: AWS::ResilienceHub::ResiliencyPolicy
                Properties:
                  PolicyName: shop
                  Tier: Critical
                  Policy: {AZ: {RtoInSecs: 90, RpoInSecs: 0}, Software: {RtoInSecs: 5400, RpoInSecs: 900}}
            """;
    private static final String BASE = """
            dsqlsim: 1
            duration: 10s
            topology: {architecture: dsql-single-region}
            workload: [{arrivals: 1/s, transactions: {writes: 1}}]
            """;

    @TempDir
    Path folder;

    private Path file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text);
    }

    private InfrastructureRun template(String text, String... options) throws IOException {
        List<Object> arguments = new ArrayList<>(List.of("cloudformation", file("stack.yaml", text) + "@eu-west-1"));
        arguments.addAll(List.of(options));
        return InfrastructureRun.of(arguments.toArray());
    }

    private InfrastructureRun plan(String type, String values) throws IOException {
        String text = "{'format_version': '1.2', 'planned_values': {'root_module': {'resources': ["
                + "{'type': 'aws_dsql_cluster', 'name': 'a', 'values': {}},"
                + "{'type': '" + type + "', 'name': 'b', 'values': {" + values + "}}]}}}";
        return InfrastructureRun.of("terraform", file("plan.json", text.replace('\'', '"')), "--region=eu-west-1");
    }

    @Test
    void aPolicyOfTheFirstGenerationGivesObjectives() throws IOException {
        String values = "'name': 'shop', 'tier': 'Critical', 'policy': [{'az': [{'rto': '1m30s', 'rpo': '0s'}],"
                + " 'software': [{'rto': '1h30m0s', 'rpo': '15m'}]}]";
        for (InfrastructureRun run :
                List.of(template(CLUSTER + POLICY), plan("aws_resiliencehub_resiliency_policy", values))) {
            assertThat(run.settings()).contains("zone: {rto: 90s, rpo: 0s}", "application: {rto: 90m, rpo: 15m}");
            assertThat(run.messages())
                    .contains("2 exact, 0 approximated", ": objectives\n", "(no-backup-plan)")
                    .hasLineCount(5);
        }
    }

    @Test
    void aPolicyOfTheSecondGenerationGivesObjectives() throws IOException {
        for (InfrastructureRun run : List.of(
                template(CLUSTER
                        + "  Policy: {Type: AWS::ResilienceHubV2::Policy, Properties: {MultiRegion: {RtoInMinutes: 30,"
                        + " RpoInMinutes: 5}, DataRecovery: {TimeBetweenBackupsInMinutes: 60}}}"),
                plan(
                        "aws_resiliencehubv2_policy",
                        "'multi_region': [{'rto_in_minutes': 30, 'rpo_in_minutes': 5}],"
                                + " 'data_recovery': [{'time_between_backups_in_minutes': 60}]"))) {
            assertThat(run.settings()).contains("region: {rto: 30m, rpo: 5m}", "application: {rpo: 60m}");
        }
    }

    @Test
    void theUsersObjectivesWinAndALaterImportReplacesItsOwn() throws IOException {
        InfrastructureRun first =
                template(CLUSTER + POLICY, "--into=" + file("a.yaml", BASE + "objectives: {zone: {rto: 7s}}\n"));
        assertThat(first.text()).contains("rto: 7s", "rpo: 0s", "application: {rto: 90m, rpo: 15m}");
        assertThat(template(CLUSTER + POLICY.replace("5400", "60"), "--into=" + file("b.yaml", first.text()))
                        .text())
                .contains("rto: 7s", "rpo: 0s", "application: {rto: 1m, rpo: 15m}");
        assertThat(template(CLUSTER + POLICY, "--into=" + file("c.yaml", BASE + "objectives: {rto: 7s}\n"))
                        .text())
                .doesNotContain("90m");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{rpo: 7s}", "{zone: {rpo: 7s}}"})
    void aPolicyGivesEachLimitThatTheUserOmits(String stated) throws IOException {
        String first = template(CLUSTER + POLICY, "--into=" + file("a.yaml", BASE + "objectives: " + stated + "\n"))
                .text();
        String again = "--into=" + file("b.yaml", first);
        assertThat(first).contains("rpo: 7s", "rto: 90s").doesNotContain("rpo: 0s");
        assertThat(template(CLUSTER + POLICY.replace(" 90,", " 45,"), again).text())
                .contains("rpo: 7s", "rto: 45s")
                .doesNotContain("rto: 90s");
        assertThat(template(CLUSTER, again).text()).contains("rpo: 7s").doesNotContain("rto:");
    }

    @Test
    void twoPoliciesThatDisagreeNeedAChoice() throws IOException {
        String both = CLUSTER + POLICY + POLICY.replaceFirst("Policy", "Other").replace("90", "30");
        assertThat(template(both).refusal()).contains("Policy@eu-west-1.applies=false");
        assertThat(template(both, "--value=Other@eu-west-1.applies=false").text())
                .contains("rto: 90s");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "aws_route53recoverycontrolconfig_routing_control",
                "aws_arcregionswitch_plan",
                "aws_resiliencehubv2_service",
                "aws_backup_restore_testing_plan",
                "aws_cloudwatch_composite_alarm"
            })
    void aTypeThatConcernsRecoveryIsNotIrrelevant(String type) throws IOException {
        assertThat(plan(type, "").messages()).contains("0 irrelevant, 1 unsupported");
    }

    @ParameterizedTest
    @CsvSource({"7, backup.point-in-time-window: 7d", "7, backup.point-in-time: on", "0, backup.point-in-time: off"})
    void theRecoveryPeriodSetsPointInTimeRecovery(int days, String setting) throws IOException {
        InfrastructureRun run = template(CLUSTER.replace("}", ", Properties: {RecoveryPeriodInDays: " + days + "}}"));
        assertThat(run.settings()).contains(setting);
        assertThat(run.scenario().imported().open()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'Fn::GetStackOutput': {StackName: data, Region: eu-west-1, OutputName: Arn}}",
                "!GetAtt [Reader, /cdk/exports/arn]"
            })
    void aValueFromAnotherStackIsResolved(String reference) throws IOException {
        Path data = file("data.yaml", CLUSTER + """
                  Writer:
                    Type: Custom::CrossRegionExportWriter
                    Properties: {WriterProps: {exports: {/cdk/exports/arn: !GetAtt Cluster.ResourceArn}}}
                Outputs: {Arn: {Value: !GetAtt Cluster.ResourceArn}}
                """);
        InfrastructureRun run = template("""
                Resources:
                  Reader: {Type: Custom::CrossRegionExportReader}
                  Plan:
                    Type: AWS::Backup::BackupPlan
                    Properties: {BackupPlan: {BackupPlanRule: [{ScheduleExpression: cron(0 * * * ? *), StartWindowMinutes: 60}]}}
                  Selection:
                    Type: AWS::Backup::BackupSelection
                    Properties: {BackupPlanId: !Ref Plan, BackupSelection: {Resources: [%s]}}
                """.formatted(reference), data + "@eu-west-1");
        assertThat(run.settings()).contains("backup.every: 2h");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ClusterScalabilityType: limitless", "EngineVersion: 16.9-limitless"})
    void limitlessIsRefused(String property) throws IOException {
        assertThat(template("Resources: {Cluster: {Type: AWS::RDS::DBCluster, Properties: {Engine: aurora-postgresql, "
                                + property + "}}}")
                        .refusal())
                .contains("is refused: Aurora Limitless");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "''", "null", "[]"})
    void anEmptyTypeIsRefused(String type) throws IOException {
        assertThat(template(CLUSTER + "  Other:\n    Type: " + type + "\n").refusal())
                .contains("stack.yaml:3", "Type");
    }

    @Test
    void aPastedTemplateIsRepaired() throws IOException {
        assertThat(template("```yaml\n" + CLUSTER.replace("  ", "\u00a0\u00a0") + "```\n")
                        .topology())
                .isEqualTo("dsql-single-region eu-west-1");
    }

    @Test
    void aPeeringOutsideTheFilesCanBeStated() throws IOException {
        String stacks = file(
                        "peers.yaml",
                        CLUSTER.replace("}", ", Properties: {MultiRegionProperties: {WitnessRegion: us-west-2}}}"))
                + "@us-east-1,us-east-2";
        String first = "Cluster@us-east-1.clusters=us-east-2";
        String second = "Cluster@us-east-2.clusters=us-east-1";
        assertThat(InfrastructureRun.of("cloudformation", stacks).refusal()).contains("never-peered", first, second);
        assertThat(InfrastructureRun.of("cloudformation", stacks, "--value=" + first)
                        .refusal())
                .contains("one-sided-peering", second);
        assertThat(InfrastructureRun.of("cloudformation", stacks, "--value=" + first, "--value=" + second)
                        .scenario()
                        .imported()
                        .open())
                .isEmpty();
    }

    @Test
    void aLaterImportRewritesTheOpenFindingsAndKeepsTheModelledShare() throws IOException {
        InfrastructureRun first = template(
                CLUSTER.replace("}", ", Properties: {Replicas: 2}}"),
                "--into=" + file("a.yaml", BASE + "imported: {modelled: 90%}\n"));
        assertThat(first.scenario().imported().open())
                .extracting(OpenFinding::finding)
                .containsExactly("unknown-property");
        assertThat(template(CLUSTER, "--into=" + file("b.yaml", first.text())).text())
                .contains("modelled: 90%")
                .doesNotContain("open:");
    }
}
