package io.murmur.server.redis.copy;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.server.redis.data.DataSupplies;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The value and expiry time of a leaderless key, in a form that can be dumped or written to another key.
///
/// @param expiry the expiry time in milliseconds since 1970, or [Lifetime#PLAIN] if the key does not expire
record KeyContent(Content content, long expiry) {

    /// Returns the content of a key as clients see it, or null if the key does not exist.
    static @Nullable KeyContent of(Key key, StoredObject object, DataSupplies supplies) {
        KeyType type = supplies.typeOf(key, object);
        if (type == null) {
            return null;
        }
        long expiry = supplies.endOf(key, object);
        long kept = expiry == Expiry.NEVER ? Lifetime.PLAIN : expiry;
        if (type == KeyType.STRING) {
            Value value = supplies.shown(key, object);
            return value == null ? null : new KeyContent(new Content.Text(value), kept);
        }
        TreeMap<Value, Value> held = new TreeMap<>();
        CollectionView.of(object, type, supplies.expiryOptions().now()).forEach((name, element) -> {
            Value value = element.value();
            held.put(name, value == null ? Value.EMPTY : value);
        });
        return new KeyContent(new Content.Elements(type, held), kept);
    }
}
