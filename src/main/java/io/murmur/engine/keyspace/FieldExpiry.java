package io.murmur.engine.keyspace;

/// A summary of the [ExpiryIndex] of a hash, stored in the row of the key. It shows whether the key still exists and
/// whether it has expired fields, without reading any page.
///
/// @param earliest the earliest expiry time of a stored field, in wall-clock milliseconds
/// @param latest the latest expiry time, or [Item#NEVER] if some field does not expire
public record FieldExpiry(long earliest, long latest) {

    /// The summary for a hash in which no field expires, and for all other types.
    public static final FieldExpiry NONE = new FieldExpiry(Item.NEVER, Item.NEVER);

    /// Returns whether any field has an expiry time.
    public boolean hasAny() {
        return earliest != Item.NEVER;
    }
}
