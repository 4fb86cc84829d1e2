package dsqlsim.scenario;

import dsqlsim.ledger.AssumedValue;
import dsqlsim.yaml.YamlMap;
import java.util.List;
import java.util.stream.Stream;

/** Keeps the setting {@code route53.unchecked} valid in a file that loses regions. */
public final class UncheckedRegions {
    private static final String ID = "route53.unchecked";

    private UncheckedRegions() {}

    /** Removes the other regions from the setting, and removes the setting if no region remains. */
    public static void retain(YamlMap settings, List<String> regions) {
        String stated = settings.has(ID) ? AssumedValue.bare(settings.text(ID)) : "none";
        List<String> kept =
                Stream.of(stated.split(" +", -1)).filter(regions::contains).toList();
        String text = kept.isEmpty() ? "none" : String.join(" ", kept);
        if (!text.equals(stated)) {
            settings.put(ID, kept.isEmpty() ? null : text);
        }
    }
}
