package dsqlsim.spring;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The configuration that all instances of an application and its migrations share.
 *
 * @param sources the application class, and any further configuration classes
 * @param importers the test classes whose {@code @Import} annotations apply
 */
record AppDefinition(List<Class<?>> sources, List<Class<?>> importers, Map<String, String> properties) {
    AppDefinition {
        checkArgument(!sources.isEmpty(), "name at least one application class");
        sources = List.copyOf(sources);
    }

    /** A text that differs between definitions whose migrations may differ. */
    String describe() {
        return Stream.concat(sources.stream(), importers.stream())
                        .map(Class::getName)
                        .toList()
                + (properties.isEmpty() ? "" : " " + properties);
    }
}
