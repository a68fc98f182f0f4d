package io.murmur.engine.stream;

import io.murmur.bytes.BytesWriter;
import io.murmur.engine.collection.Ranks;
import io.murmur.engine.keyspace.Element;
import io.murmur.engine.keyspace.Elements;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A view of the elements of a stream whose names share a prefix. All data of a stream is stored in one tree, which
/// has the sections below. The size of a section is the difference of two ranks.
///
/// | prefix | rest of the name | value |
/// |---|---|---|
/// | 0 | id | fields and values of an entry |
/// | 1 | name of a group | its number, last delivered id, entries read |
/// | 2, group | name of a consumer | its number, when it was seen, when it was active |
/// | 3, group | id of a pending entry | number and name of its consumer, time and count of deliveries |
/// | 4, group, consumer | id of a pending entry | nothing |
///
/// A prefix identifies groups and consumers by number, because their names may be long.
final class Section {
    static final int ENTRIES = 0;
    static final int GROUPS = 1;
    static final int CONSUMERS = 2;
    static final int PENDING = 3;
    static final int PENDING_BY_CONSUMER = 4;

    private final Elements elements;
    private final byte[] prefix;

    Section(Elements elements, int sectionTag, long... numbers) {
        BytesWriter out = new BytesWriter(Long.BYTES).u8(sectionTag);
        for (long number : numbers) {
            out.varint(number);
        }
        this.elements = elements;
        this.prefix = out.toByteArray();
    }

    private byte[] withPrefix(byte[] name) {
        byte[] whole = Arrays.copyOf(prefix, prefix.length + name.length);
        System.arraycopy(name, 0, whole, prefix.length, name.length);
        return whole;
    }

    /// Returns the name of an element of this section, without the prefix.
    byte[] nameOf(Element element) {
        return Arrays.copyOfRange(element.name(), prefix.length, element.name().length);
    }

    byte @Nullable [] get(byte[] name) {
        return elements.get(withPrefix(name));
    }

    void put(byte[] name, byte[] value) {
        elements.put(withPrefix(name), value);
    }

    /// Returns an element of this section, for [Elements#addRun].
    Element elementOf(byte[] name, byte[] value) {
        return new Element(withPrefix(name), value);
    }

    boolean remove(byte[] name) {
        return elements.remove(withPrefix(name));
    }

    void clear() {
        remove(ranks());
    }

    void remove(Ranks range) {
        elements.remove(range.from(), range.to());
    }

    long size() {
        return ranks().count();
    }

    Ranks ranks() {
        // The entries are the first section, so their start needs no lookup.
        return new Ranks(prefix[0] == ENTRIES ? 0 : elements.rankOf(prefix), endRank());
    }

    private long endRank() {
        // The last byte of a varint is below 128, so incrementing it cannot overflow.
        byte[] nextPrefix = prefix.clone();
        nextPrefix[nextPrefix.length - 1]++;
        return elements.rankOf(nextPrefix);
    }

    long rankOf(EntryId id) {
        return elements.rankOf(withPrefix(id.bytes()));
    }

    /// Returns the ranks of the ids from `first` to `last`, both inclusive.
    Ranks between(EntryId first, EntryId last) {
        return new Ranks(rankOf(first), last.equals(EntryId.MAX) ? endRank() : rankOf(last.next()));
    }

    Ranks after(EntryId id) {
        return id.equals(EntryId.MAX) ? new Ranks(0, 0) : between(id.next(), EntryId.MAX);
    }

    List<Element> all() {
        return first(Long.MAX_VALUE, ranks());
    }

    List<Element> first(long count, Ranks range) {
        return elements.slice(range.from(), range.from() + Math.min(count, range.count()));
    }

    void visit(Ranks ranks, Elements.Visitor visitor) {
        elements.visit(ranks.from(), ranks.to(), false, visitor);
    }

    /// Returns the smallest or the greatest id, or 0-0 if the section is empty.
    EntryId idAtEnd(boolean isFirst) {
        Ranks all = ranks();
        List<EntryId> found = new ArrayList<>();
        // `add` returns true, so the visit stops after the first element.
        elements.visit(all.from(), all.to(), !isFirst, (_, element) -> !found.add(EntryId.of(element)));
        return found.isEmpty() ? EntryId.MIN : found.getFirst();
    }
}
