package io.murmur.leaderless.execution;

import io.murmur.cluster.namespace.ConflictRule;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.leaderless.value.Expiry;
import io.murmur.leaderless.value.Sibling;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.value.change.Lifetime;
import io.murmur.leaderless.value.change.Mutation;
import io.murmur.leaderless.value.change.WriteContent;
import io.murmur.leaderless.value.type.collection.CollectionView;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// The value and the expiry time of a leaderless key as clients see them, without versions. The engine executes
/// commands on this form, and keys are copied and dumped in it.
///
/// @param content the value. The elements of a collection are sorted by name
/// @param expiry the expiry time in milliseconds since 1970, or [Lifetime#PLAIN] if the key does not expire
public record KeyContent(Content content, long expiry) {

    /// Returns the content of a key, or null if the key does not exist.
    public static @Nullable KeyContent of(StoredObject object, ConflictRule rule, long wallMillis) {
        return of(object, rule, wallMillis, _ -> true);
    }

    /// Like [#of(StoredObject, ConflictRule, long)], but a collection has only the selected elements, if any.
    public static @Nullable KeyContent of(
            StoredObject object, ConflictRule rule, long wallMillis, Predicate<Value> isSelected) {
        KeyType type = object.typeAt(rule, wallMillis);
        if (type == null) {
            return null;
        } else if (type == KeyType.STRING) {
            Sibling first = object.visible(rule, wallMillis).getFirst();
            Value value = first.value();
            return value == null
                    ? null
                    : new KeyContent(new Content.Text(value), lifetimeOf(object.expiryTimeAt(rule, wallMillis)));
        }
        long expiry = lifetimeOf(object.expiryTimeAt(rule, wallMillis));
        if (type == KeyType.LIST) {
            List<Value> items = new ArrayList<>();
            CollectionView.of(object, type, wallMillis)
                    .forEach((_, item) -> items.add(Objects.requireNonNull(item.value())));
            return new KeyContent(new Content.Items(items), expiry);
        }
        SequencedMap<Value, Value> values = new LinkedHashMap<>();
        Map<Value, Long> fieldExpiries = new TreeMap<>();
        CollectionView.of(object, type, wallMillis, isSelected).forEach((name, element) -> {
            // The members of a set have no value.
            values.put(name, Objects.requireNonNullElse(element.value(), Value.EMPTY));
            long expiresAt = object.fieldExpiryTimeOf(element);
            if (expiresAt != Expiry.NEVER) {
                fieldExpiries.put(name, expiresAt);
            }
        });
        return new KeyContent(
                fieldExpiries.isEmpty()
                        ? new Content.Elements(type, values)
                        : new Content.ExpiringHash(values, fieldExpiries),
                expiry);
    }

    /// Converts an expiry time, or [Expiry#NEVER], to the form of [#expiry].
    static long lifetimeOf(long expiresAt) {
        return expiresAt == Expiry.NEVER ? Lifetime.PLAIN : expiresAt;
    }

    /// Returns the writes that replace a key with this content. A collection that expires also gets an expiry
    /// event, because only such an event applies to elements that are added concurrently.
    public List<Mutation> toWrites() {
        if (content instanceof Content.Text(var value)) {
            return List.of(new Mutation.Set(value, expiry));
        }
        Mutation write = new WriteContent(content, expiry);
        return expiry == Lifetime.PLAIN ? List.of(write) : List.of(write, new Mutation.Expire(expiry));
    }
}
