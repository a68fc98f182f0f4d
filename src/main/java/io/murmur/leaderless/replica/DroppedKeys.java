package io.murmur.leaderless.replica;

import io.murmur.machine.Key;
import java.util.BitSet;

/// The keys of one partition that a node has dropped after it had created events there. It may name too many. Mutable.
///
/// The context of a new event covers all earlier events of its writer. So a fallback node that adds to a key which it
/// has handed off would supersede its own earlier increments and elements.
final class DroppedKeys {

    private static final int FILTER_BITS = 4096;

    private final BitSet filter = new BitSet(0);
    /// The node's last counter when it last dropped a key.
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

    /// Returns whether an object may lack events of this node.
    ///
    /// @param knownCounter the node's counter in the context of the object
    boolean mayLackEvents(Key key, long knownCounter) {
        return knownCounter < lastCounter && filter.get(bitOf(key.hash()));
    }

    private static int bitOf(long keyHash) {
        return (int) keyHash & (FILTER_BITS - 1);
    }
}
