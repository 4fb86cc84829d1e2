package dsqlsim.explore;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.files.OutputFormat;
import dsqlsim.ledger.PlantedBug;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class KillTableTest {
    private static final Path PAGE = Path.of("../../docs/contributors/testing.md");

    @Test
    void aMissingRowIsAddedAndOlderRowsAreKept(@TempDir Path folder) throws Exception {
        List<String> older = Stream.of(PlantedBug.values())
                .filter(bug -> bug != PlantedBug.NONE && bug != PlantedBug.ACK_BEFORE_QUORUM)
                .map(bug -> "| `" + bug.label() + "` | not found | 0 of 1 seeds | more than 1 | - |")
                .toList();
        Path file = Files.write(folder.resolve("table.md"), older);

        new KillTable(file, null, 41, 1, 1, 1).write(bug -> {});

        assertThat(Files.readAllLines(file))
                .containsAll(older)
                .filteredOn(line -> line.startsWith("| `") && !older.contains(line))
                .singleElement()
                .asString()
                .startsWith("| `ack-before-quorum` |");
        assertThat(OutputFormat.KILL_TABLE.matches(file)).isTrue();
    }

    @Test
    void theManualHasARowForEveryBug() throws IOException {
        assertThat(Files.readString(PAGE))
                .contains(Stream.of(PlantedBug.values())
                        .filter(bug -> bug != PlantedBug.NONE)
                        .map(bug -> "\n| `" + bug.label() + "` | ")
                        .toList());
    }

    @Test
    @Tag("long")
    void aDeletedRowOfTheManualReturnsAndTheOtherTextStays(@TempDir Path folder) throws Exception {
        String row = "(?m)^\\| `ack-before-quorum` .*\n";
        String page = Files.readString(PAGE);
        String storedPage =
                page.replaceFirst(row, "").replace("scenario |\n|---|", "scenario | version (model) |\n|---|---|");
        Path file = Files.writeString(folder.resolve("page.md"), storedPage);
        assertThat(OutputFormat.KILL_TABLE.matches(file)).isTrue();

        new KillTable(file, null, 41, 1, 1, 1).write(bug -> {});

        assertThat(Files.readString(file).replaceFirst(row, "ROW")).isEqualTo(page.replaceFirst(row, "ROW"));
    }
}
