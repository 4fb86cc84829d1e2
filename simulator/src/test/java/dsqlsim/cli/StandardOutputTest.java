package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.cli.Output.StandardOutput;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What can't be printed was not said: no command ends well then. */
class StandardOutputTest {
    private final StringWriter err = new StringWriter();

    /** Takes some bytes, then fails. */
    private int to(int capacity, String failure, String... arguments) {
        OutputStream stream = new OutputStream() {
            private int left = capacity;

            @Override
            public void write(int b) throws IOException {
                if (left-- <= 0) {
                    throw new IOException(failure);
                }
            }
        };
        return Main.execute(new StandardOutput(stream), new PrintWriter(err), arguments);
    }

    @Test
    @Tag("slow")
    void aFullDiskIsAFailure() {
        for (String command :
                new String[] {"list", "metrics", "help", "--version", "schema", "check region-isolation"}) {
            assertThat(to(3, "No space left on device", command.split(" ")))
                    .as(command)
                    .isEqualTo(2);
        }
        assertThat(err.toString()).startsWith("cannot write to standard output: No space left on device\n");
    }

    @Test
    void aReaderThatHasSeenEnoughIsNotToldOff() {
        assertThat(to(3, "Broken pipe", "list")).isZero();
        assertThat(to(3, "Broken pipe", "check", "nothing-of-the-kind.yaml")).isEqualTo(2);
        assertThat(err.toString().lines()).singleElement().asString().contains("nothing-of-the-kind.yaml");
    }

    @Test
    @Tag("slow")
    void whatWentWrongBeforeCountsMore() {
        assertThat(to(0, "No space left on device", "check", "nothing-of-the-kind.yaml"))
                .isEqualTo(2);
        assertThat(to(Integer.MAX_VALUE, "never", "list")).isZero();
    }
}
