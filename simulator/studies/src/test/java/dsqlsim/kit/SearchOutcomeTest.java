package dsqlsim.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.report.SearchResult.SearchFinding;
import dsqlsim.report.Verdict;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The search from plain JUnit. */
@Tag("slow")
class SearchOutcomeTest {
    private static final String MINE = "src/test/resources/dsqlsim/kit/mine.yaml";
    private static final Dsqlsim SOUND = Dsqlsim.scenario(MINE);

    @Test
    @Tag("long")
    void aPassNamesTheCommandThatRepeatsIt() {
        SearchOutcome outcome = SOUND.explore(3, 7, "-flapping").meetsObjectives();
        assertThat(outcome.result().verdict()).isEqualTo(Verdict.MET);
        assertThat(outcome.toString())
                .contains("3 of 3 generated failures met", "tested 3 of", "Worst downtime")
                .endsWith("dsqlsim explore " + MINE + " --seed 7 --objectives --runs 3 --exclude flapping");
        assertThat(Dsqlsim.yaml(SOUND.toString()).explore(1, 7, "disk").result().reproduce())
                .endsWith("| dsqlsim explore - --seed 7 --objectives --runs 1 --kinds disk");
    }

    @Test
    void eachDistinctFindingIsReportedAndSaved() {
        SearchOutcome outcome = SOUND.set("workload.0.application", "{}")
                .set("objectives.infrastructure.rto", "2s")
                .explore(4, 1, "region", "instance");
        assertThat(outcome.result().findings()).hasSizeGreaterThan(1);
        for (SearchFinding each : outcome.result().findings()) {
            assertThatThrownBy(outcome::meetsObjectives)
                    .isInstanceOf(AssertionError.class)
                    .cause()
                    .hasMessageContainingAll(each.cause(), "again: " + each.reproduce(), "remedies: ");
            String file = each.reproduce().replaceAll("(?s).*assess (\\S+) .*", "$1");
            assertThat(Path.of(file)).isRelative();
            assertThatThrownBy(() -> Dsqlsim.scenario(file).run().meetsObjectives())
                    .hasMessageContaining("Objective missed");
        }
    }

    @Test
    void aSearchThatCouldProveNothingIsRefused() {
        assertThatThrownBy(() -> SOUND.explore(0, 1)).hasMessageContaining("at least one try");
        assertThatThrownBy(() -> SOUND.explore(1, 1, "zones")).hasMessageContaining("unknown kind 'zones'");
        assertThatThrownBy(() -> SOUND.set("objectives", "{}").explore(1, 1))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    @Tag("long")
    void theSearchNeedsNoJqwik() throws ReflectiveOperationException {
        Class<?> kit = new WithoutJqwik().loadClass(Dsqlsim.class.getName());
        Object system = kit.getMethod("scenario", String.class).invoke(null, MINE);
        Object flawed = kit.getMethod("set", String.class, String.class).invoke(system, "objectives.zone.rto", "2s");
        assertThat(kit.getMethod("explore", int.class, long.class, String[].class)
                        .invoke(flawed, 1, 1L, new String[] {"zone"}))
                .asString()
                .contains("Finding 1 of 1", "remedies: ");
    }

    /** Loads the kit again, and hides jqwik from it. */
    private static final class WithoutJqwik extends ClassLoader {
        @Override
        protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith("net.jqwik.")) {
                throw new ClassNotFoundException(name);
            } else if (!name.startsWith("dsqlsim.kit.")) {
                return Dsqlsim.class.getClassLoader().loadClass(name);
            }
            try (InputStream file = Dsqlsim.class.getResourceAsStream("/" + name.replace('.', '/') + ".class")) {
                byte[] code = file.readAllBytes();
                return defineClass(name, code, 0, code.length);
            } catch (IOException e) {
                throw new ClassNotFoundException(name, e);
            }
        }
    }
}
