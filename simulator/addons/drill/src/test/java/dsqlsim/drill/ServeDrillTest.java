package dsqlsim.drill;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.Driller.FaultCommand;
import dsqlsim.report.FaultResult;
import dsqlsim.report.RunResult;
import dsqlsim.report.Verdict;
import dsqlsim.testing.ExternalTool;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A drill of {@code serve}, which applies Aurora DSQL's rules to the drill's SQL and measures the same outage from the server's side. */
@Tag("external")
class ServeDrillTest {
    /** The loop is closed, because the server cannot see a backlog in the clients' pool. */
    private static final String TWO_REGIONS = """
            dsqlsim: 1
            duration: 5m
            topology: {architecture: dsql-multi-region, regions: [us-east-1, us-east-2], witness: us-west-2}
            workload:
              - name: app
                region: us-east-1
                clients: {count: 3, think: 200ms}
                transactions: [{name: order, reads: 1, for-update: 1, writes: 1, statements: 2}]
                keys: {space: 100000}
                retry: none
                timeout: 5m
                connections: {pool: 3}
            objectives: {region: {rto: 1s, rpo: 0s}}
            """;

    /** The status lines, as {@link #symbol} abbreviates them, of a stall and the recovery from it. */
    private static final Pattern RECOVERED = Pattern.compile("00.*[+]{3}");

    @Test
    @Tag("long")
    void aRegionLossHasTheDowntimeThatTheServerReports(@TempDir Path folder) throws Exception {
        ExternalTool.PSQL.require(ExternalTool.find("psql").isPresent());
        Path log = folder.resolve("serve.log");
        Path report = folder.resolve("serve.json");
        Path injected = folder.resolve("injected");
        Process serve = Drills.java(
                        "dsqlsim.serve.ServeMain",
                        "--port",
                        "0",
                        "--set",
                        "topology.shards=4",
                        "--statement-limit",
                        "600",
                        "--json",
                        report.toString())
                .redirectOutput(log.toFile())
                .start();
        RunResult result;
        try {
            Sandbox.await(
                    "serve is ready",
                    () -> !serve.isAlive() || Files.readString(log).contains("Ready."));
            List<String> urls = Pattern.compile("postgresql://\\S+")
                    .matcher(Files.readString(log))
                    .results()
                    .map(MatchResult::group)
                    .toList();
            assertThat(urls).as(Files.readString(log)).hasSizeGreaterThan(1);
            // The first fault only loads the server's classes, which would make its clock slip during the outage.
            String fault =
                    "psql -qAt '" + urls.get(0) + "' -c \"select dsqlsim.fault('{for: 1ms, conflict: {share: 1%}}')\""
                            + " -c '\\! sleep 1' -c \"select dsqlsim.fault('{region-outage: us-east-2}')\" > /dev/null";
            String plain = "?sslmode=disable";
            AtomicReference<String> lines = new AtomicReference<>("");
            result = new JdbcDriller()
                    .prepare(Drills.request(
                            Drills.scenario(TWO_REGIONS),
                            List.of("us-east-1=" + urls.get(0) + plain, "us-east-2=" + urls.get(1) + plain),
                            new FaultCommand(4 * Drills.SECOND, fault + " && touch " + injected)))
                    .run(
                            line -> lines.accumulateAndGet(Files.exists(injected) ? symbol(line) : "", String::concat),
                            () -> RECOVERED.matcher(lines.get()).find());
        } finally {
            serve.toHandle().destroy();
            serve.waitFor();
        }
        FaultResult fault = result.faults().get(0);
        assertThat(result.warnings()).noneMatch(each -> each.contains("could not drop") || each.contains("failed:"));
        assertThat(result.run().measured().audit().acknowledged()).isPositive();
        assertThat(fault.rpo().lost()).isZero();
        assertThat(fault.objective().rtoVerdict()).isNotEqualTo(Verdict.MET);
        JsonNode own = new ObjectMapper().readTree(report.toFile());
        double served = own.findValue("faults").get(1).get("rto-ms").asDouble() / 1000;
        double slipped = own.findPath("slipped-ms").asDouble() / 1000;
        String doubt = fault.findings().whyUnverified();
        System.out.printf(
                Locale.ROOT,
                "RTO: drill %.2f s, serve %.2f s, which slipped by %.2f s; doubt: %s%n",
                Drills.writeRto(fault),
                served,
                slipped,
                doubt);
        // A drill that admits a doubt claims no figure. The time by which a starved server slips is real for its
        // clients.
        if (Drills.isComparable(result) && doubt == null) {
            assertThat(Drills.writeRto(fault)).isGreaterThan(1).isBetween(served - 0.5, served + slipped + 0.5);
        }
    }

    /** Returns "0" for a second without a commit, "+" for one with only quick ones, else "?". */
    private static String symbol(String line) {
        return line.endsWith(" -") ? "0" : line.endsWith(" ms") ? "+" : "?";
    }
}
