package dsqlsim.serve.postgres;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WalFileTest {
    @TempDir
    Path folder;

    private List<String> framesOf(byte[] bytes) throws IOException {
        List<String> frames = new ArrayList<>();
        WalFile.read(
                Files.write(folder.resolve("read"), bytes),
                (position, part) -> frames.add(position + new String(part, UTF_8)));
        return frames;
    }

    @Test
    void aTornEndIsSkippedAndOtherDamageIsRefused() throws IOException {
        Path log = Files.createFile(folder.resolve("log"));
        WalFile.append(log, 10, "first".getBytes(UTF_8));
        int firstEnd = (int) Files.size(log);
        WalFile.append(log, 15, "second".getBytes(UTF_8));
        byte[] whole = Files.readAllBytes(log);
        assertThat(framesOf(whole)).containsExactly("10first", "15second");
        for (int length = firstEnd; length < whole.length; length++) {
            byte[] torn = Arrays.copyOf(whole, length);
            assertThat(framesOf(torn)).containsExactly("10first");
            assertThat(framesOf(Arrays.copyOf(torn, 100))).containsExactly("10first");
        }
        for (int at = 0; at < firstEnd; at++) {
            byte[] damaged = whole.clone();
            damaged[at] ^= 1;
            assertThatThrownBy(() -> framesOf(damaged)).hasMessageContaining("is damaged");
            assertThatThrownBy(() -> framesOf(Arrays.copyOf(damaged, damaged.length - 1)))
                    .as("damage before a torn frame")
                    .hasMessageContaining("is damaged");
        }
    }

    /** A file system can write the blocks of an append in any order. An unwritten block has zeros or old data. */
    @Test
    void anyBlocksOfTheLastFrameCanBeMissing() throws IOException {
        int block = 512;
        Random random = new Random(1);
        byte[] part = new byte[3 * block];
        random.nextBytes(part);
        Path log = Files.createFile(folder.resolve("log"));
        WalFile.append(log, 10, "first".getBytes(UTF_8));
        int firstEnd = (int) Files.size(log);
        WalFile.append(log, 15, part);
        byte[] whole = Files.readAllBytes(log);
        for (int missing = 1; missing < 16; missing++) {
            for (boolean zeros : List.of(true, false)) {
                byte[] torn = whole.clone();
                for (int at = firstEnd; at < torn.length; at++) {
                    if ((missing >> (at / block) & 1) == 1) {
                        torn[at] = (byte) (zeros ? 0 : random.nextInt());
                    }
                }
                assertThat(framesOf(torn)).as("missing blocks %d", missing).containsExactly("10first");
            }
        }
    }
}
