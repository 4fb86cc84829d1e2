package dsqlsim.serve;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.sql.SqlRules;
import dsqlsim.testing.FullCheck;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the scripts on row moves, locks, DDL, keys and transaction state. All share one cluster, in which DSQL's rules are off. */
@Tag("sampled")
class EngineScriptsTest {
    private static VirtualCluster served;

    @BeforeAll
    static void start() {
        served = new VirtualCluster("", SqlRules.bundled().without(List.of("all")));
    }

    @AfterAll
    static void stop() {
        served.close();
    }

    /** The gate runs every sixth script of each file. */
    static List<SessionScript> scripts() throws IOException {
        List<SessionScript> scripts = new ArrayList<>();
        for (String name : List.of("moves", "locks", "ddl", "keys", "state", "triggers")) {
            List<SessionScript> all = SessionScript.readResource(name + ".txt");
            for (int i = 0; i < all.size(); i++) {
                if (FullCheck.includes(i % 6 == 0)) {
                    scripts.add(all.get(i));
                }
            }
        }
        return scripts;
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scripts")
    void holds(SessionScript script) {
        VirtualClient cleaner = served.connect(0);
        cleaner.run("drop schema public cascade; create schema public");
        cleaner.session.disconnect();
        script.run(served);
        assertThat(served.cluster.recording().defects()).isEmpty();
    }
}
