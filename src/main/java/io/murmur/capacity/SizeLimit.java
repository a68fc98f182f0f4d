package io.murmur.capacity;

/// The settings `size-max` and `when-full` of a namespace or a database.
///
/// @param bytesMax the limit on the keys and values, counted once for all replicas, or 0 if there is no limit
public record SizeLimit(long bytesMax, WhenFull whenFull) {

    public static final SizeLimit NONE = new SizeLimit(0, WhenFull.AUTO);

    public boolean isSet() {
        return bytesMax > 0;
    }

    /// Returns which keys this limit evicts, unless their namespace objects.
    public Evictable evictable() {
        return isSet() ? allowedByWhenFull() : Evictable.NONE;
    }

    /// Returns which keys this limit may evict from a namespace with the given settings. The stricter of the two wins.
    public Evictable evictableIn(SizeLimit namespace) {
        Evictable allowed = namespace.equals(NONE) ? Evictable.ALL : namespace.allowedByWhenFull();
        return evictable().compareTo(allowed) <= 0 ? evictable() : allowed;
    }

    private Evictable allowedByWhenFull() {
        return switch (whenFull) {
            case AUTO, REFUSE -> Evictable.NONE;
            case EVICT_EXPIRING -> Evictable.EXPIRING;
            case EVICT -> Evictable.ALL;
        };
    }
}
