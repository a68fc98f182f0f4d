package io.murmur.leaderless.replica.message;

import io.murmur.leaderless.rows.RowDelta;
import io.murmur.leaderless.rows.RowVersion;
import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.ActorId;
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
    public record Rows(RowVersion version, @Nullable RowDelta written, VersionVector headBefore) {
        private static final long BYTES_PER_STEP = 256 << 10;
        private static final long MILLIS_PER_STEP = 100;

        /// Returns how long a slow replica may need to merge the written rows. It is 0 unless they are many or large.
        public long mergeMillis() {
            return written == null ? 0 : written.memoryBytes() / BYTES_PER_STEP * MILLIS_PER_STEP;
        }
    }

    public ExecutedKey(Key key, StoredObject object, List<Dot> applied, VersionVector before) {
        this(key, object, applied, before, null);
    }

    public ExecutedKey {
        applied = List.copyOf(applied);
    }

    public boolean isChanged() {
        return !applied.isEmpty();
    }

    /// Returns the replica's last event in this changed key, or `known` if that is later.
    public Dot lastEventAfter(@Nullable Dot known) {
        // The new dots come first.
        ActorId self = applied.getFirst().actor();
        return new Dot(self, Math.max(object.context().counterOf(self), known == null ? 0 : known.counter()));
    }
}
