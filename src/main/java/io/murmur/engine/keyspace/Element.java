package io.murmur.engine.keyspace;

/// An element of a collection. Nobody changes its bytes.
public final class Element {

    private final byte[] name;
    private final byte[] value;

    public Element(byte[] name, byte[] value) {
        this.name = name;
        this.value = value;
    }

    /// By which elements are sorted and found; empty in lists.
    public byte[] name() {
        return name;
    }

    public byte[] value() {
        return value;
    }

    /// About its length in a page.
    int bytes() {
        return bytesOf(name.length, value.length);
    }

    static int bytesOf(int nameLength, int valueLength) {
        return nameLength + valueLength + 2;
    }
}
