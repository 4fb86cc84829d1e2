package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The import combines backup rules, DNS records, instances and FIS targets by AWS's rules. */
class CombinedResourcesTest {
    private static final String CLUSTER =
            "Db: {Type: 'AWS::RDS::DBCluster', Properties: {Engine: aurora-postgresql, DBSubnetGroupName: !Ref Group}}\n";
    private static final String RDS =
            "Pg: {Type: 'AWS::RDS::DBInstance', Properties: {Engine: postgres, DBInstanceClass: db.r6g.xlarge, %s}}\n";
    private static final String NETWORK = """
            A: {Type: 'AWS::EC2::Subnet', Properties: {AvailabilityZone: us-east-1a}}
            B: {Type: 'AWS::EC2::Subnet', Properties: {AvailabilityZone: us-east-1b}}
            Web: {Type: 'AWS::EC2::Subnet', Properties: {AvailabilityZone: us-east-1a}}
            Group: {Type: 'AWS::RDS::DBSubnetGroup', Properties: {SubnetIds: [!Ref A, !Ref B]}}
            Link: {Type: 'AWS::EC2::VPCEndpoint', Properties: {ServiceName: com.amazonaws.vpce.us-east-1.vpce-svc-1}}
            """;
    private static final String APPLIES = "--value=Drill@us-east-1.action.0.applies=";

    @TempDir
    Path folder;

    private InfrastructureRun run(String resources, String... options) throws IOException {
        Path template = Files.writeString(folder.resolve("a.yaml"), "Resources:\n" + resources.indent(2));
        return InfrastructureRun.of(
                Stream.concat(Stream.of("cloudformation", template + "@us-east-1"), Stream.of(options))
                        .toArray());
    }

    private static String rule(String cron, int window, int days, String more) {
        return "{ScheduleExpression: 'cron(%s)', StartWindowMinutes: %d, Lifecycle: {DeleteAfterDays: %d}, %s}"
                .formatted(cron, window, days, more);
    }

    private static String plan(String name, String... rules) {
        return """
                %s: {Type: 'AWS::Backup::BackupPlan', Properties: {BackupPlan: {BackupPlanRule: [%s]}}}
                %1$sSelection: {Type: 'AWS::Backup::BackupSelection', Properties: {BackupPlanId: !Ref %1$s}}
                """.formatted(name, String.join(", ", rules));
    }

    private InfrastructureRun backups(String plans) throws IOException {
        return run("Db: {Type: 'AWS::DSQL::Cluster'}\n" + plans);
    }

    @Test
    void rulesFillEachOthersGapsAndOverlapOnlyWithinAPlan() throws IOException {
        String hourly = rule("0 * ? * * *", 60, 1, "");
        String twice = rule("0 0/12 ? * * *", 480, 7, "");
        assertThat(backups(plan("P", hourly, twice)).settings()).contains("backup.every: 9h", "backup.retention: 1d");
        assertThat(backups(plan("P", hourly) + plan("Q", twice)).settings()).contains("backup.every: 2h");
        assertThat(backups(plan("P", rule("0 0 ? * * *", 60, 7, ""), rule("0 12 ? * * *", 60, 30, "")))
                        .settings())
                .contains("backup.every: 13h", "backup.retention: 7d");
        assertThat(backups(plan("P", rule("0/15 * ? * * *", 60, 7, ""))).messages())
                .contains("(backup-too-frequent)");
    }

    @Test
    void aCopyHasItsOwnRetentionAndIsLostWithItsJob() throws IOException {
        String copy = "CopyActions: [{DestinationBackupVaultArn: us-west-2, Lifecycle: {DeleteAfterDays: %d}}]";
        InfrastructureRun expiring = backups(plan("P", rule("0 5 ? * SUN *", 60, 90, copy.formatted(1))));
        assertThat(expiring.settings()).contains("backup.every: 169h", "backup.retention: 1d");
        assertThat(expiring.messages()).contains("(backup-expires)");
        String copied = rule("0 2 ? * * *", 60, 7, copy.formatted(7));
        assertThat(backups(plan("P", copied, rule("0 2 ? * SUN *", 60, 90, ""))).settings())
                .contains("backup.every: 49h", "backup.copy-to: us-west-2");
        assertThat(backups(plan("P", copied, rule("0 22 ? * * *", 480, 90, ""))).settings())
                .containsExactly("backup.every: 32h", "backup.start-window: 1h", "backup.retention: 90d");
    }

    private InfrastructureRun weighted(String... records) throws IOException {
        StringBuilder text = new StringBuilder("""
                Db: {Type: 'AWS::DSQL::Cluster', Properties: {MultiRegionProperties: {WitnessRegion: us-west-2, Clusters: [us-east-2]}}}
                Check: {Type: 'AWS::Route53::HealthCheck', Properties: {HealthCheckConfig: {Type: TCP}}}
                """);
        if (String.join("", records).contains("!Ref Control")) {
            text.append(
                    "Control: {Type: 'AWS::Route53::HealthCheck', Properties: {HealthCheckConfig: {Type: RECOVERY_CONTROL}}}\n");
        }
        for (int i = 0; i < records.length; i++) {
            text.append("R%d: {Type: 'AWS::Route53::RecordSet', Properties: {Name: a.example.com, TTL: 5, %s}}\n"
                    .formatted(i, records[i].replace("SetIdentifier: ", "SetIdentifier: " + i + "-")));
        }
        return run(text.toString());
    }

    private static String dns(String type, int region, int weight, boolean isChecked) {
        return "Type: %s, SetIdentifier: us-east-%d, Weight: %d, %s"
                .formatted(type, region, weight, isChecked ? "HealthCheckId: !Ref Check" : "");
    }

    @Test
    void weightsOfOneRegionAndTypeAddUp() throws IOException {
        String first = dns("A", 1, 45, true);
        String second = dns("A", 2, 10, true);
        assertThat(weighted(first, first, second, dns("AAAA", 2, 99, true)).text())
                .contains("weights: {us-east-1: 90, us-east-2: 10}");
        assertThat(weighted(dns("A", 1, 255, true), dns("A", 1, 255, true), second)
                        .text())
                .contains("weights: {us-east-1: 255, us-east-2: 5}");
        assertThat(weighted(first + ", HostedZoneId: Z1", second + ", HostedZoneId: Z2")
                        .refusal())
                .contains("--dns");
    }

    @Test
    void onlyAStandbyMayLackAHealthCheck() throws IOException {
        assertThat(weighted(dns("A", 1, 100, true), dns("A", 2, 0, false)).settings())
                .contains("route53.interval: 30s")
                .doesNotContain("route53.checkers: 0");
        assertThat(weighted(dns("A", 1, 100, false), dns("A", 2, 0, true)).settings())
                .contains("route53.checkers: 0");
    }

    @Test
    void aRecordWithoutAHealthCheckStopsOnlyItsOwnFailover() throws IOException {
        assertThat(weighted(dns("A", 1, 50, true), dns("A", 2, 50, false)).settings())
                .contains("route53.unchecked: us-east-2", "route53.interval: 30s")
                .doesNotContain("route53.checkers: 0");
        assertThat(weighted(dns("A", 1, 50, false), dns("A", 2, 50, false)).settings())
                .contains("route53.checkers: 0");
    }

    @Test
    void anAutomaticFailoverCannotRelyOnARoutingControl() throws IOException {
        String control = "HealthCheckId: !Ref Control";
        String first = dns("A", 1, 50, false) + control;
        assertThat(weighted(first, dns("A", 2, 50, true)).messages()).contains("(unverified-standby)");
        assertThat(weighted(first, dns("A", 2, 50, false) + control).messages()).doesNotContain("(unverified-standby)");
    }

    @Test
    void anUncheckedRecordMovesWithItsRegion() throws IOException {
        Path own = Files.writeString(folder.resolve("own.yaml"), """
                dsqlsim: 1
                duration: 10s
                topology: {architecture: dsql-multi-region, regions: [eu-west-1, eu-west-2]}
                settings: {route53.unchecked: eu-west-1}
                workload: [{region: eu-west-1, arrivals: 5/s, transactions: {writes: 1}, application: {standby: eu-west-2}}]
                """);
        String cluster =
                "Db: {Type: 'AWS::DSQL::Cluster', Properties: {MultiRegionProperties: {WitnessRegion: us-west-2, Clusters: [us-east-2]}}}";
        assertThat(run(cluster, "--into", own.toString()).text()).contains("route53.unchecked: us-east-1");
    }

    private static String instance(String name, String size, String more) {
        return "%s: {Type: 'AWS::RDS::DBInstance', Properties: {DBClusterIdentifier: !Ref Db, DBInstanceClass: db.r6g.%s, %s}}\n"
                .formatted(name, size, more);
    }

    @Test
    void theWriterSetsTheCapacityAndAllInstancesThePrice() throws IOException {
        String two = CLUSTER
                + instance("Big", "2xlarge", "PromotionTier: 0")
                + instance("Small", "large", "PromotionTier: 15");
        InfrastructureRun three = run(two + instance("Next", "2xlarge", "PromotionTier: 1"));
        assertThat(three.settings()).contains("engine.capacity: 8", "cost.aurora-instance-price: assumed 0.78");
        assertThat(three.messages()).doesNotContain("small-standby");
        assertThat(run(two).messages()).contains("(small-standby): Small@us-east-1");
        assertThat(run(two, "--value=Small@us-east-1.writer=true").settings()).contains("engine.capacity: 2");
    }

    @Test
    void rdsForPostgresIsSimulatedAsAurora() throws IOException {
        InfrastructureRun standby = run(RDS.formatted("MultiAZ: true, BackupRetentionPeriod: 7"));
        assertThat(standby.topology()).isEqualTo("aurora-multi-az us-east-1");
        assertThat(standby.settings())
                .contains("aurora.readers: 1", "engine.capacity: 4", "rds.multi-az-instance: on")
                .contains("backup.point-in-time-window: 7d");
        assertThat(standby.text()).contains("RDS for PostgreSQL is simulated as aurora-multi-az");
        assertThat(
                        run("Db: {Type: 'AWS::RDS::DBCluster', Properties: {Engine: postgres, DBClusterInstanceClass: db.m6gd.large}}")
                                .settings())
                .contains("aurora.readers: 2", "engine.capacity: 2");
        assertThat(run(RDS.replace("postgres", "mysql").formatted("")).refusal())
                .contains("only PostgreSQL");
        String both = RDS.formatted("") + "Db: {Type: 'AWS::DSQL::Cluster'}";
        assertThat(run(both).topology()).startsWith("dsql");
        assertThat(run(both, "--database=Pg").messages()).contains("(no-standby)");
    }

    @Test
    void anRdsInstanceOfTerraformHasNoBackupsByDefault() throws IOException {
        Path plan = Files.writeString(folder.resolve("plan.json"), """
                {"format_version": "1.2", "planned_values": {"root_module": {"resources": [
                  {"type": "aws_db_instance", "name": "a", "values": {"engine": "postgres", "instance_class": "db.t4g.medium"}},
                  {"type": "aws_db_instance", "name": "b", "values": {"replicate_source_db": "a"}}]}}}
                """);
        InfrastructureRun run = InfrastructureRun.of("terraform", plan, "--region=us-east-1");
        assertThat(run.settings())
                .contains("aurora.readers: 0", "backup.every: never", "backup.point-in-time-window: 1ms");
        assertThat(run.messages()).contains("aws_db_instance.b: read replicas", "automated backups are off");
    }

    private static String drill(String id, String parameters, String target) {
        return """
                Drill:
                  Type: AWS::FIS::ExperimentTemplate
                  Properties:
                    Targets: {T: {%s}}
                    Actions: {Act: {ActionId: 'aws:%s', Parameters: {%s}, Targets: {Any: T}}}
                """.formatted(target, id, parameters);
    }

    private InfrastructureRun aurora(String drill, String... options) throws IOException {
        String tags = "Tags: [{Key: a, Value: b}], AvailabilityZone: us-east-1";
        return run(
                CLUSTER + NETWORK + instance("One", "large", tags + "a") + instance("Two", "large", tags + "b") + drill,
                options);
    }

    private static String cut(String scope, String target) {
        return drill("network:disrupt-connectivity", "duration: PT1M, scope: " + scope, target);
    }

    @Test
    void subnetsAreCutOnlyIfTheFilesShowThatTheDatabaseIsInThem() throws IOException {
        String both = "ResourceArns: [!Ref A, !Ref B], SelectionMode: ";
        assertThat(aurora(cut("all", both + "COUNT(2)")).text()).contains("isolate: [us-east-1a, us-east-1b]");
        for (String open : new String[] {
            both + "COUNT(1)",
            both + "PERCENT(99)",
            "ResourceArns: [!Ref Web]",
            "ResourceArns: [!Ref A, subnet-1]",
            "Filters: [{Path: AvailabilityZone, Values: [us-east-1a]}, {Path: VpcId, Values: [vpc-1]}]"
        }) {
            assertThat(aurora(cut("all", open)).refusal()).as(open).contains("action.0.zone=");
        }
        assertThat(aurora(cut("all", both + "COUNT(1)"), "--value=Drill@us-east-1.action.0.zone=us-east-1b")
                        .text())
                .contains("isolate: [us-east-1b]");
        String vpc = cut("vpc", both + "ALL");
        assertThat(aurora(vpc).refusal()).contains("its scope is vpc", "applies=true|false");
        assertThat(aurora(vpc, APPLIES + "false").scenario().faults()).isEmpty();
        assertThat(aurora(vpc, APPLIES + "true").scenario().faults()).hasSize(1);
    }

    @Test
    void actionsOnThePathToTheDatabaseAreQuestions() throws IOException {
        for (String id : new String[] {
            "network:disrupt-vpc-endpoint",
            "ecs:task-network-blackhole-port",
            "eks:pod-network-latency",
            "ssm:send-command"
        }) {
            String drill = drill(id, "duration: PT1M", "ResourceArns: [!Ref Link]");
            assertThat(aurora(drill).refusal()).as(id).contains("action.0.applies=");
            assertThat(aurora(drill, APPLIES + "false").scenario().faults()).isEmpty();
        }
    }

    @Test
    void filtersAndSelectionModesNarrowEveryTarget() throws IOException {
        String reboot = drill(
                "rds:reboot-db-instances",
                "",
                "ResourceTags: {a: b}, Filters: [{Path: AvailabilityZone, Values: [us-east-1b]}]");
        assertThat(aurora(reboot).refusal()).contains("action.0.role=writer|reader");
        assertThat(aurora(reboot, "--value=Drill@us-east-1.action.0.role=reader")
                        .text())
                .containsOnlyOnce("reboot:")
                .contains("role: reader");
        assertThat(aurora(reboot.replace("1b", "1c")).scenario().faults()).isEmpty();
        String id = "rds:failover-db-cluster";
        assertThat(aurora(drill(id, "", "ResourceArns: [!Ref Db], SelectionMode: COUNT(1)"))
                        .scenario()
                        .faults())
                .hasSize(1);
        assertThat(aurora(drill(id, "", "ResourceArns: [!Ref Db, other], SelectionMode: COUNT(1)"))
                        .refusal())
                .contains("selects the database");
        assertThat(aurora(drill(id, "", "ResourceArns: [!Ref Db], Parameters: {writerAvailabilityZoneIdentifiers: a}"))
                        .refusal())
                .contains("selects the database");
        assertThat(run(RDS.formatted("MultiAZ: true")
                                + drill("rds:reboot-db-instances", "forceFailover: true", "ResourceArns: [!Ref Pg]"))
                        .text())
                .contains("failover: {to: us-east-1, decision-time: 0s}");
    }

    @Test
    void anActionWithoutADurationDoesNotDelayTheNext() throws IOException {
        String after = drill("rds:failover-db-cluster", "", "ResourceArns: [!Ref Db]")
                .replace("{Act: {", "{Stop: {ActionId: 'aws:ecs:stop-task'}, Act: {StartAfter: [Stop], ");
        assertThat(aurora(after).text()).contains("at: 25s", "Stop has no duration");
    }
}
