package dsqlsim.serve.session;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dsqlsim.serve.protocol.BodyReader;
import dsqlsim.serve.protocol.PgMessage;
import dsqlsim.serve.protocol.SqlError;
import dsqlsim.serve.sql.AllowedSettings;
import dsqlsim.serve.sql.SqlKind;
import dsqlsim.serve.sql.SqlRule;
import dsqlsim.serve.sql.SqlStatement;
import java.nio.charset.Charset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Converts the messages of a client that uses a single-byte encoding. Its backend must use UTF-8, because the engine reads rows from
 * it. Binary values and COPY are refused, because their text cannot be found without their types.
 */
final class ClientEncoding {
    private static final Map<String, String> CHARSETS =
            Map.of("LATIN1", "ISO-8859-1", "LATIN2", "ISO-8859-2", "LATIN9", "ISO-8859-15", "WIN1252", "windows-1252");
    /** The bytes that follow a column's name in RowDescription. */
    private static final int COLUMN_BYTES = 18;

    private final String name;
    private final Charset charset;

    private ClientEncoding(String name) {
        this.name = name;
        charset = Charset.forName(CHARSETS.get(name));
    }

    /** Returns the encoding of a name, or null if it is not one of the single-byte encodings. */
    static @Nullable ClientEncoding named(String name) {
        String key = name.replaceAll("\\W", "").toUpperCase(Locale.ROOT);
        return CHARSETS.containsKey(key) ? new ClientEncoding(key) : null;
    }

    /** Throws 0A000 for a statement that cannot work with this encoding. */
    void admit(SqlStatement sql) {
        if (sql.word(0).equals("copy")) {
            throw unsupported("COPY");
        }
        if (sql.kind() == SqlKind.SET && AllowedSettings.nameIn(sql).equals("client_encoding")) {
            throw unsupported("a change of the encoding");
        }
    }

    PgMessage fromClient(PgMessage message) {
        BodyReader body = message.reader();
        List<Object> parts = new ArrayList<>();
        switch (message.type()) {
            case 'Q', 'D', 'C' -> parts.add(decode(body.rest()));
            case 'E' -> parts.add(decode(terminated(body)));
            case 'P' -> parts.addAll(List.of(decode(terminated(body)), decode(terminated(body))));
            case 'B' -> {
                parts.addAll(List.of(decode(terminated(body)), decode(terminated(body)), textFormats(body)));
                addValues(body, parts, this::decode);
                parts.add(textFormats(body));
            }
            case 'F' -> throw unsupported("a fast-path call");
            default -> {}
        }
        parts.add(body.rest());
        return PgMessage.of(message.type(), parts.toArray());
    }

    PgMessage toClient(PgMessage message) {
        BodyReader body = message.reader();
        List<Object> parts = new ArrayList<>();
        switch (message.type()) {
            case 'E', 'N' -> parts.add(new String(body.rest(), UTF_8).getBytes(charset));
            case 'A' -> parts.addAll(List.of(body.int32(), new String(body.rest(), UTF_8).getBytes(charset)));
            case 'S' -> {
                String parameter = body.text();
                String value = body.text();
                parts.addAll(List.of(parameter, parameter.equals("client_encoding") ? name : value));
            }
            case 'D' -> addValues(body, parts, this::encode);
            case 'T' -> {
                int count = body.int16();
                parts.add((short) count);
                for (int i = 0; i < count; i++) {
                    parts.addAll(List.of(encode(terminated(body)), body.bytes(COLUMN_BYTES)));
                }
            }
            default -> parts.add(body.rest());
        }
        return PgMessage.of(message.type(), parts.toArray());
    }

    private static byte[] terminated(BodyReader body) {
        StringBuilder bytes = new StringBuilder();
        do {
            bytes.append(body.letter());
        } while (bytes.charAt(bytes.length() - 1) != 0);
        return bytes.toString().getBytes(ISO_8859_1);
    }

    /** Reads a list of format codes, and returns the count of an empty list, which means text. */
    private short textFormats(BodyReader body) {
        for (int left = body.int16(); left > 0; left--) {
            if (body.int16() != 0) {
                throw unsupported("the binary format");
            }
        }
        return 0;
    }

    private static void addValues(BodyReader body, List<Object> parts, UnaryOperator<byte[]> conversion) {
        int count = body.int16();
        parts.add((short) count);
        for (int i = 0; i < count; i++) {
            int length = body.int32();
            byte[] value = conversion.apply(body.bytes(Math.max(0, length)));
            parts.addAll(List.of(length < 0 ? length : value.length, value));
        }
    }

    private byte[] decode(byte[] bytes) {
        return new String(bytes, charset).getBytes(UTF_8);
    }

    private byte[] encode(byte[] bytes) {
        String text = new String(bytes, UTF_8);
        if (!charset.newEncoder().canEncode(text)) {
            throw new SqlError("22P05", "a character has no equivalent in encoding \"" + name + "\"");
        }
        return text.getBytes(charset);
    }

    private SqlError unsupported(String what) {
        return new SqlError("0A000", "dsqlsim cannot simulate " + what + " with the client encoding " + name)
                .withHint(SqlRule.LIMIT_HINT);
    }
}
