package dsqlsim.architecture.dsql;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class LeadershipTest {
    @Test
    void theDocumentedDiagramIsThatOfTheTable() throws IOException {
        StringBuilder diagram = new StringBuilder("stateDiagram-v2\n    [*] --> follows\n");
        for (Leadership from : Leadership.values()) {
            for (Leadership to : Leadership.values()) {
                if (from.mayBecome(to)) {
                    diagram.append("    %s --> %s%n".formatted(from.label(), to.label()));
                }
            }
        }
        assertThat(Files.readString(Path.of("../docs/contributors/ARCHITECTURE.md"))
                        .lines())
                .containsAll(diagram.toString().lines().toList());
    }
}
