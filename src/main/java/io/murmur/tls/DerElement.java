package io.murmur.tls;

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
    static final int BYTES = 0x04;
    static final int SEQUENCE = 0x30;

    private static final int BYTE = 0xFF;
    private static final int LONG_LENGTH = 0x80;
    private static final int BYTES_OF_LENGTH_MAX = 3;

    private final byte[] whole;
    private final int start;

    private DerElement(byte[] whole, int start) {
        this.whole = whole;
        this.start = start;
    }

    /// Parses the consecutive elements in `bytes`.
    ///
    /// @throws IOException if the bytes are not valid DER
    static List<DerElement> read(byte[] bytes) throws IOException {
        List<DerElement> elements = new ArrayList<>();
        int at = 0;
        while (at < bytes.length) {
            int content = at + 2;
            // A missing length byte is treated as 0xFF, which the next check rejects.
            int length = at + 1 < bytes.length ? bytes[at + 1] & BYTE : BYTE;
            // In the long form, the low bits say how many of the following bytes hold the length.
            if (length >= LONG_LENGTH) {
                int lengthBytes = length - LONG_LENGTH;
                content += lengthBytes;
                if (lengthBytes == 0 || lengthBytes > BYTES_OF_LENGTH_MAX || content > bytes.length) {
                    throw new IOException("an element has an invalid length");
                }
                length = new BigInteger(1, bytes, at + 2, lengthBytes).intValueExact();
            }
            if (length > bytes.length - content) {
                throw new IOException("an element is longer than the remaining data");
            }
            elements.add(new DerElement(Arrays.copyOfRange(bytes, at, content + length), content - at));
            at = content + length;
        }
        return elements;
    }

    int tag() {
        return whole[0] & BYTE;
    }

    /// Returns the complete encoding: tag, length and content.
    byte[] whole() {
        return whole.clone();
    }

    byte[] content() {
        return Arrays.copyOfRange(whole, start, whole.length);
    }

    /// Parses the content as a list of nested elements.
    List<DerElement> parts() throws IOException {
        return read(content());
    }

    /// Parses the content as an integer.
    int number() throws IOException {
        try {
            return new BigInteger(content()).intValueExact();
        } catch (ArithmeticException | NumberFormatException large) {
            throw new IOException("a number is invalid", large);
        }
    }

    /// Returns the content in hexadecimal. Object identifiers are compared in this form.
    String hex() {
        return HexFormat.of().formatHex(content());
    }
}
