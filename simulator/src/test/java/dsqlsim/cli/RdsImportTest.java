package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Imports of RDS, of the read-only endpoint of RDS Proxy and of load balancers. */
class RdsImportTest {
    private static final String STATE = """
            {"format_version": "1.0", "values": {"root_module": {"resources": [%s]}}}
            """;

    @TempDir
    Path folder;

    private static String resource(String type, String name, String region, String values) {
        return "{'address': '%s.%s', 'mode': 'managed', 'type': '%1$s', 'name': '%2$s', 'values': {'region': '%s', %s}}"
                .formatted(type, name, region, values)
                .replace('\'', '"');
    }

    private static String resource(String type, String name, String values) {
        return resource(type, name, "us-east-1", values);
    }

    private static String instance(int days) {
        return resource(
                "aws_db_instance",
                "db",
                "'identifier': 'db', 'engine': 'postgres', 'instance_class': 'db.r6g.large', 'backup_retention_period': "
                        + days);
    }

    private InfrastructureRun terraform(String... resources) throws IOException {
        return InfrastructureRun.of(
                "terraform",
                Files.writeString(folder.resolve("state.json"), STATE.formatted(String.join(", ", resources))));
    }

    private static String printed(String... arguments) {
        StringWriter out = new StringWriter();
        Main.commandLine(new PrintWriter(out, true), new PrintWriter(out, true)).execute(arguments);
        return out.toString();
    }

    @ParameterizedTest
    @CsvSource({
        "DBInstance, DBInstanceClass, RDS Single-AZ, restore the latest, failover-db-cluster",
        "DBInstance, 'MultiAZ: true, DBInstanceClass', RDS Multi-AZ, forceFailover, failover-db-cluster",
        "DBCluster, DBClusterInstanceClass, RDS Multi-AZ cluster, failover-db-cluster, forceFailover"
    })
    @Tag("long")
    void everyDeploymentHasItsNameAndItsDrill(String type, String size, String name, String drill, String other)
            throws IOException {
        Path template = Files.writeString(
                folder.resolve("a.yaml"),
                "Resources: {Db: {Type: 'AWS::RDS::%s', Properties: {Engine: postgres, %s: db.r6g.large}}}"
                        .formatted(type, size));
        String system = Files.writeString(
                        folder.resolve("db.yaml"), ImportedText.of("cloudformation", template + "@us-east-1"))
                .toString();
        Path out = folder.resolve("out");

        assertThat(printed(OneSeed.arguments("run", system))).contains("on " + name + " (", "no backup plan");
        assertThat(printed("assess", system, "--rto=5s", "--only=zone", "--until=matrix", "--out=" + out))
                .contains("on " + name + " (", "without a backup plan");
        assertThat(Files.readString(out.resolve("assessment.md")))
                .contains("on " + name, drill)
                .doesNotContain(other)
                .doesNotContainPattern("Aurora (has|can|detects|Multi-AZ)");
        assertThat(Files.readString(out.resolve("junit.xml"))).contains("aurora-multi-az");
    }

    @ParameterizedTest
    @CsvSource({
        "db, 7, us-west-2, true",
        "other, 7, us-west-2, false",
        "db, 0, us-west-2, false",
        "db, 7, us-east-1, false"
    })
    void replicationNeedsThisInstanceItsBackupsAndAnotherRegion(String source, int days, String region, boolean works)
            throws IOException {
        InfrastructureRun run = terraform(
                instance(days),
                resource(
                        "aws_db_instance_automated_backups_replication",
                        "copy",
                        region,
                        "'source_db_instance_arn': 'arn:aws:rds:us-east-1:1:db:" + source + "'"));

        assertThat(run.settings().contains("rds.backup-replication: on")).isEqualTo(works);
        assertThat(run.settings().contains("backup.copy-to: " + region)).isEqualTo(works);
    }

    @ParameterizedTest
    @CsvSource({"aurora-postgresql, true", "postgres, false"})
    void onlyAuroraCopiesTheSnapshotsOfACluster(String engine, boolean copies) throws IOException {
        Path template = Files.writeString(folder.resolve("a.yaml"), """
                Resources:
                  Db: {Type: 'AWS::RDS::DBCluster', Properties: {Engine: %s, DBClusterInstanceClass: db.m6gd.large}}
                  Plan:
                    Type: AWS::Backup::BackupPlan
                    Properties:
                      BackupPlan:
                        BackupPlanRule: [{CopyActions: [{DestinationBackupVaultArn: 'arn:aws:backup:us-east-2:1:backup-vault:v'}]}]
                  All: {Type: 'AWS::Backup::BackupSelection', Properties: {BackupPlanId: !Ref Plan, BackupSelection: {Resources: ['*']}}}
                """.formatted(engine));
        String text = ImportedText.of("cloudformation", template + "@us-east-1");

        assertThat(text.contains("backup.copy-to: us-east-2")).isEqualTo(copies);
        assertThat(text.contains("cannot copy")).isNotEqualTo(copies);
    }

    @ParameterizedTest
    @CsvSource({"ours, READ_ONLY, true", "ours, READ_WRITE, false", "other, READ_ONLY, false"})
    void readsUseAReadOnlyEndpointOfTheDatabasesProxy(String proxy, String role, boolean used) throws IOException {
        String member = "'cluster_identifier': 'db', 'instance_class': 'db.r6g.large'";
        InfrastructureRun run = terraform(
                resource("aws_rds_cluster", "db", "'cluster_identifier': 'db', 'engine': 'aurora-postgresql'"),
                resource("aws_rds_cluster_instance", "a", member),
                resource("aws_rds_cluster_instance", "b", member),
                resource("aws_db_proxy_target", "db", "'db_proxy_name': 'ours', 'db_cluster_identifier': 'db'"),
                resource(
                        "aws_db_proxy_endpoint",
                        "reads",
                        "'db_proxy_name': '" + proxy + "', 'target_role': '" + role + "'"));

        assertThat(run.scenario().workloads().get(0).transactions()).hasSize(used ? 2 : 1);
        assertThat(run.text().contains("reads: reader")).isEqualTo(used);
        assertThat(run.messages().contains("(proxy-readers)")).isEqualTo(used);
    }

    @Test
    void theSlowestLoadBalancerCountsAndAnOddOneStopsNothing() throws IOException {
        String check = "'health_check': [{'interval': %s, 'timeout': 2, 'unhealthy_threshold': 3}]";
        String fast = resource("aws_lb_target_group", "a", check.formatted(5));

        assertThat(terraform(
                                instance(1),
                                fast,
                                resource("aws_lb_target_group", "b", check.formatted(10)),
                                resource("aws_lb", "web", "'client_keep_alive': 90"))
                        .settings())
                .contains("application.health-check: uniform(22s, 32s)", "application.keep-alive: 90s");
        assertThat(terraform(instance(1), fast, resource("aws_lb_target_group", "b", check.formatted("'soon'")))
                        .settings())
                .contains("application.health-check: assumed uniform(62s, 92s)");
    }
}
