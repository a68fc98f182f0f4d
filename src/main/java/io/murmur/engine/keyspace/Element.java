package io.murmur.engine.keyspace;

/// An element of a collection. Callers must not modify its byte arrays.
public final class Element {

    private final byte[] name;
    private final byte[] value;

    public Element(byte[] name, byte[] value) {
        this.name = name;
        this.value = value;
    }

    /// Returns the name by which the element is sorted and looked up. List elements have an empty name.
    public byte[] name() {
        return name;
    }

    public byte[] value() {
        return value;
    }

    /// Returns the approximate encoded size of the element in a page.
    public int sizeBytes() {
        // Each of the two length prefixes usually takes one byte.
        return name.length + value.length + 2;
    }
}
