package io.murmur.leaderless.value.change;

import io.murmur.leaderless.value.StoredObject;
import io.murmur.machine.Value;
import java.util.List;

/// The state of a key on one replica before and after a change.
///
/// @param existingElements the elements named by the change that already existed
public record Changed(StoredObject before, StoredObject after, List<Value> existingElements) {

    public Changed {
        existingElements = List.copyOf(existingElements);
    }

    /// Creates the result of a change that names no elements.
    public Changed(StoredObject before, StoredObject after) {
        this(before, after, List.of());
    }
}
