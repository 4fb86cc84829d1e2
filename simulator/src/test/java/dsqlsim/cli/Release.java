package dsqlsim.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/**
 * The files that a released commit wrote, unpacked into a folder. The archives in
 * {@code dsqlsim/released} are frozen: add one for each release, and never change an existing one.
 */
final class Release {
    // Three commits were released as 0.1.0. The later two added study folders and risk folders.
    static final String V0_1_0 = "f6b5b68";
    static final String V0_1_0_STUDIES = "9ae73756";
    static final String V0_1_0_RISK = "2c9497bf";
    static final String V0_2_0 = "0433ecb0";
    static final String V0_3_0 = "d9e2b012";
    static final String V0_4_0 = "279a7f92";
    static final String V0_5_0 = "b5046f22";
    static final String V0_6_0 = "84e18d67";
    static final String V0_7_0 = "b694b56c";
    static final String V0_8_0 = "cec05510";
    static final String V0_9_0 = "5bb822ec";
    static final String V0_10_0 = "0dad6a92";
    static final String V0_11_0 = "609b8b89";

    private final String commit;
    private final Path folder;

    Release(String commit, Path parent) throws IOException {
        this(commit, parent, commit);
    }

    Release(String commit, Path parent, String folderName) throws IOException {
        this.commit = commit;
        folder = parent.resolve(folderName);
        try (ZipInputStream zip =
                new ZipInputStream(Release.class.getResourceAsStream("/dsqlsim/released/" + commit + ".zip"))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                Path file = folder.resolve(entry.getName());
                Files.createDirectories(file.getParent());
                Files.copy(zip, file);
            }
        }
    }

    Path file(String name) {
        return folder.resolve(name);
    }

    /** The path of a file for a command that runs in the folder of any release with the same parent. */
    String path(String name) {
        return "../" + folder.getFileName() + "/" + name;
    }

    List<String> lines(String name) throws IOException {
        return Files.readAllLines(file(name));
    }

    @Override
    public String toString() {
        return commit;
    }
}
