package dsqlsim.parquet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dsqlsim.parquet.ParquetColumn.ValueKind;
import dsqlsim.testing.ExternalTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ParquetFileTest {
    @TempDir
    private Path folder;

    /** Columns of every kind: all alike, all different, long and short stretches, with gaps, and empty. */
    private static List<ParquetColumn> table(int rows) {
        Random random = new Random(rows);
        ParquetColumn number = new ParquetColumn("row", ValueKind.WHOLE);
        ParquetColumn same = new ParquetColumn("same", ValueKind.TEXT);
        ParquetColumn drawn = new ParquetColumn("drawn, really", ValueKind.NUMBER);
        ParquetColumn stretches = new ParquetColumn("stretches", ValueKind.TEXT);
        ParquetColumn none = new ParquetColumn("none", ValueKind.TEXT);
        int left = 0;
        int value = 0;
        for (int row = 0; row < rows; row++) {
            if (left == 0) {
                left = 1 + random.nextInt(20);
                value = random.nextInt(40);
            }
            left--;
            number.add((long) row - 3);
            same.add("über (us-east-1, write)");
            drawn.add(random.nextInt(4) == 0 ? null : (Double) random.nextGaussian());
            stretches.add(value == 0 ? null : "v" + value);
            none.add(null);
        }
        return List.of(number, same, drawn, stretches, none);
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 7, 8, 9, 100, 5_000})
    void readsWhatItWrote(int rows) throws IOException {
        List<ParquetColumn> table = table(rows);
        Map<String, ParquetColumn> read = ParquetFile.read(ParquetFile.write(table, "test"));
        assertThat(read.keySet()).containsExactly("row", "same", "drawn, really", "stretches", "none");
        for (ParquetColumn each : table) {
            ParquetColumn other = read.get(each.name());
            assertThat(other.size()).isEqualTo(rows);
            for (int row = 0; row < rows; row++) {
                assertThat(other.get(row)).as("%s %d", each.name(), row).isEqualTo(each.get(row));
            }
        }
    }

    /** Another program's reader finds the same. */
    @ParameterizedTest
    @ValueSource(ints = {1, 9, 5_000})
    @Tag("slow")
    void duckDbReadsTheSame(int rows) throws IOException, SQLException {
        ExternalTool.DUCKDB.require(DriverManager.drivers()
                .anyMatch(each -> each.getClass().getName().contains("DuckDB")));
        List<ParquetColumn> table = table(rows);
        Path file = folder.resolve("table.parquet");
        Files.write(file, ParquetFile.write(table, "test"));
        try (Connection connection = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("SELECT * FROM '" + file + "' ORDER BY \"row\"")) {
            for (int row = 0; row < rows; row++) {
                assertThat(result.next()).isTrue();
                for (int column = 0; column < table.size(); column++) {
                    assertThat(result.getObject(column + 1))
                            .as("%s %d", table.get(column).name(), row)
                            .isEqualTo(table.get(column).get(row));
                }
            }
            assertThat(result.next()).isFalse();
        }
    }

    @Test
    void whatIsAlikeTakesNoSpace() {
        ParquetColumn same = new ParquetColumn("same", ValueKind.NUMBER);
        for (int row = 0; row < 100_000; row++) {
            same.add(row < 50_000 ? 1.5 : 2.5);
        }
        assertThat(ParquetFile.write(List.of(same), "test")).hasSizeLessThan(300);
    }

    @Test
    void aFileThatIsCutShortIsRefused() {
        byte[] whole = ParquetFile.write(table(100), "test");
        for (int length : new int[] {0, 3, 10, whole.length / 2, whole.length - 1}) {
            assertThatThrownBy(() -> ParquetFile.read(Arrays.copyOf(whole, length)))
                    .as("%d bytes", length)
                    .isInstanceOf(IOException.class);
        }
    }
}
