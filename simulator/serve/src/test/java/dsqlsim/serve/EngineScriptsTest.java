package dsqlsim.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import dsqlsim.serve.VirtualCluster.VirtualClient;
import dsqlsim.serve.sql.SqlRules;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the scripts on row moves, locks, DDL, keys and transaction state. All share one cluster, in which DSQL's rules are off. */
@Tag("slow")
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

    static List<SessionScript> scripts() throws IOException {
        List<SessionScript> scripts = new ArrayList<>();
        for (String name : List.of("moves", "locks", "ddl", "keys", "state")) {
            scripts.addAll(SessionScript.readAll(
                    Resources.toString(Resources.getResource(EngineScriptsTest.class, name + ".txt"), UTF_8)));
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
