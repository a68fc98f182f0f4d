package io.murmur.leaderless.replica.message;

import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.RowVersion;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// One key after a replica has executed a command.
///
/// @param applied the new dots, and the dots that they superseded. Empty if the command has not changed the key
/// @param before the context of the object before the command
/// @param rows null unless the key is or was a large collection
public record ExecutedKey(
        Key key,
        StoredObject object,
        List<Dot> applied,
        VersionVector before,
        @Nullable Rows rows) {

    /// A large collection at the end of a batch. All commands of the batch get the same instance, and share its
    /// replication.
    ///
    /// @param written the events that the batch has created, or null if there are none
    /// @param headBefore the context of the head before those events
    public record Rows(RowVersion version, @Nullable RowDelta written, VersionVector headBefore) {}

    public ExecutedKey(Key key, StoredObject object, List<Dot> applied, VersionVector before) {
        this(key, object, applied, before, null);
    }

    public ExecutedKey {
        applied = List.copyOf(applied);
    }

    public boolean isChanged() {
        return !applied.isEmpty();
    }
}
