package io.murmur.leaderless.value;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.encoding.KeyType;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.PartitionClock;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import io.murmur.machine.NodeId;
import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Records in the object of a key that a value has left it for another key, the *target*. A linked region stores the
/// object only once it has the target (`leaderless.antientropy.moves`).
///
/// Marks are entries of [ElementTotals], under the name of a set member, which has no totals of its own. So they
/// outlive later writes of the key, and earlier releases can read and merge them. They end when the key is purged.
///
/// @param partition the partition of the target
/// @param keyHash the hash of the target, or [#ANY_KEY]
/// @param written the write of the target is this event, or an earlier one of the same writer
public record MoveMark(int partition, long keyHash, Dot written) implements Comparable<MoveMark> {
    /// Stands for all keys of a partition. It keeps the marks few if one key has many targets.
    public static final long ANY_KEY = 0;

    /// The number of marks in one object that may name their target.
    public static final int NAMED_MAX = 16;

    private static final Comparator<MoveMark> BY_TARGET = Comparator.comparingInt(MoveMark::partition)
            .thenComparingLong(MoveMark::keyHash)
            .thenComparing(mark -> mark.written.actor());

    private static final Comparator<MoveMark> ORDER = BY_TARGET.thenComparingLong(mark -> mark.written.counter());

    /// Returns the history with which a delete removes what it has read, after that was written to `target`.
    ///
    /// @param read the history of the source, which must have had a value
    /// @param written the context of the target after the write, reduced by [#ofMembers]
    public static CausalPast afterCopy(CausalPast read, int partition, Key target, VersionVector written) {
        // The delete replaces this dot with its own.
        Dot placeholder = new Dot(read.context().actorAt(0), read.context().counterAt(0));
        List<ElementTotals.Entry> marks = IntStream.range(0, written.size())
                .mapToObj(i -> new Dot(written.actorAt(i), written.counterAt(i)))
                .map(dot -> new MoveMark(partition, target.hash(), dot).toEntry(placeholder))
                .toList();
        Totals totals = read.totals();
        return new CausalPast(read.context(), totals.with(totals.ofElements().withLiveIncrements(marks)));
    }

    /// Returns the part of a target's context that can include the events of a copy in this cluster. The other writers
    /// belong to the overwritten value. If their region is down, their counters may have gaps that nobody can fill.
    public static VersionVector ofMembers(VersionVector written, Set<NodeId> members) {
        return IntStream.range(0, written.size())
                .filter(i -> members.contains(written.actorAt(i).node()))
                .mapToObj(i -> VersionVector.of(new Dot(written.actorAt(i), written.counterAt(i))))
                .reduce(VersionVector.EMPTY, VersionVector::merge);
    }

    /// Returns `source` with further marks.
    ///
    /// @param by the event that has just changed `source`. No other replica may know it yet
    public static StoredObject addTo(StoredObject source, List<MoveMark> marks, Dot by) {
        Totals totals = source.superseded();
        return StoredObject.of(source.context(), source.siblings(), totals.with(addTo(totals.ofElements(), marks, by)));
    }

    /// Adds the marks that say something new, and removes those that they make redundant.
    static ElementTotals addTo(ElementTotals totals, List<MoveMark> marks, Dot by) {
        if (marks.isEmpty()) {
            return totals;
        }
        List<ElementTotals.Entry> entries = new ArrayList<>();
        TreeMap<MoveMark, Dot> all = new TreeMap<>();
        for (ElementTotals.Entry entry : totals.entries()) {
            MoveMark mark = of(entry);
            if (mark == null) {
                entries.add(entry);
            } else {
                all.putIfAbsent(mark, entry.by());
            }
        }
        marks.forEach(mark -> all.putIfAbsent(mark, by));
        removeRedundant(all);
        List<MoveMark> named =
                all.keySet().stream().filter(mark -> mark.keyHash != ANY_KEY).toList();
        if (named.size() > NAMED_MAX) {
            // The new marks keep their names if they can, because only they are likely to be waited for.
            List<MoveMark> older =
                    named.stream().filter(mark -> !by.equals(all.get(mark))).toList();
            for (MoveMark mark : named.size() - older.size() > NAMED_MAX ? named : older) {
                all.put(mark.ofAnyKey(), by);
            }
            removeRedundant(all);
        }
        all.forEach((mark, dot) -> entries.add(mark.toEntry(dot)));
        return ElementTotals.NONE.withLiveIncrements(entries);
    }

    private static void removeRedundant(TreeMap<MoveMark, Dot> all) {
        for (MoveMark mark : List.copyOf(all.keySet())) {
            if (isImplied(mark, all.higherKey(mark))
                    || (mark.keyHash != ANY_KEY && isImplied(mark.ofAnyKey(), all.ceilingKey(mark.ofAnyKey())))) {
                all.remove(mark);
            }
        }
    }

    private static boolean isImplied(MoveMark mark, @Nullable MoveMark next) {
        return next != null && BY_TARGET.compare(mark, next) == 0;
    }

    private MoveMark ofAnyKey() {
        return new MoveMark(partition, ANY_KEY, written);
    }

    /// Returns the marks that were added to `object` by events that `known` lacks.
    public static List<MoveMark> newIn(StoredObject object, PartitionClock known) {
        List<ElementTotals.Entry> entries = object.superseded().ofElements().entries();
        return entries.isEmpty()
                ? List.of()
                : among(entries.stream()
                        .filter(entry -> !known.covers(entry.by()))
                        .toList());
    }

    static List<MoveMark> among(Collection<ElementTotals.Entry> entries) {
        return entries.stream().flatMap(entry -> Stream.ofNullable(of(entry))).toList();
    }

    /// Returns whether an entry is a mark, and not the total of a count or the record of a span.
    public static boolean isMark(ElementTotals.Entry entry) {
        return entry.element().type() == KeyType.SET && entry.element().length() > 0;
    }

    private static @Nullable MoveMark of(ElementTotals.Entry entry) {
        if (!isMark(entry)) {
            return null;
        }
        try {
            return readFrom(new BytesReader(
                    Objects.requireNonNull(entry.element().name()).bytes()));
        } catch (MalformedBytes _) {
            // A client can send any entry in a context token.
            return null;
        }
    }

    private ElementTotals.Entry toEntry(Dot by) {
        BytesWriter name = new BytesWriter(32);
        writeTo(name);
        return new ElementTotals.Entry(new Element(KeyType.SET, Value.ofOwned(name.toByteArray())), by, 0, by);
    }

    /// Returns whether the key with this hash may be the target, if it is in the partition.
    public boolean mayName(long hash) {
        return keyHash == ANY_KEY || keyHash == hash;
    }

    public void writeTo(BytesWriter out) {
        written.writeTo(out.varint(partition).i64(keyHash));
    }

    public static MoveMark readFrom(BytesReader in) {
        return new MoveMark(in.count(Integer.MAX_VALUE), in.i64(), Dot.readFrom(in));
    }

    @Override
    public int compareTo(MoveMark other) {
        return ORDER.compare(this, other);
    }
}
