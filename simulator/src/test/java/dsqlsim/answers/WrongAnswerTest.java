package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.explore.SourcePatch;
import dsqlsim.kernel.Simulation.SimulationFailure;
import java.io.IOException;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Mutation tests of the answers. The named property must find each mutant in {@code wrong-answers}, on generated systems. */
@Tag("slow")
public class WrongAnswerTest {
    private static final Path MUTANTS = Path.of("src/test/resources/dsqlsim/wrong-answers");

    @TestFactory
    @Tag("long")
    Stream<DynamicTest> isFound(@TempDir Path folder) throws IOException {
        return mutants().stream()
                .filter(each -> each.getFileName()
                        .toString()
                        .matches(".*(" + System.getProperty("dsqlsim.wrong-answer", "") + ").*"))
                .map(file -> DynamicTest.dynamicTest(file.getFileName().toString(), () -> {
                    List<String> lines = lines(file);
                    try (URLClassLoader loader = patch(lines).load(folder.resolve(file.getFileName()))) {
                        String found = (String) loader.loadClass(getClass().getName())
                                .getMethod("find", String.class)
                                .invoke(null, lines.get(0));
                        assertThat(found)
                                .as("the system on which %s fails", lines.get(0))
                                .isNotEmpty();
                        System.out.println(file.getFileName() + " was found on system " + found);
                        // The mutant must be the reason.
                        property(lines.get(0)).check(system(found));
                    }
                }));
    }

    @Test
    void eachFitsTheSource(@TempDir Path folder) throws IOException {
        for (Path file : mutants()) {
            assertThat(patch(lines(file)).write(Files.createDirectory(folder.resolve(file.getFileName()))))
                    .isNotEmpty();
        }
    }

    /** Returns the seed or name of a system on which a property fails; empty without one. It runs in the mutated program. */
    public static String find(String line) throws Exception {
        String recorded = line.contains(" ") ? line.split(" ", -1)[1] : "0";
        if (fails(line, system(recorded))) {
            return recorded;
        }
        for (UserSystem each : UserSystem.sequence(Integer.getInteger("dsqlsim.wrong-answer.systems", 1000))) {
            if (fails(line, each)) {
                return Long.toString(each.seed);
            }
        }
        return "";
    }

    private static UserSystem system(String seedOrName) {
        return seedOrName.matches("[0-9]+")
                ? new UserSystem(Long.parseLong(seedOrName), Map.of())
                : StoredSystem.read(seedOrName).system();
    }

    private static boolean fails(String line, UserSystem system) throws Exception {
        try {
            property(line).check(system);
            return false;
        } catch (AssertionError expected) {
            return true;
        } catch (SimulationFailure e) {
            if (e.getCause() instanceof AssertionError) {
                return true; // The mutant broke an invariant.
            }
            throw e;
        }
    }

    private static AnswerProperty property(String line) throws ReflectiveOperationException {
        return AnswerProperty.named(line.split(" ", -1)[0]);
    }

    private static List<Path> mutants() throws IOException {
        try (Stream<Path> files = Files.list(MUTANTS)) {
            return files.sorted().toList();
        }
    }

    /** A file has comments, the class of the property, and a patch. The class can be followed by a seed or a stored system to try first. */
    private static List<String> lines(Path file) throws IOException {
        return Files.readAllLines(file).stream()
                .filter(each -> !each.startsWith("#"))
                .toList();
    }

    private static SourcePatch patch(List<String> lines) {
        return new SourcePatch(lines.subList(1, lines.size()));
    }
}
