package io.murmur.engine.hash;

import io.murmur.bytes.Varints;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.engine.collection.HashedNames;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.ExpiryIndex;
import io.murmur.engine.keyspace.FieldExpiry;
import io.murmur.engine.keyspace.Invocation;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.SinglePage;
import io.murmur.machine.Value;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;

/// Converts between a hash and the content of its `DUMP` payload.
public final class HashPayload {
    private HashPayload() {}

    public static Content contentOf(Hash hash) {
        SequencedMap<Value, Value> values = new LinkedHashMap<>();
        Map<Value, Long> expiresAt = new TreeMap<>();
        for (Hash.NamedField entry : hash.all()) {
            values.put(entry.name(), entry.field().value());
            if (entry.field().expires()) {
                expiresAt.put(entry.name(), entry.field().expiresAt());
            }
        }
        return expiresAt.isEmpty()
                ? new Content.Elements(KeyType.HASH, values)
                : new Content.ExpiringHash(values, expiresAt);
    }

    /// Returns the time at which the last field expires. The result is [Item#NEVER] unless the content is a hash in
    /// which every field has an expiry time.
    public static long lastExpiryOf(Content content) {
        return content instanceof Content.ExpiringHash(var values, var expiresAt) && values.size() == expiresAt.size()
                ? Collections.max(expiresAt.values())
                : Item.NEVER;
    }

    /// Builds the hash without the fields that have expired. Returns an action that stores the hash under the key
    /// in argument 1.
    public static Runnable prepare(Invocation call, SequencedMap<Value, Value> values, Map<Value, Long> expiresAt) {
        Hash hash = new Hash(call.workspace(), Elements.replacing(call.workspace(), call.key(1), CollectionType.HASH));
        values.forEach((name, value) -> {
            long fieldExpiresAt = expiresAt.getOrDefault(name, Item.NEVER);
            if (fieldExpiresAt > call.workspace().wallMillis()) {
                hash.put(name.bytes(), value.bytes(), fieldExpiresAt);
            }
        });
        return hash::save;
    }

    /// Returns the row of a hash in a [SinglePage]. The fields keep their order.
    ///
    /// @param expiresAt the expiry times of the fields that have one. They must be in the future
    public static Item itemOf(SequencedMap<Value, Value> values, Map<Value, Long> expiresAt, long keyExpiresAt) {
        SinglePage page = new SinglePage();
        long number = 0;
        for (Map.Entry<Value, Value> entry : values.entrySet()) {
            byte[] name = HashedNames.of(entry.getKey().bytes());
            Field field = new Field(++number, expiresAt.getOrDefault(entry.getKey(), Item.NEVER), entry.getValue());
            page.add(name, field.encode());
            if (field.expires()) {
                ExpiryIndex.addTo(page, name, field.expiresAt());
            }
        }
        FieldExpiry summary = expiresAt.isEmpty()
                ? FieldExpiry.NONE
                : new FieldExpiry(
                        Collections.min(expiresAt.values()), lastExpiryOf(new Content.ExpiringHash(values, expiresAt)));
        return new Item(page.toHead(CollectionType.HASH, Varints.encode(number)), keyExpiresAt, summary);
    }
}
