package io.murmur.leaderless.replica;

import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
import io.murmur.machine.Key;
import java.util.BitSet;

/// The keys of one partition that a node has dropped since its current writer created its first event there. The
/// set is a hash filter, so it may also report keys that were not dropped. Mutable.
///
/// The context of a new event covers all earlier events of its writer. So if that writer changed such a key, it
/// would supersede its own earlier events without having seen them ([FallbackWriters]).
final class DroppedKeys {

    private static final int FILTER_BITS = 4096;

    private final BitSet filter = new BitSet(0);
    /// The writer's last counter when a key was last dropped, or 0 if none was.
    private long lastCounter;

    void add(long keyHash, long counter) {
        if (counter > 0) {
            filter.set(bitOf(keyHash));
            lastCounter = counter;
        }
    }

    /// Records that any key may have been dropped. A lane snapshot does not say which ones were.
    void addAll(long counter) {
        filter.set(0, counter > 0 ? FILTER_BITS : 0);
        lastCounter = counter;
    }

    long lastCounter() {
        return lastCounter;
    }

    /// Returns whether `object`, or the element rows for which it stands, may lack events of `writer`.
    boolean mayLackEvents(Key key, StoredObject object, ActorId writer) {
        long known = object.context().counterOf(writer);
        // Rows are dropped before their head, and the filter does not say whose rows they were.
        return (known < lastCounter && filter.get(bitOf(key.hash())))
                || (object.hasRows() && known > 0 && lastCounter > 0);
    }

    private static int bitOf(long keyHash) {
        return (int) keyHash & (FILTER_BITS - 1);
    }
}
