package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** An attribute that the import neither reads nor knows to be harmless is reported by name, in both formats and at any depth. */
class AttributeFatesTest {
    /** Blocks that are harmless as a whole. */
    private static final Set<String> HARMLESS = Set.of("tags", "tags_all", "dimensions", "auth", "selection_tag");

    @TempDir
    Path folder;

    private final Map<String, JsonNode> items = new LinkedHashMap<>();

    private InfrastructureRun imported(String format, String text) throws IOException {
        Path report = folder.resolve("report.json");
        InfrastructureRun run = InfrastructureRun.of(
                format, Files.writeString(folder.resolve("input"), text), "--region=us-east-1", "--report", report);
        assertThat(run.status()).as(run.messages()).isZero();
        items.clear();
        JsonKeys.read(report)
                .get("items")
                .forEach(each -> items.put(each.get("address").asString(), each));
        return run;
    }

    private List<String> reported(String address) {
        return items.get(address)
                .get("reported-attributes")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    private String fate(String address) {
        return items.get(address).get("fate").asString();
    }

    @ParameterizedTest
    @ValueSource(strings = {"shop", "aurora-modules", "aurora-global", "dsql-for-each", "state"})
    @Tag("long")
    void aNewAttributeInEveryBlockOfARealPlanIsReported(String name) throws IOException {
        JsonNode root = new ObjectMapper()
                .readTree(
                        InfrastructureRun.fixture("terraform/" + name + ".json").toFile());
        List<String> settings = imported("terraform", root.toString()).settings();
        Map<String, Set<String>> expected = new LinkedHashMap<>();
        for (JsonNode resource :
                root.path(root.has("values") ? "values" : "planned_values").findParents("mode")) {
            String address = resource.get("address").asString();
            if (fate(address).matches("exact|approximated")) {
                assertThat(reported(address))
                        .as("defaults are harmless")
                        .isSubsetOf("threshold", "backup_retention_period");
                expected.put(address, new TreeSet<>(reported(address)));
                addAttribute(resource.get("values"), "", expected.get(address));
            }
        }
        InfrastructureRun run = imported("terraform", root.toString());
        assertThat(run.settings()).isEqualTo(settings);
        assertThat(expected).hasSizeGreaterThan(3).allSatisfy((address, paths) -> {
            assertThat(reported(address)).containsExactlyElementsOf(paths);
            assertThat(fate(address)).isEqualTo("approximated");
        });
    }

    private static void addAttribute(JsonNode node, String prefix, Set<String> paths) {
        if (node instanceof ObjectNode block) {
            block.properties().stream()
                    .filter(each -> !HARMLESS.contains(each.getKey()))
                    .forEach(each -> addAttribute(each.getValue(), prefix + each.getKey() + ".", paths));
            block.put("novel", "SECRET-value");
            paths.add(prefix + "novel");
        } else {
            node.forEach(each -> addAttribute(each, prefix, paths));
        }
    }

    @Test
    void aTemplateReportsNestedUnknownAndUnreadAttributes() throws IOException {
        InfrastructureRun run = imported("cloudformation", """
                Parameters: {Window: {Type: Number}}
                Resources:
                  Db:
                    Type: AWS::RDS::DBCluster
                    Properties: {Engine: aurora-postgresql, EnableLocalWriteForwarding: true, BacktrackWindow: !Ref Window,
                                 EnableGlobalWriteForwarding: true, MasterUserPassword: SECRET, DBClusterParameterGroupName: !Ref Group}
                  One:
                    Type: AWS::RDS::DBInstance
                    Properties: {DBClusterIdentifier: !Ref Db, DBInstanceClass: db.r6g.large, MultiAZ: false, MonitoringInterval: 60}
                  Group:
                    Type: AWS::RDS::DBClusterParameterGroup
                    Properties: {Family: aurora-postgresql16, Parameters: {synchronous_commit: 0, log_statement: all}}
                  Vault: {Type: 'AWS::Backup::BackupVault', Properties: {AccessPolicy: {Version: 1}}}
                  Plan:
                    Type: AWS::Backup::BackupPlan
                    Properties:
                      BackupPlan:
                        BackupPlanRule:
                          - {RuleName: a, TargetBackupVault: !Ref Vault}
                          - CopyActions: [{DestinationBackupVaultArn: us-west-2, Lifecycle: {MoveToColdStorageAfterDays: 8}}]
                  Selection: {Type: 'AWS::Backup::BackupSelection', Properties: {BackupPlanId: !Ref Plan}}
                  Drill:
                    Type: AWS::FIS::ExperimentTemplate
                    Properties:
                      StopConditions: [{Source: 'aws:cloudwatch:alarm'}]
                      Targets: {T: {ResourceArns: [!Ref Db]}}
                      Actions:
                        F: {ActionId: 'aws:rds:failover-db-cluster', Parameters: {novel: SECRET}, Targets: {Clusters: T}}
                        Other: {ActionId: 'aws:ecs:stop-task', Parameters: {any: SECRET}}
                """);
        assertThat(reported("Db@us-east-1"))
                .containsExactly("BacktrackWindow", "EnableGlobalWriteForwarding", "EnableLocalWriteForwarding");
        assertThat(reported("Group@us-east-1")).containsExactly("Parameters.synchronous_commit");
        assertThat(reported("Vault@us-east-1")).containsExactly("AccessPolicy.Version");
        assertThat(reported("Plan@us-east-1"))
                .containsExactly("BackupPlan.BackupPlanRule.CopyActions.Lifecycle.MoveToColdStorageAfterDays");
        assertThat(reported("Drill@us-east-1")).containsExactly("Actions.F.Parameters.novel", "StopConditions.Source");
        assertThat(fate("One@us-east-1")).isEqualTo("exact");
        assertThat(fate("Group@us-east-1")).isEqualTo("approximated");
        assertThat(List.of(run.text(), run.messages()))
                .allMatch(each ->
                        each.contains("Group@us-east-1: set, but not simulated: Parameters.synchronous_commit"));
    }
}
