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

@Tag("slow")
class ShortenedBaselineTest {
    private static final String SYSTEM = OneSeed.scenario("""
            dsqlsim: 1
            duration: 60s
            topology: {architecture: aurora-multi-az, regions: [us-east-1]}
            workload: [{name: app, arrivals: 10/s, timeout: 2s, transactions: {writes: 1}}]
            faults: [{at: 5s, for: 20s, pause: {role: writer}}]
            """);

    @Test
    void aRunThatEndsDuringItsOutageKeepsTheBaseline(@TempDir Path folder) throws IOException {
        Path file = folder.resolve("baseline.json");
        CommandAnswer.of(SYSTEM + "name: app", "run", "--json=" + file);
        String stored = Files.readString(file);

        CommandAnswer answer = CommandAnswer.of(
                SYSTEM + "name: app", "run", "--set=duration=10s", "--baseline=" + file, "--json=" + file);

        assertThat(answer.status()).isOne();
        assertThat(answer.text()).containsIgnoringWhitespaces("recovery: measured before, not seen now");
        assertThat(file).hasContent(stored);
    }
}
