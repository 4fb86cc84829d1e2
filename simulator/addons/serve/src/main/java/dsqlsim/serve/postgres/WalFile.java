package dsqlsim.serve.postgres;

import static java.nio.file.StandardOpenOption.APPEND;

import com.google.common.primitives.Bytes;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;

/**
 * The format of a file with consecutive parts of a write-ahead log. Each part is a frame, which takes effect whole or not at all. Its
 * header has the position in the log, the length, the checksum of the part, and the checksum of those three.
 */
final class WalFile {
    private static final int CHECKED_HEADER_BYTES = 16;
    private static final int HEADER_BYTES = CHECKED_HEADER_BYTES + 4;
    /** No log reaches a larger position. Without this bound, megabytes of other data could hold a header's checksum by chance. */
    private static final int POSITION_BITS = 48;

    interface FrameReader {
        void accept(long position, byte[] part) throws IOException;
    }

    private WalFile() {}

    /** Appends a frame to an existing file, and syncs it. */
    static void append(Path file, long position, byte[] part) throws IOException {
        ByteBuffer frame = ByteBuffer.allocate(HEADER_BYTES + part.length);
        frame.putLong(position).putInt(part.length).putInt(checksum(part, 0, part.length));
        frame.putInt(checksum(frame.array(), 0, CHECKED_HEADER_BYTES)).put(part).flip();
        try (FileChannel channel = FileChannel.open(file, APPEND)) {
            while (frame.hasRemaining()) {
                channel.write(frame);
            }
            channel.force(false);
        }
    }

    /** Reads the frames in order. A bad last frame was never acknowledged, and is skipped. Damage before another frame throws. */
    static void read(Path file, FrameReader reader) throws IOException {
        try (InputStream input = new BufferedInputStream(Files.newInputStream(file))) {
            while (true) {
                byte[] header = input.readNBytes(HEADER_BYTES);
                if (!isHeader(header, 0)) {
                    requireNoFrame(Bytes.concat(header, input.readAllBytes()), file);
                    return;
                }
                ByteBuffer fields = ByteBuffer.wrap(header);
                long position = fields.getLong();
                byte[] part = input.readNBytes(fields.getInt());
                if (fields.getInt() != checksum(part, 0, part.length)) {
                    requireNoFrame(input.readAllBytes(), file);
                    return;
                }
                reader.accept(position, part);
            }
        }
    }

    /**
     * Checks that no frame follows a bad one. A power failure can leave any blocks of the last append unwritten. But an append starts only
     * when the previous one is on disk, so even the header of a later frame shows that the bad one was acknowledged.
     */
    private static void requireNoFrame(byte[] rest, Path file) throws IOException {
        if (IntStream.range(0, rest.length).anyMatch(at -> isHeader(rest, at))) {
            throw new IOException(file + " is damaged. Restore its folder from a backup, or use a new one");
        }
    }

    private static boolean isHeader(byte[] bytes, int at) {
        ByteBuffer fields = ByteBuffer.wrap(bytes);
        return bytes.length - at >= HEADER_BYTES
                && fields.getLong(at) >>> POSITION_BITS == 0
                && fields.getInt(at + Long.BYTES) >= 0
                && fields.getInt(at + CHECKED_HEADER_BYTES) == checksum(bytes, at, CHECKED_HEADER_BYTES);
    }

    private static int checksum(byte[] bytes, int from, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, from, length);
        return (int) crc.getValue();
    }
}
