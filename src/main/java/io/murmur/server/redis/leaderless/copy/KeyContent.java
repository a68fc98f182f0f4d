package io.murmur.server.redis.leaderless.copy;

import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.server.redis.leaderless.data.DataDependencies;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The value and expiry time of a leaderless key, in a form that can be dumped or written to another key.
///
/// @param expiry the expiry time in milliseconds since 1970, or [Lifetime#PLAIN] if the key does not expire
record KeyContent(Content content, long expiry) {

    /// Returns the content of a key as clients see it, or null if the key does not exist.
    static @Nullable KeyContent of(Key key, StoredObject object, DataDependencies dependencies) {
        KeyType type = dependencies.typeOf(key, object);
        if (type == null) {
            return null;
        }
        long expiry = dependencies.expiryOf(key, object);
        long lifetime = expiry == Expiry.NEVER ? Lifetime.PLAIN : expiry;
        if (type == KeyType.STRING) {
            Value value = dependencies.visibleValue(key, object);
            return value == null ? null : new KeyContent(new Content.Text(value), lifetime);
        }
        TreeMap<Value, Value> elements = new TreeMap<>();
        CollectionView.of(object, type, dependencies.expiryOptions().now()).forEach((name, element) -> {
            Value value = element.value();
            // The members of a set have no value.
            elements.put(name, value == null ? Value.EMPTY : value);
        });
        return new KeyContent(new Content.Elements(type, elements), lifetime);
    }
}
