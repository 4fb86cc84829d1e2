package dsqlsim.importer.infrastructure;

import com.google.common.collect.Streams;
import dsqlsim.architecture.Architecture;
import dsqlsim.importer.infrastructure.DatabaseHosts.NamedEndpoint;
import dsqlsim.importer.infrastructure.SystemSketch.SketchedFault;
import dsqlsim.importer.infrastructure.SystemSketch.SketchedRouting;
import dsqlsim.importer.infrastructure.SystemSketch.SketchedSetting;
import dsqlsim.ledger.AssumedValue;
import dsqlsim.scenario.ApplicationQuestion;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.OpenFindingList;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.UncheckedRegions;
import dsqlsim.scenario.ValueOrigin;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.text.UserText;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.yaml.Document;
import dsqlsim.yaml.Problem;
import dsqlsim.yaml.YamlList;
import dsqlsim.yaml.YamlMap;
import dsqlsim.yaml.YamlNode;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Writes a sketch as a new scenario, or into an existing one. A repeated import replaces what the earlier one wrote. */
final class ScenarioMerge {
    private static final String CAVEAT_PREFIX = "infrastructure: ";
    static final String SOURCE_NOTE = ValueOrigin.IMPORT_NOTE;
    private static final long SECOND = 1_000_000_000L;

    /** The time of normal operation before an experiment, and the time for recovery after it. */
    private static final long LEAD_SECONDS = 20;

    private static final long TAIL_SECONDS = 60;
    private static final long RDS_TAIL_SECONDS = 180;

    private static final String NEW_SCENARIO = """
            # Written by dsqlsim import.
            dsqlsim: 1
            duration: 60s
            warmup: 5s

            topology: {}

            workload:
              # A placeholder. Replace it, or import your own workload first and use --into.
              - name: placeholder
                arrivals: 10/s
                timeout: 2s
                transactions: MIX
            """;

    private final SystemSketch sketch;
    private final ApplicationResources application;
    private final DatabaseLinks links;
    private final Scenario base;
    private final boolean isNew;
    private final YamlMap file;
    private final Set<String> changes = new LinkedHashSet<>();

    ScenarioMerge(SystemSketch sketch, ApplicationResources application, DatabaseLinks links, Optional<Scenario> into)
            throws InvalidScenario {
        this.sketch = sketch;
        this.application = application;
        this.links = links;
        isNew = into.isEmpty();
        String mix = sketch.readsFromReaders
                ? "[{name: write, reads: 1, writes: 1}, {name: read, reads: 1}]"
                : "{reads: 1, writes: 1}";
        base = isNew ? ScenarioReader.read("new scenario", NEW_SCENARIO.replace("MIX", mix), List.of()) : into.get();
        file = Document.editable(base.source().text());
    }

    /** Returns what the merge changed in the existing scenario, beyond the infrastructure itself. */
    List<String> changes() {
        return List.copyOf(changes);
    }

    /** Returns the validated text. {@code input} is the name under which errors are reported. */
    String text(String input) throws InvalidScenario {
        RegionMoves moves = new RegionMoves(base.topology().places(), sketch);
        if (!isNew && file.has("topology")) {
            moves.successors().forEach((from, to) -> changes.add(to + " takes the place of " + from));
        }
        Stream.of("faults", "operations", "monitoring", "cache", "clocks", "expect", "sweep")
                .forEach(each -> moves.rename(file, each));
        if (file.get("settings") instanceof YamlMap own) {
            moves.rename(own, "route53.unchecked");
        }
        topology();
        List<YamlMap> workloads = file.list("workload").maps();
        for (int i = 0; i < workloads.size(); i++) {
            place(workloads.get(i), base.workloads().get(i), moves);
        }
        ApplicationQuestion.update(file);
        if (application.ownsDns() && workloads.stream().allMatch(ScenarioMerge::isOperated)) {
            // The operator responds to failed checks, so the model must probe. No workload follows the checks by
            // itself.
            sketch.routing
                    .filter(each -> !each.operated().isEmpty())
                    .ifPresent(each -> sketch.settings.remove("route53.checkers"));
        }
        sketch.reportAttributes();
        settings();
        monitors();
        faults();
        objectives();
        openFindings();
        UnfitEntries unfit = new UnfitEntries(file, changes::add);
        disableAuroraOrders(unfit);
        disableSilentMonitors(unfit);
        unfit.disable(sketch.settings.keySet());
        caveats();
        String text = file.toString();
        try {
            ScenarioReader.read(input, text, List.of());
            return text;
        } catch (InvalidScenario e) {
            throw new InvalidScenario(e.problems().stream()
                    .map(each -> new Problem(input, 0, 0, "the system cannot be simulated: " + each.message()))
                    .toList());
        }
    }

    private void topology() {
        YamlMap topology = isNew || !(file.get("topology") instanceof YamlMap old) ? new YamlMap() : old;
        topology.put("architecture", sketch.database.architecture());
        if (!topology.has("regions")
                || !base.topology().places().fullRegionNames().equals(sketch.regions)) {
            topology.put("regions", sketch.regions);
        }
        topology.put("witness", sketch.witness.orElse(null));
        if (file.get("topology") != topology) {
            file.putBefore(file.has("tables") ? "tables" : "workload", "topology", topology.blankLine());
        }
    }

    /** Returns the regions in which the workloads will run. */
    static List<String> homes(SystemSketch sketch, Optional<Scenario> into) {
        if (into.isEmpty()) {
            return List.of(sketch.regions.getFirst());
        }
        Scenario base = into.get();
        RegionMoves moves = new RegionMoves(base.topology().places(), sketch);
        return Streams.zip(
                        Document.editable(base.source().text()).list("workload").maps().stream(),
                        base.workloads().stream(),
                        (workload, spec) -> homeOf(workload, spec, moves, sketch))
                .distinct()
                .toList();
    }

    /** A workload that names no region stays with the first. */
    private static String homeOf(YamlMap workload, WorkloadSpec spec, RegionMoves moves, SystemSketch sketch) {
        return moves.of(spec.region())
                .filter(_ -> workload.has("region") || workload.has("zone"))
                .orElse(sketch.regions.getFirst());
    }

    /** Moves a workload into the new regions. */
    private void place(YamlMap workload, WorkloadSpec spec, RegionMoves moves) {
        String region = homeOf(workload, spec, moves, sketch);
        if (!region.equals(spec.region()) && (workload.has("region") || workload.has("zone"))) {
            changes.add("the clients of " + spec.name() + " moved from " + spec.region() + " to " + region);
            moves.rename(workload, "zone");
            if (moves.of(spec.region()).isEmpty()) {
                workload.remove("zone");
            }
        }
        if (workload.has("region") || workload.has("zone")) {
            workload.put("region", region);
        }
        host(workload, spec.name(), region, moves);
        YamlMap routing = workload.get("routing") instanceof YamlMap own ? own : new YamlMap().flow();
        if (routing.hasNote(SOURCE_NOTE)) {
            routing = new YamlMap().flow().putAll(routing.remove("home"));
        }
        if (sketch.routing.isPresent() && !(application.ownsDns() && workload.get("application") instanceof YamlMap)) {
            sketch.caveats.add("all clients are assumed to reach the database through the DNS name of "
                    + sketch.routing.get().records().get(0).address());
            String before = routing.isEmpty() ? "" : routing.toString();
            routeByDns(routing, sketch.routing.get(), region);
            useRegionalEndpoints(sketch.routing.get());
            if (!before.isEmpty() && !before.equals(routing.toString())) {
                changes.add("the routing of " + spec.name() + " now follows the DNS records");
            }
        } else {
            if (application.ownsDns() && "dns".equals(routing.text("by"))) {
                changes.add("the DNS records now move the users of " + spec.name() + ", and not its connections");
                Stream.of("by", "policy", "home", "failover", "weights").forEach(routing::remove);
            }
            keepRouting(routing, spec, region, moves);
        }
        Optional<NamedEndpoint> fixed = links.translate(region, workload, routing, statedEndpoint());
        if (fixed.isPresent()) {
            routing.put("home", fixed.get().region())
                    .note(SOURCE_NOTE + fixed.get().user().address());
        }
        if (sketch.readsFromReaders && !routing.has("reads")) {
            routing.put("reads", "reader");
            if (!isNew) {
                changes.add("the read-only transactions of " + spec.name() + " now use the readers");
            }
        }
        workload.putBefore("transactions", "routing", routing.isEmpty() ? null : routing);
        if (sketch.endpoints().size() > 1 && !routing.has("failover") && !routing.has("weights")) {
            sketch.caveats.add("the files do not show how clients fail over, so " + spec.name()
                    + " uses one endpoint; set routing.failover if it can use another");
        }
    }

    /** Returns the kind of endpoint that the user has written into the scenario. */
    private Optional<String> statedEndpoint() {
        String id = "aurora-global.endpoint";
        return Optional.ofNullable(file.get("settings") instanceof YamlMap own ? own.text(id) : null)
                .filter(each -> !AssumedValue.isMarked(each)
                        && !ValueOrigin.importedSettings(base.source().text()).contains(id));
    }

    /** Writes the key {@code application}, unless the user has written it. The user's timers stay in an imported one. */
    private void host(YamlMap workload, String name, String region, RegionMoves moves) {
        YamlNode old = workload.get("application");
        if (old == null || old.hasNote(SOURCE_NOTE)) {
            YamlMap imported = application.of(region).orElse(null);
            if (imported != null && imported.has("switch") && old instanceof YamlMap earlier) {
                imported.put("scale-up", earlier.get("scale-up"));
                if ("operator".equals(imported.text("switch"))) {
                    imported.put("decision-time", earlier.get("decision-time"));
                }
            }
            if (!isNew && !String.valueOf(old).equals(String.valueOf(imported))) {
                changes.add("the application of " + name
                        + (imported == null ? " is no longer stated" : " now follows the files"));
            }
            workload.putBefore("transactions", "application", imported);
        } else if (old instanceof YamlMap own && own.has("standby") && !"none".equals(own.text("standby"))) {
            String standby = own.text("standby");
            moves.of(standby)
                    .filter(each -> !each.equals(region))
                    .ifPresentOrElse(each -> own.put("standby", each), () -> {
                        changes.add("the application of " + name + " lost its standby in " + standby);
                        Stream.of("standby", "capacity", "scale-up", "switch", "probe", "decision-time")
                                .forEach(own::remove);
                    });
        }
    }

    private static boolean isOperated(YamlMap workload) {
        return workload.get("application") instanceof YamlMap own && "operator".equals(own.text("switch"));
    }

    /**
     * Aurora's global writer endpoint would bypass the records, and hide their defects. It stays where working records spread the clients
     * or secondaries forward writes, because such records need not carry the writes.
     */
    private void useRegionalEndpoints(SketchedRouting dns) {
        boolean failsOver = dns.endpoints().size() > 1
                && !sketch.settings.containsKey("route53.checkers")
                && !sketch.settings.containsKey("route53.unchecked");
        boolean hasOneActive = dns.policy().equals("failover")
                || dns.endpoints().values().stream().filter(each -> each > 0).count() == 1;
        boolean forwards = sketch.settings.containsKey("aurora-global.write-forwarding");
        if (!sketch.database.isDsql() && (!failsOver || (hasOneActive && !forwards))) {
            sketch.fallbacks.put(
                    "aurora-global.endpoint",
                    new SketchedSetting(
                            AssumedValue.of("regional"), dns.records().get(0).address()));
        }
    }

    private static void routeByDns(YamlMap routing, SketchedRouting dns, String region) {
        Stream.of("by", "policy", "home", "failover", "weights").forEach(routing::remove);
        routing.put("by", "dns").put("policy", dns.policy());
        if (dns.policy().equals("weighted")) {
            routing.put("weights", YamlNode.of(dns.endpoints()).flow());
            return;
        }
        List<String> others = new ArrayList<>(dns.endpoints().keySet());
        String home = dns.policy().equals("latency") && others.contains(region) ? region : others.get(0);
        others.remove(home);
        routing.put("home", home).put("failover", others.isEmpty() ? null : others);
    }

    /** Keeps the workload's own routing, with the endpoints that still exist. */
    private void keepRouting(YamlMap routing, WorkloadSpec spec, String region, RegionMoves moves) {
        List<String> endpoints = sketch.endpoints();
        Function<String, Optional<String>> moved = each -> moves.of(each).filter(endpoints::contains);
        String nearest = endpoints.contains(region) ? region : endpoints.get(0);
        if (routing.get("weights") instanceof YamlMap old) {
            YamlMap weights = new YamlMap().flow();
            old.keys().forEach(each -> moved.apply(each).ifPresent(to -> weights.put(to, old.get(each))));
            routing.put("weights", weights);
            if (weights.keys().size() < 2) {
                routing.remove("weights").remove("policy");
            }
            return;
        }
        String home = routing.has("home") ? moved.apply(spec.routing().home()).orElse(nearest) : nearest;
        // Clients outside the topology keep their default, which is the nearest endpoint. Their list can name that too.
        boolean usesNearest = !routing.has("home") && !sketch.regions.contains(region);
        if (routing.has("home") || (!nearest.equals(region) && !usesNearest)) {
            routing.put("home", home);
        }
        if (routing.has("failover")) {
            // If the home and a failover endpoint have changed places, the old home becomes the failover endpoint.
            List<String> others = Stream.concat(
                            spec.routing().failover().stream(),
                            Stream.of(spec.routing().home()))
                    .flatMap(each -> moved.apply(each).stream())
                    .filter(each -> usesNearest || !each.equals(home))
                    .distinct()
                    .toList();
            routing.put("failover", others.size() < (usesNearest ? 2 : 1) ? null : others);
        }
    }

    private void settings() {
        YamlMap settings = file.get("settings") instanceof YamlMap own ? own : new YamlMap();
        ValueOrigin.importedSettings(base.source().text()).forEach(settings::remove);
        for (String id : sketch.cleared) {
            if (settings.has(id) && !sketch.settings.containsKey(id)) {
                changes.add(id + " was " + settings.text(id) + ", and now has its default");
                settings.remove(id);
            }
        }
        sketch.fallbacks.forEach((id, setting) -> {
            if (!settings.has(id)) {
                put(settings, id, setting);
            }
        });
        sketch.settings.forEach((id, setting) -> {
            if (settings.has(id) && setting.value().equals(AssumedValue.of(settings.text(id)))) {
                return; // A guess must not replace the user's statement of the same value.
            }
            if (settings.has(id) && !setting.value().equals(settings.text(id))) {
                changes.add(id + " changed from " + settings.text(id) + " to " + setting.value());
            }
            put(settings, id, setting);
        });
        UncheckedRegions.retain(settings, sketch.regions);
        if (file.get("settings") != settings && !settings.isEmpty()) {
            file.put("settings", settings.blankLine());
        }
    }

    private static void put(YamlMap settings, String id, SketchedSetting setting) {
        settings.put(id, YamlNode.of(setting.value()).note(SOURCE_NOTE + setting.source()));
    }

    /** A monitor of an earlier import keeps the keys that the user has added, such as its action. */
    private void monitors() {
        for (YamlMap monitor : sketch.monitors) {
            section("monitoring").maps().stream()
                    .filter(each -> monitor.text("name").equals(each.text("name")))
                    .findFirst()
                    .ifPresentOrElse(
                            each -> each.putAll(monitor),
                            () -> section("monitoring").add(monitor));
        }
    }

    /** An earlier import can have made a monitor of an alarm that no longer reports an outage. */
    private void disableSilentMonitors(UnfitEntries unfit) {
        List<YamlMap> monitors = file.get("monitoring") instanceof YamlList list ? list.maps() : List.of();
        for (YamlMap each : monitors) {
            String name = each.text("name");
            if (sketch.alarmNames.contains(name)
                    && sketch.monitors.stream()
                            .noneMatch(imported -> imported.text("name").equals(name))) {
                unfit.disable("monitoring", each);
            }
        }
    }

    /** Each limit that the user has stated stays, whether for one disruption type or in general. The policy gives the other limits. */
    private void objectives() {
        YamlMap objectives = file.get("objectives") instanceof YamlMap own ? own : new YamlMap();
        String before = objectives.toString();
        YamlMap merged = withoutImported(objectives);
        sketch.objectives.forEach((type, limits) -> {
            YamlNode stated = merged.get(type.label());
            YamlMap objective = stated instanceof YamlMap own ? new YamlMap().putAll(own) : new YamlMap().flow();
            limits.forEach((key, limit) -> {
                String note = SOURCE_NOTE + limit.source();
                if (objective.has(key) || merged.has(key)) {
                    changes.add("the scenario's own " + key + " for " + type.label() + " replaces that of "
                            + limit.source());
                } else if (stated instanceof YamlMap) {
                    merged.put(
                            type.label(),
                            objective.put(key, YamlNode.of(limit.value()).note(note)));
                } else {
                    merged.put(type.label(), objective.put(key, limit.value()).note(note));
                }
            });
        });
        if (!merged.toString().equals(before) && (!sketch.objectives.isEmpty() || before.contains(SOURCE_NOTE))) {
            file.put("objectives", merged.isEmpty() ? null : merged.blankLine());
        }
    }

    /** Returns the objectives without the types and limits that an earlier import wrote. */
    private static YamlMap withoutImported(YamlMap objectives) {
        YamlMap own = new YamlMap().putAll(objectives);
        for (String type : objectives.keys()) {
            if (objectives.get(type).hasNote(SOURCE_NOTE)) {
                own.remove(type);
            } else if (objectives.get(type) instanceof YamlMap limits) {
                List.copyOf(limits.keys()).stream()
                        .filter(each -> limits.get(each).hasNote(SOURCE_NOTE))
                        .forEach(limits::remove);
            }
        }
        return own;
    }

    private void openFindings() {
        YamlMap imported = new YamlMap();
        if (file.get("imported") instanceof YamlMap earlier) {
            imported.putAll(earlier);
        }
        OpenFindingList.replace(imported, false, sketch.inventory.openFindings());
        file.put("imported", imported.isEmpty() ? null : imported.blankLine());
    }

    private void faults() {
        for (SketchedFault imported : sketch.faults) {
            section("faults")
                    .elements()
                    .removeIf(each ->
                            each instanceof YamlMap fault && imported.id().equals(fault.text("id")));
        }
        long begin = base.warmupNanos() / SECOND + LEAD_SECONDS;
        long tail = sketch.firstCluster().kind() == ResourceKind.AURORA_INSTANCE ? RDS_TAIL_SECONDS : TAIL_SECONDS;
        long end = 0;
        for (SketchedFault each : sketch.faults) {
            section("faults")
                    .add(new YamlMap()
                            .put("id", each.id())
                            .put("at", begin + each.startSeconds() + "s")
                            .put("for", each.seconds() == 0 ? null : each.seconds() + "s")
                            .put(each.kind(), each.arguments()));
            end = Math.max(end, begin + each.startSeconds() + each.seconds() + tail);
        }
        if (file.has("duration") && end * SECOND > base.durationNanos()) {
            file.put("duration", end + "s");
            if (!isNew) {
                changes.add("the duration is now " + end + "s, to include the FIS experiment");
            }
        }
    }

    private YamlList section(String key) {
        if (!file.has(key)) {
            file.put(key, new YamlList().blankLine());
        }
        return file.list(key);
    }

    /** DSQL would reject Aurora's recovery procedures during the run, which leaves the objectives unverified. */
    private void disableAuroraOrders(UnfitEntries unfit) {
        if (!sketch.database.isDsql() || base.topology().design().family() == Architecture.Family.DSQL) {
            return;
        }
        for (String section : List.of("faults", "operations", "monitoring")) {
            List<YamlMap> entries = file.get(section) instanceof YamlList list ? list.maps() : List.of();
            for (YamlMap each : entries) {
                YamlMap order = each.get("action") instanceof YamlMap action ? action : each;
                if (Stream.of("failover", "switchover", "promote-reader", "add-instance", "upgrade", "blue-green")
                        .anyMatch(order::has)) {
                    unfit.disable(section, each);
                }
            }
        }
    }

    private void caveats() {
        List<YamlNode> caveats = section("caveats").elements();
        caveats.removeIf(each -> String.valueOf(each.text()).startsWith(CAVEAT_PREFIX));
        List<String> texts = new ArrayList<>();
        if (file.list("workload").maps().stream().anyMatch(each -> "placeholder".equals(each.text("name")))) {
            texts.add("the workload is a placeholder, because the files do not describe one");
        }
        sketch.inventory.findings().forEach(each -> texts.add(each.address() + ": " + each.message()));
        texts.addAll(sketch.caveats);

        texts.forEach(each -> caveats.add(YamlNode.of(CAVEAT_PREFIX + UserText.printable(each))));
        if (caveats.isEmpty()) {
            file.remove("caveats");
        }
    }
}
