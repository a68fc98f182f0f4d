package io.murmur.engine.hash;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.Varints;
import io.murmur.encoding.KeyType;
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
    public record NamedField(Value name, Field field) {
        static NamedField of(Element stored) {
            return new NamedField(Value.ofOwned(HashedNames.memberOf(stored)), Field.decode(stored.value()));
        }
    }

    private static final Comparator<NamedField> INSERTION_ORDER = Comparator.comparingLong(
                    (NamedField entry) -> entry.field().number())
            .thenComparing(NamedField::name);

    private final Workspace workspace;
    private final Elements elements;
    private final ExpiryIndex expiryIndex;

    /// @param elements a collection of the type [CollectionType#HASH]
    public Hash(Workspace workspace, Elements elements) {
        this.workspace = workspace;
        this.elements = elements;
        this.expiryIndex = new ExpiryIndex(elements);
    }

    Elements elements() {
        return elements;
    }

    public static Hash of(Workspace workspace, Key key) {
        return new Hash(workspace, Elements.of(workspace, key, CollectionType.HASH));
    }

    /// Returns the number of fields that have not expired.
    public long size() {
        // The entries of the expiry index are elements of the same collection, and sort before the fields.
        return elements.size() - expiryIndex.size() - expiryIndex.countExpired(workspace.untrackedMillis());
    }

    /// Returns a field, or null if it does not exist or has expired.
    @Nullable
    Field find(byte[] name) {
        Field field = stored(HashedNames.of(name));
        return field != null && isLive(field) ? field : null;
    }

    private @Nullable Field stored(byte[] elementName) {
        byte[] stored = elements.get(elementName);
        return stored == null ? null : Field.decode(stored);
    }

    private boolean isLive(Field field) {
        return field.expiresAt() > workspace.untrackedMillis();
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
        boolean isNew = store(name, value, expiresAt);
        elements.effects().putField(elements.key(), name, value);
        if (expiresAt != Item.NEVER) {
            elements.effects().expireField(elements.key(), name, expiresAt);
        }
        return isNew;
    }

    private boolean store(byte[] name, byte[] value, long expiresAt) {
        byte[] elementName = HashedNames.of(name);
        Field oldField = stored(elementName);
        long previousExpiry = oldField == null ? Item.NEVER : oldField.expiresAt();
        if (expiresAt != Item.NEVER
                && expiresAt != previousExpiry
                && !workspace.environment().mayExpireFields()) {
            throw new CommandError(
                    "NOTSUPPORTED",
                    "not all members of the cluster support hash fields that expire; upgrade all of them first");
        }
        boolean isNew = oldField == null || !isLive(oldField);
        long number = oldField == null || isNew ? nextFieldNumber() : oldField.number();
        elements.put(elementName, new Field(number, expiresAt, Value.ofOwned(value)).encode());
        expiryIndex.update(elementName, previousExpiry, expiresAt);
        return isNew;
    }

    /// Sets a field with a fixed insertion number. Such fields are returned in byte order.
    public void putUnnumbered(byte[] name, Value value, long expiresAt) {
        byte[] elementName = HashedNames.of(name);
        Field oldField = stored(elementName);
        elements.put(elementName, new Field(1, expiresAt, value).encode());
        expiryIndex.update(elementName, oldField == null ? Item.NEVER : oldField.expiresAt(), expiresAt);
    }

    /// Sets a field, and keeps its expiry time.
    void putKeepingExpiry(byte[] name, byte[] value) {
        put(name, value, expiryOf(name));
    }

    private long expiryOf(byte[] name) {
        Field field = find(name);
        return field == null ? Item.NEVER : field.expiresAt();
    }

    /// Stores the result of an increment. The field keeps its expiry time.
    void add(byte[] name, long amount, long sum) {
        storeSum(name, Value.of(Long.toString(sum)).bytes());
        elements.effects().addToField(elements.key(), name, amount);
    }

    /// Like [#add], for a fractional increment.
    void addFraction(byte[] name, byte[] sum) {
        storeSum(name, sum);
        elements.effects().addFractionToField(elements.key(), name, sum);
    }

    private void storeSum(byte[] name, byte[] sum) {
        long expiresAt = expiryOf(name);
        store(name, sum, expiresAt);
        elements.effects().changeField(elements.key(), name, sum, expiresAt);
    }

    /// Changes the expiry time of an existing field.
    void setExpiry(byte[] name, Field field, long expiresAt) {
        store(name, field.value().bytes(), expiresAt);
        elements.effects().expireField(elements.key(), name, expiresAt);
    }

    private long nextFieldNumber() {
        byte[] lastNumber = elements.attributes();
        long number = 1 + (lastNumber.length == 0 ? 0 : new BytesReader(lastNumber).varint());
        elements.setAttributes(Varints.encode(number));
        return number;
    }

    /// Removes a field.
    ///
    /// @return whether it existed
    public boolean remove(byte[] name) {
        Field field = find(name);
        if (field != null) {
            byte[] elementName = HashedNames.of(name);
            elements.remove(elementName);
            expiryIndex.update(elementName, field.expiresAt(), Item.NEVER);
            elements.effects().remove(elements.key(), KeyType.HASH, name);
        }
        return field != null;
    }

    /// Stores the changes, and deletes the key if no field is left.
    ///
    /// @param events the keyspace events to publish
    public void save(String... events) {
        if (expiryIndex.countExpired(workspace.untrackedMillis()) > 0 && size() == 0) {
            elements.remove(0, elements.size());
        }
        expiryIndex.save(events);
    }

    /// Returns all fields in insertion order. They count against the memory limit of the command; see
    /// [Workspace#reserveMemory].
    public List<NamedField> all() {
        List<NamedField> all = new ArrayList<>();
        allMatch(entry -> {
            workspace.reserveMemory(
                    (long) entry.name().length() + entry.field().value().length());
            return all.add(entry);
        });
        all.sort(INSERTION_ORDER);
        return all;
    }

    /// Returns whether all fields pass a test. The fields are tested in storage order.
    public boolean allMatch(Predicate<NamedField> test) {
        return elements.visit(expiryIndex.size(), elements.size(), false, (_, stored) -> {
            NamedField entry = NamedField.of(stored);
            return !isLive(entry.field()) || test.test(entry);
        });
    }

    /// Decodes stored elements, and returns the fields that have not expired, in insertion order.
    List<NamedField> liveFieldsOf(List<Element> stored) {
        return stored.stream()
                .map(NamedField::of)
                .filter(entry -> isLive(entry.field()))
                .sorted(INSERTION_ORDER)
                .toList();
    }

    /// Selects random fields, as described at [RandomElements#draw].
    List<NamedField> draw(long count) {
        long size = size();
        if (count >= size || size == 0) {
            return all();
        }
        long firstFieldRank = expiryIndex.size();
        if (firstFieldRank + size == elements.size()) {
            return RandomElements.pick(
                    size, count, workspace.random(), rank -> NamedField.of(elements.at(firstFieldRank + rank)));
        }
        // Expired fields are mixed with live ones, so a field cannot be looked up by its rank. Scan the hash instead.
        Map<Long, @Nullable NamedField> drawn = new TreeMap<>();
        List<Long> ranks = RandomElements.pick(size, count, workspace.random(), rank -> {
            // Charges the fixed overhead of one element, so that a huge count reaches the memory limit.
            workspace.reserveMemory(0);
            drawn.put(rank, null);
            return rank;
        });
        long[] nextRank = {0};
        allMatch(entry -> {
            if (drawn.containsKey(nextRank[0])) {
                workspace.reserveMemory(
                        (long) entry.name().length() + entry.field().value().length());
                drawn.put(nextRank[0], entry);
            }
            nextRank[0]++;
            return true;
        });
        return ranks.stream()
                .map(rank -> Objects.requireNonNull(drawn.get(rank)))
                .toList();
    }
}
