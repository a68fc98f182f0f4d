package io.murmur.capacity;

/// A number of keys, and the bytes of their names and values.
public record Usage(long keys, long bytes) {

    public static final Usage NONE = new Usage(0, 0);

    public Usage plus(Usage other) {
        return new Usage(keys + other.keys, bytes + other.bytes);
    }
}
