package dsqlsim.serve;

import com.google.common.primitives.Bytes;
import java.util.HexFormat;

/** Encodes the few ASN.1 values that a certificate needs. */
final class Der {
    static final int INTEGER = 0x02;
    static final int BIT_STRING = 0x03;
    static final int OCTET_STRING = 0x04;
    static final int UTF8_STRING = 0x0c;
    static final int UTC_TIME = 0x17;
    static final int SET = 0x31;

    private Der() {}

    static byte[] value(int tag, byte[]... parts) {
        byte[] content = Bytes.concat(parts);
        int length = content.length;
        byte[] size = length < 0x80
                ? new byte[] {(byte) length}
                : length < 0x100
                        ? new byte[] {(byte) 0x81, (byte) length}
                        : new byte[] {(byte) 0x82, (byte) (length >> 8), (byte) length};
        return Bytes.concat(new byte[] {(byte) tag}, size, content);
    }

    static byte[] sequence(byte[]... parts) {
        return value(0x30, parts);
    }

    /** An object identifier, given by the hexadecimal digits of its encoding. */
    static byte[] oid(String hex) {
        return value(0x06, hex(hex));
    }

    static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
