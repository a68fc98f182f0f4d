package io.murmur.engine.keyspace;

/// When the fields of a hash expire. The row of the key has this summary of its [ExpiryIndex], so that no page has to
/// be read to tell whether the key exists or has expired fields.
///
/// @param first the earliest expiry time of a stored field, in wall milliseconds
/// @param last the latest one; [Item#NEVER] if a field does not expire
public record FieldExpiry(long first, long last) {

    /// For all other types, and for a hash in which no field expires.
    public static final FieldExpiry NONE = new FieldExpiry(Item.NEVER, Item.NEVER);

    /// Whether any field has an expiry time.
    public boolean hasAny() {
        return first != Item.NEVER;
    }
}
