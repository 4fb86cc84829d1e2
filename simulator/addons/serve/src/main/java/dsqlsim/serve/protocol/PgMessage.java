package dsqlsim.serve.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/** One message of the wire protocol. Instances are immutable. */
public final class PgMessage {
    /** The type of the first packets of a connection, which have no type byte. */
    public static final char STARTUP = 0;

    public static final PgMessage SYNC = of('S');
    /** Executes the unnamed portal to its end. */
    public static final PgMessage EXECUTE = of('E', "", 0);

    private final char type;
    private final byte[] body;

    PgMessage(char type, byte[] body) {
        this.type = type;
        this.body = body;
    }

    /** Builds a message. A String is written with a terminator; an Integer, Short or Character takes 4, 2 or 1 bytes. */
    public static PgMessage of(char type, Object... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Object part : parts) {
            if (part instanceof String text) {
                out.writeBytes(text.getBytes(UTF_8));
                out.write(0);
            } else if (part instanceof Integer number) {
                writeInt(out, number);
            } else if (part instanceof Short number) {
                out.write(number >> 8);
                out.write(number);
            } else if (part instanceof Character letter) {
                out.write(letter);
            } else {
                out.writeBytes((byte[]) part);
            }
        }
        return new PgMessage(type, out.toByteArray());
    }

    public static PgMessage parse(String statement, String sql) {
        return of('P', statement, sql, (short) 0);
    }

    /** Binds the unnamed portal to a statement, with parameters and results as text. */
    public static PgMessage bind(String statement, String... parameters) {
        List<Object> parts = new ArrayList<>(List.of("", statement, (short) 0, (short) parameters.length));
        for (String parameter : parameters) {
            byte[] bytes = parameter.getBytes(UTF_8);
            parts.add(bytes.length);
            parts.add(bytes);
        }
        parts.add((short) 0);
        return of('B', parts.toArray());
    }

    /** A CommandComplete message. */
    public static PgMessage tag(String tag) {
        return of('C', tag);
    }

    /** A DataRow with one text value. */
    public static PgMessage row(String value) {
        byte[] bytes = value.getBytes(UTF_8);
        return of('D', (short) 1, bytes.length, bytes);
    }

    /** An ErrorResponse, or a NoticeResponse if the severity is WARNING. */
    public static PgMessage report(String severity, String state, String text) {
        char type = severity.equals("WARNING") ? 'N' : 'E';
        return of(type, 'S', severity, 'V', severity, 'C', state, 'M', text, "");
    }

    public char type() {
        return type;
    }

    /** The number of bytes on the wire. */
    public int size() {
        return body.length + (type == STARTUP ? 4 : 5);
    }

    public BodyReader reader() {
        return new BodyReader(body);
    }

    /** A field of an error or notice, or the empty string. */
    public String field(char code) {
        BodyReader reader = reader();
        for (char each = reader.letter(); each != 0; each = reader.letter()) {
            if (each == code) {
                return reader.text();
            }
            reader.skipText();
        }
        return "";
    }

    /** Returns an error or notice with one field added or replaced. */
    public PgMessage withField(char code, String value) {
        List<Object> parts = new ArrayList<>();
        BodyReader reader = reader();
        for (char each = reader.letter(); each != 0; each = reader.letter()) {
            String text = reader.text();
            if (each != code) {
                parts.addAll(List.of(each, text));
            }
        }
        parts.addAll(List.of(code, value, ""));
        return of(type, parts.toArray());
    }

    /** The values of a DataRow in text format. SQL NULL is null. */
    public List<String> columns() {
        BodyReader reader = reader();
        List<String> values = new ArrayList<>();
        for (int left = reader.int16(); left > 0; left--) {
            int length = reader.int32();
            values.add(length < 0 ? null : new String(reader.bytes(length), UTF_8));
        }
        return values;
    }

    public void writeTo(ByteArrayOutputStream out) {
        if (type != STARTUP) {
            out.write(type);
        }
        writeInt(out, body.length + 4);
        out.writeBytes(body);
    }

    /** Encodes messages for the wire. */
    public static byte[] encode(List<PgMessage> messages) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(256);
        messages.forEach(each -> each.writeTo(out));
        return out.toByteArray();
    }

    private static void writeInt(ByteArrayOutputStream out, int value) {
        out.write(value >> 24);
        out.write(value >> 16);
        out.write(value >> 8);
        out.write(value);
    }
}
