package io.murmur.tracking;

import io.murmur.machine.Value;
import java.util.LinkedHashSet;
import java.util.Set;

/// One key from the start of a read until its next change. Guarded by the lock of [Tracking].
public final class Watch {

    final Value name;

    /// The connections that may have cached the key.
    final Set<Reader> readers = new LinkedHashSet<>(2);

    /// Reads whose replies are not written yet.
    int openReads;

    /// Whether the key has changed. The watch is then no longer in the table.
    boolean hasEnded;

    Watch(Value name) {
        this.name = name;
    }
}
