package dsqlsim.explore;

import com.google.common.collect.Streams;
import dsqlsim.explore.generator.Draft;
import dsqlsim.run.conclude.Reproduction;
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

    static KeptFolder beside(Path file) {
        String name = file.getFileName().toString().replaceFirst("\\.ya?ml$", "");
        return new KeptFolder(file.resolveSibling(name + SUFFIX));
    }

    /** Returns the folder of a system without a file. */
    static KeptFolder named(Path parent, String system) {
        return new KeptFolder(parent.resolve(plain(system) + SUFFIX));
    }

    /** Returns the folders of counterexamples in a folder that are {@link #beside} no file. Hidden ones are omitted. */
    static List<Path> withoutScenarioIn(Path parent) throws IOException {
        try (Stream<Path> all = Files.list(parent)) {
            return all.filter(each -> each.toString().endsWith(SUFFIX) && !isIgnored(each.getFileName()))
                    .filter(each -> Stream.of(".yaml", ".yml", "")
                            .map(end -> each.getFileName().toString().replaceFirst("\\.\\w+$", end))
                            .map(each::resolveSibling)
                            .noneMatch(file -> Files.isRegularFile(file)
                                    && beside(file).path.equals(each)))
                    .sorted()
                    .toList();
        }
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
