package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import dsqlsim.scenario.InvalidScenario;
import dsqlsim.testing.Campaign;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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

    /** Returns the property of a test class in this package. */
    static AnswerProperty named(String simpleName) throws ReflectiveOperationException {
        return Class.forName("dsqlsim.answers." + simpleName)
                .asSubclass(AnswerProperty.class)
                .getDeclaredConstructor()
                .newInstance();
    }

    /** Saves a failing system under its seed, and returns its file. */
    private static Path write(StoredSystem system) throws IOException {
        return FailingInput.save(Long.toString(system.seed()), system.text());
    }

    /**
     * Checks all systems before it fails, and saves each failing system as a {@link FailingInput}. A known fault is printed, and is no
     * failure.
     *
     * @return the names of the {@linkplain UnresolvedInput known faults} among the systems
     */
    @CanIgnoreReturnValue
    default List<String> checkAll(List<UserSystem> systems) throws Exception {
        List<String> failures = new ArrayList<>();
        List<String> known = new ArrayList<>();
        for (UserSystem each : systems) {
            Campaign.running("-Ddsqlsim.answers.only=" + each.seed);
            try {
                check(each);
            } catch (AssertionError | InvalidScenario e) {
                StoredSystem stored = each.store();
                String failure = String.valueOf(e.getMessage()).replaceAll("\\s+", " ");
                Optional<UnresolvedInput> input = UnresolvedInput.matching(stored, failure);
                if (input.isPresent()) {
                    known.add(input.get().name());
                } else {
                    failures.add(write(stored) + ": " + failure);
                }
            } catch (RuntimeException e) {
                failures.add(write(each.store()) + ": " + e + " at "
                        + Stream.of(e.getStackTrace()).limit(5).toList());
            }
        }
        if (!known.isEmpty()) {
            System.out.println("Known faults in " + known.size() + " of " + systems.size() + " systems: " + known);
        }
        if (!failures.isEmpty()) {
            throw new AssertionError(
                    failures.size() + " of " + systems.size() + " systems:\n" + String.join("\n", failures));
        }
        return known;
    }
}
