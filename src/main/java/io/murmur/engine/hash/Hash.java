package io.murmur.engine.hash;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.collection.HashedNames;
import io.murmur.engine.keyspace.CollectionType;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Elements;
import io.murmur.engine.keyspace.Workspace;
import io.murmur.machine.Key;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The fields of a hash. Each has a number before its value that says when it was added: programs expect the fields
/// of a small hash in that order, as Redis has them. The attributes hold the last number.
public record Hash(Elements elements) {
    public static Hash of(Workspace keys, Key key) {
        return new Hash(Elements.of(keys, key, CollectionType.HASH));
    }

    /// The value of a field; null if there is none.
    public byte @Nullable [] get(byte[] field) {
        byte[] stored = elements.get(HashedNames.of(field));
        return stored == null ? null : valueIn(stored);
    }

    /// Sets a field.
    ///
    /// @return whether it is new
    public boolean put(byte[] field, byte[] value) {
        byte[] name = HashedNames.of(field);
        byte[] before = elements.get(name);
        BytesWriter stored = new BytesWriter(Long.BYTES + value.length)
                .varint(before == null ? numberIn(elements.attributes()) + 1 : numberIn(before));
        if (before == null) {
            elements.setAttributes(stored.toByteArray());
        }
        elements.put(name, stored.raw(value).toByteArray());
        return before == null;
    }

    /// All fields with their values, the oldest first.
    public List<Element> all() {
        return fieldsOf(elements.slice(0, elements.size()));
    }

    /// The fields and values in stored elements, the oldest first.
    static List<Element> fieldsOf(List<Element> stored) {
        return stored.stream()
                .sorted(Comparator.comparingLong(one -> numberIn(one.value())))
                .map(Hash::fieldOf)
                .toList();
    }

    public static Element fieldOf(Element stored) {
        return new Element(HashedNames.memberOf(stored), valueIn(stored.value()));
    }

    private static long numberIn(byte[] stored) {
        return stored.length == 0 ? 0 : new BytesReader(stored).varint();
    }

    private static byte[] valueIn(byte[] stored) {
        BytesReader in = new BytesReader(stored);
        in.varint();
        return in.raw(in.remaining());
    }
}
