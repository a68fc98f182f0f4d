package io.murmur.machine;

import java.util.HexFormat;

/// The identity of a node: 64 random bits that are created with its data directory. Unlike the node's name and
/// address, it never changes.
///
/// Ids are compared as unsigned numbers. The text form has 16 lower-case hexadecimal digits.
public record NodeId(long bits) implements Comparable<NodeId> {

    /// Parses the text form.
    ///
    /// @throws IllegalArgumentException when `text` is not 16 hexadecimal digits
    public static NodeId parse(String text) {
        if (text.length() != 16) {
            throw new IllegalArgumentException("a node id has 16 hexadecimal digits, not \"" + text + "\"");
        }
        return new NodeId(HexFormat.fromHexDigitsToLong(text));
    }

    @Override
    public int compareTo(NodeId other) {
        return Long.compareUnsigned(bits, other.bits);
    }

    /// Implemented by hand, because the generated method is slow until the JVM has compiled all its parts.
    @Override
    public boolean equals(Object other) {
        return other instanceof NodeId that && bits == that.bits;
    }

    @Override
    public int hashCode() {
        return Long.hashCode(bits);
    }

    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(bits);
    }
}
