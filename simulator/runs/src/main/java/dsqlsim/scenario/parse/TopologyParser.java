package dsqlsim.scenario.parse;

import dsqlsim.architecture.Architecture;
import dsqlsim.architecture.Architecture.Family;
import dsqlsim.architecture.Architecture.RegionSpan;
import dsqlsim.architecture.Topology;
import dsqlsim.ledger.AwsRegion;
import dsqlsim.ledger.RegionSet;
import dsqlsim.scenario.Architectures;
import dsqlsim.service.Order.ScheduledOrder;
import dsqlsim.text.Keywords;
import dsqlsim.world.Geography;
import dsqlsim.world.Geography.Region;
import dsqlsim.yaml.Cursor;
import dsqlsim.yaml.Shape;
import dsqlsim.yaml.ShapeKind;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;

/** Reads {@code topology}. */
final class TopologyParser {
    private static final int AUTO = 0;
    private static final int ZONES_USUAL = 3;
    private static final int ZONES_MAX = 9;
    private static final int REGIONS_MAX = 64;
    private static final Shape<String> REGION = new Shape<>(
            ShapeKind.OTHER,
            "the name of a region such as 'us-east-1'",
            text -> Optional.of(text)
                    .filter(each -> Keywords.fold(each).matches("[a-z][a-z0-9-]{0,40}")
                            || AwsRegion.at(each).isPresent()),
            "us-east-1",
            Shape.NAME.schema());

    /** The list of regions, if single-region DSQL has more than one. Only backup copies justify that. */
    private Cursor copyRegions;

    private int regionCount;

    /** True if the file has {@code cluster}. */
    private boolean statesAge;

    Topology parse(Cursor yaml) {
        return yaml.record(fields -> {
            Cursor architectureField = fields.optional(
                    "architecture",
                    "Architecture to simulate; `compare` replaces it. Default: DSQL for the given number of regions.");
            String given = architectureField.or("", Shape.word(Architectures.knownNames()));
            boolean single = given.equals(dsql(false).name());
            Cursor regionsField = fields.optional(
                    "regions",
                    "Regions that serve clients: a list of names, or a mapping from name to zone count. DSQL takes one, two or three.");
            List<Region> regions = regionsField.or(usual(single), TopologyParser::regions);
            Architecture design = Architectures.find(given).orElseGet(() -> dsql(regions.size() != 1));
            Cursor witnessField = fields.optional(
                    "witness",
                    "Region that holds only journal replicas. Three DSQL peers have none. Default: a region that DSQL can combine with two peers.");
            String witness = witnessField.or(usualWitness(design, regions), TopologyParser::name);
            int shards = size(
                    fields.optional(
                            "shards",
                            "Number of shards, each with an adjudicator and a journal. With auto, DSQL sizes and splits them by load. Default: auto."),
                    Topology.SHARDS_MAX);
            int partitions = size(
                    fields.optional(
                            "partitions",
                            "Number of storage partitions. With auto, DSQL sizes and splits them by load and data. Default: auto."),
                    Topology.PARTITIONS_MAX);
            Cursor clusterField = fields.optional(
                    "cluster",
                    "With established, automatic sizes start at what the load needs. With new, they start at 1. Default: new if an operation creates the cluster, else established.");
            statesAge = clusterField.present();
            Topology topology = new Topology(
                    design,
                    Geography.of(regions.isEmpty() ? usual(true) : regions, witness),
                    Math.max(1, shards),
                    Math.max(1, partitions),
                    shards == AUTO,
                    partitions == AUTO,
                    clusterField
                            .or("established", Shape.word(List.of("established", "new")))
                            .equals("new"));
            validate(fields, regionsField.present() ? regionsField : fields, witnessField, topology);
            return topology;
        });
    }

    private static int size(Cursor yaml, int most) {
        return yaml.or((long) AUTO, Shape.integer(1, most).orKeyword("auto", (long) AUTO))
                .intValue();
    }

    /** Returns the topology as a new cluster if an operation creates it, unless the file says that it is established. */
    Topology createdBy(List<ScheduledOrder> operations, Topology topology) {
        boolean created = operations.stream()
                .anyMatch(each -> each != null && each.order().action().equals("create"));
        if (statesAge || !created) {
            return topology;
        }
        return new Topology(
                topology.design(),
                topology.places(),
                topology.autoShards() ? 1 : topology.shards(),
                topology.autoPartitions() ? 1 : topology.partitions(),
                topology.autoShards(),
                topology.autoPartitions(),
                true);
    }

    /** The design of a scenario that names none. */
    private static Architecture dsql(boolean several) {
        return Architectures.of(Family.DSQL, several);
    }

    /** The topology of a scenario that says nothing about it. */
    static Topology usual() {
        return new Topology(dsql(true), Geography.of(usual(false), "us-west-2"), 1, 1, true, true, false);
    }

    private static List<Region> usual(boolean single) {
        Region first = Region.of("us-east-1", ZONES_USUAL);
        return single ? List.of(first) : List.of(first, Region.of("us-east-2", ZONES_USUAL));
    }

    /** The first region that goes with the others, or else with the first of them; null if none is known, or none is needed. */
    private static String usualWitness(Architecture design, List<Region> regions) {
        if (!design.span().needsWitness(regions.size())) {
            return null;
        }
        List<String> names = regions.stream().map(Region::name).toList();
        return RegionSet.witnessOf(names)
                .or(() -> RegionSet.witnessOf(names.subList(0, Math.min(1, names.size()))))
                .orElse(null);
    }

    private static List<Region> regions(Cursor yaml) {
        List<Region> regions = yaml.byForm(
                "a list of regions",
                null,
                list -> list.list(each -> Region.of(name(each), ZONES_USUAL)),
                mapping -> mapping.entries(TopologyParser::region));
        if (regions.isEmpty() && !yaml.refused()) {
            yaml.refuse("expected at least one region");
        }
        if (regions.size() > REGIONS_MAX) {
            yaml.refuse("expected at most " + REGIONS_MAX + " regions, not " + regions.size());
            return regions.subList(0, REGIONS_MAX);
        }
        return regions;
    }

    private static Region region(Cursor name, Cursor yaml) {
        int zones = yaml.record(fields -> fields.optional("zones", "Number of availability zones. Default: 3.")
                .or((long) ZONES_USUAL, Shape.integer(1, ZONES_MAX))
                .intValue());
        return Region.of(name(name), zones);
    }

    /** The name of a region; one that is nearly AWS's is a problem, and what follows is judged by what was meant. */
    private static String name(Cursor yaml) {
        String given = yaml.value(REGION);
        Optional<String> meant = AwsRegion.meant(given);
        meant.ifPresent(each -> yaml.refuse("unknown region '" + given + "'; did you mean '" + each + "'?"));
        return meant.orElse(Keywords.fold(given));
    }

    /** True if single-region DSQL has further regions, which hold only clients and backup copies. */
    boolean hasCopyRegions() {
        return copyRegions != null;
    }

    /** Rejects further regions of single-region DSQL unless they hold clients or backup copies. */
    void checkCopyRegions(boolean used, Cursor topology) {
        if (hasCopyRegions() && !used) {
            copyRegions.reject("expected one region for " + dsql(false).name() + ", not " + regionCount
                    + "; for one cluster in several regions, set 'architecture: "
                    + dsql(true).name()
                    + "'. Otherwise further regions need clients, or the setting backup.copy-to");
            topology.markIncomplete();
        }
    }

    private void validate(Cursor yaml, Cursor regions, Cursor witness, Topology topology) {
        List<String> names = topology.places().fullRegionNames();
        String witnessName = topology.places().witnessName();
        if (new LinkedHashSet<>(names).size() < names.size()) {
            regions.reject("a region is given twice");
        }
        if (witnessName != null && names.contains(witnessName)) {
            witness.reject("the witness '" + witnessName + "' is also a full region");
        }
        Architecture design = topology.design();
        RegionSpan span = design.span();
        // Designs for one region take the first of several, but a cluster of DSQL is either of one region or of
        // several.
        boolean exact = span.several() || design.family() == Family.DSQL;
        if (exact && !span.several() && names.size() > 1) {
            copyRegions = regions;
            regionCount = names.size();
        } else if (exact && (names.size() < span.least() || names.size() > span.most())) {
            regions.reject("expected " + inWords(span) + " for " + design.name() + ", not " + names.size());
        }
        boolean threePeers = span.witness() && !span.needsWitness(names.size()) && names.size() <= span.most();
        if (threePeers && witnessName != null) {
            witness.reject("three peer regions have no witness; remove 'witness', or list two regions");
        }
        if (span.needsWitness(names.size()) && witnessName == null) {
            yaml.reject(withoutWitness(names.get(0)));
            yaml.markIncomplete(); // The rules would also report too few regions for the journal.
        }
        if (exact && !span.several() && witnessName != null) {
            witness.reject("a single-region architecture has no witness");
        }
    }

    /** Explains why a cluster that starts in this region has no default witness. */
    private static String withoutWitness(String region) {
        if (AwsRegion.find(region).isEmpty()) {
            return "'witness' is missing, and there is no default witness for " + region;
        }
        String reason = RegionSet.hasDsql(region)
                ? "AWS lists no multi-region DSQL clusters in "
                : "Aurora DSQL is not available in ";
        return reason + region + " ('dsqlsim regions' lists the regions); to simulate it anyway, name a 'witness'";
    }

    private static String inWords(RegionSpan span) {
        if (span.least() == 2 && span.most() == 3) {
            return "two or three regions";
        }
        if (span.least() < span.most()) {
            return span.least() + " to " + span.most() + " regions";
        }
        return span.several() ? "two regions" : "one region";
    }
}
