package io.murmur.server.redis.leaderless.collection;

import io.murmur.machine.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;

/// One page of a scan over a leaderless collection.
///
/// Elements are sorted by the hash of their names. A position therefore means the same on every node, even if
/// elements are added or removed during the scan. Elements with the same position are always on the same page.
///
/// @param nextPosition the position at which the next page starts, as an unsigned number; 0 if this is the last page
record ElementPage(List<Value> names, long nextPosition) {

    private record HashedName(long hash, Value name) {}

    private static final Comparator<HashedName> BY_HASH = (left, right) -> {
        int byHash = Long.compareUnsigned(left.hash, right.hash);
        return byHash != 0 ? byHash : left.name.compareTo(right.name);
    };

    /// Returns the page that starts at position `fromPosition`. It has at least `count` elements, unless it is the
    /// last page.
    static ElementPage of(Collection<Value> names, long fromPosition, int count) {
        return of(names, fromPosition, count, ElementCursor::positionOf);
    }

    static ElementPage of(Collection<Value> names, long fromPosition, int count, ToLongFunction<Value> hash) {
        List<HashedName> left = new ArrayList<>();
        for (Value name : names) {
            HashedName hashed = new HashedName(hash.applyAsLong(name), name);
            if (Long.compareUnsigned(hashed.hash, fromPosition) >= 0) {
                left.add(hashed);
            }
        }
        left.sort(BY_HASH);
        List<Value> page = new ArrayList<>();
        for (int i = 0; i < left.size(); i++) {
            long position = left.get(i).hash;
            // A full page still takes further elements with the same position, because a cursor cannot separate them.
            if (i >= count && position != left.get(i - 1).hash) {
                return new ElementPage(page, position);
            }
            page.add(left.get(i).name);
        }
        return new ElementPage(page, 0);
    }
}
