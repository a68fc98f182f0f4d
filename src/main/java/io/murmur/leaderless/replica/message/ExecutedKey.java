package io.murmur.leaderless.replica.message;

import io.murmur.leaderless.value.StoredObject;
import io.murmur.leaderless.version.Dot;
import io.murmur.leaderless.version.VersionVector;
import io.murmur.machine.Key;
import java.util.List;

/// One key after a replica has executed a command.
///
/// @param applied the new dots, and the dots that they superseded. Empty if the command has not changed the key
/// @param before the context of the object before the command
public record ExecutedKey(Key key, StoredObject object, List<Dot> applied, VersionVector before) {

    public ExecutedKey {
        applied = List.copyOf(applied);
    }

    public boolean isChanged() {
        return !applied.isEmpty();
    }
}
