package io.murmur.consensus.group;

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

/// What a participant applies if its transaction commits. Nobody changes the map.
///
/// @param rows null for deleted ones
/// @param changesKeySet whether a listing of the keys may differ afterwards
public record StagedChanges(Map<Key, @Nullable Item> rows, List<Notice> notices, boolean changesKeySet) {

    /// The most that a transaction may change in one group, or read at its coordinator.
    public static final long BYTES_MAX = 8 << 20;

    static final StagedChanges NONE = new StagedChanges(Collections.emptyMap(), List.of(), false);

    /// The changes of commands.
    ///
    /// @param existed whether a key had a row before; null if that is not known
    public static StagedChanges of(
            Map<Key, @Nullable Item> rows, List<Notice> notices, Function<Key, @Nullable Boolean> existed) {
        boolean changesKeySet = false;
        for (Map.Entry<Key, @Nullable Item> row : rows.entrySet()) {
            changesKeySet |= !HiddenKeys.isHidden(row.getKey())
                    && !Objects.equals(existed.apply(row.getKey()), row.getValue() != null);
        }
        return new StagedChanges(rows, notices, changesKeySet);
    }

    void writeTo(BytesWriter out) {
        out.u8(changesKeySet ? 1 : 0)
                .shared(new Change(0, rows, List.of(), notices).encoded().bytes());
    }

    static StagedChanges readFrom(BytesReader in) {
        boolean changesKeySet = in.u8() != 0;
        Change change = Change.of(Value.ofOwned(in.bytes()));
        return new StagedChanges(change.items(), change.notices(), changesKeySet);
    }
}
