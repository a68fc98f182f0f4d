package io.murmur.transport.tls;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;

/// Writes DER (X.690), the encoding of certificates. Each element consists of a tag, the length of its content, and
/// the content.
final class Der {

    private static final int SEQUENCE = 0x30;
    private static final int BIT_STRING = 0x03;
    private static final int UTC_TIME = 0x17;
    private static final int GENERALIZED_TIME = 0x18;
    private static final Instant UTC_TIME_END = Instant.parse("2050-01-01T00:00:00Z");
    private static final int BYTE_MAX = 0xFF;
    private static final int SHORT_LENGTH_MAX = 0x7F;
    private static final int ONE_BYTE_OF_LENGTH = 0x81;
    private static final int TWO_BYTES_OF_LENGTH = 0x82;
    private static final int LENGTH_MAX = 0xFFFF;
    private static final DateTimeFormatter TIME_FORMAT =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);

    private Der() {}

    /// Encodes an element whose content is the concatenation of `parts`.
    static byte[] of(int tag, byte[]... parts) {
        byte[] content = concat(parts);
        if (content.length > LENGTH_MAX) {
            throw new IllegalArgumentException("an element of " + content.length + " bytes is too long");
        }
        ByteArrayOutputStream element = new ByteArrayOutputStream();
        element.write(tag);
        // A length up to 127 takes one byte. A larger one is preceded by a byte that says how many bytes it takes.
        if (content.length > BYTE_MAX) {
            element.write(TWO_BYTES_OF_LENGTH);
            element.write(content.length >> Byte.SIZE);
        } else if (content.length > SHORT_LENGTH_MAX) {
            element.write(ONE_BYTE_OF_LENGTH);
        }
        element.write(content.length & BYTE_MAX);
        element.writeBytes(content);
        return element.toByteArray();
    }

    static byte[] sequence(byte[]... parts) {
        return of(SEQUENCE, parts);
    }

    /// Encodes whole bytes as a `BIT STRING`.
    static byte[] bits(byte[] bytes) {
        // The leading zero byte is the number of unused bits.
        return of(BIT_STRING, new byte[1], bytes);
    }

    /// Encodes a time as RFC 5280 requires: before 2050 as a `UTCTime`, which omits the century.
    static byte[] time(Instant time) {
        String text = TIME_FORMAT.format(time);
        return time.isBefore(UTC_TIME_END)
                ? of(UTC_TIME, text.substring(2).getBytes(StandardCharsets.US_ASCII))
                : of(GENERALIZED_TIME, text.getBytes(StandardCharsets.US_ASCII));
    }

    /// Returns a fixed, already encoded element that is given in hexadecimal.
    static byte[] fromHex(String hex) {
        return HexFormat.of().parseHex(hex);
    }

    private static byte[] concat(byte[]... parts) {
        ByteArrayOutputStream joined = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            joined.writeBytes(part);
        }
        return joined.toByteArray();
    }
}
