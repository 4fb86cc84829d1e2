package dsqlsim.parquet;

import dsqlsim.parquet.CompactThrift.ByteScanner;
import dsqlsim.parquet.CompactThrift.Fields;
import dsqlsim.parquet.ParquetColumn.ValueKind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A table as a Parquet file. Every column is a dictionary and a page of packed numbers, which makes columns that hardly change as small as
 * a compressor would; there is none, so that a table is the same bytes on every machine.
 */
public final class ParquetFile {
    private static final byte[] MAGIC = "PAR1".getBytes(StandardCharsets.US_ASCII);
    private static final int PLAIN = 0;
    private static final int LEVELS = 3;
    private static final int BY_DICTIONARY = 8;
    private static final int DATA_PAGE = 0;
    private static final int DICTIONARY_PAGE = 2;
    private static final int OPTIONAL = 1;

    private ParquetFile() {}

    // ---- writing

    /** The bytes of a table: some columns of the same size. */
    public static byte[] write(List<ParquetColumn> columns, String writer) {
        int rows = columns.get(0).size();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes(MAGIC);
        List<Fields> schema = new ArrayList<>();
        schema.add(new Fields().text(4, "schema").number(5, columns.size()));
        List<Fields> chunks = new ArrayList<>();
        for (ParquetColumn each : columns) {
            schema.add(described(each));
            chunks.add(chunk(out, each));
        }
        Fields group = new Fields()
                .structs(1, chunks)
                .longNumber(2, out.size() - MAGIC.length)
                .longNumber(3, rows);
        byte[] footer = new Fields()
                .number(1, 2)
                .structs(2, schema)
                .longNumber(3, rows)
                .structs(4, List.of(group))
                .text(6, writer)
                .bytes();
        out.writeBytes(footer);
        out.writeBytes(little(Integer.BYTES).putInt(footer.length).array());
        out.writeBytes(MAGIC);
        return out.toByteArray();
    }

    private static Fields described(ParquetColumn column) {
        Fields element =
                new Fields().number(1, column.kind().code).number(3, OPTIONAL).text(4, column.name());
        return column.kind() == ValueKind.TEXT
                ? element.number(6, 0).struct(10, new Fields().struct(1, new Fields()))
                : element;
    }

    /** Writes the pages of a column; returns what the footer says of them. */
    private static Fields chunk(ByteArrayOutputStream out, ParquetColumn column) {
        int start = out.size();
        int distinct = column.distinct().size();
        if (distinct > 0) {
            byte[] dictionary = dictionary(column);
            out.writeBytes(page(DICTIONARY_PAGE, dictionary.length)
                    .struct(7, new Fields().number(1, distinct).number(2, PLAIN))
                    .bytes());
            out.writeBytes(dictionary);
        }
        int data = out.size();
        int encoding = distinct > 0 ? BY_DICTIONARY : PLAIN; // Some readers refuse an empty dictionary.
        byte[] numbers = numbers(column, distinct);
        out.writeBytes(page(DATA_PAGE, numbers.length)
                .struct(
                        5,
                        new Fields()
                                .number(1, column.size())
                                .number(2, encoding)
                                .number(3, LEVELS)
                                .number(4, LEVELS))
                .bytes());
        out.writeBytes(numbers);
        int size = out.size() - start;
        Fields about = new Fields()
                .number(1, column.kind().code)
                .numbers(2, distinct > 0 ? List.of(PLAIN, LEVELS, BY_DICTIONARY) : List.of(PLAIN, LEVELS))
                .texts(3, List.of(column.name()))
                .number(4, 0)
                .longNumber(5, column.size())
                .longNumber(6, size)
                .longNumber(7, size)
                .longNumber(9, data);
        return new Fields().longNumber(2, start).struct(3, distinct > 0 ? about.longNumber(11, start) : about);
    }

    private static Fields page(int type, int size) {
        return new Fields().number(1, type).number(2, size).number(3, size);
    }

    private static byte[] dictionary(ParquetColumn column) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (Object each : column.distinct()) {
            if (each instanceof String text) {
                byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
                out.writeBytes(little(Integer.BYTES).putInt(bytes.length).array());
                out.writeBytes(bytes);
            } else {
                long bits = each instanceof Double number ? Double.doubleToRawLongBits(number) : (Long) each;
                out.writeBytes(little(Long.BYTES).putLong(bits).array());
            }
        }
        return out.toByteArray();
    }

    /** Which rows have a value, and then the number of each in the dictionary. */
    private static byte[] numbers(ParquetColumn column, int distinct) {
        int[] present = new int[column.size()];
        int[] numbers = new int[column.size()];
        int count = 0;
        for (int row = 0; row < column.size(); row++) {
            if (column.number(row) != ParquetColumn.NULL) {
                present[row] = 1;
                numbers[count++] = column.number(row);
            }
        }
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream levels = new ByteArrayOutputStream();
        PackedNumbers.write(levels, present, present.length, 1);
        out.writeBytes(little(Integer.BYTES).putInt(levels.size()).array());
        out.writeBytes(levels.toByteArray());
        if (distinct > 0) {
            int width = PackedNumbers.width(distinct - 1);
            out.write(width);
            PackedNumbers.write(out, numbers, count, width);
        }
        return out.toByteArray();
    }

    private static ByteBuffer little(int size) {
        return ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
    }

    // ---- reading

    /** The columns of a file that {@link #write} made, by name. */
    public static Map<String, ParquetColumn> read(byte[] file) throws IOException {
        try {
            int end = file.length - MAGIC.length;
            if (!Arrays.equals(file, end, file.length, MAGIC, 0, MAGIC.length)) {
                throw new IOException("the Parquet file is incomplete");
            }
            int footer = end - Integer.BYTES - at(file, end - Integer.BYTES).getInt();
            return columns(file, new ByteScanner(file, footer).struct());
        } catch (RuntimeException e) {
            throw new IOException("not a Parquet file written by dsqlsim: " + e.getMessage(), e);
        }
    }

    private static Map<String, ParquetColumn> columns(byte[] file, Map<Integer, Object> footer) {
        List<?> schema = (List<?>) footer.get(2);
        List<?> chunks = (List<?>) fields(((List<?>) footer.get(4)).get(0)).get(1);
        Map<String, ParquetColumn> columns = new LinkedHashMap<>();
        for (int i = 0; i < chunks.size(); i++) {
            Map<?, ?> element = fields(schema.get(i + 1));
            String name = (String) element.get(4);
            columns.put(
                    name,
                    column(
                            file,
                            name,
                            number(element, 1),
                            fields(fields(chunks.get(i)).get(3))));
        }
        return columns;
    }

    private static ParquetColumn column(byte[] file, String name, int code, Map<?, ?> about) {
        ValueKind kind = Arrays.stream(ValueKind.values())
                .filter(each -> each.code == code)
                .findFirst()
                .orElseThrow();
        List<Object> distinct = new ArrayList<>();
        if (about.containsKey(11)) {
            ByteScanner in = new ByteScanner(file, number(about, 11));
            int size = number(fields(in.struct().get(7)), 1);
            for (int i = 0; i < size; i++) {
                distinct.add(value(in, kind));
            }
        }
        ByteScanner in = new ByteScanner(file, number(about, 9));
        int size = number(fields(in.struct().get(5)), 1);
        in.at += Integer.BYTES; // Their length.
        int[] present = PackedNumbers.read(in, size, 1);
        return new ParquetColumn(name, kind, distinct, rows(in, present, !distinct.isEmpty()));
    }

    private static int[] rows(ByteScanner in, int[] present, boolean any) {
        int[] numbers = any ? PackedNumbers.read(in, Arrays.stream(present).sum(), in.bytes[in.at++]) : new int[0];
        int[] rows = new int[present.length];
        int next = 0;
        for (int row = 0; row < rows.length; row++) {
            rows[row] = present[row] == 1 ? numbers[next++] : ParquetColumn.NULL;
        }
        return rows;
    }

    private static Object value(ByteScanner in, ValueKind kind) {
        if (kind == ValueKind.TEXT) {
            int length = at(in.bytes, in.at).getInt();
            in.at += Integer.BYTES + length;
            return new String(in.bytes, in.at - length, length, StandardCharsets.UTF_8);
        }
        in.at += Long.BYTES;
        long bits = at(in.bytes, in.at - Long.BYTES).getLong();
        return kind == ValueKind.NUMBER ? (Object) Double.longBitsToDouble(bits) : (Object) bits;
    }

    private static ByteBuffer at(byte[] file, int offset) {
        return ByteBuffer.wrap(file).order(ByteOrder.LITTLE_ENDIAN).position(offset);
    }

    private static Map<?, ?> fields(Object struct) {
        return (Map<?, ?>) struct;
    }

    private static int number(Map<?, ?> fields, int id) {
        return Math.toIntExact((Long) fields.get(id));
    }

    /** Small numbers as Parquet packs them: what repeats as one number and a count, the rest in groups of eight with few bits each. */
    static final class PackedNumbers {
        private static final int GROUP = 8;

        private PackedNumbers() {}

        /** The bits that numbers up to this one need; at least one. */
        static int width(int greatest) {
            return Math.max(1, Integer.SIZE - Integer.numberOfLeadingZeros(greatest));
        }

        static void write(ByteArrayOutputStream out, int[] numbers, int count, int width) {
            int at = 0;
            while (at < count) {
                int same = same(numbers, at, count);
                if (same >= GROUP) {
                    CompactThrift.varint(out, (long) same << 1);
                    for (int bit = 0; bit < width; bit += 8) {
                        out.write(numbers[at] >>> bit);
                    }
                    at += same;
                    continue;
                }
                int from = at;
                do {
                    at += GROUP;
                } while (at < count && same(numbers, at, Math.min(count, at + GROUP)) < GROUP);
                CompactThrift.varint(out, (long) (at - from) / GROUP << 1 | 1);
                pack(out, numbers, from, at, Math.min(at, count), width);
                at = Math.min(at, count);
            }
        }

        private static int same(int[] numbers, int from, int end) {
            int to = from + 1;
            while (to < end && numbers[to] == numbers[from]) {
                to++;
            }
            return to - from;
        }

        /** Those up to {@code end}, and zeros for the rest of the last group. */
        private static void pack(ByteArrayOutputStream out, int[] numbers, int from, int to, int end, int width) {
            long bits = 0;
            int filled = 0;
            for (int i = from; i < to; i++) {
                bits |= (i < end ? (long) numbers[i] : 0) << filled;
                filled += width;
                while (filled >= 8) {
                    out.write((int) bits);
                    bits >>>= 8;
                    filled -= 8;
                }
            }
        }

        static int[] read(ByteScanner in, int count, int width) {
            int[] numbers = new int[count];
            int at = 0;
            while (at < count) {
                long head = in.varint();
                int size = (int) (head >>> 1);
                if ((head & 1) == 0) {
                    int value = 0;
                    for (int bit = 0; bit < width; bit += 8) {
                        value |= (in.bytes[in.at++] & 0xFF) << bit;
                    }
                    Arrays.fill(numbers, at, Math.min(count, at + size), value);
                    at += size;
                } else {
                    unpack(in, numbers, at, size * GROUP, width);
                    at += size * GROUP;
                }
            }
            return numbers;
        }

        private static void unpack(ByteScanner in, int[] numbers, int from, int count, int width) {
            long bits = 0;
            int filled = 0;
            for (int i = from; i < from + count; i++) {
                while (filled < width) {
                    bits |= (in.bytes[in.at++] & 0xFFL) << filled;
                    filled += 8;
                }
                if (i < numbers.length) {
                    numbers[i] = (int) (bits & (1L << width) - 1);
                }
                bits >>>= width;
                filled -= width;
            }
        }
    }
}
