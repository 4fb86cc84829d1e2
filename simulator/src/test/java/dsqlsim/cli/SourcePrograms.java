package dsqlsim.cli;

import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;

/** Runs several single-file programs in one JVM, so that the compiler and the simulator are loaded only once. */
final class SourcePrograms {
    private SourcePrograms() {}

    public static void main(String[] sources) throws Exception {
        for (String source : sources) {
            Path classes = Files.createTempDirectory(Path.of("."), "classes");
            int status = ToolProvider.getSystemJavaCompiler()
                    .run(null, null, null, "-proc:none", "-d", classes.toString(), source);
            if (status != 0) {
                throw new IllegalArgumentException(source + " does not compile");
            }
            try (URLClassLoader loader =
                    new URLClassLoader(new URL[] {classes.toUri().toURL()})) {
                loader.loadClass(Path.of(source).getFileName().toString().replace(".java", ""))
                        .getMethod("main", String[].class)
                        .invoke(null, (Object) new String[0]);
            }
        }
    }
}
