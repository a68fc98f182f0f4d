package io.murmur.transport.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/// A parsed DER element, which consists of a tag, the length of its content, and the content. [Der] writes such
/// elements.
final class DerElement {

    static final int INTEGER = 0x02;
    static final int OCTET_STRING = 0x04;
    static final int SEQUENCE = 0x30;

    private static final int BYTE_MASK = 0xFF;
    private static final int LONG_LENGTH = 0x80;
    private static final int BYTES_OF_LENGTH_MAX = 3;

    private final byte[] encoded;
    private final int contentOffset;

    private DerElement(byte[] encoded, int contentOffset) {
        this.encoded = encoded;
        this.contentOffset = contentOffset;
    }

    /// Parses the consecutive elements in `bytes`.
    ///
    /// @throws IOException if the bytes are not valid DER
    static List<DerElement> parseAll(byte[] bytes) throws IOException {
        List<DerElement> elements = new ArrayList<>();
        int offset = 0;
        while (offset < bytes.length) {
            int content = offset + 2;
            // A missing length byte is treated as 0xFF, which the next check rejects.
            int length = offset + 1 < bytes.length ? bytes[offset + 1] & BYTE_MASK : BYTE_MASK;
            // In the long form, the low bits say how many of the following bytes hold the length.
            if (length >= LONG_LENGTH) {
                int lengthBytes = length - LONG_LENGTH;
                content += lengthBytes;
                if (lengthBytes == 0 || lengthBytes > BYTES_OF_LENGTH_MAX || content > bytes.length) {
                    throw new IOException("an element has an invalid length");
                }
                length = new BigInteger(1, bytes, offset + 2, lengthBytes).intValueExact();
            }
            if (length > bytes.length - content) {
                throw new IOException("an element is longer than the remaining data");
            }
            elements.add(new DerElement(Arrays.copyOfRange(bytes, offset, content + length), content - offset));
            offset = content + length;
        }
        return elements;
    }

    int tag() {
        return encoded[0] & BYTE_MASK;
    }

    /// Returns the complete encoding: tag, length and content.
    byte[] encoded() {
        return encoded.clone();
    }

    byte[] content() {
        return Arrays.copyOfRange(encoded, contentOffset, encoded.length);
    }

    /// Parses the content as a list of nested elements.
    List<DerElement> children() throws IOException {
        return parseAll(content());
    }

    /// Parses the content as an integer.
    int intValue() throws IOException {
        try {
            return new BigInteger(content()).intValueExact();
        } catch (ArithmeticException | NumberFormatException invalid) {
            throw new IOException("a number is invalid", invalid);
        }
    }

    /// Returns the content in hexadecimal. Object identifiers are compared in this form.
    String hex() {
        return HexFormat.of().formatHex(content());
    }
}
