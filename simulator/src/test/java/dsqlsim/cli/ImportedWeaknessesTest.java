package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Infrastructure that would fail in a real outage must not import as if it were sound. */
class ImportedWeaknessesTest {
    private static final String APPLICATION_QUESTION = "Where does the application run";
    private static final String DSQL = resource("dsql_cluster.db", "'tags': {'a': 'b'}");
    private static final String PEERED = resource(
            "dsql_cluster.db",
            "'multi_region_properties': [{'witness_region': 'us-west-2', 'clusters': ['us-east-2']}]");
    private static final String BY_TAG = "'selection_tag': [{'key': 'a', 'value': 'b'}]";
    private static final String LARGE = "db.r6g.large";

    @TempDir
    Path folder;

    /** Returns a resource of a Terraform plan, with single quotes for double ones. */
    private static String resource(String address, String values) {
        return "{'type': 'aws_%s', 'values': {%s}}".formatted(address.replace(".", "', 'name': '"), values);
    }

    private InfrastructureRun terraform(String... resources) throws IOException {
        String plan = "{'format_version': '1.2', 'planned_values': {'root_module': {'resources': [%s]}}}"
                .formatted(String.join(",", resources));
        return InfrastructureRun.of(
                "terraform",
                Files.writeString(folder.resolve("plan.json"), plan.replace('\'', '"')),
                "--region=us-east-1");
    }

    private static String backups(String rule, String selection) {
        return resource(
                        "backup_plan.p",
                        "'id': 'p', 'rule': [{'target_vault_name': 'v', 'lifecycle': [{'delete_after': 7}]" + rule
                                + "}]")
                + "," + resource("backup_selection.s", "'plan_id': 'p', " + selection);
    }

    private static String aurora(String name, String region, String size, String version, String more) {
        String common = "'region': '%s', 'cluster_identifier': '%s', ".formatted(region, name);
        return Stream.of("a", "b")
                        .map(each -> resource(
                                "rds_cluster_instance." + name + each,
                                common + "'availability_zone': '" + region + each + "', 'instance_class': '" + size
                                        + "'"))
                        .collect(Collectors.joining(",", "", ","))
                + resource(
                        "rds_cluster." + name,
                        common + "'engine': 'aurora-postgresql', 'global_cluster_identifier': 'g', 'engine_version': '"
                                + version + "'" + more);
    }

    private static String primary(String size, String version, String more) {
        return aurora("db", "us-east-1", size, version, ", 'master_username': 'app'" + more);
    }

    private static String secondary(String size, String version, String more) {
        return aurora("dr", "us-west-2", size, version, more);
    }

    @Test
    void anOptOutStopsBackupsUnlessTheSelectionNamesTheType() throws IOException {
        String out = resource(
                "backup_region_settings.o", "'resource_type_opt_in_preference': {'DSQL': false, 'Aurora': false}");
        for (String selection : new String[] {BY_TAG, "'resources': ['*']", "'resources': ['arn:aws:dsql:*']"}) {
            InfrastructureRun run = terraform(DSQL, backups("", selection), out);
            assertThat(run.settings()).containsExactly("backup.every: never");
            assertThat(run.messages()).contains("(backup-opted-out)");
        }
        String byType = backups("", "'resources': ['arn:aws:dsql:*:*:cluster/*', 'arn:aws:rds:*:*:cluster:*']");
        assertThat(terraform(DSQL, byType, out).settings()).contains("backup.every: 32h");
        assertThat(terraform(primary(LARGE, "17.4", ""), byType, out).messages())
                .contains("(backup-opted-out)");
        assertThat(terraform(DSQL, backups("", BY_TAG), out.replace("false", "true"))
                        .settings())
                .contains("backup.every: 32h");
    }

    @ParameterizedTest
    @CsvSource({"8, 0, never", "1, 6, never", "7, 7, 32h", "0, 0, 32h"})
    void aVaultLockFailsJobsWithAnotherRetention(int least, int most, String every) throws IOException {
        String lock = resource(
                "backup_vault_lock_configuration.l",
                "'backup_vault_name': 'v', 'min_retention_days': %d, 'max_retention_days': %d".formatted(least, most));
        assertThat(terraform(DSQL, backups("", BY_TAG), lock).settings()).contains("backup.every: " + every);
    }

    private InfrastructureRun application(String check, String standbyTasks) throws IOException {
        String record =
                "'name': 'a', 'type': 'A', 'set_identifier': '%1$s', 'failover_routing_policy': [{'type': '%2$s'}],"
                        + " 'health_check_id': '%2$s', 'alias': [{'name': 'web.%1$s.elb.amazonaws.com'}]";
        return terraform(
                PEERED,
                resource("route53_record.p", record.formatted("us-east-1", "PRIMARY")),
                resource("route53_record.s", record.formatted("us-east-2", "SECONDARY")),
                resource("route53_health_check.p", "'id': 'PRIMARY', 'type': '" + check + "'"),
                resource("route53_health_check.s", "'id': 'SECONDARY', 'type': '" + check + "'"),
                resource("ecs_service.a", "'desired_count': 8, 'launch_type': 'FARGATE'"),
                resource("ecs_service.b", "'region': 'us-east-2'" + standbyTasks));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "HTTPS | 2 | {standby: us-east-2, switch: dns}",
                "TCP | 0 | {standby: us-east-2, capacity: 0%, switch: dns, probe: shallow}",
                "RECOVERY_CONTROL | 9 | {standby: us-east-2, switch: operator}"
            })
    void recordsOfLoadBalancersMoveTheUsersAndNotTheConnections(String check, int tasks, String expected)
            throws IOException {
        InfrastructureRun run = application(check, ", 'desired_count': " + tasks);
        assertThat(run.settings()).contains("application: " + expected).doesNotContain("route53.checkers: 0");
        assertThat(run.text()).doesNotContain("by: dns", APPLICATION_QUESTION, "launch_type");
    }

    @Test
    void anUnknownCapacityIsAFinding() throws IOException {
        assertThat(application("HTTPS", "").messages())
                .containsPattern("unverified-standby.*does not read the size.*aws_ecs_service.b.capacity=PERCENT");
    }

    @Test
    void aRepeatedImportKeepsTheUsersTimersAndFollowsTheFiles() throws IOException {
        Path first = Files.writeString(
                folder.resolve("first.yaml"),
                application("HTTPS", ", 'desired_count': 2")
                        .text()
                        .replace("switch: dns", "switch: dns, scale-up: 4m"));
        application("HTTPS", ", 'desired_count': 0");
        Object[] again = {"terraform", folder.resolve("plan.json"), "--region=us-east-1", "--into", first};
        assertThat(InfrastructureRun.of(again).settings())
                .contains("application: {standby: us-east-2, capacity: 0%, switch: dns, scale-up: 4m}");

        Files.writeString(first, terraform(PEERED).text());
        assertThat(InfrastructureRun.of(again).text()).containsOnlyOnce("# " + APPLICATION_QUESTION);
        terraform(PEERED, resource("lb.web", "'internal': false"));
        assertThat(InfrastructureRun.of(again).text())
                .contains("application: {standby: none}")
                .doesNotContain(APPLICATION_QUESTION);
    }

    @Test
    void anAcceleratorGivesTheSwitchButNoTimersOfRoute53() throws IOException {
        String group = "'endpoint_group_region': '%s', 'health_check_interval_seconds': 10, 'threshold_count': %d";
        InfrastructureRun run = terraform(
                PEERED,
                resource("globalaccelerator_endpoint_group.a", group.formatted("us-east-1", 2)),
                resource("globalaccelerator_endpoint_group.b", group.formatted("us-east-2", 4)));
        assertThat(run.settings())
                .contains("application: {standby: us-east-2, switch: accelerator, probe: shallow}")
                .doesNotContain("route53.interval", "route53.failure-threshold");
    }

    @Test
    void aVaultLockFailsCopies() throws IOException {
        InfrastructureRun run = terraform(
                DSQL,
                backups(
                        ", 'copy_action': [{'destination_vault_arn': 'arn:aws:backup:us-west-2:1:backup-vault:far'}]",
                        BY_TAG),
                resource("backup_vault.far", "'region': 'us-west-2', 'name': 'far'"),
                resource(
                        "backup_vault_lock_configuration.l",
                        "'region': 'us-west-2', 'backup_vault_name': 'far', 'min_retention_days': 30"));
        assertThat(run.settings())
                .containsExactly("backup.every: 32h", "backup.start-window: 8h", "backup.retention: 7d");
        assertThat(run.messages()).contains("(backup-rejected)");
    }

    @Test
    void aContinuousRuleReplacesTheRetentionOfTheCluster() throws IOException {
        assertThat(terraform(
                                primary(LARGE, "17.4", ", 'backup_retention_period': 35"),
                                backups(", 'enable_continuous_backup': true", "'resources': ['*']"))
                        .settings())
                .contains("backup.point-in-time-window: 7d");
    }

    @ParameterizedTest
    @CsvSource({
        "11.21, all",
        "13.9, all",
        "13.10, secondary-regions",
        "16.4, secondary-regions",
        "16.6, none",
        "17.4, none"
    })
    void oldVersionsRestartTheirReaders(String version, String restart) throws IOException {
        InfrastructureRun run = terraform(primary(LARGE, version, ""), secondary(LARGE, version, ""));
        assertThat(run.scenario().settings().text("aurora.reader-restart")).isEqualTo(restart);
        assertThat(run.messages()).doesNotContain("version-mismatch", "small-standby", "no-standby-proxy");
    }

    @Test
    void aSecondaryThatCannotReplaceThePrimaryIsAFinding() throws IOException {
        String target = resource("db_proxy_target.t", "'db_proxy_name': 'p', 'db_cluster_identifier': 'db'");
        assertThat(terraform(primary("db.r6g.4xlarge", "16.8", ""), secondary(LARGE, "16.6", ""), target)
                        .messages())
                .contains(
                        "(version-mismatch): aws_rds_cluster.dr",
                        "(no-standby-proxy): aws_rds_cluster.dr",
                        "(small-secondary)");
        String range = ", 'serverlessv2_scaling_configuration': [{'min_capacity': 2, 'max_capacity': %d}]";
        assertThat(terraform(
                                primary("db.serverless", "17.4", range.formatted(64)),
                                secondary("db.serverless", "17.4", range.formatted(8)))
                        .messages())
                .contains("2 of the writer's 16 processors");
        assertThat(terraform(
                                primary(LARGE, "17.4", ""),
                                secondary(LARGE, "17.4", ""),
                                aurora("eu", "eu-west-1", LARGE, "17.4", ", 'enable_global_write_forwarding': true"))
                        .messages())
                .contains("us-west-2 forwards no writes");
        assertThat(terraform(primary(LARGE, "17.4", "").replace("us-east-1b", "us-east-1a"))
                        .messages())
                .contains("approximated  aws_rds_cluster.db: see the finding one-zone");
    }

    @ParameterizedTest
    @CsvSource({"db.t4g.medium, 450", "db.r6g.large, 1802", "db.r6g.2xlarge, 5000"})
    void memoryLimitsTheConnections(String size, String limit) throws IOException {
        assertThat(terraform(primary(size, "17.4", "")).scenario().settings().text("engine.max-connections"))
                .isEqualTo(limit);
    }

    @ParameterizedTest
    @CsvSource({"postgresql, 0, 2000", "postgresql, 0.5, 2000", "postgresql, 1, 5000", "mysql, 0.5, 5000"})
    void aLowMinimumCapsTheConnectionsOfPostgres(String engine, String min, String limit) throws IOException {
        String range = ", 'serverlessv2_scaling_configuration': [{'min_capacity': " + min + ", 'max_capacity': 128}]";
        String cluster = primary("db.serverless", "17.4", range).replace("postgresql", engine);
        assertThat(terraform(cluster).scenario().settings().text("engine.max-connections"))
                .isEqualTo(limit);
    }

    /** The rows of AWS's tables. A size is an instance class, or the maximum of a serverless range. */
    @ParameterizedTest
    @CsvSource({
        "db.t3.small, 45",
        "db.t4g.medium, 90",
        "db.r6g.large, 1000",
        "db.r5.4xlarge, 4000",
        "db.r5.12xlarge, 6000",
        "db.r5.24xlarge, 7000",
        "1, 90",
        "4, 135",
        "8, 1000",
        "16, 2000",
        "64, 4000",
        "192, 6000",
        "256, 6000"
    })
    @Tag("slow")
    void auroraMysqlHasItsOwnConnectionLimits(String size, String limit) throws IOException {
        String range = ", 'serverlessv2_scaling_configuration': [{'min_capacity': 0.5, 'max_capacity': " + size + "}]";
        String cluster = size.startsWith("db.") ? primary(size, "8.0", "") : primary("db.serverless", "8.0", range);
        assertThat(terraform(cluster.replace("postgresql", "mysql"))
                        .scenario()
                        .settings()
                        .text("engine.max-connections"))
                .isEqualTo(limit);
    }

    private InfrastructureRun failover(String check, String... more) throws IOException {
        String record =
                "'name': 'a', 'type': 'A', 'set_identifier': '%s', 'failover_routing_policy': [{'type': '%s'}], %s";
        return terraform(Stream.concat(
                        Stream.of(more),
                        Stream.of(
                                PEERED,
                                resource(
                                        "route53_record.p",
                                        record.formatted(
                                                "us-east-1",
                                                "PRIMARY",
                                                "'ttl': 300, 'records': ['a.us-east-1.example.com'], 'health_check_id': 'h'")),
                                resource(
                                        "route53_record.s",
                                        record.formatted("us-east-2", "SECONDARY", "'alias': [{'name': 'b'}]")),
                                resource(
                                        "route53_health_check.probe",
                                        "'id': 'probe', 'type': 'HTTPS', 'request_interval': 10"),
                                resource("route53_health_check.control", "'id': 'control', 'type': 'RECOVERY_CONTROL'"),
                                resource("route53_health_check.h", "'id': 'h', " + check)))
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({
        "0, probe, false, checkers: 0",
        "1, probe, false, interval: 10s",
        "1, control, false, checkers: 0",
        "1, probe control, false, checkers: 0",
        "2, probe control, false, interval: 10s",
        "1, probe, true, checkers: 0"
    })
    void aCalculatedCheckFailsOnlyBelowItsThreshold(int threshold, String children, boolean inverted, String setting)
            throws IOException {
        String check =
                "'type': 'CALCULATED', 'child_health_threshold': %d, 'child_healthchecks': ['%s'], 'invert_healthcheck': %b"
                        .formatted(threshold, children.replace(" ", "', '"), inverted);
        assertThat(failover(check).settings()).contains("route53." + setting);
    }

    @Test
    void aProbeMustReachTheDatabaseOfItsRecord() throws IOException {
        InfrastructureRun crossed = failover("'type': 'HTTPS', 'fqdn': 'a.us-east-2.example.com'");
        assertThat(crossed.settings()).contains("route53.checkers: 0", "routing.dns-ttl: 300s");
        assertThat(crossed.messages()).contains("(blind-health-check)");
        assertThat(failover("'type': 'TCP', 'fqdn': 'a.us-east-1.example.com', 'regions': ['us-east-1']")
                        .messages())
                .contains("stays healthy while only the database is down; set, but not simulated: regions");
    }

    @Test
    void aCheckIsAsSlowAsItsAlarm() throws IOException {
        String check = "'type': 'CLOUDWATCH_METRIC', 'cloudwatch_alarm_name': 'errors'";
        String alarm = resource(
                "cloudwatch_metric_alarm.a",
                "'alarm_name': 'errors', 'namespace': 'AWS/ApplicationELB', 'period': 300, 'evaluation_periods': 12");
        assertThat(failover(check, alarm).settings())
                .contains("route53.interval: 300s", "route53.failure-threshold: 12");
        assertThat(failover(check).refusal()).contains("cloudwatch_alarm_name=none");
    }

    @Test
    void theRangeHasTheLowestMinimumAndLateTiersScaleAlone() throws IOException {
        String range = ", 'serverlessv2_scaling_configuration': [{'min_capacity': %s, 'max_capacity': 64}]";
        String first = primary("db.serverless", "17.4", range.formatted(8));
        assertThat(terraform(first, secondary("db.serverless", "17.4", range.formatted(0.5)))
                        .settings())
                .contains("aurora.acu-range: 0.5..64", "cost.acu-least-global: 8")
                .doesNotContain("aurora.reader-tiers: independent");
        assertThat(terraform(first.replace("'instance_class'", "'promotion_tier': 2, 'instance_class'"))
                        .settings())
                .contains("aurora.acu-range: 8..64", "aurora.reader-tiers: independent");
        String reader = "'region': 'us-east-1', 'cluster_identifier': 'db', 'instance_class': ";
        assertThat(terraform(
                                first,
                                resource("rds_cluster_instance.c", reader + "'db.serverless'"),
                                resource("rds_cluster_instance.d", reader + "'db.r6g.8xlarge'"))
                        .text())
                .contains("aurora.reader-tiers: equal", "db.r6g.8xlarge is billed as a serverless instance");
        assertThat(terraform(primary("db.serverless", "17.4", range.formatted(65)))
                        .refusal())
                .contains("min_capacity");
    }

    @Test
    void anUnknownClassHasThePriceOfTheNearestFamily() throws IOException {
        assertThat(terraform(primary("db.m6g.4xlarge", "17.4", "")).text())
                .contains("instance-price: assumed 1.216")
                .doesNotContain("no price");
        assertThat(terraform(primary("db.m8gd.large", "17.4", "")).text())
                .contains("instance-price: assumed 0.168", "no price", "family m7g");
        assertThat(terraform(primary("db.r7i.large", "17.4", "")).text())
                .contains("instance-price: assumed 0.29", "family r5");
    }

    @Test
    void onlyMySqlHasTheLockTimersOfInnoDb() throws IOException {
        String cluster = primary(LARGE, "17.4", "");
        assertThat(terraform(cluster).text()).doesNotContain("lock-timeout");
        assertThat(terraform(cluster.replace("postgresql", "mysql")).text())
                .contains("engine.deadlock-timeout: assumed 0ms", "engine.lock-timeout: assumed 50s");
    }
}
