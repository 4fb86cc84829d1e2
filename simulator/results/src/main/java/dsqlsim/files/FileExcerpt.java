package dsqlsim.files;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;

/**
 * The parts of a file that identify its format. The work does not grow with the size of the file.
 *
 * @param text the start and the end of the file, one character for each byte; empty unless it is a readable regular file
 */
record FileExcerpt(Path path, String text) {
    private static final int END_BYTES = 256 << 10;

    /** Every signature lies within this many JSON tokens. */
    private static final int SIGNATURE_TOKENS = 40;

    /** A result holds its scenario before its run. This limit is far above the size of a scenario. */
    private static final long JSON_BYTES_MAX = 64 << 20;

    static FileExcerpt of(Path path) {
        if (!Files.isRegularFile(path)) {
            return new FileExcerpt(path, "");
        }
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            byte[] bytes = new byte[(int) Math.min(file.length(), 2L * END_BYTES)];
            int head = bytes.length / 2;
            file.readFully(bytes, 0, head);
            file.seek(file.length() - (bytes.length - head));
            file.readFully(bytes, head, bytes.length - head);
            // Git on Windows changes the line ends of a stored output.
            return new FileExcerpt(path, new String(bytes, StandardCharsets.ISO_8859_1).replace("\r\n", "\n"));
        } catch (IOException e) {
            return new FileExcerpt(path, "");
        }
    }

    boolean startsWith(String pattern) {
        return Pattern.compile(pattern, Pattern.UNIX_LINES).matcher(text).lookingAt();
    }

    boolean has(String pattern) {
        return Pattern.compile(pattern, Pattern.UNIX_LINES).matcher(text).find();
    }

    /** Returns the first JSON keys at any depth, and {@code []} for each empty array. A space follows each of them. */
    String keys() {
        if (text.isEmpty()) {
            return "";
        }
        StringBuilder keys = new StringBuilder();
        try (JsonParser json = parser()) {
            for (int i = 0; i < SIGNATURE_TOKENS; i++) {
                JsonToken previous = json.currentToken();
                JsonToken token = json.nextToken();
                if (token == null) {
                    return keys.toString();
                } else if (token == JsonToken.PROPERTY_NAME) {
                    keys.append(json.currentName()).append(' ');
                } else if (token == JsonToken.END_ARRAY && previous == JsonToken.START_ARRAY) {
                    keys.append("[] ");
                }
            }
        } catch (JacksonException e) {
            // A truncated output keeps the keys before the damage.
        }
        return keys + "...";
    }

    /** Returns true if the JSON document has a member at this path. Reading stops at the end of the member's parent. */
    boolean hasMember(String... names) {
        try (JsonParser json = parser()) {
            json.nextToken();
            for (String name : names) {
                for (String key = json.nextName(); !name.equals(key); key = json.nextName()) {
                    if (key == null) {
                        return false;
                    }
                    json.nextToken();
                    json.skipChildren();
                }
                json.nextToken();
            }
            return json.currentToken() != JsonToken.VALUE_NULL;
        } catch (JacksonException e) {
            return false;
        }
    }

    private JsonParser parser() {
        return JsonFormat.factory()
                .streamReadConstraints(JsonFormat.READ_LIMITS
                        .rebuild()
                        .maxDocumentLength(JSON_BYTES_MAX)
                        .build())
                .build()
                .createParser(ObjectReadContext.empty(), path.toFile());
    }
}
