package dsqlsim.refit;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.ledger.RegionSet;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.scenario.RdsInstance;
import dsqlsim.scenario.Scenario;
import dsqlsim.scenario.UncheckedRegions;
import dsqlsim.scenario.parse.ScenarioReader;
import dsqlsim.service.Order.ScheduledOrder;
import dsqlsim.text.Keywords;
import dsqlsim.vocabulary.RdsDeployment;
import dsqlsim.workload.WorkloadSpec;
import dsqlsim.world.Geography;
import dsqlsim.yaml.YamlList;
import dsqlsim.yaml.YamlMap;
import dsqlsim.yaml.YamlNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Makes the edits of a {@link Port} on a copy of the user's file. */
final class PortedFile {
    /** The sections that can name something which another architecture lacks. Each can refer only to those before it. */
    private static final List<String> SYSTEM_SECTIONS = List.of("cache", "monitoring", "operations");

    private static final List<String> EXPERIMENT_SECTIONS = List.of("faults", "expect", "risk", "sweep");

    private static final int DSQL_ZONES = 3;

    final List<String> edits = new ArrayList<>();
    final List<String> omissions = new ArrayList<>();

    /** The ids of the responses to faults that the architecture cannot follow. {@link OperatorPolicy} replaces them. */
    final List<String> replacedOrders;

    /** The planned operations that the architecture cannot follow. */
    final List<ScheduledOrder> untestedOperations;

    /** The scenario of the edited file. */
    final Scenario scenario;

    private final Scenario original;
    private final Architecture to;
    private final Geography places;
    private YamlMap file;

    /** The regions of the original that the edited file does not have. */
    private final List<String> removedRegions = new ArrayList<>();

    /** Throws if the system is invalid on the architecture, even without the sections that it can lose. */
    PortedFile(Scenario original, Architecture to, List<String> regions) throws InvalidScenario {
        this.original = original;
        this.to = to;
        this.places = original.topology().places();
        this.file = OverrideEdit.fileOf(original);
        moveTopology(regions);
        moveSettings(Stream.concat(regions.stream(), places.clientRegions().stream())
                .filter(each -> !removedRegions.contains(each))
                .toList());
        edits.addAll(new PortedClients(original, to, regions).write(file));
        removeMissingNames();
        PortedOrders orders = new PortedOrders(original, file);
        if (!orders.isEmpty()) {
            edits.addAll(orders.write(read(withoutOptionalSections(file.copy()))));
        }
        replacedOrders = orders.replaced;
        untestedOperations = orders.untested;
        omissions.addAll(orders.omissions);
        if (!isValid(file)) {
            keepValidEntries();
        }
        scenario = read(file);
    }

    String text() {
        return file.toString();
    }

    private void moveTopology(List<String> regions) {
        YamlMap topology = file.get("topology") instanceof YamlMap stated
                ? stated
                : file.putBefore("workload", "topology", new YamlMap().flow()).map("topology");
        topology.put("architecture", to.name());
        String home = regions.get(0);
        // Single-region DSQL can list further regions only for clients and backup copies.
        boolean onlyHome = to.family() == Family.DSQL
                && !to.span().several()
                && original.settings().text("backup.copy-to").equals("none")
                && original.workloads().stream().noneMatch(each -> each.runsInFurtherRegion(places));
        if (onlyHome) {
            removedRegions.addAll(regions.subList(1, regions.size()));
        }
        writeRegions(topology, onlyHome ? List.of(home) : regions);
        useThreeZones(topology);
        if (regions.size() > places.fullRegions()) {
            edits.add("adds " + regions.get(1) + ", the nearest region, because it needs a second one");
        } else if (!to.span().several() && regions.size() > 1) {
            edits.add("runs only in " + home + (onlyHome ? "" : "; clients in other regions connect across regions"));
        }

        String witness = places.witnessName();
        if (!to.span().needsWitness(regions.size())) {
            topology.remove("witness");
            if (witness != null) {
                if (!places.hostsClients(witness)) {
                    removedRegions.add(witness);
                }
                edits.add("does not use the witness " + witness);
            }
        } else if (witness == null) {
            topology.put("witness", RegionSet.witnessOf(regions).orElseThrow());
            edits.add("uses " + topology.text("witness") + " as its witness, because the scenario names none");
        }
    }

    /** DSQL's zones do not depend on the user's subnets. A hosted application would gain zones with it, so its topology stays. */
    private void useThreeZones(YamlMap topology) {
        if (to.family() != Family.DSQL
                || original.topology().design().family() == Family.DSQL
                || original.workloads().stream().anyMatch(WorkloadSpec::hosted)
                || !(topology.get("regions") instanceof YamlMap zones)) {
            return;
        }
        List<String> keys = zones.keys();
        for (int i = 0; i < Math.min(keys.size(), places.fullRegions()); i++) {
            if (places.zones(i) < DSQL_ZONES) {
                zones.map(keys.get(i)).put("zones", DSQL_ZONES);
                edits.add("has " + DSQL_ZONES + " zones in " + places.regionName(i) + ", as every DSQL cluster has");
            }
        }
    }

    /** A mapping of regions keeps their numbers of zones. */
    private void writeRegions(YamlMap topology, List<String> regions) {
        if (!(topology.get("regions") instanceof YamlMap zones)) {
            if (!topology.has("regions") || !regions.equals(places.fullRegionNames())) {
                topology.put("regions", regions);
            }
            return;
        }
        zones.keys().stream().skip(regions.size()).forEach(zones::remove);
        regions.stream()
                .skip(places.fullRegions())
                .forEach(each -> zones.map(each).flow());
    }

    private void moveSettings(List<String> regions) {
        YamlMap settings = file.has("settings") ? file.map("settings") : new YamlMap();
        boolean shortForm = to.name().equals(RdsDeployment.SHORT_FORM);
        for (String id : settings.keys()) {
            boolean ofRds = shortForm
                    ? id.equals(RdsDeployment.MULTI_AZ_SETTING)
                    : id.startsWith("rds.") && RdsInstance.of(original).isRds();
            if (ofRds || isMissing(settings.text(id))) {
                settings.remove(id);
                edits.add("does not use the setting " + id);
            }
        }
        UncheckedRegions.retain(settings, regions);
        CarriedFacts facts = new CarriedFacts(original, to);
        facts.settings.forEach(settings::put);
        edits.addAll(facts.sentences);
        file.putBefore("workload", "settings", settings.isEmpty() ? null : settings);
    }

    /** Removes the delays and clocks of missing places and roles, and removes those places from the lists of a fault. */
    private void removeMissingNames() {
        if (file.get("network") instanceof YamlMap network) {
            for (String pair : network.keys()) {
                if (Stream.of(pair.split(" - |<->|↔", -1)).anyMatch(this::isMissing)) {
                    network.remove(pair);
                    edits.add("has no link '" + pair + "'");
                }
            }
        }
        if (file.has("clocks")
                && file.list("clocks")
                        .elements()
                        .removeIf(each -> each instanceof YamlMap clock
                                && clock.keys().stream().map(clock::text).anyMatch(this::isMissing))) {
            edits.add("does not use the entries of 'clocks' for nodes that it lacks");
        }
        if (file.has("faults") && removeFromLists(file.list("faults"))) {
            edits.add(
                    "leaves " + String.join(" and ", removedRegions) + " out of the faults that also hit other places");
        }
    }

    /** Returns true if it removed a place. A list that would become empty stays, and so makes its fault invalid. */
    private boolean removeFromLists(YamlNode node) {
        List<YamlNode> children = List.of();
        boolean removed = false;
        if (node instanceof YamlMap map) {
            children = map.keys().stream().map(map::get).toList();
        } else if (node instanceof YamlList list) {
            children = list.elements();
            removed = !children.stream().allMatch(each -> isMissing(each.text()))
                    && children.removeIf(each -> isMissing(each.text()));
        }
        for (YamlNode each : children) {
            removed |= removeFromLists(each);
        }
        return removed;
    }

    /** Returns true for a place or role that only the original has. */
    private boolean isMissing(String text) {
        if (text == null) {
            return false;
        }
        String name = Keywords.fold(text.strip());
        return places.regionOf(name).filter(removedRegions::contains).isPresent()
                || (original.topology().design().roles().contains(name)
                        && !to.roles().contains(name));
    }

    /** Empties the optional sections, and then puts back each entry with which the file stays valid. */
    private void keepValidEntries() throws InvalidScenario {
        PortedOrders.writeNames(original, file);
        YamlMap whole = file.copy();
        read(withoutOptionalSections(file));
        optionalSections(whole).forEach(key -> putBack(key, whole));
        YamlMap failures = whole.map("objectives").map("failures");
        for (String id : failures.keys()) {
            if (!tryEdit(copy -> copy.map("objectives").map("failures").put(id, failures.get(id)))) {
                omissions.add("leaves out the objective of '" + id + "'");
            }
        }
    }

    private static List<String> optionalSections(YamlMap file) {
        return Stream.concat(SYSTEM_SECTIONS.stream(), EXPERIMENT_SECTIONS.stream())
                .filter(file::has)
                .toList();
    }

    /** Empties the optional sections of a file, and returns it. */
    private static YamlMap withoutOptionalSections(YamlMap file) {
        optionalSections(file).forEach(key -> file.put(key, isList(key) ? new YamlList() : null));
        if (file.get("objectives") instanceof YamlMap objectives) {
            objectives.remove("failures");
        }
        return file;
    }

    private static boolean isList(String section) {
        return !section.equals("cache") && !section.equals("sweep");
    }

    private void putBack(String section, YamlMap whole) {
        if (tryEdit(copy -> copy.put(section, whole.get(section)))) {
            return;
        }
        List<String> sentences = SYSTEM_SECTIONS.contains(section) ? edits : omissions;
        if (!isList(section)) {
            sentences.add("leaves out '" + section + "', which does not apply to it");
            return;
        }
        List<YamlNode> lost = addValid(section, whole.list(section).elements());
        if (section.equals("faults")) {
            lost.forEach(each -> omissions.add(omission(((YamlMap) each).text("id"))));
        } else if (!lost.isEmpty()) {
            sentences.add("leaves out " + lost.size() + " of the entries of '" + section
                    + "', which name parts that it lacks");
        }
        if (file.list(section).elements().isEmpty()) {
            file.remove(section);
        }
    }

    /** Adds the entries with which the file stays valid, and returns the others. It bisects, because each try parses the whole file. */
    private List<YamlNode> addValid(String section, List<YamlNode> entries) {
        if (tryEdit(copy -> entries.forEach(copy.list(section)::add))) {
            return List.of();
        }
        if (entries.size() <= 1) {
            return entries;
        }
        List<YamlNode> invalid = new ArrayList<>(addValid(section, entries.subList(0, entries.size() / 2)));
        invalid.addAll(addValid(section, entries.subList(entries.size() / 2, entries.size())));
        return invalid;
    }

    static String omission(String faultId) {
        return "leaves out the fault '" + faultId + "', which does not apply to it";
    }

    /** Makes an edit if the file stays valid. */
    private boolean tryEdit(Consumer<YamlMap> edit) {
        YamlMap copy = file.copy();
        edit.accept(copy);
        if (!isValid(copy)) {
            return false;
        }
        file = copy;
        return true;
    }

    private boolean isValid(YamlMap candidate) {
        try {
            read(candidate);
            return true;
        } catch (InvalidScenario e) {
            return false;
        }
    }

    private Scenario read(YamlMap candidate) throws InvalidScenario {
        return ScenarioReader.readPoint(original.source().path(), candidate.toString(), List.of());
    }
}
