package io.murmur.engine.hash;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.collection.HashedNames;
import io.murmur.engine.collection.RandomElements;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.ExpiryIndex;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import io.murmur.resp.CommandError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// A mutable view of one hash, which a command uses to read and change its fields.
///
/// Each [Field] has a number that records the insertion order. Redis returns the fields of a small hash in that
/// order, and programs rely on it. The last number that was assigned is stored in [Elements#attributes].
///
/// A field with an expiry time also has an entry in the [ExpiryIndex]. When many fields expire at once, some of them
/// remain stored for a while. This class hides those fields.
public final class Hash {

    /// A field with its name.
    public record Named(Value name, Field field) {
        static Named of(Element stored) {
            return new Named(Value.ofOwned(HashedNames.memberOf(stored)), Field.of(stored.value()));
        }
    }

    private static final Comparator<Named> BY_AGE =
            Comparator.comparingLong(entry -> entry.field().number());

    private final Workspace keys;
    private final Elements elements;
    private final ExpiryIndex index;

    /// @param elements a collection of the type [CollectionType#HASH]
    public Hash(Workspace keys, Elements elements) {
        this.keys = keys;
        this.elements = elements;
        this.index = new ExpiryIndex(elements);
    }

    public static Hash of(Workspace keys, Key key) {
        return new Hash(keys, Elements.of(keys, key, CollectionType.HASH));
    }

    /// Returns the number of fields that have not expired.
    public long size() {
        // The entries of the expiry index are elements of the same collection, and sort before the fields.
        return elements.size() - index.size() - index.countExpired(keys.untrackedMillis());
    }

    /// Returns a field, or null if it does not exist or has expired.
    @Nullable
    Field find(byte[] name) {
        Field field = stored(HashedNames.of(name));
        return field != null && isLive(field) ? field : null;
    }

    private @Nullable Field stored(byte[] element) {
        byte[] stored = elements.get(element);
        return stored == null ? null : Field.of(stored);
    }

    private boolean isLive(Field field) {
        return field.expiresAt() > keys.untrackedMillis();
    }

    /// Returns the value of a field, or null if the field does not exist.
    public byte @Nullable [] get(byte[] name) {
        Field field = find(name);
        return field == null ? null : field.value().bytes();
    }

    /// Sets a field and its expiry time.
    ///
    /// @param expiresAt a time in the future, or [Item#NEVER]
    /// @return whether the field is new
    /// @throws CommandError if an upgrade is in progress and some nodes do not support field expiry yet
    public boolean put(byte[] name, byte[] value, long expiresAt) {
        byte[] element = HashedNames.of(name);
        Field before = stored(element);
        long previousExpiry = before == null ? Item.NEVER : before.expiresAt();
        if (expiresAt != Item.NEVER
                && expiresAt != previousExpiry
                && !keys.environment().mayExpireFields()) {
            throw new CommandError(
                    "NOTSUPPORTED",
                    "not all members of the cluster support hash fields that expire; upgrade all of them first");
        }
        boolean isNew = before == null || !isLive(before);
        long number = before == null || isNew ? takeNumber() : before.number();
        elements.put(element, new Field(number, expiresAt, Value.ofOwned(value)).encoded());
        index.change(element, previousExpiry, expiresAt);
        return isNew;
    }

    /// Sets a field, and keeps its expiry time.
    void change(byte[] name, byte[] value) {
        Field before = find(name);
        put(name, value, before == null ? Item.NEVER : before.expiresAt());
    }

    private long takeNumber() {
        byte[] last = elements.attributes();
        long number = 1 + (last.length == 0 ? 0 : new BytesReader(last).varint());
        elements.setAttributes(new BytesWriter(Long.BYTES).varint(number).toByteArray());
        return number;
    }

    /// Removes a field.
    ///
    /// @return whether it existed
    boolean remove(byte[] name) {
        Field field = find(name);
        if (field != null) {
            byte[] element = HashedNames.of(name);
            elements.remove(element);
            index.change(element, field.expiresAt(), Item.NEVER);
        }
        return field != null;
    }

    /// Stores the changes, and deletes the key if no field is left.
    ///
    /// @param events the keyspace events to publish
    public void save(String... events) {
        if (index.countExpired(keys.untrackedMillis()) > 0 && size() == 0) {
            elements.remove(0, elements.size());
        }
        index.save(events);
    }

    /// Returns all fields in insertion order. They count against the memory limit of the command; see
    /// [Workspace#gather].
    public List<Named> all() {
        List<Named> all = new ArrayList<>();
        allMatch(entry -> {
            keys.gather((long) entry.name().length() + entry.field().value().length());
            return all.add(entry);
        });
        all.sort(BY_AGE);
        return all;
    }

    /// Returns whether all fields pass a test. The fields are tested in storage order.
    public boolean allMatch(Predicate<Named> test) {
        return elements.visit(index.size(), elements.size(), false, (_, stored) -> {
            Named entry = Named.of(stored);
            return !isLive(entry.field()) || test.test(entry);
        });
    }

    /// Decodes stored elements, and returns the fields that have not expired, in insertion order.
    List<Named> among(List<Element> stored) {
        return stored.stream()
                .map(Named::of)
                .filter(entry -> isLive(entry.field()))
                .sorted(BY_AGE)
                .toList();
    }

    /// Selects random fields, as described at [RandomElements#draw].
    List<Named> draw(long count) {
        long size = size();
        if (count >= size || size == 0) {
            return all();
        }
        long first = index.size();
        if (first + size == elements.size()) {
            return RandomElements.pick(size, count, keys.random(), rank -> Named.of(elements.at(first + rank)));
        }
        // Expired fields are mixed with live ones, so a field cannot be looked up by its rank. Scan the hash instead.
        Map<Long, @Nullable Named> drawn = new TreeMap<>();
        List<Long> ranks = RandomElements.pick(size, count, keys.random(), rank -> {
            // Charges the fixed overhead of one element, so that a huge count reaches the memory limit.
            keys.gather(0);
            drawn.put(rank, null);
            return rank;
        });
        long[] next = {0};
        allMatch(entry -> {
            if (drawn.containsKey(next[0])) {
                keys.gather((long) entry.name().length() + entry.field().value().length());
                drawn.put(next[0], entry);
            }
            next[0]++;
            return true;
        });
        return ranks.stream()
                .map(rank -> Objects.requireNonNull(drawn.get(rank)))
                .toList();
    }
}
