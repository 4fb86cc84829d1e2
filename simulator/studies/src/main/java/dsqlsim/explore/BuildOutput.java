package dsqlsim.explore;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/** The folders that Maven, Gradle and IDEs write. Git ignores them, and a clean build deletes them. */
final class BuildOutput {
    private BuildOutput() {}

    /** Returns true if a file is in such a folder, and the working folder is not in the same one. */
    static boolean contains(Path file, Path working) {
        Path here = working.toAbsolutePath().normalize();
        return Stream.iterate(file.toAbsolutePath().normalize(), each -> !here.startsWith(each), Path::getParent)
                .takeWhile(each -> each.getParent() != null)
                .anyMatch(each -> each.endsWith("build/resources") || isOutputOfModule(each));
    }

    /** A module of Gradle needs no build file, so its sources also identify it. */
    private static boolean isOutputOfModule(Path folder) {
        return Stream.of("target", "build", "out", "bin").anyMatch(folder::endsWith)
                && Stream.of("pom.xml", "build.gradle", "build.gradle.kts", "src")
                        .anyMatch(name -> Files.exists(folder.resolveSibling(name)));
    }

    /** Returns the file in {@code src/SET/resources} that is this file, or from which a build has copied it. */
    static Optional<Path> sourceOf(Path file) {
        String source = file.toString()
                .replace(File.separatorChar, '/')
                .replaceFirst("(^|.*/)target/test-classes/", "$1src/test/resources/")
                .replaceFirst("(^|.*/)target/classes/", "$1src/main/resources/")
                .replaceFirst("(^|.*/)build/resources/([^/]+)/", "$1src/$2/resources/");
        return Optional.of(Path.of(source))
                .filter(each -> source.matches("(.*/)?src/[^/]+/resources/.*") && Files.isRegularFile(each));
    }
}
