package io.murmur.messaging.tracking;

import io.murmur.machine.Value;
import java.util.LinkedHashSet;
import java.util.Set;

/// The tracking state of one key, from the start of a read until the key's next change. Guarded by the lock of
/// [Tracking].
public final class TrackedKey {

    final Value name;

    /// The connections that may have cached the key.
    final Set<Reader> readers = new LinkedHashSet<>(2);

    /// The number of reads whose replies are not written yet.
    int openReads;

    /// Whether this entry was removed from the [TrackingTable], usually because the key has changed.
    boolean isRemoved;

    TrackedKey(Value name) {
        this.name = name;
    }
}
