package io.murmur.actor.background;

import java.util.concurrent.atomic.LongAdder;

/// Statistics of hinted handoff. Written by the background actor, read by any thread.
public final class HandoffStatistics {

    private final LongAdder handedOff = new LongAdder();

    void handedOff(int keys) {
        handedOff.add(keys);
    }

    /// Returns the number of keys that this node stored as a fallback node and has delivered to their replicas.
    public long handedOffCount() {
        return handedOff.sum();
    }
}
