package io.murmur.consensus.group.state;

import io.murmur.bytes.BytesReader;
import io.murmur.bytes.BytesWriter;
import io.murmur.engine.feed.Effects;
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
/// @param effects the entries for the change feed, or null if the group had no feed
public record StagedChanges(
        Map<Key, @Nullable Item> rows,
        List<Notice> notices,
        boolean changesKeySet,
        @Nullable Effects effects) {

    private static final int CHANGES_KEY_SET = 1;
    private static final int HAS_EFFECTS = 2;

    /// The most bytes that a transaction may change in one group, or read at its coordinator.
    public static final long BYTES_MAX = 8 << 20;

    public static final StagedChanges NONE = new StagedChanges(Collections.emptyMap(), List.of(), false, null);

    /// Creates the staged form of the changes that commands have made.
    ///
    /// @param existed returns whether a key had a row before the commands, or null if that is unknown
    public static StagedChanges of(
            Map<Key, @Nullable Item> rows,
            List<Notice> notices,
            @Nullable Effects effects,
            Function<Key, @Nullable Boolean> existed) {
        boolean changesKeySet = false;
        for (Map.Entry<Key, @Nullable Item> row : rows.entrySet()) {
            // A key is added or removed if its existence before and after differs. An unknown earlier state counts as
            // differing.
            changesKeySet |= !HiddenKeys.isHidden(row.getKey())
                    && !Objects.equals(existed.apply(row.getKey()), row.getValue() != null);
        }
        return new StagedChanges(rows, notices, changesKeySet, effects);
    }

    public void writeTo(BytesWriter out) {
        out.u8((changesKeySet ? CHANGES_KEY_SET : 0) | (effects == null ? 0 : HAS_EFFECTS))
                .shared(new Change(0, rows, List.of(), notices).encode().bytes());
        if (effects != null) {
            effects.writeTo(out);
        }
    }

    public static StagedChanges readFrom(BytesReader in) {
        int flags = in.u8();
        Change change = Change.decode(Value.ofOwned(in.bytes()));
        return new StagedChanges(
                change.items(),
                change.notices(),
                (flags & CHANGES_KEY_SET) != 0,
                (flags & HAS_EFFECTS) == 0 ? null : Effects.readFrom(in));
    }
}
