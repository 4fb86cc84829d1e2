package dsqlsim.importer.infrastructure;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Maps the zones of a cluster to those of the model, which has the first instance in zone a and the others in the following zones. */
final class ZonePlacement {
    private static final List<String> LETTERS = List.of("a", "b", "c");

    private final String region;
    private final Optional<String> writerZone;

    /** The real zones, in the order of the simulated ones. */
    private final List<String> order = new ArrayList<>();

    /** {@code selected} are the zones in one of which an action of the experiment finds the writer; empty without such an action. */
    ZonePlacement(String region, List<CloudResource> instances, List<String> selected) {
        this.region = region;
        List<String> zones = instances.stream().map(ZonePlacement::zoneOf).toList();
        List<String> ofWriter = instances.stream()
                .filter(each -> each.get("writer").is("true"))
                .map(ZonePlacement::zoneOf)
                .toList();
        writerZone = Stream.of(selected, ofWriter, zones)
                .filter(each -> each.stream().distinct().count() == 1)
                .map(each -> each.get(0))
                .filter(this::isZone)
                .findFirst();
        // Without a known writer, any zone that can have it is a better guess than one that cannot.
        List<String> candidates = selected.isEmpty() ? zones : selected;
        order.add(writerZone
                .or(() -> candidates.stream()
                        .filter(each -> candidates.stream().allMatch(this::isZone))
                        .sorted()
                        .findFirst())
                .orElse(region + "a"));
        Stream.concat(
                        zones.stream().filter(this::isZone).sorted(),
                        LETTERS.stream().map(each -> region + each))
                .distinct()
                .filter(each -> !each.equals(order.get(0)))
                .forEachOrdered(order::add);
    }

    private static String zoneOf(CloudResource instance) {
        return instance.get("availability_zone").comparable().orElse("");
    }

    private boolean isZone(String name) {
        return name.matches(region + "[a-z]");
    }

    /** Returns true if the writer's zone has a letter that the model lacks. */
    boolean isWriterBeyondModel() {
        return !LETTERS.contains(order.get(0).substring(region.length()));
    }

    /** Returns true for the zones a to c, and for any other zone that has an instance. */
    boolean knows(String zone) {
        return order.contains(zone);
    }

    /** Returns the simulated zone of a known one. Zones beyond the third share the last. */
    String simulated(String zone) {
        return region + LETTERS.get(Math.min(order.indexOf(zone), LETTERS.size() - 1));
    }

    /** Returns true if a drill of some zones spares the writer only by assumption. */
    boolean mayMissWriter(List<String> zones) {
        return writerZone.isEmpty() && !zones.contains(order.getFirst());
    }

    /** Returns the caveat for a drill of some known zones. {@code role} names the cluster's first instance. */
    String caveat(List<String> zones, String role) {
        StringBuilder text = new StringBuilder();
        if (writerZone.isEmpty()) {
            text.append("the files do not place the " + role + ", so it is assumed to be "
                    + (zones.contains(order.get(0)) ? "in " + order.get(0) : "outside " + String.join(" and ", zones))
                    + " (--value ADDRESS.writer=true and --value ADDRESS.availability_zone=ZONE place it); ");
        }
        text.append("the simulated " + role + " is in zone a, and the readers are in the following zones");
        for (String each : zones) {
            if (!each.equals(simulated(each))) {
                text.append("; " + each + " is simulated as " + simulated(each));
            }
        }
        return text.toString();
    }
}
