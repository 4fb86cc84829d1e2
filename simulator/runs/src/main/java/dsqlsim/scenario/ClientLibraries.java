package dsqlsim.scenario;

import java.util.ArrayList;
import java.util.List;

/** The libraries that {@code client} accepts. */
public final class ClientLibraries {
    private ClientLibraries() {}

    /** The names, without versions. */
    public static List<String> names() {
        return ClientPreset.ALL.stream().map(ClientPreset::name).distinct().toList();
    }

    /** The names, then every {@code name@version}. */
    public static List<String> words() {
        List<String> words = new ArrayList<>(names());
        ClientPreset.ALL.forEach(each -> words.add(each.id()));
        return words;
    }
}
