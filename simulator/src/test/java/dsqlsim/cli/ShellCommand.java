package dsqlsim.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs the commands that reports print. */
public final class ShellCommand {

    private ShellCommand() {}

    /** Lets {@code sh} expand a command, then runs it in this process with the arguments and input that the shell produced. */
    public static String shell(String command) throws IOException {
        Process process =
                new ProcessBuilder("sh", "-c", "dsqlsim() { printf '%s\\0' \"$@\"; cat; }; " + command).start();
        process.getOutputStream().close();
        List<String> words = Splitter.on('\0')
                .splitToList(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8));
        InputStream before = System.in;
        System.setIn(new ByteArrayInputStream(words.get(words.size() - 1).getBytes(StandardCharsets.UTF_8)));
        try {
            return run(words.subList(0, words.size() - 1));
        } finally {
            System.setIn(before);
        }
    }

    static String run(List<String> arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int status =
                Main.commandLine(new PrintWriter(out), new PrintWriter(err)).execute(arguments.toArray(String[]::new));
        assertThat(status).as("%s: %s", arguments, err).isIn(0, 1);
        return out.toString();
    }
}
