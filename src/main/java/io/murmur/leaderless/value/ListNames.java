package io.murmur.leaderless.value;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.bytes.MalformedBytes;
import io.murmur.bytes.XxHash64;
import io.murmur.encoding.KeyType;
import io.murmur.encoding.rdb.Content;
import io.murmur.leaderless.version.ActorId;
import io.murmur.leaderless.version.Dot;
import io.murmur.machine.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/// Names the elements of lists. A list is a collection whose values are shown in the byte order of their names, so
/// all replicas show the same order. A name begins with a signed *position*, and never changes.
public final class ListNames {

    private ListNames() {}

    /// Returns the name of a pushed element. The dot makes the name unique, and orders elements with the same
    /// position. The elements of one push therefore stay together, and the last one is nearest to the end that was
    /// pushed to.
    public static Value ofPush(long position, Dot dot, boolean isLeft) {
        BytesWriter out = begin(position);
        dot.actor().writeTo(out);
        return Value.ofOwned(out.i64(isLeft ? ~dot.counter() : dot.counter()).toByteArray());
    }

    /// Names the elements of a copied or restored list by their index and a hash of their value. A retry on another
    /// replica therefore adds no duplicates, while different values at one index are all kept.
    public static Content.Elements ofCopy(List<Value> items, long firstIndex) {
        SequencedMap<Value, Value> named = LinkedHashMap.newLinkedHashMap(items.size());
        for (Value item : items) {
            long hash = XxHash64.hash(item.bytes(), 0, item.length(), 0);
            named.put(Value.ofOwned(begin(firstIndex + named.size()).i64(hash).toByteArray()), item);
        }
        return new Content.Elements(KeyType.LIST, named);
    }

    /// Flipping the sign bit makes the order of the bytes that of the numbers.
    private static BytesWriter begin(long position) {
        return new BytesWriter(2 * Long.BYTES + ActorId.BYTES).i64(position ^ Long.MIN_VALUE);
    }

    public static long positionOf(Value name) {
        return new BytesReader(name.bytes()).i64() ^ Long.MIN_VALUE;
    }

    /// Checks a name that was decoded.
    ///
    /// @throws MalformedBytes when it has no position
    public static void validate(Value name) {
        if (name.length() < Long.BYTES) {
            throw new MalformedBytes("an element of a list has no position");
        }
    }
}
