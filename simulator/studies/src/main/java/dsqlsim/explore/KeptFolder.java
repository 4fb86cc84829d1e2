package dsqlsim.explore;

import com.google.common.collect.Streams;
import dsqlsim.explore.generator.Draft;
import dsqlsim.run.conclude.Reproduction;
import dsqlsim.scenario.Scenario;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The folder in which a user keeps the counterexamples of one system. That of {@code mine.yaml} is {@code mine.counterexamples}. */
public record KeptFolder(Path path) {
    private static final String SUFFIX = ".counterexamples";

    /** Returns the folder beside a system's file. A system without a file has one in the working folder, with its name. */
    public static KeptFolder of(Scenario system) {
        String loaded = system.source().path().replace(File.separatorChar, '/');
        // A build copies its resources, and keeps the copies of deleted files.
        String source = loaded.replaceFirst("(target/test-classes|build/resources/test)/", "src/test/resources/")
                .replaceFirst("(target/classes|build/resources/main)/", "src/main/resources/");
        return Stream.of(source, loaded)
                .filter(each -> Files.isRegularFile(Path.of(each)))
                .findFirst()
                .map(file -> new KeptFolder(Path.of(file.replaceFirst("\\.ya?ml$", "") + SUFFIX)))
                .orElseGet(() -> new KeptFolder(Path.of(plain(system.name()) + SUFFIX)));
    }

    private static String plain(String name) {
        return name.replaceAll("\\W+", "-").replaceFirst("^-", "");
    }

    /** Returns the files in the order of their paths, without hidden files, hidden folders and Markdown notes. */
    public List<Path> files() {
        // A broken link must not look like an empty folder.
        if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
            return List.of();
        }
        try (Stream<Path> all = Files.walk(path, FileVisitOption.FOLLOW_LINKS)) {
            return all.filter(each -> !Files.isDirectory(each) && !isIgnored(path.relativize(each)))
                    .sorted()
                    .toList();
        } catch (IOException | UncheckedIOException e) {
            return List.of(path); // Reading the folder as a file then fails the gate with its name.
        }
    }

    private static boolean isIgnored(Path file) {
        return file.toString().endsWith(".md")
                || Streams.stream(file).anyMatch(each -> each.toString().startsWith("."));
    }

    /** Returns the command that keeps a saved file, which has some text. Different failures get different names. */
    String keepCommand(Path saved, String text) {
        Draft draft = Draft.of(text);
        String name = plain(String.valueOf(draft.list("faults").getFirst().get("id"))) + "-"
                + Integer.toHexString((draft.list("faults") + draft.word("seed")).hashCode()) + ".yaml";
        return "mkdir -p " + quoted(path) + " && cp " + quoted(saved) + " " + quoted(path.resolve(name));
    }

    private static String quoted(Path file) {
        return Reproduction.quoted(file.toString().replaceFirst("^-", "./-"));
    }
}
