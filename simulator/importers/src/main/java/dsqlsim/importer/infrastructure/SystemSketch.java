package dsqlsim.importer.infrastructure;

import com.google.common.base.CharMatcher;
import dsqlsim.fault.Disruption;
import dsqlsim.importer.infrastructure.ResourceInventory.FindingEffect;
import dsqlsim.importer.infrastructure.ResourceInventory.ResourceFate;
import dsqlsim.ledger.AssumedValue;
import dsqlsim.scenario.OpenFinding.AffectedRuns;
import dsqlsim.vocabulary.RdsDeployment;
import dsqlsim.yaml.YamlMap;
import dsqlsim.yaml.YamlNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The parts of a scenario that the infrastructure determines. The translators of the import fill it in. */
final class SystemSketch {
    /** A model parameter, with the address of the resource that gave it. */
    record SketchedSetting(String value, String source) {}

    /**
     * DNS routing.
     *
     * @param endpoints the regions in failover order, each with its weight
     * @param operated true if DNS fails over once an operator acts, and no sooner
     */
    record SketchedRouting(
            String policy, Map<String, Integer> endpoints, List<CloudResource> records, Set<String> operated) {}

    /** A fault, with its times from the start of its experiment. */
    record SketchedFault(String id, long startSeconds, long seconds, String kind, YamlMap arguments) {}

    final ImportedDatabase database;
    final ResourceInventory inventory;

    /** The regions of the topology, with the primary first. A region that holds only backup copies comes last. */
    final List<String> regions;

    final Map<String, SketchedSetting> settings = new LinkedHashMap<>();

    /** Settings that follow from the absence of a resource. They do not replace a value that the user has written. */
    final Map<String, SketchedSetting> fallbacks = new LinkedHashMap<>();

    /** Settings that return to their default unless the import sets them, because the files rule out another value. */
    final Set<String> cleared = new LinkedHashSet<>();

    /** The RTO and the RPO of each disruption type, by their keys in a scenario. */
    final Map<Disruption, Map<String, SketchedSetting>> objectives = new EnumMap<>(Disruption.class);

    /** The name that the monitor of each alarm in the files has, or would have. */
    final List<String> alarmNames = new ArrayList<>();

    final List<YamlMap> monitors = new ArrayList<>();
    final List<SketchedFault> faults = new ArrayList<>();
    final Set<String> caveats = new LinkedHashSet<>();
    /** True if read-only transactions use the read-only endpoint of RDS Proxy. */
    boolean readsFromReaders;

    Optional<String> witness = Optional.empty();
    Optional<SketchedRouting> routing = Optional.empty();

    SystemSketch(ImportedDatabase database, ResourceInventory inventory) {
        this.database = database;
        this.inventory = inventory;
        regions = new ArrayList<>(database.regions());
    }

    /** Returns the regions that have an endpoint, with the primary first. */
    List<String> endpoints() {
        return List.copyOf(regions.subList(0, database.regions().size()));
    }

    /** Returns the cluster of the first region that has one in the files. */
    CloudResource firstCluster() {
        return regions.stream()
                .flatMap(each -> database.clusterIn(each).stream())
                .findFirst()
                .orElseThrow();
    }

    boolean isMysql() {
        return Stream.of("aurora-mysql", "aurora").anyMatch(firstCluster().get("engine")::is);
    }

    /** Returns the name of RDS, or else the architecture's id. */
    String databaseName() {
        return RdsDeployment.of(
                        database.architecture(),
                        id -> settings.containsKey(id) ? settings.get(id).value() : "")
                .titleOr(database.architecture());
    }

    void moveFirst(String region) {
        if (regions.remove(region)) {
            regions.add(0, region);
        }
    }

    /** Sets a value that the files do not state, and marks it as a guess. */
    void assume(String id, Object value, CloudResource source) {
        set(id, AssumedValue.of(YamlNode.of(value).text()), source);
    }

    /** Sets a value that the files state, or that is AWS's documented default for an attribute which they omit. */
    void set(String id, Object value, CloudResource source) {
        settings.put(id, new SketchedSetting(YamlNode.of(value).text(), source.address()));
    }

    void exact(CloudResource resource, String result) {
        inventory.mark(resource, ResourceFate.EXACT, result);
    }

    /**
     * Marks a resource as approximated, with a caveat. An assumption that can turn a FAIL into a PASS needs a finding.
     */
    void approximate(CloudResource resource, String assumption) {
        inventory.mark(resource, ResourceFate.APPROXIMATED, assumption);
        caveats.add(assumption);
    }

    /** States an assumption in a caveat if it is safe, and otherwise in an open finding that names what to check. */
    void approximate(CloudResource resource, String assumption, boolean isSafe, FindingKind kind, String check) {
        if (isSafe) {
            approximate(resource, assumption);
        } else {
            report(kind, resource, assumption + ". Check " + check);
        }
    }

    /** Records a finding. The resource of an open one is not exact. */
    void report(FindingKind kind, CloudResource resource, String message) {
        report(kind, affectedBy(kind, resource), resource, message);
    }

    /** A parameter of Aurora's secondary matters only to runs that use another region. */
    private AffectedRuns affectedBy(FindingKind kind, CloudResource resource) {
        boolean isOfSecondary = kind == FindingKind.UNVERIFIED_PARAMETER
                && !database.isDsql()
                && resource.kind() != ResourceKind.GLOBAL_CLUSTER
                && !resource.mayBeIn(firstCluster().region());
        return isOfSecondary ? AffectedRuns.OTHER_REGION : kind.affects;
    }

    /** Writes an open finding or a caveat for each unread attribute. Call it after all translators. */
    void reportAttributes() {
        for (CloudResource each : inventory.listAttributes()) {
            List<String> safe = new ArrayList<>(each.reportedAttributes());
            List<String> open = each.unverifiedAttributes();
            FindingKind.unverified(each.kind()).filter(_ -> !open.isEmpty()).ifPresent(kind -> {
                String message = ResourceInventory.notSimulated(open) + ". Check the effect on your objectives";
                inventory.report(kind, affectedBy(kind, each), each.declaration(), message);
                safe.removeAll(open);
            });
            if (!safe.isEmpty()) {
                caveats.add(each.address() + ": " + ResourceInventory.notSimulated(safe));
            }
        }
    }

    void report(FindingKind kind, AffectedRuns affects, CloudResource resource, String message) {
        inventory.report(kind, affects, resource.declaration(), message);
        if (kind.effect == FindingEffect.OPEN) {
            inventory.mark(resource, ResourceFate.APPROXIMATED, "see the finding " + kind.label());
        }
    }

    /** Returns a valid name of a scenario element, which {@code taken} does not hold yet. */
    static String name(String text, Collection<String> taken) {
        String plain = CharMatcher.is('-').trimFrom(text.replaceAll("[^A-Za-z0-9]+", "-"));
        String stem = plain.substring(0, Math.min(plain.length(), 80)).toLowerCase(Locale.ROOT);
        String name = stem;
        for (int i = 2; taken.contains(name); i++) {
            name = stem + "-" + i;
        }
        return name;
    }
}
