package io.murmur.consensus.group.state;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.keyspace.HiddenKeys;
import io.murmur.engine.keyspace.Item;
import io.murmur.engine.keyspace.Notice;
import io.murmur.machine.Key;
import io.murmur.machine.Value;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The changes that a participant has prepared, and applies if its transaction commits. The map must not be modified.
///
/// @param rows the new item of each key, or null for a deleted key
/// @param notices the messages and keyspace events to publish on commit
/// @param changesKeySet whether the changes may add or remove keys, which affects commands that list keys
public record StagedChanges(Map<Key, @Nullable Item> rows, List<Notice> notices, boolean changesKeySet) {

    /// The most bytes that a transaction may change in one group, or read at its coordinator.
    public static final long BYTES_MAX = 8 << 20;

    public static final StagedChanges NONE = new StagedChanges(Collections.emptyMap(), List.of(), false);

    /// Creates the staged form of the changes that commands have made.
    ///
    /// @param existed returns whether a key had a row before the commands, or null if that is unknown
    public static StagedChanges of(
            Map<Key, @Nullable Item> rows, List<Notice> notices, Function<Key, @Nullable Boolean> existed) {
        boolean changesKeySet = false;
        for (Map.Entry<Key, @Nullable Item> row : rows.entrySet()) {
            // A key is added or removed if its existence before and after differs. An unknown earlier state counts as
            // differing.
            changesKeySet |= !HiddenKeys.isHidden(row.getKey())
                    && !Objects.equals(existed.apply(row.getKey()), row.getValue() != null);
        }
        return new StagedChanges(rows, notices, changesKeySet);
    }

    public void writeTo(BytesWriter out) {
        out.u8(changesKeySet ? 1 : 0)
                .shared(new Change(0, rows, List.of(), notices).encode().bytes());
    }

    public static StagedChanges readFrom(BytesReader in) {
        boolean changesKeySet = in.u8() != 0;
        Change change = Change.decode(Value.ofOwned(in.bytes()));
        return new StagedChanges(change.items(), change.notices(), changesKeySet);
    }
}
