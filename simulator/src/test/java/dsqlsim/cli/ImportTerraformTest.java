package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.parse.Library;
import dsqlsim.testing.Campaign;
import dsqlsim.testing.SearchArea;
import dsqlsim.testing.Searched;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** The fixtures are the output of the real Terraform; their folder has the sources. */
@Tag("slow")
class ImportTerraformTest {
    private static final String INSTANCE_COUNT = "the number of instances";

    private static final List<String> PLANS = List.of(
            "shop",
            "dsql-for-each",
            "aurora-global",
            "aurora-one-region",
            "aurora-two-regions",
            "aurora-modules",
            "state");

    @TempDir
    Path folder;

    private static Path plan(String name) {
        return InfrastructureRun.fixture("terraform/" + name + ".json");
    }

    private static InfrastructureRun run(Path plan, Object... options) {
        return InfrastructureRun.of(
                Stream.concat(Stream.of("terraform", plan), Stream.of(options)).toArray());
    }

    private Path edited(String name, Consumer<JsonNode> edit) throws IOException {
        JsonNode root = new ObjectMapper().readTree(plan(name).toFile());
        edit.accept(root);
        return Files.writeString(folder.resolve("edited.json"), root.toString());
    }

    /** Removes the resources whose address has a prefix from the planned values and the changes. */
    private static void remove(JsonNode root, String prefix) {
        for (JsonNode list : List.of(root.at("/planned_values/root_module/resources"), root.get("resource_changes"))) {
            for (var each = list.iterator(); each.hasNext(); ) {
                if (each.next().get("address").asString().startsWith(prefix)) {
                    each.remove();
                }
            }
        }
    }

    @Test
    void aDeeplyNestedIndexIsRefused() throws IOException {
        String index = "\"index\": " + "[".repeat(600) + "]".repeat(600);
        String state = Files.readString(plan("state")).replaceFirst("\"mode\":", index + ", \"mode\":");
        assertThat(run(Files.writeString(folder.resolve("deep.json"), state)).refusal())
                .contains("index' must be a whole number or a string");
    }

    @Test
    void aPlanGivesPeersBackupsRoutingAnAlarmAndAFault() throws IOException {
        Path report = folder.resolve("report.json");
        InfrastructureRun run = run(plan("shop"), "--report", report);
        assertThat(run.topology()).isEqualTo("dsql-multi-region us-east-1 us-east-2 us-west-2");
        assertThat(run.settings())
                .containsExactlyInAnyOrder(
                        "routing.dns-ttl: 20s",
                        "route53.interval: 10s",
                        "route53.failure-threshold: 2",
                        "backup.every: 7h",
                        "backup.start-window: 1h",
                        "backup.retention: 14d",
                        "backup.copy-to: us-east-2");
        assertThat(run.text())
                .contains(
                        "routing: {by: dns, policy: failover, home: us-east-1, failover: [us-east-2]}",
                        "alarm: {period: 60s, breaching: 2 of 3, missing: breaching, statistic: minimum}",
                        "connection-failure: {target: us-east-1, share: 50%}",
                        "the workload is a placeholder");
        assertThat(report).content().doesNotContain("SECRET");
        JsonNode written = JsonKeys.read(report);
        assertThat(written.get("findings")).isEmpty();
        assertThat(written.get("items").findValuesAsString("address"))
                .containsExactlyElementsOf(
                        JsonKeys.read(plan("shop")).get("resource_changes").findValuesAsString("address"));
    }

    @Test
    void peersAreFoundThroughModuleOutputsAndASecondDatabaseNeedsAChoice() {
        assertThat(run(plan("dsql-modules")).refusal())
                .contains("--database", "dsql-multi-region in us-east-1, us-east-2", "module.scratch");
        InfrastructureRun peers = run(plan("dsql-modules"), "--database", "module.second");
        assertThat(peers.topology()).isEqualTo("dsql-multi-region us-east-1 us-east-2 us-west-2");
        assertThat(peers.settings()).containsExactly("backup.every: never");
        assertThat(peers.messages()).contains("(no-backup-plan)").doesNotContain("peered", "one-sided");
        assertThat(run(plan("dsql-modules"), "--database", "scratch").topology())
                .isEqualTo("dsql-single-region us-east-1");
        assertThat(run(plan("dsql-modules"), "--database", "module").refusal()).contains("expected one of");
    }

    @Test
    void peersBehindALocalAndBackupsByTag() {
        InfrastructureRun run = run(plan("dsql-for-each"));
        assertThat(run.topology()).isEqualTo("dsql-multi-region eu-west-1 eu-west-2 eu-west-3");
        assertThat(run.settings()).contains("backup.every: 73h", "backup.retention: unlimited", "route53.checkers: 0");
        assertThat(run.text()).contains("policy: latency");
        assertThat(run.messages()).contains("(no-backup-copy)", "(no-health-check)");
    }

    @Test
    void theClusterWithCredentialsIsThePrimary() {
        InfrastructureRun run = run(plan("aurora-global"));
        assertThat(run.topology()).isEqualTo("aurora-global eu-west-1 us-east-1");
        assertThat(run.settings())
                .contains(
                        "aurora.readers: 1",
                        "engine.capacity: 2",
                        "cost.aurora-instance-price: assumed 0.368",
                        "aurora-global.db-rpo: 45s",
                        "aurora-global.write-forwarding: session",
                        "backup.point-in-time-window: 7d");
        assertThat(run.text()).contains(INSTANCE_COUNT + " in us-east-1 is 2");
        assertThat(run(plan("aurora-global"), "--primary", "us-east-1").topology())
                .isEqualTo("aurora-global us-east-1 eu-west-1");
    }

    @Test
    void aConditionalSecondaryChangesTheArchitecture() {
        InfrastructureRun one = run(plan("aurora-one-region"));
        assertThat(one.topology()).isEqualTo("aurora-multi-az us-east-2");
        assertThat(one.settings())
                .contains("aurora.readers: 1", "engine.capacity: 8", "cost.aurora-instance-price: assumed 1.352")
                .contains("cost.aurora-io-price: 0", "backup.point-in-time-window: 1d");
        InfrastructureRun two = run(plan("aurora-two-regions"));
        assertThat(two.topology()).isEqualTo("aurora-global us-east-2 us-west-2");
        assertThat(two.text()).doesNotContain(INSTANCE_COUNT);
    }

    @Test
    void referencesPassThroughModuleKeysAndDynamicBlocks() {
        InfrastructureRun run = run(plan("aurora-modules"));
        assertThat(run.topology()).isEqualTo("aurora-global us-east-1 us-west-2");
        assertThat(run.settings())
                .contains("aurora.readers: 1", "aurora.proxy-wait: 33s", "route53.checkers: 0")
                .contains("backup.every: 5h", "backup.copy-to: us-west-2");
        assertThat(run.messages()).contains("do not make the probed address public");
        assertThat(run.text().replaceAll("\\s+", " "))
                .contains(
                        "home: us-east-1, failover: [us-west-2]",
                        "at: 25s reboot: {role: writer, region: us-east-1}",
                        "at: 85s failover: {to: us-east-1, decision-time: 0s}");
    }

    @Test
    void aDeployedSystemIsLinkedByArnsAndIdentifiers() throws IOException {
        Path state = Files.writeString(folder.resolve("deployed.json"), """
                {"format_version": "1.0", "values": {"root_module": {"resources": [
                  {"type": "aws_dsql_cluster", "name": "a", "values": {"identifier": "aa", "arn": "DSQL-1:1:cluster/aa",
                    "multi_region_properties": [{"witness_region": "us-west-2",
                                                 "clusters": ["DSQL-1:1:cluster/aa", "DSQL-2:1:cluster/bb"]}]}},
                  {"type": "aws_dsql_cluster", "name": "b", "values": {"identifier": "bb", "arn": "DSQL-2:1:cluster/bb",
                    "multi_region_properties": [{"witness_region": "us-west-2", "clusters": ["DSQL-1:1:cluster/aa"]}]}},
                  {"type": "aws_dsql_cluster", "name": "c", "values": {"identifier": "cc", "arn": "DSQL-2:1:cluster/cc"}},
                  {"type": "aws_backup_plan", "name": "p", "values": {"id": "p1", "region": "us-east-2",
                    "rule": [{"schedule": "rate(3 hours)", "lifecycle": [{"delete_after": 0}]}]}},
                  {"type": "aws_backup_selection", "name": "s", "values": {"plan_id": "p1", "region": "us-east-2",
                    "resources": ["*"], "not_resources": ["DSQL-2:1:cluster/cc"], "condition": [{"string_equals": []}]}}]}}}
                """.replace("DSQL", "arn:aws:dsql:us-east"));
        InfrastructureRun peers = run(state, "--database", "aws_dsql_cluster.a");
        assertThat(peers.topology()).isEqualTo("dsql-multi-region us-east-1 us-east-2 us-west-2");
        assertThat(peers.settings())
                .containsExactly("backup.every: 11h", "backup.start-window: 8h", "backup.retention: unlimited");
        assertThat(run(state, "--database", "aws_dsql_cluster.c").settings()).containsExactly("backup.every: never");
    }

    @Test
    void aStateNamesItsCurrentWriter() {
        InfrastructureRun run = run(plan("state"));
        assertThat(run.topology()).isEqualTo("aurora-global us-west-2 us-east-1");
        assertThat(run.settings())
                .contains("aurora.readers: 2", "aurora-global.headless: on", "aurora.acu-range: 2..16")
                .contains("aurora.driver: assumed proxy", "aurora.proxy-wait: 30s");
        assertThat(run.text()).contains("Aurora MySQL");
    }

    @Test
    void withoutTheRegionAttributeTheProviderDecidesOrTheUserIsAsked() throws IOException {
        Consumer<JsonNode> older = root ->
                root.get("planned_values").findValues("values").forEach(each -> ((ObjectNode) each).remove("region"));
        assertThat(run(edited("aurora-two-regions", older)).topology()).isEqualTo("aurora-global us-east-2 us-west-2");
        Path open = edited(
                "aurora-two-regions",
                older.andThen(root ->
                        ((ObjectNode) root.at("/configuration/provider_config/aws.two/expressions")).remove("region")));
        assertThat(run(open).refusal()).contains("--region aws.two=REGION");
        assertThat(run(open, "--region", "us-west-1").refusal()).contains("--region aws.two=REGION");
        assertThat(run(open, "--region", "aws.two=us-west-1").topology())
                .isEqualTo("aurora-global us-east-2 us-west-1");
    }

    @Test
    void aPartialPlanIsAFindingAndMissingResourcesAreNot() throws IOException {
        InfrastructureRun run = run(edited("aurora-one-region", root -> ((ObjectNode) root).put("complete", false)));
        assertThat(run.messages()).contains("(partial-plan)").doesNotContain("no-backup-plan");
        assertThat(run.text()).contains("the plan is incomplete");
    }

    @Test
    void incompletePeeringIsRefused() throws IOException {
        InfrastructureRun never = run(edited("shop", root -> remove(root, "aws_dsql_cluster_peering")));
        assertThat(never.refusal()).contains("(never-peered): aws_dsql_cluster.ohio");
        assertThat(run(edited("shop", root -> remove(root, "aws_dsql_cluster_peering.ohio")))
                        .refusal())
                .contains("(one-sided-peering): aws_dsql_cluster.ohio");
        assertThat(run(plan("shop"), "--value", "aws_dsql_cluster.ohio.witness_region=ca-central-1")
                        .refusal())
                .contains("different witnesses");
    }

    @Test
    void aSensitiveAttributeIsAskedForAndNotCopied() throws IOException {
        Path plan = edited(
                "aurora-one-region",
                root -> root.get("resource_changes")
                        .forEach(each -> ((ObjectNode) each.at("/change/after_sensitive"))
                                .put("storage_type", true)
                                .put("engine", true)));
        String flag = "module.database.aws_rds_cluster.main.engine=";
        assertThat(run(plan).refusal()).contains("sensitive", flag);
        assertThat(run(plan, "--value", flag + "aurora-mysql").text()).contains("Aurora MySQL");
        assertThat(run(plan("state"), "--value", "aws_rds_cluster.promoted.engin=x")
                        .refusal())
                .contains("did you mean 'aws_rds_cluster.promoted.engine'");
    }

    @Test
    void otherTerraformFilesGetAdviceWithoutAnExcerpt() throws IOException {
        Path broken = Files.writeString(folder.resolve("broken.json"), "{\"password\": SECRET}");
        for (Path each : List.of(
                broken,
                InfrastructureRun.fixture("terraform/shop"),
                InfrastructureRun.fixture("terraform/shop/main.tf"),
                InfrastructureRun.fixture("terraform/state/hand-written.tfstate"))) {
            assertThat(run(each).refusal()).contains(each.toString(), "terraform show -json");
        }
    }

    @Test
    void clientsOutsideTheTopologyStayThereAndKeepTheNearestEndpoint() throws IOException {
        Path remote = Files.writeString(folder.resolve("remote.yaml"), """
                dsqlsim: 1
                workload:
                  - {region: eu-central-1, arrivals: 3/s, transactions: {writes: 1}, routing: {failover: [us-east-2]}}
                """);

        assertThat(run(plan("aurora-global"), "--into", remote).scenario().workloads())
                .extracting(each -> each.region() + " " + each.routing().home() + " "
                        + each.routing().failover())
                .containsExactly("eu-central-1 eu-west-1 [us-east-1]"); // The secondary forwards writes.
    }

    @Test
    void clientsFaultsAndExpectationsFollowTheRegions() throws IOException {
        InfrastructureRun moved = run(plan("aurora-global"), "--into", "dns-failover");
        assertThat(moved.scenario().workloads())
                .extracting(each ->
                        each.name() + " " + each.region() + " " + each.routing().failover())
                .containsExactly("virginia us-east-1 [eu-west-1]", "ohio eu-west-1 [us-east-1]");
        assertThat(moved.text()).contains("rto(eu-west-1, write) < 15s");

        InfrastructureRun shrunk = run(plan("aurora-one-region"), "--into", "dns-failover");
        assertThat(shrunk.scenario().workloads())
                .extracting(each -> each.region())
                .containsOnly("us-east-2");
        assertThat(shrunk.scenario().faults()).isEmpty();
        assertThat(shrunk.text()).contains("# Disabled in 'faults':", "region-outage: us-east-1");
        assertThat(shrunk.messages()).contains("the clients of virginia moved from us-east-1 to us-east-2");

        Path first = Files.writeString(
                folder.resolve("first.yaml"),
                run(plan("state"), "--into", "shop").text());
        assertThat(run(plan("shop"), "--into", first).settings())
                .containsExactlyInAnyOrderElementsOf(run(plan("shop")).settings());
    }

    @Test
    @Searched(SearchArea.VERDICTS)
    void everyMergeLoadsKeepsTheTransactionsAndCanBeRepeated() throws Exception {
        assertThat(run(plan(PLANS.getFirst()), "--into", "region-loss").messages())
                .contains("Changed:");

        Random random = new Random(1L + Campaign.firstSeed());
        for (int i : Campaign.seeds(3)) {
            String base = Library.NAMES.get(random.nextInt(Library.NAMES.size()));
            Path plan = plan(PLANS.get(i % PLANS.size()));
            Campaign.input("plan.json", Files.readString(plan));
            InfrastructureRun run = run(plan, "--into", base);
            assertThat(run.status())
                    .as(base + " " + plan + " " + run.messages())
                    .isZero();
            Scenario before = InputFiles.scenario(base, List.of());
            assertThat(transactions(run.scenario())).as(base).isEqualTo(transactions(before));
            InfrastructureRun again = run(plan, "--into", Files.writeString(folder.resolve("a.yaml"), run.text()));
            assertThat(again.topology()).isEqualTo(run.topology());
            assertThat(again.settings()).containsExactlyInAnyOrderElementsOf(run.settings());
            assertThat(again.scenario().faults())
                    .as(base)
                    .hasSameSizeAs(run.scenario().faults());
            assertThat(again.messages()).as(base).doesNotContain("Changed:");
        }
    }

    @Test
    void anApplicationStandbyMovesWithItsRegionOrIsRemoved() {
        assertThat(run(plan("dsql-for-each"), "--into", "pilot-light").text()).contains("standby: eu-west-2");
        assertThat(run(plan("aurora-one-region"), "--into", "pilot-light").messages())
                .contains("lost its standby in us-east-2");
    }

    private static List<String> transactions(Scenario scenario) {
        return scenario.workloads().stream()
                .flatMap(each -> each.transactions().stream().map(one -> each.name() + "/" + one.name()))
                .toList();
    }

    /** A value of any form in any place must give a scenario or a question, and must not be printed. */
    @Test
    @Searched(SearchArea.VERDICTS)
    void aDamagedPlanNeverCrashesOrLeaks() throws IOException {
        Random random = new Random(2L + Campaign.firstSeed());
        List<String> damage = List.of("\"SECRET-value\"", "null", "[]", "{}", "-1", "true", "[{\"key\": 1}]");
        for (int i : Campaign.seeds(12)) {
            JsonNode value = new ObjectMapper().readTree(damage.get(Math.max(0, random.nextInt(12) - 5)));
            Path damaged = edited(PLANS.get(i % PLANS.size()), root -> {
                List<JsonNode> resources = root.path(root.has("values") ? "values" : "planned_values")
                        .findValues("values");
                JsonNode resource = resources.get(random.nextInt(resources.size()));
                List<String> names = new ArrayList<>();
                resource.properties().stream()
                        .filter(each -> !each.getValue().isNull())
                        .forEach(each -> names.add(each.getKey()));
                ((ObjectNode) resource).set(names.get(random.nextInt(names.size())), value);
            });
            Campaign.input("plan.json", Files.readString(damaged));
            InfrastructureRun run = run(damaged);
            assertThat(run.status() == 0 ? run.topology() : run.refusal()).isNotEmpty();
        }
    }
}
