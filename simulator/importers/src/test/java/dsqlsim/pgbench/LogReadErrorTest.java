package dsqlsim.pgbench;

import static org.assertj.core.api.Assertions.assertThatIOException;

import dsqlsim.importer.logformat.LogReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class LogReadErrorTest {
    @Test
    void aReadErrorInAnExportIsNotReportedAsDamagedJson() throws IOException {
        byte[] start = ("{\"events\": [" + " ".repeat(1 << 20)).getBytes(StandardCharsets.UTF_8);
        InputStream closed = InputStream.nullInputStream();
        closed.close();
        InputStream file = new SequenceInputStream(new ByteArrayInputStream(start), closed);
        assertThatIOException().isThrownBy(() -> new LogReader(event -> {}).read("log.json", file));
    }
}
