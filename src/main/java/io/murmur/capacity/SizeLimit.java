package io.murmur.capacity;

/// The settings `size-max` and `when-full` of a namespace or a database.
///
/// @param bytesMax the limit on the keys and values, counted once for all replicas, or 0 if there is no limit
public record SizeLimit(long bytesMax, WhenFull whenFull) {

    public static final SizeLimit NONE = new SizeLimit(0, WhenFull.AUTO);

    public boolean isSet() {
        return bytesMax > 0;
    }

    /// Returns which keys of a namespace this limit may evict. This is the limit of that namespace or of a database.
    public Evictable evictableIn(SizeLimit ofNamespace) {
        return Policy.evictableBy(this, ofNamespace);
    }
}
