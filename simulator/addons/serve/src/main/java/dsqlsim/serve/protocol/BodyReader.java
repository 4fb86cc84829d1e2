package dsqlsim.serve.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;

/** Reads the fields of a message in order. Reading past the end throws a fatal {@link SqlError}. */
public final class BodyReader {
    private final byte[] body;
    private int position;

    BodyReader(byte[] body) {
        this.body = body;
    }

    public char letter() {
        require(1);
        return (char) (body[position++] & 0xff);
    }

    public int int16() {
        return letter() << 8 | letter();
    }

    public int int32() {
        return int16() << 16 | int16();
    }

    public byte[] bytes(int count) {
        require(count);
        position += count;
        return Arrays.copyOfRange(body, position - count, position);
    }

    public byte[] rest() {
        return bytes(body.length - position);
    }

    /** Reads a terminated string, which must be valid UTF-8. */
    public String text() {
        int from = position;
        skipText();
        int to = position - 1;
        String text = new String(body, from, to - from, UTF_8);
        if (text.indexOf(0xfffd) >= 0 && !Arrays.equals(text.getBytes(UTF_8), Arrays.copyOfRange(body, from, to))) {
            throw new SqlError("22021", "invalid byte sequence for encoding \"UTF8\"");
        }
        return text;
    }

    void skipText() {
        while (position < body.length && body[position] != 0) {
            position++;
        }
        require(1);
        position++;
    }

    private void require(int count) {
        if (count < 0 || count > body.length - position) {
            throw SqlError.fatal("08P01", "invalid message format");
        }
    }
}
