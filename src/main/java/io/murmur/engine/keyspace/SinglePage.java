package io.murmur.engine.keyspace;

import io.murmur.bytes.BytesWriter;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/// Builds the row of a collection whose elements are all in its root page, however many they are. That is the cheapest
/// way to show the engine a collection that is stored in another form. The first change splits the page as usual.
public final class SinglePage {

    private static final Comparator<Element> BY_NAME =
            (left, right) -> Arrays.compareUnsigned(left.name(), right.name());

    /// The room for the lengths of a name and a value.
    private static final int LENGTHS_BYTES_MAX = 10;

    private final List<Element> elements = new ArrayList<>();

    /// An upper bound for the bytes that the writer copies. Its buffer would double if this were too low.
    private int bytes;

    /// Adds an element, in any order. Its name must be new. Those of a list have empty names, and keep their order.
    public void add(byte[] name, byte[] value) {
        elements.add(new Element(name, value));
        bytes += LENGTHS_BYTES_MAX + name.length + BytesWriter.copiedLengthOf(value.length);
    }

    /// Returns the head of the collection, with these [attributes][Elements#attributes].
    public Content toHead(CollectionType type, byte[] attributes) {
        elements.sort(BY_NAME);
        // A leaf has the height 0.
        BytesWriter row =
                new BytesWriter(Long.BYTES + bytes + attributes.length).u8(0).varint(elements.size());
        elements.forEach(element -> row.bytes(element.name()).shared(element.value()));
        return new Content.Head(type, Value.ofOwned(row.raw(attributes).toByteArray()));
    }
}
