package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.scenario.InvalidScenario;
import dsqlsim.testing.Campaign;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A property of the answers for a generated system. {@link WrongAnswerTest} also runs it on mutants. */
interface AnswerProperty {
    /** Throws an {@link AssertionError} if the property does not hold. */
    void check(UserSystem system) throws Exception;

    /** Checks stored systems. Fails if the property no longer uses all their draws. */
    default void checkStored(String... names) throws Exception {
        for (String name : names) {
            Campaign.running("the stored system " + name);
            StoredSystem stored = StoredSystem.read(name);
            UserSystem system = stored.system();
            check(system);
            assertThat(system.store().draws()).as("the used draws of %s", name).isEqualTo(stored.draws());
        }
    }

    /** Writes a failing system with the draws made so far, and returns its file. */
    static Path write(UserSystem system) throws IOException {
        Path file = Files.createDirectories(Path.of("target/answers")).resolve(system.seed + ".yaml");
        return Files.writeString(file, system.store().text());
    }

    /** Checks all systems before it fails, and writes each failing system to {@code target/answers} as a {@link StoredSystem}. */
    default void checkAll(List<UserSystem> systems) throws Exception {
        List<String> failures = new ArrayList<>();
        for (UserSystem each : systems) {
            Campaign.running("-Ddsqlsim.answers.only=" + each.seed);
            try {
                check(each);
            } catch (AssertionError | RuntimeException | InvalidScenario e) {
                failures.add(write(each) + ": "
                        + (e instanceof RuntimeException
                                ? e + " at "
                                        + Stream.of(e.getStackTrace()).limit(5).toList()
                                : e.getMessage().replaceAll("\\s+", " ")));
            }
        }
        if (!failures.isEmpty()) {
            throw new AssertionError(
                    failures.size() + " of " + systems.size() + " systems:\n" + String.join("\n", failures));
        }
    }
}
