package dsqlsim.importer.infrastructure;

import com.google.common.collect.ListMultimap;
import dsqlsim.importer.infrastructure.AttributeValue.TextValue;
import java.util.Locale;
import java.util.stream.Stream;

/** A list of attributes that need no open finding. The resource files explain the form of their entries. */
final class HarmlessAttributes {
    /** The attributes that cannot change a simulated result. */
    static final HarmlessAttributes UNREPORTED = new HarmlessAttributes("harmless-attributes.txt");

    /** The attributes that cannot turn a FAIL into a PASS. */
    static final HarmlessAttributes WITH_CAVEAT = new HarmlessAttributes("caveat-attributes.txt");

    private final ListMultimap<String, String> entries;

    private HarmlessAttributes(String file) {
        entries = NameLists.load(file);
    }

    boolean includes(ResourceKind kind, String path, AttributeValue value) {
        String name = comparable(path);
        return Stream.of("ALL", kind.name())
                .flatMap(each -> entries.get(each).stream())
                .anyMatch(entry -> matches(entry.split("=", 2), name, value));
    }

    private static boolean matches(String[] entry, String name, AttributeValue value) {
        String pattern = comparable(entry[0]);
        return (Arn.glob(pattern, name) || Arn.glob(pattern + ".*", name))
                && (entry.length == 1
                        || (value instanceof TextValue text
                                && Arn.glob(entry[1], text.text().toLowerCase(Locale.ROOT))));
    }

    /** Removes the usual differences between the two formats: letter case, underscores and plurals. */
    private static String comparable(String path) {
        return path.toLowerCase(Locale.ROOT).replace("_", "").replaceAll("s(?=\\.|$)", "");
    }
}
