package dsqlsim.scenario.parse;

import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.Scenario;
import dsqlsim.text.Keywords;
import dsqlsim.yaml.Document;
import dsqlsim.yaml.Problem;
import dsqlsim.yaml.TextInput;
import dsqlsim.yaml.TextInput.UnreadableText;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The bundled scenarios, and where a scenario of any name comes from. */
public final class Library {
    /** The bundled scenarios by what they are about, in the order of the reference. */
    public static final List<Group> GROUPS = List.of(
            new Group("A system to assess", List.of("shop")),
            new Group(
                    "Region failures",
                    List.of(
                            "region-loss",
                            "region-isolation",
                            "cross-region-connectivity",
                            "peer-link-cut",
                            "lossy-peer",
                            "witness-loss",
                            "witness-then-region",
                            "three-peers",
                            "client-partition",
                            "backup-to-another-region",
                            "production-outage",
                            "detection-time")),
            new Group(
                    "Recovery strategies of a service",
                    List.of(
                            "backup-and-restore",
                            "pilot-light",
                            "warm-standby",
                            "active-active",
                            "three-active-regions")),
            new Group(
                    "Published incidents",
                    List.of("github-2018-failover", "gitlab-2017-restore", "staged-region-event")),
            new Group(
                    "Architecture comparisons",
                    List.of(
                            "region-outage-compared",
                            "contention-locks-better",
                            "distance-optimism-better",
                            "transfers-deadlock")),
            new Group(
                    "Zone and node failures",
                    List.of(
                            "az-power-interruption",
                            "az-application-slowdown",
                            "cross-az-traffic-slowdown",
                            "gray-zone",
                            "zone-link-cut",
                            "adjudicator-leader-slow",
                            "adjudicator-leader-crash",
                            "adjudicator-leader-pause",
                            "journal-replica-slow",
                            "storage-replica-loss",
                            "query-processor-crash",
                            "rolling-maintenance",
                            "multi-region-zone-outage")),
            new Group(
                    "AWS Resilience Hub tests",
                    List.of(
                            "hub-zone-recovery",
                            "hub-dependency-validation",
                            "hub-region-isolation",
                            "hub-region-recovery")),
            new Group("Recovery from mistakes", List.of("dropped-table", "bad-write-backup")),
            new Group("Load", List.of("flash-sale", "hot-key", "retry-storm", "connection-storm")),
            new Group(
                    "Tables and contention",
                    List.of("tpc-b", "tpc-c", "bulk-load", "bulk-load-ramp", "schema-migration")),
            new Group("Clocks", List.of("clock-sync-loss", "clock-lie")),
            new Group(
                    "DNS, monitoring, operations and caches",
                    List.of(
                            "dns-failover",
                            "weighted-dns",
                            "headless-runbook",
                            "cluster-life-cycle",
                            "dr-recipe-set-up",
                            "dr-recipe-as-written",
                            "dr-recipe-mended",
                            "global-database-alarm",
                            "cache-promotion")),
            new Group(
                    "Other architectures",
                    List.of(
                            "aurora-zone-outage",
                            "rds-proxy-failover",
                            "global-database-failover",
                            "serverless-secondary",
                            "global-database-split-brain",
                            "global-database-switchover",
                            "maintenance-compared",
                            "write-forwarding",
                            "nightly-backup-loss",
                            "lww-lost-updates",
                            "lww-clock-skew")));

    /** The names of all bundled scenarios. */
    public static final List<String> NAMES =
            GROUPS.stream().flatMap(each -> each.names().stream()).toList();

    private Library() {}

    /** Bundled scenarios that belong together. */
    public record Group(String title, List<String> names) {}

    /** A scenario's text, and the path by which results name it. */
    public record Text(String path, String content) {}

    /** Reads a file, or a bundled scenario by its name. */
    public static Scenario load(String argument, List<String> overrides) throws InvalidScenario {
        Text text = open(argument);
        return ScenarioReader.read(text.path(), text.content(), overrides);
    }

    /** The text of a file, or of a bundled scenario by its name. */
    public static Text open(String argument) throws InvalidScenario {
        if (isFile(argument)) {
            return new Text(argument, file(argument));
        }
        Optional<String> bundled = Keywords.match(argument, NAMES);
        if (bundled.isPresent()) {
            return text(bundled.get());
        }
        throw refusal(
                argument,
                "there is no such file, and no bundled scenario of that name" + ScenarioSearch.suggestion(argument));
    }

    /** The text of a bundled scenario, with its path. */
    public static Text text(String name) {
        return new Text("scenarios/" + name + ".yaml", bundled(name));
    }

    /** The text of a bundled scenario. */
    public static String bundled(String name) {
        try (InputStream resource = Library.class.getResourceAsStream("/dsqlsim/scenarios/" + name + ".yaml")) {
            if (resource == null) {
                throw new AssertionError("the bundled scenario " + name + " is missing");
            }
            return new String(resource.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean isFile(String argument) {
        try {
            return Files.exists(Path.of(argument)) && !Files.isDirectory(Path.of(argument));
        } catch (InvalidPathException e) {
            return false; // No file has such a name.
        }
    }

    private static String file(String path) throws InvalidScenario {
        try {
            return TextInput.read(Path.of(path), Document.LENGTH_MAX);
        } catch (UnreadableText e) {
            Problem problem = e.problem();
            throw new InvalidScenario(List.of(new Problem(path, problem.line(), problem.column(), problem.message())));
        }
    }

    private static InvalidScenario refusal(String path, String problem) {
        return new InvalidScenario(List.of(new Problem(path, 0, 0, problem)));
    }
}
