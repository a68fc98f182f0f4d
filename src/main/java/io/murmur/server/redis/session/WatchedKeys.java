package io.murmur.server.redis.session;

import io.murmur.consensus.group.message.GroupId;
import io.murmur.consensus.group.message.GroupMessage.Watched;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The keys that a connection watches. They are all in one group, or in one namespace that has a commit protocol.
///
/// @param group the group of one of the keys; null if no keys of a group are watched
/// @param isUnwatchable whether the connection watches a key without a leader. Changes to such a key cannot be
///     detected, so the next transaction must fail
public record WatchedKeys(@Nullable GroupId group, List<Watched> keys, boolean isUnwatchable) {

    public static final WatchedKeys NONE = new WatchedKeys(null, List.of(), false);
    public static final WatchedKeys UNWATCHABLE = new WatchedKeys(null, List.of(), true);

    public WatchedKeys {
        keys = List.copyOf(keys);
    }

    /// Returns a copy that also contains `addedKeys`, and whose group is `newGroup`.
    public WatchedKeys withKeys(GroupId newGroup, List<Watched> addedKeys) {
        List<Watched> all = new ArrayList<>(keys);
        all.addAll(addedKeys);
        return new WatchedKeys(newGroup, all, false);
    }
}
