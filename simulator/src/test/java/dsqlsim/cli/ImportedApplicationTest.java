package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.scenario.OpenFinding;
import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The import reads the endpoint that an application uses, and takes no capacity or timer from another region. */
@Tag("slow")
class ImportedApplicationTest {
    private static final String GLOBAL = "shop.global-g1.global.rds.amazonaws.com";
    private static final String FIRST = "shop-eu-west-1.cluster-c1.eu-west-1.rds.amazonaws.com";
    private static final String OTHER = "reports.cluster-c1.eu-west-1.rds.amazonaws.com";
    private static final String OWN = "!GetAtt Cluster.Endpoint.Address";
    private static final String TEMPLATE = """
            Conditions: {Home: !Equals [!Ref AWS::Region, eu-west-1]}
            Parameters: {Hidden: {Type: String}}
            Resources:
              Cluster:
                Type: AWS::RDS::DBCluster
                Properties: {DBClusterIdentifier: !Sub "shop-${AWS::Region}", GlobalClusterIdentifier: shop,
                  Engine: aurora-postgresql, MasterUsername: !If [Home, app, !Ref AWS::NoValue]}
              Instance:
                Type: AWS::RDS::DBInstance
                Properties: {DBClusterIdentifier: !Ref Cluster, DBInstanceClass: db.r6g.large, PubliclyAccessible: true}
              Task:
                Type: AWS::ECS::TaskDefinition
                Properties:
                  ContainerDefinitions:
                    - Environment:
                        - {Name: PORT, Value: !GetAtt Cluster.Endpoint.Port}
                        - Name: HOST
                          Value: <host>
              Migration:
                Type: AWS::ECS::TaskDefinition
                Properties: {ContainerDefinitions: [{Command: [!GetAtt Instance.Endpoint.Address]}]}
              Service: {Type: AWS::ECS::Service, Properties: {TaskDefinition: !Ref Task, DesiredCount: 2}}
              Balancer: {Type: AWS::ElasticLoadBalancingV2::LoadBalancer}
              Targets: {Type: AWS::ElasticLoadBalancingV2::TargetGroup, Properties: {HealthCheckIntervalSeconds: 10}}
              Record:
                Type: AWS::Route53::RecordSet
                Properties: {Name: shop, SetIdentifier: !Ref AWS::Region, Failover: !If [Home, PRIMARY, SECONDARY],
                  AliasTarget: {DNSName: !GetAtt Balancer.DNSName, EvaluateTargetHealth: true}}
            """;
    private static final String FORWARDS = "--value=Cluster@eu-west-2.enable_global_write_forwarding=true";

    @TempDir
    Path folder;

    private InfrastructureRun template(String text, String... options) throws IOException {
        List<String> arguments = new ArrayList<>(List.of(
                "cloudformation", Files.writeString(folder.resolve("stack.yaml"), text) + "@eu-west-1,eu-west-2"));
        Stream.of(options).filter(each -> !each.isEmpty()).forEach(arguments::add);
        if (text.contains("  Record:")) {
            arguments.add("--value=Record@eu-west-1.probe=deep");
        }
        return InfrastructureRun.of(arguments.toArray());
    }

    private static String naming(String host) {
        return TEMPLATE.replace("<host>", host);
    }

    private static List<String> open(InfrastructureRun run) {
        return run.scenario().imported().open().stream()
                .map(OpenFinding::finding)
                .distinct()
                .toList();
    }

    /** Returns the verdict of one fault. */
    private String verdict(InfrastructureRun imported, String fault) throws IOException {
        Path file = Files.writeString(folder.resolve("system.yaml"), imported.text());
        List<String> arguments = new ArrayList<>(List.of(
                "run",
                file.toString(),
                "--set=" + OneSeed.OVERRIDE,
                "--set=duration=260s",
                "--set=application.keep-alive=60s",
                "--set=workload.0.arrivals=1/s",
                "--set=objectives={rto: 4m}"));
        arguments.addAll(
                fault.equals("lost")
                        ? List.of(
                                "--set=faults=[{at: 15s, region-outage: eu-west-1}]",
                                "--set=operations=[{at: 30s, failover: {to: eu-west-2}}]")
                        : List.of("--set=faults=[{at: 15s, crash: {role: application, region: eu-west-1}}]"));
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        int status = Main.commandLine(writer, writer).execute(arguments.toArray(String[]::new));
        assertThat(status).as(output.toString()).isIn(0, 1);
        return status == 0 ? "PASS" : output.toString().contains("UNKNOWN") ? "UNKNOWN" : "FAIL";
    }

    @ParameterizedTest
    @CsvSource({OWN + ", FAIL, PASS", FIRST + ", PASS, FAIL"})
    void aRegionalEndpointDecidesARecovery(String host, String stopped, String lost) throws IOException {
        theEndpointAndTheStandbyDecideARecovery(host, "", stopped, lost);
    }

    @ParameterizedTest
    @CsvSource({
        GLOBAL + ", '', PASS, PASS",
        OWN + ", " + FORWARDS + ", FAIL, PASS",
        GLOBAL + ", --value=Service@eu-west-2.size=1, UNKNOWN, UNKNOWN",
        GLOBAL + ", --value=Service@eu-west-2.size=0, FAIL, FAIL"
    })
    @Tag("long")
    void theEndpointAndTheStandbyDecideARecovery(String host, String option, String stopped, String lost)
            throws IOException {
        InfrastructureRun run = template(naming(host), option);
        assertThat(List.of(verdict(run, "stopped"), verdict(run, "lost"))).containsExactly(stopped, lost);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "!GetAtt Cluster.DBClusterArn | assumed regional | ",
                "!Sub 'arn:aws:rds:${AWS::Region}:${AWS::AccountId}:cluster:${Cluster}' | assumed regional | ",
                "!Sub 'postgres://${Hidden}@${Cluster.Endpoint.Address}/shop' | regional | ",
                "!Sub 'postgres://${Hidden}:{{resolve:ssm:key}}@" + GLOBAL + "?ssl=1' | global | ",
                "!If [Home, " + OWN + ", !Ref Hidden] | assumed regional | unverified-endpoint",
                "!If [Home, " + OWN + ", !GetAtt Cluster.ReadEndpoint.Address] | regional | unverified-standby",
                "!If [Home, " + GLOBAL + ", " + OWN + "] | | unverified-standby",
                "!If [Home, " + GLOBAL + ", " + FIRST + "] | | fixed-endpoint",
                OTHER + " | | fixed-endpoint",
                GLOBAL + "," + OTHER + " | global | ",
                "!Ref Cluster | | unverified-endpoint",
                "!Ref Hidden | | unverified-endpoint"
            })
    void eachFormOfAnEndpointIsSimulatedOrOpen(String host, String setting, String finding) throws IOException {
        InfrastructureRun run = template(naming(host));
        assertThat(run.settings().stream().filter(each -> each.startsWith("aurora-global.endpoint")))
                .containsExactlyElementsOf(Stream.ofNullable(setting)
                        .map(each -> "aurora-global.endpoint: " + each)
                        .toList());
        assertThat(open(run))
                .containsExactlyElementsOf(Stream.ofNullable(finding).toList());
    }

    private static String attached(String host, String condition) {
        return naming(host) + """
                  Secret: {Type: AWS::SecretsManager::Secret, <if>Properties: {Name: login}}
                  Link: {Type: AWS::SecretsManager::SecretTargetAttachment,
                    <if>Properties: {SecretId: !Ref Secret, TargetId: !Ref Cluster, TargetType: AWS::RDS::DBCluster}}
                """.replace("<if>", condition);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "!Ref Secret | regional",
                "!Ref Link | regional",
                "login | regional",
                "!Join ['', [!Ref Link, ':host::']] | regional",
                "!Sub '{{resolve:secretsmanager:${Secret}:SecretString:host}}' | regional",
                "!Sub '{{resolve:secretsmanager:${Link}::password}}@{{resolve:secretsmanager:${Link}::host}}' | regional",
                "!Sub '${Secret}:password::' | ",
                "!Join ['', [!Ref Link, ':password::']] | ",
                "!Sub '{{resolve:secretsmanager:${Secret}:SecretString:password}}' | ",
                "!Sub '${Secret} " + GLOBAL + "' | global",
                "!Ref Hidden | "
            })
    void anAttachedSecretNamesItsCluster(String host, String endpoint) throws IOException {
        InfrastructureRun run = template(attached(host, ""));
        assertThat(run.settings().stream().filter(each -> each.startsWith("aurora-global.endpoint")))
                .containsExactlyElementsOf(Stream.ofNullable(endpoint)
                        .map(each -> "aurora-global.endpoint: " + each)
                        .toList());
        assertThat(open(run)).isEqualTo(endpoint == null ? List.of("unverified-endpoint") : List.of());
    }

    @Test
    void anAttachedSecretDecidesARecovery() throws IOException {
        assertThat(verdict(template(attached("!Ref Secret", "")), "stopped")).isEqualTo("FAIL");
        assertThat(open(template(attached("login", "Condition: Home, ")))).containsExactly("fixed-endpoint");
    }

    @Test
    void aHiddenEndpointIsAFindingThatAnOptionAnswers() throws IOException {
        String hidden = naming("!Ref Hidden");
        assertThat(template(hidden).scenario().imported().open())
                .anyMatch(each -> each.message().contains("Task@eu-west-2.endpoint=global|REGION"));
        assertThat(template(hidden, "--value=Task@eu-west-2.endpoint=eu-west-1").text())
                .contains("routing: {home: eu-west-1}");
        assertThat(template(hidden, "--value=Task@eu-west-2.endpoint=mars").refusal())
                .contains("one of global, eu-west-1, eu-west-2");
    }

    @Test
    void aLaterImportRemovesTheHomeOfAnEarlierOne() throws IOException {
        Path first = Files.writeString(
                folder.resolve("first.yaml"), template(naming(FIRST)).text());
        assertThat(template(naming(FIRST), "--into=" + first).text()).isEqualTo(Files.readString(first));
        assertThat(template(naming(OWN), "--into=" + first).text()).doesNotContain("routing:");
    }

    @Test
    void aRecordThatARecoveryCanRewriteIsOpen() throws IOException {
        String record =
                "  Alias: {Type: AWS::Route53::RecordSet, Condition: Home, Properties: {Name: db.shop., ResourceRecords: ["
                        + OWN + "]}}";
        assertThat(open(template(naming("db.shop") + record))).containsExactly("fixed-endpoint");
    }

    @Test
    void onlyAFunctionThatServesUsersCountsBesideAService() throws IOException {
        String text = naming(GLOBAL) + """
                  Function: {Type: AWS::Serverless::Function, Properties: {Events: {Call: {Type: <event>}}}}
                Globals: {Function: {Environment: {Variables: {HOST: <host>}}}}
                """.replace("<host>", FIRST);
        assertThat(open(template(text.replace("<event>", "Api")))).containsExactly("fixed-endpoint");
        assertThat(open(template(text.replace("<event>", "Schedule")))).isEmpty();
    }

    @Test
    void aFunctionThatCanBeAToolFailsNoRun() throws IOException {
        String text = TEMPLATE.substring(0, TEMPLATE.indexOf("  Task:"))
                + "  Setup: {Type: AWS::Lambda::Function, Condition: Home, Properties: {Environment: {Variables: {HOST: "
                + OWN + "}}}}";
        InfrastructureRun run = template(text);
        assertThat(run.text()).doesNotContain("aurora-global.endpoint:");
        assertThat(open(run)).containsExactly("fixed-endpoint");
    }

    @Test
    void anInstanceEndpointIsOpenIfAnotherInstanceCanTakeOver() throws IOException {
        String reader =
                "  Reader: {Type: AWS::RDS::DBInstance, Properties: {DBClusterIdentifier: !Ref Cluster, DBInstanceClass: db.r6g.large}}";
        assertThat(open(template(naming("!GetAtt Instance.Endpoint.Address") + reader)))
                .containsExactly("instance-endpoint");
    }

    @Test
    void aProxyThatTheTasksBypassIsNotSimulated() throws IOException {
        String proxy = """
                  Proxy: {Type: AWS::RDS::DBProxy}
                  Group: {Type: AWS::RDS::DBProxyTargetGroup, Properties: {DBProxyName: !Ref Proxy, DBClusterIdentifiers: [!Ref Cluster]}}
                """;
        assertThat(template(naming(OWN) + proxy).text()).doesNotContain("aurora.driver");
        assertThat(template(naming("!GetAtt Proxy.Endpoint") + proxy).settings())
                .contains("aurora.driver: assumed proxy", "aurora-global.endpoint: regional");
    }

    @Test
    void aStatedCapacityAnswersTheFindingOfASmallStandby() throws IOException {
        InfrastructureRun run =
                template(naming(GLOBAL), "--value=Service@eu-west-2.size=1", "--value=Service@eu-west-2.capacity=80%");
        assertThat(run.text()).contains("capacity: 80%");
        assertThat(open(run)).isEmpty();
    }

    @Test
    void theTargetGroupOfAnotherRegionDoesNotSlowTheZonesAtHome() throws IOException {
        String slow = "--value=Targets@eu-west-2.interval=120";
        InfrastructureRun run = template(naming(GLOBAL), slow);
        assertThat(run.settings()).isEqualTo(template(naming(GLOBAL)).settings());
        assertThat(open(run)).isEmpty();

        Path both = Files.writeString(folder.resolve("both.yaml"), """
                dsqlsim: 1
                duration: 10s
                topology: {architecture: aurora-global, regions: [eu-west-1, eu-west-2]}
                workload:
                  - {name: a, arrivals: 1/s, transactions: {writes: 1}}
                  - {name: b, region: eu-west-2, arrivals: 1/s, transactions: {writes: 1}}
                """);
        InfrastructureRun active = template(naming(GLOBAL), slow, "--into=" + both);
        assertThat(active.settings()).contains("application.health-check: uniform(15s, 25s)");
        assertThat(open(active)).containsExactly("slow-zone-check");
    }

    @Test
    @Tag("long")
    void aSlowCheckOfTheStandbyCountsOnlyIfItMustPassAgain() throws IOException {
        InfrastructureRun run =
                template(naming(GLOBAL).replace(", EvaluateTargetHealth: true}", "}, HealthCheckId: !Ref Check") + """
                  Check:
                    Type: AWS::Route53::HealthCheck
                    Properties:
                      HealthCheckConfig: {Type: HTTPS, FullyQualifiedDomainName: !GetAtt Balancer.DNSName,
                        RequestInterval: !If [Home, "10", "30"], FailureThreshold: !If [Home, 2, 10]}
                """);
        assertThat(run.settings()).contains("route53.interval: 10s", "route53.failure-threshold: 2");
        assertThat(List.of(verdict(run, "stopped"), verdict(run, "lost"))).containsExactly("PASS", "UNKNOWN");
    }
}
