package dsqlsim.parquet;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The compact protocol of Apache Thrift, in which Parquet files describe themselves: structures of numbered fields. */
final class CompactThrift {
    private static final int YES = 1;
    private static final int NO = 2;
    private static final int SHORT = 4;
    private static final int INT = 5;
    private static final int LONG = 6;
    private static final int DOUBLE = 7;
    private static final int BINARY = 8;
    private static final int LIST = 9;
    private static final int STRUCT = 12;
    /** Lists and steps between fields as long as this do not fit into half a byte. */
    private static final int LONG_FORM = 15;

    private CompactThrift() {}

    /** A structure that is written: fields in ascending order of their ids. */
    static final class Fields {
        private final ByteArrayOutputStream out = new ByteArrayOutputStream();
        private int last;

        Fields number(int id, int value) {
            head(id, INT);
            varint(out, zigzag(value));
            return this;
        }

        Fields longNumber(int id, long value) {
            head(id, LONG);
            varint(out, zigzag(value));
            return this;
        }

        Fields text(int id, String value) {
            head(id, BINARY);
            text(out, value);
            return this;
        }

        Fields struct(int id, Fields value) {
            head(id, STRUCT);
            out.writeBytes(value.bytes());
            return this;
        }

        Fields structs(int id, List<Fields> values) {
            list(id, STRUCT, values.size());
            values.forEach(each -> out.writeBytes(each.bytes()));
            return this;
        }

        Fields texts(int id, List<String> values) {
            list(id, BINARY, values.size());
            values.forEach(each -> text(out, each));
            return this;
        }

        Fields numbers(int id, List<Integer> values) {
            list(id, INT, values.size());
            values.forEach(each -> varint(out, zigzag(each)));
            return this;
        }

        byte[] bytes() {
            byte[] fields = out.toByteArray();
            byte[] whole = new byte[fields.length + 1]; // The last byte is the end of the structure.
            System.arraycopy(fields, 0, whole, 0, fields.length);
            return whole;
        }

        private void head(int id, int type) {
            out.write(id - last << 4 | type); // No structure here has a gap of more than 15.
            last = id;
        }

        private void list(int id, int type, int size) {
            head(id, LIST);
            out.write(Math.min(size, LONG_FORM) << 4 | type);
            if (size >= LONG_FORM) {
                varint(out, size);
            }
        }

        private static void text(ByteArrayOutputStream out, String value) {
            byte[] bytes = value.getBytes(StandardCharsets.UTF_8);
            varint(out, bytes.length);
            out.writeBytes(bytes);
        }
    }

    private static long zigzag(long value) {
        return value << 1 ^ value >> 63;
    }

    static void varint(ByteArrayOutputStream out, long value) {
        long rest = value;
        while ((rest & ~0x7FL) != 0) {
            out.write((int) (rest & 0x7F | 0x80));
            rest >>>= 7;
        }
        out.write((int) rest);
    }

    /** Bytes that are read from one place on. What lies outside of them throws an IndexOutOfBoundsException. */
    static final class ByteScanner {
        final byte[] bytes;
        int at;

        ByteScanner(byte[] bytes, int at) {
            this.bytes = bytes;
            this.at = at;
        }

        long varint() {
            long value = 0;
            for (int shift = 0; ; shift += 7) {
                byte next = bytes[at++];
                value |= (next & 0x7FL) << shift;
                if (next >= 0) {
                    return value;
                }
            }
        }

        private long zigzag() {
            long value = varint();
            return value >>> 1 ^ -(value & 1);
        }

        /** A structure: its values by the ids of their fields; structures in it are maps again, and lists lists. */
        Map<Integer, Object> struct() {
            Map<Integer, Object> fields = new TreeMap<>();
            int id = 0;
            for (int head = bytes[at++]; head != 0; head = bytes[at++]) {
                int step = head >> 4 & 0xF;
                id = step == 0 ? (int) zigzag() : id + step;
                int type = head & 0xF;
                fields.put(id, type == YES || type == NO ? (Object) (type == YES) : value(type));
            }
            return fields;
        }

        private Object value(int type) {
            switch (type) {
                case YES, NO, 3:
                    return (long) bytes[at++];
                case SHORT, INT, LONG:
                    return zigzag();
                case DOUBLE:
                    at += Double.BYTES;
                    return 0.0; // None that we ask for.
                case BINARY:
                    int length = (int) varint();
                    at += length;
                    return new String(bytes, at - length, length, StandardCharsets.UTF_8);
                case LIST:
                    return list();
                case STRUCT:
                    return struct();
                default:
                    throw new IllegalArgumentException("type " + type);
            }
        }

        private List<Object> list() {
            int head = bytes[at++];
            int size = head >> 4 & 0xF;
            size = size == LONG_FORM ? (int) varint() : size;
            List<Object> values = new ArrayList<>();
            for (int i = 0; i < size; i++) {
                values.add(value(head & 0xF));
            }
            return values;
        }
    }
}
