package dsqlsim;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.testing.MainSources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The artifact dsqlsim-simulator contains the modules and Jackson, so its POM must name each other library that they use. */
class LibraryDependenciesTest {
    private static final Pattern REQUIRED = Pattern.compile(
            "<dependency>\\s*<groupId>([^<]+)</groupId>\\s*<artifactId>([^<]+)</artifactId>(?s:(.*?))</dependency>");

    @Test
    void usersGetEachLibraryExceptJackson() throws IOException {
        Set<String> used = new TreeSet<>();
        for (Path sources : MainSources.roots()) {
            used.addAll(libraries(sources.resolve("../../../pom.xml")));
        }
        assertThat(used.removeIf(each -> each.startsWith("tools.jackson.core:")))
                .isTrue();

        assertThat(libraries(Path.of("library/pom.xml"))).containsExactlyInAnyOrderElementsOf(used);
    }

    private static List<String> libraries(Path pom) throws IOException {
        return REQUIRED.matcher(Files.readString(pom))
                .results()
                .filter(each -> !each.group(1).equals("io.dsqlsim"))
                .filter(each ->
                        !each.group(3).contains("<scope>test") && !each.group(3).contains("<optional>"))
                .map(each -> each.group(1) + ":" + each.group(2))
                .toList();
    }
}
