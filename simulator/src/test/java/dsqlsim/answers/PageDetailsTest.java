package dsqlsim.answers;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.CommandAnswer;
import dsqlsim.testing.OneSeed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The details of a run's page give each figure once, and name what they mean. */
@Tag("slow")
class PageDetailsTest {
    private static final String HOT_ROW = """
            dsqlsim: 1
            duration: 22s
            topology: {architecture: dsql-single-region, regions: [us-east-1]}
            workload: [{name: app, arrivals: 60/s, transactions: {writes: 1, work: 20ms}, keys: {space: 1000}, retry: none}]
            faults: [{id: hot, at: 6s, for: 8s, hot-keys: {keys: 1, share: 50%}}]
            """;

    @TempDir
    private Path folder;

    @Test
    void onlyTheTableOfPeriodsDividesCommitsAndTransactions() throws IOException {
        Path file = folder.resolve("run.html");
        CommandAnswer answer = CommandAnswer.of(OneSeed.scenario(HOT_ROW), "run", "--html=" + file);
        assertThat(file).as(answer.text()).exists();

        assertThat(Files.readString(file).replace('\u00a0', ' '))
                .contains("Write p99", ">commit in the whole run", ">transaction in the whole run", ">begin during hot")
                .contains("main/0 is the row with the key 0 in the table main.")
                .doesNotContain(">commit before any fault", ">transaction during hot", "ms / ", "Longest outage</li>");
    }
}
