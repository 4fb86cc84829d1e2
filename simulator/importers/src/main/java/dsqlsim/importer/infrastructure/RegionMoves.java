package dsqlsim.importer.infrastructure;

import dsqlsim.world.Geography;
import dsqlsim.yaml.YamlList;
import dsqlsim.yaml.YamlMap;
import dsqlsim.yaml.YamlNode;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Maps the regions of an existing scenario to those of the imported topology. */
final class RegionMoves {
    private static final Pattern PLACE =
            Pattern.compile("(?<![\\w-])(" + ResourceAttribute.REGION + ")([a-z]?)(?![\\w-])");

    /** The successor of each region that the new topology lacks. No two regions have the same successor. */
    private final Map<String, String> successors = new LinkedHashMap<>();

    private final List<String> regions;

    /** The regions in which the scenario has clients without an endpoint. They stay where they are. */
    private final List<String> clientRegions;

    RegionMoves(Geography old, SystemSketch sketch) {
        regions = sketch.regions;
        clientRegions = old.clientRegions();
        Iterator<String> free = regions.stream()
                .filter(each -> !old.fullRegionNames().contains(each))
                .iterator();
        for (String each : old.fullRegionNames()) {
            if (!regions.contains(each) && free.hasNext()) {
                successors.put(each, free.next());
            }
        }
        if (old.witnessName() != null && !clientRegions.contains(old.witnessName())) {
            sketch.witness
                    .filter(each -> !each.equals(old.witnessName()))
                    .ifPresent(each -> successors.put(old.witnessName(), each));
        }
    }

    Map<String, String> successors() {
        return successors;
    }

    /** Returns the region that takes the place of an old one, or nothing if the topology has shrunk. */
    Optional<String> of(String region) {
        return Optional.of(successors.getOrDefault(region, region))
                .filter(each -> regions.contains(each) || clientRegions.contains(each));
    }

    /** Renames the regions and zones in all values of a section. Comments stay, except at the end of a changed value. */
    void rename(YamlMap parent, String key) {
        if (parent.has(key)) {
            YamlNode renamed = renamed(parent.get(key));
            if (renamed != parent.get(key)) {
                parent.put(key, renamed);
            }
        }
    }

    private YamlNode renamed(YamlNode node) {
        if (node instanceof YamlMap map) {
            map.keys().stream()
                    .filter(each -> !each.equals("id") && !each.equals("name"))
                    .forEach(each -> rename(map, each));
        } else if (node instanceof YamlList list) {
            list.elements().replaceAll(this::renamed);
        } else {
            String text = PLACE.matcher(node.text())
                    .replaceAll(place -> successors.getOrDefault(place.group(1), place.group(1)) + place.group(2));
            return text.equals(node.text()) ? node : YamlNode.of(text);
        }
        return node;
    }
}
