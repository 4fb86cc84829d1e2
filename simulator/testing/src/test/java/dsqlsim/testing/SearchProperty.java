package dsqlsim.testing;

import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A test method that the search can draw.
 *
 * @param module the folder of the Maven module
 * @param className the qualified name of the top-level test class
 */
record SearchProperty(String module, SearchArea area, String className, String method) {
    String name() {
        return className.substring(className.lastIndexOf('.') + 1) + "#" + method;
    }

    /** Returns the command that runs one case again. */
    String command(int seed) {
        return ".ci/test '" + className + "#" + method + "' -D" + Campaign.SEED_OPTION + "=" + seed;
    }

    /** Returns whether the selector names this property's area, or matches it as {@code CLASS[#METHOD]} does in {@code .ci/test}. */
    boolean matches(String selector) {
        String glob = selector.contains("#") ? selector : selector + "#*";
        String pattern =
                Arrays.stream(glob.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining("[^#]*"));
        return selector.equals(areaName()) || (className + "#" + method).matches("(.*\\.)?" + pattern);
    }

    String areaName() {
        return area.name().toLowerCase(Locale.ROOT);
    }
}
