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
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * An assumption of an import that can turn a FAIL into a PASS is an open finding, which affects only the runs that
 * depend on it.
 */
@Tag("slow")
class ImportedAssumptionsTest {
    private static final String DATABASE = """
            Conditions: {Home: !Equals [!Ref AWS::Region, us-east-1]}
            Parameters: {Hidden: {Type: String}}
            Resources:
              Cluster:
                Type: AWS::RDS::DBCluster
                Properties: {GlobalClusterIdentifier: shop, Engine: aurora-postgresql, EngineVersion: "17.5",
                  MasterUsername: !If [Home, app, !Ref AWS::NoValue]}
              One: {Type: AWS::RDS::DBInstance, Properties: {DBClusterIdentifier: !Ref Cluster, DBInstanceClass: db.r6g.large}}
              Two: {Type: AWS::RDS::DBInstance, Properties: {DBClusterIdentifier: !Ref Cluster, DBInstanceClass: db.r6g.large}}
            """;
    private static final String RECORD = """
              Record:
                Type: AWS::Route53::RecordSet
                Properties: {Name: shop, SetIdentifier: !Ref AWS::Region, Failover: !If [Home, PRIMARY, SECONDARY],
                  AliasTarget: {DNSName: !GetAtt Balancer.DNSName, EvaluateTargetHealth: true}}
              Balancer: {Type: AWS::ElasticLoadBalancingV2::LoadBalancer}
              Targets: {Type: AWS::ElasticLoadBalancingV2::TargetGroup, Properties: {HealthCheckIntervalSeconds: 30}}
            """;
    private static final String MACHINES = DATABASE + RECORD + """
              Launch:
                Type: AWS::EC2::LaunchTemplate
                Properties: {LaunchTemplateData: {UserData: !Sub "PGHOST=${Cluster.Endpoint.Address}"}}
              Servers: {Type: AWS::AutoScaling::AutoScalingGroup, Properties: {DesiredCapacity: 2}}
            """;
    private static final String FUNCTION = """
              Api: {Type: AWS::Serverless::Function, Properties: {Events: {Call: {Type: Api}}, Environment: {Variables: {HOST: <host>}}}}
            """;
    private static final String PROXY = """
              Proxy: {Type: AWS::RDS::DBProxy}
              Group: {Type: AWS::RDS::DBProxyTargetGroup, Properties: {DBProxyName: !Ref Proxy, DBClusterIdentifiers: [!Ref Cluster]}}
            """;
    private static final String GLOBAL = "shop.global-g1.global.rds.amazonaws.com";
    private static final String FORWARDS = "Cluster@us-east-2.enable_global_write_forwarding=true";
    private static final String STATED = "Servers@us-east-1.endpoint=global Servers@us-east-2.endpoint=global";
    private static final String OWN = "Servers@us-east-1.endpoint=us-east-1 Servers@us-east-2.endpoint=us-east-2";
    private static final String LINKED = "Cluster@us-east-1.linked=true";
    private static final String SOUND = STATED + " " + LINKED + " Record@us-east-1.probe=deep";
    private static final String BASE = """
            dsqlsim: 1
            duration: 260s
            workload: [{name: web, arrivals: 1/s, timeout: 2s, transactions: {writes: 1}}]
            objectives: {rto: 4m}
            """;
    private static final String OHIO = """
            dsqlsim: 1
            duration: 20s
            topology: {architecture: aurora-global, regions: [us-east-1, us-east-2]}
            workload: [{region: us-east-2, arrivals: 5/s, application: {standby: us-east-1}, transactions: {writes: 1}}]
            expect: [availability >= 95%]
            """;
    private static final String FAILOVER = "{at: 30s, failover: {to: us-east-2}}";
    private static final Map<String, String> FAULTS = Map.of(
            "stopped", "{at: 15s, crash: {role: application, region: us-east-1}}",
            "lost", "{at: 15s, region-outage: us-east-1}, " + FAILOVER,
            "repaired", "{at: 15s, for: 60s, region-outage: us-east-1}, " + FAILOVER,
            "standby", "{at: 15s, region-outage: us-east-2}",
            "writer", "{at: 15s, crash: {role: writer}}",
            "reader", "{at: 15s, crash: {role: reader}}",
            "switchover", "{at: 15s, switchover: {to: us-east-2}}",
            "refused", "{at: 15s, connection-failure: {target: us-east-1, share: 100%}}, " + FAILOVER);

    @TempDir
    Path folder;

    /** Imports a template into two regions. Spaces separate the values of {@code --value}. */
    private InfrastructureRun imported(String template, String base, String values) throws IOException {
        List<Object> arguments = new ArrayList<>(List.of(
                "cloudformation",
                Files.writeString(folder.resolve("stack.yaml"), template) + "@us-east-1,us-east-2",
                "--into=" + Files.writeString(folder.resolve("base.yaml"), base)));
        words(values).forEach(each -> arguments.add("--value=" + each));
        return InfrastructureRun.of(arguments.toArray());
    }

    private static List<String> words(String text) {
        return text == null || text.isBlank() ? List.of() : List.of(text.strip().split(" +", -1));
    }

    private static String naming(String host) {
        return DATABASE + FUNCTION.replace("<host>", host);
    }

    private static List<String> open(InfrastructureRun run) {
        return run.scenario().imported().open().stream()
                .map(OpenFinding::finding)
                .distinct()
                .toList();
    }

    private String verdict(InfrastructureRun imported, String... overrides) throws IOException {
        Path file = Files.writeString(
                folder.resolve("system.yaml"), imported.scenario().source().text());
        Stream<String> options = Stream.of(overrides).map(each -> "--set=" + each);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status = Main.commandLine(new PrintWriter(out, true), new PrintWriter(err, true))
                .execute(OneSeed.arguments(Stream.concat(Stream.of("run", file.toString()), options)
                        .toArray(String[]::new)));
        assertThat(status).as(err.toString()).isIn(0, 1);
        return out.toString().split("\\W", 2)[0];
    }

    /** Checks each pair such as {@code lost=PASS}. */
    private void assertVerdicts(InfrastructureRun imported, String expected) throws IOException {
        List<String> actual = new ArrayList<>();
        for (String each : words(expected)) {
            String fault = each.substring(0, each.indexOf('='));
            String faults = "faults=[" + FAULTS.get(fault) + "]";
            // With the default keep-alive, a stopped application is UNKNOWN whatever the import finds.
            String keepAlive = fault.equals("stopped") ? "application.keep-alive=60s" : "seed=1";
            actual.add(fault + "=" + verdict(imported, faults, keepAlive));
        }
        assertThat(actual).isEqualTo(words(expected));
    }

    @ParameterizedTest
    @CsvSource({LINKED + ", stopped=UNKNOWN lost=UNKNOWN standby=PASS", STATED + ", stopped=UNKNOWN lost=PASS"})
    void serversWithUserDataPassOnlyWhatIsStated(String values, String verdicts) throws IOException {
        assertVerdicts(imported(MACHINES, BASE, values), verdicts);
    }

    @ParameterizedTest
    @CsvSource({
        LINKED + ", switchover=UNKNOWN writer=UNKNOWN",
        STATED + ", repaired=UNKNOWN standby=PASS writer=PASS",
        STATED + " " + LINKED + ", stopped=PASS",
        SOUND + ", repaired=PASS switchover=PASS"
    })
    @Tag("long")
    void eachStatementAnswersItsOwnFaults(String values, String verdicts) throws IOException {
        assertVerdicts(imported(MACHINES, BASE, values), verdicts);
    }

    @ParameterizedTest
    @CsvSource({"'', UNKNOWN", "Record@us-east-1.probe=deep, PASS"})
    @Tag("long")
    void usersLeaveAFailedDatabaseOnlyWithADeepProbe(String probe, String expected) throws IOException {
        InfrastructureRun run = imported(MACHINES, BASE.replace("260s", "500s").replace("4m", "7m"), OWN + " " + probe);
        assertThat(verdict(run, "application.keep-alive=60s", "faults=[" + FAULTS.get("refused") + "]"))
                .isEqualTo(expected);
    }

    @Test
    void anUnreadEndpointIsOpenUntilTheScenarioStatesIt() throws IOException {
        assertThat(imported(MACHINES, BASE, "").messages())
                .contains("the import does not read the database endpoint", "Servers@us-east-2.endpoint=global|REGION");
        String stated = BASE + "topology: {architecture: aurora-global}\nsettings: {aurora-global.endpoint: global}";
        assertThat(open(imported(MACHINES, stated, ""))).containsExactly("unverified-probe", "unverified-network");
        assertThat(open(imported(MACHINES, stated.replace(": global}", ": assumed global}"), "")))
                .contains("unverified-endpoint");
        assertThat(open(imported(MACHINES, stated.replace(": global}", ": regional}"), "")))
                .containsExactly("unverified-probe");
    }

    @ParameterizedTest
    @CsvSource({"AWS::EC2::Instance", "AWS::EKS::Cluster", "AWS::ApiGatewayV2::Api", "AWS::Lambda::Function"})
    void everyKindOfApplicationHasAnEndpoint(String type) throws IOException {
        String template = DATABASE + "  App: {Type: " + type + ", Condition: Home}\n";
        assertThat(open(imported(template, BASE, LINKED))).containsExactly("unverified-endpoint");
        assertThat(open(imported(template, BASE, LINKED + " App@us-east-1.endpoint=global")))
                .isEmpty();
    }

    @Test
    void aShownEndpointDoesNotStandForOtherServers() throws IOException {
        assertThat(open(imported(MACHINES + FUNCTION.replace("<host>", GLOBAL), BASE, LINKED)))
                .contains("unverified-endpoint");
    }

    @Test
    void aDatabaseAloneKeepsItsCaveat() throws IOException {
        InfrastructureRun run = imported(DATABASE, BASE, "");
        assertThat(open(run)).isEmpty();
        assertThat(run.scenario().caveats()).anyMatch(each -> each.contains("assumed to use the global writer"));
    }

    @Test
    @Tag("long")
    void anApplicationNeedsALinkToPrivateInstancesInAnotherRegion() throws IOException {
        String home = naming(GLOBAL).replace("Function,", "Function, Condition: Home,");
        String external = BASE.replace("timeout", "application: external, timeout");
        assertVerdicts(imported(home, external, ""), "switchover=UNKNOWN lost=UNKNOWN writer=PASS");
        assertVerdicts(imported(naming(GLOBAL), external, ""), "lost=PASS");
        assertThat(verdict(imported(naming(GLOBAL), OHIO, ""))).isEqualTo("UNKNOWN");
        assertThat(verdict(imported(naming(GLOBAL), OHIO, LINKED))).isEqualTo("PASS");
        assertThat(open(imported(home.replace("large", "large, PubliclyAccessible: true"), BASE, "")))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "Cluster.ReadEndpoint.Address, PASS, PASS",
        "Cluster.Endpoint.Address, FAIL, UNKNOWN",
        "Proxy.Endpoint, FAIL, UNKNOWN"
    })
    void aSecondaryForwardsOnlyFromItsReaderEndpoint(String host, String verdict, String forced) throws IOException {
        String template = naming("!If [Home, !GetAtt Cluster.Endpoint.Address, !GetAtt " + host + "]") + PROXY;
        InfrastructureRun run = imported(template, OHIO, FORWARDS);
        assertThat(verdict(run)).isEqualTo(verdict);
        assertThat(verdict(run, "aurora-global.write-forwarding=eventual")).isEqualTo(forced);
    }

    @Test
    @Tag("long")
    void aStandbyThatWritesAfterItsPromotionMayNameItsCluster() throws IOException {
        String values = FORWARDS + " Servers@us-east-1.endpoint=us-east-1 Servers@us-east-2.endpoint=";
        assertVerdicts(imported(MACHINES, BASE, values + "us-east-2"), "lost=PASS stopped=FAIL");
        assertVerdicts(imported(MACHINES, BASE, values + "reader"), "stopped=PASS");
    }

    @Test
    void clientsThatCannotMoveDoNotWriteToTheirSecondary() throws IOException {
        String external = OHIO.replace("{standby: us-east-1}", "external");
        assertThat(verdict(imported(naming("!GetAtt Cluster.Endpoint.Address"), external, FORWARDS)))
                .isEqualTo("UNKNOWN");
    }

    @Test
    @Tag("long")
    void aDsqlApplicationWithAnUnknownEndpointSurvivesOnlyTheLossOfItsStandby() throws IOException {
        String peers = DATABASE.substring(0, DATABASE.indexOf("  Cluster:")) + """
                  Cluster:
                    Type: AWS::DSQL::Cluster
                    Properties: {MultiRegionProperties: {WitnessRegion: us-west-2, Clusters: [!If [Home, us-east-2, us-east-1]]}}
                """;
        InfrastructureRun run = imported(peers + RECORD + FUNCTION.replace("<host>", "!Ref Hidden"), BASE, "");
        assertThat(verdict(run, "faults=[" + FAULTS.get("standby") + "]")).isEqualTo("PASS");
        assertThat(verdict(run, "faults=[{at: 15s, region-outage: us-east-1}]")).isEqualTo("UNKNOWN");
    }

    @Test
    void aRecordOfASecondarysClusterEndpointForwardsNothing() throws IOException {
        String template = DATABASE + """
                  Record:
                    Type: AWS::Route53::RecordSet
                    Properties: {Name: db, SetIdentifier: !Ref AWS::Region, Region: !Ref AWS::Region, TTL: 5,
                      ResourceRecords: [!GetAtt Cluster.Endpoint.Address]}
                """;
        assertThat(open(imported(template, BASE, FORWARDS))).containsExactly("no-forwarding");
        assertThat(open(imported(template.replace(".Endpoint", ".ReadEndpoint"), BASE, FORWARDS)))
                .isEmpty();
    }

    @Test
    @Tag("long")
    void aProxyCountsOnlyIfTheApplicationIsKnownToUseIt() throws IOException {
        String template = naming("!Ref Hidden") + PROXY;
        assertVerdicts(imported(template, BASE, ""), "writer=UNKNOWN");
        assertVerdicts(imported(template, BASE, "Api@us-east-1.endpoint=proxy"), "writer=PASS");
    }

    @Test
    void auroraMysqlGetsNoCaveatAboutPostgresql() throws IOException {
        String postgresql = DATABASE.replace("17.5", "16");
        String mysql = DATABASE.replace("aurora-postgresql", "aurora-mysql").replace("17.5", "8.0.mysql_aurora.3.08.0");
        assertThat(imported(postgresql, BASE, FORWARDS).text()).contains("minor version of PostgreSQL");
        assertThat(imported(mysql, BASE, FORWARDS).text()).contains("MySQL").doesNotContain("PostgreSQL");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Name: shop             | Name: shop                                               |
            Name: shop             | Name: !Ref Hidden                                        |
            Name: shop             | Name: !Sub "${AWS::Region}.${Hidden}"                    | unverified-routing
            Name: shop             | Name: shop, CidrRoutingConfig: {LocationName: a}         | unverified-routing
            DesiredCapacity: 2     | DesiredCapacity: 1                                       | one-zone
            DesiredCapacity: 2     | DesiredCapacity: !Ref Hidden                             | unverified-standby
            DesiredCapacity: 2     | DesiredCapacity: 2, VPCZoneIdentifier: [a]               | one-zone
            DesiredCapacity: 2     | DesiredCapacity: 2, VPCZoneIdentifier: !Ref Hidden       | one-zone
            DesiredCapacity: 2     | DesiredCapacity: 2, VPCZoneIdentifier: [a, b]            | one-zone
            DesiredCapacity: 2     | DesiredCapacity: 2, AvailabilityZones: !GetAZs ""        |
            "17.5"                 | !Ref Hidden                                              | unverified-parameter
            IntervalSeconds: 30    | IntervalSeconds: !Ref Hidden                             | slow-zone-check
            Engine: aurora-postgresql | Engine: aurora-postgresql, DBClusterParameterGroupName: a | unverified-parameter
            Engine: aurora-postgresql | Engine: aurora-postgresql, DBClusterParameterGroupName: default.a |
            """)
    void anUnknownFactThatARecoveryNeedsIsOpen(String from, String to, String finding) throws IOException {
        assertThat(open(imported(MACHINES.replace(from, to), BASE, SOUND))).isEqualTo(words(finding));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            synchronous_commit: "on", work_mem: 65536, max_connections: 800 |
            synchronous_commit: "off", work_mem: 65536                      | unverified-parameter ALL
            synchronous_commit: !If [Home, "on", "off"]                     | unverified-parameter OTHER_REGION
            max_connections: !If [Home, 800, 6]                             | small-secondary REGION_FAILOVER
            """)
    void aParameterIsOpenUnlessItIsKnownToBeSafe(String parameters, String expected) throws IOException {
        String template = DATABASE.replace("Engine:", "DBClusterParameterGroupName: !Ref Group, Engine:")
                + "  Group: {Type: AWS::RDS::DBClusterParameterGroup, Properties: {Parameters: {" + parameters + "}}}";
        assertThat(imported(template, BASE, "").scenario().imported().open().stream()
                        .map(each -> each.finding() + " " + each.affects())
                        .findFirst())
                .isEqualTo(Optional.ofNullable(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AvailabilityZone: us-east-1a  | AvailabilityZone: us-east-1a  |                                        | one-zone
            AvailabilityZone: us-east-1a  | AvailabilityZone: us-east-1b  |                                        |
            AvailabilityZoneId: use1-az1  | AvailabilityZoneId: use1-az2  |                                        |
            AvailabilityZone: us-east-1a  | AvailabilityZoneId: use1-az2  |                                        | one-zone
            AvailabilityZone: us-east-1a  | AvailabilityZone: !Ref Hidden |                                        | one-zone
            AvailabilityZone: !Ref Hidden | AvailabilityZone: !Ref Hidden | Servers@us-east-1.subnets=us-east-1a,us-east-1b |
            """)
    void twoSubnetsCanShareAZone(String first, String second, String value, String finding) throws IOException {
        String subnet = "  %s: {Type: AWS::EC2::Subnet, Properties: {%s}}\n";
        String template = MACHINES.replace("Capacity: 2", "Capacity: 2, VPCZoneIdentifier: [!Ref A, !Ref B]")
                + subnet.formatted("A", first)
                + subnet.formatted("B", second);
        assertThat(open(imported(template, BASE, value == null ? SOUND : SOUND + " " + value)))
                .isEqualTo(words(finding));
    }

    /** The scaling group is in the subnets a and b, which are outside the files. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            AWS::ElasticLoadBalancingV2::LoadBalancer | Subnets: [a, b, c]             |
            AWS::ElasticLoadBalancingV2::LoadBalancer | Subnets: [a, c]                | one-zone
            AWS::RDS::DBSubnetGroup                   | SubnetIds: [a, b]              |
            AWS::RDS::DBSubnetGroup                   | SubnetIds: [a, b, c]           | one-zone
            AWS::RDS::DBSubnetGroup                   | SubnetIds: [a, b, !Ref Hidden] | one-zone
            AWS::ECS::Service                         | DesiredCount: 2                | one-zone
            """)
    void anotherResourceCanShowThatTwoSubnetsDifferInZone(String type, String properties, String finding)
            throws IOException {
        String template = MACHINES.replace("Capacity: 2", "Capacity: 2, VPCZoneIdentifier: [a, b]")
                + "  Other: {Type: %s, Properties: {%s}}".formatted(type, properties);
        assertThat(open(imported(template, BASE, "")).contains("one-zone")).isEqualTo(finding != null);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            VpcConfig: {SubnetIds: [a]}    | Subnets: [a, b]                                               |                     | true
            VpcConfig: {SubnetIds: [a]}    | Subnets: [a, b]                                               | Api@us-east-1.subnets=a,b | false
            VpcConfig: {SubnetIds: [a, b]} | Subnets: [a, b]                                               |                     | false
            Timeout: 3                     | Type: network, Subnets: [a]                                   |                     | true
            Timeout: 3                     | Type: network, Subnets: !Ref Hidden                           |                     | true
            Timeout: 3                     | Type: network, Subnets: !Ref Hidden                           | Balancer@us-east-1.subnets=a,b | false
            Timeout: 3                     | Type: network, SubnetMappings: [{SubnetId: a}]                |                     | true
            Timeout: 3                     | Type: network, SubnetMappings: [{SubnetId: a}, {SubnetId: b}] |                     | false
            Timeout: 3                     | Subnets: !Ref Hidden                                          |                     | false
            """)
    void aFunctionAndALoadBalancerNeedTwoZones(String function, String balancer, String value, boolean isOpen)
            throws IOException {
        String template = naming(GLOBAL).replace("{Events:", "{" + function + ", Events:")
                + "  Balancer: {Type: AWS::ElasticLoadBalancingV2::LoadBalancer, Properties: {" + balancer + "}}";
        assertThat(open(imported(template, BASE, value)).contains("one-zone")).isEqualTo(isOpen);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Permission | FunctionName: !Ref Job, Principal: secretsmanager.amazonaws.com    | false
            Permission | FunctionName: !Ref Job, Principal: events.amazonaws.com            | true
            Function   | Environment: {Variables: {HOST: !GetAtt Cluster.Endpoint.Address}} | true
            """)
    void onlyTheRotationOfASecretIsKnownToServeNoUsers(String type, String properties, boolean isOpen)
            throws IOException {
        String template = DATABASE.replace("GlobalClusterIdentifier: shop, ", "") + """
                  Job: {Type: AWS::Lambda::Function, Properties: {VpcConfig: {SubnetIds: [a]}}}
                  Other: {Type: AWS::Lambda::%s, Properties: {%s}}
                """.formatted(type, properties);
        Path file = Files.writeString(folder.resolve("stack.yaml"), template);

        assertThat(open(InfrastructureRun.of("cloudformation", file + "@us-east-1")))
                .isEqualTo(isOpen ? List.of("one-zone", "unverified-endpoint") : List.of());
    }

    @Test
    void aFunctionInheritsItsSubnets() throws IOException {
        String template = naming(GLOBAL) + "Globals: {Function: {VpcConfig: {SubnetIds: [a]}}}";
        assertThat(open(imported(naming(GLOBAL), BASE, ""))).doesNotContain("one-zone");
        assertThat(open(imported(template, BASE, ""))).contains("one-zone");
    }

    @ParameterizedTest
    @CsvSource({"AvailabilityZone: us-east-1a, true", "SubnetId: a, true", "SubnetId: !Ref B, false"})
    void singleServersNeedTwoZonesTogether(String second, boolean isOpen) throws IOException {
        String template = DATABASE + RECORD + """
                  B: {Type: AWS::EC2::Subnet, Properties: {AvailabilityZone: us-east-1b}}
                  First: {Type: AWS::EC2::Instance, Properties: {AvailabilityZone: us-east-1a}}
                  Second: {Type: AWS::EC2::Instance, Properties: {%s}}
                """.formatted(second);
        assertThat(open(imported(template, BASE, "")).contains("one-zone")).isEqualTo(isOpen);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            !Ref Hidden                      | Events: {Call: {Type: Api}}    | false |                                          | writer=UNKNOWN reader=PASS
            !Ref Hidden                      | Events: {Call: {Type: Api}}    | false | --value=Api@us-east-1.endpoint=us-east-1 | writer=PASS
            !GetAtt Cluster.Endpoint.Address | Events: {Call: {Type: Api}}    | false |                                          | writer=PASS
            !Ref Hidden                      | Timeout: 3                     | false |                                          | writer=PASS
            !Ref Hidden                      | Timeout: 3                     | true  |                                          | writer=UNKNOWN
            !Ref Hidden                      | VpcConfig: {SubnetIds: [a, b]} | false |                                          | writer=UNKNOWN
            !Ref Hidden                      | VpcConfig: {SubnetIds: [a, b]} | false | --value=Api@us-east-1.endpoint=us-east-1 | writer=PASS
            """)
    void anUnknownEndpointCanBeThatOfOneInstance(
            String host, String function, boolean isPublic, String value, String verdicts) throws IOException {
        String template = naming(host)
                .replace("GlobalClusterIdentifier: shop, ", "")
                .replace("Serverless", function.startsWith("Events") ? "Serverless" : "Lambda")
                .replace("Events: {Call: {Type: Api}}", function)
                .replace("db.r6g.large", "db.r6g.large, PubliclyAccessible: " + isPublic);
        List<Object> arguments = new ArrayList<>(List.of(
                "cloudformation",
                Files.writeString(folder.resolve("stack.yaml"), template) + "@us-east-1",
                "--into=" + Files.writeString(folder.resolve("base.yaml"), BASE)));
        arguments.addAll(words(value));
        assertVerdicts(InfrastructureRun.of(arguments.toArray()), verdicts);
    }

    @Test
    void anApplicationInARegionWithoutADatabaseHasAnEndpoint() throws IOException {
        Path servers = Files.writeString(
                folder.resolve("servers.yaml"), "Resources: {Servers: {Type: AWS::AutoScaling::AutoScalingGroup}}");
        Path database = Files.writeString(folder.resolve("database.yaml"), DATABASE);
        assertThat(open(InfrastructureRun.of(
                        "cloudformation", database + "@us-east-1,us-east-2", servers + "@us-west-2")))
                .containsExactly("unverified-endpoint", "unverified-network");
    }

    @Test
    void thePrimaryForwardsNothingFromItsReaderEndpoint() throws IOException {
        String template = naming("!GetAtt Cluster.ReadEndpoint.Address");
        assertThat(open(imported(template, BASE, FORWARDS))).contains("unverified-endpoint");
        assertThat(open(imported(template, BASE, FORWARDS + " Api@us-east-1.endpoint=us-east-1")))
                .doesNotContain("unverified-endpoint");
    }

    @Test
    void theLimitOfAProxyIsOpenOnlyIfTheApplicationUsesIt() throws IOException {
        String proxy = PROXY.replace(
                "{DBProxyName", "{ConnectionPoolConfigurationInfo: {MaxConnectionsPercent: 1}, DBProxyName");
        assertThat(open(imported(naming("!GetAtt Proxy.Endpoint") + proxy, BASE, LINKED)))
                .contains("unverified-parameter");
        assertThat(open(imported(naming(GLOBAL) + proxy, BASE, LINKED))).isEmpty();
    }

    @Test
    @Tag("long")
    void aFindingOfAnExperimentAffectsOnlyItsFaults() throws IOException {
        InfrastructureRun run = imported(DATABASE + """
                  Drill:
                    Type: AWS::FIS::ExperimentTemplate
                    Condition: Home
                    Properties:
                      Targets: {cluster: {ResourceArns: [!GetAtt Cluster.DBClusterArn]}}
                      Actions:
                        move: {ActionId: "aws:rds:failover-db-cluster", Targets: {Clusters: cluster}}
                        slow: {ActionId: "aws:lambda:invocation-add-delay"}
                """, BASE, "");
        assertThat(open(run)).containsExactly("unverified-experiment");
        assertThat(verdict(run)).isEqualTo("UNKNOWN");
        assertVerdicts(run, "writer=PASS");
    }
}
