package dsqlsim.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dsqlsim.testing.ExternalTool;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The Node.js example passes with the manual's command, and the manual quotes its files. */
@Tag("external")
class NodeExampleTest {
    private static final Path EXAMPLE = Path.of("../../examples/node");
    private static final Path MANUAL = Path.of("../../../docs/serve.md");
    private static final String ARGUMENTS = "--fast --isolate --init schema.sql -- npm test";

    @Test
    @Tag("long")
    void theExamplePasses() throws IOException, InterruptedException {
        Path modules = Path.of("target/node/node_modules").toAbsolutePath();
        ExternalTool.NODE.require(ExternalTool.find("npm").isPresent());
        ExternalTool.NODE_PACKAGES.require(Files.exists(modules.resolve("pg")));
        List<String> command = new ArrayList<>(ServeProcess.launcher());
        command.addAll(List.of(ARGUMENTS.split(" ", -1)));
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(EXAMPLE.toFile()).redirectErrorStream(true);
        builder.environment().put("NODE_PATH", modules.toString());
        builder.environment().put("npm_config_update_notifier", "false");
        Process serve = builder.start();
        String output = new String(serve.getInputStream().readAllBytes(), UTF_8);
        assertThat(serve.waitFor()).as(output).isZero();
        assertThat(output).contains(" pass 5\n", " fail 0\n");
    }

    @Test
    void theManualQuotesTheExample() throws IOException {
        String conflict = Files.readString(EXAMPLE.resolve("test/conflict.test.js"));
        assertThat(Files.readString(MANUAL))
                .contains(
                        "dsqlsim serve " + ARGUMENTS,
                        Files.readString(EXAMPLE.resolve("fixture.js")),
                        conflict.substring(conflict.indexOf("test('")));
    }
}
