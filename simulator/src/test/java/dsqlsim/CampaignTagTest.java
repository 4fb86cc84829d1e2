package dsqlsim;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** {@code .ci/full} selects tests by their tag, so an untagged campaign would never run at its full size. */
class CampaignTagTest {
    private static final Pattern SIZED = Pattern.compile("Campaign[.#](size|isFull)|\"dsqlsim[.]full\"");

    @Test
    void everyTestWithAFullSizeIsTagged() throws IOException {
        List<Path> sized = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of(".."))) {
            for (Path file : files.filter(CampaignTagTest::isTestClass).toList()) {
                if (SIZED.matcher(Files.readString(file)).find()) {
                    sized.add(file);
                }
            }
        }
        assertThat(sized)
                .isNotEmpty()
                .allSatisfy(file -> assertThat(Files.readString(file).contains("Tag(\"campaign\")"))
                        .as("%s has the tag", file)
                        .isTrue());
    }

    private static boolean isTestClass(Path file) {
        return file.toString().replace('\\', '/').matches("(?!.*/target/).*/src/test/java/.*Test[.]java");
    }
}
